"""Hunts and boards during a rolling upgrade from the previous release, whose cairnd is the argument.

Four nodes hold three replicas of each range, so each also depends on the others' summaries. Of several hunts only some
change. In every mix of releases, and while the level rises, all nodes must report the same boards and summaries for
each epoch. At the end, the hunts that have not changed have the digests that the old release computed.

In every mix, a hunt is also published, paused, resumed and deleted, and one stays paused from before the upgrade.
"""

import itertools
import json
import time

from harness import Cluster, wait_until
from harness.cases import ARGUMENTS, main
from integration.upgrades import every_range_judges, has_risen, is_placed, resume_and_extend, upgrade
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


def change_a_hunt(node):
    for points in (10, 20):
        put(node, "drill", (HUNT % "drill").replace("points: 10", f"points: {points}"))
    every_range_judges(node, "drill", "found", 20)
    order(node, "PUT", "drill/pause")
    every_range_judges(node, "drill", "not_open", 0)
    order(node, "DELETE", "drill/pause")
    every_range_judges(node, "drill", "found", 20)
    order(node, "DELETE", "drill")
    wait_until("the deletion", lambda: node.get("/v1/hunts/drill")[0] == 404)


def test_all_nodes_agree_throughout_the_upgrade():
    with Cluster(4, {"epoch_ms": 200}, program=ARGUMENTS[0]) as cluster:
        nodes = cluster.nodes
        wait_until("the replicas", lambda: is_placed(nodes[0]))
        for hunt in (*BUSY, *IDLE, EMPTY):
            put(nodes[0], hunt, HUNT % hunt)
        put(nodes[0], "storm", HUNT % "storm" + "closes_at: 2090-01-01T00:00:00Z\n")
        order(nodes[0], "PUT", "storm/pause")
        for hunt in IDLE:
            play(nodes[0], hunt, 30)
        play_and_compare(nodes)
        before = play_and_compare(nodes)
        assert [players for players, _ in before] == [12, 12, 30, 30, 0, 0], before

        for node in reversed(nodes):
            upgrade(node)
            change_a_hunt(node)
            play_and_compare(nodes)
        park.succeed(nodes[0], "POST", "/v1/cluster/level/raise")
        wait_until("the level", lambda: play_and_compare(nodes) and all(map(has_risen, nodes)))
        after = play_and_compare(nodes)
        assert after[len(BUSY):len(before)] == before[len(BUSY):], (before, after)
        resume_and_extend(nodes[0], "storm", 10)
        for node in nodes:
            assert "diverged" not in node.whole_log()


if __name__ == "__main__":
    main()
