"""HTTP worker threads and the JSON fast path, beside their regression bounds.

Each figure is the median of five pairs of runs, in alternating order, against http.threads: 0. The rows:

  cpu      CPU per single JSON claim of the core thread and of all threads, on one node with one worker
  cpu3     the same on three nodes, with forwarding and peer encryption
  latency  median latency at 1000 claims/s
  json     CPU per claim in batches of 100, without workers, against a release that parses with jansson
  scaling  claims/s with 0, 1, 2 and 4 workers, and Valkey or Redis beside it if installed
  cluster  three nodes with default settings against an fsynced Valkey Cluster and Redis Cluster, if installed

OUT/cores-table.md gets the tables, and OUT/cores-results.json every run.

Exit code 1: a bound was missed, a row could not be measured, or a node evicted or throttled a client."""

import argparse
import sys
from functools import partial

import bench
from bench import paired
from bench.cores import costs, scaling
from bench.cores.run import Run

ROWS = {"cpu": costs.one_node, "cpu3": costs.three_nodes, "latency": costs.latency, "json": costs.json_batches,
        "scaling": scaling.measure, "cluster": costs.other_clusters}


def main() -> int:
    parser, cpus = paired.Parser("cores", __doc__, ROWS, pairs=5, seconds=2), bench.machine()["cpus"]
    parser.add_argument("--shares", action=argparse.BooleanOptionalAction, default=cpus < scaling.MANY_CPUS,
                        help=f"in scaling, hold each thread to {scaling.SHARE:.0%}% of a CPU, which needs root "
                             f"(default: on fewer than {scaling.MANY_CPUS} CPUs)")
    parser.add_argument("--baseline", type=paired.build_folder, metavar="DIR",
                        help="in json, compare with the cairnd in DIR (default: build release 0.2.0 in "
                             f"OUT/{costs.JANSSON_COMMIT})")
    names, settings = parser.parse()
    run = Run(**settings, cpus=cpus)
    return paired.measure_and_report("cores", run, [(name, partial(ROWS[name], run)) for name in names],
                                     shares=run.shares)


if __name__ == "__main__":
    sys.exit(bench.exit_code(main()))
