"""Nodes that get another program while people play. The cluster begins with the previous release."""

import os

from faults.fault import Cannot, Fault
from host import wait_until
from stage.facilities import EARLIER
from stage.node import Node


class Upgrade(Fault):
    """Stopped, and started with the present program."""

    needs_earlier = planned = True

    def can_begin(self, others: list[Fault]) -> bool:
        """One node at a time, and not while lost replicas are being rebuilt."""
        return not any(other.needs_earlier or other.loses_data for other in others) and self.cluster.is_repaired()

    def begin(self) -> None:
        if self.cluster.programs.earlier is None:
            raise Cannot(EARLIER.obstacle(self.cluster.programs))
        for node in self.nodes:
            node.stop()
            self.exchange(node)
            node.start()
            node.wait_ready()

    def exchange(self, node: Node) -> None:
        node.program = self.cluster.programs.node

    def end(self) -> None:
        """It stays as it is."""
        runs = [node.process is not None and node.runs and os.path.samefile(
            f"/proc/{node.process.pid}/exe", node.program) for node in self.nodes]
        if not self.skipped and all(runs):
            self.effect = "the node runs the other release"


class Downgrade(Upgrade):
    """Somebody did not like the new one: until the cluster's level rises it may go back."""

    def exchange(self, node: Node) -> None:
        assert self.cluster.programs.earlier is not None
        node.program = self.cluster.programs.earlier


class RaiseLevel(Upgrade):
    """The operator ends an upgrade without waiting ten minutes. Its target does not matter."""

    exclusive = False

    def _choose(self) -> list[Node]:
        return self.cluster.members_now

    def _has_risen(self) -> bool:
        """The request is repeated, because a leader that dies forgets it."""
        self.cluster.order("POST", "/v1/cluster/level/raise")
        pages = [node.page("/v1/cluster/level") for node in self.cluster.members_now if node.runs]
        levels = [page for page in pages if page is not None]
        if not levels or any(page["level"] < page["known"] for page in levels):
            return False
        self.effect = f"the level rose to {levels[0]['level']}"
        return True

    def begin(self) -> None:
        self.outage = False
        if self.cluster.programs.earlier is None:
            raise Cannot(EARLIER.obstacle(self.cluster.programs))
        wait_until("the level to rise", self._has_risen)

    def end(self) -> None:
        """It cannot be undone."""
