"""The settings and the nodes of a run."""

from dataclasses import dataclass
from typing import Any

from bench import paired, shares
from bench.node import BenchNode
from bench.paired import Json
from harness import Failure

CONNECTIONS = 256  # per node
EPOCH_MS = 1000


@dataclass(kw_only=True)
class Run(paired.Run):
    cpus: int
    shares: bool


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
