"""A noisy neighbour, beside an honest hunt whose requests judge/containment.py checks."""

import asyncio
import itertools
import os
import secrets
import threading
from collections import Counter
from collections.abc import Callable
from contextlib import ExitStack
from functools import partial
from typing import Any

from clock import now_us
from crowd import player
from crowd.link import Path, Response, ask_once, bearer, request
from crowd.neighbour import GROUPS, ORGANISER, Group, Noise, PaddedNames
from crowd.process import Background
from crowd.tenant import (ACTIONS, CODE, EMOJI, Json, Tenant, actions, coded_treasures, definition, label_of,
                          new_picture, numbered, outcomes_of)
from faults.fault import Fault
from host import Failure, wait_until
from judge.containment import ORGANISER_REACHED, REACHED, ROUNDS, unreached
from scenario import Step
from stage.cluster import Cluster
from stage.node import Node

OVERTIME_S = 60  # the fault may last this much longer, until the bounds are reached
PAUSE_S = 1.0  # between honest rounds, which keeps them within an organiser's rate of changes
HONEST_QUOTA = 1000
TIMEOUT_S = 15.0
# A draft and a back end's batch that are too large to be parsed on the event loop.
DRAFT_TREASURES = 400
BATCH_PLAYERS = 25


def cpu_ms(node: Node, with_core: bool) -> float:
    """The CPU time so far of the threads that parse large bodies, and perhaps of the core thread."""
    assert node.process is not None
    core = str(node.process.pid)
    threads = [one for one in os.listdir(f"/proc/{core}/task")
               if (with_core and one == core) or node.read_proc(f"task/{one}/comm") == "cairn-reader\n"]
    return sum(int((node.read_proc(f"task/{one}/schedstat") or "0").split()[0]) for one in threads) / 1e6


def peak_bytes(node: Node) -> int:
    return next((int(line.split()[1]) << 10 for line in node.read_proc("status").splitlines()
                 if line.startswith("VmHWM:")), 0)


class Round:
    """Everything that an honest organiser and their players do, once, at one node and without any retry."""

    def __init__(self, tenant: Tenant, players: list[player.Player], node: Node, source: str) -> None:
        """players: those of the batch."""
        self.tenant, self.players, self.node, self.path = tenant, players, node, Path(source, node.http)
        self.requests: list[Json] = []

    async def _send(self, what: str, data: bytes, label: Callable[[Response], str] = label_of) -> Response:
        with_core = what != "preview"  # which has a low priority, and may wait for a busy core thread
        before_ms, invoked_us = cpu_ms(self.node, with_core), now_us()
        response = await ask_once(self.path, data, TIMEOUT_S)
        self.requests.append({"what": what, "node": self.node.name, "at_us": now_us(), "result": label(response),
                              "cpu_ms": round(cpu_ms(self.node, with_core) - before_ms, 1), "invoked_us": invoked_us})
        return response

    async def _organise(self, what: str, method: str, rest: str, body: Any = None) -> None:
        await self._send(what, self.tenant.request(method, rest, body))

    async def _act(self, what: str, data: bytes) -> None:
        await self._send(what, data, lambda response: " ".join(sorted(set(outcomes_of(response)))))

    async def _edit(self) -> None:
        name, content = new_picture(100000)
        await self._organise("import", "POST", "/import", b"name,lat,lon\nGate,45.78,4.85\n")
        await self._send("preview", self.tenant.preview(self.tenant.draft(coded_treasures(DRAFT_TREASURES))))
        await self._organise("upload", "PUT", f"/files/{name}", content)
        await self._send("publish", self.tenant.retitled())
        await self._organise("download", "GET", f"/files/{name}")
        await self._organise("delete a picture", "DELETE", f"/files/{name}")

    async def _play(self) -> None:
        joined = await self._send("join", player.join(self.tenant.hunt, CODE))
        if joined.status != 200:
            return
        new, path = player.Player.joined(joined), f"/players/{joined.value['player']}"
        await self._act("claim", new.claim())
        await self._act("react", actions(self.tenant.player, "reactions", [{"to": new.id, "emoji": EMOJI}]))
        batch = [claim for one in self.players for claim in numbered(one, ACTIONS * [{"x": 1000, "y": 1000}])]
        await self._act("batch", request("POST", "/hunt", {"hunt": new.hunt, "claims": batch}, bearer(self.node.token)))
        await self._send("awards", player.awards(self.tenant.hunt))
        await self._organise("adjust", "PUT", f"{path}/adjustments/bonus", {"points": 5, "reason": "best costume"})
        await self._organise("ban", "PUT", f"{path}/ban", {"reason": "took the bus, as two marshals have seen"})
        await self._organise("erase", "DELETE", path)

    async def run(self) -> list[Json]:
        await self._send("health check", request("GET", "/healthz"))
        await self._edit()
        await self._play()
        return self.requests


class NoisyNeighbour(Fault):
    """All loads of crowd/neighbour.py, from one address. The fault's node gets the pipelined requests."""

    planned = alone = True
    groups: tuple[Group, ...] = GROUPS
    bounds: tuple[str, ...] = REACHED

    def __init__(self, cluster: Cluster, step: Step) -> None:
        super().__init__(cluster, step)
        self.over = threading.Event()
        self.thread: threading.Thread | None = None
        self.noises = [noise for group in self.groups for noise in group]
        self.hunts: list[str] = []
        self.record: Json = {
            "bounds": self.bounds, "counts": Counter(), "requests": [],
            "addresses": [node.http for node in cluster.members_now],
            "pressed_us": 0}  # when the last bound was reached
        self.pressed_rounds = 0  # honest ones since then

    def _administer(self, method: str, path: str, body: Json | None = None, done: tuple[int, ...] = (200,)) -> Json:
        def attempt() -> Any:
            answer = self.nodes[0].request(method, path, body)
            return answer.value if answer is not None and answer.status in done else None

        value: Json = wait_until(f"{method} {path} to succeed", attempt)
        return value

    def _add_player(self, hunt: str) -> player.Player:
        joined = self._administer("POST", f"/v1/hunts/{hunt}/join", {"key": secrets.token_urlsafe(18)})
        return player.Player(hunt, joined["player"], joined["token"])

    def _invite(self, hunt: Json) -> Tenant:
        link = self._administer("PUT", f"/v1/hunts/{hunt['hunt']}/organiser", {"players_max": hunt["join"]["max"]})
        return Tenant(hunt, link["token"], self._add_player(hunt["hunt"]))

    def _create(self, hunts: list[Json]) -> list[Tenant]:
        """Returns once every node judges their claims."""
        epoch_us = self.cluster.settings["epoch_ms"] * 1000

        def is_active(node: Node, hunt: Json) -> bool:
            page = node.page(f"/v1/hunts/{hunt['hunt']}")
            return page is not None and int(page["active_from_epoch"]) * epoch_us < now_us()

        for hunt in hunts:
            self._administer("PUT", f"/v1/hunts/{hunt['hunt']}", hunt)
            self.hunts.append(hunt["hunt"])
        tenants = [self._invite(hunt) for hunt in hunts]
        for node, hunt in itertools.product(self.cluster.members_now, hunts):
            wait_until(f"{hunt['hunt']} to begin", partial(is_active, node, hunt))
        return tenants

    def ordered_nodes(self) -> list[Node]:
        return sorted(self.cluster.members_now, key=lambda node: node is not self.nodes[0])

    def first_node(self, noise: type[Noise]) -> int:
        """A client's requests at one node take turns with each other, so each group gets another node."""
        return next(at for at, group in enumerate(self.groups) if noise in group)

    def begin(self) -> None:
        self.cluster.wait_recovered()
        prefix = f"{self.step.seed:x}"
        honest, *noisy = self._create([definition(f"{prefix}-honest", HONEST_QUOTA), *(
            definition(f"{prefix}-{noise.name()}", noise.quota) for noise in self.noises)])
        players = [self._add_player(honest.hunt) for _ in range(BATCH_PLAYERS)]
        nodes = self.ordered_nodes()
        paths = [Path(self.cluster.network.greedy, node.http) for node in nodes]
        tenants = dict(zip(self.noises, noisy))
        firsts = {noise: self.first_node(noise) % len(paths) for noise in self.noises}
        loads = [[noise(tenants[noise], paths[firsts[noise]:] + paths[:firsts[noise]]) for noise in group]
                 for group in self.groups]
        self.begun_us = now_us()
        self.thread = threading.Thread(target=self._run, args=(loads, partial(Round, honest, players), nodes))
        self.thread.start()

    def _run(self, loads: list[list[Noise]], new_round: Callable[[Node, str], Round], nodes: list[Node]) -> None:
        with ExitStack() as stack:
            running = [stack.enter_context(Background(group, self.step.for_s + 2 * OVERTIME_S)) for group in loads]
            for node in itertools.cycle(nodes):
                try:
                    self.record["counts"] = sum((one.counts() for one in running), Counter())
                except Failure:
                    return  # too few rounds make the run inconclusive
                if self.over.wait(PAUSE_S):
                    return
                if not self.record["pressed_us"] and not unreached(self.record):
                    self.record["pressed_us"] = now_us()
                self.record["requests"] += asyncio.run(new_round(node, self.cluster.network.honest).run())
                self.pressed_rounds += self.record["pressed_us"] > 0

    @property
    def is_over(self) -> bool:
        waiting = self.thread is not None and self.thread.is_alive() and self.pressed_rounds < ROUNDS
        return now_us() >= self.begun_us + (self.step.for_s + OVERTIME_S * waiting) * 1e6

    def end(self) -> None:
        self.over.set()
        if self.thread is None:
            return
        self.thread.join()
        peaks = self.record["peak_bytes"] = {node.name: peak_bytes(node) for node in self.cluster.members_now}
        self.effect = (f"{self.record['counts'].total()} results for the neighbour, {len(self.record['requests'])} "
                       f"honest requests, and at most {max(peaks.values()) >> 20} MiB on a node")
        for hunt in self.hunts:
            self._administer("DELETE", f"/v1/hunts/{hunt}", done=(200, 404))

    def told(self) -> Json:
        return super().told() if self.thread is None else {**super().told(), "neighbour": self.record}


class GreedyOrganiser(NoisyNeighbour):
    """Without the players' floods, which take two cores, and fill a range's table only in a long epoch. It reaches its
    bounds with any number of ranges."""

    groups = ((*ORGANISER, PaddedNames),)
    bounds = ORGANISER_REACHED

    def ordered_nodes(self) -> list[Node]:
        """The first gets the pictures. Outside the system group, a deleted one stays in the cache, so its unread
        downloads cost nothing and are not evicted."""
        system = self._administer("GET", "/v1/cluster")["system"]["voters"]
        return sorted(self.cluster.members_now, key=lambda node: node.name not in system)

    def first_node(self, noise: type[Noise]) -> int:
        return self.noises.index(noise)
