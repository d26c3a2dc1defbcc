"""Figures from paired runs, and their table."""

import operator
import statistics
from collections.abc import Sequence
from typing import Any

import bench
from bench.rows import Row

Table = list[list[str]]


class Figure(Row):
    """The median ratio of pairs (baseline, measured), which are in `unit`. target: as a Row's bound."""

    compare = staticmethod(operator.truediv)

    def __init__(self, title: str, unit: str, pairs: Sequence[tuple[float, float]],
                 target: tuple[str, float] | None = None, aim: float | None = None, digits: int = 1) -> None:
        super().__init__(title.strip(), title, unit, target, digits=digits)
        self.pairs, self.aim = pairs, aim
        self.values = [self.compare(measured, baseline) for baseline, measured in pairs]

    def text(self, value: float) -> str:
        return f"{value:.3g}"

    def verdict(self) -> str:
        if not self.holds():
            return "" if self.bound is None else "MISSED"
        reaches = operator.ge if self.bound[0] == ">=" else operator.le
        return "meets the aim" if self.aim is not None and reaches(self.figure(), self.aim) else "holds"

    def cells(self) -> list[str]:
        sides = [f"{bench.number(statistics.median(side), self.digits)} {self.unit}" for side in zip(*self.pairs)]
        target = "" if self.bound is None else f"{'≥' if self.bound[0] == '>=' else '≤'} {self.text(self.bound[1])}"
        return [self.title, *sides, self.text(self.figure()),
                f"{self.text(min(self.values))} to {self.text(max(self.values))}", target,
                "" if self.aim is None else self.text(self.aim), self.verdict()]

    def to_json(self) -> dict[str, Any]:
        return {**super().to_json(), "pairs": self.pairs, "aim": self.aim}


class Difference(Figure):
    """The median difference instead."""

    compare = staticmethod(operator.sub)

    def text(self, value: float) -> str:
        return f"{value:+.{self.digits}f} {self.unit}"


def table(figures: Sequence[Figure]) -> Table:
    return [["figure", "baseline", "measured", "ratio", "span", "target", "aim", ""],
            *(figure.cells() for figure in figures)]
