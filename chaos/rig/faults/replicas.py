"""A rise of `replicas` to five, and the two failures that the cluster then survives."""

import time

from faults.fault import Cannot
from faults.processes import Kill
from faults.sizes import Resize
from host import wait_until
from stage.node import Node

REPLICAS = 5
FAILOVER_S = 10.0


class RaiseReplicas(Resize):
    """It ends once every node says that the cluster survives two failures."""

    alone = True

    def _choose(self) -> list[Node]:
        return self.cluster.members_now

    def _survives_two(self, node: Node) -> bool:
        view = node.page("/v1/cluster")
        return view is not None and view["health"]["survives"] == 2

    def go_through(self) -> str:
        if len(self.nodes) < REPLICAS:
            raise Cannot(f"it needs {REPLICAS} nodes")
        self.wait("replicas to be raised",
                  lambda: self.cluster.order("PATCH", "/v1/cluster/settings", {"replicas": REPLICAS}))
        self.cluster.replicas = REPLICAS
        self.wait("the cluster to survive two failures", lambda: all(map(self._survives_two, self.nodes)))
        return f"survives two failures after {self.passed_s:.1f} s"


class LoseTwo(Kill):
    """A range's leader and one of its followers are killed at once. Every range must go on without them."""

    planned = alone = True

    def _choose(self) -> list[Node]:
        nodes = {node.name: node for node in self.cluster.members_now}
        view = self.chance.choice(list(nodes.values())).page("/v1/cluster")
        led = [one for one in view["ranges"] if "leader" in one and len(one["voters"]) > 1] if view else []
        if not led:
            return []
        one = self.chance.choice(led)
        follower = self.chance.choice([name for name in one["voters"] if name != one["leader"]])
        return [nodes[one["leader"]], nodes[follower]]

    def _has_completed(self, epoch: int) -> bool:
        """An epoch is complete once every range has committed its end."""
        pages = [node.page(f"/v1/epochs/{epoch}") for node in self.cluster.members_now if node not in self.nodes]
        return all(page is not None and page["state"] == "complete" for page in pages)

    def begin(self) -> None:
        if self.cluster.replicas < REPLICAS:
            raise Cannot("it needs raise-replicas first")
        super().begin()
        began, epoch_s = time.monotonic(), self.cluster.settings["epoch_ms"] / 1000
        epoch = int(time.time() / epoch_s)
        wait_until("every range to go on after two failures", lambda: self._has_completed(epoch), epoch_s + FAILOVER_S)
        self.effect += f"; the epoch was complete after {time.monotonic() - began:.1f} s"
