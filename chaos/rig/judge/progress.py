"""Progress on throttled volumes: they slow actions down, but every action is answered, even if no node is spared."""

from judge.evidence import Evidence, Json
from judge.fairness import RECOVERY_US, undone_us
from judge.findings import Findings

KIND = "throttled-volume"
WAIT_US = 5000000  # including retries


def is_overdue(line: Json, throttle: Json, others: list[Json]) -> bool:
    """Whether the action waited for too long under the throttle, and no other fault explains that."""
    from_us = max(line["invoked_us"], throttle["begun_us"])
    due_us = from_us + WAIT_US
    return bool(due_us < min(line.get("returned_us", throttle["ended_us"]), throttle["ended_us"]) and not any(
        other["begun_us"] <= due_us and from_us <= undone_us(other) + RECOVERY_US for other in others))


def check(evidence: Evidence, findings: Findings) -> None:
    faults = [fault for fault in evidence.run["faults"] if not fault["skipped"]]
    others = [fault for fault in faults if fault["kind"] != KIND]
    for throttle in (fault for fault in faults if fault["kind"] == KIND):
        for line in evidence.history:
            if line.get("phase", "play") == "play" and is_overdue(line, throttle, others):
                findings.add("progress", f"an action got no answer for {WAIT_US // 1000000} s while "
                             f"{', '.join(throttle['nodes'])} had throttled volumes", answer=line)
