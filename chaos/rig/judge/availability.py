"""The check of lasting outages against the availability table.

Each probe of play/probes.py must meet its cell's expectation, and each cell of the outage's column must have had a
probe. The simulated players of the healthy ranges must get no error from a node on the majority side. After a restart
during the outage, all of this holds again from five seconds after the process responds."""

import re
from collections import Counter
from collections.abc import Callable, Iterator
from dataclasses import dataclass

import availability_table
from availability_table import GRACE_US
from judge.evidence import Evidence, Json
from judge.findings import Findings

FAST_US = 1000000  # a third of a request's deadline
LAG_EPOCHS, LAG_US = 2, 3000000  # a current board is no older than both together
FINAL_EPOCHS = 2  # from a hunt's end to the first final board
NAMED_US = 8000000  # until every verdict names a broken link: it is reported after three seconds, and the news spreads
CHANGES = ("pause", "publish", "publish_strict", "delete")
FROZEN_SCORE = "10"
JUDGED = ("found", "already", "pending")
# With these, a node that never succeeds would pass every single probe.
SOMETIMES = ("works_or_full", "works_or_conflict", "works_or_unavailable")


@dataclass(frozen=True)
class Period:
    """A time in which the table holds."""

    name: str
    from_us: int
    until_us: int

    def contains(self, record: Json) -> bool:
        return bool(self.from_us <= record["invoked_us"] and record["returned_us"] <= self.until_us)


@dataclass(frozen=True)
class Probe:
    record: Json
    lost: Json  # the outage, as faults/quorums.py planned it
    facts: Json  # about the probes' hunts
    begun_us: int
    epoch_us: int
    restarts: list[Json]  # during the outage

    @property
    def body(self) -> Json:
        body: Json = self.record["body"]
        return body

    @property
    def result(self) -> Json:
        """Of a claim."""
        result: Json = self.body.get("results", [{}])[0]
        return result

    @property
    def status(self) -> int:
        """A claim with the outcome `unavailable` counts as a 503."""
        return 503 if self.result.get("outcome") == "unavailable" else int(self.record["status"])

    @property
    def took_us(self) -> int:
        return int(self.record["returned_us"] - self.record["invoked_us"])

    def is_error(self, status: int, code: str) -> bool:
        return (self.status, self.body.get("code")) == (status, code)

    def is_after(self, time_us: int) -> bool:
        """Whether a current board must show what happened at that time."""
        return bool(self.record["invoked_us"] > time_us + LAG_EPOCHS * self.epoch_us + LAG_US)

    @property
    def must_be_final(self) -> bool:
        """With all quorums, the board of a hunt that has ended."""
        return self.lost["fault"] == "L" and "ending" in self.record and self.is_after(
            self.facts["closes_us"] + FINAL_EPOCHS * self.epoch_us)

    def __str__(self) -> str:
        detail = self.result.get("outcome") or self.body.get("code") or self.body.get("state") or ""
        return f"{self.status or 'no success'} {detail}".rstrip()


# --- The table's expectations ---------------------------------------------------------------------------


def works(probe: Probe) -> bool:
    if probe.record["operation"] in CHANGES and (
            probe.body.get("missing_ranges") or ("effect" in probe.record and not is_in_force(probe))):
        return False
    return (probe.status == 200 and "behind_since_ms" not in probe.body
            and probe.result.get("outcome", "found") in JUDGED and probe.record.get("files") != []
            and (not probe.record.get("picture") or probe.body["sha256"] == probe.facts["picture"]))


def fails(probe: Probe) -> bool:
    """A backup ends with an error and leaves no file. It names a lost range if nothing else is missing."""
    named = re.search(r"ranges? (\d+)", probe.body.get("detail", ""))
    return "detail" in probe.body and not probe.record["files"] and (
        probe.lost["fault"] != "R" or (named is not None and int(named[1]) in probe.lost["ranges"]))


def stale(probe: Probe) -> bool:
    """A restarted replica of a lost range stays stopped, because no quorum confirms that its directory is current."""
    replicas = set(probe.lost["voters"][probe.record["range"]]) & set(probe.lost["serving"])
    replicas -= {one["node"] for one in probe.restarts if one["begun_us"] < probe.record["invoked_us"]}
    if probe.record["consistent"] or not replicas:
        return probe.status == 503
    return probe.status == 200 and "behind_since_ms" in probe.body


def is_current(probe: Probe) -> bool:
    """A frozen board has no current epoch; frozen_problem() checks that it follows corrections."""
    return probe.status == 200 and (
        probe.record["operation"] == "frozen_board"
        or not probe.is_after((int(probe.body["epoch"]) + 1) * probe.epoch_us))


def is_newly_final(probe: Probe) -> bool:
    return bool(probe.body.get("final") and probe.facts["closes_us"] > probe.begun_us)


def complete(probe: Probe) -> bool:
    return (is_current(probe) and probe.body["state"] == "complete" and "behind_since_ms" not in probe.body
            and (probe.body.get("final") or not probe.must_be_final))


def partial(probe: Probe) -> bool:
    return (is_current(probe) and probe.body["state"] == "partial" and not is_newly_final(probe)
            and probe.body["missing_ranges"] == probe.lost["ranges"])


def last(probe: Probe) -> bool:
    return probe.status == 200 and not is_newly_final(probe) and (
        probe.body["state"] == "partial" or "behind_since_ms" in probe.body)


def becomes(outcome: str) -> Callable[[Probe], bool]:
    return lambda probe: probe.result.get("outcome") == "pending" and probe.record["receipt"].get("outcome") == outcome


def is_in_force(probe: Probe) -> bool:
    """By the results of one claim in each healthy range."""
    effect = probe.record["effect"]
    if probe.body.get("deleted"):
        return bool(effect.get("code") == "unknown_hunt")
    if "since_ms" in probe.body:  # only a pause has it
        return all(one.get("why") == "paused" for one in effect.get("results", [{}]))
    return all(one.get("outcome") in JUDGED and one.get("definition_version") == probe.body["version"]
               for one in effect.get("results", [{}]))


def is_at_lost_group(probe: Probe) -> bool:
    groups = [probe.lost["voters"][number] for number in probe.lost["ranges"]]
    groups += [probe.lost["system"]] if "S" in probe.lost["fault"] else []
    return any(probe.record["node"] in voters for voters in groups)


EXPECTATIONS: dict[str, Callable[[Probe], bool]] = {
    "works": works,
    "works_or_full": lambda probe: works(probe) or probe.is_error(422, "full"),
    "works_or_conflict": lambda probe: probe.is_error(409, "conflict") if probe.record.get("pending") else works(probe),
    "works_or_unavailable": lambda probe: works(probe) or probe.status == 503,
    "unavailable": lambda probe: probe.status == 503,
    "fails_fast": lambda probe: probe.status == 503 and probe.took_us < FAST_US,
    "fails": fails,
    "stale": stale,
    "complete": complete,
    "partial": partial,
    "complete_or_partial": complete,  # every range has the freeze of the probes' hunt
    "last": last,
    "pending": becomes("pending"),
    "settles": becomes("won"),
    "missing_ranges": lambda probe: (probe.status == 200 and probe.body.get("missing_ranges") == probe.lost["ranges"]
                                     and is_in_force(probe)),
    "refused": lambda probe: probe.is_error(503, "ranges_unavailable") and probe.record["unchanged"],
    "no_leader": lambda probe: probe.is_error(503, "no_leader") or probe.is_error(504, "unknown"),
    "unready": lambda probe: probe.status == 503,
    "unready_if_replica": lambda probe: probe.status == 503 or (probe.status == 200 and not is_at_lost_group(probe)),
}


def revealed(probe: Probe) -> bool:
    return "frozen_epoch" not in probe.body or any(one["score"] != FROZEN_SCORE for one in probe.body["entries"])


def frozen_problem(probe: Probe) -> str | None:
    """Each healthy range has a player who is left alone, and three who are banned, erased and renamed in the outage."""
    names = {entry["player"]: entry.get("name") for entry in probe.body["entries"]}
    players = probe.facts["frozen"]
    if probe.lost["fault"] != "M" and not names.keys() >= {*players["claims"], *players["renamed"]}:
        return "lacks a player of a healthy range"
    if "corrected_us" not in probe.facts or not probe.is_after(probe.facts["corrected_us"]):
        return None
    if names.keys() & {*players["banned"], *players["erased"]}:
        return "still shows a banned or erased player"
    if any(names[player] != probe.facts["name"] for player in players["renamed"]):
        return "lacks a new name"
    return None


# --- One outage -----------------------------------------------------------------------------------------


class Outage:
    def __init__(self, evidence: Evidence, fault: Json) -> None:
        self.evidence, self.fault, self.lost = evidence, fault, fault["lost"]
        self.name = f"during {fault['kind']}"
        self.from_us, self.until_us = fault["begun_us"] + GRACE_US, fault["ended_us"]
        restarts = fault.get("restarts", [])
        ends = [*(one["begun_us"] for one in restarts), self.until_us]
        self.periods = [Period(self.name, self.from_us, ends[0]), *(
            Period(f"{self.name}, after the restart of {one['node']}", one["started_us"] + GRACE_US, until_us)
            for one, until_us in zip(restarts, ends[1:]))]
        self.table = availability_table.read()
        self.expectations = {operation: row[self.lost["fault"]].expectation for operation, row in self.table.items()
                             if row[self.lost["fault"]].expectation != "none"}
        self.probes = [Probe(record, self.lost, fault["probed"], fault["begun_us"], 1000 * evidence.run["epoch_ms"],
                             restarts)
                       for record in fault["probes"] if any(period.contains(record) for period in self.periods)]

    def _title(self, operation: str) -> str:
        return f"'{self.table[operation]['title'].wording}'"

    def check_probes(self, findings: Findings, timed: Findings) -> None:
        for probe in self.probes:
            operation = probe.record["operation"]
            if not EXPECTATIONS[self.expectations[operation]](probe):
                timed.add("contained", f"{self.name}, {self._title(operation)} got {probe}; expected: "
                          f"{self.expectations[operation]}", answer=probe.record)
            if operation == "frozen_board" and probe.status == 200:
                if revealed(probe):
                    findings.add("exact", f"{self.name}, a frozen board shows later scores", answer=probe.record)
                elif problem := frozen_problem(probe):
                    timed.add("contained", f"{self.name}, a frozen board {problem}", answer=probe.record)
        for operation, expectation in self.expectations.items():
            own = [probe for probe in self.probes if probe.record["operation"] == operation]
            if expectation in SOMETIMES and own and not any(map(works, own)):
                timed.add("contained", f"{self.name}, {self._title(operation)} never succeeded",
                          at=[probe.record for probe in own])

    def check_others_ready(self, timed: Findings) -> None:
        """While a range is lost, the strict check also fails for the moment in which a node gets a new replica."""
        ready: Counter[str] = Counter()
        for probe in self.probes:
            if self.expectations[probe.record["operation"]] == "unready_if_replica" and not is_at_lost_group(probe):
                ready[probe.record["node"]] += 1 if probe.status == 200 else -1
        for node in (node for node, surplus in ready.items() if surplus < 0):
            timed.add("contained", f"{self.name}, {node} holds no lost group, but was mostly not ready",
                      at=[probe.record for probe in self.probes if probe.record["node"] == node and probe.status != 200
                          and self.expectations[probe.record["operation"]] == "unready_if_replica"])

    def check_places(self, timed: Findings) -> None:
        """With all quorums, a hunt is full only at `join.max`."""
        joins = [one for one in self.fault["probes"] if one["operation"] == "join_limited"]
        for full in (one for one in joins if one["body"].get("code") == "full"):
            taken = sum(one["status"] != 422 and one["invoked_us"] <= full["returned_us"] for one in joins)
            if taken < self.fault["probed"]["places"]:
                timed.add("contained", f"{self.name}, a hunt was full with {taken} of "
                          f"{self.fault['probed']['places']} players", answer=full)

    def views(self) -> list[Json]:
        """Those that must name the broken links."""
        return [page for page in self.evidence.shown("cluster") if page["node"] in self.lost["serving"]
                and self.fault["begun_us"] + NAMED_US <= page["asked_us"] and page["at_us"] <= self.until_us]

    def check_verdicts(self, timed: Findings) -> None:
        links = sorted(map(sorted, self.lost["links"]))
        wrong = {page["node"]: page for page in reversed(self.views()) for health in [page["body"]["health"]]
                 if sorted(map(sorted, health.get("broken_links", ()))) != links
                 or (links and (health["state"], health["survives"]) != ("degraded", 0))}
        for node, page in wrong.items():
            timed.add("contained", f"{self.name}, the verdict of {node} was not a warning about exactly the broken "
                      f"links: {page['body']['health']['text']}", [page])

    def healthy_actions(self, ranges: dict[str, int], from_us: int, until_us: int) -> list[Json]:
        """Of the simulated players. A player whose range is unknown never got a result, and counts."""
        return [line for line in self.evidence.history if "phase" not in line
                and from_us <= line["invoked_us"] < until_us and ranges.get(line["player"]) not in self.lost["ranges"]]

    def had_error(self, line: Json) -> bool:
        """An attempt at a node that is down or cut off is no error of the cluster."""
        return "result" not in line or bool(set(line.get("failed_at", ())) & set(self.lost["addresses"]))

    def played(self, ranges: dict[str, int], period: Period) -> list[Json]:
        """A restart may interrupt the actions that were sent just before it."""
        until_us = period.until_us - FAST_US * (period is not self.periods[-1])
        return self.healthy_actions(ranges, period.from_us, until_us) if self.lost["fault"] != "M" else []

    def unexercised_in_l(self) -> Iterator[str]:
        final = {probe.record["node"] for probe in self.probes if probe.must_be_final}
        for nodes, what in ((final, "the board of a hunt that had ended"),
                            ({page["node"] for page in self.views()}, "its verdict")):
            for node in sorted(set(self.lost["serving"]) - nodes):
                yield f"{self.name}, {node} was never asked for {what}"

    def unexercised(self, ranges: dict[str, int]) -> Iterator[str]:
        probed = {probe.record["operation"] for probe in self.probes}
        for operation in self.expectations:
            if operation not in probed:
                yield f"{self.name}, {self._title(operation)} was never exercised"
        if self.lost["fault"] == "M":
            return
        if self.lost["fault"] == "L":
            yield from self.unexercised_in_l()
        for period in self.periods[1:]:
            claimed = {probe.record["node"] for probe in self.probes
                       if probe.record["operation"] == "claim" and period.contains(probe.record)}
            for node in sorted(set(self.lost["serving"]) - claimed):
                yield f"{period.name}, {node} got no claim"
        if not any(probe.record["operation"] == "frozen_board" and probe.is_after(
                probe.facts.get("corrected_us", self.until_us)) for probe in self.probes):
            yield f"{self.name}, no frozen board was read after its corrections"
        # With few players, a range may have none, or only scripted ones, who are idle in an outage.
        scripted = {line["player"] for line in self.evidence.history if line.get("phase") == "script"}
        healthy = {number for player, number in ranges.items() if player not in scripted} - set(self.lost["ranges"])
        for period in self.periods:
            if idle := healthy - {line.get("result", {}).get("range") for line in self.played(ranges, period)}:
                yield f"{period.name}, no player of range {min(idle)} got a result"
        if self.evidence.run.get("editor") and self.lost["fault"] == "R":
            done = {one["body"]["what"] for one in self.evidence.shown("hand") if one["body"]["status"] == 200
                    and self.from_us <= one["asked_us"] and one["at_us"] <= self.until_us}
            for what in sorted({"publish", "pause", "resume"} - done):
                yield f"{self.name}, the editor completed no {what}"

    def check(self, ranges: dict[str, int], findings: Findings, timed: Findings) -> Json:
        self.check_probes(findings, timed)
        self.check_others_ready(timed)
        if self.lost["fault"] == "L":
            self.check_places(timed)
            self.check_verdicts(timed)
        played = [line for period in self.periods for line in self.played(ranges, period)]
        errors = [line for line in played if self.had_error(line)]
        for line in errors:
            timed.add("contained", f"{self.name}, a player of a healthy range got an error", answer=line)
        early = self.healthy_actions(ranges, self.fault["begun_us"], self.from_us) if played else []
        return {"kind": self.fault["kind"], "seconds": round((self.until_us - self.fault["begun_us"]) / 1e6, 1),
                "lost_ranges": self.lost["ranges"], "healthy_actions": len(played), "healthy_errors": len(errors),
                "errors_while_failing_over": sum(map(self.had_error, early)),
                "probes": dict(Counter(probe.record["operation"] for probe in self.probes)),
                "unexercised": list(self.unexercised(ranges))}


def check(evidence: Evidence, ranges: dict[str, int], findings: Findings, timed: Findings) -> list[Json]:
    """Returns the figures of each outage. ranges: by player. timed: for the violations that an overloaded machine can
    cause."""
    return [Outage(evidence, fault).check(ranges, findings, timed)
            for fault in evidence.run["faults"] if "lost" in fault]
