"""Lasting outages: a range, the system group or one node stays without a quorum, while play/probes.py exercises the
availability table. The nodes to take down follow from the placement, so these faults ignore their target."""

import threading
from collections.abc import Iterator
from concurrent.futures import Future, ThreadPoolExecutor
from functools import partial
from itertools import combinations
from signal import SIGKILL, SIGTERM
from typing import Any

from availability_table import GRACE_US
from clock import now_us
from faults.fault import Fault
from faults.links import Partition
from faults.processes import Kill
from host import Failure, wait_until
from play.probes import Probes
from scenario import Step
from stage.cluster import Cluster
from stage.node import Node

Json = dict[str, Any]

SHUFFLES_MAX = 8
LOOK_S = 0.1


def has_lost(voters: list[str], down: set[str]) -> bool:
    return 2 * len(set(voters) - down) <= len(voters)


def placement_of(view: Json) -> Json:
    return {"voters": [one["voters"] for one in view["ranges"]], "system": view["system"]["voters"]}


def outages(view: Json) -> Iterator[Json]:
    """The effect of losing each minority of the members. view: a response of /v1/cluster."""
    names = sorted(member["name"] for member in view["members"])
    placement = placement_of(view)
    voters, system = placement["voters"], placement["system"]
    for name in names:
        yield {"fault": "M", "down": [name], "serving": [name], "ranges": list(range(len(voters))), **placement}
    for down in (set(some) for size in range(1, (len(names) + 1) // 2) for some in combinations(names, size)):
        ranges = [number for number, nodes in enumerate(voters) if has_lost(nodes, down)]
        if len(ranges) < len(voters):
            yield {"fault": "R" * bool(ranges) + "S" * has_lost(system, down), "down": sorted(down),
                   "serving": sorted(set(names) - down), "ranges": ranges, **placement}


class LastingOutage(Fault):
    """It lasts until every probe has run once, and ends when the cluster is whole again."""

    planned = alone = True

    def __init__(self, cluster: Cluster, step: Step) -> None:
        super().__init__(cluster, step)
        self.lost: Json = {}
        self.probes: Probes | None = None

    def _choose(self) -> list[Node]:
        """All nodes are reserved until the outage is over, because the table describes one fault at a time."""
        return self.cluster.members_now

    def view(self) -> Json:
        return dict(wait_until("the placement", partial(self.cluster.members_now[0].page, "/v1/cluster")))

    def plan(self) -> Json:
        """Returns the outage, in the form of outages()."""
        raise NotImplementedError

    def inject(self) -> None:
        raise NotImplementedError

    def repair(self) -> str:
        """Returns the observed effect, if there was one."""
        raise NotImplementedError

    def begin(self) -> None:
        self.outage = False
        lost = self.plan()
        self.lost = {**lost, "addresses": [node.http for node in self.nodes if node.name in lost["serving"]]}
        probes = Probes(self.cluster, self.lost, f"probe-{self.step.seed}")
        probes.prepare(self.step.for_s)
        self.inject()
        self.begun_us = now_us()
        self.probes = probes
        probes.start()

    @property
    def is_over(self) -> bool:
        return self.probes is None or (super().is_over and self.probes.have_all_run)

    def finish(self) -> None:
        if self.probes is not None:
            self.probes.stop()
        super().finish()

    def end(self) -> None:
        try:
            effect = self.repair()
            if self.probes is not None:
                self.effect = effect
                self.cluster.wait_whole()
                self.probes.finish()
        finally:
            with self.cluster.lock:
                self.cluster.troubled.clear()

    def told(self) -> Json:
        if self.probes is None:
            return super().told()
        return {**super().told(), "lost": self.lost, "probes": self.probes.records, "probed": self.probes.facts}


class QuorumLoss(LastingOutage):
    column = ""  # of the availability table
    cause_type: type[Fault] = Kill

    def __init__(self, cluster: Cluster, step: Step) -> None:
        super().__init__(cluster, step)
        self.cause = self.cause_type(cluster, step)

    def _smallest_outage(self) -> Json | None:
        self.cluster.wait_recovered()
        fitting = [one for one in outages(self.view()) if one["fault"] == self.column]
        self.chance.shuffle(fitting)
        fitting.sort(key=lambda one: (len(one["ranges"]), len(one["down"])))
        return fitting[0] if fitting else None

    def _move_system_replica(self) -> None:
        name = self.chance.choice(self.view()["system"]["voters"])
        path = f"/v1/cluster/nodes/{name}/drain"
        wait_until(f"the drain of {name} to begin", partial(self.cluster.order, "POST", path))
        wait_until(f"{name} to be drained", lambda: bool(self.cluster.members().get(name, {}).get("drained")))
        wait_until(f"the drain of {name} to end", partial(self.cluster.order, "DELETE", path))

    def plan(self) -> Json:
        """The replicas of the system group may share a range in every pair, for example. One of them then moves."""
        for _ in range(SHUFFLES_MAX):
            if outage := self._smallest_outage():
                return outage
            self._move_system_replica()
        raise Failure(f"{self.step.kind} found no minority of nodes to take down; use more nodes or fewer ranges")

    def inject(self) -> None:
        self.nodes = self.cause.nodes = [node for node in self.nodes if node.name in self.lost["down"]]
        self.cause.begin()

    def repair(self) -> str:
        self.cause.end()
        return self.cause.effect and (
            f"{self._victims()} without a quorum ({', '.join(self.lost['down'])}: {self.cause.effect})")

    def _victims(self) -> str:
        ranges = ", ".join(f"range {number}" for number in self.lost["ranges"])
        return {"R": ranges, "S": "the system group", "RS": f"{ranges} and the system group", "M": "one node"}[
            self.column]

    def told(self) -> Json:
        return {**super().told(), "killed": self.probes is not None and self.cause_type is Kill}


class LostRange(QuorumLoss):
    column = "R"


class CutOffRange(QuorumLoss):
    """The range keeps its quorum on the minority side, and judges there without hearing of new versions."""

    needs = Partition.needs
    column, cause_type = "R", Partition


class LostSystem(QuorumLoss):
    column = "S"


class LostBoth(QuorumLoss):
    column = "RS"


class LostSystemRestarts(LostSystem):
    """Once every probe has run, each survivor is killed or stopped in turn, and started again at once. Those with a
    replica of the system group come last, because backups and pictures need one that has not restarted."""

    def __init__(self, cluster: Cluster, step: Step) -> None:
        super().__init__(cluster, step)
        self.over = threading.Event()
        self.restarts: list[Json] = []
        self.thread: Future[None] | None = None

    def begin(self) -> None:
        super().begin()
        pool = ThreadPoolExecutor(1)
        self.thread = pool.submit(self._restart_all)
        pool.shutdown(wait=False)

    def _restart_all(self) -> None:
        probes = self.probes
        assert probes is not None
        while not probes.have_all_run and not self.over.wait(LOOK_S):
            pass
        for node in sorted(probes.nodes, key=lambda node: node.name in self.lost["system"]):
            if self.over.is_set():
                return
            probes.has_files &= node.name not in self.lost["system"]
            self._restart(node)
            if not self.over.wait(GRACE_US / 1e6):
                probes.probe_restarted(node)

    def _restart(self, node: Node) -> None:
        """A start has finished when the process responds."""
        begun_us = now_us()
        node.stop(self.chance.choice((SIGKILL, SIGTERM)))
        node.start()
        node.wait(f"{node.name} to respond", lambda: node.text("/healthz") is not None)
        self.restarts.append({"node": node.name, "begun_us": begun_us, "started_us": now_us()})

    @property
    def is_over(self) -> bool:
        return super().is_over and (self.thread is None or self.thread.done())

    def repair(self) -> str:
        self.over.set()
        try:
            if self.thread is not None:
                self.thread.result()
        finally:
            effect = super().repair()
        return effect and f"{effect}, and {len(self.restarts)} restarts"

    def told(self) -> Json:
        return {**super().told(), "restarts": self.restarts}


class LostBothRestarts(LostSystemRestarts):
    column = "RS"


class CutOffNode(QuorumLoss):
    needs = Partition.needs
    column, cause_type = "M", Partition
