"""Cairn and others in the same run, with the same claims. The machine's speed drifts, so all sides have
their turns in each round, alone on the machine, and what is compared comes from the same round.

Before the rounds each side tries how many claims under way at a time suit it best."""

import os
import resource
import statistics
import subprocess
from collections.abc import Callable
from contextlib import AbstractContextManager
from dataclasses import dataclass, field
from functools import partial
from typing import Any, Protocol, Self

from bench.node import BenchNode, check_report, hunt, load_command, run_json
from bench.rivals import Etcd, Redis, RedisCluster, RedisClusterInMemory, Rival, Valkey, ValkeyCluster
from bench.running import BenchCluster
from harness import Failure

Json = dict[str, Any]
Say = Callable[[str], None]

TICKS_S = os.sysconf("SC_CLK_TCK")
ANSWER_S = 60


class Runs(Protocol):
    """Servers that judge claims."""

    def pids(self) -> list[int]: ...
    def command(self, at_once: int, options: Json) -> list[str]: ...
    def syncs(self) -> float: ...


class Cairn:
    """Three nodes, or one; a claim comes to the node that leads its player's range, as with the others."""

    def __init__(self, bin_folder: str, out_folder: str, epoch_ms: int, size: int) -> None:
        self.bin = bin_folder
        self.single = BenchNode(bin_folder, out_folder, epoch_ms) if size == 1 else None
        self.several = BenchCluster(bin_folder, out_folder, epoch_ms, size) if size > 1 else None
        self.nodes: list[BenchNode] = []

    def __enter__(self) -> Self:
        if self.several is not None:
            self.nodes = self.several.__enter__().nodes
        elif self.single is not None:
            self.nodes = [self.single.__enter__()]
        return self

    def __exit__(self, *_: object) -> None:
        for node in self.nodes:
            node.close()

    def pids(self) -> list[int]:
        return [node.process.pid for node in self.nodes if node.is_running()]

    def command(self, at_once: int, options: Json) -> list[str]:
        routed = {"route": None} if len(self.nodes) > 1 else {}
        words: list[str] = load_command(self.bin, self.nodes, {
            **options, **routed, "connections": at_once, "format": "protobuf"})
        return words

    def syncs(self) -> float:
        return float(sum(node.metrics()["cairn_log_writes_total"] for node in self.nodes))


def processor_s(pids: list[int]) -> float:
    """What they have used, threads that have ended included."""
    used = 0
    for pid in pids:
        with open(f"/proc/{pid}/stat", encoding="ascii", errors="replace") as file:
            words = file.read().rpartition(")")[2].split()
        used += int(words[11]) + int(words[12])
    return used / TICKS_S


def children_s() -> float:
    """What programs that have ended had used."""
    used = resource.getrusage(resource.RUSAGE_CHILDREN)
    return used.ru_utime + used.ru_stime


def count_messages(table: str, pids: list[int]) -> int:
    """Of the lines of `ss -tinpHO`: packets with data from one of these processes to another."""
    owners: dict[str, int] = {}
    sent: list[tuple[int, str, int]] = []
    for line in table.splitlines():
        words = line.split()
        pid = next((int(word.partition("pid=")[2].partition(",")[0]) for word in words
                    if "pid=" in word), 0)
        data = next((int(word.partition(":")[2]) for word in words
                     if word.startswith("data_segs_out:")), 0)
        if pid in pids:
            owners[words[3]] = pid
            sent.append((pid, words[4], data))
    return sum(data for pid, peer, data in sent if owners.get(peer, pid) != pid)


def messages(pids: list[int]) -> int | None:
    """None: nobody tells."""
    try:
        done = subprocess.run(["ss", "-tinpHO"], capture_output=True, text=True, check=False)
    except OSError:
        return None
    return count_messages(done.stdout, pids) if done.returncode == 0 else None


@dataclass
class Trial:
    """One run of players."""

    rate: float
    p50_ms: float
    p99_ms: float
    cpu_us: float  # of all servers, for a claim; so are the next two
    syncs: float
    messages: float | None
    players_us: float  # the processor time of the players' program, for a claim


def try_once(runs: Runs, at_once: int, options: Json) -> tuple[Trial, Json]:
    pids = runs.pids()
    before = processor_s(pids), runs.syncs(), messages(pids)
    command, players = runs.command(at_once, options), children_s()
    report = run_json(command, options["seconds"] + ANSWER_S)
    players = children_s() - players
    after = processor_s(pids), runs.syncs(), messages(pids)
    check_report(report, may_time_out=True)
    claims = report["acknowledged"]
    sent = None if before[2] is None or after[2] is None else (after[2] - before[2]) / claims
    return Trial(report["rate"], report["p50_ms"], report["p99_ms"], 1e6 * (after[0] - before[0]) / claims,
                 (after[1] - before[1]) / claims, sent, 1e6 * players / claims), report


@dataclass
class Side:
    """One of those that are compared."""

    name: str
    start: Callable[[], AbstractContextManager[Runs]]
    at_once: dict[int, int] = field(default_factory=dict)  # by rate: what suits it best
    trials: dict[int, list[Trial]] = field(default_factory=dict)  # by rate; 0 is the closed loop

    def median(self, rate: int, name: str) -> float | None:
        values = [getattr(trial, name) for trial in self.trials.get(rate, [])]
        return statistics.median(values) if values and None not in values else None


def best(tried: list[tuple[int, Trial]], rate: int) -> int:
    """How many at a time: for the closed loop the most claims, else the shortest p99. Whoever was disturbed
    once has another try."""
    if rate == 0:
        return max(tried, key=lambda one: one[1].rate)[0]
    return min(tried, key=lambda one: one[1].p99_ms)[0]


def ratios(one: Side, other: Side, rate: int, name: str) -> list[float]:
    """Round by round."""
    return [getattr(mine, name) / getattr(yours, name)
            for mine, yours in zip(one.trials.get(rate, []), other.trials.get(rate, []))]


class Contest:
    """scale: runs (rounds), rival_s (seconds of a trial), at_once (what is tried at first), passes (how often),
    players."""

    def __init__(self, scale: Json, say: Say, note: Callable[[str, Json], Json]) -> None:
        self.scale, self.say, self.note = scale, say, note

    def _try(self, side: Side, runs: Runs, at_once: int, rate: int) -> Trial:
        trial, report = try_once(runs, at_once, {
            "rate": rate, "seconds": self.scale["rival_s"], "players": self.scale["players"]})
        self.note(f"{side.name}, {at_once} at a time, {rate or 'as many as it takes'}",
                  {**report, **vars(trial)})
        return trial

    def _find_best(self, side: Side, runs: Runs, rates: tuple[int, ...]) -> dict[int, int]:
        """By rate, how many at a time. An open loop that is faster than it can go says nothing."""
        if len(self.scale["at_once"]) == 1:
            return dict.fromkeys(rates, self.scale["at_once"][0])
        found: dict[int, int] = {}
        most = 0.0
        for rate in rates:
            if rate > 0 and most < rate:
                self.say(f"{side.name} cannot sustain {rate} claims/s")
                continue
            tried = [(at_once, self._try(side, runs, at_once, rate))
                     for _ in range(self.scale["passes"]) for at_once in self.scale["at_once"]]
            most = max(trial.rate for _, trial in tried)
            found[rate] = best(tried, rate)
        return found

    def _play(self, side: Side, rates: tuple[int, ...]) -> None:
        """One side's part of a round: it counts as a whole or not at all. Nobody's syncs wait for what others
        have left to be written."""
        os.sync()
        with side.start() as runs:
            side.at_once = side.at_once or self._find_best(side, runs, rates)
            trials = [(rate, self._try(side, runs, at_once, rate))
                      for rate, at_once in side.at_once.items()]
        for rate, trial in trials:
            side.trials.setdefault(rate, []).append(trial)

    def run(self, sides: list[Side], rates: tuple[int, ...]) -> None:
        """The closed loop, 0, is the first of the rates. Where Cairn, the first side, fails, that is a finding;
        others have another try."""
        for number in range(self.scale["runs"]):
            for side in sides:
                self.say(f"{side.name}, round {number + 1}")
                try:
                    self._play(side, rates)
                except Failure as failure:
                    if side is sides[0]:
                        raise
                    self.say(f"{side.name}, retrying: {failure}")
                    self._play(side, rates)


TITLES: dict[type[Rival], str] = {Redis: "one Redis", RedisCluster: "Redis Cluster, fsynced",
          RedisClusterInMemory: "Redis Cluster, in memory", Etcd: "etcd",
          Valkey: "one Valkey", ValkeyCluster: "Valkey Cluster, fsynced"}


def sides(bin_folder: str, out_folder: str, epoch_ms: int, size: int,
          kinds: list[type[Rival]]) -> list[Side]:
    """Cairn, and those of the others that are installed."""
    return [Side("Cairn", partial(Cairn, bin_folder, out_folder, epoch_ms, size))] + [
        Side(TITLES[kind], partial(kind, bin_folder, out_folder, hunt()))
        for kind in kinds if kind.is_there()]


def beside(listed: list[Side], rate: int) -> list[list[str]]:
    """The sides as the lines of a table: what each did, at its best."""
    def number(value: float | None, digits: int) -> str:
        return "-" if value is None else f"{value:,.{digits}f}".replace(",", " ")

    lines = [["", *(side.name for side in listed)]]
    lines.append(["claims/s", *(number(side.median(0, "rate"), 0) for side in listed)])
    lines.append(["  claims in flight", *(str(side.at_once.get(0, "-")) for side in listed)])
    for title, name, digits in (("  server CPU time per claim, us", "cpu_us", 0),
                                ("  messages between servers per claim", "messages", 2),
                                ("  fsyncs per claim", "syncs", 2),
                                ("  load generator CPU time per claim, us",
                                 "players_us", 0)):
        lines.append([title, *(number(side.median(0, name), digits) for side in listed)])
    for title, name in ((f"{number(rate, 0)} claims/s: p50, ms", "p50_ms"), ("  p99, ms", "p99_ms")):
        lines.append([title, *(number(side.median(rate, name), 2) for side in listed)])
    lines.append(["  claims in flight, at most",
                  *(str(side.at_once.get(rate, "-")) for side in listed)])
    return lines
