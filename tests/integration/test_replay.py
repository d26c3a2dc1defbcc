"""What nodes have archived, played again.

    test_replay.py [cluster]

Always: the archive of a release that is kept in tests/stored. With `cluster`: people play on four nodes,
one dies for good and others take its ranges over. All archives together come to the boards that a backup
has, and to the cluster as it was before that."""

import contextlib
import datetime
import json
import os
import subprocess
import tarfile
import tempfile

from harness import BIN, Node, cairnctl, is_replicated, run, send, wait_until
from harness.cases import ARGUMENTS, main, only_if
from integration.backups import back_up, replay
from integration.crowd_hunt import RUSH, Crowd, assert_restores_to, awards_of, get, is_whole, scores_of
from stored.answers import STORED

EPOCH_MS = 1000


def refusal(code, *arguments):
    return run("cairn-replay", *arguments, code=code).stderr


def when(epoch):
    """The end of an epoch, as people write it."""
    end = datetime.datetime.fromtimestamp((epoch + 1) * EPOCH_MS / 1000, datetime.timezone.utc)
    return end.strftime("%Y-%m-%dT%H:%M:%SZ")


# --- Kept archives --------------------------------------------------------------------------------

def test_archives_of_earlier_releases_come_to_the_same():
    kept = sorted(name for name in os.listdir(STORED)
                  if os.path.exists(os.path.join(STORED, name, "archive.tar.xz")))
    assert kept, "no archives of earlier releases"
    for name in kept:
        with tempfile.TemporaryDirectory(prefix="cairn-replay-") as folder:
            with tarfile.open(os.path.join(STORED, name, "archive.tar.xz")) as archive:
                archive.extractall(folder)
            with open(folder + "/replayed.json", encoding="utf-8") as file:
                noted = json.load(file)
            told = replay(folder + "/backup.cairn", folder + "/archive", "--jobs", "2")
            assert {key: told[key] for key in noted} == noted, "%s\n%s" % (noted, told)


@contextlib.contextmanager
def kept_archive():
    """Its folder, and what was noted of it."""
    with tempfile.TemporaryDirectory(prefix="cairn-replay-") as folder:
        with tarfile.open(os.path.join(STORED, "fourth_level", "archive.tar.xz")) as archive:
            archive.extractall(folder)
        with open(folder + "/replayed.json", encoding="utf-8") as file:
            yield folder, json.load(file)


def test_an_earlier_moment_is_as_equal():
    with kept_archive() as (folder, noted):
        until = "2026-12-24T00:54:50Z"  # what is behind it is archived, too
        replay(folder + "/backup.cairn", folder + "/archive", "--until", until, "--out", folder + "/mid.cairn")
        told = replay(folder + "/mid.cairn", folder + "/archive")
        assert told["equal"] and told["boards_compared"] == told["ranges"], told
        assert told["until"] == until and told["from"] == noted["from"], told


def test_what_was_not_judged_is_said():
    with kept_archive() as (folder, noted):
        backup = folder + "/backup.cairn"
        told = replay(backup, folder + "/archive")
        assert told["whole"] and told["began"] == told["from"] == noted["from"], told
        told = replay(backup)
        assert not told["whole"] and told["began"] == noted["from"] < told["from"], told
        _, said, _ = run("cairn-replay", backup)
        assert "began at %s: claims before %s were not" % (told["began"], told["from"]) in said, said


def test_damage_is_no_difference():
    with kept_archive() as (folder, _):
        backup, archive = folder + "/backup.cairn", folder + "/archive"
        damaged = next(os.path.join(inside, name) for inside, _, names in os.walk(archive)
                       for name in sorted(names) if name.startswith("00000003-"))
        with open(damaged, "r+b") as file:
            file.seek(os.path.getsize(damaged) // 2)
            byte = file.read(1)
            file.seek(-1, os.SEEK_CUR)
            file.write(bytes([byte[0] ^ 1]))
        code, said, complaint = run("cairn-replay", backup, archive)
        assert code == 1 and said.startswith("UNREADABLE"), said + complaint
        assert "group 3 cannot be read: " in complaint and "move %s away" % damaged in complaint, complaint
        code, said, complaint = run("cairn-replay", "--json", backup, archive)
        told = json.loads(said)
        assert code == 1 and not told["equal"] and not told["different"] and len(told["unreadable"]) == 1, told
        os.remove(damaged)
        told = replay(backup, archive)
        assert told["equal"] and not told["whole"], told


def test_hunts_of_a_later_time_are_said():
    """Without the system group's log: `quay` and `land` were changed on the way."""
    with kept_archive() as (folder, _):
        backup, archive, out = folder + "/backup.cairn", folder + "/archive", folder + "/earlier.cairn"
        wish = [backup, archive, "--until", "2026-12-24T00:55:00Z", "--out"]
        assert not replay(*wish, folder + "/whole.cairn")["hunts_may_be_later"]
        for inside, _, names in os.walk(archive):
            for name in names:
                if name.startswith("ffffffff-0000000000000003-"):
                    os.remove(os.path.join(inside, name))
        assert replay(*wish, folder + "/doubtful.cairn")["hunts_may_be_later"]
        code, _, complaint = run("cairn-replay", *wish, folder + "/again.cairn")
        assert code == 0 and "may reflect a later time" in complaint, complaint
        assert "entries 3 to 33 of the system group" in complaint, complaint
        complaint = refusal(1, backup, archive, "--until", "2026-12-24T00:54:50Z", "--out", out)
        assert "the hunt land was changed later" in complaint and "entries 3 to 33" in complaint, complaint
        assert not os.path.exists(out) and not os.path.exists(out + ".partial")


def test_a_report_that_is_lost_is_no_success():
    with kept_archive() as (folder, _), open("/dev/full", "wb") as full:
        ended = subprocess.run([os.path.join(BIN, "cairn-replay"), folder + "/backup.cairn"],
                               stdout=full, stderr=subprocess.PIPE, check=False)
        assert ended.returncode == 1 and b"cannot write the report" in ended.stderr, ended


# --- A cluster that people play on ----------------------------------------------------------------


def play(stack, folder, archives):
    """Until a backup is made. Returns when people began, an epoch on the way, and what was known then."""
    def node(name, **settings):
        archives.append(os.path.join(folder, name))
        os.mkdir(archives[-1])
        return stack.enter_context(Node(name, **settings, config={
            "archive.directory": archives[-1], "disk.snapshot_bytes": 4096, "disk.reserve_bytes": 0}))

    nodes = [node("n1", ranges=4, epoch_ms=EPOCH_MS, players_max=20000)]
    nodes += [node(name, join=nodes[0].peer) for name in ("n2", "n3", "n4")]
    wait_until("a whole cluster", lambda: is_whole(nodes[0], 4))
    put = send(nodes[1], "PUT", "/v1/hunts/rush", [("Content-Type", "application/yaml")], RUSH)
    active = int(json.loads(put.body)["active_from_epoch"])
    wait_until("the hunt", lambda: int(get(nodes[0], "/v1/cluster")["epoch"]) >= active)
    with Crowd(nodes) as crowd:
        wait_until("players", lambda: len(crowd.found) > 50)
        noon = max(crowd.found.copy().values())
        wait_until("noon to be settled", lambda: int(get(
            nodes[0], "/v1/epochs/latest").get("settled_through_epoch", 0)) >= noon)
        awards = wait_until("the awards", lambda: awards_of(nodes[0], "&epoch=%d" % noon))
        crowd.nodes = nodes[:3]
        playing = len(crowd.found)
        wait_until("nobody to ask the last one", lambda: len(crowd.found) > playing + 1)
        nodes[3].kill()
        wait_until("its end to be known", lambda: any(
            member["state"] == "failed" for member in get(nodes[0], "/v1/cluster")["members"]))
        cairnctl(nodes[0], "remove", "n4")
        wait_until("others to take over", lambda: is_replicated(nodes[0], 3))
        playing = len(crowd.found)
        wait_until("more players", lambda: len(crowd.found) > playing + 50)
        made = back_up(nodes[1], folder + "/end.cairn")
    return active, noon, awards, scores_of(crowd.found, awards, noon), made


def the_rules_that_were_in_force_change_nothing(folder, end, archives):
    for few, more in ((30, 0), (33, 3)):
        with open(folder + "/rush.yaml", "wb") as file:
            file.write(RUSH.replace(b"supply: 30", b"supply: %d" % few))
        told = replay(end, *archives, "--hunt", folder + "/rush.yaml")
        assert told["claims"] > 0 and told["changed"] == more, told
        assert bool(told["players"]) == (more > 0), told  # and whoever was overtaken
        assert sum(len(one["would_be"]) - len(one["was"]) for one in told["winners"]) == more, told


@only_if("cluster" in ARGUMENTS)
def test_archives_of_all_nodes_come_to_the_backup():
    archives = []
    with tempfile.TemporaryDirectory(prefix="cairn-replay-") as folder:
        with contextlib.ExitStack() as stack:
            active, noon, awards, scores, made = play(stack, folder, archives)
        end, out = folder + "/end.cairn", folder + "/noon.cairn"
        told = replay(end, *archives)
        assert told["equal"] and told["boards_compared"] == 4 and told["snapshots_compared"] > 0, told
        assert told["snapshots_identical"] == told["snapshots_compared"], told
        assert told["from"] <= when(active - 1) and told["until"] == when(int(made["epoch"])), told
        assert told["claims"] >= 3 * len(scores), told
        the_rules_that_were_in_force_change_nothing(folder, end, archives)
        until = replay(end, *archives, "--until", when(noon), "--out", out)
        assert int(until["epoch"]) == noon and os.stat(out).st_mode & 0o777 == 0o600, until
        code, said, complaint = run("cairnctl", "--json", "backup", "--verify", out)
        assert code == 0 and json.loads(said)["boards_compared"] == 4, said + complaint
        assert json.loads(said)["players"] == until["players"] == len(scores), said
        assert_restores_to(folder, out, awards, scores)
        wrong_wishes_are_refused(end, archives, noon, out)


def wrong_wishes_are_refused(end, archives, noon, out):
    before = os.stat(out)
    asked = [end, *archives, "--until"]
    assert "the file exists" in refusal(1, *asked, when(noon), "--out", out)
    assert os.stat(out).st_mtime_ns == before.st_mtime_ns
    assert "later than the backup" in refusal(1, *asked, when(noon + 100000), "--out", out + "2")
    assert "too early" in refusal(1, *asked, "2020-01-01T00:00Z", "--out", out + "2")
    assert "has no time zone" in refusal(2, *asked, "2020-01-01T00:00", "--out", out + "2")
    assert "must be used together" in refusal(2, end, "--out", out + "2")
    assert "must be used together" in refusal(2, *asked, when(noon))
    assert "BACKUP is required" in refusal(2)
    assert "No such file" in refusal(1, end + "2")
    assert "No such file" in refusal(1, end, archives[0] + "2")
    assert not os.path.exists(out + "2") and not os.path.exists(out + "2.partial")


if __name__ == "__main__":
    main()
