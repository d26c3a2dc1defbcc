"""The reader of chaos/availability.tsv: what a node serves during each kind of outage."""

from dataclasses import dataclass
from pathlib import Path

PATH = Path(__file__).resolve().parents[1] / "availability.tsv"
GRACE_US = 5000000  # the table holds from this long after a fault begins


@dataclass(frozen=True)
class Cell:
    expectation: str
    wording: str


def read(path: Path = PATH) -> dict[str, dict[str, Cell]]:
    """By operation, then by fault or "title", in the order of the file."""
    table: dict[str, dict[str, Cell]] = {}
    for line in path.read_text(encoding="utf-8").splitlines():
        if line and not line.startswith("#"):
            operation, fault, expectation, wording = line.split("\t")
            table.setdefault(operation, {})[fault] = Cell(expectation, wording)
    return table
