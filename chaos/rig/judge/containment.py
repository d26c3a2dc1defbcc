"""Isolation between hunts: a noisy neighbour reaches every bound, and no other hunt notices.

The faults of faults/neighbour.py record the results of their loads as `counts`, the `bounds` that those must show, the
time from which they all did, the `requests` of an honest hunt, the members' `addresses`, and each node's peak memory.
They run alone, so no other fault excuses an error."""

import statistics
from collections import Counter, defaultdict

from judge.evidence import Evidence, Json
from judge.findings import Findings
from judge.operations import event, showing

# The results that show that a load has met its bound. No bound rejects repeated erasures, costly answers, commands or
# pipelining.
ORGANISER_REACHED = (
    "publishing 429 too_many_changes bytes", "messages 429 too_many_changes changes", "messages 503 overloaded",
    "uploads 503 overloaded queue", "runs 409 conflict", "pictures 422 full", "pictures evicted",
    "previews 503 overloaded", "imports 503 overloaded", "corrections 409 full", "names 429 too_many_changes players",
    "joins 422 full", "finds full", "erasures repeated", "answers wrong")
# An organiser's allowance of bytes grows with the ranges, and pictures use it up quickly only if there are few.
REACHED = (*ORGANISER_REACHED, "pictures 429 too_many_changes bytes", "reactions 503 unavailable", "commands 200",
           "pipelining 200")

# The most of a result that the bounds in docs/organisers.md allow these loads.
ALLOWED = {"joins 200": 49, "finds found": 1024 + 1024, "corrections 200": 128 + 32, "erasures logged": 1}

# The honest operations, with the only result that each may have.
HONEST = {
    **dict.fromkeys(("health check", "import", "preview", "upload", "publish", "download", "delete a picture", "join",
                     "awards", "adjust", "ban", "erase"), "200"),
    "claim": "found", "react": "reacted", "batch": "nothing"}
ROUNDS = 6  # of each, once all bounds have been reached

# The CPU time that a node typically spends while one of these waits. Unlike latency, it does not grow when the node
# has to share its CPU.
PROMPT = ("health check", "claim", "batch", "preview")
WAIT_CPU_MS = 100

# From docs/sizing.md and docs/limits.md: the node itself, pictures, and unfinished requests and unread responses. The
# players and finds of a run, and each range's ledgers, are small beside them.
NODE_MIB = 64 + 64 + 66
RANGE_MIB = 4


def unreached(record: Json) -> list[str]:
    return [result for result in record.get("bounds", REACHED) if not record["counts"].get(result)]


def check_requests(record: Json, findings: Findings, timed: Findings) -> None:
    waits = defaultdict(list)
    for one in record["requests"]:
        if one["result"] != HONEST[one["what"]]:
            findings.add("isolated", f"beside a noisy neighbour, {one['node']} failed a request of another hunt "
                         f"({one['what']}): {one['result']}", answer=one)
        if one["what"] in PROMPT:
            waits[one["node"], one["what"]].append(one)
    for (node, what), requests in waits.items():
        if (median := statistics.median(one["cpu_ms"] for one in requests)) > WAIT_CPU_MS:
            timed.add("isolated", f"beside a noisy neighbour, a request of another hunt ({what}) typically waited for "
                      f"{median:.0f} ms of {node}'s CPU time",
                      at=[showing(one, f"{one['result']}, after {one['cpu_ms']:.0f} ms of CPU time")
                          for one in requests if one["cpu_ms"] > WAIT_CPU_MS])


def check_amounts(run: Json, fault: Json, findings: Findings) -> None:
    record, span = fault["neighbour"], (fault["begun_us"], fault["ended_us"])
    for result, most in ALLOWED.items():
        if (count := record["counts"].get(result, 0)) > most:
            findings.add("isolated", f"a noisy neighbour got `{result}` {count} times, where its bound is {most}",
                         at=[event(f"the neighbour got `{result}` {count} times", *span)])
    allowed_mib = NODE_MIB + RANGE_MIB * run["ranges"]
    for node, peak in record["peak_bytes"].items():
        if peak > allowed_mib << 20:
            findings.add("memory", f"{node} took {peak >> 20} MiB beside a noisy neighbour, where {allowed_mib} MiB "
                         "are documented", at=[event(f"peak memory: {peak >> 20} MiB", *span, node=node)])


def check_players(played: list[Json], record: Json, findings: Findings) -> None:
    """The simulated players of the main hunt retry, which must not be necessary, except at a node that has left.
    An overloaded machine causes retries too, through needless elections."""
    for line in played:
        if any("addresses" not in record or address in record["addresses"] for address in line.get("failed_at", ())):
            findings.add("isolated", "beside a noisy neighbour, an action in another hunt failed", answer=line)


def missing(record: Json) -> list[str]:
    if results := unreached(record):
        return [f"the noisy neighbour never got: {', '.join(results)}"]
    done = Counter(one["what"] for one in record["requests"] if 0 < record["pressed_us"] <= one["at_us"])
    rare = [what for what in HONEST if done[what] < ROUNDS]
    return [f"too few honest requests were sent at the neighbour's bounds: {', '.join(rare)}"] if rare else []


def check(evidence: Evidence, findings: Findings, timed: Findings) -> list[str]:
    """timed: for what an overloaded machine explains. Returns the reasons why the run is inconclusive."""
    reasons = []
    for fault in evidence.run["faults"]:
        if record := fault.get("neighbour"):
            check_requests(record, findings, timed)
            check_amounts(evidence.run, fault, findings)
            played = [line for line in evidence.history if fault["begun_us"] <= line["invoked_us"] <= fault["ended_us"]]
            check_players(played, record, timed)
            reasons += missing(record) if played else ["the players had stopped before the noisy neighbour began"]
    return reasons
