"""The verdict: what was promised and held, what was broken, and whether the run proves anything."""

from typing import Any

from judge import (answers, availability, containment, erasures, fairness, frozen, hand as by_hand, progress, rallies,
                   views, zones)
from judge.evidence import Action, Evidence, Json, gather
from judge.findings import BROKEN, PROMISES, Findings
from judge.questions import QUESTION_PATHS
from judge.replay import Replay
from judge.rules import ACCEPTED, PATHS

# What a run has to have seen at least; else nobody should take comfort in it.
ANSWERED_SHARE = 0.5  # of what was sent while somebody could answer
MISSED_SHARE = 0.25  # of the random faults
WINNERS = 3
LOSERS = 1
REACTIONS = 5

# From here on the machine had too much else to do: that such a run proves little says nothing of Cairn.
LATE_MS = 200.0

# From here on the machine's own clock is said to have been set during a run.
MOVED_MS = 100

# Without the list of erasures, corrections and hunt versions, their effects would look like violations of these.
NEED_ORDERS = ("kept", "once", "supply", "final", "same", "exact", "order")


def answered_share(evidence: Evidence) -> float:
    """Of the actions that were sent outside of full outages: answered without being sent again
    after the faults."""
    outages = [(fault["begun_us"], fault.get("ended_us", evidence.run["ended_us"]))
               for fault in evidence.run["faults"] if fault.get("outage")]
    played = [line for line in evidence.history if line.get("phase", "play") == "play" and
              not any(begun <= int(line["invoked_us"]) <= ended for begun, ended in outages)]
    return sum("result" in line for line in played) / len(played) if played else 0.0


def ineffective(faults: list[Json]) -> list[Json]:
    """Amid random faults a few may miss, for example a node that another has left idle. Each kind that the scenario
    names must still hit once."""
    missed = [fault for fault in faults if not fault.get("effect") and not fault.get("skipped")]
    drawn = sum(bool(fault.get("drawn")) for fault in faults)
    hit = {fault["kind"] for fault in faults if fault.get("effect")}
    chosen = [fault for fault in missed if not fault.get("drawn") and fault["kind"] not in hit]
    return chosen if len(missed) - len(chosen) <= MISSED_SHARE * drawn else missed


def proves_little(evidence: Evidence, replay: Replay) -> list[str]:
    reasons = zones.proves_little(evidence.run)
    share = answered_share(evidence)
    if share < ANSWERED_SHARE:
        reasons.append(f"only {100 * share:.0f} % of the actions were answered during play")
    reasons += [f"{fault['kind']} of {', '.join(fault['nodes'])} had no effect"
                for fault in ineffective(evidence.run["faults"])]
    if evidence.run["faults"] and all(fault.get("skipped") for fault in evidence.run["faults"]):
        reasons.append("this machine can inject none of the faults")
    reasons += replay.hand.proves_little() if evidence.run.get("organiser") else []
    reasons += replay.hand.versions.proves_little()
    reasons += [f"the archives are incomplete: {one['why']}" for one in evidence.run.get("replayed", {}).get("missing", [])]
    wanted = (*(PATHS if replay.hunt.route else ()), *(QUESTION_PATHS if evidence.run.get("questions") else ()))
    if missed := [path for path in wanted if not replay.paths[path]]:
        reasons.append(f"no claim took these paths through the rules: {', '.join(missed)}")
    won = sum(len(winners) for winners in replay.winners.values())
    if not replay.winners:
        return reasons  # a plain hunt, as it is played at a Redis Cluster
    # Players with a route spend most of their claims on it.
    if not replay.hunt.route and (won < WINNERS or replay.outcomes.get("pending", 0) - won < LOSERS):
        reasons.append(f"{won} limited treasures were won, with almost no contention")
    if replay.outcomes.get("reacted", 0) < REACTIONS:
        reasons.append("no player sent a reaction")
    if not evidence.shown("board") or not evidence.shown("player"):
        reasons.append("no node returned a board or a player")
    return reasons


def late_worst_ms(evidence: Evidence) -> float:
    """The rig itself."""
    return float(max((late for _, late in evidence.run["late"]), default=0.0))


def sentence_of(findings: Findings, little: list[str], actions: int, faults: list[Json]) -> str:
    if findings.total:
        first, *others = [BROKEN[one] for one, count in findings.counts.items() if count]
        more = {0: "", 1: f", and {others[0]}" if others else ""}.get(
            len(others), f", and {len(others)} other checks failed")
        return f"{first[0].upper()}{first[1:]}{more}."
    if little:
        return f"No check failed, but the run is inconclusive: {little[0]}."
    skipped = sum(bool(fault["skipped"]) for fault in faults)
    seen = sum(bool(fault["effect"]) and not fault["skipped"] for fault in faults)
    broken = f", {seen} fault{'s' if seen != 1 else ''}" if seen else ""
    missing = f" (Skipped: {skipped} that could not be injected.)" if skipped else ""
    return (f"All checks passed: {actions} actions{broken}, nothing lost or duplicated."
            f"{missing}")


def was_accepted(action: Action) -> bool:
    """A claim whose player was told that he has the treasure."""
    return bool(action.answers) and action.first["outcome"] in ACCEPTED


def was_forgotten(action: Action) -> bool:
    """Answered, and when it was sent again, it was judged anew."""
    return any(
        not line["result"]["replayed"] for line in action.answers[1:]
        if int(line["invoked_us"]) > int(action.answers[0]["returned_us"]))


def judge(evidence: Evidence) -> dict[str, Any]:
    findings = Findings(NEED_ORDERS if evidence.run.get("orders_unknown") else ())
    evidence = erasures.split(evidence, findings)
    actions = gather(evidence.history)
    ranges = {line["player"]: line["result"]["range"] for line in evidence.history if "range" in line.get("result", {})}
    hand = by_hand.check(evidence, actions, findings)
    boards = views.check(evidence, hand.versions, findings)
    fairness.check(evidence.run, findings)
    rallies.check(evidence.run, findings)
    # These checks have deadlines, which an overloaded machine explains.
    overdue = Findings()
    timed = overdue if late_worst_ms(evidence) >= LATE_MS else findings
    zones.check(evidence.run, evidence.shown("cluster"), timed)
    progress.check(evidence, timed)
    outages = availability.check(evidence, ranges, findings, timed)
    unexercised = containment.check(evidence, findings, timed)
    hand.versions.check_deadlines(actions.values(), timed)
    moved_ms = abs(evidence.run["clock_moved_ms"])
    answers.check(actions, moved_ms < MOVED_MS, findings)
    answers.check_reads(actions, evidence.shown("read"), findings)
    frozen.check(hand, evidence.run, evidence.shown("visit"), boards, ranges, findings)
    replay = Replay(evidence, actions, hand, findings)
    replay.run(views.partial_boards(evidence.shown("board")) | boards, bodies(evidence.shown("awards")),
               bodies(evidence.shown("player")))
    for page in evidence.shown("awards") if replay.all_known else []:
        if page["asked_us"] > hand.ended_us:
            replay.marks(page["body"])
    little = proves_little(evidence, replay) + [one["sentence"] for one in overdue.examples] + unexercised
    little += [sentence for outage in outages for sentence in outage["unexercised"]]
    late_ms = late_worst_ms(evidence)
    if little and late_ms >= LATE_MS:
        little.append(f"this machine was overloaded: the rig itself lagged by {late_ms:.0f} ms")
    if moved_ms >= MOVED_MS and not findings.total - findings.counts["back"]:
        # Nodes that started before and after do not believe each other, and rightly so.
        spoiled = f"this machine's clock was stepped by {moved_ms / 1000:.1f} s during the run"
        little += [one["sentence"] for one in findings.examples]
        little = [spoiled, *little] if little else []
        findings = Findings(findings.unchecked)
    forgotten = [action for action in actions.values() if was_forgotten(action)]
    word = "broken" if findings.total else "proves little" if little else "held"
    return {
        "verdict": word,
        "sentence": sentence_of(findings, little, len(actions), evidence.run["faults"]),
        "promises": [{"promise": text, "broken": findings.counts[one], "checked": one not in findings.unchecked}
                     for one, text in PROMISES.items()],
        "findings": findings.examples,
        "proves_little": little,
        "spoiled": word == "proves little" and (moved_ms >= MOVED_MS or late_ms >= LATE_MS),
        "figures": {
            "accepted": sum(was_accepted(action) for action in actions.values()),
            "lost": sum(was_accepted(action) for action in forgotten),
            "forgotten": len(forgotten),
            "actions": len(actions), "answers": sum(len(one.answers) for one in actions.values()),
            "answered_while_playing": round(answered_share(evidence), 4),
            "boards": len(boards), "epochs": replay.last - replay.first + 1,
            "won": sum(len(winners) for winners in replay.winners.values()),
            "outcomes": dict(sorted(replay.outcomes.items())),
            "paths": dict(sorted(replay.paths.items())),
            "by_hand": hand.counts(),
            "rallies": len(evidence.run.get("rallies", [])),
            "outages": outages,
            "late_worst_ms": late_worst_ms(evidence),
        },
    }


def with_prelude(verdict: dict[str, Any], prelude: dict[str, Any]) -> dict[str, Any]:
    """The verdict of a run is no better than that of the scenario that was played before it."""
    order = ("held", "proves little", "broken")
    if order.index(prelude["verdict"]) <= order.index(verdict["verdict"]):
        return verdict
    return {**verdict, "verdict": prelude["verdict"], "spoiled": prelude["spoiled"],
            "sentence": f"In the prelude (prelude/report.html): {prelude['sentence']}"}


def bodies(pages: list[Json]) -> list[Json]:
    return [page["body"] for page in pages]
