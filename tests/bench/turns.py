"""The longest turn of a core thread, under the worst input that the documented limits allow, on three nodes.

    turns.py --bin DIR --out DIR [--short] [--baseline DIR] [CASE...]

Each case (turn_cases.py) prepares a hunt, waits until that has left cairn_tick_cpu_max_seconds, and runs its load. The
gauge has all CPU time of the thread between two ticks, so it bounds every turn. The case `ordinary` compares the CPU
time of typed answers and of positions, and `dry-run` measures the thread for drafts. --short is a smoke test, whose
figures mean nothing. DIR/turns-table.md gets the table. Exit code 1: a bound was missed, a request got a wrong result,
or something could not be measured.

--baseline names the programs of another build, and adds the case `positions`. It loads a cluster of each build at the
same time and rate, so that the machine's other work affects both alike."""

import argparse
import sys
import threading
import time
from collections.abc import Sequence
from concurrent.futures import ThreadPoolExecutor
from functools import partial
from pathlib import Path

import bench
from bench.events import cpu_s
from bench.node import BenchNode, check_report, load_command, run_json
from bench.paired import build_folder
from bench.prize import terms
from bench.rows import Row
from bench.running import BenchCluster
from bench.turn_cases import CASES, FULL, LONG_KEYS, SHORT, Case, Game, Member, at, encode, question

TURN_MS_MAX = 50  # a sixth of the election timeout
QUIET_MS = 8  # a preparation's turns that are shorter may stay in the gauge
GAUGE_S = 16
WATCH_S = 4

ROWS = {row.key: row for row in (
    *(Row(case.name, case.title, "ms", ("<=", TURN_MS_MAX), pick=max) for case in CASES),
    Row("elections", "elections", "", ("<=", 0), digits=0, pick=sum),
    Row("position", "core threads' CPU per position, 100 per request", "us", digits=2),
    Row("answer", "  per typed answer with three keys", "us", digits=2),
    Row("answer_ratio", "  ratio", "", ("<=", 2), digits=2, shows_range=True),
    Row("positions", "core threads' CPU per position at 10 000/s: ratio to the baseline", "", ("<=", 1.05), digits=2,
        shows_range=True),
    Row("dry_run", "CPU to reject a file that is too large: ratio of a dry run to a publication", "", ("<=", 1.5),
        digits=2),
)}


def longest_turn_ms(nodes: Sequence[BenchNode]) -> float:
    return 1000 * float(max(node.metrics()["cairn_tick_cpu_max_seconds"] for node in nodes))


def watch_turns_ms(nodes: Sequence[BenchNode], over: threading.Event) -> float:
    """A long load outlasts the gauge's memory."""
    longest_ms = 0.0
    while not over.wait(WATCH_S):
        longest_ms = max(longest_ms, longest_turn_ms(nodes))
    return longest_ms


def measure(game: Game, case: Case, short: bool) -> None:
    steps, over = case.run(game), threading.Event()
    next(steps)
    give_up = time.monotonic() + (0 if short else GAUGE_S)
    while longest_turn_ms(game.nodes) > QUIET_MS and time.monotonic() < give_up:
        time.sleep(0.5)
    before = terms(game.nodes)
    with ThreadPoolExecutor(1) as pool:
        watched = pool.submit(watch_turns_ms, game.nodes[:-1] if case.restarts else game.nodes, over)
        try:
            next(steps, None)
            game.await_epochs(1)
        finally:
            over.set()
    ROWS[case.name].values.append(max(watched.result(), longest_turn_ms(game.nodes)))
    if not case.restarts:
        ROWS["elections"].values.append(terms(game.nodes) - before)
    bench.say(f"{case.name}: {ROWS[case.name].values[-1]:.1f} ms, {terms(game.nodes) - before} elections")


def core_cpu_s(nodes: Sequence[BenchNode]) -> float:
    return float(sum(node.metrics()['cairn_thread_cpu_seconds_total{thread="core"}'] for node in nodes))


def compare_ordinary(game: Game) -> None:
    """Both kinds of claim find nothing. The bodies are small, so that the core thread parses them."""
    game.publish("ordinary", [at("place", 0), question("quiz", ["Eiffel Tower", "la tour Eiffel", "1889"])])
    claims: dict[str, Member] = {"position": {"x": 999, "y": 999},
                                 "answer": {"treasure": "quiz", "answer": "Arc de Triomphe"}}
    for key in bench.alternate(list(claims), game.extent.pairs):
        before_s = core_cpu_s(game.nodes)
        count = game.flood("ordinary", claims[key], "nothing", batch=100, scale=8)
        ROWS[key].values.append(1e6 * (core_cpu_s(game.nodes) - before_s) / count)
    ROWS["answer_ratio"].values = [one / other for one, other in zip(ROWS["answer"].values, ROWS["position"].values)]


def compare_positions(game: Game, baseline: str, out: str) -> None:
    options = {"rate": 10000, "batch": 100, "connections": 12, "players": game.extent.players // 2,
               "seconds": 3 * game.extent.epoch_ms // 1000 or 1, "format": "protobuf+lz4"}

    def cpu_per_claim_s(nodes: Sequence[BenchNode]) -> float:
        before_s = core_cpu_s(nodes)
        report = run_json(load_command(game.nodes[0].bin, nodes, options), 60)
        check_report(report)
        return (core_cpu_s(nodes) - before_s) / int(report["acknowledged"])

    with BenchCluster(baseline, out, game.extent.epoch_ms) as other, ThreadPoolExecutor(2) as pool:
        for _ in range(game.extent.pairs):
            ours, theirs = pool.map(cpu_per_claim_s, (game.nodes, other.nodes))
            ROWS["positions"].values.append(ours / theirs)


def compare_dry_run(game: Game) -> None:
    """An organiser's file that is too large is only parsed, whether it is to be checked or published."""
    join = {"code": "HARBOUR", "max": 1}
    game.publish("draft", [at("place", 0)], join=join)
    game.call("PUT", "draft/organiser", {"players_max": 1})
    file = encode({"hunt": "draft", "plane": "flat", "join": join, "treasures": [
        question(f"q{number}", LONG_KEYS, title=LONG_KEYS[0]) for number in range(game.extent.treasures // 2 + 40)]})
    took_s: dict[str, list[float]] = {"draft": [], "draft?dry_run=true": []}
    for path in bench.alternate(list(took_s), game.extent.pairs):
        before_s = cpu_s(game.nodes) - core_cpu_s(game.nodes)
        game.call("PUT", path, file, status=422)
        took_s[path].append(cpu_s(game.nodes) - core_cpu_s(game.nodes) - before_s)
    ROWS["dry_run"].values = [dry / max(real, 1e-3) for real, dry in zip(*took_s.values())]


def main() -> int:
    names = ["positions", "ordinary", "dry-run", *(case.name for case in CASES)]
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--bin", required=True)
    parser.add_argument("--out", required=True, type=Path)
    parser.add_argument("--short", action="store_true")
    parser.add_argument("--baseline", type=build_folder)
    parser.add_argument("cases", nargs="*", metavar="CASE", help=", ".join(names))
    given = parser.parse_args()
    if unknown := set(given.cases) - set(names):
        parser.error("unknown case: " + ", ".join(sorted(unknown)))
    given.out.mkdir(parents=True, exist_ok=True)
    out, extent, about = str(given.out.resolve()), SHORT if given.short else FULL, bench.machine()
    with BenchCluster(given.bin, out, extent.epoch_ms) as cluster:
        game = Game(cluster, extent)
        for node in game.nodes:
            node.may_shed = True
        parts = [("ordinary", partial(compare_ordinary, game)), ("dry-run", partial(compare_dry_run, game)),
                 *((case.name, partial(measure, game, case, given.short)) for case in CASES)]
        if given.baseline:
            parts.insert(0, ("positions", partial(compare_positions, game, given.baseline, out)))
        failed = bench.measure_all([part for part in parts if part[0] in (given.cases or names)])
    rows = [row for row in ROWS.values() if row.values]
    Path(out, "turns-table.md").write_text(bench.markdown(rows) + "\n", encoding="utf-8")
    print(f"\n{about['cpus']} x {about['model']}, Linux {about['kernel']}, "
          f"load {about['load_before']:.1f} before\n\n{bench.table(rows)}")
    return 1 if failed or bench.misses_bound(rows, given.short) else 0


if __name__ == "__main__":
    sys.exit(bench.exit_code(main()))
