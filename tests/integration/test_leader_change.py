"""Claims, bans, and reads of a player's page, receipt and corrections, succeed at every node while drains transfer
leaderships."""

import collections
import concurrent.futures
import contextlib
import itertools
import json
import threading
import uuid

from harness import Cluster, Node, send, wait_until
from harness.cases import main
from stored.directory import player
from stored.make import act, put

HUNT = "hunt: park\nplane: flat\ntreasures: [{ id: gate, at: { x: 0, y: 0 }, radius: 10, points: 10 }]\n"
PLAYERS = [player(number) for number in range(1, 33)]
REQUESTS = (("GET", ""), ("GET", "?consistent=true"), ("GET", "/actions/1"), ("GET", "/corrections"), ("PUT", "/ban"))


def request_until(done: threading.Event, node: Node, method: str, suffix: str) -> collections.Counter[str]:
    results: collections.Counter[str] = collections.Counter()
    with node.connect() as connection:
        for one in itertools.takewhile(lambda _: not done.is_set(), itertools.cycle(PLAYERS)):
            answer = send(node, method, f"/v1/hunts/park/players/{one}{suffix}", connection=connection)
            results["ok" if answer.status == 200 else f"{answer.status} {json.loads(answer.body)['code']}"] += 1
    return results


def claim_until(done: threading.Event, node: Node) -> collections.Counter[str]:
    results: collections.Counter[str] = collections.Counter()
    with node.connect() as connection:
        while not done.is_set():
            claims = [{"player": str(uuid.uuid4()), "seq": 1, "x": 0, "y": 0, "time_ms": 0} for _ in range(4)]
            answer = send(node, "POST", "/hunt", [("Content-Type", "application/json")],
                          json.dumps({"hunt": "park", "claims": claims}).encode(), connection)
            outcomes = [one["outcome"] for one in json.loads(answer.body).get("results", [])] or [str(answer.status)]
            results.update("ok" if outcome == "found" else outcome for outcome in outcomes)
    return results


def drain_leader(node: Node) -> None:
    """Drains the first range's leader until it leads nothing, and undrains it."""
    def leaders() -> list[str]:
        return [one.get("leader") for one in node.get("/v1/cluster")[1]["ranges"]]

    name = wait_until("a leader", lambda: leaders()[0])
    target = f"/v1/cluster/nodes/{name}/drain"
    wait_until("the drain", lambda: send(node, "POST", target + "?force=true").status == 200)
    wait_until("the transfers", lambda: not {name, None} & set(leaders()))
    wait_until("the undrain", lambda: send(node, "DELETE", target).status == 200)


def test_no_request_fails_while_leaderships_move() -> None:
    with contextlib.ExitStack() as stack:
        nodes = stack.enter_context(Cluster(3, {"epoch_ms": 200, "players_max": 1000000})).wait_replicated()
        put(nodes[0], "park", HUNT)
        claims = [{"player": one, "seq": 1, "x": 0, "y": 0, "time_ms": 0} for one in PLAYERS]
        assert set(act(nodes[0], "park", claims)) == {"found"}

        done = threading.Event()
        pool = stack.enter_context(concurrent.futures.ThreadPoolExecutor(len(nodes) * (len(REQUESTS) + 1)))
        stack.callback(done.set)
        clients = [pool.submit(request_until, done, node, *request) for node in nodes for request in REQUESTS]
        clients += [pool.submit(claim_until, done, node) for node in nodes]
        for _ in range(2):
            drain_leader(nodes[0])
        done.set()
        results = sum((client.result() for client in clients), collections.Counter[str]())
        print(dict(results))
        assert set(results) == {"ok"}, results


if __name__ == "__main__":
    main()
