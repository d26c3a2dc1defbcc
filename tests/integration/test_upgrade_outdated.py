"""This build among nodes of a release before 0.4.0. Each argument is the cairnd of such a release."""

import json
from collections.abc import Callable
from pathlib import Path

from harness import BIN, Cluster, Node, insist, send, wait_until
from harness.cases import ARGUMENTS, main
from integration.upgrades import has_risen
from play.ageing import small_hunt
from stored.directory import DEFAULTS
from stored.make import put

ADVICE = "upgrade all nodes to 0.4.0 first, or stop them all and start them on this release"
MARKED = "the data directory is marked"
LEVELS = {"f6ad2cb": 1, "bb513f9": 5, "065bc301": 11}


def fixed_node(name: str, program: str, join: str | None = None, level: int | None = None) -> Node:
    """Keeps its addresses, so that all nodes can restart together. It has only keys that every release knows."""
    node = Node(name, program=program, join=join, defaults=DEFAULTS, threads=None)
    if level is not None:
        node.config["cluster.level"] = level
    node.reserve_ports()
    return node


def start_as(nodes: list[Node], program: str) -> None:
    for node in nodes:
        assert node.stop() == 0, node.recent_log()
    for node in nodes:
        node.program = program
        node.start()


def raise_until(nodes: list[Node], what: str, is_done: Callable[[], bool]) -> None:
    """The command is rejected until the first node has heard all members, and again at its highest level."""
    wait_until(what, lambda: send(nodes[0], "POST", "/v1/cluster/level/raise", body=b"") and is_done())


def advises(node: Node) -> bool:
    try:
        answer = send(node, "GET", "/readyz")
    except ConnectionError:  # it does not listen yet
        return False
    return answer.status == 503 and ADVICE.encode() in answer.body


def one_upgraded_node_says_what_to_do_and_goes_back(nodes: list[Node], release: str, level: int) -> None:
    node = nodes[2]
    start_as([node], BIN + "/cairnd")
    wait_until("the advice in /readyz", lambda: advises(node))
    wait_until("the advice in the log", lambda: ADVICE in node.recent_log())
    if level > 1:
        raise_until(nodes, "a request to mark", lambda: MARKED in nodes[1].recent_log())
    put(nodes[0], "meanwhile", json.dumps(small_hunt("meanwhile")))
    assert advises(node), send(node, "GET", "/readyz").body
    assert MARKED not in node.recent_log(), node.recent_log()
    start_as([node], release)
    node.wait_ready()
    wait_until("the hunt", lambda: node.get("/v1/hunts/meanwhile")[0] == 200)
    if level > 1:
        raise_until(nodes, "the release's level", lambda: all(map(has_risen, nodes)))


def all_start_together_publish_and_rise(nodes: list[Node], level: int) -> None:
    start_as(nodes, BIN + "/cairnd")
    for node in nodes:
        node.wait_ready()
    insist(nodes[1], "GET", "/v1/hunts/meanwhile", status=200)
    put(nodes[1], "afterwards", json.dumps(small_hunt("afterwards")))
    page = nodes[1].get("/v1/cluster/level")[1]
    assert page["level"] == level, page
    raise_until(nodes, "the newest level", lambda: all(map(has_risen, nodes)))
    assert MARKED in nodes[2].recent_log(), nodes[2].recent_log()


def test_the_advice_of_a_node_among_outdated_peers_works() -> None:
    for release in ARGUMENTS:
        level = LEVELS[Path(release).parents[1].name]
        with Cluster(3, {"level": 1} if level > 1 else {}, fixed_node, program=release) as cluster:
            nodes = cluster.wait_replicated()
            one_upgraded_node_says_what_to_do_and_goes_back(nodes, release, level)
            all_start_together_publish_and_rise(nodes, level)


if __name__ == "__main__":
    main()
