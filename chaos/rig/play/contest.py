"""Contests: short hunts for prizes, beside the main hunt, whose organiser changes all that G3 and G4 are about.

Players claim and read the board at every node, also at one that is cut off. Meanwhile the organiser changes supplies,
voids wins, gives prizes away, pauses, adds time shortly before the end, and ends the hunt early. Once its board is
final, latecomers try to change it, and prizes are passed on. judge/promises.py checks the requests and responses."""

import itertools
import json
import random
import time
import uuid
from collections.abc import Callable
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path
from threading import Event, Lock

from asking import RETRIED, Answer
from clock import now_us
from host import Failure, wait_until
from judge.evidence import CONTESTS, Json, is_grant
from play.after import After, body_of
from play.hunt import moment, treasure
from play.rally_hunt import PATIENCE_S, RETRY_S
from stage.server import Server

ROUND_EPOCHS = (7, 16)  # one contest of each length runs at a time: for many endings, and for long play in a split
ROUNDS = 2  # each creates up to four versions, and the cluster retains the text of 16
TREASURES = 60
UNLIMITED_EVERY = 7
SUPPLIES = (0, 1, 1, 2, 3, 4, 6)  # 0: the version lacks the prize
PLAYERS = 12  # at each node
BATCH = 4
TURNS = 3  # of a node's players, in an epoch
REPEATS = 2  # of a publication that gets 504, before the organiser settles for `allow_missing`
CLAIM_S = 0.5  # a range that is out of reach must not hold up the claims of the others
TIMEOUT_S = 12.0  # longer than a publication waits for the ranges
CODE = "K7QXM2PLRA9T"


def needs_no_retry(answer: Answer) -> bool:
    return answer.status not in RETRIED


class Contest:
    def __init__(self, servers: list[Server], name: str, epoch_ms: int, round_epochs: int, seed: str,
                 cancelled: Event) -> None:
        self.servers, self.name, self.epoch_ms, self.cancelled = servers, name, epoch_ms, cancelled
        self.round_epochs = round_epochs
        self.path = f"/v1/hunts/{name}"
        self.chance = random.Random(seed)
        self.history: list[Json] = []
        self.pages: list[Json] = []
        self.supplies: list[int] = []
        self.closes_ms = 0
        self.guest = ""  # a player who joins, never claims, and is given prizes
        self.voided: set[str] = set()  # players
        self.final_epochs: dict[str, int] = {}  # of each node's latest final board
        self.claims_over, self.over = Event(), Event()

    def play(self) -> Json:
        """Returns the record for the judge."""
        self.closes_ms = now_us() // 1000 + (self.round_epochs + 2) * self.epoch_ms
        created = self._change_supplies()
        hunt = self._read(f"?version={created['version']}")
        self._sleep_until(created["active_from_ms"])
        with ThreadPoolExecutor(2 * len(self.servers)) as pool:
            try:
                users = [pool.submit(work, at) for at in range(len(self.servers))
                         for work in (self._claim, self._watch)]
                self._organise()
            finally:
                self.claims_over.set()
                self.over.set()
        for user in users:
            user.result()
        self._collect(hunt["version"])
        self._request("DELETE", "")
        return {"hunt": hunt, "history": self.history, "pages": self.pages}

    # --- Requests -----------------------------------------------------------------------------------

    def _running(self) -> list[Server]:
        if self.cancelled.is_set():
            raise Failure(f"{self.name} was cancelled")
        return [server for server in self.servers if server.runs]

    def _sleep_until(self, time_ms: float) -> None:
        self.cancelled.wait(time_ms / 1000 - now_us() / 1e6)

    def _sleep(self, epochs: float) -> None:
        self.cancelled.wait(epochs * self.epoch_ms / 1000)

    def _note(self, node: Server, page: str, body: Json, asked_us: int) -> None:
        self.pages.append({"at_us": now_us(), "asked_us": asked_us, "node": node.name, "page": page, "body": body})

    def _request(self, method: str, rest: str, body: Json | None = None, token: str | None = None,
                 is_definite: Callable[[Answer], bool] = needs_no_retry) -> tuple[Server, Answer, int]:
        """Tries random nodes until one gives a definite response. Returns that, and the number of attempts."""
        until = time.monotonic() + PATIENCE_S
        for tries in itertools.count(1):
            for node in self.chance.sample(nodes := self._running(), min(1, len(nodes))):
                answer = node.request(method, self.path + rest, body, token, TIMEOUT_S)
                if answer is not None and is_definite(answer):
                    return node, answer, tries
            if time.monotonic() > until:
                break
            time.sleep(RETRY_S)
        raise Failure(f"{method} {self.path}{rest} did not succeed within {PATIENCE_S:.0f} s")

    def _read(self, rest: str, page: str = "") -> Json:
        """A node that is behind may lack the hunt or the version."""
        asked_us = now_us()
        node, answer, _ = self._request("GET", rest, is_definite=lambda one: one.status == 200)
        if page:
            self._note(node, page, answer.value, asked_us)
        return dict(answer.value)

    def _order(self, what: str, method: str, rest: str, body: Json | None = None,
               refusals: tuple[str, ...] = ()) -> Answer:
        """Records a write. It is retried until it is acknowledged, or refused with one of these codes."""
        def is_definite(answer: Answer) -> bool:
            if answer.status in (400, 401, 403, 422):
                raise Failure(f"{method} {self.path}{rest} returns {answer}")
            return answer.status == 200 or "version" in answer.value or answer.value.get("code") in refusals

        asked_us = now_us()
        node, answer, tries = self._request(method, rest, body, is_definite=is_definite)
        self._note(node, "hand", {"what": what, "tries": tries, "status": answer.status, "answer": answer.value},
                   asked_us)
        return answer

    # --- Players ------------------------------------------------------------------------------------

    def _shared(self, at_us: int) -> int:
        return at_us // 1000 // self.epoch_ms * len(self.servers)

    def _claim(self, at: int) -> None:
        """In each epoch, a node's players go for one prize of their own, and for one that all nodes' players want."""
        node, chance = self.servers[at], random.Random(f"{self.name} {at}")
        seqs = {str(uuid.UUID(int=chance.getrandbits(128), version=4)): itertools.count(1) for _ in range(PLAYERS)}
        while not self.claims_over.wait(self.epoch_ms / 1000 / TURNS):
            if not node.runs:
                continue
            invoked_us = now_us()
            shared = self._shared(invoked_us)
            claims = [{"player": player, "seq": next(seqs[player]), "time_ms": invoked_us // 1000,
                       **treasure("", (shared + chance.choice((0, at))) % TREASURES, 0)["at"]}
                      for player in chance.sample(list(seqs), BATCH)]
            answer = node.request("POST", f"{self.path}/claims", {"claims": claims}, wait_s=CLAIM_S)
            results = answer.value["results"] if answer is not None and answer.status == 200 else []
            for claim, result in itertools.zip_longest(claims, results):
                line = {**claim, "node": node.name, "invoked_us": invoked_us}
                is_known = result is not None and result["outcome"] != "unavailable"
                self.history.append({**line, "returned_us": now_us(), "result": result} if is_known else line)

    def _watch(self, at: int) -> None:
        """Records a board if it is new, and otherwise once in an epoch."""
        node, last, noted_us = self.servers[at], None, 0
        while not self.over.wait(self.epoch_ms / 1000 / TURNS):
            asked_us = now_us()
            board = node.page(f"{self.path}/leaderboard?limit=1000") if node.runs else None
            if board is not None and (board != last or asked_us > noted_us + 1000 * self.epoch_ms):
                self._note(node, "latest", board, asked_us)
                last, noted_us = board, asked_us
                if board.get("final"):
                    self.final_epochs[node.name] = int(board["epoch"])

    def _pending_claims(self) -> list[Json]:
        return [line for line in self.history
                if line.get("result", {}).get("outcome") == "pending" and not is_grant(line)]

    def _resend(self, lines: list[Json], phase: str) -> None:
        sender = After(wait_until("a running node", self._running), self.name, patience_s=PATIENCE_S)
        sender.send_all([body_of(line) for line in lines], phase)
        self.history += sender.lines

    def _come_late(self, token: str, player: str) -> None:
        """A stranger claims and joins, and a player renames themselves."""
        self._resend([{"player": str(uuid.uuid4()), "seq": 1, "x": 0, "y": 0, "time_ms": now_us() // 1000}], "late")
        for what, method, rest, body, own in (
                ("join", "POST", "/join", {"key": "late".ljust(22, "0"), "code": CODE, "name": "Late"}, ""),
                ("rename", "PUT", f"/players/{player}/name", {"name": "Renamed"}, token)):
            asked_us = now_us()
            node, answer, _ = self._request(method, rest, body, own)
            self._note(node, "latecomer", {"what": what, "status": answer.status,
                                           "answer": {"code": answer.value.get("code")}}, asked_us)

    # --- The organiser ------------------------------------------------------------------------------

    def _publish(self) -> Json:
        """Repeats the request after a 504, as its message says."""
        treasures = [treasure(f"prize-{at}", at, 500, decay={"per_ms": 500, "points": 1, "floor": 100}, supply=supply)
                     if at % UNLIMITED_EVERY else treasure(f"spot-{at}", at, 10)
                     for at, supply in enumerate(self.supplies) if supply or at % UNLIMITED_EVERY == 0]
        hunt = {"hunt": self.name, "plane": "flat", "closes_at": moment(self.closes_ms), "join": {"code": CODE},
                "treasures": treasures}
        for _ in range(1 + REPEATS):
            answer = self._order("publish", "PUT", "", hunt, ("ranges_unavailable",))
            if answer.status != 504:
                break
        if answer.status != 200:
            answer = self._order("publish", "PUT", "?allow_missing=true", hunt)
        return dict(answer.value)

    def _draw_supplies(self) -> None:
        self.supplies = self.chance.choices(SUPPLIES, k=TREASURES)

    def _change_supplies(self) -> Json:
        self._draw_supplies()
        return self._publish()

    def _close_in(self, epochs: int) -> None:
        self.closes_ms = now_us() // 1000 + epochs * self.epoch_ms
        self._publish()

    def _void(self, win: Json) -> None:
        self.voided.add(win["player"])
        self._order("void", "PUT", f"/players/{win['player']}/actions/{win['seq']}/void")

    def _void_any(self) -> None:
        """Unlike the list of finders, receipts can be read while a range is unavailable."""
        lines = self._pending_claims()
        for line in self.chance.sample(lines[:40], min(len(lines), 8)):
            path = f"{self.path}/players/{line['player']}/actions/{line['seq']}"
            receipt = next((node.page(path, 1.0) for node in self.servers if node.name == line["node"]), None)
            if receipt and receipt["outcome"] == "won" and not receipt.get("voided"):
                self._void(line)
                return

    def _play_round(self) -> None:
        """In a split, a publication can take longer than a short round, which must not miss its extension."""
        changes = [self._change_supplies] if self.round_epochs > min(ROUND_EPOCHS) else []
        for step in (*changes, self._void_any, *changes):
            self._sleep(self.chance.uniform(0.1, 0.25) * self.round_epochs)
            step()
            self._give_contested()
        self._sleep_until(self.closes_ms - self.chance.uniform(0.3, 1.2) * self.epoch_ms)
        if self.chance.random() < 0.4:
            self._order("pause", "PUT", "/pause")
            self._sleep(4)  # beyond the time at which the board would have become final
            self._order("resume", "DELETE", "/pause?extend=true")
        if self.chance.random() < 0.5:
            self._draw_supplies()
        self._close_in(self.round_epochs)

    def _wait_final(self, epochs: int) -> None:
        """Until every node has shown a final board of an epoch that lies so far ahead."""
        epoch = now_us() // 1000 // self.epoch_ms + epochs
        wait_until(f"the board of {self.name} to be final", lambda: all(
            self.final_epochs.get(node.name, 0) >= epoch for node in self._running()), PATIENCE_S)

    def _grant(self, what: str, player: str, prize: str, body: Json, refusals: tuple[str, ...] = ()) -> None:
        invoked_us = now_us()
        answer = self._order(what, "PUT", f"/players/{player}/finds/{prize}", body, refusals)
        if answer.status == 200:
            self._note_grant(player, body, answer.value, invoked_us)

    def _note_grant(self, player: str, body: Json, receipt: Json, invoked_us: int) -> None:
        self.history.append({"player": player, "seq": int(receipt["seq"]), **body, "invoked_us": invoked_us,
                             "returned_us": now_us(), "result": receipt})

    def _give_contested(self) -> None:
        """The gift competes with the claims of all nodes' players."""
        at = self._shared(now_us()) % TREASURES
        if self.guest and at % UNLIMITED_EVERY:
            self._grant("gift", self.guest, f"prize-{at}", {"award": True}, ("sold_out", "unknown_treasure"))

    def _find_heir(self, prize: str, kind: str, finders: list[Json]) -> tuple[str, Json] | None:
        """Returns a player who has not won the prize, and the body of their grant."""
        if kind == "gift":
            heirs: list[tuple[str, Json]] = [(self.guest, {"award": True})]
        else:
            claims = finders if kind == "lost" else self._read_sold_out(prize)
            heirs = [(one["player"], {"as_of": one["hlc"]}) for one in claims
                     if one["outcome"] == kind and one["player"] != self.guest]
        winners = {one["player"] for one in finders if one["outcome"] == "won"}
        return next((heir for heir in heirs if heir[0] not in winners), None)

    def _read_sold_out(self, prize: str) -> list[Json]:
        asked_us = now_us()
        node, answer, _ = self._request("GET", f"/treasures/{prize}/finders?sold_out=true&limit=1000",
                                        is_definite=lambda one: one.status == 200)
        self._note(node, "sold_out", {"treasure": prize, **answer.value}, asked_us)
        return list(answer.value["finders"])

    def _pass_on(self) -> None:
        """For each kind of heir, voids a win of a prize that is within its supply, and grants it to them, twice."""
        kinds = ["lost", "sold_out", *(["gift"] if self.guest else [])]
        for award in self._read("/awards?limit=1000")["awards"]:
            prize, wins = award["treasure"], [one for one in award["winners"] if not one.get("voided")]
            if not kinds or not 0 < len(wins) <= award.get("supply", 0):
                continue
            finders = self._read(f"/treasures/{prize}/finders?limit=1000")["finders"]
            for kind in kinds:
                if heir := self._find_heir(prize, kind, finders):
                    self._void(next(one for one in finders if one["outcome"] == "won" and not one.get("voided")))
                    for _ in range(2):
                        self._grant("grant", heir[0], prize, heir[1])
                    kinds.remove(kind)
                    break

    def _organise(self) -> None:
        joined = self._request("POST", "/join", {"key": "early".ljust(22, "0"), "code": CODE, "name": "Early"}, "",
                               lambda one: one.status in (200, 403))[1].value
        self.guest = joined.get("player", "")
        for _ in range(ROUNDS):
            self._play_round()
        self._sleep(self.chance.uniform(2, 3))
        self._close_in(0)
        if any(page["body"].get("what") == "pause" and page["body"]["tries"] > 1 for page in self.pages):
            self._order("resume", "DELETE", "/pause")  # a delayed attempt may have paused the hunt again
        self._sleep(2)
        self.claims_over.set()
        self._wait_final(0)
        if "token" in joined:  # an outage can delay the join until the hunt has closed
            self._come_late(joined["token"], joined["player"])
        self._wait_final(1)
        self._resend([line for line in self.history if "result" not in line], "unanswered")
        self._pass_on()
        self._wait_final(2)

    def _collect(self, first_version: int) -> None:
        """Reads the result of every claim, and what the organiser's requests did."""
        answered = {(line["player"], line["seq"]) for line in self.history if "result" in line}
        self._resend([line for line in self.history if (line["player"], line["seq"]) not in answered], "unanswered")
        self._resend(self._pending_claims(), "again")
        self._read("/awards?limit=1000", "awards")
        # An attempt that got no response may have made a gift too.
        last_seq = self._read(f"/players/{self.guest}?consistent=true")["last_seq"] if self.guest else 0
        for seq in range(1, int(last_seq) + 1):
            invoked_us = now_us()
            receipt = self._read(f"/players/{self.guest}/actions/{seq}")
            self._note_grant(self.guest, {"award": True}, receipt, invoked_us)
        for player in sorted(self.voided):
            self._read(f"/players/{player}/corrections?consistent=true", "corrections")
        newest = max(self._read("")["version"], *(page["body"]["answer"].get("version", 0) for page in self.pages
                                                  if page["page"] == "hand"))
        for version in range(first_version + 1, newest + 1):
            self._read(f"?version={version}", "version")


class Contests:
    def __init__(self, servers: list[Server], folder: Path, seed: int, epoch_ms: int) -> None:
        self.servers, self.seed, self.epoch_ms = servers, seed, epoch_ms
        self.file = folder / CONTESTS
        self.numbers = itertools.count(1)
        self.lock = Lock()
        self.over = Event()  # no further contest begins
        self.cancelled = Event()

    def run(self) -> None:
        with ThreadPoolExecutor(len(ROUND_EPOCHS)) as pool:
            list(pool.map(self._run_lane, ROUND_EPOCHS))

    def _run_lane(self, round_epochs: int) -> None:
        while not self.over.is_set():
            name = f"contest-{next(self.numbers)}"
            record = Contest(self.servers, name, self.epoch_ms, round_epochs, f"{name} {self.seed}",
                             self.cancelled).play()
            with self.lock, open(self.file, "a", encoding="utf-8") as file:
                file.write(json.dumps(record, ensure_ascii=False) + "\n")
