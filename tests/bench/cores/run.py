"""One run of the benchmark: its settings, its nodes and its results so far."""

from collections.abc import Iterator, Sequence
from dataclasses import dataclass, field
from pathlib import Path
from typing import Any, TypeVar

import bench
from bench import shares
from bench.cores.figures import Figure, Table
from bench.node import BenchNode
from harness import Failure

T = TypeVar("T")
Json = dict[str, Any]

CONNECTIONS = 256  # per node
EPOCH_MS = 1000


@dataclass
class Run:
    bin: str
    out: Path
    short: bool
    pairs: int
    cpus: int
    shares: bool
    baseline: str | None
    figures: list[Figure] = field(default_factory=list)
    tables: list[Table] = field(default_factory=list)  # printed after the figures
    notes: list[str] = field(default_factory=list)
    raw: list[Json] = field(default_factory=list)

    @property
    def seconds(self) -> int:
        """Of one measurement."""
        return self.size(1, 2)

    def size(self, short: T, full: T) -> T:
        return short if self.short else full

    def add(self, figure: Figure) -> None:
        bench.say(f"{figure.key}: {figure.text(figure.figure())}")
        self.figures.append(figure)

    def note(self, what: str, report: Json) -> Json:
        self.raw.append({"what": what, "report": report})
        return report

    def turns(self, sides: Sequence[T]) -> Iterator[T]:
        """Every side once per pair, in alternating order, so that a drift in speed favours none."""
        for pair in range(self.pairs):
            yield from reversed(sides) if pair % 2 else sides


class ThreadedNode(BenchNode):
    """A node with a fixed number of workers. settings: as for --set."""

    def __init__(self, *arguments: Any, workers: int, settings: Json | None = None, **options: Any) -> None:
        super().__init__(*arguments, **options)
        self.workers = workers
        self.settings = {"http.threads": workers, **(settings or {})}

    @property
    def core_thread(self) -> int:
        return int(self.process.pid)

    def worker_threads(self) -> list[int]:
        threads = shares.threads_named(self.process.pid, r"cairn-http-\d+")
        if len(threads) != self.workers:
            raise Failure(f"{self.name} has {len(threads)} threads named cairn-http-N, instead of {self.workers}")
        return threads

    def handoffs(self) -> float:
        return float(self.metrics()["cairn_http_handoffs_total"]) if self.workers else 0.0
