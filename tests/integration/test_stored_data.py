"""Data directories that earlier releases wrote, opened by this build.

    test_stored_data.py [--long]

Each folder of tests/stored with a data.tar.xz has one, and the answers that its own release gave
about it (tests/stored/make.py made both). This build must give the same: members may have been
added, none may be gone or say something else. Then people play on in it.

--long adds restarts in between, and also plays on in samples of several nodes, where an election
could fail a claim. test_backup.py plays on in their backups.
"""

import contextlib
import json
import os
import re
import tarfile
import tempfile
import time
from concurrent.futures import ThreadPoolExecutor

from harness import run, send, wait_until
from harness.cases import ARGUMENTS, main, only_if
from harness.fake_time import FakeTime
from integration.prizes import Prize
from integration.upgrades import has_risen
from stored import park
from stored.answers import STORED, compare, differences, play_on
from stored.directory import player, stored_cluster
from stored.make import PRIZES, put

LATEST = "thirteenth_level"
LONG = "--long" in ARGUMENTS

# It is a long time since the newest entry in the log.
LATE = ["--allow-clock-jump"]


def a_freeze_survives_a_higher_level(node, answers):
    level = node.get("/v1/cluster/level")[1]
    if "/v1/hunts/gala" in answers and "next" in level:
        park.succeed(node, "POST", "/v1/cluster/level/raise")
        wait_until("the next level", lambda: node.get("/v1/cluster/level")[1]["level"] > level["level"])
        compare(node, {question: old for question, old in answers.items() if "/gala" in question}, "raised,")


def claim(node, seq):
    body = {"hunt": "land", "claims": [{"player": player(2), "seq": seq, "lat": 43.6942, "lon": 7.2712,
                                        "time_ms": int(time.time() * 1000)}]}
    answer = send(node, "POST", "/hunt", [("Content-Type", "application/json")],
                  json.dumps(body).encode())
    return json.loads(answer.body)["results"][0]["outcome"]


def read_answers(release, name="answers.json"):
    with open(os.path.join(STORED, release, name), encoding="utf-8") as file:
        return json.load(file)


@contextlib.contextmanager
def unpacked(release):
    with tempfile.TemporaryDirectory(prefix="cairn-stored-") as folder:
        with tarfile.open(os.path.join(STORED, release, "data.tar.xz")) as archive:
            archive.extractall(folder)
        yield folder, read_answers(release)


def open_release(release):
    """Returns the sample's level."""
    with unpacked(release) as (folder, answers):
        if LONG:
            with stored_cluster(folder, arguments=LATE) as (node, *others):
                compare(node, answers, release + " opened,", retry=bool(others))
            # What was killed was rewritten by this build, in part; and what is stopped is the same again.
            with stored_cluster(folder, arguments=LATE) as (*others, node):
                compare(node, answers, release + " opened again,", retry=bool(others))
                assert not any(one.stop() for one in (node, *others))
        with stored_cluster(folder, arguments=LATE) as (node, *others):
            compare(node, answers, release + " opened to play on,", retry=bool(others))
            level = node.get("/v1/cluster/level")[1]["level"]
            if LONG or not others:
                assert claim(node, 20) == "found"
                assert claim(node, 21) == "already"
                play_on(node, answers)
                a_freeze_survives_a_higher_level(node, answers)
    return level


@contextlib.contextmanager
def risen(release):
    """The sample's nodes and answers, after a rise to the newest level and a restart."""
    with unpacked(release) as (folder, answers):
        with stored_cluster(folder, arguments=LATE) as nodes:
            wait_until("the newest level", lambda: send(nodes[0], "POST", "/v1/cluster/level/raise", body=b"")
                       and all(map(has_risen, nodes)))
            compare(nodes[0], answers, "raised,", retry=len(nodes) > 1)
        with stored_cluster(folder, arguments=LATE) as nodes:
            compare(nodes[-1], answers, "raised and opened again,", retry=len(nodes) > 1)
            yield nodes, answers


def rises_and_awards_prizes_up_to_their_supply(release):
    """Nobody has played `party`. The five rings of `prizes` were won before, and count towards a higher supply."""
    with risen(release) as (nodes, answers):
        if LONG:
            play_on(nodes[0], answers)
        Prize("party", "cup", 0).award(nodes, 3)
        ring = Prize("prizes", "ring", 1000)
        ring.winners = ring.listed_winners(nodes[0])
        put(nodes[0], "prizes", PRIZES.replace("supply: 5", "supply: 7"))
        ring.award(nodes, 7)


def test_the_latest_release_rises_and_awards_prizes_up_to_their_supply():
    rises_and_awards_prizes_up_to_their_supply(LATEST)


@only_if(LONG)
def test_level_12_rises_and_awards_prizes_up_to_their_supply():
    rises_and_awards_prizes_up_to_their_supply("twelfth_level")


@only_if(LONG)
def test_the_third_release_rises_to_the_newest_level():
    """Its tokens, starts and pause are then used under the new rules."""
    with risen("third_release") as ((node,), answers):
        play_on(node, answers)


def keeps_photos_and_desk_links_until_they_expire(stack, release, holds_expiry):
    """An hour after the sample was made, and then after its photos' year."""
    folder, lasting = stack.enter_context(unpacked(release))
    expiring = read_answers(release, "expiring.json")
    made_s = expiring["/v1/hunts/fair-photos/photos"][1]["photos"][-1]["time_ms"] // 1000
    clock = FakeTime(stack, made_s + 3600 - int(time.time()))
    with stored_cluster(folder, arguments=LATE, new_node=clock.new_node) as (node, *_):
        compare(node, expiring, "before they expire,", retry=True)
    clock.advance(366 * 86400)
    if holds_expiry:
        with stored_cluster(folder, arguments=LATE, new_node=clock.new_node) as (node, *_):
            photos = {question: old for question, old in expiring.items() if "/photos" in question}
            compare(node, photos, "just after a jump,", retry=True)
        clock.advance(2 * 3600)
    with stored_cluster(folder, arguments=LATE, new_node=clock.new_node) as (node, *_):
        gone = {question: [401, "unauthorized"] for question in expiring if " as " in question}
        gone |= {question: [200, {"photos": []}] for question in expiring if question.endswith("/photos")}
        compare(node, gone | lasting, "after they expired,", retry=True)


def test_level_13_keeps_photos_and_desk_links_until_they_expire(stack):
    keeps_photos_and_desk_links_until_they_expire(stack, "thirteenth_level", holds_expiry=False)


def test_level_14_also_keeps_photos_for_an_hour_after_a_jump_of_the_time(stack):
    keeps_photos_and_desk_links_until_they_expire(stack, "fourteenth_level", holds_expiry=True)


def every_level_has_a_sample(samples):
    """Backups are stored from level 3 on, and archives from level 4. A development level can still change."""
    version = run("cairnd", "--version", code=0).stdout
    released = int(re.search(r"level (\d+)", version)[1]) - ("-dev " in version)
    for level in range(3, released + 1):
        assert level in samples, "level %d has no sample: run tests/stored/make.py" % level
        for name in ["backup.cairn"] + ["archive.tar.xz"] * (level >= 4):
            assert os.path.exists(os.path.join(STORED, samples[level], name)), (samples[level], name)


def test_the_comparison_sees_what_is_missing():
    assert not list(differences({"a": [1, {"b": 2}]}, {"a": [1, {"b": 2, "c": 3}], "d": 4}))
    for worse in ({}, {"a": [1]}, {"a": [1, {}]}, {"a": [1, {"b": 3}]}):
        assert list(differences({"a": [1, {"b": 2}]}, worse)), worse


def test_every_release_is_opened():
    releases = [name for name in sorted(os.listdir(STORED))
                if os.path.exists(os.path.join(STORED, name, "data.tar.xz"))]
    assert releases, "no data of earlier releases"
    with ThreadPoolExecutor(3) as pool:  # most of the time is spent waiting for epochs
        samples = dict(zip(pool.map(open_release, releases), releases))
    every_level_has_a_sample(samples)


if __name__ == "__main__":
    main()
