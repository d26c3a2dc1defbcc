"""200 phones upload a photo of 400 KiB each at once to three nodes, beside another hunt's claims.

    photos.py --bin DIR --out DIR [--short]

The phones share one address and have the lowest priority, and the nodes share one directory. The other hunt's p99 is
that of the claims sent during the bursts, beside that of the claims sent in the pauses. --short is a smoke test, whose
figures mean nothing.
DIR/photos-table.md gets the table. Exit code 1: a bound was missed, or something could not be measured."""

import argparse
import os
import sys
import tempfile
import threading
import time
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path
from typing import Any, NamedTuple

import bench
from bench.cluster import Background
from bench.moves import Span, p99_ms
from bench.node import BenchNode, load_command
from bench.rows import Row
from bench.running import BenchCluster, read_record
from harness import insist
from harness.photos import Phone, join, new_body, photo_id


class Extent(NamedTuple):
    phones: int
    bursts: int
    period_s: int  # of a pause and the burst after it
    rate: int


FULL, SHORT = Extent(200, 5, 8, 1000), Extent(12, 1, 2, 100)
PHOTO_BYTES = 400 << 10
PATIENCE_S = 60
CODE = "SAFARI2345678901"

ROWS = {row.key: row for row in (
    Row("took", "all phones have their ticket", "s", digits=2),
    Row("retries", "  retries", "", digits=0),
    Row("failed", "  photos that failed, or did not read back", "", ("<=", 0), digits=0, pick=sum, counts_errors=True),
    Row("elections", "elections", "", ("<=", 0), digits=0),
    Row("memory", "growth of a node's memory, at its peak", "MB", ("<=", 100), digits=0, pick=max),
    Row("quiet", "another hunt's p99", "ms"),
    Row("beside", "  during the uploads", "ms"),
    Row("ratio", "  ratio", "", ("<=", 5), digits=2),
)}


class Upload(NamedTuple):
    ticket: str | None
    retries: int


def upload(node: BenchNode, phone: Phone, treasure: str, body: bytes, start: threading.Barrier) -> Upload:
    """Retries only when and as a response asks for it."""
    # Real phones take no CPU time from the nodes.
    os.setpriority(os.PRIO_PROCESS, threading.get_native_id(), 19)
    start.wait()
    until, retries = time.monotonic() + PATIENCE_S, 0
    while (answer := phone.send(node, treasure, body)).status != 200:
        wait_s = answer.header("Retry-After")
        if wait_s is None or time.monotonic() > until:
            bench.say(f"an upload got {answer.status}: {answer.body!r}")
            return Upload(None, retries)
        time.sleep(int(wait_s))
        retries += 1
    return Upload(answer.value["photo"], retries)


def burst(nodes: list[BenchNode], phones: list[Phone], treasure: str, bodies: list[bytes]) -> tuple[Span, list[Upload]]:
    start = threading.Barrier(len(phones) + 1)
    with ThreadPoolExecutor(len(phones)) as pool:
        sent = [pool.submit(upload, nodes[i % len(nodes)], phone, treasure, bodies[i], start)
                for i, phone in enumerate(phones)]
        begun_us = time.time_ns() // 1000
        start.wait()
        uploads = [one.result() for one in sent]
        span = Span(begun_us, time.time_ns() // 1000)
    ROWS["took"].values.append((span.ended_us - span.begun_us) / 1e6)
    ROWS["retries"].values.append(sum(one.retries for one in uploads))
    return span, uploads


def is_kept(node: BenchNode, phone: Phone, number: int, ticket: str | None, body: bytes) -> bool:
    if ticket is None or phone.claim(node, f"t{number}", ticket, number + 1)["outcome"] != "found":
        return False
    answer = insist(node, "GET", f"/v1/hunts/safari/photos/{photo_id(ticket)}")
    return answer.status == 200 and len(answer.body) > PHOTO_BYTES - 1000 and body.startswith(answer.body)


def terms(node: BenchNode) -> int:
    view = node.view()
    return sum(int(group["term"]) for group in [*view["ranges"], view["system"]])


def measure(cluster: BenchCluster, out: str, extent: Extent) -> None:
    nodes: list[Any] = cluster.nodes
    nodes[0].put_hunt({"hunt": "safari", "plane": "flat", "join": {"code": CODE},
                       "treasures": [{"id": f"t{i}", "photo": True, "points": 1} for i in range(extent.bursts)]})
    phones = [join(nodes[0], "safari", CODE) for _ in range(extent.phones)]
    bodies = [new_body(PHOTO_BYTES) for _ in phones]
    record, seconds = os.path.join(out, "photos.ndjson"), extent.period_s * extent.bursts + 2
    options = {"rate": extent.rate, "connections": 48, "players": extent.rate, "seconds": seconds, "record": record}
    pauses, bursts, uploads = [], [], []
    with Background(load_command(nodes[0].bin, nodes, options)) as load:
        judged = nodes[0].metrics()["cairn_receipts"]
        nodes[0].wait("claims", lambda: nodes[0].metrics()["cairn_receipts"] > judged)
        began, first_terms = time.time(), sum(map(terms, nodes))
        memory_mb = [node.memory_mb("VmRSS") for node in nodes]
        for number in range(extent.bursts):
            paused = time.time()
            time.sleep(max(0.5, began + extent.period_s * (number + 0.5) - paused))
            pauses.append(Span(int(paused * 1e6), time.time_ns() // 1000))
            span, done = burst(nodes, phones, f"t{number}", bodies)
            bursts.append(span)
            uploads.append(done)
        ROWS["memory"].values = [node.memory_mb("VmHWM") - before for node, before in zip(nodes, memory_mb)]
        ROWS["elections"].values.append(sum(map(terms, nodes)) - first_terms)
        load.report(seconds + 60)
    ROWS["failed"].values = [not is_kept(nodes[-1], phone, number, one.ticket, body)
                             for number, done in enumerate(uploads) for phone, one, body in zip(phones, done, bodies)]
    claims = read_record(record)
    os.unlink(record)
    quiet_ms, beside_ms = p99_ms(claims, pauses), p99_ms(claims, bursts)
    for key, value in (("quiet", quiet_ms), ("beside", beside_ms), ("ratio", beside_ms / quiet_ms)):
        ROWS[key].values.append(value)


def run(programs: str, out: str, extent: Extent) -> None:
    def new_node(*arguments: Any, **options: Any) -> BenchNode:
        node = BenchNode(*arguments, **options)
        node.config["photos.store"] = store
        node.may_shed = True
        return node

    with tempfile.TemporaryDirectory(dir=out) as store, BenchCluster(programs, out, 1000, new_node=new_node) as cluster:
        measure(cluster, out, extent)


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--bin", required=True)
    parser.add_argument("--out", required=True, type=Path)
    parser.add_argument("--short", action="store_true")
    given = parser.parse_args()
    given.out.mkdir(parents=True, exist_ok=True)
    out, about, rows = str(given.out.resolve()), bench.machine(), list(ROWS.values())
    failed = bench.measure_all([("uploads", lambda: run(given.bin, out, SHORT if given.short else FULL))])
    Path(out, "photos-table.md").write_text(bench.markdown(rows) + "\n", encoding="utf-8")
    print(f"\n{about['cpus']} x {about['model']}, Linux {about['kernel']}, "
          f"load {about['load_before']:.1f} before\n\n{bench.table(rows)}")
    return 1 if failed or bench.misses_bound(rows, given.short) else 0


if __name__ == "__main__":
    sys.exit(bench.exit_code(main()))
