"""The rows that compare two configurations under the same load, without CPU shares."""

import base64
import os
import statistics
import subprocess
import sys
import tempfile
from collections.abc import Sequence
from contextlib import ExitStack
from dataclasses import asdict, dataclass
from functools import partial
from pathlib import Path

import bench
from bench import versus
from bench.cluster import SCALES, SYNCED_BOUND, Spell
from bench.cores.run import CONNECTIONS, EPOCH_MS, Run, ThreadedNode
from bench.node import check_report, load_command, run_json
from bench.paired import Difference, Figure, Json
from bench.rivals import RedisCluster, ValkeyCluster
from bench.running import BenchCluster
from harness import Failure

ROOT = Path(__file__).resolve().parents[3]
JANSSON_COMMIT = "bb513f9"
NOT_IN_HISTORY = 77  # exit code of tests/earlier/build


@dataclass
class Cost:
    """CPU times are per claim, and summed over the nodes."""

    core_us: float
    all_us: float
    p50_ms: float
    batch: float  # requests per hand-off to the core thread; 0 without workers


Pairs = list[tuple[Cost, Cost]]


def cost_of(run: Run, nodes: Sequence[ThreadedNode], options: Json) -> Cost:
    options = {"rate": 0, "format": "json", "seconds": run.seconds, "players": run.size(2000, 20000),
               "connections": CONNECTIONS * len(nodes), "batch": 1, **options}
    handoffs = sum(node.handoffs() for node in nodes)
    spell = Spell(nodes)
    report = run_json(load_command(run.bin, nodes, options), options["seconds"] + 60)
    used = spell.threads_s()
    handoffs = sum(node.handoffs() for node in nodes) - handoffs
    check_report(report)
    claims = report["acknowledged"]
    cost = Cost(core_us=1e6 * sum(threads[node.core_thread] for node, threads in zip(nodes, used)) / claims,
                all_us=1e6 * sum(sum(threads.values()) for threads in used) / claims, p50_ms=report["p50_ms"],
                batch=claims / options["batch"] / handoffs if handoffs else 0)
    run.note("cost", {"bin": nodes[0].bin, "nodes": len(nodes), "workers": nodes[0].workers, "options": options,
                      **asdict(cost), **report})
    return cost


def compare(run: Run, sides: Sequence[Sequence[ThreadedNode]], **options: object) -> Pairs:
    """sides: the baseline's nodes, and the others. Both are warmed up first."""
    costs: list[list[Cost]] = [[], []]
    for nodes in sides:
        for node in nodes:
            node.worker_threads()
        if not run.short:
            cost_of(run, nodes, {**options, "seconds": 1})
    for side in run.turns((0, 1)):
        costs[side].append(cost_of(run, sides[side], options))
    return list(zip(*costs))


def compare_single(run: Run, sides: Sequence[tuple[str, int]], **options: object) -> Pairs:
    """sides: the folder of each node's cairnd, and its workers."""
    with ExitStack() as stack:
        return compare(run, [[stack.enter_context(ThreadedNode(programs, str(run.out), EPOCH_MS, workers=workers))]
                             for programs, workers in sides], **options)


def column(pairs: Pairs, name: str) -> list[tuple[float, float]]:
    return [(getattr(baseline, name), getattr(measured, name)) for baseline, measured in pairs]


def note_batch(run: Run, where: str, pairs: Pairs) -> None:
    run.notes.append(f"Requests per hand-off {where}: {statistics.median(cost.batch for _, cost in pairs):.1f}.")


def one_node(run: Run) -> None:
    pairs = compare_single(run, [(run.bin, 0), (run.bin, 1)])
    run.add(Figure("core-thread CPU per claim, one node", "µs", column(pairs, "core_us"), ("<=", 0.35)))
    run.add(Figure("CPU of all threads per claim, one node", "µs", column(pairs, "all_us"), ("<=", 1.4)))
    note_batch(run, "on one saturated node", pairs)


def three_nodes(run: Run) -> None:
    with tempfile.NamedTemporaryFile(dir=run.out, suffix=".key") as key, ExitStack() as stack:
        key.write(base64.b64encode(os.urandom(32)) + b"\n")
        key.flush()
        new_nodes = [partial(ThreadedNode, workers=workers, settings={"peer.keys": key.name}) for workers in (0, 1)]
        clusters = (BenchCluster(run.bin, str(run.out), EPOCH_MS, new_node=new_node) for new_node in new_nodes)
        pairs = compare(run, [stack.enter_context(cluster).nodes for cluster in clusters])
    run.add(Figure("core-thread CPU per claim, three nodes", "µs", column(pairs, "core_us"), ("<=", 0.8)))
    run.add(Figure("CPU of all threads per claim, three nodes", "µs", column(pairs, "all_us")))
    note_batch(run, "on three saturated nodes", pairs)


def latency(run: Run) -> None:
    pairs = compare_single(run, [(run.bin, 0), (run.bin, 1)], **{"rate": 1000, "connect-first": None})
    run.add(Difference("median latency at 1 000 claims/s", "ms", column(pairs, "p50_ms"), ("<=", 0.2), digits=2))


def build_jansson_release(run: Run) -> str:
    """The upgrade tests' build of the same commit is not optimised, so it would flatter the ratio."""
    folder = run.out / JANSSON_COMMIT
    code = subprocess.run([ROOT / "tests/earlier/build", ROOT, JANSSON_COMMIT, folder], stdout=sys.stderr, check=False,
                          env={**os.environ, "CAIRN_EARLIER_PRESET": "release"}).returncode
    if code != 0:
        why = "is not in this tree's history" if code == NOT_IN_HISTORY else "failed to build"
        raise Failure(f"commit {JANSSON_COMMIT} {why}; name another build with --baseline DIR")
    return str(folder / "bin")


def json_batches(run: Run) -> None:
    baseline = run.baseline or build_jansson_release(run)
    pairs = compare_single(run, [(baseline, 0), (run.bin, 0)], batch=100, connections=12)
    run.add(Figure("CPU per claim in JSON batches of 100", "µs", column(pairs, "all_us"), ("<=", 0.6), digits=2))
    run.notes.append(f"The baseline of the JSON batches is {baseline}/cairnd.")


def other_clusters(run: Run) -> None:
    """The closed-loop comparison of ./dev bench cluster."""
    cairn, *others = versus.sides(run.bin, str(run.out), EPOCH_MS, 3, [ValkeyCluster, RedisCluster])
    if not others:
        run.notes.append("No cluster was compared: neither valkey-server nor redis-server is on the PATH.")
        return
    scale = {**SCALES[run.size("cluster-smoke", "cluster-quick")], "rounds": run.pairs, "rival_s": run.seconds}
    versus.Contest(scale, bench.say, run.note).run([cairn, *others], [versus.SINGLE])
    for other in others:
        rates = [(theirs.rate, ours.rate)
                 for theirs, ours in zip(other.trials[versus.SINGLE], cairn.trials[versus.SINGLE])]
        run.add(Figure(f"three nodes against {other.name}", "claims/s", rates, SYNCED_BOUND, digits=0))
