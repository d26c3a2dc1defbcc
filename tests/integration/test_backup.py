#!/usr/bin/python3
"""Backups of real clusters: made while people play, read, restored, and damaged.

What a restored cluster tells of hunts, players, receipts, boards and awards must be what the old one
told. Backups of earlier releases are in tests/stored, with what their clusters told (make.py).
"""

import contextlib
import glob
import json
import os
import re
import shutil
import signal
import subprocess
import sys
import tempfile
import threading
import time
import uuid

STORED = os.path.join(os.path.dirname(os.path.abspath(__file__)), "..", "stored")
sys.dont_write_bytecode = True
sys.path.insert(0, STORED)

from directory import Node, everything, wait_for_boards  # which knows where the next one is
import node as contract
from make import correct, play_all
from test_stored_data import compare, play_on

EPOCH_MS = 200
BIN = os.environ.get("CAIRN_BIN", "build/dev/bin")


def run(program, *arguments):
    """Its exit code, what it said, and what it complained of."""
    done = subprocess.run([os.path.join(BIN, program), *arguments], stdout=subprocess.PIPE,
                          stderr=subprocess.PIPE, check=False, timeout=120)
    return done.returncode, done.stdout.decode(), done.stderr.decode()


def back_up(port, file):
    code, said, complaint = run("cairnctl", "--json", "--node", "127.0.0.1:%d" % port, "backup", file)
    assert code == 0, said + complaint
    return json.loads(said)


def a_failed_restore_keeps_the_node_from_founding(folder, file):
    with Node(os.path.join(BIN, "cairnd"), folder, ["--restore", file + ".typo"], ready=False) as node:
        assert node.process.wait(60) == 78
    with Node(os.path.join(BIN, "cairnd"), folder, ready=False) as node:
        assert node.process.wait(60) == 78
        assert "run cairnd --restore again" in node.complaint()


def restore(file, answers):
    """A new cluster of it tells the same."""
    with tempfile.TemporaryDirectory(prefix="cairn-restored-") as folder:
        a_failed_restore_keeps_the_node_from_founding(folder, file)
        with Node(os.path.join(BIN, "cairnd"), folder, ["--restore", file], ready=False) as node:
            code = node.process.wait(60)
            said = node.process.stdout.read().decode()
            assert code == 0 and "restored as cluster" in said, (code, said, node.complaint())
        with Node(os.path.join(BIN, "cairnd"), folder) as node:
            compare(node, answers, "restored,", restored=True)
            play_on(node, answers)
            node.process.send_signal(signal.SIGTERM)
            assert node.process.wait(60) == 0
        with Node(os.path.join(BIN, "cairnd"), folder, ["--restore", file], ready=False) as node:
            assert node.process.wait(60) == 78
            assert "already belongs to a cluster" in node.complaint()
        assert not os.path.exists(folder + "/data/restore-incomplete")


def last_backup(node):
    """What the node's metrics say of it; 0: none is known of."""
    page = contract.send(node, "GET", "/metrics").body.decode()
    return float(re.search("(?m)^cairn_last_backup_seconds (.*)$", page)[1])


def until_when(made, epoch_ms):
    return (int(made["epoch"]) + 1) * epoch_ms / 1000


def a_cluster_of_one_is_restored():
    with tempfile.TemporaryDirectory(prefix="cairn-backup-") as folder:
        file = folder + "/one.cairn"
        with Node(os.path.join(BIN, "cairnd"), folder, epoch_ms=EPOCH_MS) as node:
            play_all(node)
            correct(node)
            wait_for_boards(node)
            answers = everything(node)
            assert last_backup(node) == 0
            made = back_up(node.port, file)
            code, _, complaint = run("cairnctl", "--node", "127.0.0.1:%d" % node.port, "backup", file)
            assert code == 1 and "the file already exists" in complaint, complaint
        with Node(os.path.join(BIN, "cairnd"), folder, epoch_ms=EPOCH_MS) as node:
            assert last_backup(node) == until_when(made, EPOCH_MS), made
        assert os.stat(file).st_mode & 0o777 == 0o600
        assert os.stat(file).st_size == made["bytes"]
        code, said, complaint = run("cairnctl", "--json", "backup", "--verify", file)
        assert code == 0, complaint
        assert json.loads(said)["epoch"] == made["epoch"], said
        restore(file, answers)
        damaged_ones_say_what_is_wrong(folder, file)


def damaged_ones_say_what_is_wrong(folder, file):
    with open(file, "rb") as whole:
        data = whole.read()
    bad = folder + "/bad.cairn"

    def refusal(changed):
        with open(bad, "wb") as damaged:
            damaged.write(changed)
        code, _, complaint = run("cairnctl", "backup", "--verify", bad)
        assert code == 1, complaint
        return complaint

    for bytes_left in (0, 5):
        assert "it is not a Cairn backup" in refusal(data[:bytes_left])
    for bytes_left in (20, 64, 80, len(data) // 2, len(data) - 56, len(data) - 1):
        assert "is truncated" in refusal(data[:bytes_left]), bytes_left
    for at in range(8, len(data), len(data) // 8):
        assert "damaged at byte" in refusal(data[:at] + bytes([data[at] ^ 1]) + data[at + 1:]), at
    assert "has invalid values" in refusal(data + b"more")
    assert "a newer release" in refusal(data[:8] + b"\x02" + data[9:])
    with Node(os.path.join(BIN, "cairnd"), folder, ["--restore", bad], data="new", ready=False) as node:
        assert node.process.wait(60) == 78
        assert "a newer release" in node.complaint()


def backups_of_earlier_releases_are_restored():
    files = sorted(glob.glob(os.path.join(STORED, "*", "backup.cairn")))
    assert files, "no backups of earlier releases"
    for file in files:
        with open(os.path.join(os.path.dirname(file), "answers.json"), encoding="utf-8") as answers:
            restore(file, json.load(answers))


# --- Pipes and rotation --------------------------------------------------------------------------

def shell(folder, script, **variables):
    done = subprocess.run(["bash", "-o", "pipefail", "-c", script], cwd=folder, capture_output=True, check=False,
                          env={**os.environ, "PATH": os.path.abspath(BIN) + ":" + os.environ["PATH"], **variables},
                          timeout=120)
    return done.returncode, (done.stdout + done.stderr).decode()


def a_backup_is_made_and_restored_through_pipes():
    with tempfile.TemporaryDirectory(prefix="cairn-backup-") as folder:
        with Node(os.path.join(BIN, "cairnd"), folder, epoch_ms=EPOCH_MS) as node:
            play_all(node)
            correct(node)
            wait_for_boards(node)
            answers = everything(node)
            code, output = shell(folder, "cairnctl backup - | tee copy | cairnctl backup --verify -",
                                 CAIRN_NODE="127.0.0.1:%d" % node.port)
            assert code == 0 and "standard input is intact" in output and last_backup(node) > 0, output
            backups_are_rotated(node, folder + "/new/backups")
        restoring = "cairnd --config n1.yaml --set node.data=restored --restore -"
        for script, expected_code, expected in (
                ("cat copy | cairnctl backup --verify /dev/stdin", 0, "is intact"),
                ("cairnctl backup --verify <(cat copy)", 0, "is intact"),
                ("cairnctl backup --verify - < copy", 0, "is intact"),
                ("cat copy | cairn-replay -", 0, ""),
                ("true | cairnctl backup --verify -", 1, "it is empty"),
                ("head -c -1 copy | cairnctl backup --verify -", 1, "the stream is truncated"),
                ("head -c -56 copy | " + restoring, 74, "the stream is truncated"),
                ("cat copy | " + restoring, 0, "restored as cluster")):
            code, output = shell(folder, script)
            assert code == expected_code and expected in output, (script, code, output)
        with Node(os.path.join(BIN, "cairnd"), folder, data="restored") as node:
            compare(node, answers, "restored,", restored=True)


def backups_are_rotated(node, folder):
    def rotate(keep):
        code, output, errors = run("cairnctl", "-j", "-n", "127.0.0.1:%d" % node.port, "backup", "--keep", keep, folder)
        assert code == 0, errors
        return json.loads(output)

    def named(year, suffix=""):
        return "%s/cairn-%d0101T000000Z.cairn%s" % (folder, year, suffix)

    first = rotate("1")["file"]
    assert re.fullmatch(re.escape(folder) + r"/cairn-\d{8}T\d{6}Z\.cairn", first), first
    abandoned, in_progress = named(2001, ".partial-000000001"), named(2002, ".partial-000000002")
    others = [folder + "/before-upgrade.cairn", named(2003, ".keep"), named(2999), in_progress]
    for path in (named(2010), named(2011), named(2012), abandoned, *others):
        shutil.copy(first, path)
    os.utime(abandoned, (0, 0))
    shutil.copy(glob.glob(os.path.join(STORED, "*", "backup.cairn"))[0], named(2004))  # of another cluster
    shutil.copy(__file__, named(2005))
    os.symlink(first, named(2006))
    os.mkdir(named(2007))
    others += [named(year) for year in range(2004, 2008)]
    second = rotate("3")
    assert [folder + "/" + name for name in second["deleted"]] == [named(2011), named(2010), abandoned], second
    assert set(glob.glob(folder + "/*")) == {second["file"], first, named(2012), *others}


# --- A cluster that people play on ---------------------------------------------------------------

RUSH = b"""
hunt: rush
plane: flat
rate: { claims: 1000, per_ms: 1000 }
treasures:
  - { id: open, at: { x: 0, y: 0 }, radius: 10, points: 10 }
  - { id: rare, at: { x: 1000, y: 0 }, radius: 10, points: 50, supply: 2000 }
  - { id: few, at: { x: 2000, y: 0 }, radius: 10, points: 100, supply: 30 }
"""


class Crowd(threading.Thread):
    """New players without end, each of whom wants all three treasures."""

    def __init__(self, nodes):
        super().__init__()
        self.nodes, self.ended = nodes, threading.Event()
        self.found = {}    # each player who found the open one, and in which epoch

    def run(self):
        number = 0
        while not self.ended.is_set():
            number += 1
            player = str(uuid.UUID(int=number << 64 | 7))
            claims = [{"player": player, "seq": seq + 1, "x": 1000 * seq, "y": 0,
                       "time_ms": int(time.time() * 1000)} for seq in range(3)]
            results = self.send(number, json.dumps({"hunt": "rush", "claims": claims}).encode())
            assert results[0]["outcome"] == "found", results
            self.found[player] = int(results[0]["epoch"])
            time.sleep(0.01)

    def send(self, number, body):
        """Until all of it is judged: nodes that are busy may not know at first."""
        while True:
            answer = contract.send(self.nodes[number % len(self.nodes)], "POST", "/hunt",
                                   [("Content-Type", "application/json")], body)
            results = json.loads(answer.body).get("results", [])
            assert answer.status in (200, 503), answer.body
            if results and all(one["outcome"] != "unavailable" for one in results):
                return results
            number += 1
            time.sleep(0.05)

    def __enter__(self):
        self.start()
        return self

    def __exit__(self, *_):
        self.ended.set()
        self.join()


def get(node, target):
    answer = contract.send(node, "GET", target)
    return json.loads(answer.body) if answer.status == 200 else None


def is_whole(node, nodes):
    """All are there, each range has three copies, and no node has all ranges."""
    cluster = get(node, "/v1/cluster")
    holds = [member["replicas"] for member in cluster["members"]]
    return len(holds) == nodes and max(holds) < len(cluster["ranges"]) and all(
        len(one["voters"]) == 3 and "joining" not in one and "leaving" not in one
        for one in cluster["ranges"])


def awards_of(node, epoch=""):
    """What was won by the end of the epoch."""
    awards = get(node, "/v1/hunts/rush/awards?limit=1000" + epoch)
    assert not awards or "next_cursor" not in awards, "too many have played"
    return awards and awards["awards"]


def scores_of(found, awards, epoch):
    """Of all who had found something by then."""
    scores = {player: 10 for player, at in found.items() if at <= epoch}
    for treasure in awards:
        for winner in treasure["winners"]:
            scores[winner["player"]] += {"rare": 50, "few": 100}[treasure["treasure"]]
    return scores


def a_cluster_is_backed_up_while_people_play():
    with contextlib.ExitStack() as stack:
        folder = stack.enter_context(tempfile.TemporaryDirectory(prefix="cairn-backup-"))
        nodes = [stack.enter_context(contract.Node(ranges=8, epoch_ms=1000, players_max=20000))]
        for name in ("n2", "n3", "n4"):
            nodes.append(stack.enter_context(contract.Node(name=name, join=nodes[0].peer)))
        contract.wait_until("a whole cluster", lambda: is_whole(nodes[0], 4))
        put = contract.send(nodes[1], "PUT", "/v1/hunts/rush", [("Content-Type", "application/yaml")], RUSH)
        active = int(json.loads(put.body)["active_from_epoch"])
        contract.wait_until("the hunt", lambda: int(get(nodes[0], "/v1/cluster")["epoch"]) >= active)
        with Crowd(nodes) as crowd:
            contract.wait_until("players", lambda: len(crowd.found) > 50)
            made = back_up(nodes[3].port, folder + "/four.cairn")
            epoch = int(made["epoch"])
            for node in nodes:
                contract.wait_until("all to know of the backup", lambda node=node: last_backup(
                    node) == until_when(made, 1000))
            contract.wait_until("later players", lambda: max(crowd.found.copy().values()) > epoch)
        contract.wait_until("the epoch to be settled", lambda: int(get(
            nodes[0], "/v1/epochs/latest").get("settled_through_epoch", 0)) >= epoch)
        awards = contract.wait_until("the awards", lambda: awards_of(nodes[0], "&epoch=%d" % epoch))
        code, said, complaint = run("cairnctl", "--json", "backup", "--verify", folder + "/four.cairn")
        assert code == 0 and json.loads(said)["boards_compared"] == 8, said + complaint
        assert len(awards) == 2, awards
        with Node(os.path.join(BIN, "cairnd"), folder, ["--restore", folder + "/four.cairn"],
                  ready=False) as node:
            assert node.process.wait(60) == 0, node.complaint()
        with Node(os.path.join(BIN, "cairnd"), folder) as node:
            wait_for_boards(node)
            won = awards_of(node)
            assert won == awards, "%s\n%s" % (awards, won)
            board = get(node, "/v1/hunts/rush/leaderboard?limit=1000")["entries"]
            assert {one["player"]: int(one["score"]) for one in board} == scores_of(
                crowd.found, awards, epoch)


def main():
    stories = sys.argv[1:]
    for story in (a_cluster_of_one_is_restored, backups_of_earlier_releases_are_restored,
                  a_backup_is_made_and_restored_through_pipes, a_cluster_is_backed_up_while_people_play):
        if not stories or story.__name__ in stories:
            began = time.monotonic()
            story()
            print("ok %s (%.1f s)" % (story.__name__, time.monotonic() - began), flush=True)


if __name__ == "__main__":
    main()
