"""A noisy neighbour: ways in which an organiser or a player takes all that a hunt can get.

Each is a load for crowd.process, in a hunt of its own, so that one bound does not hide another. It repeats a step on a
fixed number of connections, at a bounded rate, and counts `NAME LABEL` for each result, where NAME is the class's name
in lower case. judge/containment.py lists the results that show a bound."""

import asyncio
import contextlib
import itertools
import json
import re
import secrets
import uuid
from collections import Counter
from typing import ClassVar

from crowd import player
from crowd.link import Client, Link, Path, Response, ask_once, bearer, outcome, request
from crowd.pace import Pace
from crowd.tenant import (ACTIONS, CODE, EMOJI, PICTURE_BYTES_MAX, Tenant, actions, coded_treasures, label_of,
                          new_picture, outcomes_of)

TREASURES = 1024
BURST = 6  # requests at once; more than the changes or imports that one hunt may have in progress
MESSAGES = 15  # one by one, after each burst
REST_S = 1.0  # of a connection, after a refusal that lasts
DOWNLOADS = 12  # of each picture, so that those of a full hunt exceed a node's budget for buffers
EVICTIONS = re.compile(rb'^cairn_http_evicted_total{resource="buffers"} [1-9]', re.MULTILINE)
PIPELINED = 60


class Noise:
    connections: ClassVar[int] = 1
    steps_per_s: ClassVar[float] = 5  # on all connections together
    quota: ClassVar[int] = 1

    def __init__(self, tenant: Tenant, paths: list[Path]) -> None:
        """paths: to each node. The connections use the first."""
        self.tenant, self.paths = tenant, paths
        self.counts: Counter[str] = Counter()

    @classmethod
    def name(cls) -> str:
        return cls.__name__.lower()

    def count(self, *labels: str) -> None:
        self.counts.update(f"{self.name()} {label}" for label in labels)

    async def ask(self, client: Client, data: bytes) -> Response:
        response = await client.ask(data)
        self.count(label_of(response))
        return response

    async def burst(self, requests: list[bytes], paths: list[Path]) -> None:
        """Sends them at once, each on a new connection."""
        sent = (ask_once(paths[at % len(paths)], data) for at, data in enumerate(requests))
        self.count(*map(label_of, await asyncio.gather(*sent)))

    async def prepare(self) -> None:
        """Runs once, before the steps."""

    async def step(self, client: Client) -> None:
        raise NotImplementedError

    async def _repeat(self, pace: Pace) -> None:
        with contextlib.closing(Client(self.paths[0])) as client:
            while True:
                await pace.turn()
                await self.step(client)

    async def run(self, counts: Counter[str]) -> None:
        self.counts = counts
        await self.prepare()
        pace = Pace(self.steps_per_s)
        await asyncio.gather(*(self._repeat(pace) for _ in range(self.connections)))


# --- The organiser --------------------------------------------------------------------------------


class Publishing(Noise):
    """Large versions."""

    steps_per_s = 10

    async def prepare(self) -> None:
        self.tenant.definition["treasures"] = coded_treasures(TREASURES)

    async def step(self, client: Client) -> None:
        if (await self.ask(client, self.tenant.retitled())).status == 429:
            await asyncio.sleep(REST_S)


class Messages(Noise):
    """Many changes at once, through every node. Few of those get through, so more follow one by one."""

    steps_per_s = 1

    def _message(self) -> bytes:
        return self.tenant.request("PUT", "/message", {"text": secrets.token_hex(100)})

    async def step(self, client: Client) -> None:
        await self.burst([self._message() for _ in range(BURST * len(self.paths))], self.paths)
        for _ in range(MESSAGES):
            if (await self.ask(client, self._message())).status != 200:
                break


class Uploads(Noise):
    """Likewise, small pictures."""

    steps_per_s = 1

    async def step(self, client: Client) -> None:
        pictures = [new_picture(1000) for _ in range(BURST * len(self.paths))]
        await self.burst([self.tenant.request("PUT", f"/files/{name}", content) for name, content in pictures],
                         self.paths)


class Runs(Noise):
    """Runs the hunt again, which takes a hunt number each time."""

    steps_per_s = 2

    async def step(self, client: Client) -> None:
        current = await client.ask(self.tenant.request("GET"))
        if current.status == 200:
            await self.ask(client, self.tenant.request("POST", "/runs", b"", {"If-Match": current.etag}))


class Pictures(Noise):
    """Fills the hunt with pictures, starts downloads that it never reads, and deletes the pictures."""

    steps_per_s = 10

    def __init__(self, tenant: Tenant, paths: list[Path]) -> None:
        super().__init__(tenant, paths)
        self.stored: list[str] = []
        self.downloads: list[Link] = []  # bounded by the organiser's rate of bytes

    async def _download(self, link: Link, path: str) -> None:
        self.downloads.append(link)
        with contextlib.suppress(OSError):
            await link.connect(small_window=True)
            await link.send(self.tenant.request("GET", path))
            await link.receive()  # only the first few kilobytes, to know that the node has responded

    async def step(self, client: Client) -> None:
        name, content = new_picture(PICTURE_BYTES_MAX)
        status = (await self.ask(client, self.tenant.request("PUT", f"/files/{name}", content))).status
        if status == 200:
            self.stored.append(f"/files/{name}")
        if status in (422, 429):
            # Only now, because a node closes a download that stays unread for long.
            for path in self.stored:
                await asyncio.gather(*(self._download(Link(client.path), path) for _ in range(DOWNLOADS)))
            while self.stored:
                await client.ask(self.tenant.request("DELETE", self.stored.pop()))
            # A client that does not read cannot see that the node has closed its connection.
            if EVICTIONS.search((await client.ask(request("GET", "/metrics"))).body):
                self.count("evicted")
        if status == 429:
            await asyncio.sleep(REST_S)


class Previews(Noise):
    """Keeps the hunt's part of the queue of drafts full of costly ones. Every hundredth is made of YAML directives."""

    connections = 36
    steps_per_s = 200

    async def prepare(self) -> None:
        large = self.tenant.preview(self.tenant.draft(coded_treasures(TREASURES)))
        directives = self.tenant.preview("".join(f"%TAG !{number:x}! a\n" for number in range(50000)) + "---\na: 1")
        self.requests = itertools.cycle([directives, *99 * [large]])

    async def step(self, client: Client) -> None:
        if (await self.ask(client, next(self.requests))).status == 503:
            await asyncio.sleep(REST_S)


class Imports(Noise):
    steps_per_s = 0.5
    places = ("name,lat,lon,hint\n" + "".join(
        f"Place {number},45.{number:04},4.8,{'x' * 200}\n" for number in range(TREASURES))).encode()

    async def step(self, client: Client) -> None:
        await self.burst(BURST * [self.tenant.request("POST", "/import", self.places)], self.paths[:1])


class Corrections(Noise):
    """Adjusts, bans and unbans one player, with the longest texts."""

    async def step(self, client: Client) -> None:
        path, texts = f"/players/{self.tenant.player.id}", {"reason": secrets.token_hex(100), "by": 40 * "😀"}
        key = secrets.token_hex(8)
        await self.ask(client, self.tenant.request("PUT", f"{path}/adjustments/{key}", {"points": 1, **texts}))
        await client.ask(self.tenant.request("PUT", f"{path}/ban", texts))
        await self.ask(client, self.tenant.request("DELETE", f"{path}/ban", texts))


class Erasures(Noise):
    """Erases one player again and again, under the id that the last erasure gave them."""

    def __init__(self, tenant: Tenant, paths: list[Path]) -> None:
        super().__init__(tenant, paths)
        self.current, self.cursor = tenant.player.id, ""

    async def step(self, client: Client) -> None:
        erased = await self.ask(client, self.tenant.request("DELETE", f"/players/{self.current}"))
        if erased.status == 200 and self.current != self.tenant.player.id:
            self.count("repeated")
        page = await client.ask(self.tenant.request("GET", f"/events?types=erased{self.cursor}"))
        if page.status == 200:
            self.cursor = f"&cursor={page.value['next_cursor']}"
            for event in page.value["events"]:
                self.count("logged")
                self.current = event["player"]


class Names(Noise):
    """Renames one player."""

    connections = 8
    steps_per_s = 150
    padding = 0

    async def step(self, client: Client) -> None:
        name = json.dumps({"name": secrets.token_hex(20)}).encode() + self.padding * b" "
        response = await self.ask(client, self.tenant.request("PUT", f"/players/{self.tenant.player.id}/name", name))
        if response.status == 429:
            await asyncio.sleep(REST_S)


class PaddedNames(Names):
    """A long body counts as several writes, so few requests reach the bound."""

    padding = 1024

    @classmethod
    def name(cls) -> str:
        return Names.name()


# --- The player -----------------------------------------------------------------------------------


class Joins(Noise):
    connections = 8
    steps_per_s = 20
    quota = 50

    async def step(self, client: Client) -> None:
        await self.ask(client, player.join(self.tenant.hunt, CODE))


class Finds(Noise):
    """Finds every treasure, whereupon the organiser publishes others."""

    steps_per_s = 20

    def __init__(self, tenant: Tenant, paths: list[Path]) -> None:
        super().__init__(tenant, paths)
        self.published = 0
        self.wanted: list[str] = []  # codes

    async def _publish(self, client: Client) -> None:
        treasures = coded_treasures(TREASURES, self.published)
        version = {**self.tenant.definition, "treasures": treasures}
        if (await self.ask(client, self.tenant.request("PUT", "", version))).status == 200:
            self.published += TREASURES
            self.wanted = [one["code"] for one in treasures]

    async def step(self, client: Client) -> None:
        if not self.wanted:
            await self._publish(client)
            return
        claims = [{"code": code} for code in self.wanted[:ACTIONS]]
        outcomes = outcomes_of(await client.ask(actions(self.tenant.player, "claims", claims)))
        self.count(*outcomes)
        for claim, result in zip(claims, outcomes):
            if result in ("found", "already"):
                self.wanted.remove(claim["code"])


class Answers(Noise):
    """Types the wrong answers that cost most to compare: U+FDFA has three bytes, and folds to 18 characters."""

    steps_per_s = 0.2
    requests = 24  # at once, because a burst is what stalls a node
    ligature = "\ufdfa"
    version = 0  # that has the question

    async def prepare(self) -> None:
        question = {"id": "question", "question": "?", "match": "auto", "points": 1,
                    "answers": [first + 66 * self.ligature for first in "abcdefgh"]}
        publish = self.tenant.request("PUT", "", {**self.tenant.definition, "treasures": [question]})
        while (published := await ask_once(self.paths[0], publish)).status != 200:
            await asyncio.sleep(REST_S)
        self.version = published.value["version"]

    async def step(self, client: Client) -> None:
        answers = ACTIONS * [{"treasure": "question", "answer": 21 * self.ligature}]
        sent = [ask_once(client.path, actions(self.tenant.player, "claims", answers)) for _ in range(self.requests)]
        for response in await asyncio.gather(*sent):
            self.count(label_of(response))
            self.count(*("wrong" if (one["outcome"], one.get("definition_version")) == ("nothing", self.version)
                         else one["outcome"] for one in (response.value["results"] if response.status == 200 else ())))


class Reactions(Noise):
    """Reacts to made-up players."""

    connections = 200
    steps_per_s = 1500

    async def step(self, client: Client) -> None:
        prefix = str(uuid.uuid4())[:-2]
        reactions = [{"to": f"{prefix}{number:02x}", "emoji": EMOJI} for number in range(ACTIONS)]
        outcomes = outcomes_of(await client.ask(actions(self.tenant.player, "reactions", reactions)))
        self.count(*outcomes)
        if outcomes[-1].endswith("unavailable"):
            await asyncio.sleep(REST_S)


class Commands(Noise):
    """Sends more player commands and queries of all ranges at once than a node runs for one client."""

    steps_per_s = 0.2

    async def step(self, client: Client) -> None:
        me = self.tenant.player
        rename = request("PUT", f"/v1/hunts/{me.hunt}/players/{me.id}/name", {"name": "Me"}, bearer(me.token))
        await self.burst(80 * len(self.paths) * [rename] + 40 * len(self.paths) * [player.awards(me.hunt)], self.paths)


class Pipelining(Noise):
    """Without a token, pipelines costly requests behind a response that is too large to be written at once."""

    connections = 150
    steps_per_s = 100
    requests = b""

    async def prepare(self) -> None:
        name, content = new_picture(PICTURE_BYTES_MAX)
        await ask_once(self.paths[0], self.tenant.request("PUT", f"/files/{name}", content))
        self.requests = request("GET", f"/v1/hunts/{self.tenant.hunt}/files/{name}") + PIPELINED * request(
            "GET", "/metrics", headers={"Accept-Encoding": "gzip"})

    async def step(self, client: Client) -> None:
        with contextlib.closing(Link(client.path)) as link, contextlib.suppress(OSError):
            await link.connect(small_window=True)
            await link.send(self.requests)
            for _ in range(1 + PIPELINED):
                self.count((await outcome(link.response())).label)


Group = tuple[type[Noise], ...]  # the loads of one process

ORGANISER: Group = (Pictures, Publishing, Messages, Previews, Imports, Runs, Uploads, Corrections, Erasures, Joins,
                    Finds, Answers)
# The first two keep a process busy by themselves.
GROUPS: tuple[Group, ...] = ((Pipelining,), (Reactions,), (*ORGANISER, Names, Commands))
