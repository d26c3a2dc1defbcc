"""How fast a hunt is replayed.

    replay.py --bin DIR --out DIR [--short]

A node with an archive takes claims as fast as it can; what it has logged is replayed on one core. --short
does the same for a moment; its figures mean nothing.

DIR/replay-results.json gets all that was measured, DIR/replay-table.md the table. Exit code 1: a bound
was missed, a replay gave different results, or something could not be measured."""

import json
import os
import subprocess
import sys
from pathlib import Path
from typing import Any

import bench
from bench.node import BenchNode
from bench.rows import Row
from harness import Failure

Json = dict[str, Any]

FULL = {"seconds": 10, "players": 100000, "runs": 5}
SHORT = {"seconds": 1, "players": 2000, "runs": 1}

ROWS = {row.key: row for row in (
    Row("one", "replay of one node's archive, one core", "claims/s", (">=", 1e6), digits=0),
    Row("three", "  three nodes' archives, with comparison", "claims/s", (">=", 1e6), digits=0),
)}


def ask(*command: str) -> Json:
    done = subprocess.run(command, capture_output=True, check=False)
    if done.returncode != 0:
        raise Failure(f"{command[0]}: {(done.stderr + done.stdout).decode()[-500:]}")
    told: Json = json.loads(done.stdout)
    return told


def measure(programs: str, out: str, extent: dict[str, int]) -> list[Json]:
    node = BenchNode(programs, out)
    archive, backup = (os.path.join(node.folder, name) for name in ("archive", "end.cairn"))
    os.mkdir(archive)
    # Snapshots come often, so that most claims are in the archive by the end.
    node.config |= {"archive.directory": archive, "disk.snapshot_bytes": 524288}
    raw = []
    with node:
        loaded = node.load({"rate": 0, "connections": 8, "batch": 100, "players": extent["players"],
                            "format": "protobuf+lz4", "seconds": extent["seconds"]})
        bench.say(f"{loaded['acknowledged']} claims")
        ask(os.path.join(programs, "cairnctl"), "--json", "--node", node.http, "backup", backup)
        for _ in range(extent["runs"]):
            for key, archives in (("one", 1), ("three", 3)):
                told = ask(os.path.join(programs, "cairn-replay"), "--json", backup, *[archive] * archives)
                ROWS[key].values.append(told["claims_per_core_second"])
                raw.append(told)
                bench.say(f"{archives} archives: {told['claims_per_core_second']} claims/s")
    return raw


def main() -> int:
    programs, out, short = bench.begin(__doc__)
    raw: list[Json] = []
    about, failed = bench.machine(), ""
    try:
        raw = measure(programs, out, SHORT if short else FULL)
    except (Failure, OSError, ValueError, KeyError) as error:
        failed = str(error)
        bench.say(failed)
    listed = list(ROWS.values())
    with open(os.path.join(out, "replay-results.json"), "w", encoding="utf-8") as file:
        json.dump({"machine": about, "failed": failed, "rows": [row.to_json() for row in listed], "raw": raw},
                  file, indent=1)
    Path(out, "replay-table.md").write_text(bench.markdown(listed) + "\n", encoding="utf-8")
    print(bench.table(listed))
    return 1 if failed or bench.misses_bound(listed, short) else 0


if __name__ == "__main__":
    sys.exit(bench.exit_code(main()))
