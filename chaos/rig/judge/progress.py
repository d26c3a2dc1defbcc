"""Progress on throttled volumes: they slow actions down, but every action is answered, even if no node is spared."""

from collections.abc import Iterator

from judge.evidence import Evidence, Json
from judge.fairness import RECOVERY_US, undone_us
from judge.findings import Findings

KIND = "throttled-volume"
WAIT_US = 5000000  # including retries


def is_disturbed(evidence: Evidence, fault: Json, from_us: int, until_us: int) -> bool:
    """Whether a fault of another kind can explain a failure or a delay in that time."""
    return any(other["begun_us"] <= until_us and from_us <= undone_us(other) + RECOVERY_US
               for other in evidence.run["faults"] if other["kind"] != fault["kind"] and not other["skipped"])


def deadlines(evidence: Evidence, fault: Json, wait_us: int = WAIT_US) -> Iterator[tuple[Json, int]]:
    """The actions that were in flight during the fault, each with the time by which it must be answered. An action
    has none if the fault ends before then, or if another one can explain a delay."""
    for line in evidence.history:
        from_us = max(line["invoked_us"], fault["begun_us"])
        due_us = from_us + wait_us
        if (line.get("phase", "play") == "play" and from_us <= line.get("returned_us", from_us)
                and due_us < fault["ended_us"] and not is_disturbed(evidence, fault, from_us, due_us)):
            yield line, due_us


def watched(evidence: Evidence, throttle: Json) -> int:
    return sum(1 for _ in deadlines(evidence, throttle))


def check(evidence: Evidence, findings: Findings) -> list[str]:
    """Returns the reasons why the run is inconclusive."""
    throttles = [fault for fault in evidence.run["faults"] if fault["kind"] == KIND and not fault["skipped"]]
    for throttle in throttles:
        for line, due_us in deadlines(evidence, throttle):
            if due_us < line.get("returned_us", throttle["ended_us"]):
                findings.add("progress", f"an action got no answer for {WAIT_US // 1000000} s while "
                             f"{', '.join(throttle['nodes'])} had throttled volumes", answer=line)
    is_exercised = any(watched(evidence, one) for one in throttles if one["effect"])
    if KIND in evidence.run.get("required", ()) and not is_exercised:
        return [f"no volume was saturated for {WAIT_US // 1000000} s without another fault"]
    return []
