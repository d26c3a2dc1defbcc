"""A rising load: further players who arrive during the first half of a run, and play to its end."""

import threading
import time
from collections.abc import Callable
from pathlib import Path
from typing import Any

from play.load import Load
from stage.server import Server

SEEDS_APART = 1 << 44  # so that no wave has the players of another, or of a prelude


class Waves:
    """`options` are cairn-load's for the first wave, which the caller runs. Each later wave uses the nodes that are
    ready when it arrives, as a load balancer would."""

    def __init__(self, program: Path, folder: Path, running: Callable[[], list[Server]], options: dict[str, int | str],
                 count: int) -> None:
        self.program, self.folder, self.running, self.options, self.count = program, folder, running, options, count
        self.cancelled = threading.Event()

    def run(self) -> list[dict[str, Any]]:
        """Returns a line for each action, once all waves have ended."""
        began, seconds = time.monotonic(), int(self.options["seconds"])
        loads: list[Load] = []
        try:
            for number in range(1, self.count):
                at_s = seconds * number // (2 * self.count - 2)
                if self.cancelled.wait(began + at_s - time.monotonic()):
                    return []
                ready = [server for server in self.running() if server.page("/readyz") is not None]
                options = dict(self.options, seed=int(self.options["seed"]) + number * SEEDS_APART,
                               seconds=seconds - at_s)
                loads.append(Load(self.program, self.folder, ready or self.running(), options, ["--no-resume"],
                                  f"wave-{number + 1}"))
            while any(load.runs for load in loads):
                if self.cancelled.wait(0.1):
                    return []
            return [line for load in loads for line in load.end()]
        finally:
            for load in loads:
                load.close()
