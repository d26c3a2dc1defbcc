"""The history of a sample's cluster: it rises by a level, a node comes and goes, and it grows to five replicas."""

import json

from harness import stopped, wait_until
from stored.directory import player
from stored.park import succeed
from stored.quiz import OAK

FINAL = ("n1", "n2", "n3", "n5", "n6")  # the members whose directories are stored
BASE = "/v1/hunts/relic"


def relic(points):
    return {"hunt": "relic", "plane": "flat", "treasures": [{**OAK, "points": points}]}


def answer_by_the_first_edition(node, number):
    """The hunt was created below level 13, so it accepts what later editions of the matcher reject."""
    claim = {"player": player(number), "seq": 1, "time_ms": 0, "treasure": "five", "answer": "5 million"}
    results = succeed(node, "POST", "/hunt", hunt="relic", claims=[claim])["results"]
    assert [one["outcome"] for one in results] == ["found"], results


def replicas_of(node):
    """By member. Empty while a range moves."""
    cluster = node.get("/v1/cluster")[1]
    return {} if cluster["ranges_moving"] else {one["name"]: one["replicas"] for one in cluster["members"]}


def add(cluster):
    node = cluster.add()
    wait_until(f"{node.name} to get its share", lambda: replicas_of(cluster.nodes[0]).get(node.name) == 3)
    return node


def drain(founder, node):
    succeed(founder, "POST", f"/v1/cluster/nodes/{node.name}/drain")
    wait_until(f"the ranges to leave {node.name}", lambda: replicas_of(founder).get(node.name) == 0)


def remove(founder, node):
    node.kill()
    succeed(founder, "DELETE", f"/v1/cluster/nodes/{node.name}")


def rise(founder, level):
    succeed(founder, "POST", "/v1/cluster/level/raise")
    wait_until(f"level {level}", lambda: founder.get("/v1/cluster/level")[1]["level"] == level)


def grow(cluster, drained):
    """Takes the drained node back, adds another, and raises `replicas`. Returns the five members."""
    founder = cluster.nodes[0]
    succeed(founder, "DELETE", f"/v1/cluster/nodes/{drained.name}/drain")
    nodes = [*cluster.nodes[:3], drained, cluster.add()]
    succeed(founder, "PATCH", "/v1/cluster/settings", replicas=len(nodes))
    wait_until("five voters in each group", lambda: founder.get("/v1/cluster")[1]["health"]["survives"] == 2)
    return nodes


def play(cluster, publish, level):
    """Starts from three nodes. Returns the questions, and the fifth node, which is drained but still a member.

    Without n4 and one follower of the system group, some ranges have no quorum. So they miss two versions of the
    hunt. A pause spans the rise."""
    founder = cluster.wait_replicated()[0]
    fourth = add(cluster)
    publish(founder, "relic", json.dumps(relic(1)))
    follower = cluster.nodes[1 if founder.get("/v1/cluster")[1]["system"]["leader"] == "n3" else 2]
    succeed(founder, "PUT", BASE + "/pause", reason="upgrade")
    rise(founder, level)
    succeed(founder, "DELETE", BASE + "/pause")

    with stopped(follower), stopped(fourth):
        for points in (3, 4):
            assert succeed(founder, "PUT", BASE + "?allow_missing=true", **relic(points))["missing_ranges"]
    fourth.config["http.public"] = "https://other.example.org"
    fourth.restart()
    publish(founder, "relic", json.dumps(relic(5)))
    drain(founder, fourth)
    remove(founder, fourth)
    fifth = add(cluster)
    drain(founder, fifth)
    succeed(founder, "POST", "/hunt", hunt="relic", claims=[
        {"player": player(number), "seq": 1, "time_ms": 0, **OAK["at"]} for number in range(1, 9)])
    # A consistent read logs a barrier.
    assert succeed(founder, "GET", f"{BASE}/players/{player(1)}?consistent=true")["score"] == "5"
    return [BASE, BASE + "/leaderboard"], fifth
