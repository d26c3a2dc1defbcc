"""The organiser of the hunt, while things break: players are banned, given points, voided, named and
erased; the hunt is paused and resumed; everybody gets a message. Requests go to any node and are
retried until one answers, as docs/running.md says. Requests and answers are evidence, too."""

import math
import random
import threading
import time
from functools import partial
from typing import Any, Callable

from clock import now_us
from host import Failure, wait_until
from play.watch import Watch
from stage.server import Server

Json = dict[str, Any]

FIRST_S = 2.0
EACH_S = (0.1, 0.5)
PAUSE_S = (1.0, 2.0)
PAUSES = 2
EXTENSION_MAX_S = 5.0  # in all, before the freeze: see OPEN_MS in hunt.py
RESUME_S = 2.0  # a resume takes effect up to two epochs later, which counts towards the extension
PAUSES_END = 0.5  # of the time that is played: boards are frozen later
FROZEN_PAUSE = 0.85  # of that time: one more pause, whose extension must not move the freeze
ERASURES_BEGIN = 0.2  # of that time: by then most players are on the board
ERASED_SHARE = 0.2  # of the players, at most
BANNED_SHARE = 0.2  # of the players, at most, or few would be left to play in a long run
AGAIN_S = 0.1
MOMENT_US = 1000000
WAIT_S = 3.0
PATIENCE_S = 60.0
POSTPONE_S = 10.0  # then an operation waits for `finish`, so that the organiser goes on during an outage
NOT_NOW = (500, 502, 503, 504)
POINTS = {"quiz": 20, "dog": 45, "late": -30, "rude": -400}
NAMES = ("Anna", "Zo\u00eb", "\u5fc3", "=1+1", "\u0639\u0644\u064a", "Mia \U0001F438")


class Organiser:
    """with Organiser(...) as organiser: it works from `start` to `finish`."""

    def __init__(self, nodes: Callable[[], list[Server]], hunt: str, seed: int, seconds: int,
                 watch: Watch) -> None:
        self.nodes, self.hunt, self.watch = nodes, hunt, watch
        self.chance = random.Random(f"hand {seed}")
        self.pauses_until = time.monotonic() + PAUSES_END * seconds
        self.frozen_pause_at = time.monotonic() + FROZEN_PAUSE * seconds
        self.erasures_from = time.monotonic() + ERASURES_BEGIN * seconds
        self.pauses = 0
        self.extended_s = 0.0
        self.paused = False
        self.resumes_us = 0
        self.players: list[str] = []  # on the board, aliases of erased players included
        self.regulars: set[str] = set()  # on the board before the first erasure, so no aliases
        self.banned: list[str] = []
        self.adjusted: list[tuple[str, str]] = []
        self.named: set[str] = set()
        self.touched: set[str] = set()  # to whom something was done, or was asked for
        self.retried: set[str] = set()  # an earlier try of an order about them may still arrive
        self.erased: dict[str, Json] = {}  # by player: erasures that were done, or may have been
        self.aliases: dict[str, str] = {}  # by player: the id that the erased record has now
        self.undone: list[Json] = []  # asked for, and nobody has said whether it is done
        self.lines: list[Json] = []  # for the history: the actions of players whom the organiser sends out
        self.over = threading.Event()
        self.thread: threading.Thread | None = None

    def __enter__(self) -> "Organiser":
        return self

    def __exit__(self, *_: object) -> None:
        self.end()

    def start(self) -> None:
        self.thread = threading.Thread(target=self._work)
        self.thread.start()

    def end(self) -> None:
        self.over.set()
        if self.thread is not None:
            self.thread.join()

    # --- Asking -----------------------------------------------------------------------------------

    def _ask(self, method: str, path: str, body: Json | None = None) -> tuple[Server, Any] | None:
        """One of the nodes; None: it does not answer, or not now."""
        nodes = self.nodes()
        if not nodes:
            return None
        node = self.chance.choice(nodes)
        answer = node.request(method, path, body, wait_s=WAIT_S)
        return None if answer is None or answer.status in NOT_NOW else (node, answer)

    def _order(self, order: Json, patience_s: float) -> Any:
        """Until it is answered; the answer is noted. None: in vain, so it may be done or not."""
        persists = order["what"] in ("pause", "resume") and not self.over.is_set()  # or nobody could play on
        until = math.inf if persists else time.monotonic() + patience_s
        order.setdefault("asked_us", now_us())
        while True:
            order["tries"] = order.get("tries", 0) + 1
            told = self._ask(order["method"], f"/v1/hunts/{self.hunt}{order['path']}", order.get("body"))
            if told is not None:
                break
            self.retried.add(order.get("player", ""))
            if time.monotonic() > until or (self.over.is_set() and patience_s < PATIENCE_S):
                self.undone.append(order)
                return None
            time.sleep(AGAIN_S)
        node, answer = told
        self.watch.note(node, "hand", {**order, "status": answer.status, "answer": answer.value},
                        order["asked_us"])
        if order["what"] == "resume" and answer.status == 200:
            self.paused = False
            self.resumes_us = 1000 * answer.value.get("resumes_ms", 0)
        return answer

    def order(self, what: str, method: str, path: str, body: Json | None = None, **more: Any) -> bool:
        """True: it is done."""
        order: Json = {"what": what, "method": method, "path": path, **more}
        if body is not None:
            order["body"] = body
        answer = self._order(order, POSTPONE_S)
        return answer is not None and answer.status == 200

    def of_player(self, what: str, method: str, player: str, rest: str, body: Json | None = None,
                  **more: Any) -> bool:
        self.touched.add(player)
        return self.order(what, method, f"/players/{player}{rest}", body, player=player, **more)

    # --- Actions ----------------------------------------------------------------------------------

    def _somebody(self) -> str:
        return self.chance.choice(self.players)

    def _awards(self) -> list[Json]:
        told = self._ask("GET", f"/v1/hunts/{self.hunt}/awards?limit=1000")
        return list(told[1].value.get("awards", [])) if told is not None else []

    def _finders(self, treasure: str) -> list[Json]:
        """All pages; none if one is not answered."""
        finders: list[Json] = []
        cursor = ""
        while True:
            told = self._ask("GET", f"/v1/hunts/{self.hunt}/treasures/{treasure}/finders?limit=1000{cursor}")
            if told is None or told[1].status != 200:
                return []
            finders += told[1].value["finders"]
            if "next_cursor" not in told[1].value:
                return finders
            cursor = f"&cursor={told[1].value['next_cursor']}"

    def _why(self) -> Json:
        return {"reason": self.chance.choice(("two phones", "storm", "")), "by": "desk"}

    def ban(self, player: str = "") -> None:
        player = player or self._somebody()
        if self.of_player("ban", "PUT", player, "/ban", self._why()):
            self.banned.append(player)
        if len(self.banned) > BANNED_SHARE * len(self.regulars):
            self.unban()

    def unban(self) -> None:
        if self.banned and (player := self._record(self.banned.pop(0))):
            self.of_player("unban", "DELETE", player, "/ban")

    def adjust(self, player: str = "") -> None:
        """The same again is the same."""
        player, key = player or self._somebody(), self.chance.choice(list(POINTS))
        for _ in range(self.chance.randint(1, 2)):
            if self.of_player("adjust", "PUT", player, f"/adjustments/{key}",
                              {"points": POINTS[key], **self._why()}, key=key, points=POINTS[key]):
                self.adjusted.append((player, key))

    def withdraw(self) -> None:
        if self.adjusted:
            adjusted, key = self.adjusted.pop(0)
            if player := self._record(adjusted):
                self.of_player("withdraw", "DELETE", player, f"/adjustments/{key}", key=key, points=POINTS[key])

    def void(self) -> None:
        """A find, or a win, of a treasure that is drawn. What is pending is refused."""
        names = ["gate", "bell", *[one["treasure"] for one in self._awards() if one["winners"]][-6:]]
        good = [one for one in self._finders(self.chance.choice(names)) if one["player"] in self.players
                and not one.get("voided") and one["outcome"] in ("found", "won")]
        if good:
            self._void(self.chance.choice(good))

    def _void(self, find: Json) -> None:
        self.of_player("void", "PUT", find["player"], f"/actions/{find['seq']}/void", self._why(),
                       seq=int(find["seq"]))

    def name(self, player: str = "") -> None:
        """Each once: an earlier try may still be under way. An erased record stays without a name."""
        player = player or self._somebody()
        if player in self.regulars and player not in self.named:
            self.named.add(player)
            name = self.chance.choice(NAMES)
            self.of_player("name", "PUT", player, "/name", {"name": name}, name=name)

    def tell(self) -> None:
        text = f"storm {self.chance.randrange(1000)}: come back"
        self.order("tell", "PUT", "/message", {"text": text}, text=text)

    def pause(self) -> None:
        if self.pauses < PAUSES and time.monotonic() <= self.pauses_until and self._may_pause():
            self.pauses += 1
            self._pause(self.chance.random() < 0.6, EXTENSION_MAX_S - self.extended_s)

    def _pause_while_frozen(self) -> None:
        if time.monotonic() >= self.frozen_pause_at and self._may_pause():
            self.frozen_pause_at = math.inf
            self._pause(extends=True)

    def _may_pause(self) -> bool:
        return not self.paused and now_us() >= self.resumes_us + MOMENT_US

    def _pause(self, extends: bool, extension_max_s: float = math.inf) -> None:
        """For a while. Whether it is done or not: `finish` asks once more, and lets it go on."""
        self.paused, began = True, time.monotonic()
        if self.order("pause", "PUT", "/pause", self._why()):
            self.over.wait(self.chance.uniform(*PAUSE_S))
            extends = extends and time.monotonic() + RESUME_S - began <= extension_max_s
            self.resume(extends)
            self.extended_s += time.monotonic() + RESUME_S - began if extends else 0

    def resume(self, extends: bool) -> None:
        self.order("resume", "DELETE", f"/pause?extend={str(extends).lower()}", extends=extends)

    # --- Erasures ---------------------------------------------------------------------------------

    def erase(self) -> None:
        """A player who goes on playing. The request is sent once, since a retry could erase the new
        player who has the id by then. The stamp of a find identifies the record afterwards."""
        if time.monotonic() < self.erasures_from or len(self.erased) >= ERASED_SHARE * len(self.regulars):
            return
        candidates = self.regulars - self.retried - set(self.erased)
        finds = [one for one in self._finders("gate") if one["player"] in candidates]
        if not finds:
            return
        winners = {one["player"] for award in self._awards() for one in award["winners"]}
        preferred = self.chance.choice((winners, self.touched))
        find = self.chance.choice([one for one in finds if one["player"] in preferred] or finds)
        player = find["player"]
        self.name(player)
        if player in self.retried:
            return
        order: Json = {"what": "erase", "player": player, "tries": 1, "asked_us": now_us()}
        told = self._ask("DELETE", f"/v1/hunts/{self.hunt}/players/{player}")
        if told is not None:
            self.watch.note(told[0], "hand", {**order, "status": told[1].status, "answer": told[1].value},
                            order["asked_us"])
            if told[1].status != 200:
                return
            order["told_us"] = now_us()
        self.erased[player] = {**order, "acknowledged": told is not None, "find": find}
        self.players = [one for one in self.players if one != player]

    def _owner(self, player: str, finders: list[Json]) -> str | None:
        """The id that the erased player's find is listed under."""
        find = self.erased[player]["find"]
        return next((one["player"] for one in finders if (one["hlc"], one["range"]) == (find["hlc"], find["range"])), None)

    def _find_aliases(self) -> list[str]:
        """Returns the erased players whose alias has just become known."""
        waiting = [player for player in self.erased if player not in self.aliases]
        finders = self._finders("gate") if waiting else []
        found = {player: alias for player in waiting if (alias := self._owner(player, finders)) and alias != player}
        for player, alias in found.items():
            self.erased[player].setdefault("told_us", now_us())
            self.touched |= {player, alias}
        self.aliases |= found
        return list(found)

    def _correct_erased(self) -> None:
        """Each gets a correction at once. Later ones come as for anybody on the board. A random one may change
        nothing, so each also gets an adjustment under a key of its own."""
        for player in self._find_aliases():
            alias = self.aliases[player]
            self.of_player("adjust", "PUT", alias, "/adjustments/erased", {"points": 1}, key="erased", points=1)
            self.chance.choice((partial(self.adjust, alias), partial(self.ban, alias), partial(
                self._void, {**self.erased[player]["find"], "player": alias})))()

    def _record(self, player: str) -> str | None:
        """The id of the record that a player had; None: not known yet."""
        return self.aliases.get(player) if player in self.erased else player

    def _receipts(self, player: str, seqs: set[int]) -> list[Json]:
        path = f"/v1/hunts/{self.hunt}/players/{player}/actions"
        told = [wait_until("a receipt", partial(self._ask, "GET", f"{path}/{seq}")) for seq in sorted(seqs)]
        return [one[1].value for one in told if one is not None and one[1].status == 200]

    def _collect_erasures(self, history: list[Json]) -> None:
        """What judge/erasures.py reads."""
        self._find_aliases()
        finders = wait_until("the finders", partial(self._finders, "gate")) if self.erased else []
        for player, order in self.erased.items():
            asked, alias = now_us(), self._owner(player, finders)
            seqs = {line["seq"] for line in history if line["player"] == player}
            receipts = {one: self._receipts(one, seqs) for one in {player, alias or player}}
            self.watch.note(self.nodes()[0], "erasure",
                            {"told_us": asked, **order, "alias": alias, "receipts": receipts}, asked)

    # --- While they play --------------------------------------------------------------------------

    def _look(self) -> None:
        """The new player under an erased id is left alone, so that each order is about one record."""
        told = self._ask("GET", f"/v1/hunts/{self.hunt}/leaderboard?limit=1000")
        if told is not None and told[1].status == 200:
            shown = {one["player"] for one in told[1].value["entries"]}
            self.players = sorted(shown - set(self.erased)) or self.players
            if not self.erased:
                self.regulars |= shown

    def _work(self) -> None:
        weights: dict[Callable[[], None], int] = {
            self.adjust: 4, self.void: 4, self.ban: 3, self.erase: 3, self.unban: 2, self.withdraw: 2, self.name: 2,
            self.tell: 1, self.pause: 3}
        self.over.wait(FIRST_S)
        while not self.over.wait(self.chance.uniform(*EACH_S)):
            self._look()
            if self.players:
                self.chance.choices(list(weights), list(weights.values()))[0]()
            if not self.aliases:
                self.erase()  # every run needs one
            self._correct_erased()
            self._pause_while_frozen()

    def finish(self) -> None:
        """When all nodes run again: what nobody has answered is asked for until somebody does, and the
        hunt goes on."""
        self.end()
        orders, self.undone = self.undone, []
        for order in orders:
            if self._order(order, PATIENCE_S) is None:
                raise Failure(f"no node confirmed the operation: {order['what']}")
        if self.paused:
            self.resume(extends=True)

    def collect(self, history: list[Json]) -> None:
        """What nodes know of it in the end."""
        self._collect_erasures(history)
        nodes = self.nodes()
        for at, player in enumerate(sorted(self.touched)):
            self.watch.look(nodes[at % len(nodes)], "corrections",
                            f"/v1/hunts/{self.hunt}/players/{player}/corrections?consistent=true", WAIT_S)
        for node in nodes:
            self.watch.look(node, "hunts", "/v1/hunts", WAIT_S)
        # A cancelled version leaves a gap in the numbers.
        newest = wait_until("the hunt", partial(nodes[0].page, f"/v1/hunts/{self.hunt}"))["version"]
        for version in range(1, int(newest) + 1):
            self.watch.look(nodes[0], "version", f"/v1/hunts/{self.hunt}?version={version}", WAIT_S)
