"""The verdict: what was promised and held, what was broken, and whether the run proves anything."""

from collections import Counter
from typing import Any

from judge import (answers, availability, containment, erasures, fairness, frozen, hand as by_hand, photos, progress,
                   promises, rallies, views, zones)
from judge.checks import CHECKS, assess, merged
from judge.evidence import Action, Evidence, Json, gather
from judge.exercise import Exercise, incidents
from judge.findings import Findings
from judge.headline import headline
from judge.questions import QUESTION_PATHS
from judge.replay import Replay
from judge.rules import PATHS
from judge.timer import TIMER_PATHS
from judge.unfound import why_unfound

# What a run has to have seen at least; else nobody should take comfort in it.
ANSWERED_SHARE = 0.5  # of what was sent while somebody could answer
MISSED_SHARE = 0.25  # of the random faults
WINNERS = 3
LOSERS = 1
REACTIONS = 5

UNSOLVED = ("skipped", "failed")  # the ways to get past a station without solving it

# From here on the machine had too much else to do: that such a run proves little says nothing of Cairn.
LATE_MS = 200.0

# From here on the machine's own clock is said to have been set during a run.
MOVED_MS = 100
CLOCK_STEPPED = "this machine's clock was stepped during the run"

# Without the list of erasures, corrections and hunt versions, their effects would look like violations of these.
NEED_ORDERS = ("kept", "once", "supply", "earliest", "standings", "closing", "settled", "final", "same", "exact",
               "order")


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


def skipped_faults(run: Json) -> list[Json]:
    """Those that this machine could not inject, and those for which no node was free."""
    faults = [fault for fault in run["faults"] + run.get("dropped", []) if fault["skipped"]]
    return [{"kind": fault["kind"], "reason": fault["skipped"], "drawn": fault.get("drawn", False)} for fault in faults]


def missing_faults(run: Json) -> list[str]:
    """A random fault of a required kind does not count, because it is too short."""
    hit = {one["kind"] for one in run["faults"] if one["effect"] and not one["skipped"] and not one.get("drawn")}
    return [f"the scenario requires {kind}, which did not take effect" for kind in run.get("required", ())
            if kind not in hit]


def thin_workload(evidence: Evidence, replay: Replay) -> list[str]:
    """The rig's scripted players provoke all of this. A user's hunt need not have prizes or reactions, and on a
    target the user decides how long play lasts; the report then says what was not exercised."""
    reasons = []
    wanted = (*(PATHS if replay.hunt.route else ()), *(QUESTION_PATHS if evidence.run.get("questions") else ()),
              *(TIMER_PATHS if evidence.run.get("timers") else ()))
    if missed := [path for path in wanted if not replay.paths[path]]:
        reasons.append(f"no claim took these paths through the rules: {', '.join(missed)}")
    won = sum(len(winners) for winners in replay.winners.values())
    if not replay.winners:
        return reasons  # a plain hunt, as it is played at a Redis Cluster
    # A claim that is `sold_out` came after the settlement, and so tests the supply but not the order of the winners.
    lost = replay.outcomes.get("pending", 0) - won
    if won < WINNERS or lost < LOSERS:
        reasons.append(f"almost no contention: of the pending claims on limited treasures, {won} won and {lost} lost")
    if replay.outcomes.get("reacted", 0) < REACTIONS:
        reasons.append("no player sent a reaction")
    return reasons


def proves_little(evidence: Evidence, replay: Replay) -> list[str]:
    reasons = zones.proves_little(evidence.run) + rallies.proves_little(evidence.run) + missing_faults(evidence.run)
    share = answered_share(evidence)
    if share < ANSWERED_SHARE:
        reasons.append(f"only {100 * share:.0f} % of the actions were answered during play")
    reasons += [f"{fault['kind']} of {', '.join(fault['nodes'])} had no effect"
                for fault in ineffective(evidence.run["faults"])]
    if skipped_faults(evidence.run) and all(fault["skipped"] for fault in evidence.run["faults"]):
        reasons.append("this machine can inject none of the faults")
    reasons += replay.hand.proves_little() if evidence.run.get("organiser") else []
    reasons += replay.hand.versions.proves_little()
    reasons += [f"the archives are incomplete: {one['why']}" for one in evidence.run.get("replayed", {}).get("missing", [])]
    is_users = "hunt_file" in evidence.run or "target" in evidence.run
    reasons += [] if is_users else thin_workload(evidence, replay)
    if not any(player.claims for player in replay.players.values()):
        reasons.append("no player found a treasure")
    if (is_users or replay.winners) and not (evidence.shown("board") and evidence.shown("player")):
        reasons.append("no node returned a board or a player")
    return reasons


def late_worst_ms(evidence: Evidence) -> float:
    """The rig itself."""
    return float(max((late for _, late in evidence.run["late"]), default=0.0))


def undecided(evidence: Evidence, replay: Replay, overdue: Findings) -> dict[str, str]:
    """Why the evidence cannot decide a check, by its id."""
    reasons = dict.fromkeys(overdue.counts, "a deadline was missed, but this machine was overloaded")
    if not replay.all_known and replay.winners:
        reasons |= dict.fromkeys(("supply", "earliest"),
                                 "some actions were never answered, so the winners could not be recomputed")
    if abs(evidence.run["clock_moved_ms"]) >= MOVED_MS:
        reasons["clock"] = CLOCK_STEPPED
        if evidence.run["stuck"] or not replay.all_known:
            reasons["back"] = CLOCK_STEPPED
    if evidence.run.get("orders_unknown"):
        reasons |= dict.fromkeys((*NEED_ORDERS, "erased"), "the organiser's operations could not be read back")
    return reasons


def hunt_file_of(run: Json, accepted: list[Action]) -> Json:
    """The warnings of a user's hunt, its keys that were not judged, and how many players found each treasure."""
    reached = {(one.sent["player"], one.first.get("treasure"), one.first.get("how") in UNSOLVED) for one in accepted}
    finds = Counter((treasure, is_unsolved) for _, treasure, is_unsolved in reached)
    ids = {str(treasure) for treasure, _ in finds}
    stations = [{"id": one["id"], "title": one.get("title", ""), "players": finds[one["id"], False],
                 "unsolved": finds[one["id"], True], "why": "" if one["id"] in ids else why_unfound(run["hunt"], one, ids)}
                for one in run["hunt"]["treasures"]]
    return {"name": run["hunt_file"]["name"], "stations": stations,
            **{key: run["hunt_file"].get(key, []) for key in ("warnings", "unjudged", "changes")}}


def concluded(verdict: Json) -> Json:
    """Adds what follows from the other members."""
    incomplete = verdict["verdict"] == "held" and any(not one["drawn"] for one in verdict["skipped"])
    return {**verdict, "sentence": headline(verdict), "incomplete": incomplete}


def was_forgotten(action: Action) -> bool:
    """Answered, and when it was sent again, it was judged anew."""
    return any(
        not line["result"]["replayed"] for line in action.answers[1:]
        if int(line["invoked_us"]) > int(action.answers[0]["returned_us"]))


def judge(evidence: Evidence) -> dict[str, Any]:
    findings = Findings(NEED_ORDERS if evidence.run.get("orders_unknown") else ())
    evidence = erasures.split(evidence, findings)
    hand = by_hand.Hand(evidence, findings)
    actions = gather(hand.versions.mark_strangers(evidence.history))
    ranges = {line["player"]: line["result"]["range"] for line in evidence.history if "range" in line.get("result", {})}
    by_hand.check(hand, actions)
    boards = views.check(evidence, hand.versions, findings)
    fairness.check(evidence.run, findings)
    rallies.check(evidence.run, findings)
    # These checks have deadlines, which an overloaded machine explains.
    overdue = Findings()
    timed = overdue if late_worst_ms(evidence) >= LATE_MS else findings
    zones.check(evidence.run, evidence.shown("cluster"), timed)
    unexercised = progress.check(evidence, timed)
    outages = availability.check(evidence, ranges, findings, timed)
    unexercised += containment.check(evidence, findings, timed)
    safari = photos.check(evidence, findings, timed)
    unexercised += safari.gaps
    # A target has clocks of its own, and faults of which the rig knows too little to set a deadline.
    is_local = not evidence.run.get("target")
    if is_local:
        hand.versions.check_deadlines(actions.values(), timed)
    won, coverage = promises.check(evidence, findings, timed if is_local else Findings())
    unexercised += coverage.gaps() if evidence.run.get("contests") else []
    moved_ms = abs(evidence.run["clock_moved_ms"])
    answers.check(actions, is_local and moved_ms < MOVED_MS, findings)
    answers.check_reads(actions, evidence.shown("read"), findings)
    frozen.check(hand, evidence.shown("visit"), boards, ranges, findings)
    replay = Replay(evidence, actions, hand, findings, won)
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
    for operation in (one for finding in findings.examples for one in finding["operations"]):
        operation["node"] = evidence.name_of(operation["node"])
    forgotten = [action for action in actions.values() if was_forgotten(action)]
    exercise = Exercise(evidence, actions.values(), replay, outages, coverage, safari)
    unknown = undecided(evidence, replay, overdue)
    word = "broken" if findings.total else "proves little" if little else "held"
    return concluded({
        "verdict": word,
        "promises": [assess(check, exercise, findings.counts[check.id], unknown) for check in CHECKS],
        "findings": findings.examples,
        "proves_little": little,
        "skipped": skipped_faults(evidence.run) + [{**one, "drawn": False} for one in evidence.run.get("omitted", ())],
        "injected": Counter(one["kind"] for one in evidence.run["faults"] if not (one["skipped"] or one.get("drawn"))),
        "spoiled": word == "proves little" and (moved_ms >= MOVED_MS or late_ms >= LATE_MS),
        **({"hunt_file": hunt_file_of(evidence.run, exercise.accepted)} if "hunt_file" in evidence.run else {}),
        "figures": {
            "faults": len(exercise.faults), "observed": incidents(exercise.observed),
            "accepted": len(exercise.accepted),
            "lost": sum(action.is_accepted for action in forgotten),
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
    })


def with_prelude(verdict: dict[str, Any], prelude: dict[str, Any]) -> dict[str, Any]:
    """The verdict of a run is no better than that of the scenario that was played before it."""
    order = ("held", "proves little", "broken")
    verdict = {**verdict, "promises": list(map(merged, CHECKS, verdict["promises"], prelude["promises"])),
               "skipped": prelude["skipped"] + verdict["skipped"], "prelude": prelude["sentence"],
               "injected": Counter(prelude["injected"]) + Counter(verdict["injected"])}
    if order.index(prelude["verdict"]) <= order.index(verdict["verdict"]):
        return concluded(verdict)
    return {**verdict, "verdict": prelude["verdict"], "spoiled": prelude["spoiled"], "incomplete": False,
            "sentence": f"In the prelude (prelude/report.html): {prelude['sentence']}"}


def bodies(pages: list[Json]) -> list[Json]:
    return [page["body"] for page in pages]
