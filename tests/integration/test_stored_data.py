#!/usr/bin/python3
"""Data directories that earlier releases wrote, opened by this build.

Each folder of tests/stored with a data.tar.xz has one, and the answers that its own release gave
about it (tests/stored/make.py made both). This build must give the same: members may have been
added, none may be gone or say something else. Then people play on in it.
"""

import contextlib
import json
import os
import re
import signal
import subprocess
import sys
import tarfile
import tempfile
import time

STORED = os.path.join(os.path.dirname(os.path.abspath(__file__)), "..", "stored")
sys.dont_write_bytecode = True
sys.path.insert(0, STORED)

import club
import park
import school
from directory import Node, everything, player, send, wait_for_boards, wait_until

PROGRAM = os.path.join(os.environ.get("CAIRN_BIN", "build/dev/bin"), "cairnd")

LATEST = "third_release"

# It is a long time since the newest entry in the log.
LATE = ["--allow-clock-jump"]


def differences(old, new, place=""):
    """Where the new answer lacks something of the old one, or says something else."""
    if isinstance(old, dict) and isinstance(new, dict):
        for name, value in old.items():
            if name not in new:
                yield "%s.%s is gone" % (place, name)
            else:
                yield from differences(value, new[name], "%s.%s" % (place, name))
    elif isinstance(old, list) and isinstance(new, list) and len(old) == len(new):
        for number, value in enumerate(old):
            yield from differences(value, new[number], "%s[%d]" % (place, number))
    elif old != new:
        yield "%s was %s and is %s" % (place, json.dumps(old), json.dumps(new))


def without_cluster(question, answer):
    """What a restored cluster must say as well: it has another id, which stands in cursors and what it signs."""
    if "cursor=" in question:
        return [410, "cursor_gone"]
    if not isinstance(answer[1], str):
        return answer
    text = re.sub(r"(?m)^\u2014 .*$|(?<=cairn/)[0-9a-f]{16}|\+[0-9a-f]{8}(?=\+)", "", answer[1])
    return [answer[0], text]


def compare(node, answers, when, restored=False):
    wait_for_boards(node)
    told = everything(node, answers)
    if restored:
        answers = {question: without_cluster(question, old) for question, old in answers.items()}
        told = {question: new if "cursor=" in question else without_cluster(question, new)
                for question, new in told.items()}
    faults = [target + ": " + fault for target, old in answers.items()
              for fault in differences(old, told[target])]
    assert not faults, "%s %d answers differ:\n%s" % (when, len(faults), "\n".join(faults[:20]))


def play_on(node, answers):
    """Where people let themselves in."""
    if "/v1/hunts/club" in answers:
        club.play_on(node, "club", "yard")
    if park.BASE in answers:
        park.check_park(node)
        park.fill_park(node)
    if "/v1/hunts/school-trip/organiser" in answers:
        school.play_on(node, answers)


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


def stop(node):
    node.process.send_signal(signal.SIGTERM)
    assert node.process.wait(60) == 0


@contextlib.contextmanager
def unpacked(release):
    with open(os.path.join(STORED, release, "answers.json"), encoding="utf-8") as file:
        answers = json.load(file)
    with tempfile.TemporaryDirectory(prefix="cairn-stored-") as folder:
        with tarfile.open(os.path.join(STORED, release, "data.tar.xz")) as archive:
            archive.extractall(folder)
        yield folder, answers


def open_release(release):
    """Returns the sample's level."""
    with unpacked(release) as (folder, answers):
        with Node(PROGRAM, folder, LATE) as node:
            compare(node, answers, "opened,")
            level = node.get("/v1/cluster/level")[1]["level"]
        # What was killed was rewritten by this build, in part; and what is stopped is the same again.
        with Node(PROGRAM, folder, LATE) as node:
            compare(node, answers, "opened again,")
            stop(node)
        with Node(PROGRAM, folder, LATE) as node:
            assert claim(node, 20) == "found"
            assert claim(node, 21) == "already"
            play_on(node, answers)
            a_freeze_survives_a_higher_level(node, answers)
    return level


def the_latest_release_rises_to_the_newest_level():
    """Its tokens, starts and pause are then used under the new rules."""
    with unpacked(LATEST) as (folder, answers):
        with Node(PROGRAM, folder, LATE) as node:
            known = node.get("/v1/cluster/level")[1]["known"]
            wait_until("the newest level", lambda: send(node, "POST", "/v1/cluster/level/raise", body=b"")
                       and node.get("/v1/cluster/level")[1]["level"] == known)
            compare(node, answers, "raised,")
        with Node(PROGRAM, folder, LATE) as node:
            compare(node, answers, "raised and opened again,")
            play_on(node, answers)


def every_level_has_a_sample(samples):
    """Backups are stored from level 3 on, and archives from level 4. A development level can still change."""
    version = subprocess.run([PROGRAM, "--version"], stdout=subprocess.PIPE, text=True, check=True).stdout
    released = int(re.search(r"level (\d+)", version)[1]) - ("-dev " in version)
    for level in range(3, released + 1):
        assert level in samples, "level %d has no sample: run tests/stored/make.py and make_archive.py" % level
        for name in ["backup.cairn"] + ["archive.tar.xz"] * (level >= 4):
            assert os.path.exists(os.path.join(STORED, samples[level], name)), (samples[level], name)


def the_comparison_sees_what_is_missing():
    assert not list(differences({"a": [1, {"b": 2}]}, {"a": [1, {"b": 2, "c": 3}], "d": 4}))
    for worse in ({}, {"a": [1]}, {"a": [1, {}]}, {"a": [1, {"b": 3}]}):
        assert list(differences({"a": [1, {"b": 2}]}, worse)), worse


def main():
    the_comparison_sees_what_is_missing()
    releases = [name for name in sorted(os.listdir(STORED))
                if os.path.exists(os.path.join(STORED, name, "data.tar.xz"))]
    assert releases, "no data of earlier releases"
    samples = {}
    for release in releases:
        samples[open_release(release)] = release
        print("ok " + release, flush=True)
    every_level_has_a_sample(samples)
    the_latest_release_rises_to_the_newest_level()


if __name__ == "__main__":
    main()
