"""Zones that are far apart: failover, and the latency of claims with a preferred zone."""

import signal
import statistics
import time
from collections.abc import Iterator
from contextlib import ExitStack, contextmanager
from typing import Any

from bench.envelope.boards import agreed_board
from bench.envelope.fleet import Fleet, Json
from bench.envelope.links import Links, RoundTrips
from bench.envelope.meter import Claims
from bench.envelope.players import line_hunt
from bench.envelope.run import Run, require
from bench.running import answered_again_ms, read_record

ZONES = "abc"


def equidistant(round_trip_ms: int) -> RoundTrips:
    return dict.fromkeys(("ab", "ac", "bc"), round_trip_ms)


@contextmanager
def three_zones(run: Run, size: int, round_trips: RoundTrips, **cluster: Any) -> Iterator[Fleet]:
    """A balanced cluster that is configured for these distances. They apply from fleet.links.delay() on."""
    with Links() as links, Fleet(run, ZONES, links, round_trip_ms=max(round_trips.values()), **cluster) as fleet:
        fleet.grow(size)
        yield fleet


def latencies_ms(record: list[Json]) -> list[float]:
    return [(claim["returned_us"] - claim["invoked_us"]) / 1000 for claim in record if "result" in claim]


def failover_s(run: Run, round_trip_ms: int, fault: signal.Signals) -> float:
    """From the fault until each range that the node led has answered a new claim."""
    round_trips = equidistant(round_trip_ms)
    with three_zones(run, 3, round_trips, epoch_ms=2000, ranges=run.size(8, 64)) as fleet:
        fleet.put_hunts([line_hunt()])
        fleet.links.delay(round_trips)
        *others, victim = fleet.nodes
        record = f"{fleet.first.folder}/claims"
        with Claims(others, run.size(50, 200), connections=1000, record=record) as claims:
            agreed_board(fleet, since=fleet.epoch() + 1)
            led = [number for number, leader in fleet.leaders().items() if leader is victim]
            require(led, f"{victim.name} leads no range")
            failed_at = time.time()
            fleet.lose([victim], fault)
            agreed_board(fleet, since=fleet.epoch() + 1, seconds=60)
            agreed_board(fleet)
            claims.stop()
        answers = read_record(record)
        require(min(latencies_ms(answers)) >= round_trip_ms, "a claim was quicker than the links allow")
        return max(answered_again_ms(answers, failed_at, led)) / 1000


def failover(run: Run) -> None:
    round_trip_ms = 400
    run.figure(f"failover at a round trip of {round_trip_ms} ms, after kill -9",
               failover_s(run, round_trip_ms, signal.SIGKILL), "s", 5, digits=1)
    if not run.short:
        run.figure("  after a node goes silent", failover_s(run, round_trip_ms, signal.SIGSTOP), "s", 5, digits=1)


def preferred_zone(run: Run) -> None:
    round_trips = {"ab": 40, "ac": 80, "bc": 150}
    size, seconds = run.size((3, 2), (6, 15))
    with three_zones(run, size, round_trips, epoch_ms=2000, preferred_zone="a") as fleet, ExitStack() as stack:
        fleet.put_hunts([line_hunt()])
        fleet.links.delay(round_trips)
        agreed_board(fleet)
        records = {zone: f"{fleet.first.folder}/claims-{zone}" for zone in ZONES}
        for claims in [stack.enter_context(Claims(fleet.in_zone(zone), 50, seconds, connections=64, record=record))
                       for zone, record in records.items()]:
            claims.finish()
        require({leader.zone for leader in fleet.leaders().values()} == {"a"}, "a leader is outside the preferred zone")
        took_ms = {zone: latencies_ms(read_record(record)) for zone, record in records.items()}
    require(min(took_ms["a"]) >= round_trips["ab"], "a claim was quicker than the links allow")
    run.figure("mean claim latency in the preferred zone (40, 80, 150 ms)", statistics.mean(took_ms["a"]), "ms", 65, 1)
    for zone in "bc":
        run.figure(f"  in the zone {round_trips['a' + zone]} ms from it", statistics.mean(took_ms[zone]), "ms")
