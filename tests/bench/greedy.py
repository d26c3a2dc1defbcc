"""The cost of a greedy client to an honest one, and of the per-client limits to ordinary load.

    greedy.py --bin DIR --out DIR [--short] [--baseline DIR]

--baseline names the programs of another build, with which the CPU time per claim is compared in alternating pairs of
runs. --short is a smoke test, whose figures mean nothing. DIR/greedy-table.md gets the table. Exit code 1: a bound
was missed, something could not be measured, or ordinary load reached a limit."""

import argparse
import asyncio
import json
import statistics
import sys
import time
from contextlib import ExitStack, closing
from pathlib import Path

import bench
from bench.events import cpu_s
from bench.guarded import CLUB, EPOCH_MS, GuardedNode, X, Y, greedy, three_nodes
from bench.node import HUNT, BenchNode
from bench.paired import build_folder
from bench.rows import Row
from crowd import player
from crowd.greedy import BODY_BYTES, Queries
from crowd.link import Client, ask_once, bearer, request
from harness import Failure

FULL = {"claims": 300, "readers": 600, "bodies": 200, "pairs": 48, "seconds": 1, "players": 20000}
SHORT = {"claims": 5, "readers": 40, "bodies": 3, "pairs": 1, "seconds": 1, "players": 200}

ROWS = {row.key: row for row in (
    Row("alone", "median claim on three nodes", "ms"),
    Row("beside", "  while another address reads awards on 600 connections", "ms", ("<=", 30)),
    Row("failed", "  failed claims and reads of awards", "", ("<=", 0), digits=0, counts_errors=True),
    Row("large", "CPU to reject 1 MiB sent to join or name", "ms", ("<=", 5), digits=2, pick=max),
    Row("large_tls", "  over TLS", "ms", ("<=", 5), digits=2, pick=max),
    Row("cpu", "CPU per single JSON claim, one node, 256 connections", "us", digits=2),
    Row("cpu_baseline", "  of the baseline", "us", digits=2),
    Row("cpu_ratio", "  ratio", "", ("<=", 1.1), digits=3),
)}


async def play(node: GuardedNode, honest: player.Player, count: int) -> tuple[float, int]:
    """Claims and reads the awards in turn. Returns the median claim in ms, and the number of failures."""
    took_ms, labels = [], []
    with closing(Client(node.path(Y))) as client:
        for _ in range(count):
            began = time.monotonic()
            response = await client.ask(honest.claim())
            took_ms.append(1000 * (time.monotonic() - began))
            labels += [player.claim_label(response), (await client.ask(player.awards(CLUB))).label]
    return statistics.median(took_ms), len(labels) - labels.count("200")


async def beside_readers(programs: str, out: str, extent: dict[str, int]) -> None:
    with three_nodes(programs, out, secure=False) as node:
        honest = await node.join(Y)
        ROWS["alone"].values.append((await play(node, honest, extent["claims"]))[0])
        with greedy(Queries(node.path(X), extent["readers"], HUNT, per_s=50000, pipelined=8)):
            median_ms, failed = await play(node, honest, extent["claims"])
        ROWS["beside"].values.append(median_ms)
        ROWS["failed"].values.append(failed)


async def cpu_per_request_ms(node: GuardedNode, data: bytes, status: int, count: int) -> float:
    """Each on a new connection."""
    before_s = cpu_s([node])
    for _ in range(count):
        if (response := await ask_once(node.path(X), data)).status != status:
            raise Failure(f"{data.split(b' HTTP')[0].decode()} got {response.label}, not {status}")
    return 1000 * (cpu_s([node]) - before_s) / count


async def large_bodies(programs: str, out: str, extent: dict[str, int], secure: bool) -> None:
    """The body is the kind of JSON that is slowest to parse. The cost of connecting is subtracted."""
    body = json.dumps({"name": [0] * (BODY_BYTES // 2 - 16)}, separators=(",", ":")).encode()
    with GuardedNode(programs, out, EPOCH_MS, secure=secure) as node:
        node.open_club()
        honest = await node.join(X)
        connecting_ms = await cpu_per_request_ms(node, request("GET", "/healthz"), 200, extent["bodies"])
        for method, target in (("POST", "join"), ("PUT", f"players/{honest.id}/name")):
            large = request(method, f"/v1/hunts/{CLUB}/{target}", body, bearer(honest.token))
            took_ms = await cpu_per_request_ms(node, large, 413, extent["bodies"])
            ROWS["large_tls" if secure else "large"].values.append(took_ms - connecting_ms)


def cpu_per_claim_us(node: BenchNode, extent: dict[str, int]) -> float:
    before_s = cpu_s([node])
    report = node.load({"rate": 0, "connections": 256, "players": extent["players"], "seconds": extent["seconds"],
                        "format": "json"})
    return 1e6 * (cpu_s([node]) - before_s) / report["acknowledged"]


def without_workers(programs: str, out: str) -> BenchNode:
    node = BenchNode(programs, out, 1000)
    node.settings["http.threads"] = 0
    return node


def ordinary_load(builds: dict[str, str], out: str, extent: dict[str, int]) -> None:
    """builds: the programs for each row. Both run without workers, which the baseline may not have."""
    with ExitStack() as stack:
        nodes = [(key, stack.enter_context(without_workers(programs, out)))
                 for key, programs in builds.items()]
        for key, node in bench.alternate(nodes, extent["pairs"]):
            ROWS[key].values.append(cpu_per_claim_us(node, extent))
    ROWS["cpu_ratio"].values = [ours / theirs for ours, theirs in zip(ROWS["cpu"].values, ROWS["cpu_baseline"].values)]


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--bin", required=True)
    parser.add_argument("--out", required=True, type=Path)
    parser.add_argument("--short", action="store_true")
    parser.add_argument("--baseline", type=build_folder)
    given = parser.parse_args()
    given.out.mkdir(parents=True, exist_ok=True)
    out, extent, about = str(given.out.resolve()), SHORT if given.short else FULL, bench.machine()
    builds = {"cpu": given.bin, **({"cpu_baseline": given.baseline} if given.baseline else {})}
    failed = bench.measure_all([
        ("queries", lambda: asyncio.run(beside_readers(given.bin, out, extent))),
        ("large bodies", lambda: asyncio.run(large_bodies(given.bin, out, extent, secure=False))),
        ("large bodies over TLS", lambda: asyncio.run(large_bodies(given.bin, out, extent, secure=True))),
        ("ordinary load", lambda: ordinary_load(builds, out, extent))])
    rows = [row for row in ROWS.values() if given.baseline or row.key not in ("cpu_baseline", "cpu_ratio")]
    Path(out, "greedy-table.md").write_text(bench.markdown(rows) + "\n", encoding="utf-8")
    print(f"\n{about['cpus']} x {about['model']}, Linux {about['kernel']}, "
          f"load {about['load_before']:.1f} before\n\n{bench.table(rows)}")
    return 1 if failed or bench.misses_bound(rows, given.short) else 0


if __name__ == "__main__":
    sys.exit(bench.exit_code(main()))
