"""The longest timeouts that the manual allows, waited for side by side. The full form takes half an hour, because a
hunt becomes active within two epochs of ten minutes, and has a board after another."""

import asyncio
import signal
import time
from concurrent.futures import ThreadPoolExecutor

from bench.envelope.fleet import Fleet, Member
from bench.envelope.players import line_hunt, populate
from bench.envelope.run import Run, require
from bench.guarded import X
from bench.node import HUNT
from crowd.link import ask_once, bearer, request


def require_duration(what: str, began: float, planned_ms: int) -> None:
    took_ms = 1000 * (time.monotonic() - began)
    require(took_ms > 0.99 * planned_ms, f"{what} ended after {took_ms:.0f} ms instead of {planned_ms}")


def wait_out(node: Member, what: str, data: bytes, planned_ms: int, status: int) -> None:
    began = time.monotonic()
    response = asyncio.run(ask_once(node.path(X), data, planned_ms / 1000 + 60))
    require(response.status == status, f"{what} got {response.label}")
    require_duration(what, began, planned_ms)


def shut_down(fleet: Fleet, node: Member, delay_ms: int) -> None:
    began = time.monotonic()
    fleet.lose([node], signal.SIGTERM)
    fleet.wait("the node to exit", lambda: node.process.poll() is not None)
    require(node.process.returncode == 0, f"the node exited with code {node.process.returncode}")
    require_duration("the shutdown delay", began, delay_ms)


def measure(run: Run) -> None:
    longest_ms, poll_ms = run.size((1500, 500), (600000, 60000))
    settings = {"limits.request_ms": longest_ms, "http.shutdown_delay_ms": longest_ms}
    with Fleet(run, settings=settings, epoch_ms=longest_ms) as fleet, ThreadPoolExecutor() as threads:
        fleet.grow(3)
        node = fleet.first
        unfinished = request("POST", "/hunt", b"{", {"Content-Length": "2"})
        slow = threads.submit(wait_out, node, "an unfinished request", unfinished, longest_ms, 408)
        fleet.put_hunts([line_hunt()])
        poll = request("GET", f"/v1/hunts/{HUNT}/events?cursor=latest&wait_ms={poll_ms}", headers=bearer(node.token))
        wait_out(node, "a long poll", poll, poll_ms, 200)
        leaving = threads.submit(shut_down, fleet, fleet.nodes[-1], longest_ms)
        populate(fleet, [line_hunt()], 1000)
        slow.result()
        leaving.result()
    run.figure("epoch_ms, request_ms and shutdown_delay_ms", longest_ms, "ms")
    run.figure("wait_ms of a long poll", poll_ms, "ms")
