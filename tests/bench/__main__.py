"""All figures of Cairn, measured on this machine and printed as one table.

    bench --bin DIR --out DIR [full | quick | smoke | cluster | cluster-quick | cluster-smoke | soak MINUTES]
          [--growth-max MB]

full and quick measure one node, at two lengths. smoke is as short as possible, and its figures mean nothing. The
cluster modes do the same for three nodes. soak measures only memory growth; with --growth-max it fails if memory that
no metric accounts for grows by more.

DIR/results.json gets all values and DIR/table.md the table, both with the prefix cluster- for three nodes. Exit code 1:
a bound was missed (except in the quick and smoke modes), something could not be measured, or a node evicted or
throttled a client."""

import argparse
import json
import os
import sys
import time

from bench import cluster, exit_code, machine, markdown, measure_all, misses_bound, rows, say, soak, table
from harness import Failure

SCALES = {
    "full": {"runs": 3, "seconds": 5, "players": 20000, "open_rate": 20000, "good_rate": 2000,
             "epoch_ms": 10000, "engine_players": (100000, 1000000), "engine_claims": 5000000,
             "soak_players": 100000, "soak_rate": 20000,
             "soak_seconds": 120, "handshake_rate": 1000},
    "quick": {"runs": 1, "seconds": 3, "players": 20000, "open_rate": 20000, "good_rate": 2000,
              "epoch_ms": 1000, "engine_players": (100000, 1000000), "engine_claims": 2000000,
              "soak_players": 100000, "soak_rate": 40000,
              "soak_seconds": 30, "handshake_rate": 1000},
    "smoke": {"runs": 1, "seconds": 1, "players": 200, "open_rate": 300, "good_rate": 100,
              "epoch_ms": 200, "engine_players": (1000, 2000), "engine_claims": 20000,
              "soak_players": 200, "soak_rate": 500, "soak_seconds": 6,
              "handshake_rate": 50},
}


def run_all(mode, bin_folder, out_folder):
    several = mode in cluster.SCALES
    extent = cluster.SCALES[mode] if several else SCALES[mode]
    kind = cluster.ClusterBench if several else rows.Bench
    name = "cluster-" if several else ""
    about = machine()
    bench = kind(bin_folder, out_folder, extent, say)
    listed = cluster.ROWS if several else rows.ROWS
    began = time.monotonic()
    failed = measure_all(bench.parts())
    results = os.path.join(out_folder, name + "results.json")
    with open(results, "w", encoding="utf-8") as file:
        json.dump({"mode": mode, "machine": about, "seconds": round(time.monotonic() - began),
                   "failed": failed, "rows": [row.to_json() for row in listed],
                   "raw": bench.raw}, file, indent=1)
    with open(os.path.join(out_folder, name + "table.md"), "w", encoding="utf-8") as file:
        file.write(markdown(listed) + "\n")
    print(f"\n{about['cpus']} x {about['model']}, Linux {about['kernel']}, "
          f"load {about['load_before']:.1f} before; medians of {extent['runs']}\n")
    print(table(listed))
    if about["load_before"] > about["cpus"] / 2:
        print("\nThe machine was busy, so these figures are unreliable.")
    print(f"\nFull results: {results}")
    return 1 if failed or misses_bound(listed, short=mode.endswith(("quick", "smoke"))) else 0


def run_soak(arguments, minutes, out_folder):
    full = SCALES["full"]
    plan = {"players": full["soak_players"], "rate": full["soak_rate"], "batch": 50,
            "seconds": round(minutes * 60)}
    if arguments.players:
        plan.update(players=arguments.players, rate=arguments.players // 2)
    found = soak.run(arguments.bin, out_folder, plan)
    print(json.dumps(found))
    grown = found["unexplained_growth_mb"]
    if arguments.growth_max is not None and grown > arguments.growth_max:
        say(f"unaccounted memory grew by {grown:.2f} MB in the second half; "
            f"{out_folder}/soak.ndjson shows it")
        return 1
    return 0


def main():
    parser = argparse.ArgumentParser(description=__doc__.split("\n", maxsplit=1)[0])
    parser.add_argument("mode", nargs="?", default="full",
                        choices=[*SCALES, *cluster.SCALES, "soak"])
    parser.add_argument("minutes", nargs="?", type=float)
    parser.add_argument("--bin", required=True)
    parser.add_argument("--out", required=True)
    parser.add_argument("--players", type=int, help="players in the soak")
    parser.add_argument("--growth-max", type=float, help="allowed memory growth in the soak, in MB")
    arguments = parser.parse_args()
    if (arguments.minutes is not None) != (arguments.mode == "soak"):
        parser.error("MINUTES is required for soak, and not allowed otherwise")
    out_folder = os.path.abspath(arguments.out)
    os.makedirs(out_folder, exist_ok=True)
    try:
        if arguments.mode == "soak":
            return run_soak(arguments, arguments.minutes, out_folder)
        return run_all(arguments.mode, arguments.bin, out_folder)
    except Failure as failure:
        say(str(failure))
        return 1


if __name__ == "__main__":
    sys.exit(exit_code(main()))
