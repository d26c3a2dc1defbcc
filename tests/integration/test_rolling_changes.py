"""An organiser's changes succeed at the first attempt while the nodes restart in turn, as in an upgrade."""

import itertools
import threading
from collections import Counter
from concurrent.futures import ThreadPoolExecutor
from typing import Any

from harness import Cluster, Node, insist, request, wait_until
from harness.cases import main
from harness.node import restartable_node

RESTARTS = 6
CRASHES = 3
# A stall of the machine must not cause an election, which rightly leaves a change in doubt.
FOUNDER = {"replicas": 3, "round_trip_ms": 400}
# Longer than a version's lead time, so that no publication waits for earlier ones to begin.
EPOCH_MS = 3000


def hunt(name: str, title: str) -> dict[str, Any]:
    treasures = [{"id": "t", "code": "GATE7QXM2P", "points": 1}]
    return {"hunt": name, "title": title, "plane": "flat", "treasures": treasures}


def repeat(node: Node, path: str, bodies: Any, done: threading.Event, statuses: Counter[Any]) -> None:
    for body in bodies:
        answer = request(node, "PUT", path, body)
        statuses[200 if answer.status == 200 else (path, answer.status, answer.body)] += 1
        if done.is_set():
            return


def create_hunts(cluster: Cluster) -> None:
    for name in ("park", "zoo"):
        insist(cluster.wait_replicated()[0], "PUT", "/v1/hunts/" + name, hunt(name, "First"), status=200)


def leader_and_follower(nodes: list[Node]) -> tuple[Node, Node]:
    name = wait_until("a leader", lambda: nodes[0].get("/v1/cluster")[1]["system"].get("leader"))
    return next(node for node in nodes if node.name == name), next(node for node in nodes if node.name != name)


def seems_alive(node: Node, observer: Node) -> bool:
    members = observer.get("/v1/cluster")[1]["members"]
    return any(one["name"] == node.name and one["state"] == "alive" for one in members)


def test_changes_succeed_while_the_system_leader_restarts() -> None:
    with Cluster(3, FOUNDER, ranges=4, epoch_ms=EPOCH_MS) as cluster, ThreadPoolExecutor(2) as pool:
        create_hunts(cluster)
        numbers = itertools.count()
        for _ in range(RESTARTS):
            leader, entry = leader_and_follower(cluster.nodes)
            done, messages, versions = threading.Event(), Counter[Any](), Counter[Any]()
            texts, hunts = ({"text": str(n)} for n in numbers), (hunt("zoo", str(n)) for n in numbers)
            writers = [pool.submit(repeat, entry, "/v1/hunts/park/message", texts, done, messages),
                       pool.submit(repeat, entry, "/v1/hunts/zoo", hunts, done, versions)]
            try:
                wait_until("the first changes", lambda: messages and versions)
                assert leader.stop() == 0
                leader.restart()
            finally:
                done.set()
            for writer in writers:
                writer.result()
            assert list(messages + versions) == [200], messages + versions


def test_a_change_waits_for_the_successor_of_a_crashed_leader() -> None:
    """It goes neither to the dead process nor to the new one, which is back before the election. A read
    may go there, but its client is not told that the node has yet to join."""
    with Cluster(3, FOUNDER, restartable_node, ranges=4, epoch_ms=EPOCH_MS) as cluster, ThreadPoolExecutor(1) as pool:
        create_hunts(cluster)
        for number in range(CRASHES):
            leader, entry = leader_and_follower(cluster.nodes)
            wait_until("gossip from the leader", lambda: seems_alive(leader, entry))
            leader.kill()
            wait_until("the suspicion", lambda: not seems_alive(leader, entry))
            change = pool.submit(request, entry, "PUT", "/v1/hunts/park/message", {"text": str(number)})
            leader.start()
            while not change.done():
                read = request(entry, "GET", "/v1/hunts/park/files")
                assert read.status == 200 or read.value["code"] == "no_leader", (number, read.status, read.body)
            leader.wait_ready()
            answer = change.result()
            assert answer.status == 200, (number, answer.status, answer.body)


if __name__ == "__main__":
    main()
