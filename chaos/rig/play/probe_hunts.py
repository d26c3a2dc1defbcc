"""The hunts and players that the probes of one outage use. They are created while the cluster is whole."""

import hashlib
import itertools
import uuid
from collections.abc import Iterable
from functools import partial
from typing import Any

from asking import Answer, ask
from clock import now_us
from host import Failure, wait_until
from play.hunt import moment, treasure
from stage.server import Server

Json = dict[str, Any]

CODE = "K7QXM2PLRA9T"
TREASURES = [treasure("gate", 0, 10), treasure("hidden", 1, 500), treasure("prize", 2, 100, supply=1000)]
PLACES = {one["id"]: one["at"] for one in TREASURES}
PICTURE = b"\x89PNG\r\n\x1a\n" + bytes(2000)
PICTURE_HASH = hashlib.sha256(PICTURE).hexdigest()
ROLES = ("claims", "banned", "erased", "winner", "renamed")  # each range has one player in each role, for each node
BATCH = 200
FREEZE_EPOCHS = 3
CLOSES_MS = 8000  # after its publication, which the outage follows at once
TIMEOUT_S = 15.0


class ProbeHunts:
    """play: for claims, bans and erasures. open, limited: for joins. changed: paused and published. spare: deleted.
    frozen: frozen before the outage. ending: closes during it."""

    def __init__(self, server: Server, prefix: str, settings: dict[str, int]) -> None:
        self.server, self.prefix = server, prefix
        self.ranges, self.epoch_ms = settings["ranges"], settings["epoch_ms"]
        self.seqs = itertools.count(1)
        self.players: list[list[str]] = [[] for _ in range(self.ranges)]
        self.closes_ms = 0

    def name(self, hunt: str) -> str:
        return f"{self.prefix}-{hunt}"

    def path(self, hunt: str, rest: str = "") -> str:
        return f"/v1/hunts/{self.name(hunt)}{rest}"

    def definition(self, hunt: str, **more: Any) -> Json:
        return {"hunt": self.name(hunt), "plane": "flat", "treasures": TREASURES, **more}

    def player(self, number: int, role: str, node: int = 0) -> str:
        return self.players[number][node * len(ROLES) + ROLES.index(role)]

    def claims(self, players: Iterable[str], target: str = "gate") -> Json:
        return {"claims": [{"player": player, "seq": next(self.seqs), **PLACES[target], "time_ms": now_us() // 1000}
                           for player in players]}

    def require(self, method: str, path: str, body: Json | bytes | None = None) -> Any:
        """Retries until it succeeds. A node may not know a new hunt yet."""
        def attempt() -> Answer | None:
            answer = ask(self.server.http, method, path, body, self.server.token, TIMEOUT_S)
            if answer is not None and answer.status in (400, 401, 403, 422):
                raise Failure(f"{method} {path} returns {answer}")
            return answer if answer is not None and answer.status == 200 else None

        answer = wait_until(f"{method} {path} to succeed", attempt)
        assert answer is not None
        return answer.value

    def publish(self, hunt: str, **more: Any) -> int:
        """Returns when the version becomes active, in ms."""
        return int(self.require("PUT", self.path(hunt), self.definition(hunt, **more))["active_from_ms"])

    def play(self, hunt: str, players: list[str], target: str = "gate") -> list[Json]:
        def judged(body: Json) -> list[Json]:
            results: list[Json] = self.require("POST", self.path(hunt, "/claims"), body)["results"]
            return results if all("range" in one and one["outcome"] != "unavailable" for one in results) else []

        return [result for at in range(0, len(players), BATCH) for result in wait_until(
            f"claims in {self.name(hunt)}", partial(judged, self.claims(players[at:at + BATCH], target)))]

    def on_frozen_board(self, number: int) -> list[str]:
        return self.players[number][:len(ROLES)]

    def create(self, nodes: int, places: int) -> None:
        """nodes: the number that need players of their own. places: `join.max`."""
        sleep_until(max(self.publish("play"), self.publish("open", join={"code": CODE}), self.publish("spare"),
                        self.publish("limited", join={"code": CODE, "max": places}),
                        self.publish("changed"), self.publish("frozen")))
        self.require("PUT", self.path("play", f"/files/{PICTURE_HASH}"), PICTURE)
        while min(map(len, self.players)) < nodes * len(ROLES):
            for result in self.play("play", [str(uuid.uuid4()) for _ in range(BATCH)]):
                self.players[result["range"]].append(result["player"])
        self._freeze([player for number in range(self.ranges) for player in self.on_frozen_board(number)])
        self.closes_ms = now_us() // 1000 + CLOSES_MS
        sleep_until(self.publish("ending", closes_at=moment(self.closes_ms)))

    def _freeze(self, players: list[str]) -> None:
        """Each player has found the gate before the freeze, and the hidden treasure after it."""
        self.play("frozen", players)
        frozen_ms = (now_us() // 1000 // self.epoch_ms + FREEZE_EPOCHS) * self.epoch_ms
        sleep_until(max(frozen_ms, self.publish("frozen", frozen_at=moment(frozen_ms))) + self.epoch_ms)
        self.play("frozen", players, "hidden")


def sleep_until(time_ms: int) -> None:
    wait_until("a version to become active", lambda: now_us() // 1000 > time_ms)
