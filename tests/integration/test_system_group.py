"""Five nodes, of which two have no replica of the system group: each names its leader and reads its own writes, and
the survivors keep taking traffic when the group loses its quorum. --long moves the group more often."""

import json
import os
import time
from contextlib import ExitStack
from typing import Any

from harness import Answer, Cluster, Node, cairnctl, insist, metric, send, wait_until
from harness.cases import ARGUMENTS, fixture, main

HUNT = {"hunt": "park", "plane": "flat", "join": {"code": "K7QXM2PLRA4T", "max": 50},
        "treasures": [{"id": "gate", "at": {"x": 0, "y": 0}, "radius": 10, "points": 1}]}
PARK = "/v1/hunts/park"
WRONG_TOKEN = [("Authorization", "Bearer o1." + "A" * 43)]


def get(node: Node, path: str) -> Any:
    return json.loads(send(node, "GET", path).body)


def put(node: Node, path: str, body: object) -> Answer:
    """Repeats the request if it meets a change of leader."""
    return insist(node, "PUT", path, body, retry=lambda answer: answer.status != 200)


def await_named_leader(nodes: dict[str, Node]) -> list[str]:
    """Returns the voters."""
    def agreed() -> list[str] | None:
        leaders = [name for name, node in nodes.items() if metric(node, "cairn_system_leader") == 1]
        views = [get(node, "/v1/cluster") for node in nodes.values()]
        if len(leaders) != 1 or any(view["system"].get("leader") != leaders[0] for view in views):
            return None
        voters = get(nodes[leaders[0]], "/v1/cluster")["system"]["voters"]
        settled = all(not view["ranges_moving"] and set(view["system"]["voters"]) == set(voters) for view in views)
        status = cairnctl(nodes["n5"], "status", code=None)
        return voters if settled and len(voters) == 3 and f"system   led by {leaders[0]};" in status.stdout else None
    return wait_until("all nodes to name the system group's leader", agreed)


def test_every_node_reads_its_own_writes(nodes: dict[str, Node]) -> None:
    for name, node in nodes.items():
        for number in range(3):
            text = f"{name} {number}"
            began = time.monotonic()
            assert put(node, PARK + "/message", {"text": text}).header("Cairn-System-Index") is None
            gave_up = time.monotonic() - began >= 1  # a node waits no longer to catch up
            assert gave_up or get(node, PARK + "/info")["message"] == text


def test_every_node_gets_a_confirmed_answer(nodes: dict[str, Node]) -> None:
    put(nodes["n1"], PARK + "/organiser", {"players_max": 50})
    for node in nodes.values():
        wait_until("the quota", lambda: get(node, PARK + "/organiser").get("players_max") == 50)
        wait_until("a rejection", lambda: send(node, "GET", PARK, WRONG_TOKEN).status == 401)


def test_changes_succeed_while_a_followers_replica_moves(nodes: dict[str, Node]) -> None:
    """A node without a replica forwards to any holder, including one whose replica is still empty."""
    treasures = [{"id": f"t{n}", "at": {"x": n, "y": 0}, "radius": 1, "points": 1, "hint": os.urandom(100).hex()}
                 for n in range(1000)]
    for number in range(12):  # so that a new replica waits a while for its snapshot
        name = f"large{number}"
        put(nodes["n1"], f"/v1/hunts/{name}", {"hunt": name, "plane": "flat", "treasures": treasures})
    for _ in range(4 if "--long" in ARGUMENTS else 1):
        voters = await_named_leader(nodes)
        leader = get(nodes["n1"], "/v1/cluster")["system"]["leader"]
        leaving = next(name for name in voters if name != leader)
        drain = f"/v1/cluster/nodes/{leaving}/drain"
        assert send(nodes[leader], "POST", drain).status == 200

        def moved() -> bool:
            for node in nodes.values():
                answer = send(node, "DELETE", PARK + "/message")
                assert answer.status == 200, f"{node.name}: {answer.status} {answer.body!r}"
            return leaving not in get(nodes[leader], "/v1/cluster")["system"]["voters"]
        wait_until("the replica to move", moved, pause_s=0)
        assert send(nodes[leader], "DELETE", drain).status == 200


def test_the_survivors_of_a_lost_quorum_take_traffic(nodes: dict[str, Node]) -> None:
    voters = await_named_leader(nodes)
    for name in voters[1:]:
        nodes.pop(name).kill()
    wait_until("the strict check to fail", lambda: send(nodes[voters[0]], "GET", "/readyz").status == 503)
    for node in nodes.values():
        wait_until("no leader", lambda: "leader" not in get(node, "/v1/cluster")["system"])
        wait_until("traffic", lambda: send(node, "GET", "/readyz?t=1&scope=traffic").status == 200)
        assert send(node, "GET", PARK + "/organiser").status == 503
    assert send(nodes[voters[0]], "GET", "/readyz?scope=other").status == 503


@fixture
def nodes(stack: ExitStack) -> dict[str, Node]:
    cluster = stack.enter_context(Cluster(1, {"epoch_ms": 1000}))
    put(cluster.nodes[0], PARK, HUNT)
    for _ in range(4):
        cluster.add()
    named = {node.name: node for node in cluster.nodes}
    await_named_leader(named)
    return named


if __name__ == "__main__":
    main()
