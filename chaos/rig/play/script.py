"""Scripted players, who provoke by construction what the judge requires of a run with the built-in hunt.

The players of cairn-load choose at random, so a short run may lack a contested prize, or a rare path through the
rules. The scripted ones play before the first fault, except for the late claims. The judge treats them like any
other player."""

import random
import time
import uuid
from collections.abc import Callable, Iterator
from threading import Event
from typing import Any

from clock import now_us
from host import Failure, wait_until
from judge.erasures import OFF_US
from judge.routes import Route, by_key
from judge.rules import time_us
from play.after import After
from play.hunt import SCRAMBLE
from stage.server import Server

Json = dict[str, Any]
Parts = dict[str, list[Json]]  # each player's actions, in order

PHASE = "script"
RIVALS = 8  # more than the supply. One request has all their claims, so the prize is not sold out before they arrive
REPEATED = ("not_open", "rate_limited", "too_fast")
RETRY_S = 0.1
POLL_S = 1.0
PATIENCE_S = 240.0  # for a pause that an outage prolongs


class Script:
    def __init__(self, nodes: Callable[[], list[Server]], hunt: Json, seed: int, name: str = "script") -> None:
        """nodes: those that run. hunt: as they show it. Scripts with different names have different players."""
        self.nodes, self.hunt = nodes, hunt
        self.treasures: dict[str, Json] = {one["id"]: one for one in hunt["treasures"]}
        self.chance = random.Random(f"{name} {seed}")
        self.lines: list[Json] = []  # for the history
        self.cancelled = Event()

    def play_opening(self) -> None:
        self.play(self._rivals() | (self._walkers() if "route" in self.hunt else {})
                  | (self._guessers() if self.hunt.get("keep_answers") else {}))

    def play_late(self, seconds: int) -> None:
        """Returns once the hunt has closed, which pauses may postpone beyond the `seconds` of play."""
        if "route" in self.hunt:
            wait_until("late claims", lambda: self.cancelled.is_set() or self._try_late(), seconds + PATIENCE_S, POLL_S)

    def player(self) -> str:
        return str(uuid.UUID(int=self.chance.getrandbits(128), version=4))

    def _claim(self, name: str, answer: str = "") -> Json:
        """At the treasure's place, and with its right answer unless another is given."""
        treasure = self.treasures[name]
        named = {"treasure": name, "answer": answer or treasure["answers"][0]} if "answers" in treasure else {}
        return {**treasure.get("at", {}), **named}

    def _members(self, player: str, station: str) -> list[str]:
        """The treasures of a station, beginning with the one that is assigned to the player."""
        return by_key(player, (name for name, one in self.treasures.items() if one.get("one_of", name) == station))

    def _rivals(self) -> Parts:
        rivals = [self.player() for _ in range(RIVALS)]
        return {player: [self._claim(SCRAMBLE), {"to": rivals[at - 1], "emoji": self.hunt["reactions"][0]}]
                for at, player in enumerate(rivals)}

    def _walkers(self) -> Parts:
        """One follows their route to its end, and the others stray from theirs."""
        route = Route.read(self.hunt["route"])
        walker, hasty, lost, envious = (self.player() for _ in range(4))
        names = {walker: [*(self._members(walker, station)[0] for station in route.of(walker)), route.last],
                 hasty: [route.last],
                 lost: self._members(lost, route.of(lost)[-1])[:1],
                 envious: self._members(envious, "poles")[1:]}
        return {player: [self._claim(name) for name in own] for player, own in names.items()}

    def _guessers(self) -> Parts:
        return {self.player(): actions for actions in (
            [{"treasure": "height", "tip": 1}, self._claim("height", "3.141")],
            [self._claim("river", "Seine"), self._claim("river")],
            [self._claim("note", "D"), self._claim("river", "Rhein")],
            [{"treasure": "statue", "skip": True}])}

    def _try_late(self) -> bool:
        """False: the hunt is still open, or a resume has moved its end since the node showed it."""
        nodes = self.nodes()
        hunt = self.chance.choice(nodes).page(f"/v1/hunts/{self.hunt['hunt']}") if nodes else None
        if hunt is None or now_us() < time_us(hunt["closes_at"]) + OFF_US:
            return False
        made_ms = time_us(hunt["closes_at"]) // 1000 - 1
        results = self.play({self.player(): [{**self._claim(name), "time_ms": made_ms}]
                             for name in ("gate", "encore")})
        return all(result.get("definition_version", 0) <= hunt["version"] for result in results)

    def _send(self, actions: list[Json]) -> Iterator[Json]:
        """Yields the lines of those that were answered."""
        nodes = wait_until("a running node", self.nodes)
        sender = After(self.chance.sample(nodes, len(nodes)), self.hunt["hunt"])
        sender.send_all(actions, PHASE)
        self.lines += sender.lines
        return (line for line in sender.lines if "result" in line)

    def play(self, parts: Parts, last_seq: int = 0) -> list[Json]:
        """Sends the next action of all players together, until none is left. Returns the results."""
        results, seq = [], last_seq
        until = time.monotonic() + PATIENCE_S
        while any(parts.values()) and not self.cancelled.is_set():
            if time.monotonic() > until:
                raise Failure(f"the scripted players could not finish within {PATIENCE_S:.0f} s")
            time.sleep(RETRY_S if seq > last_seq else 0)
            seq += 1
            for line in self._send([{"player": player, "seq": seq, "time_ms": now_us() // 1000, **actions[0]}
                                    for player, actions in parts.items() if actions]):
                if line["result"]["outcome"] not in REPEATED:
                    parts[line["player"]].pop(0)
                    results.append(line["result"])
        return results
