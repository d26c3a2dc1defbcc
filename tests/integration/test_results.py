"""Results for an organiser: `cairnctl export` writes tables that spreadsheets read as they are, and
`cairnctl first` tells two who argue what was written down."""

import csv
import datetime
import json
import os
import time
import uuid
from contextlib import ExitStack

from harness import Node, cairnctl, send, wait_until
from harness.cases import fixture, main
from harness.programs import Result

PLAYERS = 1200  # more than a page
FILES = ["players.csv", "finds.csv", "awards.csv"]

HUNT = """
hunt: fair
plane: flat
closes_at: %s
treasures:
  - { id: gate, at: { x: 0, y: 0 }, radius: 10, points: 10 }
  - { id: prize, at: { x: 1000, y: 0 }, radius: 10, points: 100, supply: 1 }
  - { id: attic, at: { x: 2000, y: 0 }, radius: 10, points: 10 }
  - { id: cellar, at: { x: 3000, y: 0 }, radius: 10, points: 10 }
"""


def player(number: int) -> str:
    return str(uuid.UUID(int=number))


def claim(node: Node, numbers: range, seq: int, x: int) -> list[dict[str, str]]:
    now_ms = int(time.time() * 1000)
    claims = [{"player": player(number), "seq": seq, "x": x, "y": 0, "time_ms": now_ms} for number in numbers]
    answer = send(node, "POST", "/hunt", [("Content-Type", "application/json")],
                  json.dumps({"hunt": "fair", "claims": claims}).encode())
    assert answer.status == 200, answer.body
    results: list[dict[str, str]] = json.loads(answer.body)["results"]
    return results


def run(node: Node, *words: str) -> Result:
    return cairnctl(node, *words, code=None)


def export(node: Node, folder: str, *options: str) -> str:
    done = run(node, "export", "fair", "--out", folder, *options)
    assert done.returncode == 0, done.stderr
    return done.stdout


def read(folder: str, name: str, separator: str = ",") -> list[dict[str, str]]:
    with open(os.path.join(folder, name), "rb") as file:
        assert file.read(3) == b"\xef\xbb\xbf", "no mark"
    with open(os.path.join(folder, name), encoding="utf-8-sig", newline="") as file:
        return list(csv.DictReader(file, delimiter=separator))


def void(node: Node, number: int, seq: int) -> None:
    answer = send(node, "PUT", "/v1/hunts/fair/players/%s/actions/%d/void" % (player(number), seq),
                  [("Content-Type", "application/json")], b'{"reason":"stood behind the fence"}')
    assert answer.status == 200, answer.body


@fixture
def both(node: Node) -> list[dict[str, str]]:
    """All find the gate, one a cellar that he should not have; two want the prize. Returns what those were
    answered."""
    closes = datetime.datetime.now(datetime.timezone.utc) + datetime.timedelta(seconds=6)
    answer = send(node, "PUT", "/v1/hunts/fair", [("Content-Type", "application/yaml")],
                  (HUNT % closes.strftime("%Y-%m-%dT%H:%M:%SZ")).encode())
    assert answer.status == 200, answer.body
    wait_until("the hunt to begin", lambda: claim(node, range(1, 2), 1, 0)[0]["outcome"] != "not_open")
    for first in range(2, PLAYERS + 1, 600):
        assert {one["outcome"] for one in claim(node, range(first, min(first + 600, PLAYERS + 1)), 1, 0)} == {"found"}
    answer = send(node, "PUT", "/v1/hunts/fair/players/%s/name" % player(7), [("Content-Type", "application/json")],
                  b'{"name":"=Anna"}')
    assert answer.status == 200, answer.body
    assert claim(node, range(5, 6), 2, 3000)[0]["outcome"] == "found"
    void(node, 5, 2)
    both = claim(node, range(7, 8), 2, 1000) + claim(node, range(9, 10), 2, 1000)
    assert [one["outcome"] for one in both] == ["pending", "pending"], both
    wait_until("the hunt to be over and counted", lambda: node.get("/v1/hunts/fair/players?limit=1")[1].get("final"))
    return both


def test_the_tables_have_what_was_answered(node: Node, folder: str, both: list[dict[str, str]]) -> None:
    folder += "/tables"
    told = export(node, folder)
    assert told.startswith("fair: %d players, %d finds, 1 award\n" % (PLAYERS, PLAYERS + 3)), told
    assert "not final" not in told, told
    players, finds, awards = [read(folder, name) for name in FILES]
    assert len({one["player"] for one in players}) == len(players) == PLAYERS
    cellar = finds.pop(0)  # which nobody has now
    assert (cellar["treasure"], cellar["player"], cellar["voided"]) == ("cellar", player(5), "voided"), cellar
    best = min(players, key=lambda one: int(one["rank"]))
    assert (best["player"], best["score"], best["found"], best["won"]) == (player(7), "110", "gate", "prize"), best
    assert [one["name"] for one in (best, finds[-2], awards[0])] == ["'=Anna"] * 3, "a formula"
    assert sum(int(one["score"]) for one in players) == 10 * PLAYERS + 100
    assert [one["treasure"] for one in finds] == ["gate"] * PLAYERS + ["prize"] * 2
    assert [int(one["stamp"]) for one in finds[:PLAYERS]] == sorted(int(one["stamp"]) for one in finds[:PLAYERS])
    assert [(one["player"], one["outcome"], one["points"], one["stamp"], one["log index"]) for one in finds[-2:]] == [
        (player(7), "won", "100", both[0]["hlc"], both[0]["log_index"]),
        (player(9), "lost", "0", both[1]["hlc"], both[1]["log_index"])]
    assert list(finds[0])[10:] == ["stamp", "banned"] and list(awards[0])[10:] == ["stamp"], "no titles, no column"
    assert [(one["treasure"], one["place"], one["player"], one["stamp"]) for one in awards] == [
        ("prize", "1", player(7), both[0]["hlc"])]
    seconds = int(both[0]["hlc"]) / 4096 / 1e6
    written = datetime.datetime.fromisoformat(awards[0]["time (UTC)"] + "+00:00").timestamp()
    assert abs(written - seconds) < 0.001, awards


def test_nothing_is_written_over(node: Node, folder: str, both: object) -> None:
    export(node, folder)
    before = {name: os.stat(os.path.join(folder, name)).st_mtime_ns for name in FILES}
    again = run(node, "export", "fair", "--out", folder)
    assert again.returncode == 1 and "players.csv: the file already exists" in again.stderr, again
    assert before == {name: os.stat(os.path.join(folder, name)).st_mtime_ns for name in FILES}
    os.remove(os.path.join(folder, "players.csv"))
    assert run(node, "export", "fair", "--out", folder).returncode == 1
    assert sorted(os.listdir(folder)) == sorted(FILES[1:]), "what was begun is left"


def test_other_separators_and_mistakes(node: Node, folder: str, both: object) -> None:
    export(node, folder + "/semicolons", "--separator", ";")
    assert len(read(folder + "/semicolons", "players.csv", ";")) == PLAYERS
    assert run(node, "export", "fair").returncode == 2
    assert run(node, "export", "fair", "--out", folder, "--separator", "x").returncode == 2
    unknown = run(node, "export", "fete", "--out", folder + "/none")
    assert unknown.returncode == 1 and "there is no such hunt" in unknown.stderr, unknown
    assert not os.listdir(folder + "/none")


def test_two_are_told_who_was_first(node: Node, both: object) -> None:
    told = run(node, "first", "fair", "prize").stdout
    assert player(7) + " was first, by " in told and "The rule: " in told, told
    assert told.index(player(7) + "  won") < told.index(player(9) + "  lost"), told
    late = run(node, "first", "fair", "gate", player(600), player(1)).stdout
    assert player(1) + " was first" in late, late
    first = json.loads(run(node, "--json", "first", "fair", "prize").stdout)
    assert first["first"]["player"] == player(7) and "uncertainty_us" in first["first"], first
    assert "nobody has claimed it" in run(node, "first", "fair", "attic").stdout
    wrong = run(node, "first", "fair", "prize", player(7), player(8))
    assert wrong.returncode == 1 and player(8) + " has not claimed" in wrong.stderr, wrong
    assert run(node, "first", "fair", "prize", player(7)).returncode == 1


def test_what_was_voided_is_marked(node: Node, both: object) -> None:
    void(node, 1, 1)
    finders = json.loads(send(node, "GET", "/v1/hunts/fair/treasures/gate/finders?limit=2").body)["finders"]
    assert [(one["player"], one.get("voided"), one["points"]) for one in finders] == [
        (player(1), True, 0), (finders[1]["player"], None, 10)], finders


def test_the_finds_of_a_banned_player_are_marked_and_add_no_points(node: Node, folder: str, both: object) -> None:
    assert run(node, "ban", "fair", player(7), "--yes").returncode == 0
    wait_until("the ban", lambda: all(
        one["player"] != player(7) for one in node.get("/v1/hunts/fair/leaderboard")[1]["entries"]))
    export(node, folder)
    players, finds, _ = [read(folder, name) for name in FILES]
    totals = sum(int(one["score"]) for one in players), sum(int(one["points"]) for one in finds)
    assert totals[0] == totals[1], totals
    marked = [(one["player"], one["outcome"], one["points"], one["banned"]) for one in finds if one["banned"]]
    assert marked == [(player(7), "found", "0", "banned"), (player(7), "won", "0", "banned")], marked


@fixture
def node(stack: ExitStack) -> Node:
    return stack.enter_context(Node(ranges=4, players_max=4000))


if __name__ == "__main__":
    main()
