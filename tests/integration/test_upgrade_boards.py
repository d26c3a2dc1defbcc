#!/usr/bin/python3
"""Boards during a rolling upgrade from the release whose cairnd is the argument.

Four nodes hold three replicas of each range, so each also depends on the others' summaries. Of several hunts only some
change. In every mix of releases, and while the level rises, all nodes must report the same boards and summaries for
each epoch. At the end, the hunts that have not changed have the digests that the old release computed.
"""

import contextlib
import itertools
import json
import os
import subprocess
import sys
import time
from unittest import mock

sys.dont_write_bytecode = True

from test_backup import BIN, contract  # noqa: E402
from test_public_hunt import Node  # noqa: E402
from make import order, player, put  # noqa: E402
import park  # noqa: E402

BUSY = ("quay", "dunes")
IDLE = ("moor", "heath")
EMPTY = "fen"
HUNT = """
hunt: %s
plane: flat
treasures:
  - { id: gate, at: { x: 0, y: 0 }, radius: 10, points: 10 }
  - { id: cup, at: { x: 100, y: 0 }, radius: 10, points: 77, supply: 20 }
"""
numbers = itertools.count(1)


def play(node, hunt, players):
    """New players claim both treasures, and the first of them gets a name."""
    new = [player(next(numbers)) for _ in range(players)]
    claims = [{"player": one, "seq": seq, "x": x, "y": 0, "time_ms": int(time.time() * 1000)}
              for one in new for seq, x in ((1, 0), (2, 100))]

    def judged():
        results = park.succeed(node, "POST", "/hunt", hunt=hunt, claims=claims)["results"]
        return all(result["outcome"] != "unavailable" for result in results)

    contract.wait_until("the claims", judged)
    order(node, "PUT", "%s/players/%s/name" % (hunt, new[0]), name="Player " + new[0][-4:])


def view_of(node, epoch):
    """Returns None until the epoch is complete on the node."""
    status, page = node.get("/v1/epochs/%d" % epoch)
    if status != 200 or page["state"] != "complete":
        return None
    return {"hunts": [(hunt["players"], hunt["digest"]) for hunt in page["hunts"]], "summaries": page["summaries"]}


def compare(nodes, epoch):
    views = [contract.wait_until("epoch %d" % epoch, lambda node=node: view_of(node, epoch)) for node in nodes]
    assert all(view == views[0] for view in views), json.dumps(views)
    return views[0]["hunts"]


def play_and_compare(nodes):
    """Changes one hunt at a time, compares each epoch meanwhile, and returns the hunts of the last."""
    epoch = int(nodes[0].get("/v1/cluster")[1]["epoch"])
    for node, hunt in zip(nodes, itertools.cycle(BUSY)):
        play(node, hunt, 3)
        present = int(node.get("/v1/cluster")[1]["epoch"])
        while epoch <= present:
            compare(nodes, epoch)
            epoch += 1
    return compare(nodes, epoch)


def is_placed(node):
    cluster = node.get("/v1/cluster")[1]
    voters = [one["voters"] for one in cluster["ranges"]]
    return cluster["ranges_moving"] == 0 and all(len(some) == 3 for some in voters) and any(
        "n4" in some for some in voters)


def upgrade(node):
    node.process.terminate()
    assert node.process.wait(contract.WAIT_S) == 0
    node.process.stdout.close()
    node.process = subprocess.Popen([os.path.join(BIN, "cairnd"), *node.process.args[1:]], stdout=subprocess.PIPE,
                                    stderr=node.said)
    node.__enter__()


def has_risen(node):
    page = node.get("/v1/cluster/level")[1]
    return "level" in page and page["level"] == page["known"]


def main():
    with contextlib.ExitStack() as stack:
        with mock.patch.dict(os.environ, CAIRN_BIN=os.path.dirname(sys.argv[1])):
            nodes = [stack.enter_context(Node(epoch_ms=400))]
            nodes += [stack.enter_context(Node(name=name, join=nodes[0].peer)) for name in ("n2", "n3", "n4")]
        contract.wait_until("the replicas", lambda: is_placed(nodes[0]))
        for hunt in (*BUSY, *IDLE, EMPTY):
            put(nodes[0], hunt, HUNT % hunt)
        for hunt in IDLE:
            play(nodes[0], hunt, 30)
        play_and_compare(nodes)
        before = play_and_compare(nodes)
        assert [players for players, _ in before] == [12, 12, 30, 30, 0], before

        for node in reversed(nodes):
            upgrade(node)
            play_and_compare(nodes)
        park.succeed(nodes[0], "POST", "/v1/cluster/level/raise")
        contract.wait_until("the level", lambda: play_and_compare(nodes) and all(map(has_risen, nodes)))
        after = play_and_compare(nodes)
        assert after[len(BUSY):] == before[len(BUSY):], (before, after)
        for node in nodes:
            with open(node.folder + "/err", encoding="utf-8") as log:
                assert "diverged" not in log.read()


if __name__ == "__main__":
    main()
