"""HTTP worker threads and the JSON fast path, beside their targets.

Each figure is the median of five pairs of runs, in alternating order, against http.threads: 0. The rows:

  cpu      CPU per single JSON claim of the core thread and of all threads, on one node with one worker
  cpu3     the same on three nodes, with forwarding and peer encryption
  latency  median latency at 1000 claims/s
  json     CPU per claim in batches of 100, without workers, against a release that parses with jansson
  scaling  claims/s with 0, 1, 2 and 4 workers, and Valkey or Redis beside it if installed
  cluster  three nodes with default settings against an fsynced Valkey Cluster and Redis Cluster, if installed

OUT/cores-table.md gets the tables, and OUT/cores-results.json every run.

Exit code 1: a row could not be measured, or a node evicted or throttled a client. A missed target is only reported."""

import argparse
import json
import sys
import time
from functools import partial
from pathlib import Path

import bench
from bench.cores import costs, figures, scaling
from bench.cores.run import Run

ROWS = {"cpu": costs.one_node, "cpu3": costs.three_nodes, "latency": costs.latency, "json": costs.json_batches,
        "scaling": scaling.measure, "cluster": costs.other_clusters}


def parse_arguments() -> argparse.Namespace:
    parser = argparse.ArgumentParser(prog="./dev bench cores", description=__doc__,
                                     formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("rows", nargs="*", metavar="ROW", help="the rows to measure (default: all)")
    parser.add_argument("--bin", required=True, help="the folder of the programs")
    parser.add_argument("--out", required=True, type=Path)
    parser.add_argument("--short", action="store_true", help="run a smoke test, whose figures mean nothing")
    parser.add_argument("--pairs", type=int, metavar="N", help="the number of pairs (default: 5)")
    parser.add_argument("--shares", action=argparse.BooleanOptionalAction,
                        help=f"in scaling, hold each thread to {scaling.SHARE:.0%}% of a CPU, which needs root "
                             f"(default: on fewer than {scaling.MANY_CPUS} CPUs)")
    parser.add_argument("--baseline", metavar="DIR", help="in json, compare with the cairnd in DIR (default: build "
                                                          f"release 0.2.0 in OUT/{costs.JANSSON_COMMIT})")
    given = parser.parse_intermixed_args()
    for name in given.rows:
        if name not in ROWS:
            parser.error(f"unknown row {name}; choose from {', '.join(ROWS)}")
    if given.pairs is not None and given.pairs < 1:
        parser.error("--pairs must be at least 1")
    if given.baseline and not Path(given.baseline, "cairnd").is_file():
        parser.error(f"{given.baseline} is not a folder with a cairnd")
    return given


def main() -> int:
    given = parse_arguments()
    given.out.mkdir(parents=True, exist_ok=True)
    about, began = bench.machine(), time.monotonic()
    run = Run(given.bin, given.out.resolve(), given.short, pairs=given.pairs or (1 if given.short else 5),
              cpus=about["cpus"], baseline=given.baseline,
              shares=about["cpus"] < scaling.MANY_CPUS if given.shares is None else given.shares)
    failed = bench.measure_all([(name, partial(ROWS[name], run)) for name in dict.fromkeys(given.rows or ROWS)])
    seconds, results = round(time.monotonic() - began), run.out / "cores-results.json"
    results.write_text(json.dumps({"short": run.short, "machine": about, "seconds": seconds, "failed": failed,
                                   "shares": run.shares, "rows": [figure.to_json() for figure in run.figures],
                                   "raw": run.raw}, indent=1), encoding="utf-8")
    tables = [figures.table(run.figures), *run.tables] if run.figures else []
    (run.out / "cores-table.md").write_text("\n".join(
        bench.with_bars(lines, ["---"] + ["--:"] * len(lines[0])) + "\n" for lines in tables), encoding="utf-8")
    print(f"\n{about['cpus']} x {about['model']}, Linux {about['kernel']}, load {about['load_before']:.1f} before; "
          f"medians of {run.pairs}; {seconds} s",
          *(bench.in_columns(lines, range(1, len(lines[0]))) for lines in tables),
          "\n".join([*run.notes, *(f"FAILED: {name}" for name in failed), f"Full results: {results}"]), sep="\n\n")
    return 1 if failed else 0


if __name__ == "__main__":
    sys.exit(bench.exit_code(main()))
