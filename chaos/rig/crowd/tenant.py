"""A hunt with an organiser's link, and the requests of its organiser and players."""

import hashlib
import json
import secrets
import time
from dataclasses import dataclass
from typing import Any

from crowd.link import Response, bearer, request
from crowd.player import Player

Json = dict[str, Any]

CODE = "K7QXM2PLRA8T"
EMOJI = "👍"
GATE = {"id": "gate", "at": {"x": 0, "y": 0}, "radius": 10, "points": 10}
ACTIONS = 16  # the most of one player in a request
PICTURE_BYTES_MAX = 512 << 10


def definition(hunt: str, quota: int) -> Json:
    return {"hunt": hunt, "plane": "flat", "join": {"code": CODE, "max": quota}, "reactions": [EMOJI],
            "treasures": [GATE]}


def coded_treasures(count: int, first: int = 0) -> list[Json]:
    return [{"id": f"t{number}", "code": f"C{number}", "hint": 40 * "x", "points": 1}
            for number in range(first, first + count)]


def new_picture(size: int) -> tuple[str, bytes]:
    """Returns its hash and its content."""
    content = b"\xff\xd8\xff\xe0" + secrets.token_bytes(size - 4)
    return hashlib.sha256(content).hexdigest(), content


def label_of(response: Response) -> str:
    """Like Response.label, but with the reason for a 429, such as "429 too_many_changes bytes". Several limits
    answer an upload with 503, so that of the organiser's queue is marked too."""
    if response.status == 503 and b"uploads by organisers" in response.body:
        return f"{response.label} queue"
    why = response.value.get("why") if response.status == 429 else None
    return f"{response.label} {why}" if why else response.label


def outcomes_of(response: Response) -> list[str]:
    """Of each action, or the label of a request that failed as a whole."""
    return [one["outcome"] for one in response.value["results"]] if response.status == 200 else [response.label]


def numbered(player: Player, contents: list[Json]) -> list[Json]:
    """Completes the player's next actions."""
    common = {"player": player.id, "time_ms": time.time_ns() // 1000000}
    first, player.seq = player.seq + 1, player.seq + len(contents)
    return [{**common, "seq": seq, **one} for seq, one in enumerate(contents, first)]


def actions(player: Player, kind: str, contents: list[Json]) -> bytes:
    """kind: "claims" or "reactions"."""
    return request("POST", "/hunt", {"hunt": player.hunt, kind: numbered(player, contents)}, bearer(player.token))


@dataclass
class Tenant:
    definition: Json
    link: str  # the organiser's token
    player: Player  # one that has joined

    @property
    def hunt(self) -> str:
        return str(self.definition["hunt"])

    def request(self, method: str, rest: str = "", body: Any = None, headers: dict[str, str] | None = None) -> bytes:
        """With the organiser's token. rest: the path below the hunt's."""
        return request(method, f"/v1/hunts/{self.hunt}{rest}", body, {**bearer(self.link), **(headers or {})})

    def draft(self, treasures: list[Json]) -> str:
        return json.dumps({**self.definition, "treasures": treasures}, ensure_ascii=False)

    def preview(self, draft: str) -> bytes:
        return self.request("POST", "/preview", {"draft": draft, "player": self.player.id})

    def retitled(self) -> bytes:
        """Publishes a new version."""
        return self.request("PUT", "", {**self.definition, "title": secrets.token_hex(8)})
