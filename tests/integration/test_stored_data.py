"""Data directories that earlier releases wrote, opened by this build.

    test_stored_data.py [--long]

Each folder of tests/stored with a data.tar.xz has one, and the answers that its own release gave about it. It must
migrate without an operator and give the same answers: members may have been added, but none may be gone or differ.
Then people play on in it. Those of RESTARTED are compared again after a restart.

--long restarts every sample, raises it to the newest level, and plays every hunt in the samples of several nodes, where
an election could fail a claim. test_backup.py plays them in their backups.
"""

import re
import threading
import time
from contextlib import ExitStack
from pathlib import Path

from harness import insist, run, wait_until
from harness.cases import ARGUMENTS, main
from harness.fake_time import FakeTime
from integration.prizes import Prize
from integration.upgrades import every_range_judges, resume_and_extend
from stored import club, park
from stored.answers import STORED, compare, differences, play_on
from stored.directory import ask, player, stored_cluster
from stored.make import PRIZES, order, put
from stored.make_killed import ERASED, EXHAUSTED, HUNT, SEQ_MAX
from stored.samples import (KILLED, LATE, SAMPLES, SERVED_LEVEL, expected_answers, recorded_answers, unpacked,
                            wait_for_level)

LONG = "--long" in ARGUMENTS
LATEST = "fourteenth_level"
RESTARTED = ("first_level_killed", "eleventh_level", LATEST)
VERSION = run("cairnd", "--version", code=0).stdout
NEWEST_LEVEL = int(re.search(r"level (\d+)", VERSION)[1])

# Most of a case's time is spent waiting for epochs.
running = threading.Semaphore(6)


def claim(node, hunt, who, seq, **place):
    claims = [{"player": who, "seq": seq, "time_ms": int(time.time() * 1000), **(place or {"x": 0, "y": 0})}]
    return insist(node, "POST", "/hunt", {"hunt": hunt, "claims": claims}, status=200,
                  retry=lambda answer: answer.status == 503 or b'"unavailable"' in answer.body).value["results"][0]


def a_hunt_keeps_its_instance(node):
    """A hunt from before level 8 has none, and a new version gives it none."""
    def instance():
        return park.succeed(node, "GET", "/v1/hunts/prizes/info").get("instance")

    before = instance()
    put(node, "prizes", PRIZES.replace("supply: 5", "supply: 7"))
    assert instance() == before


def old_tokens_outlive_a_new_version(node, answers):
    """Unlike those from level 12 on, they do not cover the hunt's instance."""
    put(node, "club", (club.CLUB % "club").replace("points: 30", "points: 31"))
    statuses = {question: status for question, (status, _) in answers.items()
                if question.startswith("/v1/hunts/club/") and " as p1." in question}
    assert set(statuses.values()) == {200, 401}, statuses
    assert {question: ask(node, question)[0] for question in statuses} == statuses


def a_cancelled_hunt_is_deleted(node):
    """It is in no list, but takes one of the cluster's places."""
    def places():
        return park.succeed(node, "GET", "/v1/usage")["limits"]["hunts"]["used"]

    before = places()
    order(node, "DELETE", "new")
    wait_until("a free place", lambda: places() == before - 1)


def a_higher_supply_counts_earlier_winners(nodes):
    ring = Prize("prizes", "ring", 1000)
    ring.winners = ring.listed_winners(nodes[0])
    put(nodes[0], "prizes", PRIZES.replace("supply: 5", "supply: 7"))
    ring.award(nodes, 7)


def an_exhausted_seq_recovers(node):
    result = claim(node, "rush", EXHAUSTED, 1)
    assert result["outcome"] == "stale" and int(result["last_seq"]) < SEQ_MAX, result
    assert claim(node, "rush", EXHAUSTED, int(result["last_seq"]) + 1)["outcome"] == "already"


def what_was_half_done_is_finished(nodes, answers):
    node = nodes[0]
    every_range_judges(node, "half", "found", 2)
    every_range_judges(node, "open", "found", 1)
    for hunt in ("open", "new"):
        put(node, hunt, HUNT % (hunt, 3))
        every_range_judges(node, hunt, "found", 3)
    Prize("cups", "ring", 1000).award(nodes, 5)
    if "/v1/hunts/storm" in answers:
        resume_and_extend(node, "storm", 1)
    else:
        an_exhausted_seq_recovers(node)
    if "/v1/hunts/trail" in answers:
        starts = park.succeed(node, "GET", "/v1/hunts/trail")["route"]["starts"]
        assert list(starts.values()) == ["elm"] and ERASED not in starts, starts


def people_play_on(sample, nodes, answers):
    node = nodes[-1]
    for seq, outcome in ((20, "found"), (21, "already")):
        assert claim(node, "land", player(2), seq, lat=43.6942, lon=7.2712)["outcome"] == outcome
    if sample == "fifth_level_killed":  # the others upload it again as it is
        a_cancelled_hunt_is_deleted(node)
    if sample in KILLED:
        what_was_half_done_is_finished(nodes, answers)
    elif LONG or len(nodes) == 1:
        play_on(node, answers)
    if sample == "seventh_level":
        a_hunt_keeps_its_instance(node)
    if sample == "eleventh_level":
        old_tokens_outlive_a_new_version(node, answers)
    a_higher_supply_counts_earlier_winners(nodes)


def migrates_and_plays_on(sample):
    answers = expected_answers(sample)
    with running, unpacked(sample) as folder, ExitStack() as started:
        nodes = started.enter_context(stored_cluster(folder, arguments=LATE))
        wait_for_level(nodes, SERVED_LEVEL)
        compare(nodes[0], answers, sample + " migrated,", retry=len(nodes) > 1)
        if LONG or sample == LATEST:
            park.succeed(nodes[0], "POST", "/v1/cluster/level/raise")
            wait_for_level(nodes, NEWEST_LEVEL)
        if LONG or sample in RESTARTED:
            started.close()
            nodes = started.enter_context(stored_cluster(folder, arguments=LATE))
            compare(nodes[-1], answers, sample + " restarted,", retry=len(nodes) > 1)
        people_play_on(sample, nodes, answers)


def test_photos_and_desk_links_are_kept_until_they_expire(stack):
    """An hour after the sample was made, just after a jump beyond its photos' year, and two hours later."""
    for sample in ("thirteenth_level", LATEST):
        folder = stack.enter_context(unpacked(sample))
        expiring = recorded_answers(sample, "expiring.json")
        made_s = expiring["/v1/hunts/fair-photos/photos"][1]["photos"][-1]["time_ms"] // 1000
        clock = FakeTime(stack, made_s + 3600 - int(time.time()))
        photos = {question: old for question, old in expiring.items() if "/photos" in question}
        gone = {question: [401, "unauthorized"] for question in expiring if " as " in question}
        gone |= {question: [200, {"photos": []}] for question in expiring if question.endswith("/photos")}
        steps = [(0, expiring), (366 * 86400, photos), (2 * 3600, gone | expected_answers(sample) if LONG else gone)]
        for jump_s, answers in steps if LONG or sample != LATEST else steps[:1]:
            clock.advance(jump_s)
            with stored_cluster(folder, arguments=LATE, new_node=clock.new_node) as (node, *_):
                compare(node, answers, f"{sample} after {jump_s} s,", retry=True)


def test_every_released_level_has_a_sample():
    """Backups are stored from level 3 on, and archives from level 4. A development level can still change."""
    levels = {int.from_bytes(file.read_bytes()[12:16], "little"): file.parent  # node/backup/backup_file.h
              for file in Path(STORED).glob("*/backup.cairn")}
    for level in range(3, NEWEST_LEVEL + ("-dev " not in VERSION)):
        assert level in levels, "level %d has no sample: run tests/stored/make.py" % level
        assert level < 4 or (levels[level] / "archive.tar.xz").exists(), levels[level]


def test_the_comparison_sees_what_is_missing():
    assert not list(differences({"a": [1, {"b": 2}]}, {"a": [1, {"b": 2, "c": 3}], "d": 4}))
    for worse in ({}, {"a": [1]}, {"a": [1, {}]}, {"a": [1, {"b": 3}]}):
        assert list(differences({"a": [1, {"b": 2}]}, worse)), worse


def case_of(sample):
    def case():
        migrates_and_plays_on(sample)

    case.__name__ = f"test_{sample}_migrates_and_plays_on"
    return case


if __name__ == "__main__":
    main([*(case for name, case in list(globals().items()) if name.startswith("test_")), *map(case_of, SAMPLES)],
         parallel=True)
