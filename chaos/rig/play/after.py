"""When nothing is broken any more: what has no answer is sent again until it has one, what was
accepted is asked for again, and everybody claims once more. So everything is known."""

import time
from collections.abc import Sequence
from typing import Any

from asking import RETRIED, Answer
from clock import now_us
from host import WAIT_S, Failure, wait_until
from judge.evidence import may_be_judged_late
from stage.server import Server

Json = dict[str, Any]

BATCH = 200  # actions in a request
OWN = 8  # of them of one player: a request takes 16
RECENT = 8  # a player's last actions are always remembered
ANSWERS_S = 60.0
PAUSE_S = 0.1
WORDS = ("player", "seq", "x", "y", "lat", "lon", "code", "treasure", "answer", "tip", "skip", "photo", "to", "emoji",
         "time_ms")


def body_of(line: Json) -> Json:
    return {key: line[key] for key in WORDS if key in line}


def batches(lines: list[Json]) -> list[list[Json]]:
    """Claims and reactions apart, each player's in their order."""
    done: list[list[Json]] = []
    for kind in (False, True):
        fill: list[tuple[list[Json], dict[str, int]]] = []
        first: dict[str, int] = {}  # the batch in which a player's next one may be
        for line in lines:
            if ("emoji" in line) != kind:
                continue
            at = first.get(line["player"], 0)
            while at < len(fill) and (len(fill[at][0]) >= BATCH or
                                      fill[at][1].get(line["player"], 0) >= OWN):
                at += 1
            if at == len(fill):
                fill.append(([], {}))
            fill[at][0].append(line)
            fill[at][1][line["player"]] = fill[at][1].get(line["player"], 0) + 1
            first[line["player"]] = at
        done += [batch for batch, _ in fill]
    return done


class After:
    def __init__(self, nodes: list[Server], hunt: str, geo: bool = False, patience_s: float = ANSWERS_S) -> None:
        self.nodes, self.hunt, self.patience_s = nodes, hunt, patience_s
        self.origin = {"lat": 0, "lon": 0} if geo else {"x": 0, "y": 0}
        self.timed_out = False  # the last batch did, so the next is not waited for
        self.lines: list[Json] = []

    def _send(self, batch: list[Json], phase: str, turn: int) -> None:
        """To one node after the other, until each has an answer."""
        until = time.monotonic() + (0 if self.timed_out else self.patience_s)
        invoked = now_us()  # a try without an answer may have been judged
        while batch:
            node = self.nodes[turn % len(self.nodes)]
            turn += 1
            kind = "reactions" if "emoji" in batch[0] else "claims"
            answer = node.request("POST", "/hunt", {"hunt": self.hunt, kind: [body_of(line) for line in batch]},
                                  node.backend_token)
            left = []
            if answer is not None and answer.status not in (200, *RETRIED):
                raise Failure(f"{node.name} rejects actions with status {answer.status}: {answer.value}")
            results = answer.value["results"] if answer is not None and answer.status == 200 else []
            for at, line in enumerate(batch):
                if answer is None or at >= len(results) or results[at]["outcome"] == "unavailable":
                    left.append(line)
                    continue
                self.lines.append({**body_of(line), "node": answer.host, "invoked_us": invoked,
                                   "returned_us": now_us(), "phase": phase, "result": results[at]})
            batch = left
            self.timed_out = bool(batch) and time.monotonic() > until
            if self.timed_out:
                self.lines += [{**body_of(line), "invoked_us": invoked, "phase": phase}
                               for line in batch]
                return
            if batch:
                time.sleep(PAUSE_S)

    def _ask_receipt(self, line: Json, node: Server) -> None:
        def known() -> Answer | None:
            answer = node.get(f"/v1/hunts/{self.hunt}/players/{line['player']}/actions/{line['seq']}")
            return answer if answer is not None and answer.status not in RETRIED else None

        answer = wait_until("a receipt", known, max(WAIT_S, self.patience_s))
        # A repair may have taken the seq that the action left free.
        if answer is not None and answer.status == 200 and answer.value.get("how") != "granted":
            self.lines.append({**line, "node": answer.host, "returned_us": now_us(), "phase": "receipt",
                               "result": {**answer.value, "replayed": True}})

    def run(self, history: list[Json], erased: set[str], orders: Sequence[Json] = ()) -> list[Json]:
        """Lines for the history. What an erased player was answered is not sent again: it would be
        judged anew."""
        self.send_all([line for line in history if "result" not in line], "unanswered")
        for turn, line in enumerate(history):
            if may_be_judged_late(line, orders) and line["player"] not in erased:
                self._ask_receipt(line, self.nodes[turn % len(self.nodes)])
        last: dict[str, int] = {}
        for line in history:
            last[line["player"]] = max(line["seq"], last.get(line["player"], 0))
        known = [line for line in history if "result" in line and line["player"] not in erased and (
            line["result"]["outcome"] in ("found", "pending")
            or line["seq"] > last[line["player"]] - RECENT)]
        self.send_all(known, "again")
        now_ms = now_us() // 1000
        self.send_all([{"player": player, "seq": seq + 1, **self.origin, "time_ms": now_ms}
                        for player, seq in last.items()], "last")
        return self.lines

    def send_all(self, lines: list[Json], phase: str) -> None:
        for turn, batch in enumerate(batches(lines)):
            self._send(batch, phase, turn)
