"""The documented limits, measured with real nodes on loopback: 64 hunts, 1024 ranges, 64 nodes and distant zones.

Without a ROW it measures all but limits, throughput, sizing and timers. --short runs the same code at small sizes: its
results must be right, but its figures mean nothing. OUT/envelope-table.md gets the table, OUT/envelope-results.json all
values, and OUT/envelope-logs the logs of a cluster that failed.

Exit code 1: a bound was missed (except with --short), a result was wrong, or a row could not be measured."""

import argparse
import json
import shutil
import sys
import time
from collections.abc import Callable
from pathlib import Path

import bench
from bench.envelope import (hunts, limits_cluster, limits_hunt, limits_node, outage, phones, ranges, regions, sizing,
                            timers)
from bench.envelope.run import Run
from crowd.process import raise_descriptor_limit
from harness import Failure

# Each function starts clusters of its own.
DEFAULT = {
    "hunts": [hunts.many],
    "ranges": [ranges.cost],
    "memory": [hunts.memory],
    "publish": [hunts.publish],
    "grow": [ranges.grow],
    "failover": [regions.failover],
    "zone": [regions.preferred_zone],
    "phones": [phones.distant],
    "polls": [phones.cost],
    "outage": [outage.zone],
}
ALL = {
    **DEFAULT,
    "limits": [limits_cluster.hunts_and_ranges, limits_cluster.replicas, limits_cluster.round_trip,
               limits_cluster.nodes, limits_hunt.keys, limits_hunt.supply_and_unlock, limits_node.request_sizes,
               limits_node.connections, limits_node.readers, limits_node.waiting_actions],
    "throughput": [ranges.throughput],
    "sizing": [sizing.measure],
    "timers": [timers.measure],
}
Part = Callable[[Run], None]


def name_of(part: Part) -> str:
    return f"{part.__module__.rpartition('.')[2]}.{part.__name__}"


def parse_arguments() -> argparse.Namespace:
    parser = argparse.ArgumentParser(prog="./dev bench envelope", description=__doc__,
                                     formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("rows", nargs="*", metavar="ROW",
                        help=f"{', '.join(ALL)}, all, or a part as the log names it")
    parser.add_argument("--bin", required=True, help="the folder of the programs")
    parser.add_argument("--out", required=True, type=Path)
    parser.add_argument("--short", action="store_true")
    given = parser.parse_intermixed_args()
    every = [part for parts in ALL.values() for part in parts]
    choices = {**ALL, "all": every, **{name_of(part): [part] for part in every}}
    for name in given.rows:
        if name not in choices:
            parser.error(f"unknown row {name}; choose from {', '.join(ALL)}")
    given.parts = [part for name in given.rows or DEFAULT for part in choices[name]]
    return given


def measure(run: Run, part: Part) -> bool:
    """A part that fails says so in the table, and the others still run."""
    name = name_of(part)
    bench.say(name)
    try:
        part(run)
    except (Failure, OSError) as error:
        bench.say(f"{name}: {error}")
        run.fail(name)
        return False
    return True


def main() -> int:
    given = parse_arguments()
    given.out.mkdir(parents=True, exist_ok=True)
    run, about, began = Run(given.bin, given.out.resolve(), given.short), bench.machine(), time.monotonic()
    shutil.rmtree(run.logs, ignore_errors=True)
    raise_descriptor_limit()
    failed = sum(not measure(run, part) for part in given.parts)
    seconds, results = round(time.monotonic() - began), run.out / "envelope-results.json"
    results.write_text(json.dumps({"short": run.short, "machine": about, "seconds": seconds, "failed": failed,
                                   "rows": [row.to_json() for row in run.rows]}, indent=1), encoding="utf-8")
    (run.out / "envelope-table.md").write_text(bench.markdown(run.rows) + "\n", encoding="utf-8")
    print(f"\n{about['cpus']} x {about['model']}, Linux {about['kernel']}, load {about['load_before']:.1f} before; "
          f"{seconds} s\n\n{bench.table(run.rows)}\n\nFull results: {results}")
    return 1 if failed or bench.misses_bound(run.rows, run.short) else 0


if __name__ == "__main__":
    sys.exit(main())
