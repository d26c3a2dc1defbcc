#!/usr/bin/env tests/python
"""Makes a sample of three nodes that were killed under load, with work half done.

    make_killed.py CAIRND OUT      writes data.tar.xz and answers.json to OUT

CAIRND is of a release below level 12, whose ranges had to promise before a version was decided. In the logs, the
prizes of `cups` are pending, version 2 of `half` is active but only some ranges have resolved it, and version 2 of
`open` and the first of `new` are undecided. From level 3 on, `storm` is paused and `gala` is frozen. From level 10 on,
the route of `trail` names an erased player. If the timing fails, run it again.

The answers are that release's, on a copy. They include every acknowledged claim of the load.
"""

import ctypes
import itertools
import os
import signal
import struct
import sys
import tempfile
import time
import uuid
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from typing import Any, NamedTuple

from harness import Cluster, Node, request, wait_until
from stored import park
from stored.directory import ask, everything, player, stored_node, targets, wait_for_boards
from stored.make import PEER_HOST, PRIZES, act, order, pack, play_all, put, store_answers

HUNT = """
hunt: %s
plane: flat
closes_at: 2090-01-01T00:00:00Z
treasures: [{ id: gate, at: { x: 0, y: 0 }, radius: 10, points: %d }]
"""
ERASED = player(98)
TRAIL = f"""
hunt: trail
plane: flat
route: {{ order: rotate, stations: [oak, elm], starts: {{ {ERASED}: elm }} }}
treasures: [{{ id: oak, code: OAK, points: 1 }}, {{ id: elm, code: ELM, points: 1 }}]
"""
NO_SNAPSHOTS = {"disk.snapshot_bytes": 1 << 24}
RIVALS = [player(number) for number in range(101, 113)]
EXHAUSTED, SEQ_MAX = player(99), 2**32 - 1  # level 1 lets a player of `rush` use up their seq

# cluster/values/record.h
SYSTEM = 2**32 - 1
LEARN, RESOLVE, SETTLE, PAUSED, ACTIVATE, CANCEL = 3, 4, 6, 15, 18, 19


class Record(NamedTuple):
    group: int
    kind: int
    body: bytes


def read_log(folder: str) -> Iterator[Record]:
    """The records in a node's store (node/store/store_format.h), in order."""
    rocksdb, error, size = ctypes.CDLL("librocksdb.so"), ctypes.c_char_p(), ctypes.c_size_t()

    def call(name: str, *arguments: Any, result: Any = ctypes.c_void_p) -> Any:
        function = getattr(rocksdb, "rocksdb_" + name)
        function.restype = result
        return result(function(*arguments))

    store = call("open_for_read_only", call("options_create"), f"{folder}/log".encode(), 0, ctypes.byref(error))
    assert not error, error.value
    cursor = call("create_iterator", store, call("readoptions_create"))
    call("iter_seek_to_first", cursor)
    while call("iter_valid", cursor, result=ctypes.c_bool):
        key, value = (ctypes.string_at(call(part, cursor, ctypes.byref(size)), size.value)
                      for part in ("iter_key", "iter_value"))
        if key[:1] == b"e" and value[1] == 1:
            yield Record(struct.unpack(">I", key[1:5])[0], value[25], value[48:])
        call("iter_next", cursor)


def check_logs(nodes: list[Node], level: int) -> None:
    """What must be there is in the logs of two nodes, and what must be missing is in none."""
    logs = [list(read_log(node.data)) for node in nodes]

    def groups(kinds: tuple[int, ...], version: bytes = b"", copies: int = 1) -> set[int]:
        found = [{one.group for one in log if one.kind in kinds and one.body.startswith(version)} for log in logs]
        return {group for group in set().union(*found) if sum(group in some for some in found) >= copies}

    # The last three hunts that were created, each with its last version.
    newest = {version[:4]: version for version in sorted(one.body[:8] for one in logs[0] if one.kind == LEARN)}
    new, undecided, half = sorted(newest.values())[:-4:-1]
    assert groups((ACTIVATE,), half, 2) == {SYSTEM} and len(groups((LEARN,), half, 2)) == 4
    assert groups((RESOLVE,), half, 2) and len(groups((RESOLVE,), half)) < 4
    for version in (undecided, new):
        assert groups((LEARN,), version, 2) and not groups((ACTIVATE, CANCEL, RESOLVE), version)
    for log, rival in itertools.product(logs, RIVALS):
        at = next(at for at, one in enumerate(log) if uuid.UUID(rival).bytes in one.body)
        assert not any(one.kind == SETTLE and one.group == log[at].group for one in log[at:])
    assert level < 3 or len(groups((PAUSED,), copies=3)) == 4


def claim(who: str, seq: int = 1) -> dict[str, object]:
    return {"player": who, "seq": seq, "x": 0, "y": 0, "time_ms": int(time.time() * 1000)}


def play(nodes: list[Node], level: int) -> list[str]:
    """Leaves the founder with its whole log, and the others with snapshots and logs. Returns the questions."""
    node = nodes[0]
    play_all(node)
    questions = [one for one in targets() if "/hand" not in one and "/actions/" not in one]
    if level >= 3:
        questions += park.play_gala(node, put)
    if level >= 10:
        put(node, "trail", TRAIL)
        act(node, "trail", [claim(ERASED)])
        order(node, "DELETE", "trail/players/" + ERASED)
        questions.append("/v1/hunts/trail")
    for one in nodes[1:]:
        one.config |= NO_SNAPSHOTS
        one.restart()
    put(node, "cups", PRIZES.replace("hunt: prizes", "hunt: cups"))
    for hunt in ("rush", *["storm"] * (level >= 3), "half", "open"):
        put(node, hunt, HUNT % (hunt, 1))
        questions.append("/v1/hunts/" + hunt)
    if level >= 3:
        order(node, "PUT", "storm/pause", reason="thunderstorm")
    else:
        assert act(node, "rush", [claim(EXHAUSTED, seq) for seq in range(SEQ_MAX - 15, SEQ_MAX + 1)])[0] == "found"
        assert act(node, "rush", [claim(EXHAUSTED)]) == ["stale"]
    return questions + ["/v1/hunts/new", "/v1/hunts/cups/awards", "/v1/hunts/cups/leaderboard"]


def kill_under_load(nodes: list[Node]) -> dict[str, Any]:
    """Returns the acknowledged results, by the path of their receipts.

    Each of two nodes is stopped for less than an election timeout. So `early` promises and misses the decision."""
    leader, early, late = nodes  # the founder still leads the system group
    wait_until("a range for each node",
               lambda: {one.get("leader") for one in leader.get("/v1/cluster")[1]["ranges"]} == {"n1", "n2", "n3"})
    acknowledged, numbers = {}, itertools.count(1000)

    def send(hunt: str, *who: str) -> None:
        for one in request(leader, "POST", "/hunt", {"hunt": hunt, "claims": [*map(claim, who)]}).value["results"]:
            if one["outcome"] != "unavailable":
                acknowledged[f"/v1/hunts/{hunt}/players/{one['player']}/actions/1"] = one

    def load(claims: int) -> None:
        for _ in range(claims):
            pool.submit(send, "rush", player(next(numbers)))
            time.sleep(0.005)

    def publish(hunt: str) -> None:
        pool.submit(request, leader, "PUT", "/v1/hunts/" + hunt, (HUNT % (hunt, 2)).encode(),
                    headers=[("Content-Type", "application/yaml")])

    with ThreadPoolExecutor(100) as pool:
        time.sleep(1.05 - time.time() % 1)  # so that all this is in one epoch
        load(30)
        send("cups", *RIVALS)
        late.signal(signal.SIGSTOP)
        publish("half")
        load(15)
        early.signal(signal.SIGSTOP)
        late.signal(signal.SIGCONT)
        load(15)
        publish("open")
        publish("new")
        load(15)
        for node in nodes:
            node.signal(signal.SIGKILL)
    return acknowledged


def make(program: str, out: str) -> None:
    with tempfile.TemporaryDirectory(prefix="cairn-stored-") as folder:
        def new_node(name: str, **options: Any) -> Node:
            os.mkdir(f"{folder}/{name}")
            node: Node = stored_node(f"{folder}/{name}", name=name, program=program, **options)
            node.reserve_ports(PEER_HOST)
            return node

        with Cluster(3, {"config": NO_SNAPSHOTS}, new_node=new_node) as cluster:
            nodes = cluster.wait_replicated()
            level = nodes[0].get("/v1/cluster/level")[1].get("level", 1)
            questions = play(nodes, level)
            acknowledged = kill_under_load(nodes)
            for node in nodes:
                node.wait_exit()
            check_logs(nodes, level)
            os.makedirs(out, exist_ok=True)
            pack(folder, os.path.join(out, "data.tar.xz"), *(node.name + "/data" for node in nodes))
            for node in nodes:
                node.start()
            for node in nodes:
                node.wait_ready()
            for _ in range(3):  # for the versions and the settlement
                wait_for_boards(nodes[0])
            for path, result in acknowledged.items():
                assert ask(nodes[0], path)[1]["hlc"] == result["hlc"], path
            store_answers(out + "/answers.json", everything(nodes[0], [*questions, *acknowledged]))


if __name__ == "__main__":
    if len(sys.argv) != 3:
        sys.exit(__doc__)
    make(*sys.argv[1:])
