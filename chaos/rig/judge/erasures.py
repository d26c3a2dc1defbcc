"""Erased players. An erasure moves a player's record to a random id, the alias, and whoever goes on
playing under the old id is a new player. This module checks that it did, and rewrites the evidence so
that the rest of the judge sees two ordinary players: the alias, with all that came before the
erasure, and the old id, with all that came after."""

import math
from dataclasses import dataclass

from judge.evidence import Evidence, Json, is_held
from judge.findings import Findings
from judge.operations import Operation, showing
from judge.timer import TOO_LATE

# By so much a node's clock may be off before it leads nothing.
OFF_US = 250000


def request_of(player: str, asked_us: int, told_us: int) -> Operation:
    """The record does not name the node that took the request."""
    return Operation("", asked_us, told_us, f"organiser: erase player {player[:8]}", "done", player)


@dataclass(frozen=True)
class Erasure:
    player: str
    alias: str
    asked_us: int
    told_us: int  # without an answer: when the organiser saw that it was done
    last_hlc: int  # of the last action that was judged before it
    next_hlc: float = math.inf  # of the first that the new player has a receipt for

    @property
    def operation(self) -> Operation:
        return request_of(self.player, self.asked_us, self.told_us)

    def precedes(self, result: Json) -> bool:
        """Was this answer given to the record that is erased? Nobody bans the new player."""
        if result.get("why") == "banned":
            return int(result["hlc"]) >> 12 <= self.told_us + OFF_US
        if result.get("why") in TOO_LATE:
            return int(result["hlc"]) < self.next_hlc
        return "hlc" in result and int(result["hlc"]) <= self.last_hlc


def read(evidence: Evidence) -> list[Erasure]:
    """Those that were carried out."""
    bodies = [page["body"] for page in evidence.shown("erasure")]
    return [Erasure(body["player"], body["alias"], body["asked_us"], body["told_us"],
                    max((int(one["hlc"]) for one in body["receipts"][body["alias"]]), default=0),
                    min((int(one["hlc"]) for one in body["receipts"][body["player"]]), default=math.inf))
            for body in bodies if body["alias"] not in (None, body["player"])]


def check_done(evidence: Evidence, findings: Findings) -> None:
    for page in evidence.shown("erasure"):
        body = page["body"]
        request = request_of(body["player"], body["asked_us"], body["told_us"])
        if body["alias"] is None:
            findings.add("kept", f"the finds of the erased player {body['player'][:8]} are gone",
                         at=[request, showing(page, "no player has the erased player's find")])
        elif body["alias"] == body["player"] and body["acknowledged"]:
            findings.add("erased", f"the erasure of player {body['player'][:8]} was acknowledged but not applied",
                         at=[request, showing(page, "the find is still listed under the old id")])


def check_time(erasure: Erasure, lines: list[Json], findings: Findings) -> None:
    """It took effect between the request and its answer."""
    for line in lines:
        result = line.get("result", {})
        if "hlc" not in result or is_held(result):
            continue
        if erasure.precedes(result):
            if line["invoked_us"] > erasure.told_us:
                findings.add("erased", "an erased player's record is still reachable by the old id",
                             at=[erasure.operation], answer=line)
        elif int(result["hlc"]) >> 12 < erasure.asked_us - OFF_US:
            findings.add("kept", "an action from before an erasure has no receipt", at=[erasure.operation], answer=line)


def receipt_lines(page: Json, lines: list[Json]) -> list[Json]:
    """Receipts count as further answers. One may be the only answer: if an action's answer was lost
    before the erasure, its retry was judged anew, for the new player."""
    sent = {line["seq"]: line for line in sorted(lines, key=lambda one: -int(one["invoked_us"]))}
    answered = {line["result"].get("hlc") for line in lines if "result" in line}
    made = []
    for player, receipts in page["body"]["receipts"].items():
        for receipt in receipts:
            first = sent[int(receipt["seq"])]
            made.append({**first, "player": player, "phase": "receipt", "node": page["node"],
                         "invoked_us": page["asked_us"] if receipt["hlc"] in answered else first["invoked_us"],
                         "returned_us": page["at_us"], "result": {**receipt, "replayed": True}})
    return made


def check_winners(erasure: Erasure, pages: list[Json], findings: Findings) -> None:
    """pages: the awards at the end. During the faults a node may lag."""
    for page in pages:
        for winner in (one for treasure in page["body"]["awards"] for one in treasure["winners"]):
            if (winner["player"] == erasure.player and erasure.precedes(winner)) or (
                    winner["player"] == erasure.alias and "name" in winner):
                findings.add("erased", f"the awards at {page['node']} still identify an erased player",
                             at=[erasure.operation, page], winner=winner)


def renamed_page(page: Json, erasure: Erasure) -> Json:
    """Boards stay as they are: the replay checks which id they show in which epoch."""
    def renamed(winner: Json) -> Json:
        old = winner["player"] == erasure.player and erasure.precedes(winner)
        return {**winner, "player": erasure.alias} if old else winner

    body = page["body"]
    if page["page"] == "hand" and body.get("player") == erasure.player:
        return {**page, "body": {**body, "player": erasure.alias}}
    if page["page"] == "awards":
        won = {one["treasure"] for one in body["awards"] for winner in one["winners"]
               if winner["player"] == erasure.player}
        return {**page, "body": {**body, "awards": [
            {**one, "winners": [renamed(winner) for winner in one["winners"]]} if one["treasure"] in won else one
            for one in body["awards"]]}}
    return page


def split(evidence: Evidence, findings: Findings) -> Evidence:
    check_done(evidence, findings)
    history, pages = evidence.history, evidence.pages
    notes = {page["body"]["player"]: page for page in evidence.shown("erasure")}
    for erasure in read(evidence):
        lines = [line for line in history if line["player"] == erasure.player]
        check_time(erasure, lines, findings)
        check_winners(erasure, [page for page in evidence.shown("awards")
                                if page["asked_us"] > notes[erasure.player]["at_us"]], findings)
        history = [{**line, "player": erasure.alias}
                   if line["player"] == erasure.player and erasure.precedes(line.get("result", {})) else line
                   for line in history] + receipt_lines(notes[erasure.player], lines)
        pages = [renamed_page(page, erasure) for page in pages]
    return Evidence(evidence.run, history, pages, evidence.contests)
