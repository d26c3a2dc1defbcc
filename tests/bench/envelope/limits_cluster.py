"""Clusters at the manual's upper limits. These check results; their figures have no targets."""

import base64
import secrets
import signal
import tempfile
from pathlib import Path

from bench.envelope.boards import agreed_board, require_scores
from bench.envelope.fleet import Fleet
from bench.envelope.meter import idle_cost
from bench.envelope.players import hunt_names, line_hunt, populate
from bench.envelope.regions import failover_s
from bench.envelope.run import Run


def report_idle(run: Run, fleet: Fleet, title: str) -> None:
    idle = idle_cost(fleet, 1)
    run.figure(f"{title}: memory of a node", max(node.memory_mb("VmRSS") for node in fleet.live), "MB")
    run.figure("  CPU when idle", max(idle.percent), "% of a core", digits=1)


def hunts_and_ranges(run: Run) -> None:
    """Nearly every range has players of every hunt, and one hunt has 1024 treasures. A node is killed, and restarts."""
    count, ranges = run.size((4, 64), (64, 1024))
    hunts = [line_hunt(name, 30 if number else 1024) for number, name in enumerate(hunt_names(count))]
    with Fleet(run, ranges=ranges) as fleet:
        fleet.grow(3)
        scores = populate(fleet, hunts, 3 * ranges)
        fleet.lose(fleet.nodes[-1:])
        agreed_board(fleet)
        fleet.start(fleet.nodes[-1:])
        fleet.wait_balanced()
        require_scores(agreed_board(fleet), scores[0])
        report_idle(run, fleet, f"{count} hunts, {ranges} ranges")


def replicas(run: Run) -> None:
    """With the shortest epoch. The largest minority is killed."""
    size, players = run.size((5, 500), (7, 20000))
    with Fleet(run, replicas=size, ranges=run.size(5, 16), epoch_ms=100) as fleet:
        fleet.grow(size)
        before, after = (line_hunt(name) for name in hunt_names(2))
        (scores,) = populate(fleet, [before], players)
        fleet.lose(fleet.nodes[:size // 2])
        populate(fleet, [after], players)
        require_scores(agreed_board(fleet), scores)
    run.figure(f"{size} replicas, epochs of 100 ms: nodes lost without harm", size // 2)


def round_trip(run: Run) -> None:
    run.figure("failover at a round trip of 500 ms, after a node goes silent", failover_s(run, 500, signal.SIGSTOP),
               "s", digits=1)


def nodes(run: Run) -> None:
    """All start at once with `expect` and every address in `join`, and with the most keys and trusted proxies."""
    size, ranges = run.size((4, 16), (64, 64))
    with tempfile.TemporaryDirectory(dir=run.out) as folder, Fleet(run, ranges=ranges) as fleet:
        keys = [Path(folder, f"key-{number}") for number in range(8)]
        for key in keys:
            key.touch(0o600)
            key.write_bytes(base64.b64encode(secrets.token_bytes(32)) + b"\n")
        members = [fleet.new_member(expect=size, join=[place.peer for place in fleet.places[:size]])
                   for _ in range(size)]
        for node in members:
            node.settings |= {"peer.keys": keys, "http.trusted_proxies": [f"127.0.{net}.0/24" for net in range(1, 65)]}
        fleet.start(members)
        fleet.wait_balanced()
        populate(fleet, [line_hunt()], 20 * ranges)
        report_idle(run, fleet, f"{size} nodes, {ranges} ranges")
