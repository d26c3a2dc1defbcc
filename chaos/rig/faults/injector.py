"""Begins each fault at its time, and ends it."""

import time
from typing import Any, Callable

from clock import now_us
from faults import KINDS
from faults.fault import Fault
from scenario import Step
from stage.cluster import Cluster


# A fault that comes later than this would be there when nobody plays any more.
LATE_S = 5.0


class Injector:
    def __init__(self, cluster: Cluster, steps: list[Step], say: Callable[[str], None]) -> None:
        self.cluster, self.steps, self.say = cluster, steps, say
        self.faults: list[Fault] = []
        self.fallen: list[dict[str, Any]] = []
        self.begun_us = 0

    def run(self) -> None:
        """Returns when all have ended."""
        self.begun_us = now_us()
        steps = list(self.steps)
        while steps or any(not fault.ended_us for fault in self.faults):
            for fault in self.faults:
                if not fault.ended_us and fault.is_over:
                    fault.finish()
                    self._tell(f"{fault.step.kind} ends: {fault.seen}")
            if steps and self.passed_s >= steps[0].at_s:
                self._begin(steps.pop(0))
            time.sleep(0.01)

    @property
    def passed_s(self) -> float:
        return (now_us() - self.begun_us) / 1e6

    def _tell(self, text: str) -> None:
        self.say(f"{self.passed_s:5.1f} s  {text}")

    def _begin(self, step: Step) -> None:
        if self.passed_s > step.at_s + LATE_S:
            self._tell(f"{step.kind} skipped: an earlier fault took too long")
            return
        fault = KINDS[step.kind](self.cluster, step)
        if not fault.choose():
            self._tell(f"{step.kind} skipped: every candidate node already has a fault")
            return
        self.faults.append(fault)
        self._tell(f"{step.kind} {', '.join(node.name for node in fault.nodes)}")
        fault.start()

    def finish(self) -> None:
        """Undoes what is still broken."""
        for fault in self.faults:
            fault.finish()

    def mend(self) -> None:
        """All nodes run, and every range is whole."""
        self.finish()
        self.look_for_fallen()
        for node in self.cluster.members_now:
            if not node.runs:
                node.start()
            node.wait_ready()
        self.cluster.wait_whole()
        if any(fault.resizes for fault in self.faults):
            self.cluster.wait_even()

    def look_for_fallen(self) -> None:
        """Nodes that ended although nobody had them end."""
        for node in self.cluster.nodes:
            if node.fell is not None:
                self.fallen.append({"node": node.name, "code": node.fell, "says": node.last_words()})
                node.wait_end()
