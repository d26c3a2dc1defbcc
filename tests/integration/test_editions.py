"""The matcher's editions on real nodes: a hunt keeps the one of its creation, and everything that judges uses that."""

import itertools
import json
import uuid
from collections.abc import Sequence
from contextlib import ExitStack
from typing import Any

from harness import Cluster, Node, insist, send, wait_until
from harness.cases import fixture, main, needs
from integration.backups import replay
from integration.what_if import backup_of, judge, write
from stored.answers import STORED

PLAYERS = (str(uuid.UUID(int=number, version=4)) for number in itertools.count(1))
LIGATURE = "\ufdfa"  # the costliest character to compare

# The answers of one player, and what each edition makes of them.
PROBES = [("steps", "5 million"), ("train", "14.30"), ("city", "paris"), ("city", "Paris."), ("bus", "10:30 am")]
FIRST = ["found", "nothing", "nothing", "failed", "nothing"]
SECOND = ["not_a_number", "found", "nothing", "nothing", "nothing"]
THIRD = ["not_a_number", "found", "nothing", "nothing", "found"]


def quiz(name: str, city: Sequence[str] = ("Rome",)) -> dict[str, object]:
    return {"hunt": name, "plane": "flat", "treasures": [
        {"id": "steps", "answers": ["5"], "match": "auto", "tries": 1, "points": 1},
        {"id": "train", "answers": ["14:30"], "title": "14h30", "match": "auto", "points": 10},
        {"id": "bus", "answers": ["10:30"], "match": "auto", "points": 1},
        {"id": "city", "answers": city, "tries": 2, "points": 100},
        {"id": "long", "answers": ["5", "0." + "5" * 6 + " " * 23 + "km"], "match": "auto", "points": 1},
        {"id": "river", "answers": ["Po"], "choices": ["Po", "Arno"], "points": 1}]}


def publish(node: Node, hunt: dict[str, object]) -> int:
    published = insist(node, "PUT", f"/v1/hunts/{hunt['hunt']}", hunt, status=200).value
    await_epoch(node, int(published["active_from_epoch"]))
    return int(published["version"])


def await_epoch(node: Node, epoch: int) -> None:
    wait_until("the version", lambda: int(node.get("/v1/epochs/latest")[1].get("epoch", 0)) >= epoch)


def claims_of(player: str, answers: Sequence[tuple[str, str]]) -> list[dict[str, object]]:
    return [{"player": player, "seq": seq, "time_ms": 0, "treasure": treasure, "answer": answer}
            for seq, (treasure, answer) in enumerate(answers, 1)]


def verdicts(node: Node, path: str, body: dict[str, object]) -> list[str]:
    results = insist(node, "POST", path, body, status=200,
                     retry=lambda answer: answer.status == 503 or b'"unavailable"' in answer.body).value["results"]
    return [one.get("why") or one.get("how") or one["outcome"] for one in results]


def play(node: Node, name: str, player: str, answers: Sequence[tuple[str, str]] = PROBES) -> list[str]:
    return verdicts(node, f"/v1/hunts/{name}/claims", {"claims": claims_of(player, answers)})


def assert_drafts(node: Node, name: str, expected: list[str]) -> None:
    """The first edition does not take the title 14h30 for the answer."""
    player = next(PLAYERS)
    draft = {"draft": json.dumps(quiz(name)), "player": player, "claims": claims_of(player, PROBES)}
    assert (previewed := verdicts(node, f"/v1/hunts/{name}/preview", draft)) == expected, previewed
    checked = insist(node, "PUT", f"/v1/hunts/{name}?dry_run=true", quiz(name), status=200).body
    assert (b"reveals_answer" in checked) == (expected != FIRST), checked


def assert_edition(node: Node, name: str, expected: list[str]) -> None:
    assert_drafts(node, name, expected)
    assert (played := play(node, name, next(PLAYERS))) == expected, (name, played)
    page = insist(node, "GET", f"/v1/hunts/{name}/players/{next(PLAYERS)}", status=200).value
    assert [one["id"] for one in page["open"] if "input" in one] == (["steps"] if expected != FIRST else []), page


def restore(stack: ExitStack, sample: str, **options: Any) -> Node:
    """The sample's hunt `party` was created at the sample's level, and nobody has played it."""
    node = Node(**options)
    stack.callback(node.close)
    node.run_once("--restore", f"{STORED}/{sample}/backup.cairn")
    node.open()
    return node


@fixture
def node(stack: ExitStack, folder: str) -> Node:
    return restore(stack, "twelfth_level", config={"archive.directory": folder})


def test_a_hunt_keeps_its_edition_when_the_level_rises(node: Node) -> None:
    assert_drafts(node, "party", FIRST)
    assert_drafts(node, "new", THIRD)
    for hunt in (quiz("party", ["Rome", "Roma"]), quiz("new"), {**quiz("new"), "closes_at": "2099-01-01T00:00:00Z"}):
        publish(node, hunt)
    assert_edition(node, "party", FIRST)
    assert_edition(node, "new", THIRD)


@needs(test_a_hunt_keeps_its_edition_when_the_level_rises)
def test_replays_and_what_ifs_use_each_hunts_edition(node: Node, folder: str) -> None:
    backup = backup_of(node, "both.cairn")
    report = replay(backup, folder)
    assert report["equal"] and report["whole"], report
    for name in ("party", "new"):
        report = judge(backup, write(node, "same.json", json.dumps(quiz(name))), folder)
        assert report["changed"] == 0, report


@needs(test_a_hunt_keeps_its_edition_when_the_level_rises)
def test_editions_survive_a_restore_and_a_new_run_gets_the_newest(node: Node) -> None:
    backup = backup_of(node, "restored.cairn")
    del node.config["archive.directory"]
    node.restore(backup)
    assert_edition(node, "party", FIRST)
    assert_edition(node, "new", THIRD)
    rerun = send(node, "POST", "/v1/hunts/party/runs", [("If-Match", "*")], b"")
    assert rerun.status == 200, rerun.body
    await_epoch(node, int(json.loads(rerun.body)["active_from_epoch"]))
    assert_edition(node, "party", THIRD)


def test_a_hunt_of_level_13_keeps_the_second_edition(stack: ExitStack) -> None:
    node = restore(stack, "thirteenth_level")
    publish(node, quiz("party"))
    assert_edition(node, "party", SECOND)


@fixture
def nodes(stack: ExitStack) -> list[Node]:
    """With one range, one of the two forwards every claim."""
    return stack.enter_context(Cluster(2, {"ranges": 1})).nodes


def test_a_text_that_is_no_number_costs_nothing_at_any_node(nodes: list[Node]) -> None:
    publish(nodes[0], quiz("free"))
    for node in nodes:
        player = next(PLAYERS)
        answers = [("steps", "five"), ("steps", "5" + " " * 64 + "steps"), ("long", "five"), ("steps", "5 steps")]
        assert (played := play(node, "free", player, answers)) == [
            "not_a_number", "not_a_number", "nothing", "found"], played
        assert (played := play(node, "free", player, answers[:1])) == ["nothing"], played
    assert insist(nodes[0], "GET", "/v1/hunts/free/wrong-answers", status=200).value["wrong_answers"] == []


def test_wrong_answers_have_their_form_and_the_newest_verdict(nodes: list[Node]) -> None:
    publish(nodes[0], quiz("list"))
    play(nodes[0], "list", next(PLAYERS), [("city", "ROMA."), ("city", "Milano"), ("river", "Arno")])
    version = publish(nodes[0], quiz("list", ["Roma"]))
    page = insist(nodes[0], "GET", "/v1/hunts/list/wrong-answers", status=200).value
    assert page["version"] == version and [(row["form"], row.get("right")) for row in page["wrong_answers"]] == [
        ("roma", True), ("milano", None), ("Arno", None)], page


def test_a_page_of_costly_wrong_answers_ends_early_and_loses_none(nodes: list[Node]) -> None:
    publish(nodes[0], {"hunt": "costly", "plane": "flat", "keep_answers": True, "treasures": [
        {"id": "q", "answers": [letter + LIGATURE * 65 + "&" for letter in "abcdefgh"], "match": "auto", "points": 1}]})
    typed = [f"guess {number}" for number in range(48)]
    for first in range(0, len(typed), 8):
        play(nodes[0], "costly", next(PLAYERS), [("q", text) for text in typed[first:first + 8]])
    first_page = insist(nodes[0], "GET", "/v1/hunts/costly/wrong-answers?limit=100", status=200).value
    rest = insist(nodes[0], "GET", f"/v1/hunts/costly/wrong-answers?cursor={first_page['next_cursor']}",
                  status=200).value
    listed = [row["answer"] for page in (first_page, rest) for row in page["wrong_answers"]]
    assert listed == typed and "next_cursor" not in rest, (listed, rest)


if __name__ == "__main__":
    main()
