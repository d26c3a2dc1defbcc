"""A million players claim one prize of 100 units as fast as they can, on three nodes with default settings.

    prize.py --bin DIR --out DIR [--short] [--baseline DIR]

The rush begins with an epoch, so that its claims are pending together. Another hunt has a light load for three epochs
from then. --baseline names the programs of another build, with which that hunt's p99 and the nodes' peak memory are
compared in alternating pairs of runs. --short is a smoke test, whose figures mean nothing. DIR/prize-table.md gets the
table. Exit code 1: a bound was missed, the wrong claims won, or something could not be measured."""

import argparse
import json
import os
import sys
import time
from collections.abc import Sequence
from dataclasses import dataclass
from pathlib import Path
from typing import NamedTuple

import bench
from bench.cluster import Background
from bench.node import BenchNode, check_report, load_command, run_json
from bench.paired import build_folder
from bench.rows import Row
from bench.running import BenchCluster
from harness import Failure

HUNT = "rush"
SUPPLY = 100
LIGHT_EPOCHS = 3
RUSH_S = 120  # at most
RATIO_BOUND = ("<=", 1.25)


@dataclass(frozen=True)
class Extent:
    players: int
    epoch_ms: int
    light_rate: int
    pairs: int


FULL = Extent(players=1000000, epoch_ms=10000, light_rate=500, pairs=5)
SHORT = Extent(players=5000, epoch_ms=1000, light_rate=50, pairs=1)

ROWS = {row.key: row for row in (
    Row("seconds", "time until every player's claim is answered", "s"),
    Row("pending", "claims that were pending, and not sold out", "", digits=0),
    Row("share", "  lowest share of all claims", "%", (">=", 50), pick=min),
    Row("elections", "elections", "", ("<=", 0), digits=0, pick=max),
    Row("settled", "from the last claim until all are settled", "epochs", ("<=", 3), digits=2, pick=max),
    Row("p99", "p99 of another hunt", "ms"),
    Row("p99_baseline", "  of the baseline", "ms"),
    Row("p99_ratio", "  ratio", "", RATIO_BOUND, digits=2, shows_range=True),
    Row("memory", "highest peak memory of a node", "MB", digits=0),
    Row("memory_baseline", "  of the baseline", "MB", digits=0),
    Row("memory_ratio", "  ratio", "", RATIO_BOUND, digits=2, shows_range=True),
)}
COMPARED = ("p99", "memory")


class Claim(NamedTuple):
    """Claims sort in the order that decides who wins."""

    hlc: int
    range: int
    log_index: int
    player: str

    @staticmethod
    def read(result: dict[str, str]) -> "Claim":
        return Claim(int(result["hlc"]), int(result["range"]), int(result["log_index"]), result["player"])


def terms(nodes: Sequence[BenchNode]) -> int:
    """The sum over all groups, which every election raises."""
    views = [node.view() for node in nodes]
    return sum(max(group.get("term", 0) for group in replicas)
               for replicas in zip(*([view["system"], *view["ranges"]] for view in views)))


def read_pending(record: Path, players: int) -> list[Claim]:
    claims, answered = [], set()
    with open(record, encoding="utf-8") as file:
        for result in (json.loads(line)["result"] for line in file):
            answered.add(result["player"])
            if result["outcome"] in ("pending", "won", "lost"):
                claims.append(Claim.read(result))
            elif result["outcome"] != "sold_out":
                raise Failure(f"a claim on the prize got {result['outcome']}")
    if len(answered) != players:
        raise Failure(f"only {len(answered)} of {players} players were answered")
    return sorted(claims)


def awards(node: BenchNode) -> list[Claim]:
    page = json.loads(node.ask("GET", f"/v1/hunts/{HUNT}/awards?limit=1000"))
    return [Claim.read(one) for award in page["awards"] for one in award["winners"]]


def check_results(nodes: Sequence[BenchNode], pending: list[Claim]) -> None:
    """Every node lists exactly the earliest claims, and each range's last claim has lost."""
    for node in nodes:
        if (winners := awards(node)) != pending[:SUPPLY]:
            raise Failure(f"{node.name} lists {len(winners)} winners, of which "
                          f"{len(set(winners) & set(pending[:SUPPLY]))} are among the earliest {SUPPLY} claims")
    for claim in {one.range: one for one in pending[SUPPLY:]}.values():
        receipt = json.loads(nodes[0].ask("GET", f"/v1/hunts/{HUNT}/players/{claim.player}/actions/1"))
        if receipt["outcome"] != "lost":
            raise Failure(f"the last claim of range {claim.range} is {receipt['outcome']}, not lost")


def wait_settled(nodes: Sequence[BenchNode], epoch: int) -> None:
    for node in nodes:
        node.wait(f"epoch {epoch} to be settled", lambda: int(json.loads(
            node.ask("GET", f"/v1/hunts/{HUNT}/awards?limit=1")).get("settled_through_epoch", 0)) >= epoch, pause_s=0.1)


def measure(build: str, load_folder: str, out: str, extent: Extent) -> dict[str, float]:
    """Returns the values by the key of their row. Every build gets the cairn-load in `load_folder`."""
    epoch_s = extent.epoch_ms / 1000
    os.sync()  # or the previous cluster's writeback would delay this one's fsyncs
    with BenchCluster(build, out, extent.epoch_ms) as cluster:
        nodes = cluster.nodes
        nodes[0].put_hunt({"hunt": HUNT, "plane": "flat", "treasures": [
            {"id": "prize", "at": {"x": 0, "y": 0}, "radius": 100, "points": 10, "supply": SUPPLY}]})
        record, before = Path(nodes[0].folder, "rush.record"), terms(nodes)
        time.sleep(epoch_s - time.time() % epoch_s)
        with Background(load_command(load_folder, nodes, {
                "rate": extent.light_rate, "seconds": round(LIGHT_EPOCHS * epoch_s), "players": 1000,
                "format": "protobuf"})) as light:
            rush = run_json(load_command(load_folder, nodes, {
                "hunt": HUNT, "once": None, "rate": 0, "players": extent.players, "batch": 100, "connections": 12,
                "format": "protobuf+lz4", "seconds": RUSH_S, "record": record}), RUSH_S + 60)
            last_s = time.time()
            check_report(rush)
            wait_settled(nodes, int(last_s // epoch_s))
            settled_s = time.time() - last_s
            other = light.report(RUSH_S)
            check_report(other)
        values = {"seconds": rush["seconds"], "elections": terms(nodes) - before, "settled": settled_s / epoch_s,
                  "p99": other["p99_ms"], "memory": max(node.memory_mb("VmHWM") for node in nodes)}
        pending = read_pending(record, extent.players)
        check_results(nodes, pending)
    return {**values, "pending": len(pending), "share": 100 * len(pending) / extent.players}


def compare(build: str, baseline: str | None, out: str, extent: Extent) -> None:
    for side in bench.alternate(["baseline", "measured"], extent.pairs) if baseline else ["measured"]:
        values = measure(baseline if baseline and side == "baseline" else build, build, out, extent)
        bench.say(f"{side}: " + ", ".join(f"{key} {value:.6g}" for key, value in values.items()))
        for key in COMPARED if side == "baseline" else values:
            ROWS[f"{key}_baseline" if side == "baseline" else key].values.append(values[key])
    for key in COMPARED:
        ROWS[f"{key}_ratio"].values = [
            ours / theirs for ours, theirs in zip(ROWS[key].values, ROWS[f"{key}_baseline"].values)]


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--bin", required=True)
    parser.add_argument("--out", required=True, type=Path)
    parser.add_argument("--short", action="store_true")
    parser.add_argument("--baseline", type=build_folder)
    given = parser.parse_args()
    given.out.mkdir(parents=True, exist_ok=True)
    out, about = str(given.out.resolve()), bench.machine()
    failed = bench.measure_all([
        ("prize", lambda: compare(given.bin, given.baseline, out, SHORT if given.short else FULL))])
    rows = [row for row in ROWS.values() if given.baseline or not row.key.endswith(("_baseline", "_ratio"))]
    Path(out, "prize-table.md").write_text(bench.markdown(rows) + "\n", encoding="utf-8")
    print(f"\n{about['cpus']} x {about['model']}, Linux {about['kernel']}, "
          f"load {about['load_before']:.1f} before\n\n{bench.table(rows)}")
    return 1 if failed or bench.misses_bound(rows, given.short) else 0


if __name__ == "__main__":
    sys.exit(bench.exit_code(main()))
