"""Boards during a rolling upgrade from the release whose cairnd is the first argument. A second one is the level at
which the cluster is founded.

Four nodes hold three replicas of each range, so each also depends on the others' summaries. Of several hunts only some
change. In every mix of releases, and while the level rises, all nodes must report the same boards and summaries for
each epoch. At the end, the hunts that have not changed have the digests that the old release computed.
"""

import itertools
import json
import time

from harness import Cluster, wait_until
from harness.cases import ARGUMENTS, main
from integration.upgrades import has_risen, is_placed, upgrade
from stored import park
from stored.directory import player
from stored.make import order, put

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

    wait_until("the claims", judged)
    order(node, "PUT", "%s/players/%s/name" % (hunt, new[0]), name="Player " + new[0][-4:])


def view_of(node, epoch):
    """Returns None until the epoch is complete on the node."""
    status, page = node.get("/v1/epochs/%d" % epoch)
    if status != 200 or page["state"] != "complete":
        return None
    return {"hunts": [(hunt["players"], hunt["digest"]) for hunt in page["hunts"]], "summaries": page["summaries"]}


def compare(nodes, epoch):
    views = [wait_until("epoch %d" % epoch, lambda node=node: view_of(node, epoch)) for node in nodes]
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


def test_all_nodes_agree_throughout_the_upgrade():
    level = {"level": int(ARGUMENTS[1])} if ARGUMENTS[1:] else {}
    with Cluster(4, {"epoch_ms": 400, **level}, program=ARGUMENTS[0]) as cluster:
        nodes = cluster.nodes
        wait_until("the replicas", lambda: is_placed(nodes[0]))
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
        wait_until("the level", lambda: play_and_compare(nodes) and all(map(has_risen, nodes)))
        after = play_and_compare(nodes)
        assert after[len(BUSY):] == before[len(BUSY):], (before, after)
        for node in nodes:
            assert "diverged" not in node.whole_log()


if __name__ == "__main__":
    main()
