"""The search for the highest rate of claims whose p99 stays within a limit."""

import math
import resource
import time
from collections.abc import Callable
from dataclasses import dataclass
from typing import Any

from bench.node import check_report
from harness import Failure

# Signs that the load generator or the machine limited a trial. Nodes that use up their shares prove nothing, because
# smaller batches make each claim dearer until nothing is left.
LATE_MS = 10
PLAYERS_CPU = 0.8
IDLE_LEAST = 0.05

# The search steps by this factor until one rate holds and another does not.
STRIDE = 1.25
RATE_LEAST = 10


@dataclass
class Trial:
    """One run at one rate."""

    rate: float
    holds: bool
    p99_ms: float
    late_ms: float  # the p99 of the generator's own lag
    players_cpu: float  # cores used by the generator
    idle: float  # fraction of the machine

    def limit(self) -> str:
        """The possible bottleneck other than the node, or ""."""
        if self.late_ms > LATE_MS or self.players_cpu > PLAYERS_CPU:
            return "cairn-load"
        return "the machine" if self.idle < IDLE_LEAST else ""


@dataclass
class Most:
    """The result of a search: the highest rate that held, and the Trial.limit() of the next one."""

    trial: Trial
    limit: str


def typical(rounds: list[Most]) -> Most:
    """The median of the searches that only the node limited, or of all if there is none."""
    listed = sorted([most for most in rounds if not most.limit] or rounds, key=lambda most: most.trial.rate)
    return listed[(len(listed) - 1) // 2]


def search(holds: Callable[[float], bool], rate: float, precision: float) -> float:
    """Returns the highest rate that holds. A rate must fail twice, because a disk can stall once."""
    low, high = 0.0, math.inf
    while low == 0 or high / low > precision:
        if holds(rate) or holds(rate):
            low = rate
        else:
            high = rate
        if high == math.inf:
            rate = low * STRIDE
        elif low == 0:
            rate = high / STRIDE
        else:
            rate = math.sqrt(low * high)
        if low == 0 and rate < RATE_LEAST:
            raise Failure(f"not even {RATE_LEAST} claims a second are answered in time")
    return low


def most_of(trials: list[Trial]) -> Most:
    """The node was the bottleneck if it was so in any trial of the lowest rate that failed."""
    best = max((trial for trial in trials if trial.holds), key=lambda trial: trial.rate)
    failed = [trial for trial in trials if not trial.holds and trial.rate > best.rate]
    lowest = min(trial.rate for trial in failed)
    limits = [trial.limit() for trial in failed if trial.rate == lowest]
    return Most(best, limits[0] if all(limits) else "")


def seek(attempt: Callable[[float], Trial], precision: float) -> Most:
    """Searches from the throughput of a closed loop, which is attempt(0)."""
    trials: list[Trial] = []

    def holds(rate: float) -> bool:
        trials.append(attempt(rate))
        return trials[-1].holds

    search(holds, attempt(0).rate / STRIDE, precision)
    return most_of(trials)


def machine_ticks() -> tuple[float, float]:
    """Idle and total, since the machine started."""
    with open("/proc/stat", encoding="ascii") as file:
        ticks = [float(word) for word in file.readline().split()[1:9]]
    return ticks[3] + ticks[4], sum(ticks)


def children_cpu_s() -> float:
    """Of the child processes that have exited."""
    used = resource.getrusage(resource.RUSAGE_CHILDREN)
    return used.ru_utime + used.ru_stime


def run_trial(load: Callable[[], dict[str, Any]], rate: float, p99_ms: float) -> tuple[Trial, dict[str, Any]]:
    """`load` offers the rate, and returns cairn-load's report."""
    began, before, players = time.monotonic(), machine_ticks(), children_cpu_s()
    report = load()
    seconds, after = time.monotonic() - began, machine_ticks()
    check_report(report, may_time_out=True)
    return Trial(rate=rate or report["rate"], p99_ms=report["p99_ms"],
                 holds=report["p99_ms"] <= p99_ms and report["unsent"] == 0 and report["unknown"] == 0,
                 late_ms=report["late_p99_ms"], players_cpu=(children_cpu_s() - players) / seconds,
                 idle=(after[0] - before[0]) / (after[1] - before[1])), report
