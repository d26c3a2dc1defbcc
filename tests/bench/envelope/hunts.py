"""The cost of hunts: 64 of them with a million players, idle and with claims in one; and the memory of an empty one."""

from concurrent.futures import ThreadPoolExecutor, wait

import bench
from envelope.boards import agreed_board
from envelope.fleet import Fleet
from envelope.meter import idle_cost, offer
from envelope.players import hunt_names, line_hunt, populate
from envelope.run import Run, require

STALL = "cairn_tick_cpu_max_seconds"
STALL_WINDOW_S = 15  # how far back that gauge looks


def longest_stall_ms(fleet: Fleet, rate: int, seconds: int) -> float:
    """While the first hunt gets claims, and until their last board."""
    def play() -> None:
        offer(fleet.live, rate, seconds)
        agreed_board(fleet)

    stalls = []
    with ThreadPoolExecutor(1) as thread:
        playing, is_over = thread.submit(play), False
        while not is_over:
            is_over = bool(wait([playing], timeout=STALL_WINDOW_S / 2).done)
            stalls += [node.metrics().get(STALL) for node in fleet.live]
        playing.result()
    require(None not in stalls, f"the nodes do not export {STALL}")
    return 1000 * max(stalls)


def many(run: Run) -> None:
    count, each, rate = run.size((8, 1500, 50), (64, 15625, 200))
    with Fleet(run, players_max=2 * count * each) as fleet:
        fleet.grow(3)
        scores = populate(fleet, [line_hunt(name, 1024) for name in hunt_names(count)], each)
        require(all(len(set(earned)) > 0.95 * each for earned in scores), "too few scores are distinct")
        require(all(node.metric("cairn_players") == count * each for node in fleet.live), "a node lacks players")
        fleet.wait_balanced()
        before = agreed_board(fleet)  # of an epoch without claims
        idle = idle_cost(fleet, max(3, STALL_WINDOW_S // run.epoch_s))  # so that the gauge forgets the loading
        run.figure(f"idle node, {count} hunts, {bench.number(count * each, 0)} players: CPU", max(idle.percent),
                   "% of a core", 2, digits=1)
        run.figure("  sent to peers", max(idle.sent_per_s) / 1000, "kB/s", 100)
        run.figure("  elections", idle.elections, at_most=0)
        stall_ms = longest_stall_ms(fleet, rate, 2 * run.epoch_s)
        require(agreed_board(fleet, since=0)["players"] > before["players"], "the claims did not reach the board")
        run.figure(f"  with {rate} claims/s in one hunt: longest stall", stall_ms, "ms of CPU", 20, digits=1)


def memory(run: Run) -> None:
    ranges, count = run.size((32, 2), (256, 8))
    with Fleet(run, ranges=ranges, epoch_ms=1000) as fleet:
        fleet.grow(1)
        started = fleet.epoch()
        fleet.wait("the first boards", lambda: fleet.epoch() > started + 1)
        before_mb = fleet.first.memory_mb("VmRSS")
        names = hunt_names(count)
        fleet.put_hunts([line_hunt(name, 1024) for name in names])
        agreed_board(fleet, names[-1])
        run.figure(f"a hunt of 1024 treasures without players, {ranges} ranges",
                   (fleet.first.memory_mb("VmRSS") - before_mb) / count, "MB", 10, digits=1)
