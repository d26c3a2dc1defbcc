"""The benchmarks, and their shared options, progress messages and tables."""

import argparse
import os
import platform
import sys
import time

from bench.node import SHED
from harness import Failure

HEADINGS = ("figure", "measured", "bound", "")
VERDICTS = {None: "", True: "holds", False: "MISSED"}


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


def misses_bound(rows, short: bool) -> bool:
    """Names each row that misses its bound. A short run is too noisy to judge, except by rows that count errors."""
    missed = [row for row in rows if row.holds() is False and (row.counts_errors or not short)]
    for row in missed:
        say(f"missed its bound: {row.key}")
    return bool(missed)


def alternate(sides, rounds: int):
    """Yields every side once per round, in alternating order, so that a drift in speed favours none."""
    for index in range(rounds):
        yield from reversed(sides) if index % 2 else sides


def number(value, digits):
    return f"{value:,.{digits}f}".replace(",", " ")


def cells(row):
    measured = f"- ({row.missing})" if row.missing else "-"
    if row.values:
        measured = f"{number(row.figure(), row.digits)} {row.unit}".strip()
        if row.shows_range:
            measured += f" ({number(min(row.values), row.digits)} to {number(max(row.values), row.digits)})"
    bound = ""
    if row.bound is not None:
        word, limit = row.bound
        bound = ("at least " if word == ">=" else "at most ") + number(
            limit, 0 if limit == int(limit) else len(str(limit).partition(".")[2]))
    return (row.title, measured, bound, VERDICTS[row.holds()])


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
    return with_bars(lines, ["---", "--:", "--:", "---"])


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
