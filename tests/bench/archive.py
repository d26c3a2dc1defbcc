"""What an archive costs those who claim.

    archive.py --bin DIR --out DIR [--short]

A node without an archive and one with it, each new, take as many claims as they can, in turn. Both take
snapshots all the time, and what these replace is archived. --short does the same once and for a moment;
its figures mean nothing.

DIR/archive-results.json gets all that was measured, DIR/archive-table.md the table. Exit code 1:
the bound was missed, or something could not be measured."""

import json
import os
import sys
from pathlib import Path
from typing import Any

import bench
from bench.node import BenchNode
from bench.rows import Row
from harness import Failure

Json = dict[str, Any]

SNAPSHOT_BYTES = 4 << 20  # of one range: nearly all of its log is archived while it is measured
FULL = {"pairs": 10, "seconds": 5, "players": 20000}
SHORT = {"pairs": 1, "seconds": 1, "players": 2000}

ROWS = {row.key: row for row in (
    Row("without", "100 claims per request, without an archive", "claims/s", digits=0),
    Row("with", "  with an archive", "claims/s", digits=0),
    Row("times", "  ratio", "", (">=", 0.85), digits=3),
    Row("bytes", "archive size per claim", "bytes", digits=1),
)}


class ArchiveBench:
    def __init__(self, bin_folder: str, out_folder: str, extent: dict[str, int]) -> None:
        self.bin, self.out, self.extent = bin_folder, out_folder, extent
        self.raw: list[Json] = []

    def run(self) -> None:
        for pair in range(self.extent["pairs"]):
            order = (False, True) if pair % 2 == 0 else (True, False)
            rates = {archives: self.measure(archives) for archives in order}
            ROWS["without"].values.append(rates[False])
            ROWS["with"].values.append(rates[True])
            ROWS["times"].values.append(rates[True] / rates[False])

    def measure(self, archives: bool) -> float:
        """Claims a second."""
        node = BenchNode(self.bin, self.out, epoch_ms=1000, ranges=1)
        node.config["disk.snapshot_bytes"] = SNAPSHOT_BYTES
        if archives:
            directory = os.path.join(node.folder, "archive")
            os.mkdir(directory)
            node.config["archive.directory"] = directory
        with node:
            report: Json = node.load({
                "rate": 0, "connections": 8, "batch": 100, "players": self.extent["players"],
                "format": "protobuf+lz4", "seconds": self.extent["seconds"]})
            metrics = node.metrics()
        if metrics["cairn_archive_gaps_total"] > 0:
            raise Failure("the archive has gaps: " + node.log_tail())
        self.raw.append({"archive": archives, "metrics": metrics, **report})
        rate: float = report["rate"]
        bench.say(f"{'with' if archives else 'without'} an archive: {rate:.0f} claims/s")
        return rate


def count_bytes(raw: list[Json]) -> None:
    """What is archived, and what still waits for a snapshot, are alike."""
    for run in raw:
        metrics = run["metrics"]
        taken = metrics["cairn_log_written_bytes_total"]
        archived = metrics["cairn_archive_written_bytes_total"]
        waiting = metrics["cairn_log_behind_snapshots_bytes"]
        if run["archive"] and archived > 0 and taken > waiting:
            ROWS["bytes"].values.append(archived * taken / (taken - waiting) / run["acknowledged"])


def main() -> int:
    programs, out, short = bench.begin(__doc__)
    about, failed = bench.machine(), ""
    measured = ArchiveBench(programs, out, SHORT if short else FULL)
    try:
        measured.run()
        count_bytes(measured.raw)
    except (Failure, OSError, ValueError, KeyError) as error:
        failed = str(error)
        bench.say(failed)
    listed = list(ROWS.values())
    with open(os.path.join(out, "archive-results.json"), "w", encoding="utf-8") as file:
        json.dump({"machine": about, "failed": failed, "rows": [row.to_json() for row in listed],
                   "raw": measured.raw}, file, indent=1)
    Path(out, "archive-table.md").write_text(bench.markdown(listed) + "\n", encoding="utf-8")
    print(bench.table(listed))
    return 1 if failed or bench.misses_bound(listed, short) else 0


if __name__ == "__main__":
    sys.exit(bench.exit_code(main()))
