"""Three real nodes work around a broken link between the system group's leader and another node, and report it. They
replace a dead connection without reporting the link.

They run in the rig's network namespaces, so the test needs root, and is skipped without."""

import hashlib
import itertools
import secrets
import subprocess
import sys
import uuid
from collections.abc import Iterable
from contextlib import ExitStack
from dataclasses import dataclass
from pathlib import Path
from typing import Any

from asking import Answer
from clock import now_us
from faults.broken_links import Link, Mode
from harness import BIN, wait_until
from harness.cases import fixture, main, needs, skip
from play.hunt import moment
from play.probe_hunts import CODE, ProbeHunts
from stage import network, tools
from stage.cluster import Cluster
from stage.node import Node
from stage.programs import Programs

SETTINGS = {"ranges": 6, "epoch_ms": 400}
PLACES = 30
WARNING = "the link between {} and {} is broken"


@dataclass
class Trio:
    nodes: list[Node]
    link: Link  # `a` leads the system group
    hunts: ProbeHunts
    players: list[str]  # one in each range

    @property
    def pair(self) -> list[str]:
        return sorted((self.link.a.name, self.link.b.name))


def succeed(node: Node, method: str, path: str, body: Any = None, token: str | None = None, status: int = 200) -> Any:
    """Retries at the same node, because a busy machine causes elections. Without a detour, no retry would help."""
    def attempt() -> Answer | None:
        answer = node.request(method, path, body, token)
        return answer if answer is not None and answer.status not in (503, 504) else None

    answer = wait_until(f"{method} {path} at {node.name}", attempt)
    assert answer is not None and answer.status == status, (node.name, method, path, answer)
    return answer.value


def await_claims(trio: Trio) -> None:
    """Until every range answers through every node at once, which no choice of leaders achieves without a detour."""
    def outcomes(node: Node) -> Iterable[str]:
        answer = node.request("POST", trio.hunts.path("play", "/claims"), trio.hunts.claims(trio.players))
        return (one["outcome"] for one in answer.value["results"]) if answer and answer.status == 200 else ["error"]

    wait_until("claims in all ranges through all nodes",
               lambda: all(outcome == "already" for node in trio.nodes for outcome in outcomes(node)))


def await_links(trio: Trio, links: list[list[str]] | None) -> None:
    def names_them(node: Node) -> bool:
        view = node.page("/v1/cluster")
        return view is not None and view["health"].get("broken_links") == links

    for node in trio.nodes:
        wait_until(f"{node.name} to report the broken links {links}", lambda: names_them(node))


def await_pages(trio: Trio) -> None:
    """Until every node gets every player's page from its range's leader, which takes the bulk connections."""
    def works(node: Node, player: str) -> bool:
        answer = node.request("GET", trio.hunts.path("play", f"/players/{player}?consistent=true"))
        return answer is not None and answer.status == 200

    wait_until("every page through every node",
               lambda: all(works(node, player) for node in trio.nodes for player in trio.players))


def upload_picture(trio: Trio, size: int) -> None:
    """The far end forwards it to the system group's leader by RPC."""
    picture = b"\x89PNG\r\n\x1a\n" + secrets.token_bytes(size)
    succeed(trio.link.b, "PUT", trio.hunts.path("limited", f"/files/{hashlib.sha256(picture).hexdigest()}"), picture)


def assert_no_link_was_named(trio: Trio) -> None:
    named = {node.name: node.said("the link to node") for node in trio.nodes}
    assert not any(named.values()), named


def link_series(node: Node) -> list[str]:
    return [line for line in node.metrics(30) if "broken_link" in line and line.endswith(" 1")]


def await_event(node: Node, kind: str, pair: list[str]) -> None:
    wait_until(f"{kind} in the history of {node.name}", lambda: any(
        (one["type"], [one.get("node"), one.get("peer")]) == (kind, pair)
        for one in succeed(node, "GET", "/v1/cluster?history=true")["history"]["events"]))


def test_a_dead_bulk_connection_is_replaced_and_not_named(trio: Trio) -> None:
    await_pages(trio)
    link = Link(trio.link.b, trio.link.a, Mode.DEAD_CONNECTION)
    replaced = len(link.a.said("the bulk connection ended or stalled"))
    link.cut()
    await_pages(trio)
    wait_until("a new connection", lambda: len(link.a.said("the bulk connection ended or stalled")) > replaced)
    upload_picture(trio, 1000)
    link.repair()
    assert link.dropped > 0, link
    assert_no_link_was_named(trio)


def test_claims_work_through_every_node(trio: Trio) -> None:
    trio.link.cut()
    await_claims(trio)


@needs(test_claims_work_through_every_node)
def test_every_node_names_the_pair(trio: Trio) -> None:
    await_links(trio, [trio.pair])
    for node in trio.nodes:
        health = succeed(node, "GET", "/v1/cluster")["health"]
        assert (health["state"], health["survives"], health["next"]["nodes"]) == ("degraded", 0, trio.pair), health
        assert link_series(node) == ['cairn_warning{cause="broken_link"} 1',
                                     f'cairn_broken_link{{pair="{"/".join(trio.pair)}"}} 1'], link_series(node)
        status = subprocess.run([BIN + "/cairnctl", "--node", node.url, "status"], capture_output=True, text=True)
        assert f"\nhealth   Degraded: {WARNING.format(*trio.pair)}" in status.stdout, status
        await_event(node, "link_broken", trio.pair)
        wait_until(f"{node.name} to take traffic", lambda: node.page("/readyz?scope=traffic"))


@needs(test_every_node_names_the_pair)
def test_joins_fill_a_hunt_exactly(trio: Trio) -> None:
    """The ranges get their places from the system group's leader."""
    path = trio.hunts.path("limited", "/join")
    for node in itertools.islice(itertools.cycle(trio.nodes), PLACES):
        succeed(node, "POST", path, {"key": secrets.token_urlsafe(18), "code": CODE}, token="")
    refused = succeed(trio.link.b, "POST", path, {"key": secrets.token_urlsafe(18), "code": CODE}, token="", status=422)
    assert refused["code"] == "full", refused


@needs(test_every_node_names_the_pair)
def test_changes_reach_the_leader_and_every_range(trio: Trio) -> None:
    upload_picture(trio, 500000)
    ended = trio.hunts.definition("limited", closes_at=moment(now_us() // 1000))
    published = succeed(trio.link.b, "PUT", trio.hunts.path("limited"), ended)
    assert published["missing_ranges"] == [], published
    for node in trio.nodes:
        wait_until(f"a final board at {node.name}",
                   lambda: succeed(node, "GET", trio.hunts.path("limited", "/leaderboard")).get("final"))


@needs(test_every_node_names_the_pair)
def test_one_end_restarts_while_the_link_is_broken(trio: Trio) -> None:
    trio.link.b.restart()
    await_claims(trio)
    await_links(trio, [trio.pair])


@needs(test_one_end_restarts_while_the_link_is_broken)
def test_the_warning_ends_after_the_repair(trio: Trio) -> None:
    trio.link.repair()
    await_links(trio, None)
    for node in trio.nodes:
        wait_until(f"{node.name} to be healthy",
                   lambda: succeed(node, "GET", "/v1/cluster")["health"]["text"] == "Healthy: survives 1 failure")
        assert not link_series(node), link_series(node)
    await_event(trio.link.a, "detour_ended", trio.pair)
    await_claims(trio)


@needs(test_the_warning_ends_after_the_repair)
def test_a_link_with_the_wrong_mtu_is_bypassed_and_named(trio: Trio) -> None:
    Link(trio.link.a, trio.link.b, Mode.WRONG_MTU).cut()
    await_links(trio, [trio.pair])
    await_pages(trio)
    upload_picture(trio, 100000)
    for node in trio.nodes:
        health = succeed(node, "GET", "/v1/cluster")["health"]
        assert health["broken_links"] == [trio.pair] and "the firewall and the MTU" in health["next"]["text"], health


@fixture
def trio(stack: ExitStack, folder: str) -> Trio:
    if not network.may_separate() or tools.NFT.find() is None:
        skip("needs root, network namespaces and nft")
    cluster = stack.enter_context(Cluster(Path(folder), Programs.find(Path(BIN), None, ["cairnd"]), 3, SETTINGS))
    hunts = ProbeHunts(cluster.nodes[0], "link", SETTINGS)
    hunts.publish("limited", join={"code": CODE, "max": PLACES})
    begins_ms = hunts.publish("play")
    cluster.wait_recovered()
    wait_until("the hunts to begin", lambda: now_us() // 1000 > begins_ms)
    by_range = {one["range"]: one["player"] for one in hunts.play("play", [str(uuid.uuid4()) for _ in range(200)])}
    leader = wait_until("a leader", lambda: hunts.require("GET", "/v1/cluster")["system"].get("leader"))
    a, b, _ = sorted(cluster.nodes, key=lambda node: node.name != leader)
    return Trio(cluster.nodes, Link(a, b, Mode.TWO_WAY), hunts, list(by_range.values()))


if __name__ == "__main__":
    tools.extend_path()
    network.enter(sys.argv)
    main()
