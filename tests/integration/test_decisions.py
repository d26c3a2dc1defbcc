"""What a team sees of the organiser's decisions, at each node of a real cluster. unit_routes_decisions has the rules.
"""

from collections.abc import Sequence
from contextlib import ExitStack
from typing import NamedTuple

from harness import Cluster, Node, cairnctl, run, wait_until
from harness.cases import main
from harness.photos import Phone, join, new_body
from integration.access import ADMIN, Hunt, ask

CODE = "SAFARI2345678901"
TREASURES = [{"id": "lion", "photo": True, "points": 10}, {"id": "zebra", "photo": True, "points": 10},
             {"id": "gate", "code": "GATE", "points": 3}]


class Decision(NamedTuple):
    type: str
    points: int
    treasure: str | None = None
    reason: str | None = None


def start(stack: ExitStack, folder: str) -> Hunt:
    cluster = Cluster(3, token=ADMIN, config={"photos.store": folder})
    nodes = stack.enter_context(cluster).wait_replicated()
    return Hunt(nodes, "zoo").publish(join={"code": CODE}, treasures=TREASURES)


def decisions(node: Node, phone: Phone) -> list[Decision]:
    page = ask(node, phone.token, "GET", f"/v1/hunts/zoo/players/{phone.player}?consistent=true").value
    return [Decision(one["type"], one["points"], one.get("treasure"), one.get("reason"))
            for one in page.get("decisions", [])]


def assert_everywhere(nodes: Sequence[Node], phone: Phone, expected: list[Decision]) -> None:
    for node in nodes:
        assert (got := decisions(node, phone)) == expected, (node.name, got)


def shown_in_events(node: Node) -> dict[str, bool]:
    events = ask(node, ADMIN, "GET", "/v1/hunts/zoo/events?types=voided,adjusted").value["events"]
    return {event["reason"]: event.get("show_reason", False) for event in events}


def test_decisions_about_photos_reach_the_team_at_any_node_and_survive_a_restore(stack: ExitStack, folder: str) -> None:
    nodes = start(stack, folder).nodes
    phone = join(nodes[0], "zoo", CODE, "Owls")
    for seq, treasure in enumerate(("lion", "zebra"), 1):
        phone.claim(nodes[0], treasure, phone.upload(nodes[0], treasure, new_body()), seq)
    for node, command, *words in (
            (nodes[0], "adjust", "photo-1=5", "--reason=Great roar", "--show-reason"),
            (nodes[1], "void", "2", "--yes", "--reason=That is a horse", "--show-reason"),
            (nodes[2], "grant", "gate", "--reason=The gate is shut", "--show-reason"),
            (nodes[0], "adjust", "late=-2", "--reason=They ran")):
        cairnctl(node, command, "zoo", phone.player, *words, token=ADMIN)
    refusal = cairnctl(nodes[0], "adjust", "zoo", phone.player, "dog=1", "--show-reason", code=None, token=ADMIN)
    assert "--show-reason requires --reason" in refusal.stderr, refusal
    expected = [Decision("adjusted", -2), Decision("granted", 3, "gate", "The gate is shut"),
                Decision("voided", -10, "zebra", "That is a horse"), Decision("adjusted", 5, "lion", "Great roar")]
    assert_everywhere(nodes, phone, expected)
    for node in nodes:
        wait_until("the events", lambda: len(shown_in_events(node)) == 3)
        assert (got := shown_in_events(node)) == {"Great roar": True, "That is a horse": True, "They ran": False}, got
        check = ask(node, None, "POST", "/v1/hunts/zoo/name-check", {"code": CODE, "name": "OWLS"}).value
        assert check == {"taken": True}, (node.name, check)
    listed = cairnctl(nodes[0], "corrections", "zoo", phone.player, token=ADMIN).stdout
    assert listed.count("(shown)") == 3 and "They ran (shown)" not in listed, listed

    backup = nodes[0].folder + "/zoo.cairn"
    cairnctl(nodes[0], "backup", backup, token=ADMIN)
    run("cairn-replay", backup, code=0)
    for node in nodes[1:]:
        node.kill()
    nodes[0].restore(backup)
    assert_everywhere(nodes[:1], phone, expected)


if __name__ == "__main__":
    main()
