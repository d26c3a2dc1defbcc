"""The start of a run with the user's hunt: its players join, and its copy is published with times that begin now."""

import json
import math
import random
import secrets
import uuid
from collections.abc import Callable
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path
from typing import Any

from asking import RETRIED
from clock import now_us
from host import Failure, wait_until
from judge.erasures import OFF_US
from play.hunt_copy import ATTEMPTS, claims_needed, fit
from play.hunt_file import HuntFile
from stage.server import Server

Json = dict[str, Any]
Publish = Callable[[Json], Json]  # Game.publish

ROSTER = "roster.json"  # has the players' tokens, so it is deleted after play
JOINERS = 16  # concurrent requests
DAY_MS = 86400000
PUBLISH_MS = 500
RATE_MIN = 10
PLAYER_RATE_MIN = 2
ACTIONS_MIN = 3  # per player, on average; cairn-load sends half of all claims to the players in turn


def fitted_rate(hunt: Json, settings: dict[str, int]) -> int:
    """Returns the scenario's rate, lowered if a few players would share it, or raised if some would never act."""
    players, seconds = settings["players"], settings["seconds"]
    useful = players * max(PLAYER_RATE_MIN, ATTEMPTS * claims_needed(hunt) / seconds)
    return math.ceil(max(RATE_MIN, min(settings["rate"], useful), ACTIONS_MIN * players / seconds))


class Rehearsal:
    def __init__(self, file: HuntFile, name: str, servers: list[Server], settings: dict[str, int]) -> None:
        """file: already parsed. name: the id of the copy. settings: the scenario's, whose rate is fitted."""
        self.file, self.servers, self.settings = file, servers, settings
        self.hunt: Json = {**file.hunt, "hunt": name, "listed": False}
        self.roster: list[Json] = []
        self.changes: list[str] = []
        if not file.keeps_rate:
            settings["rate"] = fitted_rate(self.hunt, settings)

    def _join(self, number: int) -> Json:
        """Joins as a phone does. If joining is closed, creates the player as an organiser creates a team."""
        entrance = self.hunt["join"]
        body = {"key": secrets.token_urlsafe(24), "name": f"Bot {number + 1}"}
        if not entrance.get("closed"):
            body["code"] = entrance["code"]
        divisions = self.hunt.get("divisions")
        chosen = {"division": divisions[number % len(divisions)]["id"]} if divisions else {}
        body |= chosen

        def attempt() -> Json:
            server = random.choice(self.servers)
            answer = server.request("POST", f"/v1/hunts/{self.hunt['hunt']}/join", body,
                                    "" if "code" in body else server.token)
            if answer is None or answer.status in RETRIED:
                return {}
            if answer.status != 200:
                raise Failure(f"player {number + 1} cannot join: {answer.value.get('detail')}")
            return {"player": answer.value["player"], "token": answer.value["token"], "name": body["name"], **chosen}

        return wait_until(f"player {number + 1} to join", attempt, pause_s=0.2)

    def _gather(self, publish: Publish, ids: list[str]) -> list[Json]:
        """Lets the players join a version that has not opened, since nobody knows how long that takes."""
        waiting, _ = fit(self.hunt, ids, now_us() // 1000 + DAY_MS, self.settings["seconds"])
        if self.hunt.get("lobby"):
            del waiting["opens_at"]
            waiting["lobby"] = True
        publish(waiting)
        pool = ThreadPoolExecutor(JOINERS)
        try:
            return list(pool.map(self._join, range(len(ids))))
        finally:
            pool.shutdown(cancel_futures=True)

    def start(self, publish: Publish, seed: int, say: Callable[[str], None]) -> Json:
        """Returns the copy as the nodes show it, once it is open."""
        chance, epoch_ms = random.Random(f"players {seed}"), self.settings["epoch_ms"]
        ids = [str(uuid.UUID(int=chance.getrandbits(128), version=4)) for _ in range(self.settings["players"])]
        self.roster = [{"player": one} for one in ids]
        if "join" in self.hunt:
            say(f"joining with {len(ids)} player{'s' * (len(ids) != 1)}")
            self.roster = self._gather(publish, ids)
        begins_ms = ((now_us() // 1000 + PUBLISH_MS) // epoch_ms + 2) * epoch_ms
        fitted, self.changes = fit(self.hunt, [one["player"] for one in self.roster], begins_ms,
                                   self.settings["seconds"])
        for sentence in self.changes:
            say(f"in the copy: {sentence}")
        shown = publish(fitted)
        # A range whose clock is a little behind would still answer `not_open`.
        open_us = 1000 * max(begins_ms, int(shown["active_from_epoch"]) * epoch_ms) + OFF_US
        wait_until("the hunt to open", lambda: now_us() > open_us, (open_us - now_us()) / 1e6 + 1)
        return shown

    def load_flags(self, folder: Path) -> list[str]:
        """Writes the roster, and returns the flags with which cairn-load plays it."""
        roster = folder / ROSTER
        roster.write_text(json.dumps(self.roster), encoding="utf-8")
        return [f"--roster={roster}", "--finish", "--no-resume"]

    def record(self) -> Json:
        """Returns the member `hunt_file` of run.json."""
        return {"name": self.file.path.name, "warnings": self.file.warnings, "changes": self.changes,
                "unjudged": [{"key": key, "why": why} for key, why in self.file.unjudged.items()],
                "joined": {one["player"]: one["name"] for one in self.roster if "name" in one},
                "divisions": {one["player"]: one["division"] for one in self.roster if "division" in one}}
