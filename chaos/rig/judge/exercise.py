"""The evidence that a run exercised each check. It comes from what was recorded, never from the scenario's settings."""

from collections import Counter
from collections.abc import Iterable
from functools import cached_property

from judge import containment, photos, progress, zones
from judge.evidence import Action, Evidence, Json
from judge.operations import RETRIES
from judge.promises import Coverage
from judge.replay import Replay

CLOCKS = ("clock", "clock-jump", "drift")
# These leave every node's process, disk and peers alone, so they put no acknowledged claim at risk.
HARMLESS = ("flood", "garbage", "greedy", "greedy-organiser", "half-open", "noisy-neighbour", "peer-garbage",
            "raise-level", "slow-clients", "unreachable", photos.STOPPED, photos.SLOW)
# The kinds of fault whose names are countable nouns.
NOUNS = ("kill", "stop", "pause", "partition", "half-partition", "power-cut", "clock-jump", "upgrade", "downgrade")
KINDS_NAMED = 3
ELECTION_US = 3000000  # between an address's silence and the report of an election that it caused


def counted(count: int, noun: str, plural: str = "") -> str:
    return f"{count} {noun if count == 1 else plural or noun + 's'}"


def listed(*parts: str) -> str:
    """As "a, b and c", without the empty parts."""
    *others, last = [part for part in parts if part] or [""]
    return f"{', '.join(others)} and {last}" if others else last


def some(count: int, noun: str, plural: str = "") -> str:
    return counted(count, noun, plural) if count else ""


def elections_us(evidence: Evidence) -> list[int]:
    """When each new term of a range was first reported."""
    terms: dict[int, int] = {}
    times = []
    for page in evidence.shown("cluster"):
        for one in page["body"]["ranges"]:
            if "term" in one and one["term"] > terms.setdefault(one["range"], one["term"]):
                terms[one["range"]] = one["term"]
                times.append(page["at_us"])
    return times


def observed_failures(evidence: Evidence) -> list[Json]:
    """Those that began during play. Without an election, a silent address may be a gap in the rig's own connection."""
    during_play = [one for one in evidence.run.get("observed", ()) if one["begun_us"] > evidence.run["begun_us"]]
    elections = elections_us(evidence) if during_play else []
    return [one for one in during_play if one["kind"] != "unreachable" or any(
        one["begun_us"] - ELECTION_US <= at_us <= one.get("ended_us", one["begun_us"]) + ELECTION_US
        for at_us in elections)]


def incidents(observed: list[Json]) -> int:
    """One kill shows as several entries. An entry that begins during an earlier one of its nodes is no new failure."""
    def continues(entry: Json, earlier: Json) -> bool:
        related = not entry["nodes"] or not earlier["nodes"] or set(entry["nodes"]) & set(earlier["nodes"])
        return bool(related and entry["begun_us"] <= earlier.get("ended_us", entry["begun_us"]))

    ordered = sorted(observed, key=lambda entry: int(entry["begun_us"]))
    return sum(not any(continues(entry, earlier) for earlier in ordered[:at]) for at, entry in enumerate(ordered))


def faults_text(count: int, kind: str) -> str:
    return counted(count, kind if kind in NOUNS else f"{kind} fault")


def failures_text(failures: list[Json]) -> str:
    """As "3 kills and 1 partition"."""
    kinds = Counter(one["kind"] for one in failures if "effect" in one)
    observed = some(incidents([one for one in failures if "effect" not in one]), "observed failure")
    if len(kinds) > KINDS_NAMED:
        return listed(f"{kinds.total()} faults of {len(kinds)} kinds", observed)
    return listed(*(faults_text(count, kind) for kind, count in kinds.items()), observed)


class Exercise:
    """One method for each check. It returns what exercised the check, or "" if nothing did."""

    def __init__(self, evidence: Evidence, actions: Iterable[Action], replay: Replay, outages: list[Json],
                 coverage: Coverage, safari: photos.Coverage) -> None:
        self.coverage, self.safari = coverage, safari
        self.evidence, self.run, self.replay, self.outages = evidence, evidence.run, replay, outages
        self.answered = [action for action in actions if action.answers]
        self.accepted = [action for action in self.answered if action.is_accepted]
        self.faults = [fault for fault in self.run["faults"] if fault["effect"] and not fault["skipped"]]
        self.observed = observed_failures(evidence)
        self.failures: list[Json] = self.faults + self.observed
        self.rallies: list[Json] = self.run.get("rallies", [])

    @cached_property
    def identities(self) -> dict[str, str]:
        """The node behind each of the rig's names. Two addresses of a target may lead to the same one."""
        pairs = {(page["node"], page["body"].get("node", page["node"])) for page in self.evidence.shown("cluster")}
        return dict(sorted(pairs))

    def kept(self) -> str:
        read = {page["body"]["player"] for page in self.evidence.shown("player")}
        acknowledged_us = [action.answers[0]["returned_us"] for action in self.accepted
                           if action.sent["player"] in read or len(action.answers) > 1]
        first_us = min(acknowledged_us, default=None)
        risks = [one for one in self.failures if not (one in self.faults and one["kind"] in HARMLESS)
                 and first_us is not None and first_us <= (one.get("ended_us") or one["begun_us"])]
        if not risks:
            return ""
        return f"{counted(len(acknowledged_us), 'acknowledged claim')} read back after {failures_text(risks)}"

    def once(self) -> str:
        return some(sum(line.get("phase") in RETRIES or bool(line.get("failed_at")) and "phase" not in line
                        for action in self.answered for line in action.answers), "retry", "retries")

    def supply(self) -> str:
        contested = self.coverage.contested + sum(len(rally["teams"]) > 1 for rally in self.rallies)
        if not contested:
            return ""
        changed = self.coverage.changed_supplies
        return listed(f"{counted(contested, 'limited treasure')} with more claims than supply",
                      f"{counted(changed, 'epoch')} decided by a changed supply" if changed else "",
                      some(self.coverage.repeated, "repeat after a 504", "repeats after a 504"))

    def earliest(self) -> str:
        if not self.coverage.ordered:
            return ""
        return listed(f"{counted(self.coverage.ordered, 'prize')} with winners and losers",
                      some(self.coverage.voided, "voided win"),
                      some(self.coverage.passed_on, "prize passed on", "prizes passed on"),
                      some(self.coverage.given, "prize given away", "prizes given away"))

    def standings(self) -> str:
        boards = some(self.coverage.final_boards, "final board")
        return boards and f"{boards} compared with later ones"

    def closing(self) -> str:
        actions = some(self.coverage.closing_actions, "action")
        return actions and f"{actions} that the previous closing time would have decided otherwise"

    def settled(self) -> str:
        return listed(some(self.coverage.settled, "settled claim"), some(self.coverage.ended, "final hunt"))

    def final(self) -> str:
        results = sum(len(action.answers) > 1 and action.first["state"] == "final" for action in self.answered)
        reads = Counter(page["body"]["epoch"] for page in self.evidence.shown("board")
                        if page["body"]["state"] == "complete")
        again = listed(some(results, "final result"), some(sum(count > 1 for count in reads.values()), "board"),
                       some(sum("desk" in rally for rally in self.rallies), "voucher"))
        return again and f"{again} read more than once"

    def same(self) -> str:
        readers: dict[str, set[str]] = {}
        for page in self.evidence.shown("epoch"):
            if page["body"]["state"] == "complete" and page["body"]["summaries"]:
                readers.setdefault(page["body"]["epoch"], set()).add(self.identities.get(page["node"], page["node"]))
        compared = [nodes for nodes in readers.values() if len(nodes) > 1]
        if not compared:
            return ""
        return f"the state of {len(set().union(*compared))} nodes compared in {counted(len(compared), 'epoch')}"

    def exact(self) -> str:
        if not self.accepted:
            return ""
        boards = len({page["body"]["epoch"] for page in self.evidence.shown("board") if page["body"]["entries"]})
        text = listed(counted(sum(self.replay.outcomes.values()), "result"), some(boards, "board")) + " recomputed"
        unjudged = [one["key"] for one in self.run.get("hunt_file", {}).get("unjudged", ())]
        return (text + ("" if boards else "; no board was read, so ranks were not checked")
                + (f"; not judged: {', '.join(dict.fromkeys(unjudged))}" if unjudged else ""))

    def order(self) -> str:
        ranges = Counter(action.first["range"] for action in self.answered if "hlc" in action.first)
        counts = [count for count in ranges.values() if count > 1]
        return f"{sum(counts)} actions in {counted(len(counts), 'range')}" if counts else ""

    def clock(self) -> str:
        return failures_text([one for one in self.failures if one["kind"] in CLOCKS and self._played_during(one)])

    def leader(self) -> str:
        views = self.evidence.shown("cluster")
        terms = {(one["range"], one["term"]) for page in views for one in page["body"]["ranges"]
                 if "leader" in one and "term" in one}
        elections = len(terms) - len({number for number, _ in terms})
        nodes = {page["body"].get("node", page["node"]) for page in views}
        return f"{counted(elections, 'election')}, seen by {len(nodes)} nodes" if elections and len(nodes) > 1 else ""

    def back(self) -> str:
        last_us = max((line["invoked_us"] for action in self.answered for line in action.answers), default=0)
        survived = [one for one in self.failures if (one.get("ended_us") or one["begun_us"]) <= last_us]
        return f"every action answered after {failures_text(survived)}" if survived else ""

    def erased(self) -> str:
        return listed(some(len(self.replay.hand.erased), "erased player"),
                      some(sum(len(rally["probes"]) for rally in self.rallies), "revoked token"),
                      some(sum(rally.get("recreated", False) for rally in self.rallies), "re-created hunt"),
                      some(sum("rerun" in rally for rally in self.rallies), "hunt run again", "hunts run again"))

    def served(self) -> str:
        visits = sum(len(fault.get("visits", ())) for fault in self.faults)
        return f"{counted(visits, 'honest request')} beside a greedy client" if visits else ""

    def _neighbours(self) -> list[Json]:
        return [fault["neighbour"] for fault in self.faults if "neighbour" in fault]

    def isolated(self) -> str:
        requests = sum(len(one["requests"]) for one in self._neighbours() if not containment.missing(one))
        return f"{requests} requests of an honest hunt beside a noisy neighbour" if requests else ""

    def memory(self) -> str:
        peaks = [peak for one in self._neighbours() if not containment.unreached(one)
                 for peak in one["peak_bytes"].values()]
        return f"at most {max(peaks) >> 20} MiB on a node" if peaks else ""

    def contained(self) -> str:
        faults = [fault for fault in self.run["faults"] if "lost" in fault]
        probed = [outage for fault, outage in zip(faults, self.outages)
                  if fault in self.faults and not outage["unexercised"]]
        probes = sum(count for outage in probed for count in outage["probes"].values())
        return f"{probes} probes during {counted(len(probed), 'lasting outage')}" if probed else ""

    def _played_during(self, fault: Json) -> int:
        until_us = fault.get("ended_us") or self.run["ended_us"]
        return sum(fault["begun_us"] <= action.invoked_us <= until_us for action in self.answered)

    def progress(self) -> str:
        actions = sum(progress.watched(self.evidence, fault) for fault in self.faults if fault["kind"] == progress.KIND)
        return f"{counted(actions, 'action')} on throttled volumes" if actions else ""

    def photos(self) -> str:
        after = f" after {failures_text(self.faults)}" if self.faults else ""
        return f"{counted(self.safari.read_back, 'photo')} read back{after}" if self.safari.read_back else ""

    def deleted(self) -> str:
        return listed(some(self.safari.removed, "removed photo"), some(self.safari.orphans, "unclaimed upload"))

    def store(self) -> str:
        return listed(some(self.safari.refused, "refused upload"), some(self.safari.watched, "prompt action"))

    def zone(self) -> str:
        if "layout" not in self.run or zones.proves_little(self.run):
            return ""
        ranges = len(zones.leaders(self.evidence.shown("cluster")))
        losses = [fault for fault in self.faults if set(fault["nodes"]) & set(self.run["layout"]["preferred"])]
        after = f", with {failures_text(losses)} in the preferred zone" if losses else ""
        return f"the leaders of {counted(ranges, 'range')}{after}" if ranges else ""

    def alive(self) -> str:
        if self.evidence.is_of_target:
            return ""
        return f"the processes of {counted(len(self.run['exits']) or self.run['nodes'], 'node')} watched"
