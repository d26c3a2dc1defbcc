"""An organiser who edits the running hunt. At even intervals they publish other points, supplies and closing times with
`allow_missing`, pause the hunt and resume it. judge/versions.py checks which version judged each claim."""

import time
from collections.abc import Callable
from typing import Any

from clock import now_us
from play.hunt import moment
from play.organiser import AGAIN_S, Organiser
from play.watch import Watch
from stage.server import Server

Json = dict[str, Any]

ROUNDS = 6  # each creates two versions, and the cluster retains the text of 16
END_NOW_ROUND = 3  # the next one reopens the hunt
MARGIN_S = 0.7  # each other round adds time so shortly before the end
NOT_INPUT = ("version", "active_from_epoch")


class Editor(Organiser):
    def __init__(self, nodes: Callable[[], list[Server]], hunt: str, seed: int, seconds: int, watch: Watch) -> None:
        super().__init__(nodes, hunt, seed, seconds, watch)
        self.interval_s = seconds / (ROUNDS + 1)

    def _ask(self, method: str, path: str, body: Json | None = None) -> tuple[Server, Any] | None:
        """409 is retried: the version of an earlier attempt is still being committed."""
        response = super()._ask(method, path, body)
        return None if response is None or response[1].status == 409 else response

    def _publish(self, closes_in_s: float) -> None:
        while (response := self._ask("GET", f"/v1/hunts/{self.hunt}")) is None or response[1].status != 200:
            if self.over.wait(AGAIN_S):
                return
        hunt = {key: value for key, value in response[1].value.items() if key not in NOT_INPUT}
        hunt["closes_at"] = moment(now_us() // 1000 + int(1000 * closes_in_s))
        for treasure in hunt["treasures"]:
            if "supply" in treasure:
                treasure |= {"points": self.chance.randrange(20, 200), "supply": self.chance.randint(1, 4)}
        self.order("publish", "PUT", "?allow_missing=true", hunt)

    def _work(self) -> None:
        begun = time.monotonic()
        for number in range(1, ROUNDS + 1):
            if self.over.wait(begun + number * self.interval_s - time.monotonic()):
                return
            self._publish(0 if number == END_NOW_ROUND else self.interval_s + MARGIN_S)
            if not self.over.wait(self.interval_s / 3) and self._may_pause():
                self._pause(extends=False)
