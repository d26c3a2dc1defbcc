"""cairn-replay and its what-if analysis on a real node, with timers, repairs, pauses and divisions."""

import json
import os
import time
import uuid
from typing import Any

from harness import Node, run, send, wait_until
from harness.cases import main, needs
from integration.backups import replay
from integration.what_if import backup_of, judge, write

Json = dict[str, Any]

MINUTE = 60000
CODES = {"go": "K7QXM2PL", "hill": "T4KD7HNB", "pond": "W8ZC3FJE", "home": "RA4T9WQM"}
RULES = {"limit_ms": 60 * MINUTE, "penalty": 10, "cutoff_ms": 90 * MINUTE}


def now_ms() -> int:
    return int(time.time() * 1000)


def course(name: str, **timer: int) -> Json:
    points = {"go": 0, "hill": 100, "pond": 50, "home": 1000}
    return {"hunt": name, "plane": "flat", "join": {"code": "K7QXM2PLRA9T"}, "timing": "player",
            "claim_ttl_ms": 240 * MINUTE, "timer": {"start": "go", "finish": "home", **timer},
            "divisions": [{"id": "open", "title": "Open"}, {"id": "junior", "title": "Junior"}],
            "treasures": [{"id": one, "code": code, "points": points[one]} for one, code in CODES.items()]}


def call(node: Node, method: str, path: str, body: Json | None = None, status: int = 200) -> Json:
    answer = send(node, method, f"/v1/hunts/{path}", [("Content-Type", "application/json")] if body else [],
                  json.dumps(body).encode() if body else b"")
    assert answer.status == status, answer.body
    return dict(json.loads(answer.body))


def player(letter: str) -> str:
    return str(uuid.UUID(int=ord(letter), version=4))


def claim(node: Node, hunt: str, letter: str, seq: int, treasure: str, time_ms: int) -> str:
    action = {"player": player(letter), "seq": seq, "code": CODES[treasure], "time_ms": time_ms}
    return str(call(node, "POST", f"{hunt}/claims", {"claims": [action]})["results"][0]["outcome"])


def publish(node: Node, hunt: Json) -> None:
    active_ms = call(node, "PUT", hunt["hunt"], hunt)["active_from_ms"]
    wait_until("the hunt to open", lambda: now_ms() > active_ms)


def changes(node: Node, backup: str, archive: str, hunt: Json) -> dict[str, tuple[int, int, int | None]]:
    """The rank, score and seconds that players would have, if they are not the real ones. "?" is an erased player."""
    letters = {player(letter): letter for letter in "ABCDEFGH"}
    report = judge(backup, write(node, "changed.json", json.dumps(hunt)), archive)
    return {letters.get(one["player"], "?"): (place["rank"], place["score"], place.get("elapsed_ms", 0) // 1000 or None)
            for one in report["players"] for place in [one["would_be"]]}


def play_course(node: Node) -> None:
    began_ms = now_ms() - 180 * MINUTE

    def runner(letter: str, *claims: tuple[int, str, float, str]) -> str:
        for seq, treasure, minutes, outcome in ((1, "go", 0, "found"), (2, "hill", 10, "found"), *claims):
            got = claim(node, "course", letter, seq, treasure, began_ms + int(minutes * MINUTE))
            assert got == outcome, (letter, treasure, got)
        return f"course/players/{player(letter)}"

    call(node, "PUT", runner("A", (3, "pond", 20, "found"), (4, "home", 62.025, "found")) + "/division",
         {"division": "junior"})
    runner("B", (3, "home", 60, "found"), (4, "pond", 61, "ended"))
    # A retry, and a repair that is refused, leave no trace.
    page = runner("C", (3, "pond", 20, "found"), (4, "home", 65, "found"), (4, "home", 65, "found"))
    call(node, "PUT", f"{page}/timer", {"start_ms": began_ms + 66 * MINUTE}, 422)
    # The phone uses the seq again that the cut-off has left free.
    runner("D", (3, "pond", 91, "ended"), (3, "home", 92, "ended"))
    page = runner("E", (3, "home", 70, "found"))
    assert call(node, "PUT", f"{page}/timer", {"start_ms": began_ms + 11 * MINUTE})["score"] == "1100"
    # Each void names a seq that is another claim's under another cut-off.
    page = runner("F", (3, "home", 95, "ended"))
    call(node, "PUT", f"{page}/timer", {"finish_ms": began_ms + 85 * MINUTE})
    call(node, "DELETE", page)
    known = {player(letter) for letter in "ABCDEF"}
    [alias] = wait_until("the erased player's id", lambda: [
        one["player"] for one in call(node, "GET", "course/players")["players"] if one["player"] not in known])
    call(node, "PUT", f"course/players/{alias}/actions/3/void")
    for letter, voided in (("G", 4), ("H", 3)):
        page = runner(letter, (3, "home", 80, "found"))
        assert call(node, "PUT", f"{page}/finds/pond")["seq"] == "4"
        call(node, "PUT", f"{page}/actions/{voided}/void")


def test_a_what_if_ranks_by_another_limit_penalty_or_cutoff(node: Node, archive: str) -> None:
    """The real board is A 1120, E 1100 in 59:00, B 1100 in 60:00, C 1100, G 900, H 150, D 100, F 100."""
    publish(node, course("course", **RULES))
    play_course(node)
    backup = backup_of(node, "course.cairn")
    same = judge(backup, write(node, "same.json", json.dumps(course("course", **RULES))), archive)
    assert (same["changed"], same["players"]) == (0, []), same
    for timer, expected in (
            ({"penalty": 20}, {"E": (1, 1100, 3540), "B": (2, 1100, 3600), "A": (3, 1090, 3721), "C": (4, 1050, 3900),
                               "G": (5, 700, 4800)}),
            ({"limit_ms": 65 * MINUTE}, {"A": (1, 1150, 3721), "C": (2, 1150, 3900), "E": (3, 1100, 3540),
                                         "B": (4, 1100, 3600), "G": (5, 950, 4800)}),
            ({"cutoff_ms": 100 * MINUTE}, {"D": (6, 830, 5520), "H": (7, 150, None)}),
            ({"cutoff_ms": 64 * MINUTE}, {"B": (2, 1100, 3600), "C": (3, 150, None), "H": (4, 150, None),
                                          "D": (5, 100, None), "E": (6, 100, None), "?": (7, 100, None),
                                          "G": (8, 100, None)})):
        got = changes(node, backup, archive, course("course", **RULES | timer))
        assert got == expected, (timer, got)
    file = write(node, "later.json", json.dumps(course("course", **RULES | {"limit_ms": 65 * MINUTE})))
    printed = run("cairn-replay", backup, archive, "--hunt", file, code=0).stdout
    rows = [line.split() for line in printed.splitlines()]
    assert ["2", "3", "1100", "1100", "59:00", "59:00", player("E")] in rows, printed
    assert ["4", "2", "1100", "1150", "1:05:00", "1:05:00", player("C")] in rows, printed


@needs(test_a_what_if_ranks_by_another_limit_penalty_or_cutoff)
def test_another_engine_gets_no_claim_after_a_finish_or_cutoff(node: Node, archive: str) -> None:
    lines = os.path.join(node.folder, "claims.tsv")
    run("cairn-replay", backup_of(node, "against.cairn"), archive, "--against", f"tee {lines} | sed 's/.*/-/'",
        code=0)
    with open(lines, encoding="utf-8") as file:
        claims = [line.split() for line in file if "\tcourse\t" in line]
    seqs = {letter: [one[3] for one in claims if one[2] == player(letter)] for letter in "BD"}
    assert seqs == {"B": ["1", "2", "3"], "D": ["1", "2"]}, seqs


def test_a_timer_excludes_the_pauses_even_if_the_real_hunt_had_none(node: Node, archive: str) -> None:
    """A's time is a millisecond short of 601 seconds, and B's is 600 exactly. The decay shows any shift of times."""
    for name, is_timed in (("timed", True), ("untimed", False)):
        timed = course(name)
        timed["treasures"][1] |= {"points": 1000000, "decay": {"per_ms": 1, "points": 1, "floor": 1}}
        real = timed if is_timed else {key: value for key, value in timed.items() if key != "timer"}
        publish(node, real)
        paused_ms = 0
        for query in ("", "?extend=true", ""):
            since_ms = call(node, "PUT", f"{name}/pause")["since_ms"]
            resumes_ms = call(node, "DELETE", f"{name}/pause{query}")["resumes_ms"]
            wait_until("the hunt to resume", lambda: now_ms() > resumes_ms)
            paused_ms += resumes_ms - since_ms
        finish_ms = now_ms()
        for letter, elapsed_ms, middle in (("A", 600999, "hill"), ("B", 600000, "pond")):
            times = {"go": finish_ms - paused_ms - elapsed_ms, middle: finish_ms, "home": finish_ms}
            outcomes = [claim(node, name, letter, seq, *one) for seq, one in enumerate(times.items(), 1)]
            assert outcomes == ["found"] * 3, outcomes
        backup = backup_of(node, f"{name}.cairn")
        same = judge(backup, write(node, "same.json", json.dumps(real)), archive)
        assert (same["changed"], same["players"]) == (0, []), same
        timed["treasures"][3]["points"] += 1
        report = judge(backup, write(node, "timed.json", json.dumps(timed)), archive)
        got = [(one["would_be"]["score"] - one["was"]["score"], one["would_be"].get("elapsed_ms"))
               for one in report["players"]]
        assert got == [(1, 600000)] * 2, report


@needs(test_a_what_if_ranks_by_another_limit_penalty_or_cutoff,
       test_a_timer_excludes_the_pauses_even_if_the_real_hunt_had_none)
def test_the_archive_replays_to_the_backup(node: Node, archive: str) -> None:
    report = replay(backup_of(node, "all.cairn"), archive)
    assert report["equal"] and report["whole"], report


if __name__ == "__main__":
    main()
