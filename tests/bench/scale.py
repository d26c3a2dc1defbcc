"""What more nodes bring: each is held to the same small share of a processor, and for clusters of
several sizes the most claims a second are sought that are answered in time.

Claims come to any node, which passes on what it does not lead, and to the leader of the player's
range (cairn-load --route). All sizes are measured once before any is measured again: a machine may
be slower a minute later."""

import json
import math
import os
import resource
import statistics
import time
from collections.abc import Callable
from dataclasses import asdict, dataclass
from functools import partial
from typing import Any

from bench import shares
from bench.cluster import Spell
from bench.node import BenchNode, check_report, load_command, run_json
from bench.running import BenchCluster
from harness import Failure

# An epoch is as long as a trial, so each trial has one end of an epoch in it. A node that waits for
# its next share answers late at any rate: a lower p99_ms would measure that, and not what it takes.
SCALES: dict[str, dict[str, Any]] = {
    "scale": {"sizes": (3, 6, 9), "rounds": 3, "seconds": 5, "players": 10000, "precision": 1.05,
              "p99_ms": 100, "spread_s": 60},
    "scale-smoke": {"sizes": (3, 4), "rounds": 1, "seconds": 1, "players": 300, "precision": 1.5,
                    "p99_ms": 1000, "spread_s": 5},
}

# For each node, and so many that no claim waits for one.
CONNECTIONS = 256

# The nodes together get so much of the machine, so that the players have enough as well; more than
# a quarter of a processor for one would only make the players the bottleneck.
NODES_PART = 0.5
SHARE_MAX = 0.25

# Who else may have been the limit of a trial? The players when they were late themselves or had no
# time left, and the machine when it had none. That nodes used up their shares proves nothing: with
# few claims at a time each costs more, until nothing is left.
LATE_MS = 10
PLAYERS_CPU = 0.8
IDLE_LEAST = 0.05

# The search goes up and down by this factor until it has a rate that holds and one that does not.
STRIDE = 1.25
RATE_LEAST = 10

WAYS = {"any": "to any node", "leader": "to the range's leader"}


@dataclass
class Trial:
    """One rate, tried once."""

    rate: float
    holds: bool
    p99_ms: float
    cpu_us: float  # of all nodes together, a claim
    used: float  # by the nodes, of all their shares
    busiest: float  # by the node that used most, of its own
    late_ms: float  # the players themselves: 99 % less than this
    players_cpu: float  # processors
    idle: float  # of the machine

    def limit(self) -> str:
        """Who else than the nodes may have kept this rate from being more; "": nobody."""
        if self.late_ms > LATE_MS or self.players_cpu > PLAYERS_CPU:
            return "cairn-load"
        return "the machine" if self.idle < IDLE_LEAST else ""


@dataclass
class Most:
    """The highest rate that held, and who else than the nodes may have been its limit."""

    trial: Trial
    limit: str


@dataclass
class Found:
    """The most that a cluster of one size took, each time it was sought."""

    size: int
    way: str
    rounds: list[Most]

    def counted(self) -> list[Most]:
        """Those in which the nodes were the limit; where there is none, all."""
        return [most for most in self.rounds if not most.limit] or self.rounds

    def typical(self) -> Most:
        """The middle one of them."""
        listed = sorted(self.counted(), key=lambda most: most.trial.rate)
        return listed[(len(listed) - 1) // 2]


def plan(cpus: int, sizes: tuple[int, ...]) -> tuple[float, tuple[int, ...]]:
    """The share of a processor for each node, and the sizes that the machine carries with it."""
    carried = tuple(size for size in sizes if cpus * NODES_PART / size >= shares.LEAST)
    if len(carried) < 2:
        raise Failure(f"too few processors ({cpus}) for clusters of {sizes[0]} and {sizes[1]} "
                      f"nodes with {100 * shares.LEAST:.0f} % of one each")
    return min(SHARE_MAX, cpus * NODES_PART / carried[-1]), carried


def search(holds: Callable[[float], bool], rate: float, precision: float) -> float:
    """The highest rate that holds, within the precision. A rate is given up when it failed twice:
    a disk may have had a bad moment."""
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
    """What a search has found. It ended at the lowest rate that failed, each time it was tried:
    the nodes were the limit if they were it once."""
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


def idle_time() -> tuple[float, float]:
    """Of the machine since it started: idle, and in all."""
    with open("/proc/stat", encoding="ascii") as file:
        ticks = [float(word) for word in file.readline().split()[1:9]]
    return ticks[3] + ticks[4], sum(ticks)


def ended_cpu() -> float:
    """The processor time of all programs that this one has started and that have ended."""
    used = resource.getrusage(resource.RUSAGE_CHILDREN)
    return used.ru_utime + used.ru_stime


def run_trial(nodes: list[BenchNode], load: Callable[[], dict[str, Any]], rate: float, p99_ms: float,
              share: float) -> tuple[Trial, dict[str, Any]]:
    """load: offers the rate to the nodes, and returns cairn-load's report. share: of each node."""
    spell, before, players = Spell(nodes), idle_time(), ended_cpu()
    report = load()
    used, seconds = spell.percent(), spell.seconds()
    after = idle_time()
    check_report(report, may_time_out=True)
    return Trial(rate=rate or report["rate"], p99_ms=report["p99_ms"],
                 holds=report["p99_ms"] <= p99_ms and report["unsent"] == 0 and report["unknown"] == 0,
                 cpu_us=1e4 * sum(used) * seconds / report["acknowledged"],
                 used=statistics.mean(used) / 100 / share,
                 busiest=max(used) / 100 / share,
                 late_ms=report["late_p99_ms"],
                 players_cpu=(ended_cpu() - players) / seconds,
                 idle=(after[0] - before[0]) / (after[1] - before[1])), report


def without_workers(*arguments: Any, **options: Any) -> BenchNode:
    """A node gets its share after it has started, too late for http.threads: auto to see it."""
    node = BenchNode(*arguments, **options)
    node.settings["http.threads"] = 0
    return node


class Spread(BenchCluster):
    """Has ranges that not every node holds. Goes on with leaders as they are when they do not
    spread in time: the table shows it."""

    def __init__(self, bin_folder: str, out_folder: str, scale: dict[str, Any], size: int) -> None:
        super().__init__(bin_folder, out_folder, 1000 * scale["seconds"], size, without_workers)
        self.spread_s: float = scale["spread_s"]

    def wait_whole(self) -> None:
        """Until each range has three voters, and some node knows its leader."""
        def whole() -> bool:
            views = [node.view()["ranges"] for node in self.nodes]
            return all(views) and all(
                len(seen[0]["voters"]) == 3 and any("leader" in one for one in seen)
                for seen in zip(*views))

        self.nodes[0].wait("three voters and a leader in each range", whole)

    def wait_spread(self) -> None:
        until = time.monotonic() + self.spread_s
        while time.monotonic() < until:
            leads = self.leads()
            if max(leads) - min(leads) <= 1 and self.is_settled():
                return
            time.sleep(0.2)

    def leads(self) -> list[int]:
        return [member["leads"] for member in self.nodes[0].view()["members"]]

    def is_settled(self) -> bool:
        """No replica is on its way."""
        return all(len(one["voters"]) == 3 and not one["learners"]
                   for one in self.nodes[0].view()["ranges"])


class ScaleBench:
    """One run, at a scale."""

    def __init__(self, bin_folder: str, out_folder: str, scale: dict[str, Any],
                 say: Callable[[str], None]) -> None:
        self.bin, self.out, self.scale, self.say = bin_folder, out_folder, scale, say
        self.share, self.sizes = plan(len(os.sched_getaffinity(0)), scale["sizes"])
        self.found = {(size, way): Found(size, way, []) for way in WAYS for size in self.sizes}
        self.leads: dict[int, list[int]] = {}
        self.all_trials: list[dict[str, Any]] = []

    def run(self) -> None:
        with shares.Shares(self.share) as held:
            for turn in range(self.scale["rounds"]):
                for size in self.sizes:
                    self.measure(held, size, list(WAYS) if turn % 2 == 0 else list(WAYS)[::-1])
                    held.free()

    def measure(self, held: shares.Shares, size: int, ways: list[str]) -> None:
        self.say(f"{size} nodes")
        with Spread(self.bin, self.out, self.scale, size) as cluster:
            for node in cluster.nodes:
                held.hold(node.name, node.process.pid)
            for way in ways:
                most = seek(partial(self.attempt, cluster, way), self.scale["precision"])
                trial = most.trial
                self.found[size, way].rounds.append(most)
                self.say(f"  {WAYS[way]}: {trial.rate:.0f} claims/s, p99 {trial.p99_ms:.1f} ms "
                         f"(cairn-load's own lateness {trial.late_ms:.1f}), "
                         f"{trial.cpu_us:.0f} us a claim, {100 * trial.used:.0f} % of the shares"
                         + (f"; {most.limit} may be the limit" if most.limit else ""))
            self.leads[size] = cluster.leads()

    def attempt(self, cluster: BenchCluster, way: str, rate: float) -> Trial:
        """Rate 0: as fast as it goes."""
        options = {"rate": round(rate), "seconds": self.scale["seconds"], "format": "protobuf",
                   "players": self.scale["players"], "connections": CONNECTIONS * len(cluster.nodes)}
        if way == "leader":
            options["route"] = None
        cluster.wait_whole()
        load = partial(run_json, load_command(self.bin, cluster.nodes, options), options["seconds"] + 60)
        trial, report = run_trial(cluster.nodes, load, rate, self.scale["p99_ms"], self.share)
        self.all_trials.append({"size": len(cluster.nodes), "way": way, "asked": rate,
                                **asdict(trial), "limit": trial.limit(), "report": report})
        return trial

    # What came of it.

    def table(self) -> str:
        """For docs/figures.md."""
        lines = ["| nodes | leaders per node | " + " | ".join(
            f"claims/s {title} | ratio" for title in WAYS.values())
                 + " | CPU per claim | CPU share used |",
                 "| --: | --: |" + " --: |" * (2 * len(WAYS) + 2)]
        for size in self.sizes:
            leads = self.leads[size]
            words = [str(size), f"{min(leads)} to {max(leads)} ranges"]
            for way in WAYS:
                most = self.found[size, way].typical()
                first = self.found[self.sizes[0], way].typical()
                rate = f"{most.trial.rate:,.0f}".replace(",", " ")
                words += [f"≥ {rate}" if most.limit else rate,
                          f"{most.trial.rate / first.trial.rate:.2f}"]
            trial = self.found[size, "leader"].typical().trial
            words += [f"{trial.cpu_us:.0f} µs", f"{100 * trial.used:.0f} %"]
            lines.append("| " + " | ".join(words) + " |")
        return "\n".join(lines)

    def warnings(self) -> list[str]:
        said = []
        for one in self.found.values():
            limit = one.typical().limit
            if limit:
                said.append(f"{one.size} nodes, {WAYS[one.way]}: {limit} may have been the limit. "
                            "The nodes may take more.")
        for size, leads in self.leads.items():
            if max(leads) - min(leads) > 1:
                said.append(f"Of {size} nodes one leads {min(leads)} ranges and another "
                            f"{max(leads)}: these do not share the work evenly.")
        return said


def run(mode: str, bin_folder: str, out_folder: str, about: dict[str, Any],
        say: Callable[[str], None]) -> int:
    """Measures, prints the table, and leaves it and all trials in the folder."""
    began = time.monotonic()
    bench = ScaleBench(bin_folder, out_folder, SCALES[mode], say)
    bench.run()
    texts = {"scale-table.md": bench.table() + "\n",
             "scale-results.json": json.dumps(
                 {"mode": mode, "machine": about, "seconds": round(time.monotonic() - began),
                  "share": bench.share, "p99_ms": SCALES[mode]["p99_ms"], "leads": bench.leads,
                  "found": [asdict(one) for one in bench.found.values()],
                  "trials": bench.all_trials}, indent=1)}
    for name, words in texts.items():
        with open(os.path.join(out_folder, name), "w", encoding="utf-8") as file:
            file.write(words)
    late_ms = max(trial["late_ms"] for trial in bench.all_trials)
    print(f"\n{about['cpus']} x {about['model']}, Linux {about['kernel']}; each node has "
          f"{100 * bench.share:.1f} % of a processor; medians of {SCALES[mode]['rounds']}; "
          f"cairn-load's own p99 delay was at most {late_ms:.1f} ms\n")
    print(texts["scale-table.md"])
    for warning in bench.warnings():
        print(warning)
    print(f"Full results in {out_folder}: {', '.join(texts)}")
    return 0
