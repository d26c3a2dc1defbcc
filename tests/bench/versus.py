"""Cairn and other systems under the same claims, in one run.

Each side first finds its best concurrency for each workload. The machine's speed drifts, so the sides then take turns
in alternating order, each on new servers and alone on the machine, and a ratio is taken within a round."""

import os
import resource
import statistics
import subprocess
from collections.abc import Callable, Sequence
from contextlib import AbstractContextManager
from dataclasses import dataclass, field
from functools import partial
from typing import Any, Protocol, Self

import bench
from bench.node import BenchNode, check_report, hunt, load_command, run_json
from bench.rivals import Etcd, Redis, RedisCluster, RedisClusterInMemory, Rival, Valkey, ValkeyCluster
from bench.running import BenchCluster
from harness import Failure

Json = dict[str, Any]
Say = Callable[[str], None]

TICKS_S = os.sysconf("SC_CLK_TCK")
ANSWER_S = 60


@dataclass(frozen=True)
class Workload:
    rate: int  # claims per second; 0 for a closed loop
    batch: int  # claims per request
    concurrencies: tuple[int, ...]  # the numbers of requests in flight that are tried


# 896 connections still fit the usual limit of 1024 descriptors.
SINGLE = Workload(0, 1, (48, 128, 256, 512, 896))
BATCHES = Workload(0, 100, (6, 12, 24, 48, 96))


def open_loop(rate: int) -> Workload:
    return Workload(rate, 1, (16, 48, 128))


class Servers(Protocol):
    """A running system that judges claims."""

    def pids(self) -> list[int]: ...
    def command(self, at_once: int, options: Json) -> list[str]: ...
    def syncs(self) -> float: ...
    def check(self, report: Json, batch: int) -> None: ...


class Cairn:
    """Three nodes, or one; each claim is sent to the leader of its range, as it is to a Redis primary."""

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
            **options, **routed, "connections": at_once, "connect-first": None,
            "format": "protobuf" if options["batch"] == 1 else "protobuf+lz4"})
        return words

    def syncs(self) -> float:
        return float(sum(node.metrics()["cairn_log_writes_total"] for node in self.nodes))

    def check(self, report: Json, batch: int) -> None:
        """A claim with any other outcome would have been less work."""
        if not report["outcomes"].keys() <= {"nothing", "already", "found"}:
            raise Failure(f"Cairn returned outcomes that the hunt does not have: {report['outcomes']}")


def processor_s(pids: list[int]) -> float:
    """Their CPU time so far, including threads that have ended."""
    used = 0
    for pid in pids:
        with open(f"/proc/{pid}/stat", encoding="ascii", errors="replace") as file:
            words = file.read().rpartition(")")[2].split()
        used += int(words[11]) + int(words[12])
    return used / TICKS_S


def children_s() -> float:
    """The CPU time of child processes that have ended."""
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
    """Returns None if `ss` is missing or fails."""
    try:
        done = subprocess.run(["ss", "-tinpHO"], capture_output=True, text=True, check=False)
    except OSError:
        return None
    return count_messages(done.stdout, pids) if done.returncode == 0 else None


@dataclass
class Trial:
    """One run of the load generator."""

    rate: float
    p50_ms: float
    p99_ms: float
    finds_percent: float
    cpu_us: float  # of all servers, per claim; so are the next two
    syncs: float
    messages: float | None
    players_us: float  # CPU time of the load generator, per claim


def try_once(servers: Servers, at_once: int, options: Json) -> tuple[Trial, Json]:
    pids = servers.pids()
    before = processor_s(pids), servers.syncs(), messages(pids)
    command, players = servers.command(at_once, options), children_s()
    report = run_json(command, options["seconds"] + ANSWER_S)
    players = children_s() - players
    after = processor_s(pids), servers.syncs(), messages(pids)
    check_report(report, may_time_out=True)
    servers.check(report, options["batch"])
    claims = report["acknowledged"]
    sent = None if before[2] is None or after[2] is None else (after[2] - before[2]) / claims
    return Trial(report["rate"], report["p50_ms"], report["p99_ms"], 100 * report["outcomes"].get("found", 0) / claims,
                 1e6 * (after[0] - before[0]) / claims, (after[1] - before[1]) / claims, sent,
                 1e6 * players / claims), report


@dataclass
class Side:
    """One of the systems that are compared."""

    name: str
    start: Callable[[], AbstractContextManager[Servers]]
    takes_batches: bool = True
    at_once: dict[Workload, int] = field(default_factory=dict)  # its best concurrency
    trials: dict[Workload, list[Trial]] = field(default_factory=dict)  # one per round

    def median(self, workload: Workload, name: str) -> float | None:
        values = [getattr(trial, name) for trial in self.trials.get(workload, [])]
        return statistics.median(values) if values and None not in values else None


def best(tried: list[tuple[int, Trial]], workload: Workload) -> int:
    """The concurrency with the highest throughput, or in an open loop the lowest p99. Only its best trial counts,
    because noise never speeds one up."""
    if workload.rate == 0:
        return max(tried, key=lambda one: one[1].rate)[0]
    return min(tried, key=lambda one: one[1].p99_ms)[0]


def ratios(one: Side, other: Side, workload: Workload, name: str) -> list[float]:
    """Round by round."""
    return [getattr(ours, name) / getattr(theirs, name)
            for ours, theirs in zip(one.trials.get(workload, []), other.trials.get(workload, []))]


class Contest:
    """scale: rounds, rival_s (seconds of a trial), players, and passes (trials of each concurrency; with 0, the first
    is used untried)."""

    def __init__(self, scale: Json, say: Say, note: Callable[[str, Json], Json]) -> None:
        self.scale, self.say, self.note = scale, say, note

    def _try(self, side: Side, servers: Servers, at_once: int, workload: Workload) -> Trial:
        trial, report = try_once(servers, at_once, {"rate": workload.rate, "batch": workload.batch,
                                                    "seconds": self.scale["rival_s"], "players": self.scale["players"]})
        self.note(f"{side.name}, {at_once} requests of {workload.batch} in flight, {workload.rate or 'closed loop'}",
                  {**report, **vars(trial)})
        return trial

    def _tune(self, side: Side, workloads: Sequence[Workload]) -> None:
        """An open loop is left out if its rate exceeds the side's throughput."""
        workloads = [workload for workload in workloads if workload.batch == 1 or side.takes_batches]
        if self.scale["passes"] == 0:
            side.at_once = {workload: workload.concurrencies[0] for workload in workloads}
            return
        highest_rate = 0.0
        with side.start() as servers:
            for workload in workloads:
                if workload.rate > highest_rate:
                    self.say(f"{side.name} cannot sustain {workload.rate} claims/s")
                    continue
                tried = [(at_once, self._try(side, servers, at_once, workload))
                         for at_once in bench.alternate(workload.concurrencies, self.scale["passes"])]
                highest_rate = max(trial.rate for _, trial in tried)
                side.at_once[workload] = best(tried, workload)

    def _play(self, side: Side) -> None:
        """One side's part of a round, which counts as a whole or not at all."""
        with side.start() as servers:
            trials = {workload: self._try(side, servers, at_once, workload)
                      for workload, at_once in side.at_once.items()}
        for workload, trial in trials.items():
            side.trials.setdefault(workload, []).append(trial)

    def run(self, sides: list[Side], workloads: Sequence[Workload]) -> None:
        """An open loop must follow SINGLE. Batches come last, because they leave the most background work behind.
        A failure of Cairn, the first side, ends the run; the others get a second attempt."""
        def take_turn(side: Side, what: str, step: Callable[[Side], None]) -> None:
            self.say(f"{side.name}, {what}")
            os.sync()  # or the previous side's writeback would delay this one's fsyncs
            try:
                step(side)
            except Failure as failure:
                if side is sides[0]:
                    raise
                self.say(f"{side.name}, retrying: {failure}")
                step(side)

        for side in sides:
            take_turn(side, "finding its best concurrency", partial(self._tune, workloads=workloads))
        for turn, side in enumerate(bench.alternate(sides, self.scale["rounds"])):
            take_turn(side, f"round {turn // len(sides) + 1}", self._play)


TITLES: dict[type[Rival], str] = {
    Redis: "one Redis", RedisCluster: "Redis Cluster, fsynced", RedisClusterInMemory: "Redis Cluster, in memory",
    Valkey: "one Valkey", ValkeyCluster: "Valkey Cluster, fsynced", Etcd: "etcd"}


def sides(bin_folder: str, out_folder: str, epoch_ms: int, size: int, kinds: list[type[Rival]]) -> list[Side]:
    """Cairn, and those of the others that are installed."""
    return [Side("Cairn", partial(Cairn, bin_folder, out_folder, epoch_ms, size))] + [
        Side(TITLES[kind], partial(kind, bin_folder, out_folder, hunt()), kind in (RedisCluster, ValkeyCluster))
        for kind in kinds if kind.is_there()]


def beside(listed: list[Side], workloads: Sequence[Workload]) -> list[list[str]]:
    """A table with a column for each side: its medians, at its best concurrency."""
    def line(title: str, workload: Workload, name: str, digits: int) -> list[str]:
        values = (side.median(workload, name) for side in listed)
        return [title, *("-" if value is None else bench.number(value, digits) for value in values)]

    lines = [["", *(side.name for side in listed)]]
    for workload in workloads:
        if workload.rate > 0:
            rows = [(f"{bench.number(workload.rate, 0)} claims/s: p50, ms", "p50_ms", 2), ("  p99, ms", "p99_ms", 2)]
        else:
            rows = [(f"claims/s, {workload.batch} per request", "rate", 0), ("  p99, ms", "p99_ms", 1),
                    ("  finds, % of claims", "finds_percent", 1), ("  server CPU time per claim, us", "cpu_us", 1),
                    ("  messages between servers per claim", "messages", 3), ("  fsyncs per claim", "syncs", 3),
                    ("  load generator CPU time per claim, us", "players_us", 1)]
        lines += [line(title, workload, name, digits) for title, name, digits in rows]
        lines.append(["  requests in flight", *(str(side.at_once.get(workload, "-")) for side in listed)])
    return lines
