"""A real node's background writes stay within a fixed budget."""

import time
from pathlib import Path

from bench.node import BenchNode
from harness import BIN
from harness.cases import main

BYTES_PER_S = 1 << 20
TRAILER_BYTES = 64  # of a snapshot, at most: they are not charged


def test_snapshots_and_the_archive_share_the_budget(stack):
    node = BenchNode(BIN, None, epoch_ms=200, ranges=2)
    archive = Path(node.folder, "archive")
    archive.mkdir()
    node.settings |= {"disk.background_bytes_per_s": BYTES_PER_S, "disk.snapshot_bytes": 100000,
                      "archive.directory": archive}
    stack.enter_context(node)
    began = time.monotonic()
    while node.metrics()["cairn_archive_written_bytes_total"] < BYTES_PER_S:
        node.load({"rate": 30000, "batch": 100, "seconds": 1, "players": 10000, "format": "protobuf"})
    metrics = node.metrics()
    charged = metrics["cairn_disk_background_bytes_total"]
    assert metrics["cairn_disk_budget_bytes_per_second"] == BYTES_PER_S
    assert charged <= BYTES_PER_S * (time.monotonic() - began + 0.1)
    assert metrics["cairn_disk_background_waited_seconds_total"] > 0
    written = metrics["cairn_snapshots_written_bytes_total"] + metrics["cairn_archive_written_bytes_total"]
    assert charged >= written - TRAILER_BYTES * metrics["cairn_snapshots_stored_total"], (charged, written)


if __name__ == "__main__":
    main()
