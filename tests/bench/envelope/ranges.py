"""The cost of many ranges: CPU time per claim, throughput, and the time to rebalance."""

import statistics
import time

from bench.envelope.boards import agreed_board, require_scores
from bench.envelope.fleet import Fleet
from bench.envelope.meter import cost_of, idle_cost, offer
from bench.envelope.players import line_hunt, populate
from bench.envelope.run import Run


def cpu_per_claim(run: Run, ranges: int, rate: int) -> tuple[float, int]:
    """Returns the CPU time above idle in us, on three nodes together, and the number of elections."""
    with Fleet(run, ranges=ranges) as fleet:
        fleet.grow(3)
        fleet.put_hunts([line_hunt()])
        idle = idle_cost(fleet, 1)
        busy = cost_of(fleet, lambda: offer(fleet.live, rate, 2 * run.epoch_s, players=20000, connections=512))
        agreed_board(fleet)
    cpu_us = 1e6 * busy.cpu_above_s(idle) / busy.result["acknowledged"]
    run.figure(f"CPU above idle per claim at {rate} claims/s, {ranges} ranges", cpu_us, "us")
    return cpu_us, idle.elections + busy.elections


def cost(run: Run) -> None:
    ranges, rate = run.size((128, 200), (1024, 2000))
    few_us, _ = cpu_per_claim(run, 16, rate)
    many_us, elections = cpu_per_claim(run, ranges, rate)
    run.figure("  ratio", many_us / few_us, at_most=1.5, digits=2)
    run.figure("  elections", elections, at_most=0)


def throughput(run: Run) -> None:
    """Two clusters take turns under a closed loop, so that noise affects both alike."""
    pairs, seconds = run.size((1, 1), (5, 3))
    loads = {"single claims": {"connections": 96, "players": 20000},
             "batches of 100": {"connections": 12, "batch": 100, "players": 100000, "format": "protobuf+lz4"}}
    with Fleet(run, ranges=16) as few, Fleet(run, ranges=64) as many:
        many.places = many.places[3:]  # the first addresses are the other cluster's
        for fleet in (few, many):
            fleet.grow(3)
            fleet.put_hunts([line_hunt()])
        for name, options in loads.items():
            ratios = []
            for pair in range(pairs):
                rates = {fleet: offer(fleet.live, 0, seconds, **options)["rate"]
                         for fleet in ((few, many) if pair % 2 == 0 else (many, few))}
                ratios.append(rates[many] / rates[few])
            run.figure(f"throughput of {name}: ratio of 64 ranges to 16", statistics.median(ratios), digits=2)


def grow(run: Run) -> None:
    ranges, size = run.size((32, 5), (256, 9))
    with Fleet(run, ranges=ranges, epoch_ms=2000) as fleet:
        fleet.grow(3)
        (scores,) = populate(fleet, [line_hunt()], 1000)
        began = time.monotonic()
        fleet.grow(size)
        took_s = time.monotonic() - began
        require_scores(agreed_board(fleet), scores)
    run.figure(f"3 to {size} nodes, {ranges} nearly empty ranges, until balanced", took_s, "s", 20, digits=1)
