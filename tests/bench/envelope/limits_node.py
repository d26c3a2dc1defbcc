"""A node whose `limits` section has the largest values, used as far as this machine allows."""

import asyncio
import signal
import time
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from contextlib import ExitStack, closing, contextmanager

from bench.envelope.boards import agreed_board
from bench.envelope.fleet import Fleet, Member
from bench.envelope.players import ACTIONS_PER_REQUEST, claim_text, line_hunt, submit
from bench.envelope.run import Run, require
from bench.guarded import X
from bench.node import HUNT
from crowd.link import Link, ask_once, bearer, request
from crowd.player import stream

BODY_BYTES = 64 << 20
HEADER_BYTES = 65000
LARGEST = {"limits.body_bytes": BODY_BYTES, "limits.header_bytes": HEADER_BYTES, "limits.connections": 1000000,
           "limits.waiting_actions": 1000000, "disk.snapshot_bytes": 1 << 30}
ADDRESSES = 250
HELD_S = 3  # how long a node holds claims without a leader
OWN_CONNECTIONS = 10  # left free for the benchmark's other requests


@contextmanager
def largest(run: Run, size: int = 1, readers: int = 1000000) -> Iterator[Fleet]:
    settings = {**LARGEST, "limits.readers": readers}
    with Fleet(run, settings=settings, epoch_ms=1000, players_max=100000000, replace_after_ms=86400000) as fleet:
        fleet.grow(size)
        fleet.put_hunts([{**line_hunt(), "public": ["finds"]}])
        yield fleet


def request_sizes(run: Run) -> None:
    with largest(run) as fleet:
        def status(body_bytes: int, header_bytes: int) -> int:
            body = f'{{"claims":[{claim_text(0, 1, 0)}]}}'.encode().ljust(body_bytes)
            target, headers = f"/v1/hunts/{HUNT}/claims", {"X-Padding": "", **bearer(fleet.first.token)}
            headers["X-Padding"] = "x" * (header_bytes + len(body) - len(request("POST", target, body, headers)))
            return asyncio.run(ask_once(fleet.first.path(X), request("POST", target, body, headers))).status

        statuses = [status(BODY_BYTES, HEADER_BYTES), status(BODY_BYTES + 1, 1000), status(1000, HEADER_BYTES + 1)]
    require(statuses == [200, 413, 431], f"requests at and above the limits got {statuses}")
    run.figure(f"largest claim, with {HEADER_BYTES} bytes of headers", BODY_BYTES >> 20, "MiB")


async def open_all(stack: ExitStack, node: Member, count: int, data: bytes) -> list[Link]:
    links = []
    for number in range(count):
        link = stack.enter_context(closing(Link(node.path(X).neighbour(number % ADDRESSES))))
        await link.connect()
        require((response := await link.exchange(data)).status == 200, f"connection {number} got {response.label}")
        links.append(link)
    return links


def connections(run: Run) -> None:
    """The node lowers its limit to what its descriptors allow."""
    with largest(run, readers=0) as fleet, ExitStack() as stack:
        node = fleet.first
        count = min(run.size(300, 50000), int(node.metric("cairn_http_connections_limit")) - OWN_CONNECTIONS)
        asyncio.run(open_all(stack, node, count, request("GET", f"/v1/hunts/{HUNT}/info")))
        require(node.metric("cairn_http_connections") > count, "connections were closed")
    run.figure("open connections", count)


async def follow_one_find(fleet: Fleet, count: int) -> None:
    with ExitStack() as stack:
        streams = await open_all(stack, fleet.first, count, stream(HUNT))
        submit(fleet, fleet.first, HUNT, [claim_text(0, 1, 0)])
        for link in streams:
            await asyncio.wait_for(link.receive_until(b'"t0"'), 60)


def readers(run: Run) -> None:
    """Readers get a quarter of scarce descriptors, and an eighth of those is reserved for back ends."""
    with largest(run) as fleet:
        count = min(run.size(300, 50000), int(fleet.first.metric("cairn_descriptors_max")) // 5)
        asyncio.run(follow_one_find(fleet, count))
    run.figure("event streams that all get a find", count)


def waiting_actions(run: Run) -> None:
    """Claims pile up at a node while the other two are stopped, and are all judged afterwards."""
    actions, most = run.size(5000, 100000), 0.0
    with largest(run, 3) as fleet, ThreadPoolExecutor(actions // ACTIONS_PER_REQUEST) as senders:
        node, *others = fleet.nodes
        requests = [[claim_text(begin + one, 1, 0) for one in range(ACTIONS_PER_REQUEST)]
                    for begin in range(0, actions, ACTIONS_PER_REQUEST)]
        for other in others:
            other.process.send_signal(signal.SIGSTOP)
        responses = senders.map(lambda claims: submit(fleet, node, HUNT, claims), requests)
        until = time.monotonic() + HELD_S
        while most < actions and time.monotonic() < until:
            most = max(most, node.metric("cairn_actions_waiting"))
            time.sleep(0.1)
        for other in others:
            other.process.send_signal(signal.SIGCONT)
        require(sum(text.count('"found"') for text in responses) == actions, "not every claim found its treasure")
        require(agreed_board(fleet)["players"] == actions, "the board lacks players")
    run.figure(f"most actions in flight, of {actions} sent at once", most)
