"""An organiser's changes succeed at the first attempt while the nodes restart in turn, as in an upgrade."""

import itertools
import threading
from collections import Counter
from concurrent.futures import ThreadPoolExecutor
from typing import Any

from harness import Cluster, Node, insist, request, wait_until
from harness.cases import main

RESTARTS = 6


def hunt(name: str, title: str) -> dict[str, Any]:
    treasures = [{"id": "t", "code": "GATE7QXM2P", "points": 1}]
    return {"hunt": name, "title": title, "plane": "flat", "treasures": treasures}


def repeat(node: Node, path: str, bodies: Any, done: threading.Event, statuses: Counter[Any]) -> None:
    for body in bodies:
        answer = request(node, "PUT", path, body)
        statuses[200 if answer.status == 200 else (path, answer.status, answer.body)] += 1
        if done.is_set():
            return


def test_changes_succeed_while_the_system_leader_restarts() -> None:
    with Cluster(3, {"replicas": 3}, ranges=4, epoch_ms=100) as cluster, ThreadPoolExecutor(2) as pool:
        nodes = cluster.wait_replicated()
        for name in ("park", "zoo"):
            insist(nodes[0], "PUT", "/v1/hunts/" + name, hunt(name, "First"), status=200)
        numbers = itertools.count()
        for _ in range(RESTARTS):
            name = wait_until("a leader", lambda: nodes[0].get("/v1/cluster")[1]["system"].get("leader"))
            leader = next(node for node in nodes if node.name == name)
            entry = next(node for node in nodes if node is not leader)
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


if __name__ == "__main__":
    main()
