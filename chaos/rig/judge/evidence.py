"""What a run has left behind, as the judge reads it: plain values, no connection to any node.

history.jsonl   a line for each action that was sent and answered, or not: as cairn-load --record
                writes them (player, seq, what, invoked_us, returned_us, node, failed_at, result);
                `single_attempt`: it was sent once, to nodes that pass on no rejection that is in doubt
pages.jsonl     what nodes showed: {at_us, node, page, body}
contests.jsonl  a line for each contest (play/contest.py): {hunt, history, pages}, in the same forms
run.json        the scenario, its seed, the hunt, the cluster's settings, and the faults"""

import json
from collections.abc import Sequence
from dataclasses import dataclass, field
from functools import cached_property
from pathlib import Path
from typing import Any

from judge.questions import NOT_A_NUMBER
from judge.rules import ACCEPTED

Json = dict[str, Any]

CONTESTS = "contests.jsonl"
RETRIED_US = 100000  # an answer that took longer may be that of a second try


@dataclass
class Evidence:
    run: Json
    history: list[Json]
    pages: list[Json]
    contests: Sequence[Json] = ()

    def shown(self, page: str) -> list[Json]:
        return [one for one in self.pages if one["page"] == page]

    @property
    def is_of_target(self) -> bool:
        """Whether somebody else ran the nodes. Older records show that only by having no faults and no exit codes."""
        run = self.run
        return bool(run.get("target")) or not (run["exits"] or run["faults"] or run.get("is_prelude"))

    @cached_property
    def _pages_by_body(self) -> dict[int, Json]:
        return {id(page["body"]): page for page in self.pages}

    def page_of(self, body: Json) -> Json | None:
        """The page that has this very object as its body."""
        return self._pages_by_body.get(id(body))

    @cached_property
    def _lines_by_stamp(self) -> dict[tuple[str, int], Json]:
        return {(line["player"], int(line["result"]["hlc"])): line for line in reversed(self.history)
                if "hlc" in line.get("result", {})}

    def line_of(self, player: str, hlc: int | str) -> Json | None:
        """The first answer to the player's action with that stamp."""
        return self._lines_by_stamp.get((player, int(hlc)))

    @cached_property
    def _names(self) -> dict[str, str]:
        names = {member["http"]: member["name"] for page in self.shown("cluster")
                 for member in page["body"].get("members", ()) if "http" in member}
        names |= {address: name for name, address in self.run.get("addresses", {}).items()}
        return {address.rpartition("://")[2]: name for address, name in names.items()}

    def name_of(self, node: str) -> str:
        """The history identifies a node by its address, and pages by its name."""
        return self._names.get(node.rpartition("://")[2], node)


@dataclass
class Action:
    """All that was asked and answered under one player's seq."""

    sent: Json
    answers: list[Json] = field(default_factory=list)  # lines, by the time of the answer
    held: list[Json] = field(default_factory=list)  # it was not judged: he was banned, or the hunt paused

    @property
    def invoked_us(self) -> int:
        return int(self.sent["invoked_us"])

    @property
    def first(self) -> Json:
        return self.answers[0]["result"]  # type: ignore[no-any-return]

    @property
    def is_accepted(self) -> bool:
        """A claim that was acknowledged as a find, or as a contender for a limited treasure."""
        return bool(self.answers) and self.first["outcome"] in ACCEPTED


def is_lifted_meanwhile(line: Json, order: Json) -> bool:
    """The order, a "hand" page, may have ended the player's ban or the pause while the action was in flight."""
    body = order["body"]
    if body["what"] == "resume" and body["status"] == 200:
        from_us = until_us = 1000 * body["answer"].get("resumes_ms", 0)
    elif body["what"] == "unban" and body["player"] == line["player"]:
        from_us, until_us = order["asked_us"], order["at_us"]
    else:
        return False
    return bool(line["invoked_us"] <= until_us and from_us <= line["returned_us"] + RETRIED_US)


def is_held(result: Json) -> bool:
    """It was rejected before the hunt's rules judged it, and consumed no seq."""
    return bool(result.get("why", NOT_A_NUMBER) != NOT_A_NUMBER)


def may_be_judged_late(line: Json, orders: Sequence[Json]) -> bool:
    """A ban or a pause rejected it, which uses no seq, and another try may have arrived after that
    ended. A proxy may retry by itself, and so may the rig after a failure."""
    if not is_held(line.get("result", {})) or line.get("single_attempt"):
        return False
    return (int(line["returned_us"]) - int(line["invoked_us"]) > RETRIED_US
            or any(is_lifted_meanwhile(line, order) for order in orders))


def read_lines(path: Path) -> list[Json]:
    with open(path, encoding="utf-8") as file:
        return [json.loads(line) for line in file]


def read(folder: Path) -> Evidence:
    return Evidence(json.loads((folder / "run.json").read_text(encoding="utf-8")),
                    read_lines(folder / "history.jsonl"), read_lines(folder / "pages.jsonl"),
                    read_lines(folder / CONTESTS) if (folder / CONTESTS).exists() else ())


def is_grant(line: Json) -> bool:
    """Whether a line of a history is the organiser's grant of a prize, with the members of its request."""
    return "as_of" in line or "award" in line


def gather(history: list[Json]) -> dict[tuple[str, int], Action]:
    """By (player, seq)."""
    actions: dict[tuple[str, int], Action] = {}
    for line in sorted(history, key=lambda one: int(one["invoked_us"])):
        action = actions.setdefault((line["player"], line["seq"]), Action(line))
        if is_held(line.get("result", {})):
            action.held.append(line)
        elif "result" in line:
            action.answers.append(line)
    for action in actions.values():
        action.answers.sort(key=lambda one: int(one["returned_us"]))
    return actions
