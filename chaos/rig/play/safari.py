"""A photo hunt beside the main one. judge/photos.py checks its record.

Teams upload and claim photos, and leave some unclaimed. The organiser rejects photos, erases teams and keeps reading
photos back, while the rig lists the store itself."""

import hashlib
import itertools
import json
import random
import time
from collections.abc import Callable
from concurrent.futures import Future, ThreadPoolExecutor
from dataclasses import asdict, replace
from functools import partial
from threading import Event

from asking import Answer, ask
from clock import now_us
from host import Failure, wait_until
from judge.evidence import Json
from judge.operations import Operation
from judge.photos import DAMAGED, INTACT, LOST, UPLOAD_S, Photo, Record
from judge.rules import PHOTO_CLAIM_MS, PHOTO_ID, UPLOAD, photo_id, stored_ms
from play.rally_hunt import PATIENCE_S, RETRY_S, RallyHunt
from stage.server import Server
from stage.store import Store

TOWER = {"x": 500, "y": 500}
HUNT: Json = {"hunt": "safari", "plane": "flat", "join": {"code": "K7QXM2PLRA9T", "closed": True},
              "rate": {"claims": 1000, "per_ms": 1000}, "max_speed": 1, "claim_ttl_ms": 3600000,
              "treasures": [{"id": "gate", "photo": True, "points": 10, "tries": 2},
                            {"id": "tower", "photo": True, "points": 20, "at": TOWER, "radius": 10}]}
TEAMS = 3  # at a time
STEP_S = 0.5  # between a team's claims
READ_S = 0.2
LIST_S = 2.0
BURST = 48  # more than a node's threads and queue for the store take
SIZES = (2000, 2000, 20000, 20000, 400 << 10)
# One grey pixel, up to its scan.
JPEG_HEAD = bytes.fromhex(f"ffd8 ffdb004300{'01' * 64} ffc0000b080001000101011100 ffc400140001{'00' * 16} "
                          f"ffc400141001{'00' * 16} ffda0008010100003f00 3f")


def result_of(answer: Answer | None) -> str:
    return f"{answer.status} {answer.value.get('code', '')}".rstrip() if answer else "no response"


class Team:
    def __init__(self, safari: "Safari", number: int) -> None:
        self.safari, self.hunt, self.chance = safari, safari.hunt, random.Random(f"team {safari.seed} {number}")
        joined = self.hunt.organise("POST", "/join", {"key": f"{number:022}", "name": f"Team {number}"})
        self.player, self.token, self.seq = joined["player"], joined["token"], 0
        self.steps: list[Json] = []
        self.kept: dict[int, Photo] = {}  # by the seq of the find
        safari.record.teams.append(self.steps)

    def take_photo(self, size: int = 0) -> bytes:
        """Returns the body of an upload."""
        photo, thumbnail = (JPEG_HEAD + self.chance.randbytes(bytes).replace(b"\xff", b"\0") + b"\xff\xd9"
                            for bytes in (size or self.chance.choice(SIZES), 200))
        return photo + thumbnail + len(thumbnail).to_bytes(2)

    def try_upload(self, treasure: str, body: bytes, node: Server | None = None) -> str:
        """Returns the ticket, or ""."""
        node, invoked_us = node or self.safari.any_node(), now_us()
        answer = ask(node.http, "POST", f"{self.hunt.path}/photos?treasure={treasure}", body, self.token, UPLOAD_S,
                     more={"Content-Type": "application/octet-stream"})
        upload = Operation(node.name, invoked_us, now_us(), "upload a photo", result_of(answer), self.player)
        self.safari.record.uploads.append(upload)
        if answer is None or answer.status != 200:
            return ""
        ticket: str = answer.value["photo"]
        self.safari.digests[photo_id(ticket)] = hashlib.sha256(body[:-2 - int.from_bytes(body[-2:])]).digest()
        self.safari.record.photos.setdefault(photo_id(ticket), Photo()).upload = upload
        return ticket

    def upload(self, treasure: str, body: bytes) -> str:
        return wait_until("an upload to succeed", partial(self.try_upload, treasure, body), PATIENCE_S, STEP_S)

    def claim(self, members: Json) -> Json:
        invoked_us = now_us()
        claim = {"player": self.player, "seq": self.seq + 1, "time_ms": invoked_us // 1000, **members}

        def attempt() -> Json:
            answer = self.hunt.poll("POST", "/claims", {"claims": [claim]}, self.token, lambda one: one.status == 200)
            if answer.status != 200:
                raise Failure(f"a claim in the photo hunt was rejected: {answer}")
            [result] = answer.value["results"]
            return {} if result["outcome"] == "unavailable" else {"node": answer.host, "result": result}

        answered = wait_until("a result in the photo hunt", attempt, PATIENCE_S, RETRY_S)
        self.steps.append({**claim, **answered, "invoked_us": invoked_us, "returned_us": now_us()})
        result: Json = answered["result"]
        self.seq += result.get("why") != UPLOAD
        if "photo" in claim and result["outcome"] == "found":
            self.kept[self.seq] = self.safari.record.photos[photo_id(claim["photo"])]
            self.kept[self.seq].is_claimed = True
        self.safari.over.wait(STEP_S)
        return result

    def send_photo(self, treasure: str, place: Json, delay_ms: int = 0) -> None:
        """delay_ms: between the first upload and its claim, as if the phone had lost its signal."""
        body = self.take_photo()
        ticket = self.upload(treasure, body)
        if self.safari.closed.wait((stored_ms(ticket) + delay_ms - now_us() // 1000) / 1000 if delay_ms else 0):
            return
        while self.claim({"treasure": treasure, "photo": ticket, **place}).get("why") == UPLOAD:
            ticket = self.upload(treasure, body)

    def remove(self, what: str, method: str, rest: str, seqs: list[int]) -> None:
        photos, invoked_us = [self.kept.pop(seq) for seq in seqs], now_us()
        for photo in photos:
            photo.removal = Operation("", invoked_us, None, f"organiser: {what}", "no response", self.player)
        self.hunt.organise(method, f"/players/{self.player}{rest}")
        for photo in photos:
            photo.removal = Operation("", invoked_us, now_us(), f"organiser: {what}", "200", self.player)

    def reject(self) -> None:
        """The organiser rejects the photo of the latest claim."""
        if self.seq in self.kept:
            self.remove("reject the photo", "PUT", f"/actions/{self.seq}/void", [self.seq])
            self.steps.append({"void": self.seq})

    def play(self, ending: int) -> None:
        """Every team has a photo removed, which keeps the collector running until its orphans are old enough."""
        self.claim(TOWER)
        self.send_photo("tower", {"x": 0, "y": 0})
        self.send_photo("tower", TOWER)
        self.claim({"treasure": "gate", "skip": True})
        self.send_photo("gate", {})
        self.reject()
        if ending == 0:
            self.send_photo("gate", {})
            self.reject()
            self.send_photo("gate", {})
            self.claim({"treasure": "gate", "skip": True})
        self.upload("gate", self.take_photo())
        self.send_photo("gate", {})
        if ending == 1:
            self.remove("erase the team", "DELETE", "", list(self.kept))


class Safari:
    def __init__(self, nodes: Callable[[], list[Server]], store: Store, published: Json, seed: int,
                 waits: bool) -> None:
        """nodes: those that run. waits: for uploads to expire, and for deletions."""
        self.store, self.seed, self.waits = store, seed, waits
        self.hunt = RallyHunt(nodes, random.Random(f"safari {seed}"), HUNT["hunt"])
        self.hunt.link = self.hunt.admin_token
        self.record = Record(published)
        self.digests: dict[str, bytes] = {}  # of each photo without its thumbnail, by id
        self.folders: set[str] = set()  # in the store, where the main hunt may have photos too
        self.numbers = itertools.count()
        self.over, self.closed = Event(), Event()  # no more teams begin; all threads end
        self.pool = ThreadPoolExecutor(TEAMS + 5)
        self.players: list[Future[None]] = []
        self.observers: list[Future[None]] = []

    def any_node(self) -> Server:
        return self.hunt.chance.choice(wait_until("a running node", self.hunt.nodes))

    def start(self) -> None:
        self.players = [self.pool.submit(self._play, first) for first in range(TEAMS)] + [self.pool.submit(self._burst)]
        if self.waits:
            self.players += [self.pool.submit(self._play_late, PHOTO_CLAIM_MS + more) for more in (-5000, 1000)]
        self.observers = [self.pool.submit(self._keep_reading), self.pool.submit(self._keep_listing)]

    def close(self) -> None:
        self.over.set()
        self.closed.set()
        self.pool.shutdown(wait=False)

    def _play(self, first: int) -> None:
        for number in itertools.count(first):
            Team(self, next(self.numbers)).play(number % TEAMS)
            if self.over.is_set():
                return

    def _play_late(self, delay_ms: int) -> None:
        Team(self, next(self.numbers)).send_photo("gate", {}, delay_ms)

    def _burst(self) -> None:
        """Fills one node's queue, once during each fault of the store."""
        handled = 0
        while not self.over.wait(READ_S):
            if self.store.faults > handled and not self.over.wait(1.0):
                handled, team = self.store.faults, Team(self, next(self.numbers))
                with ThreadPoolExecutor(BURST) as pool:
                    list(pool.map(partial(team.try_upload, "gate", node=self.any_node()),
                                  [team.take_photo(SIZES[0]) for _ in range(BURST)]))

    def _kept(self) -> list[str]:
        return [id for id, photo in list(self.record.photos.items()) if photo.is_kept]

    def _read(self, id: str) -> bool:
        """Returns whether the result is definite."""
        node, invoked_us = self.any_node(), now_us()
        answer = node.request("GET", f"{self.hunt.path}/photos/{id}", read=bytes)
        if answer is not None and answer.status == 200:
            result = INTACT if hashlib.sha256(answer.value).digest() == self.digests[id] else DAMAGED
        else:
            result = result_of(answer and Answer(answer.status, json.loads(answer.value)))
        self.record.photos[id].reads.append(Operation(node.name, invoked_us, now_us(), "read the photo", result))
        return result in (INTACT, *LOST)

    def _keep_reading(self) -> None:
        while not self.closed.wait(READ_S):
            if kept := self._kept():
                self._read(self.hunt.chance.choice(kept))

    def _list(self) -> bool:
        begun_us, uploaded = now_us(), set(self.digests)
        if (keys := self.store.keys()) is None:
            return False
        objects = [(key.rpartition("/")[0], found[0]) for key in keys if (found := PHOTO_ID.search(key))]
        self.folders |= {folder for folder, id in objects if id in uploaded}
        present = {id for folder, id in objects if folder in self.folders}
        for id in present:
            self.record.photos.setdefault(id, Photo()).seen_us = begun_us
        for photo in (self.record.photos.setdefault(id, Photo()) for id in uploaded - present):
            photo.missed_us = photo.missed_us or now_us()
        self.record.listed_us = begun_us
        return True

    def _keep_listing(self) -> None:
        while not self.closed.wait(LIST_S):
            self._list()

    def _gallery(self, cursor: str = "") -> list[str]:
        page = self.hunt.read("/photos?limit=20" + (f"&cursor={cursor}" if cursor else "")).value
        rest = self._gallery(page["next_cursor"]) if "next_cursor" in page else []
        return [one["id"] for one in page["photos"]] + rest

    def recorded(self) -> Json:
        """The member `safari` of run.json. After a failure, teams may still be adding photos."""
        return asdict(replace(self.record, photos=dict(self.record.photos)))

    def finish(self, healed_us: int) -> None:
        """Ends play, and waits until what should be deleted is gone or overdue. Then reads everything else back."""
        self.over.set()
        for player in self.players:
            player.result()
        self.closed.set()
        for observer in self.observers:
            observer.result()
        wait_until("a listing of the store", self._list)
        while self.waits and any(photo.seen_us <= photo.due_us(id, healed_us)
                                 for id, photo in self.record.removable(is_present=True).items()):
            time.sleep(LIST_S)
            wait_until("a listing of the store", self._list)
        for id in self._kept():
            wait_until(f"photo {id} to read back", partial(self._read, id), pause_s=RETRY_S)
        self.record.gallery = self._gallery()
