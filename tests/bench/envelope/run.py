"""One run of the benchmark: its folders, its size and the figures so far."""

from dataclasses import dataclass, field
from pathlib import Path
from typing import TypeVar

import bench
from bench.rows import Row
from harness import Failure

T = TypeVar("T")


@dataclass
class Run:
    bin: str
    out: Path
    short: bool
    rows: list[Row] = field(default_factory=list)
    data: Path | None = None  # for the nodes' directories, instead of `out`

    @property
    def logs(self) -> Path:
        return self.out / "envelope-logs"

    @property
    def epoch_s(self) -> int:
        """The full form has the default epoch."""
        return self.size(1, 10)

    def size(self, short: T, full: T) -> T:
        return short if self.short else full

    def figure(self, title: str, value: float, unit: str = "", at_most: float | None = None, digits: int = 0) -> None:
        row = Row(title.strip(), title, unit, None if at_most is None else ("<=", at_most), digits=digits)
        row.values.append(value)
        bench.say(f"  {row.key}: {bench.cells(row)[1]}")
        self.rows.append(row)

    def fail(self, name: str) -> None:
        row = Row(name, name, "")
        row.missing = "FAILED"
        self.rows.append(row)


def require(holds: object, problem: str) -> None:
    """For a wrong result, and for a measurement that was not what its row says."""
    if not holds:
        raise Failure(problem)
