"""The cost of hunts: 64 of them with a million players, idle and with claims in one; the memory of an empty one; and
publishing and resuming a large one."""

import random
import time
from concurrent.futures import ThreadPoolExecutor, wait

import bench
from asking import ask
from bench.envelope.boards import agreed_board
from bench.envelope.fleet import Fleet
from bench.envelope.meter import Claims, idle_cost, offer
from bench.envelope.players import hunt_names, line_hunt, populate
from bench.envelope.run import Run, require

STALL = "cairn_tick_cpu_max_seconds"
LOGGED = "cairn_log_written_bytes_total"
HINT_BYTES = 500
RESUME_BYTES_MAX = 1000  # per range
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
                   "% of a core", 4, digits=1)
        run.figure("  sent to peers", max(idle.sent_per_s) / 1000, "kB/s", 100)
        run.figure("  elections", idle.elections, at_most=0)
        stall_ms = longest_stall_ms(fleet, rate, 2 * run.epoch_s)
        require(agreed_board(fleet, since=0)["players"] > before["players"], "the claims did not reach the board")
        run.figure(f"  with {rate} claims/s in one hunt: longest stall", stall_ms, "ms of CPU", 40, digits=1)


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


def resume_bytes(fleet: Fleet, hunt: str) -> float:
    """What the node that writes most adds to its log until the hunt has resumed, the epochs' own records included."""
    path = f"/v1/hunts/{hunt}/pause"
    fleet.put(path, {})
    before = [node.metric(LOGGED) for node in fleet.live]
    answer = ask(fleet.first.http, "DELETE", path, token=fleet.first.token, wait_s=30)
    require(answer is not None and answer.status == 200 and not answer.value["missing_ranges"],
            f"the hunt was not resumed in all ranges: {answer}")
    fleet.wait("the hunt to resume", lambda: fleet.epoch() >= int(answer.value["active_from_epoch"]))
    return max(node.metric(LOGGED) - bytes_before for node, bytes_before in zip(fleet.live, before))


def publish(run: Run) -> None:
    """Each of three nodes holds every range. The hints are random, so that they do not compress to nothing."""
    ranges, treasures, rate = run.size((32, 100, 50), (256, 1000, 200))
    large, chance = line_hunt("large", treasures), random.Random(0)
    for treasure in large["treasures"]:
        treasure["hint"] = chance.randbytes(HINT_BYTES // 2).hex()
    with Fleet(run, ranges=ranges) as fleet:
        fleet.grow(3)
        fleet.put_hunts([line_hunt()])
        with Claims(fleet.live, rate) as claims:
            fleet.wait("the first claims", lambda: fleet.first.metric("cairn_players") > 0)
            terms, began = fleet.terms(), time.monotonic()
            fleet.put(f"/v1/hunts/{large['hunt']}", large)
            took_s = time.monotonic() - began
            agreed_board(fleet, large["hunt"], fleet.epoch() + 1)
            report = claims.stop()
        failed = report["retries"] + report["refused"]
        run.figure(f"publishing {treasures * HINT_BYTES // 1000} kB to {ranges} ranges", took_s, "s", digits=1)
        run.figure(f"  claims of another hunt that failed, of {report['claims']}", failed, at_most=0)
        run.figure("  their highest latency", report["max_ms"], "ms")
        run.figure("  elections", fleet.terms() - terms)
        logged = resume_bytes(fleet, large["hunt"]) / ranges
        run.figure("  resuming it: log per range", logged, "bytes", RESUME_BYTES_MAX)
        require(failed == 0, f"{failed} attempts to claim failed: {report.get('trouble')}")
        # A slow short run has many epochs, but they still log far less than the definition.
        require(logged < run.size(5, 1) * RESUME_BYTES_MAX, f"resuming logged {logged:.0f} bytes per range")
