#!/usr/bin/python3
"""Erased players and deleted hunts vanish from backups and from every file of three real nodes.

The files are searched byte by byte, and so is the content of every LZ4 frame in them. Each kind of file is first shown
to contain what is later missing, so a format that the search cannot read fails the test.

With --long, it waits out the two limits of several minutes instead.
"""

import contextlib
import ctypes
import datetime
import glob
import json
import os
import pathlib
import re
import shutil
import subprocess
import sys
import tempfile
import uuid

sys.dont_write_bytecode = True
sys.path.insert(0, os.path.join(os.path.dirname(os.path.abspath(__file__)), "contract"))

import node as contract  # noqa: E402
from node import wait_until  # noqa: E402

BIN = os.environ.get("CAIRN_BIN", "build/dev/bin")
EPOCH_MS = 200
PURGE_S = 17 * EPOCH_MS / 1000 + 120  # the manual's bound; a recent backup can defer a replica's purge by a minute

HUNT = """
hunt: %s
plane: flat
join: { code: %s }
%s
treasures:
  - { id: %s, at: { x: 0, y: 0 }, radius: 10, points: 10, supply: 50 }
  - { id: oak, at: { x: 100, y: 0 }, radius: 10, points: 1 }
  - { id: elm, at: { x: 200, y: 0 }, radius: 10, points: 1 }
"""

# --- Searching -----------------------------------------------------------------------------------

LZ4 = ctypes.CDLL("liblz4.so.1")
LZ4.LZ4F_decompress.restype = ctypes.c_size_t
LZ4_MAGIC = b"\x04\x22\x4d\x18"
LZ4_VERSION = 100


def expand(frame):
    """The content of the LZ4 frame that these bytes begin with, as far as it is intact."""
    context, out = ctypes.c_void_p(), ctypes.create_string_buffer(4 << 20)
    made, taken = ctypes.c_size_t(len(out)), ctypes.c_size_t(len(frame))
    assert LZ4.LZ4F_createDecompressionContext(ctypes.byref(context), LZ4_VERSION) == 0
    LZ4.LZ4F_decompress(context, out, ctypes.byref(made), frame, ctypes.byref(taken), None)
    LZ4.LZ4F_freeDecompressionContext(context)
    return out[:made.value]


def contents(path):
    """The file's bytes, and the content of its frames."""
    with open(path, "rb") as file:
        data = file.read()
    return data, b"".join(expand(data[found.start():]) for found in re.finditer(re.escape(LZ4_MAGIC), data))


def found_in(path, needles):
    """The needles that the file contains."""
    data, expanded = contents(path)
    return {needle for needle in needles if needle in data or needle in expanded}


def search(folder, needles):
    """For each file below the folder that has any, the needles that it contains. Starts again if a file is replaced."""
    while True:
        paths = [os.path.join(parent, name) for parent, _, names in os.walk(folder) for name in names]
        assert paths, folder
        with contextlib.suppress(FileNotFoundError):
            hits = {path: found_in(path, needles) for path in paths}
            return {path: found for path, found in hits.items() if found}


def in_files_ending(node, ending, needles):
    return set().union(*(found for path, found in search(node.data, needles).items() if path.endswith(ending)))


# --- Nodes ---------------------------------------------------------------------------------------

class Node(contract.Node):
    """A node that can be killed and started again."""

    def __init__(self, **settings):
        super().__init__(ranges=2, epoch_ms=EPOCH_MS, **settings)
        self.data = self.folder + "/data"

    def kill(self):
        self.process.kill()
        self.process.wait()
        self.process.stdout.close()

    def start(self):
        self.launch()
        self.__enter__()

    def has_logged(self, text):
        return text in pathlib.Path(self.said.name).read_text()

    def metric(self, name):
        return float(re.search("(?m)^%s (.*)$" % name, contract.send(self, "GET", "/metrics").body.decode())[1])

    def ask(self, method, target, body=None, media="application/json"):
        """Repeats the request until it succeeds: leaders change, and an erasure waits for pending claims."""
        def attempt():
            answer = contract.send(self, method, target, [("Content-Type", media)] if body else [],
                                   body.encode() if body else None)
            assert answer.status in (200, 201, 404, 409, 503), answer.body
            return answer.status < 300 and json.loads(answer.body)
        return wait_until(method + " " + target, attempt)


def is_whole(node):
    return all(len(one["voters"]) == 3 for one in node.ask("GET", "/v1/cluster")["ranges"])


def await_purge(node, needles):
    """Once the node reports that it has finished, the needles must be gone."""
    wait_until("the purge", lambda: node.metric("cairn_purges_total") > 0 and node.metric("cairn_purge_pending") == 0,
               PURGE_S)
    assert not search(node.data, needles), search(node.data, needles)


def start_cluster(stack, **first):
    nodes = [stack.enter_context(Node(**first))]
    nodes += [stack.enter_context(Node(name=name, join=nodes[0].peer)) for name in ("n2", "n3")]
    wait_until("three voters", lambda: is_whole(nodes[0]))
    return nodes


def cairnctl(*arguments):
    done = subprocess.run([os.path.join(BIN, "cairnctl"), *arguments], capture_output=True, text=True, timeout=120)
    assert done.returncode == 0, done.stdout + done.stderr


def back_up(node, file, *options):
    cairnctl("--node", "127.0.0.1:%d" % node.port, "backup", file, *options)
    cairnctl("backup", "--verify", file)
    return file


# --- Players and hunts ---------------------------------------------------------------------------

def publish(node, hunt, code, treasure, more=""):
    put = node.ask("PUT", "/v1/hunts/" + hunt, HUNT % (hunt, code, more, treasure), "application/yaml")
    await_epoch(node, int(put["active_from_epoch"]))


def await_epoch(node, epoch):
    wait_until("epoch %d" % epoch, lambda: int(node.ask("GET", "/v1/epochs/latest").get("epoch", 0)) >= epoch)


def play(node, hunt, code, name):
    """Lets a player join and win a limited treasure, so that they are on boards and in a ledger. Returns their id."""
    body = {"key": uuid.uuid4().hex, "name": name, "code": code}
    player = node.ask("POST", "/v1/hunts/%s/join" % hunt, json.dumps(body))["player"]
    claims = json.dumps({"claims": [{"player": player, "seq": 1, "x": 0, "y": 0, "time_ms": 1}]})
    wait_until("the award", lambda: node.ask(
        "POST", "/v1/hunts/%s/claims" % hunt, claims)["results"][0]["outcome"] == "won")
    return player


def traces_of(player, name):
    """What is stored of a player, and the id as text, which should never be."""
    return {name.encode(), uuid.UUID(player).bytes}, {player.encode()}


def freeze_and_give_a_start(node, player):
    frozen_at = datetime.datetime.now(datetime.timezone.utc) + datetime.timedelta(seconds=1)
    route = "\nroute: { order: rotate, stations: [oak, elm], starts: { %s: elm } }" % player
    publish(node, "park", "HAFEN", "gate", "frozen_at: " + frozen_at.strftime("%Y-%m-%dT%H:%M:%SZ") + route)
    await_epoch(node, int(frozen_at.timestamp() * 1000) // EPOCH_MS + 1)


# --- The story -----------------------------------------------------------------------------------

def every_kind_of_file_has_them(nodes, folder, needles):
    assert in_files_ending(nodes[0], ".log", needles) == needles
    nodes[1].kill()
    nodes[1].start()  # which flushes the write-ahead log
    assert in_files_ending(nodes[1], ".sst", needles) == needles
    assert found_in(back_up(nodes[0], folder + "/logs.cairn"), needles) == needles
    publish(nodes[0], "spare", "SPARE", "gate")
    nodes[0].ask("DELETE", "/v1/hunts/spare")  # so that every group takes a snapshot
    assert found_in(back_up(nodes[2], folder + "/snapshots.cairn"), needles) == needles
    for node in nodes:
        wait_until("snapshots", lambda node=node: in_files_ending(node, ".snapshot", needles) == needles)


def an_erased_player_vanishes(nodes, folder, player, needles, others):
    """One node misses the erasure, and has data that was set aside too. Another crashes while it keeps the log for
    that one."""
    away = nodes[2]
    away.kill()
    shutil.copytree(away.data + "/snapshots", away.data + "/old-20260101T000000Z/snapshots")
    pathlib.Path(away.data, "old-20260101T000000Z/expires").touch()
    earlier_release = pathlib.Path(away.data, "old-20250101T000000Z/log/CURRENT")
    earlier_release.parent.mkdir(parents=True)
    earlier_release.touch()
    nodes[0].ask("PUT", "/v1/hunts/park/players/%s/name" % player, '{"name":"Erasmus Forgotten II"}')  # in the log
    nodes[0].ask("DELETE", "/v1/hunts/park/players/" + player)
    assert found_in(back_up(nodes[1], folder + "/erased.cairn"), needles | others) == others
    nodes[1].kill()
    nodes[1].start()
    for node in nodes[:2]:
        await_purge(node, needles)
    assert search(away.data, needles)
    away.start()
    await_purge(away, needles)
    assert glob.glob("old-*", root_dir=away.data) == ["old-20250101T000000Z"] and earlier_release.exists()
    assert away.has_logged("old data is kept") and not nodes[1].has_logged("old data is kept")


def a_deleted_hunt_vanishes(nodes, folder, needles, others):
    """One node crashes before it can purge anything."""
    nodes[0].ask("DELETE", "/v1/hunts/vault")
    nodes[0].kill()
    nodes[0].start()
    assert found_in(back_up(nodes[0], folder + "/deleted.cairn"), needles | others) == others
    for node in nodes:
        await_purge(node, needles)
        assert set().union(*search(node.data, others).values()) == others


def a_restore_brings_nobody_back(node, backup, needles, others):
    node.kill()
    shutil.rmtree(node.data)
    subprocess.run([*node.process.args, "--restore", backup], check=True, capture_output=True, timeout=60)
    assert set().union(*search(node.data, needles | others).values()) == others


def main():
    with contextlib.ExitStack() as stack:
        folder = stack.enter_context(tempfile.TemporaryDirectory(prefix="cairn-purge-"))
        os.mkdir(folder + "/archive", 0o700)
        nodes = start_cluster(stack, more="archive: { directory: %s/archive, keep_days: 1 }\n" % folder)
        publish(nodes[0], "park", "HAFEN", "gate")
        publish(nodes[0], "vault", "QUARTZ7", "behind-the-organ")
        nodes[0].ask("PUT", "/v1/hunts/vault/message", '{"text":"Meet at the crypt"}')
        player = play(nodes[0], "park", "HAFEN", "Erasmus Forgotten")
        erased, erased_text = traces_of(player, "Erasmus Forgotten")
        others, _ = traces_of(play(nodes[0], "park", "HAFEN", "Bertha Bystander"), "Bertha Bystander")
        deleted, deleted_text = traces_of(play(nodes[0], "vault", "QUARTZ7", "Dolores Deleted"), "Dolores Deleted")
        deleted |= {b"QUARTZ7", b"behind-the-organ", b"Meet at the crypt"}
        freeze_and_give_a_start(nodes[0], player)

        every_kind_of_file_has_them(nodes, folder, erased | deleted | others)
        an_erased_player_vanishes(nodes, folder, player, erased | erased_text, deleted | others)
        assert search(folder + "/archive", erased), "the archive keeps the history"
        a_deleted_hunt_vanishes(nodes, folder, deleted | deleted_text | erased, others)
        a_restore_brings_nobody_back(nodes[0], folder + "/deleted.cairn", deleted | erased, others)


# --- Limits of several minutes -------------------------------------------------------------------

def a_rejoined_node_deletes_its_old_data(nodes):
    node = nodes[1]
    config = pathlib.Path(node.folder, "n1.yaml")  # a node at a new address does not rejoin
    config.write_text(config.read_text().replace("tcp://127.0.0.1:0", node.peer))
    node.kill()
    shutil.copytree(node.data, node.folder + "/copy")
    for _ in range(3):
        node.start()
        node.kill()
    shutil.rmtree(node.data)
    os.rename(node.folder + "/copy", node.data)
    node.start()
    assert node.has_logged("rejoining as a new member") and glob.glob("old-*/log", root_dir=node.data)
    wait_until("the deletion", lambda: not glob.glob("old-*", root_dir=node.data), 300)
    assert is_whole(node)


def begin_a_backup_whose_purge_stalls(stack, nodes):
    publish(nodes[0], "park", "HAFEN", "gate")
    nodes[0].ask("DELETE", "/v1/hunts/park/players/" + play(nodes[0], "park", "HAFEN", "Erasmus Forgotten"))
    command = [os.path.join(BIN, "cairnctl"), "--node", "127.0.0.1:%d" % nodes[0].port, "backup",
               nodes[0].folder + "/stalled.cairn"]
    backup = stack.enter_context(subprocess.Popen(command, stderr=subprocess.PIPE, text=True))
    stack.callback(backup.kill)
    assert "Waiting until erased players" in backup.stderr.readline()
    for node in nodes[1:]:
        node.kill()
    return backup


def long():
    with contextlib.ExitStack() as stack:
        stalled = start_cluster(stack)
        backup = begin_a_backup_whose_purge_stalls(stack, stalled)
        a_rejoined_node_deletes_its_old_data(start_cluster(stack))
        assert backup.wait(400) != 0 and "were not purged in time" in backup.stderr.read()
        assert not glob.glob("stalled*", root_dir=stalled[0].folder)


if __name__ == "__main__":
    long() if sys.argv[1:] == ["--long"] else main()
