"""What all faults have in common: they begin, they end, and they say what was seen of them."""

import random
import time
from typing import Any

from clock import now_us
from scenario import Step
from stage.cluster import Cluster
from stage.facilities import Need
from stage.node import Node


# Of what a node says about it.
SEEN_MAX = 160


class Cannot(Exception):
    """This machine cannot do that: the fault is skipped, and the report says so."""


START_S = 10.0
SURVIVED_S = 10.0  # for a node that has nothing to write
DRAWN_MAX = 2  # a random fault is skipped while so many are in effect


def await_start(node: Node) -> None:
    """A node that starts opens files and writes, and may end where it cannot. The fault is for one that
    runs."""
    until = time.monotonic() + START_S
    while not node.is_ready():
        if time.monotonic() > until or not node.runs:
            raise Cannot(f"{node.name} is not ready")
        time.sleep(0.05)


def exit_after_shortage(node: Node) -> int | None:
    """The exit code, if a shortage that has just ended was fatal. The store may report it only with a later write, and
    exiting takes time, so a node has survived only once it has written again."""
    counts: set[str] = set()
    until = time.monotonic() + SURVIVED_S
    # The first write to complete may have begun before the failure, so wait for two.
    while len(counts) < 3 and time.monotonic() < until and not node.ends_within(0.1):
        counts.update(line for line in node.metrics(1.0) if line.startswith("cairn_log_turns_total "))
    return node.fell


class Fault:
    """One fault at one time. `end` is the undo: it is called once, whatever happened, and may be
    called where `begin` failed halfway."""

    needs: tuple[Need, ...] = ()  # checked before the run, as are the next two
    needs_disk = False  # each node has a disk of its own from the beginning
    needs_earlier = False  # all nodes begin with an earlier release
    needs_store = False  # the nodes keep photos in an S3 server of the rig's
    planned = False  # an operator's step, which waits until it can begin
    resizes = False  # nodes come or go on purpose
    exclusive = True  # no other fault may hit its nodes
    alone = False  # its checks hold only while no other fault is in effect anywhere; it must be `planned`
    loses_data = False  # its nodes lose their replicas
    recovers = False  # another cluster goes on afterwards
    outage = False  # while it lasts, nobody can answer

    def __init__(self, cluster: Cluster, step: Step) -> None:
        self.cluster, self.step = cluster, step
        self.chance = random.Random(step.seed)
        self.nodes: list[Node] = []
        self.effect = ""
        self.skipped = ""
        self.begun_us = self.ended_us = self.undone_us = 0

    def can_begin(self, others: list["Fault"]) -> bool:
        """others: those in effect. A range survives the loss of one replica, so the next loss waits for the repair."""
        if self.step.drawn and sum(other.step.drawn for other in others) >= DRAWN_MAX:
            return False
        if self.alone:
            return not others and self.cluster.is_repaired()
        return not self.loses_data or (
            not any(other.loses_data or other.needs_earlier for other in others) and self.cluster.is_repaired())

    def choose(self) -> bool:
        """Whom it hits: nodes that run and have no other fault. False: there is none."""
        with self.cluster.lock:
            self.nodes = self._choose()
            if self.exclusive:
                self.cluster.troubled |= {node.name for node in self.nodes}
        return bool(self.nodes)

    def _is_candidate(self, node: Node) -> bool:
        """Random faults spare the previous release, whose bugs are known. A node that lost its data would forget that
        it is being drained, and one that is still joining may have none yet."""
        if self.loses_data and not node.is_ready():
            return False
        if node.name in self.cluster.draining and (self.loses_data or self.resizes):
            return False
        return node.runs and node.name not in self.cluster.troubled and not (
            self.step.drawn and node.program == node.earlier)

    def _choose(self) -> list[Node]:
        running = [node for node in self.cluster.members_now if self._is_candidate(node)]
        named = [node for node in running if self.step.whom in (node.name, f"zone-{node.zone}")]
        if self.step.whom == "all" or not running:
            return running
        if named or self.step.whom.startswith(("n", "zone-")):
            return named
        members = self.cluster.members()
        # Who has a copy of nothing would not feel much.
        running = [node for node in running
                   if members.get(node.name, {}).get("replicas", 1) > 0] or running
        if self.step.whom == "busiest":
            leads = {node.name: members.get(node.name, {}).get("leads", 0) for node in running}
            # Who has one range more by the planner's rounding is not always the one.
            return [self.chance.choice([node for node in running
                                        if leads[node.name] >= max(leads.values()) - 1])]
        wanted = {"any": 1, "two": 2, "others": len(self.cluster.members_now) - 1}[self.step.whom]
        return self.chance.sample(running, min(wanted, len(running)))

    def start(self) -> None:
        self.begun_us = now_us()
        if len(self.nodes) * 2 >= len(self.cluster.members_now) and not self.resizes:
            self.outage = True
        try:
            self.begin()
        except Cannot as reason:
            self.skipped = str(reason)

    @property
    def is_over(self) -> bool:
        return now_us() >= self.begun_us + self.step.for_s * 1e6

    def finish(self) -> None:
        self.ended_us = now_us()
        try:
            self.end()
        except Cannot as reason:
            self.skipped = self.skipped or str(reason)
        finally:
            self.effect = self.effect[:SEEN_MAX]
            self.cluster.damaged |= self.loses_data
            with self.cluster.lock:
                if self.exclusive:
                    self.cluster.troubled -= {node.name for node in self.nodes}
            self.undone_us = now_us()

    def begin(self) -> None:
        raise NotImplementedError

    def end(self) -> None:
        raise NotImplementedError

    @property
    def seen(self) -> str:
        """For people."""
        return f"skipped, {self.skipped}" if self.skipped else self.effect or "no effect observed"

    def told(self) -> dict[str, Any]:
        return {"kind": self.step.kind, "nodes": [node.name for node in self.nodes],
                "begun_us": self.begun_us, "ended_us": self.ended_us, "undone_us": self.undone_us,
                "effect": self.effect, "skipped": self.skipped, "outage": self.outage, "recovers": self.recovers,
                "drawn": self.step.drawn}
