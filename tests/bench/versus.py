"""p99 against offered load, in an open loop: three nodes with default settings beside an fsynced Valkey Cluster.

The rows:

  single   one claim per request
  batches  100 claims per request

Each side is offered rising rates, for two seconds each, until it has twice missed a p99 of 50 ms, and then the rate
halfway between its highest success and the next step. The machine's speed drifts, so the sides take turns for three
rounds, in alternating order, each on new servers and alone on the machine, and a ratio is taken within a round.

Each side must then sustain a rate for a minute, on new servers: first a tenth below its median, and a tenth less after
each miss. Cairn's log is filled first, so that the minute includes a compaction and snapshots. The machine's other load
and the longest fsync of an independent probe are recorded beside every trial.

Claims go to any of Cairn's nodes, but straight to the Valkey primary that owns their player.

It uses the valkey-server on the PATH, or else redis-server. With --baseline, another cairnd takes their place.

OUT/versus.svg gets the plot, OUT/versus-table.md the tables, and OUT/versus-results.json every run.

Exit code 1: a bound was missed, a row could not be measured, or a node evicted or throttled a client."""

import math
import os
import statistics
import sys
from collections.abc import Callable, Iterator, Sequence
from contextlib import AbstractContextManager, contextmanager
from dataclasses import dataclass
from functools import partial

import bench
from bench import conditions, paired, plot, rivals
from bench.node import check_report, hunt, load_command, run_json
from bench.paired import Figure, Json, Run, Table
from bench.running import BenchCluster
from harness import Failure

P99_MAX_MS = 50
PLOTTED_MAX_MS = 100
MISSES_MAX = 2
SUSTAINED_S = 60
STEP_DOWN = 0.9
SUSTAINED_TRIALS_MAX = 12
SNAPSHOTS, LEVEL0 = "cairn_snapshots_stored_total", "cairn_store_level0_files"
FILLED_FILES = 30  # the first snapshots and compactions come at 36 to 43
# Every trial thus includes the end of an epoch.
EPOCH_MS = 1000
# A side gets the connections for this long a response, as far as the usual limit of 1024 descriptors allows.
RESPONSE_S = 0.03
CONNECTIONS_MAX = 894
# Regression bound of the ratio to another build.
BASELINE_BOUND = (">=", 0.85)


@dataclass(frozen=True)
class Workload:
    title: str
    batch: int
    players: int  # each trial has new ones
    rates: Sequence[int]  # claims per second, rising
    bound: tuple[str, float]  # regression bound of the ratio to Valkey or Redis


def steps(first: int, last: int) -> list[int]:
    """Round rates, each about a quarter above the one before."""
    rates = (base * 10 ** power for power in range(5) for base in (100, 125, 160, 200, 250, 320, 400, 500, 640, 800))
    return [rate for rate in rates if first <= rate <= last]


ROWS = {"single": Workload("one claim per request", 1, 20000, [2000, *steps(4000, 500_000)], (">=", 1.5)),
        "batches": Workload("100 claims per request", 100, 20000, [5000, *steps(10000, 5_000_000)], (">=", 4))}
SMOKE_RATES = (300, 600)

Curve = dict[int, float]  # p99 in ms, by rate
Offer = Callable[[Json], Json]  # runs a load generator with these options, and returns its report
Side = Callable[[bool], AbstractContextManager[Offer]]  # starts servers, with a filled log if the argument is true


@contextmanager
def cairn(run: Run, bin_folder: str, filled: bool) -> Iterator[Offer]:
    """Every build gets this one's cairn-load."""
    def load(options: Json) -> Json:
        wire = {"format": "protobuf" if options["batch"] == 1 else "protobuf+lz4", "connect-first": None}
        report: Json = run_json(load_command(run.bin, cluster.nodes, options | wire), options["seconds"] + 60)
        return report

    def offer(options: Json) -> Json:
        before = cluster.nodes[0].metrics()
        report = load(options)
        after = cluster.nodes[0].metrics()
        report |= {"snapshots": after[SNAPSHOTS] - before[SNAPSHOTS], "level0_files": [before[LEVEL0], after[LEVEL0]]}
        # A claim with any other outcome would have been less work.
        if not report["outcomes"].keys() <= {"nothing", "already", "found"}:
            raise Failure(f"Cairn returned outcomes that the hunt does not have: {report['outcomes']}")
        return report

    with BenchCluster(bin_folder, str(run.out), EPOCH_MS) as cluster:
        while filled and cluster.nodes[0].metrics()[LEVEL0] < FILLED_FILES:
            check_report(load({"rate": 0, "batch": 100, "connections": 12, "seconds": 1, "players": 1000}))
        yield offer


@contextmanager
def rival(run: Run, program: str, _filled: bool) -> Iterator[Offer]:
    """It never rewrites its log, so a long one would cost it nothing."""
    def offer(options: Json) -> Json:
        report: Json = run_json(cluster.command(options), options["seconds"] + 60)
        cluster.check(report, options["batch"])
        return report

    with rivals.Cluster(program, run.bin, str(run.out), hunt()) as cluster:
        yield offer


def p99_ms(report: Json) -> float:
    """Latencies cover only acknowledged claims, so any other claim makes the trial a miss."""
    check_report(report, may_time_out=True)
    return math.inf if report["unknown"] + report["unsent"] > 0 else float(report["p99_ms"])


def highest(curve: Curve) -> int:
    return max((rate for rate, p99 in curve.items() if p99 < P99_MAX_MS), default=0)


def climb(rates: Sequence[int], trial: Callable[[int], float]) -> Curve:
    curve: Curve = {}
    for rate in rates:
        curve[rate] = trial(rate)
        missed = [tried for tried in curve if tried > highest(curve)]
        if len(missed) == MISSES_MAX:
            halfway = (highest(curve) + missed[0]) // 2
            return curve | {halfway: trial(halfway)}
    return curve


def trial(run: Run, name: str, offer: Offer, workload: Workload, seconds: int, rate: int) -> Json:
    connections = min(3 * math.ceil(rate / workload.batch * RESPONSE_S / 3), CONNECTIONS_MAX)  # for three servers
    with conditions.watched(run.out) as beside:
        report = offer({"rate": rate, "batch": workload.batch, "connections": connections, "seconds": seconds,
                        "players": workload.players})
    if report["acknowledged"] + report["unknown"] + report["unsent"] < 0.9 * rate * seconds - workload.batch:
        raise Failure(f"{name}: the load generator ended early, after {report['acknowledged']} claims")
    return run.note(f"{name}, {workload.title}, {rate} claims/s for {seconds} s", report | beside)


def play(run: Run, name: str, side: Side, workload: Workload) -> Curve:
    os.sync()  # or the previous side's writeback would delay this one's fsyncs
    with side(False) as offer:
        curve = climb(run.size(SMOKE_RATES, workload.rates),
                      lambda rate: p99_ms(trial(run, name, offer, workload, run.seconds, rate)))
    bench.say(f"{name}, {workload.title}: {highest(curve)} claims/s")
    return curve


def sustain(run: Run, sides: dict[str, Side], workload: Workload, rates: dict[str, int]) -> list[int]:
    """Returns the rate that each side held, which is below that in `rates`."""
    seconds = run.size(run.seconds, SUSTAINED_S)
    lines = [[f"{workload.title}, for {seconds} s", "claims/s", "p99, ms", "longest, ms", "longest fsync, ms",
              "other load, cores", "snapshots"]]
    run.tables.append(lines)
    held: dict[str, int] = {}
    for step in range(1, SUSTAINED_TRIALS_MAX + 1):
        for name in [name for name in sides if name not in held]:
            rate = int(float(f"{rates[name] * STEP_DOWN ** step:.2g}")) or SMOKE_RATES[0]
            os.sync()
            with sides[name](not run.short) as offer:
                report = trial(run, name, offer, workload, seconds, rate)
            lines.append([name, bench.number(rate, 0), f"{p99_ms(report):.1f}", f"{report['max_ms']:.0f}",
                          f"{report['longest_fsync_ms']:.0f}", f"{report['other_cores'] + report['stolen_cores']:.2f}",
                          f"{report.get('snapshots', 0):.0f}"])
            bench.say(f"{name}, {workload.title}: p99 of {lines[-1][2]} ms at {rate} claims/s for {seconds} s")
            if p99_ms(report) < P99_MAX_MS or run.short:
                held[name] = rate
    if len(held) < len(sides):
        raise Failure(f"{workload.title}: a side sustained none of {SUSTAINED_TRIALS_MAX} rates")
    return [held[name] for name in sides]


def common(curves: Sequence[Curve], rates: Sequence[int]) -> dict[int, list[float]]:
    """The p99 of every round, at each step that most rounds reached. The others count as misses."""
    return {rate: [curve.get(rate, math.inf) for curve in curves] for rate in rates
            if 2 * sum(rate in curve for curve in curves) > len(curves)}


def table(title: str, lines: dict[str, dict[int, list[float]]]) -> Table:
    def cell(samples: list[float] | None) -> str:
        return "-" if not samples or statistics.median(samples) == math.inf else f"{statistics.median(samples):.1f}"

    return [[f"{title}: claims/s", *(f"{name}: p99, ms" for name in lines)],
            *([bench.number(rate, 0), *(cell(line.get(rate)) for line in lines.values())]
              for rate in sorted(set().union(*lines.values())))]


def measure(run: Run, sides: dict[str, Side], workloads: Sequence[Workload]) -> None:
    """The first side is this build."""
    panels = []
    for workload in workloads:
        curves: dict[str, list[Curve]] = {name: [] for name in sides}
        for name in run.turns(list(sides)):
            curves[name].append(play(run, name, sides[name], workload))
        ours, theirs = ([highest(curve) for curve in rounds] for rounds in curves.values())
        if 0 in theirs and not run.short:
            raise Failure(f"{list(sides)[1]} missed a p99 of {P99_MAX_MS} ms at every rate: the machine is too busy")
        bound = BASELINE_BOUND if run.baseline else workload.bound
        run.add(Figure(f"highest rate with a p99 under {P99_MAX_MS} ms, {workload.title}", "claims/s",
                       [(other or 1, own) for other, own in zip(theirs, ours)], bound, digits=0))
        own, other = sustain(run, sides, workload, dict(zip(sides, map(statistics.median_low, (ours, theirs)))))
        # One trial each is too few for the narrow bound between two builds.
        run.add(Figure(f"sustained rate, {workload.title}", "claims/s", [(other, own)], None if run.baseline else bound,
                       digits=0))
        lines = {name: common(rounds, run.size(SMOKE_RATES, workload.rates)) for name, rounds in curves.items()}
        run.tables.append(table(workload.title, lines))
        panels.append(plot.Panel(f"p99 in ms, {workload.title}", lines, statistics.median, PLOTTED_MAX_MS, P99_MAX_MS))
    (run.out / "versus.svg").write_text(plot.draw("p99 against offered load", "offered claims/s", panels) + "\n",
                                        encoding="utf-8")


def main() -> int:
    parser = paired.Parser("versus", __doc__, ROWS, pairs=3, seconds=2)
    parser.add_argument("--baseline", type=paired.build_folder, metavar="DIR",
                        help="the folder of another cairnd, which should be a release build")
    names, settings = parser.parse()
    run = Run(**settings)
    sides: dict[str, Side] = {"Cairn": partial(cairn, run, run.bin)}
    if run.baseline:
        sides["Baseline"] = partial(cairn, run, run.baseline)
    elif program := rivals.installed():
        sides[rivals.TITLES[program]] = partial(rival, run, program)
    else:
        parser.error("neither valkey-server nor redis-server is on the PATH: install one, or give --baseline")
    run.notes.append(f"The baseline is {run.baseline or list(sides)[1]}.")
    return paired.measure_and_report("versus", run, [("versus", partial(measure, run, sides,
                                                                        [ROWS[name] for name in names]))])


if __name__ == "__main__":
    sys.exit(bench.exit_code(main()))
