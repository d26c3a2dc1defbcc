"""Isolation between clients: honest players, health checks and the administrator are served beside a greedy client.

A `greedy` fault records their requests as `visits`, each with the result of every try. Other faults can explain some
failures, but a fault elsewhere never explains that a node turns a client away."""

from judge.evidence import Json
from judge.findings import Findings

RECOVERY_US = 10000000  # a fault may explain failures for this long after its end

# These need no other node.
LOCAL = ("health check", "administrator")
TURNED_AWAY = ("closed", "503 too_many_connections", "503 too_many_readers", "429 too_many_joins")
# Requests also pile up while a range has no leader.
SHED = "503 overloaded"


def undone_us(fault: Json) -> int:
    """Ending a fault takes time, and may restart its node."""
    return int(fault.get("undone_us", fault["ended_us"]))


def other_faults(run: Json, visit: Json) -> list[Json]:
    return [fault for fault in run["faults"] if "visits" not in fault and not fault["skipped"]
            and fault["begun_us"] <= visit["returned_us"] and visit["invoked_us"] <= undone_us(fault) + RECOVERY_US]


def failure_of(visit: Json, others: list[Json]) -> str | None:
    """The result that no other fault explains."""
    if any(fault.get("recovers") or (visit["node"] in fault["nodes"] and visit["invoked_us"] <= undone_us(fault))
           for fault in others):
        return None
    tries: list[str] = visit["tries"]
    if others and visit["what"] not in LOCAL:
        return next((one for one in tries if one in TURNED_AWAY), None)
    return next((one for one in tries if one in (*TURNED_AWAY, SHED)), None if tries[-1] == "200" else tries[-1])


def check(run: Json, findings: Findings) -> None:
    for fault in run["faults"]:
        for visit in fault.get("visits", ()):
            if failure := failure_of(visit, other_faults(run, visit)):
                findings.add("served", f"beside a greedy client, {visit['node']} failed a request ({visit['what']}): "
                             f"{failure}", answer=visit)
