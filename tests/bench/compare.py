"""This build against another cairnd, on three nodes with default settings.

Each ratio is the median of nine pairs of runs, in alternating order. Protobuf claims go to any node. The rows:

  one     throughput of one client in a closed loop
  eight   the same with eight clients
  cpu     CPU time of all nodes per claim, with single claims at 4000/s
  batch   throughput with 100 claims per request
  memory  what a single node's resident memory grows by for each of 500 000 players with one find

Each side of a pair is a new cluster, which is killed before the next starts, so that its flushes and compactions cannot
slow the other. For throughput across many compactions, run `batch` with more --seconds. Only `cpu` loads both clusters
at the same time: the machine's speed drifts by more than the few per cent that this row must show.

OUT/compare-table.md gets the tables, and OUT/compare-results.json every run.

Exit code 1: a bound was missed, a row could not be measured, or a node evicted or throttled a client."""

import os
import statistics
import sys
from collections.abc import Sequence
from concurrent.futures import ThreadPoolExecutor
from contextlib import ExitStack
from dataclasses import dataclass
from functools import partial

import bench
from bench import paired
from bench.cluster import Spell
from bench.node import BenchNode, check_report, load_command, run_json
from bench.paired import Figure, Json, Run, Table
from bench.running import BenchCluster
from harness import Failure

# Regression bounds, as ratios to the baseline. They leave room for the noise between two runs of one build.
THROUGHPUT_BOUND = (">=", 0.85)
CPU_BOUND = ("<=", 1.05)
MEMORY_BOUND = ("<=", 1.03)

EPOCH_MS = 1000
SMOKE_RATE = 200
SIDES = ("baseline", "measured")


@dataclass
class Workload:
    title: str
    options: Json  # of cairn-load


# In the order in which a cluster runs them: batches come last, because they leave background work behind.
ROWS = {
    "one": Workload("one client, closed loop", {"connections": 1}),
    "eight": Workload("eight clients, closed loop", {"connections": 8}),
    "cpu": Workload("single claims at 4 000/s", {"connections": 96, "rate": 4000}),
    "batch": Workload("100 claims per request", {"connections": 12, "batch": 100, "players": 100000,
                                                 "format": "protobuf+lz4"}),
}
# By key of a sample: its heading and its digits.
COLUMNS = {"rate": ("claims/s", 0), "p50_ms": ("p50, ms", 2), "p99_ms": ("p99, ms", 2), "cpu_us": ("CPU, µs", 1),
           "entries": ("entries", 3), "messages": ("messages", 3), "fsyncs": ("fsyncs", 3)}

Samples = dict[str, list[Json]]  # by side


def counters(nodes: Sequence[BenchNode]) -> dict[str, float]:
    """Totals of the cluster. Every node applies every entry, which counts once."""
    pages = [node.metrics() for node in nodes]
    return {"entries": statistics.mean(page["cairn_log_entries_applied_total"] for page in pages),
            "messages": sum(page["cairn_peer_messages_sent_total"] for page in pages),
            "fsyncs": sum(page["cairn_log_writes_total"] for page in pages)}


def sample(run: Run, nodes: Sequence[BenchNode], workload: Workload) -> Json:
    """Returns cairn-load's report, with the costs per claim. Both sides get this build's cairn-load."""
    options = {"rate": 0, "players": 20000, "format": "protobuf", "connect-first": None,
               "seconds": run.seconds, **workload.options}
    if run.short:
        options["rate"] = min(options["rate"], SMOKE_RATE)
    before, spell = counters(nodes), Spell(nodes)
    report = run_json(load_command(run.bin, nodes, options), options["seconds"] + 60)
    used = {"cpu_us": 1e6 * sum(sum(threads.values()) for threads in spell.threads_s())}
    used |= {key: total - before[key] for key, total in counters(nodes).items()}
    check_report(report)
    if report["unsent"] > 0:
        raise Failure(f"{nodes[0].program} did not keep up with {options['rate']} claims/s")
    return {**report, **{key: amount / report["acknowledged"] for key, amount in used.items()}}


def figure(workload: Workload, samples: Samples) -> Figure:
    """An open loop is compared by its cost, and a closed loop by its throughput."""
    def pairs(key: str) -> list[tuple[float, float]]:
        return [(theirs[key], ours[key]) for theirs, ours in zip(samples["baseline"], samples["measured"])]

    if "rate" in workload.options:
        return Figure("CPU per claim, " + workload.title, "µs", pairs("cpu_us"), CPU_BOUND)
    return Figure("throughput, " + workload.title, "claims/s", pairs("rate"), THROUGHPUT_BOUND, digits=0)


def details(results: dict[str, Samples]) -> Table:
    lines = [["medians; costs are per claim", *(heading for heading, _ in COLUMNS.values())]]
    for name, samples in results.items():
        lines += [[f"{name}: {side}", *(bench.number(statistics.median(one[key] for one in samples[side]), digits)
                                        for key, (_, digits) in COLUMNS.items())] for side in SIDES]
    return lines


def measure(run: Run, names: Sequence[str]) -> None:
    builds = dict(zip(SIDES, (run.baseline, run.bin)))
    results: dict[str, Samples] = {name: {side: [] for side in SIDES} for name in names}

    def load_together(sides: Sequence[str], rows: Sequence[str]) -> None:
        os.sync()  # or the previous cluster's writeback would delay this one's fsyncs
        with ExitStack() as stack, ThreadPoolExecutor() as pool:
            clusters = [stack.enter_context(BenchCluster(builds[side], str(run.out), EPOCH_MS)) for side in sides]
            for name in rows:
                samples = [pool.submit(sample, run, cluster.nodes, ROWS[name]) for cluster in clusters]
                for side, pending in zip(sides, samples):
                    found = run.note(f"{name}: {side}", pending.result())
                    results[name][side].append(found)
                    bench.say(f"{name}: {side}: {found['rate']:.0f} claims/s, {found['cpu_us']:.1f} µs per claim")

    turns = list(run.turns(SIDES))
    if closed_loops := [name for name in names if name != "cpu"]:
        for side in turns:
            load_together([side], closed_loops)
    if "cpu" in names:
        for pair in zip(turns[::2], turns[1::2]):
            load_together(pair, ["cpu"])
    run.figures += [figure(ROWS[name], samples) for name, samples in results.items()]
    run.tables.append(details(results))
    run.notes.append(f"The baseline is {run.baseline}/cairnd.")


def bytes_per_player(run: Run, build: str) -> float:
    players = run.size(20000, 500000)
    options = {"once": None, "rate": 0, "players": players, "batch": 100, "connections": 4, "seconds": 120,
               "format": "protobuf"}
    with BenchNode(build, str(run.out), EPOCH_MS) as node:
        before_mb = node.memory_mb("VmRSS")
        report = run_json(load_command(run.bin, [node], options), options["seconds"] + 60)
        check_report(report)
        if report["acknowledged"] != players:
            raise Failure(f"{node.program} took {report['acknowledged']} of {players} players")
        return 1e6 * (node.memory_mb("VmRSS") - before_mb) / players


def measure_memory(run: Run) -> None:
    builds = dict(zip(SIDES, (run.baseline, run.bin)))
    used: dict[str, list[float]] = {side: [] for side in SIDES}
    for side in run.turns(SIDES):
        used[side].append(bytes_per_player(run, builds[side]))
    run.add(Figure("memory per player", "bytes", list(zip(*used.values())), MEMORY_BOUND, digits=0))


def main() -> int:
    parser = paired.Parser("compare", __doc__, [*ROWS, "memory"], pairs=9, seconds=2)
    parser.add_argument("--baseline", required=True, type=paired.build_folder, metavar="DIR",
                        help="the folder of the other cairnd, which should be a release build")
    names, settings = parser.parse()
    run = Run(**settings)
    loads = [name for name in names if name in ROWS]
    parts = [("compare", partial(measure, run, loads))] if loads else []
    parts += [("memory", partial(measure_memory, run))] if "memory" in names else []
    return paired.measure_and_report("compare", run, parts)


if __name__ == "__main__":
    sys.exit(bench.exit_code(main()))
