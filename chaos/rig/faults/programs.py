"""Nodes that get another program while people play. The cluster begins with the first release."""

import os

from faults.fault import Cannot, Fault
from faults.firewall import Rules
from stage.network import CLIENTS
from stage.node import Node


class Upgrade(Fault):
    """Stopped, and started with the present program."""

    needs_earlier = True

    def begin(self) -> None:
        if self.cluster.programs.earlier is None:
            raise Cannot("release 0.1.0 is not built; run tests/earlier/build")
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

    def begin(self) -> None:
        """Players are kept away until it is ready, as by a load balancer: the first release answers
        claims with 404 while it replays the log of the system group."""
        shields = [Rules(node, f"chaos{self.step.seed}") for node in self.nodes if node.place.prefix]
        try:
            for rules in shields:
                rules.add("in", f"ip saddr {CLIENTS} meta l4proto tcp", "reject with tcp reset")
            super().begin()
        finally:
            for rules in shields:
                rules.remove()

    def exchange(self, node: Node) -> None:
        assert self.cluster.programs.earlier is not None
        node.program = self.cluster.programs.earlier
