"""What the timeline draws: numbers over the time of a run, from its history and its pages."""

from bisect import bisect_left
from dataclasses import dataclass
from itertools import groupby, pairwise
from statistics import median_high
from typing import Sequence

from judge.evidence import Evidence, Json
from judge.exercise import counted
from report.layout import duration, run_time

SLOT_MS = 500
SILENCE_US = 3_000_000  # a failover takes less
SENT_US = 5_000_000  # what was sent later was not answered before what was sent earlier


@dataclass(frozen=True)
class Slot:
    """Half a second."""

    answers: int  # that came in it
    median_ms: float  # until an answer came to what was due in it
    worst_ms: float  # of 99 in a hundred


@dataclass(frozen=True)
class Strip:
    """From one look at the cluster to the next: who led the ranges."""

    from_us: int
    until_us: int
    leaders: tuple[str, ...]  # "" where nobody did


def played(evidence: Evidence) -> list[Json]:
    return [line for line in evidence.history if line.get("phase", "play") == "play"]


def quantile(ordered: Sequence[float], share: float) -> float:
    return ordered[min(len(ordered) - 1, int(share * len(ordered)))] if ordered else 0.0


def slots(evidence: Evidence) -> list[Slot]:
    begun_ms = evidence.run["begun_us"] // 1000
    waits: dict[int, list[float]] = {}
    answers: dict[int, int] = {}
    for line in played(evidence):
        if "result" in line:
            due = (line["time_ms"] - begun_ms) // SLOT_MS
            waits.setdefault(due, []).append(line["returned_us"] / 1000 - line["time_ms"])
            came = (line["returned_us"] // 1000 - begun_ms) // SLOT_MS
            answers[came] = answers.get(came, 0) + 1
    done = []
    for at in range(max(answers, default=-1) + 1):
        ordered = sorted(waits.get(at, []))
        done.append(Slot(answers.get(at, 0), quantile(ordered, 0.5), quantile(ordered, 0.99)))
    return done


def strips(evidence: Evidence) -> list[Strip]:
    """By the newest term that any node has told so far."""
    known: dict[int, tuple[int, str]] = {}
    done: list[Strip] = []
    looks = sorted(evidence.shown("cluster"), key=lambda one: int(one["at_us"]))
    for page, following in zip(looks, [*looks[1:], None]):
        for one in page["body"]["ranges"]:
            told = (one.get("term", 0), one.get("leader", ""))
            known[one["range"]] = max(told, known.get(one["range"], told))
        leaders = tuple(known[number][1] for number in sorted(known))
        until = following["at_us"] if following else evidence.run["ended_us"]
        if done and done[-1].leaders == leaders:
            done[-1] = Strip(done[-1].from_us, until, leaders)
        else:
            done.append(Strip(page["at_us"], until, leaders))
    return done


def live_nodes(evidence: Evidence) -> list[tuple[int, int]]:
    """(since when, how many members are alive), whenever that changes. Nodes may disagree, so it is their median."""
    counts: dict[int, list[int]] = {}
    for page in evidence.shown("cluster"):
        if members := page["body"].get("members"):
            slot_us = page["at_us"] - page["at_us"] % (1000 * SLOT_MS)
            counts.setdefault(slot_us, []).append(sum(member.get("state") == "alive" for member in members))
    steps = [(at_us, median_high(counts[at_us])) for at_us in sorted(counts)]
    return [next(same) for _, same in groupby(steps, key=lambda step: step[1])]


def epochs_behind(evidence: Evidence) -> list[tuple[int, float]]:
    """(when, by how many epochs the newest settled one lagged), as nodes told it."""
    told = []
    for page in evidence.shown("awards"):
        now = page["at_us"] / 1000 / evidence.run["epoch_ms"]
        through = page["body"].get("settled_through_epoch")
        if through is not None:
            told.append((int(page["at_us"]), max(0.0, now - int(through) - 1)))
    return sorted(told)


def led_before(seen: list[Strip], fault: Json) -> set[int]:
    """The ranges that the nodes led which it hit."""
    before = [strip for strip in seen if strip.from_us <= fault["begun_us"]]
    leaders = before[-1].leaders if before else ()
    return {number for number, leader in enumerate(leaders) if leader in fault["nodes"]}


def answered_again_ms(evidence: Evidence) -> list[list[int]]:
    """For each fault and each range that it hit: from the fault's begin until the first answer to what
    was sent after it."""
    seen = strips(evidence)
    lines = sorted((line for line in played(evidence) if "result" in line),
                   key=lambda line: int(line["invoked_us"]))
    invoked = [line["invoked_us"] for line in lines]
    done = []
    for fault in evidence.run["faults"]:
        hit = led_before(seen, fault)
        first: dict[int, float] = {}
        for line in lines[bisect_left(invoked, fault["begun_us"]):]:
            if len(first) == len(hit) and line["invoked_us"] > fault["begun_us"] + SENT_US:
                break
            number = line["result"].get("range", -1)
            if number in hit:
                after_ms = (line["returned_us"] - fault["begun_us"]) / 1000
                first[number] = min(after_ms, first.get(number, after_ms))
        done.append(sorted(round(wait) for wait in first.values()))
    return done


def failover(evidence: Evidence, waits: list[list[int]]) -> str:
    """Of all kills together: how long players of a range whose leader died were not answered."""
    kills = [wait for fault, wait in zip(evidence.run["faults"], waits)
             if fault["kind"] == "kill" and wait and not fault["outage"]]
    ordered = sorted(wait for one in kills for wait in one)
    if not ordered:
        return ""
    return (f"{counted(len(kills), 'kill')}, {counted(len(ordered), 'range')} lost their leader; failover took "
            f"{quantile(ordered, 0.5):.0f} ms (median), {quantile(ordered, 0.95):.0f} ms (p95), "
            f"{ordered[-1]:.0f} ms (max)")


def silence(evidence: Evidence) -> str:
    """The longest period of play without any answer, if it is worth a mention."""
    run, lines = evidence.run, played(evidence)
    first_us = min((line["invoked_us"] for line in lines), default=run["begun_us"])
    last_us = min(first_us + run["seconds"] * 1_000_000, run["healed_us"])  # the user may have ended play early
    times = sorted([first_us, last_us, *(line["returned_us"] for line in lines if "result" in line)])
    length_us, from_us = max((after - before, before) for before, after in pairwise(times))
    if length_us <= SILENCE_US:
        return ""
    return (f"the longest period without any answer lasted {duration(length_us)}, "
            f"from {run_time(run, from_us)} into play")
