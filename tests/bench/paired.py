"""The shared parts of benchmarks that compare two sides in alternating pairs of runs: options, figures and report."""

import argparse
import json
import statistics
import time
from collections.abc import Callable, Iterable, Sequence
from dataclasses import dataclass, field
from pathlib import Path
from typing import Any, TypeVar

import bench
from bench.rows import Row

T = TypeVar("T")
Json = dict[str, Any]
Table = list[list[str]]
HEADINGS = ["figure", "baseline", "measured", "ratio", "range", "bound", ""]  # of a Figure's cells


class Figure(Row):
    """The median ratio of pairs (baseline, measured), which are in `unit`."""

    def __init__(self, title: str, unit: str, pairs: Sequence[tuple[float, float]],
                 bound: tuple[str, float] | None = None, digits: int = 1) -> None:
        super().__init__(title.strip(), title, unit, bound, digits=digits)
        self.pairs = pairs
        self.values = [measured / baseline for baseline, measured in pairs]

    def text(self, value: float) -> str:
        return f"{value:.3g}"

    def cells(self) -> list[str]:
        sides = [f"{bench.number(statistics.median(side), self.digits)} {self.unit}" for side in zip(*self.pairs)]
        bound = "" if self.bound is None else f"{'≥' if self.bound[0] == '>=' else '≤'} {self.text(self.bound[1])}"
        return [self.title, *sides, self.text(self.figure()),
                f"{self.text(min(self.values))} to {self.text(max(self.values))}", bound, bench.VERDICTS[self.holds()]]

    def to_json(self) -> Json:
        return {**super().to_json(), "pairs": self.pairs}


@dataclass
class Run:
    """The settings of one run of a benchmark, and its results so far."""

    bin: str
    out: Path
    short: bool
    pairs: int
    seconds: int  # of one measurement
    baseline: str | None
    figures: list[Figure] = field(default_factory=list)
    tables: list[Table] = field(default_factory=list)  # printed after the figures
    notes: list[str] = field(default_factory=list)
    raw: list[Json] = field(default_factory=list)

    def size(self, short: T, full: T) -> T:
        return short if self.short else full

    def add(self, figure: Figure) -> None:
        bench.say(f"{figure.key}: {figure.text(figure.figure())}")
        self.figures.append(figure)

    def note(self, what: str, report: Json) -> Json:
        self.raw.append({"what": what, "report": report})
        return report

    def turns(self, sides: Sequence[T]) -> Iterable[T]:
        return bench.alternate(sides, self.pairs)


def build_folder(text: str) -> str:
    """The argument of --baseline."""
    if not Path(text, "cairnd").is_file():
        raise argparse.ArgumentTypeError(f"{text} is not a folder with a cairnd")
    return text


def positive(text: str) -> int:
    if int(text) < 1:
        raise argparse.ArgumentTypeError("must be at least 1")
    return int(text)


class Parser(argparse.ArgumentParser):
    """The options of `./dev bench NAME`. The caller adds --baseline, whose meaning differs."""

    def __init__(self, name: str, description: str, rows: Iterable[str], pairs: int, seconds: int) -> None:
        super().__init__(prog="./dev bench " + name, description=description,
                         formatter_class=argparse.RawDescriptionHelpFormatter)
        self.rows, self.pairs, self.seconds = list(rows), pairs, seconds
        self.add_argument("rows", nargs="*", metavar="ROW", help="the rows to measure (default: all)")
        self.add_argument("--bin", required=True, help="the folder of the programs")
        self.add_argument("--out", required=True, type=Path)
        self.add_argument("--short", action="store_true", help="run a smoke test, whose figures mean nothing")
        self.add_argument("--pairs", type=positive, metavar="N", help=f"the number of pairs (default: {pairs})")
        self.add_argument("--seconds", type=positive, metavar="S",
                          help=f"the length of one measurement (default: {seconds})")

    def parse(self) -> tuple[list[str], Json]:
        """Returns the chosen rows in their declared order, and the other options as the fields of a Run."""
        given = vars(self.parse_intermixed_args())
        chosen = given.pop("rows") or self.rows
        for name in chosen:
            if name not in self.rows:
                self.error(f"unknown row {name}; choose from {', '.join(self.rows)}")
        given["out"] = given["out"].resolve()
        given["pairs"] = given["pairs"] or (1 if given["short"] else self.pairs)
        given["seconds"] = given["seconds"] or (1 if given["short"] else self.seconds)
        return [name for name in self.rows if name in chosen], given


def measure_and_report(name: str, run: Run, parts: Sequence[tuple[str, Callable[[], None]]], **more: object) -> int:
    """Writes NAME-table.md, and NAME-results.json with `more`. Returns the exit code."""
    run.out.mkdir(parents=True, exist_ok=True)
    about, began = bench.machine(), time.monotonic()
    failed = bench.measure_all(parts)
    seconds, results = round(time.monotonic() - began), run.out / f"{name}-results.json"
    results.write_text(json.dumps({"short": run.short, "machine": about, "seconds": seconds, "failed": failed, **more,
                                   "rows": [figure.to_json() for figure in run.figures], "raw": run.raw}, indent=1),
                       encoding="utf-8")
    tables = [[HEADINGS, *(figure.cells() for figure in run.figures)], *run.tables] if run.figures else []
    (run.out / f"{name}-table.md").write_text("\n".join(
        bench.with_bars(lines, ["---"] + ["--:"] * len(lines[0])) + "\n" for lines in tables), encoding="utf-8")
    print(f"\n{about['cpus']} x {about['model']}, Linux {about['kernel']}, load {about['load_before']:.1f} before; "
          f"medians of {run.pairs}; {seconds} s",
          *(bench.in_columns(lines, range(1, len(lines[0]))) for lines in tables),
          "\n".join([*run.notes, *(f"FAILED: {part}" for part in failed), f"Full results: {results}"]), sep="\n\n")
    return 1 if failed or bench.misses_bound(run.figures, run.short) else 0
