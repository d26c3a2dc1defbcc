"""A hunt with a timer and divisions, and teams that play it."""

import datetime
import itertools
import time
import uuid
from collections.abc import Sequence
from typing import Any

from harness import Endpoint, wait_until
from integration.access import ADMIN, Hunt, ask

MINUTE_MS, HOUR_MS = 60000, 3600000
JOIN_CODE = "CDFG-HJKM-3467"
TREASURES = [{"id": "go", "code": "GO", "points": 0}, {"id": "hill", "code": "HILL", "points": 100},
             {"id": "pond", "code": "POND", "points": 50}, {"id": "home", "code": "HOME", "points": 1000}]
RULES = {"join": {"code": JOIN_CODE, "max": 20}, "timing": "player", "claim_ttl_ms": 4 * HOUR_MS,
         "timer": {"start": "go", "finish": "home", "limit_ms": HOUR_MS, "penalty": 10, "cutoff_ms": 90 * MINUTE_MS},
         "divisions": [{"id": "sales", "title": "Sales"}, {"id": "depot", "title": "Dépôt"}], "treasures": TREASURES}


def now_ms() -> int:
    return time.time_ns() // 10**6


def moment(time_ms: int) -> str:
    whole = datetime.datetime.fromtimestamp(time_ms // 1000, datetime.timezone.utc)
    return f"{whole:%Y-%m-%dT%H:%M:%S}.{time_ms % 1000:03}Z"


def expect(got: object, expected: object) -> None:
    assert got == expected, f"{got}, not {expected}"


def new_race(nodes: Sequence[Endpoint], name: str, **keys: Any) -> Hunt:
    return Hunt(nodes, name).publish(**RULES | keys)


class Runner:
    """A team that the administrator has created. All its requests go to the hunt's first node."""

    def __init__(self, hunt: Hunt, name: str, **members: str) -> None:
        self.hunt, self.key = hunt, str(uuid.uuid4())
        joined = hunt.admin("POST", "/join", {"key": self.key, "name": name, **members})
        self.player, self.token = joined["player"], joined["token"]
        self.path = f"{hunt.path}/players/{self.player}"
        self.seqs = itertools.count(100, 100)  # a repair takes the next free one

    def send(self, **members: Any) -> Any:
        body = {"claims": [{"player": self.player, "seq": next(self.seqs), "time_ms": now_ms(), **members}]}
        return ask(self.hunt.nodes[0], self.token, "POST", self.hunt.path + "/claims", body).value["results"][0]

    def scan(self, *codes: str, **members: Any) -> list[str]:
        """Returns each result's `why`, or else its outcome."""
        results = [self.send(code=code, **members) for code in codes]
        return [result.get("why", result["outcome"]) for result in results]

    def page(self) -> Any:
        return ask(self.hunt.nodes[0], self.token, "GET", self.path + "?consistent=true").value

    def put(self, path: str, status: int = 200, token: str | None = ADMIN, **members: Any) -> Any:
        return ask(self.hunt.nodes[0], token, "PUT", self.path + path, members, status).value

    def finish_in(self, seconds: int) -> Any:
        """Repairs both times."""
        finish_ms = now_ms() - 1000
        return self.put("/timer", start_ms=finish_ms - 1000 * seconds, finish_ms=finish_ms)


def await_board(hunt: Hunt, members: str, expected: Sequence[Sequence[object]], token: str | None = ADMIN) -> None:
    """Waits until the entries have these values of the members at every node."""
    rows: list[Sequence[object]] = []

    def matches(node: Endpoint) -> bool:
        entries = ask(node, token, "GET", hunt.path + "/leaderboard").value["entries"]
        rows[:] = [tuple(entry.get(member) for member in members.split()) for entry in entries]
        return rows == list(expected)

    try:
        for node in hunt.nodes:
            wait_until(f"the board {expected}", lambda: matches(node))
    finally:
        expect(rows, list(expected))
