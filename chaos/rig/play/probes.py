"""Probes of every row of the availability table, sent during an outage to the nodes for which the table holds.

A probe is one request, without retries. It is recorded with its response, and judge/availability.py compares that
with the table. Each node has a thread for the quick probes; changes of hunts and the backup have one thread each."""

import hashlib
import json
import secrets
import subprocess
import tempfile
import threading
from collections.abc import Callable
from concurrent.futures import Future, ThreadPoolExecutor
from functools import partial
from pathlib import Path
from typing import Any

from asking import ask
from availability_table import GRACE_US
from clock import now_us
from host import Failure, wait_until
from play.hunt import moment
from play.probe_hunts import CODE, PICTURE_HASH, TIMEOUT_S, ProbeHunts, sleep_until
from stage.cluster import Cluster
from stage.node import Node

Json = dict[str, Any]

PAUSE_S = 2.0  # between a thread's rounds
PLACES_PER_RANGE = 4  # of `join.max`: few, so that ranges run out of them
JOIN_ROUNDS = 6  # with `join.max`, unless every group has its quorum
SETTLE_EPOCHS, SETTLE_S = 3, 3.0  # the time in which a prize is decided, if it can be
SKEW_MS = 250
WEB_PAGES = ("/", "/admin", "/play/{hunt}", "/screen/{hunt}", "/pages/style.css")
NAME = "Renamed"


def digest(content: bytes) -> Json:
    return {"sha256": hashlib.sha256(content).hexdigest()}


class Probes:
    def __init__(self, cluster: Cluster, lost: Json, prefix: str) -> None:
        """lost: the outage, as faults/quorums.py plans it. prefix: of the ids of the hunts."""
        self.cluster, self.lost = cluster, lost
        self.nodes = [node for node in cluster.members_now if node.name in lost["serving"]]
        self.hunts = ProbeHunts(self.nodes[0], prefix, cluster.settings)
        # A node that is cut off has lost every range, and gets the probes of both kinds.
        self.healthy = [number for number in range(self.hunts.ranges) if number not in lost["ranges"]] or lost["ranges"]
        self.has_quorums = lost["fault"] == "L"
        # A replica of the system group that has not restarted can be reached.
        self.has_files = lost["fault"] != "M" and not set(lost["system"]).isdisjoint(lost["serving"])
        self.records: list[Json] = []
        self.facts: Json = {}  # about the hunts, for the judge
        self.over = threading.Event()
        self.loops: list[Callable[[int], None]] = [
            *(partial(self._node_round, at) for at in range(len(self.nodes))), self._change_round, self._backup_round]
        self.rounds = [0] * len(self.loops)
        self.threads: list[Future[None]] = []

    def prepare(self, seconds: float) -> None:
        """seconds: of the outage. With all quorums, `join.max` lasts for most of it."""
        joins = int(len(self.nodes) * seconds / (1.5 * PAUSE_S)) if self.has_quorums else 0
        places = max(joins, PLACES_PER_RANGE * self.hunts.ranges)
        self.hunts.create(2 * len(self.nodes), places)  # the second half is for probe_restarted()
        frozen = {role: [self.hunts.player(number, role) for number in self.healthy]
                  for role in ("claims", "banned", "erased", "renamed")}
        self.facts = {"closes_us": 1000 * self.hunts.closes_ms, "picture": PICTURE_HASH, "name": NAME, "frozen": frozen,
                      "places": places}

    def start(self) -> None:
        pool = ThreadPoolExecutor(len(self.loops))
        self.threads = [pool.submit(self._loop, at) for at in range(len(self.loops))]
        pool.shutdown(wait=False)

    def _loop(self, at: int) -> None:
        pause_s = GRACE_US / 1e6
        while not self.over.wait(pause_s):
            self.loops[at](self.rounds[at])
            self.rounds[at] += 1
            pause_s = PAUSE_S

    @property
    def have_all_run(self) -> bool:
        """Twice, because the second round sees the effects of the first. A thread that has failed ends the outage."""
        return min(self.rounds) >= 2 or any(thread.done() for thread in self.threads)

    def probe_restarted(self, node: Node) -> None:
        """Repeats the probes that are sent only once. Returns when every node has also had a whole round."""
        rounds = self.rounds[:len(self.nodes)]
        if self.has_files and not self.lost["ranges"]:
            self._probe_backup(node)
        self._probe_prize(node, self.hunts.player(self.healthy[0], "winner", len(self.nodes) + self.nodes.index(node)))
        wait_until("a round of probes", lambda: all(now >= then + 2 for now, then in zip(self.rounds, rounds)))

    def stop(self) -> None:
        self.over.set()
        for thread in self.threads:
            thread.exception()

    # --- Requests -----------------------------------------------------------------------------------

    def _probe(self, operation: str, node: Node, method: str, path: str, body: Json | None = None, *,
               public: bool = False, read: Callable[[bytes], Any] = json.loads, **context: Any) -> Json:
        """Returns the record, which the caller may extend. Status 0: there was no response."""
        invoked_us = now_us()
        answer = ask(node.http, method, path, body, "" if public else node.token, TIMEOUT_S, read=read)
        record = {"operation": operation, "request": f"{method} {path}", "node": node.name, "invoked_us": invoked_us,
                  "returned_us": now_us(), "status": answer.status if answer else 0,
                  "body": answer.value if answer else {}, **context}
        self.records.append(record)
        return record

    def _claim(self, operation: str, node: Node, player: str, target: str = "gate") -> Json:
        return self._probe(operation, node, "POST", self.hunts.path("play", "/claims"),
                           self.hunts.claims([player], target))

    def _player_path(self, hunt: str, player: str, rest: str = "") -> str:
        return self.hunts.path(hunt, f"/players/{player}{rest}")

    # --- One node -----------------------------------------------------------------------------------

    def _node_round(self, at: int, turn: int) -> None:
        node, healthy = self.nodes[at], self.healthy[(at + turn) % len(self.healthy)]
        self._probe("ready", node, "GET", "/readyz", public=True)
        self._probe("ready_traffic", node, "GET", "/readyz?scope=traffic", public=True)
        if self.lost["ranges"]:
            lost = self.lost["ranges"][turn % len(self.lost["ranges"])]
            self._probe_range(at, lost, "write_lost", "write_lost", "write_lost", "page_lost")
        self._probe_range(at, healthy, "claim", "ban", "erase", "page")
        self._probe_join("join", node, "open")
        if turn < JOIN_ROUNDS or self.has_quorums:
            self._probe_join("join_limited", node, "limited")
        self._probe("board", node, "GET", self.hunts.path("play", "/leaderboard?limit=1"), public=True)
        self._probe("board", node, "GET", self.hunts.path("ending", "/leaderboard"), public=True, ending=True)
        self._probe("frozen_board", node, "GET", self.hunts.path("frozen", "/leaderboard?limit=1000"), public=True)
        self._probe_web(node, turn)
        if turn == 0:
            if at == 0:
                self._correct_frozen(node)
            self._probe_prize(node, self.hunts.player(healthy, "winner", at))

    def _probe_range(self, at: int, number: int, claim: str, ban: str, erase: str, page: str) -> None:
        """The last four are the operations under which the probes count."""
        node, player = self.nodes[at], partial(self.hunts.player, number, node=at)
        self._claim(claim, node, player("claims"))
        self._probe(ban, node, "PUT", self._player_path("play", player("banned"), "/ban"))
        self._probe(erase, node, "DELETE", self._player_path("play", player("erased")))
        path = self._player_path("play", player("claims"))
        self._probe(page, node, "GET", path, range=number, consistent=False)
        self._probe(page, node, "GET", f"{path}?consistent=true", range=number, consistent=True)

    def _probe_join(self, operation: str, node: Node, hunt: str) -> None:
        body = {"key": secrets.token_urlsafe(18), "code": CODE}
        self._probe(operation, node, "POST", self.hunts.path(hunt, "/join"), body, public=True, join=body)

    def _probe_web(self, node: Node, turn: int) -> None:
        page = WEB_PAGES[turn % len(WEB_PAGES)].format(hunt=self.hunts.name("play"))
        self._probe("web", node, "GET", page, public=True, read=digest)
        if self.has_files:
            self._probe("web", node, "GET", self.hunts.path("play", f"/files/{PICTURE_HASH}"), public=True,
                        read=digest, picture=True)

    def _correct_frozen(self, node: Node) -> None:
        if self.lost["fault"] == "M":
            return
        players = self.facts["frozen"]
        for banned, erased, renamed in zip(players["banned"], players["erased"], players["renamed"]):
            self._probe("ban", node, "PUT", self._player_path("frozen", banned, "/ban"))
            self._probe("erase", node, "DELETE", self._player_path("frozen", erased))
            ask(node.http, "PUT", self._player_path("frozen", renamed, "/name"), {"name": NAME}, node.token, TIMEOUT_S)
        self.facts["corrected_us"] = now_us()

    def _probe_prize(self, node: Node, player: str) -> None:
        record = self._claim("prize", node, player, "prize")
        result = record["body"].get("results", [{}])[0]
        if result.get("outcome") != "pending":
            return
        sleep_until(now_us() // 1000 + SETTLE_EPOCHS * self.hunts.epoch_ms + int(1000 * SETTLE_S))
        record["receipt_path"] = self._player_path("play", player, f"/actions/{result['seq']}")
        record["receipt"] = node.page(record["receipt_path"], TIMEOUT_S) or {}
        if record["receipt"].get("outcome") == "pending":
            self._probe("erase", node, "DELETE", self._player_path("play", player), pending=True)

    # --- Changes of hunts, and the backup -----------------------------------------------------------

    def _change(self, operation: str, node: Node, method: str, hunt: str, rest: str, body: Json | None = None) -> Json:
        """Once the change is due, a claim in each healthy range shows whether it is in force."""
        record = self._probe(operation, node, method, self.hunts.path(hunt, rest), body)
        if record["status"] == 200:
            due_ms = record["body"].get("ends_ms") or int(record["body"].get("active_from_epoch", 0)) * \
                self.hunts.epoch_ms
            sleep_until(due_ms + SKEW_MS)
            claims = self.hunts.claims(self.hunts.player(number, "claims") for number in self.healthy)
            answer = ask(node.http, "POST", self.hunts.path(hunt, "/claims"), claims, node.token, TIMEOUT_S)
            record["effect"] = answer.value if answer else {}
        return record

    def _edits(self, turn: int) -> list[Json]:
        """Each differs from the one before: a new text with a freeze, the joining closed, and the reveal."""
        text = self.hunts.definition("changed", title=f"Edition {turn}", join={"code": CODE})
        frozen = {"frozen_at": moment(self.hunts.closes_ms)}
        closed = {"join": {"code": CODE, "closed": True}}
        return [text | frozen, text | frozen | closed, text | closed]

    def _end_now(self, node: Node) -> None:
        closes_ms = now_us() // 1000
        ended = self.hunts.definition("ending", closes_at=moment(closes_ms))
        record = self._probe("publish_strict", node, "PUT", self.hunts.path("ending"), ended)
        self.facts["closes_us"] = 1000 * int(record["body"].get("active_from_ms", closes_ms))

    def _change_round(self, turn: int) -> None:
        node, path = self.nodes[turn % len(self.nodes)], self.hunts.path("changed")
        if turn == 0 and self.has_quorums:
            self._end_now(node)
        self._change("pause", node, "PUT", "changed", "/pause")
        self._change("pause", node, "DELETE", "changed", "/pause")
        for edit in self._edits(turn):
            self._change("publish", node, "PUT", "changed", "?allow_missing=true", edit)
        before = node.page(path, TIMEOUT_S)
        edit = self.hunts.definition("changed", title="Strict")
        strict = self._change("publish_strict", node, "PUT", "changed", "", edit)
        strict["unchanged"] = before is not None and node.page(path, TIMEOUT_S) == before
        if turn == 0:
            self._change("delete", node, "DELETE", "spare", "")

    def _backup_round(self, turn: int) -> None:
        """One is enough, and it can take a minute to fail."""
        if turn == 0:
            self._probe_backup(self.nodes[-1])

    def _probe_backup(self, node: Node) -> None:
        folder = Path(tempfile.mkdtemp(prefix=self.hunts.name("backup-"), dir=node.folder))
        record: Json = {"operation": "backup", "request": "cairnctl backup", "node": node.name, "invoked_us": now_us()}
        try:
            self.cluster.back_up(folder / "backup.cairn", node, ("--now",))
            record |= {"status": 200, "body": {}}
        except Failure as failure:
            record |= {"status": 0, "body": {"detail": str(failure)}}
        except subprocess.TimeoutExpired:
            record |= {"status": 0, "body": {"code": "timeout"}}
        self.records.append(record | {"returned_us": now_us(), "files": [one.name for one in folder.iterdir()]})

    # --- After the outage ---------------------------------------------------------------------------

    def finish(self) -> None:
        """Completes the records, and waits for what the outage has delayed."""
        for thread in self.threads:
            thread.result()
        self._find_ranges_of_joins()
        for record in self.records:
            if "receipt_path" in record:
                wait_until("a prize to be won after the outage", partial(self._is_won, record["receipt_path"]))
        wait_until("every range to use the newest version", self._is_current_everywhere)
        ending = self.hunts.path("ending", "/leaderboard")
        wait_until("the board of a closed hunt to be final", lambda: "final" in self.hunts.require("GET", ending))

    def _find_ranges_of_joins(self) -> None:
        """A key's player, and so its range, is known only once it has joined. A join that turns out to have gone to a
        lost range counts under that row."""
        self.hunts.publish("limited", join={"code": CODE})
        joins = [record for record in self.records if "join" in record]
        players = [record["body"].get("player") or self.hunts.require(
            "POST", record["request"].split()[1], record["join"])["player"] for record in joins]
        for record, result in zip(joins, self.hunts.play("play", players)):
            if result["range"] not in self.healthy:
                record["operation"] = "write_lost"

    def _is_won(self, path: str) -> bool:
        return bool(self.hunts.require("GET", path)["outcome"] == "won")

    def _is_current_everywhere(self) -> bool:
        version = self.hunts.require("GET", self.hunts.path("changed"))["version"]
        self.hunts.require("DELETE", self.hunts.path("changed", "/pause"))  # a pause that was in doubt
        players = [self.hunts.player(number, "claims") for number in range(self.hunts.ranges)]
        return all(one.get("definition_version") == version for one in self.hunts.play("changed", players))
