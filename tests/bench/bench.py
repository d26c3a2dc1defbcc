"""All figures of Cairn, measured on this machine and printed as one table.

    bench.py --bin DIR --out DIR [full | quick | smoke | cluster | cluster-quick | cluster-smoke |
              scale | scale-smoke | soak MINUTES] [--growth-max MB]

full, quick: everything, at two lengths. smoke: everything as short as it can be, to see that this
program works; the figures mean nothing. cluster and what begins so: the same for three nodes. scale,
scale-smoke: what more nodes bring (scale.py). soak: only that, as long as is said; with
--growth-max the exit code is 1 when memory that no metric accounts for has grown by more.

DIR/results.json (of three nodes: DIR/cluster-results.json) gets all that was measured,
DIR/table.md or DIR/cluster-table.md the table. Exit code 1:
something could not be measured, or a node evicted or throttled a client."""

import argparse
import json
import os
import platform
import sys
import time

import cluster
import rows
import scale
import soak
from node import SHED, Failure

SCALES = {
    "full": {"runs": 3, "seconds": 5, "players": 20000, "open_rate": 20000, "good_rate": 2000,
             "epoch_ms": 10000, "engine_players": (100000, 1000000), "engine_claims": 5000000,
             "redis_claims": 100000, "soak_players": 100000, "soak_rate": 20000,
             "soak_seconds": 120, "handshake_rate": 1000},
    "quick": {"runs": 1, "seconds": 3, "players": 20000, "open_rate": 20000, "good_rate": 2000,
              "epoch_ms": 1000, "engine_players": (100000, 1000000), "engine_claims": 2000000,
              "redis_claims": 50000, "soak_players": 100000, "soak_rate": 40000,
              "soak_seconds": 30, "handshake_rate": 1000},
    "smoke": {"runs": 1, "seconds": 1, "players": 200, "open_rate": 300, "good_rate": 100,
              "epoch_ms": 200, "engine_players": (1000, 2000), "engine_claims": 20000,
              "redis_claims": 2000, "soak_players": 200, "soak_rate": 500, "soak_seconds": 6,
              "handshake_rate": 50},
}
HEADINGS = ("figure", "measured", "bound", "", "Redis, same run")


def begin(description: str) -> tuple[str, str, bool]:
    """For those with a program of their own: where the programs are, the folder for what is measured, and
    whether it is only to see that it works."""
    parser = argparse.ArgumentParser(description=description.split("\n", maxsplit=1)[0])
    parser.add_argument("--bin", required=True)
    parser.add_argument("--out", required=True)
    parser.add_argument("--short", action="store_true", help="run a smoke test")
    arguments = parser.parse_args()
    out = os.path.abspath(arguments.out)
    os.makedirs(out, exist_ok=True)
    return arguments.bin, out, arguments.short


def say(text):
    print(time.strftime("%H:%M:%S"), text, file=sys.stderr, flush=True)


def exit_code(code: int) -> int:
    """With default settings, ordinary load must not reach a per-client limit."""
    for line in SHED:
        say("a client was evicted or throttled: " + line)
    return 1 if SHED else code


def number(value, digits):
    return f"{value:,.{digits}f}".replace(",", " ")


def cells(row):
    measured = f"- ({row.missing})" if row.missing else "-"
    if row.values:
        measured = f"{number(row.figure(), row.digits)} {row.unit}".strip()
    bound = ""
    if row.bound is not None:
        word, limit = row.bound
        bound = ("at least " if word == ">=" else "at most ") + number(
            limit, 0 if limit == int(limit) else len(str(limit).partition(".")[2]))
    verdict = {None: "", True: "holds", False: "MISSED"}[row.holds()]
    return (row.title, measured, bound, verdict, row.redis)


def without_empty(lines):
    """Without the columns that have a heading only; the one of the verdicts has none."""
    kept = [i for i in range(len(lines[0])) if any(line[i] for line in lines[1:])]
    return [[line[i] for i in kept] for line in lines]


def table(listed):
    return in_columns(without_empty([HEADINGS] + [cells(row) for row in listed]), (1, 2))


def in_columns(lines, right):
    """Lines of cells with a rule below the first; the columns that are given stand to the right."""
    widths = [max(len(line[i]) for line in lines) for i in range(len(lines[0]))]

    def join(line):
        return "  ".join(text.rjust(width) if i in right else text.ljust(width)
                         for i, (text, width) in enumerate(zip(line, widths))).rstrip()

    rule = "  ".join("-" * width for width in widths)
    return "\n".join([join(lines[0]), rule] + [join(line) for line in lines[1:]])


def markdown(listed):
    """The same for docs/figures.md."""
    lines = without_empty([HEADINGS] + [cells(row) for row in listed])
    return with_bars(lines, ["---", "--:", "--:", "---", "---"])


def with_bars(lines, rule):
    lines = [lines[0], rule[:len(lines[0])], *lines[1:]]
    return "\n".join("| " + " | ".join(text.strip() for text in line) + " |" for line in lines)


def machine():
    model = platform.machine()
    with open("/proc/cpuinfo", encoding="utf-8") as file:
        for line in file:
            if line.startswith("model name"):
                model = line.split(":", 1)[1].strip()
                break
    return {"cpus": len(os.sched_getaffinity(0)), "model": model, "kernel": platform.release(),
            "load_before": os.getloadavg()[0]}


def measure_all(parts):
    """Each part by itself: what fails leaves its rows empty, and the others as they are."""
    failed = []
    for name, part in parts:
        try:
            part()
        except (Failure, OSError, ValueError, KeyError) as error:
            say(f"{name}: {error}")
            failed.append(name)
    return failed


def run_all(mode, bin_folder, out_folder):
    several = mode in cluster.SCALES
    extent = cluster.SCALES[mode] if several else SCALES[mode]
    kind = cluster.ClusterBench if several else rows.Bench
    listed = cluster.ROWS if several else rows.ROWS
    name = "cluster-" if several else ""
    about = machine()
    bench = kind(bin_folder, out_folder, extent, say)
    began = time.monotonic()
    failed = measure_all(bench.parts())
    beside = bench.beside if several else []
    results = os.path.join(out_folder, name + "results.json")
    with open(results, "w", encoding="utf-8") as file:
        json.dump({"mode": mode, "machine": about, "seconds": round(time.monotonic() - began),
                   "failed": failed, "rows": [row.to_json() for row in listed],
                   "raw": bench.raw}, file, indent=1)
    with open(os.path.join(out_folder, name + "table.md"), "w", encoding="utf-8") as file:
        file.write(markdown(listed) + "\n")
        if beside:
            file.write("\n" + with_bars(beside, ["---"] + ["--:"] * len(beside[0])) + "\n")
    print(f"\n{about['cpus']} x {about['model']}, Linux {about['kernel']}, "
          f"load {about['load_before']:.1f} before; medians of {extent['runs']}\n")
    print(table(listed))
    if beside:
        print("\n" + in_columns(beside, range(1, len(beside[0]))))
    if about["load_before"] > about["cpus"] / 2:
        print("\nThe machine was busy, so these figures are unreliable.")
    print(f"\nFull results: {results}")
    return 1 if failed else 0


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
                        choices=[*SCALES, *cluster.SCALES, *scale.SCALES, "soak"])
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
        if arguments.mode in scale.SCALES:
            return scale.run(arguments.mode, arguments.bin, out_folder, machine(), say)
        return run_all(arguments.mode, arguments.bin, out_folder)
    except Failure as failure:
        say(str(failure))
        return 1


if __name__ == "__main__":
    sys.exit(exit_code(main()))
