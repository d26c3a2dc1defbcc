"""The figures of docs/sizing.md. They come from a single node, which holds all ranges, as each of three does."""

import time
from pathlib import Path

import bench
from bench.envelope.boards import agreed_board, require_scores
from bench.envelope.fleet import Fleet
from bench.envelope.players import line_hunt, populate
from bench.envelope.run import Run

FULL = ((1000, 10), (100000, 10), (5000000, 2))  # players, and finds of each
SHORT = ((1000, 5),)


def disk_mb(folder: Path) -> float:
    return sum(512 * path.stat().st_blocks for path in folder.rglob("*")) / 1e6


def measure_one(run: Run, players: int, finds: int) -> None:
    with Fleet(run, players_max=max(1000000, 2 * players)) as fleet:
        fleet.grow(1)
        node = fleet.first
        (scores,) = populate(fleet, [line_hunt(treasures=100)], players, finds)
        run.figure(f"{bench.number(players, 0)} players with {finds} finds each: peak memory",
                   node.memory_mb("VmHWM"), "MB")
        fleet.lose([node])
        node.process.wait()
        run.figure("  disk", disk_mb(Path(node.folder, "data")), "MB")
        began = time.monotonic()
        fleet.start([node])
        run.figure("  ready after kill -9", time.monotonic() - began, "s", digits=1)
        require_scores(agreed_board(fleet), scores)


def measure(run: Run) -> None:
    for players, finds in run.size(SHORT, FULL):
        measure_one(run, players, finds)
