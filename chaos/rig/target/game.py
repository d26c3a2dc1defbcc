"""A game on a cluster whose nodes come and go without the rig's doing.

The cluster counts as one server, so no step waits for a particular node."""

import math
import time
from concurrent.futures import ThreadPoolExecutor
from functools import partial
from pathlib import Path
from typing import Any

from asking import ANSWER_S
from clock import now_us
from host import Failure
from judge.exercise import counted
from play.ageing import Facts
from play.game import Game, Rules
from play.load import Load
from play.watch import WAIT_S, Watch
from stage.server import Server
from target.hunt import TemporaryHunt
from target.interrupts import Interrupts
from target.service import Service

Json = dict[str, Any]

LOOK_S = 0.05
STALE_S = 5.0
SET_UP_ATTEMPTS = 3
LOAD_ATTEMPTS = 20
LAST_EPOCHS = 3  # whose boards are read at any cost
READERS = 16  # concurrent requests


class TargetWatch(Watch):
    """Records each address while it is reachable, and nothing about other hunts."""

    def __init__(self, service: Service, hunt: str, folder: Path, visits: bool) -> None:
        super().__init__(list(service.addresses), hunt, folder, visits)
        self.service = service

    def note(self, node: Server, page: str, body: Any, asked_us: int) -> None:
        if page == "epoch":
            body = {**body, "hunts": [one for one in body["hunts"] if one.get("hunt", self.hunt) == self.hunt]}
        if page == "hand" and not all(address.is_node for address in self.service.addresses):
            body = {**body, "tries": body["tries"] + 1}  # the load balancer may have made another
        super().note(node, page, body, asked_us)

    def look(self, node: Server, page: str, path: str, wait_s: float = WAIT_S) -> Any:
        """A read of the whole service is evidence that the judge needs, so it outlasts an outage."""
        if node is not self.service:
            return super().look(node, page, path, wait_s) if node.runs else None
        asked_us = now_us()
        answer = self.service.insist(f"/v1/hunts/{self.hunt}/info" if page == "hunts" else path)
        if answer.status != 200:
            return None
        self.note(node, page, {"hunts": [answer.value]} if page == "hunts" else answer.value, asked_us)
        return answer.value

    def collect(self, players: list[str], last: int) -> None:
        super().collect([], last)
        if players:
            for epoch in range(last - LAST_EPOCHS + 1, last + 1):
                self.look(self.service, "board", f"/v1/hunts/{self.hunt}/leaderboard?limit=1000&epoch={epoch}")
            self.look(self.service, "awards", f"/v1/hunts/{self.hunt}/awards?limit=1000")
            self._read_players(players)

    def _read_players(self, players: list[str]) -> None:
        """The pool tries each read once. Only the main thread waits out an outage, because Ctrl-C can interrupt it."""
        self.service.say(f"reading back {counted(len(players), 'player')}")
        paths = [f"/v1/hunts/{self.hunt}/players/{player}?consistent=true" for player in players]
        try_once = partial(super().look, self.service, "player", wait_s=ANSWER_S)
        with ThreadPoolExecutor(READERS) as pool:
            for first in range(0, len(paths), READERS):
                batch = paths[first:first + READERS]
                for path, body in zip(batch, list(pool.map(try_once, batch))):
                    if body is None:
                        self.look(self.service, "player", path)


class TargetGame(Game):
    AFTER_PLAY = "play has ended: let the cluster recover. Retrying unanswered actions"
    direct = False

    def __init__(self, temporary: TemporaryHunt, rules: Rules, clock_offset_ms: int, interrupts: Interrupts) -> None:
        super().__init__([temporary.service], rules, Facts({}, {}))
        self.temporary, self.service = temporary, temporary.service
        self.clock_offset_ms, self.interrupts = clock_offset_ms, interrupts
        self.patience_s = self.service.patience_s
        self.publishing_s = 0.0  # how long the latest version took
        self.load: Load | None = None

    def publish(self, hunt: Json) -> Json:
        """Returns once the version is active. A generated hunt's first prize opens two epochs after it was made."""
        begun_us, is_new = now_us(), not self.temporary.confirmed
        shown = self.temporary.publish(hunt)
        self.publishing_s = (now_us() - begun_us) / 1e6
        until_us = max(int(shown["active_from_epoch"]) * self.epoch_ms * 1000,
                       0 if self.rehearsal else begun_us + 2 * self.epoch_ms * 1000)
        wait_s = max(0, until_us - now_us()) / 1e6
        self.rules.say(f"{'created' if is_new else 'updated'} the hunt {self.rules.hunt}; "
                       f"waiting {math.ceil(wait_s)} s for it to take effect")
        time.sleep(wait_s)
        return shown

    def _set_up(self) -> None:
        for _ in range(SET_UP_ATTEMPTS - 1):
            self.put_hunt(self.rules.hunt, self.rules.settings["seconds"])
            if self.publishing_s < STALE_S:
                return
            self.rules.say("an outage has delayed the hunt past its opening times; creating it again")
            self.temporary.delete()
        self.put_hunt(self.rules.hunt, self.rules.settings["seconds"])

    def _try_load(self, options: dict[str, int | str], flags: list[str]) -> Load:
        """Returns it when it plays, or has given up."""
        credentials = self.service.credentials
        extra = {"backend-token-file": credentials.backend_token_file, "ca": credentials.ca_file,
                 "clock-offset": self.clock_offset_ms}
        # cairn-load reads the hunt from the first address that responds, and rejects an unknown host.
        addresses = sorted(self.service.addresses, key=lambda address: not address.reachable)
        load = Load(self.rules.load, self.rules.folder, [one for one in addresses if one.resolves()] or [*addresses],
                    {**options, **{key: str(value) for key, value in extra.items() if value}},
                    [*flags, "--no-resume"])
        try:
            while load.runs and not load.record.exists():
                time.sleep(LOOK_S)
        except BaseException:
            load.close()
            raise
        return load

    def start_load(self, options: dict[str, int | str], flags: list[str]) -> Load:
        for _ in range(LOAD_ATTEMPTS):
            self.temporary.wait_shown()
            self.begun_us = now_us()
            self.load = self._try_load(options, flags)
            if self.load.record.exists():
                (self.rules.folder / "roster.json").unlink(missing_ok=True)  # it has the players' tokens
                return self.load
        raise Failure(f"cairn-load did not start: {self.load and self.load.log.read_text(errors='replace').strip()}")

    def new_watch(self, visits: bool) -> Watch:
        return TargetWatch(self.service, self.rules.hunt, self.rules.folder, visits)

    def _wait_for_players(self) -> None:
        assert self.load is not None
        self.interrupts.graceful = True
        settings = self.rules.settings
        ends = time.strftime("%H:%M:%S", time.localtime(time.time() + settings["seconds"]))
        self.rules.say(f"play has begun: {settings['players']} players for {settings['seconds']} s, until {ends}. "
                       "Break the cluster now; Ctrl-C ends play early")
        while self.load.runs and not self.interrupts.requested:
            time.sleep(LOOK_S)
        self.load.stop()

    def wait_settled(self) -> None:
        self.rules.say(f"waiting about {2 * self.epoch_ms / 1000:.0f} s for the last prizes to be settled")
        super().wait_settled()

    def run(self) -> None:
        self._set_up()
        self.play(self._wait_for_players, self.service.wait_serving)
