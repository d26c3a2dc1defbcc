"""What a team sees of the organiser's decisions, at every node of a real cluster. unit_routes_decisions has the rules.

    test_decisions.py           with this build
    test_decisions.py CAIRND    during a rolling upgrade from that program, of release 0.5.0
"""

from collections.abc import Sequence
from contextlib import ExitStack
from typing import NamedTuple

from harness import Cluster, Node, cairnctl, run, wait_until
from harness.cases import ARGUMENTS, main, only_if
from harness.photos import Phone, join, new_body
from integration.access import ADMIN, Hunt, ask
from integration.upgrades import has_risen, upgrade

CODE = "SAFARI2345678901"
TREASURES = [{"id": "lion", "photo": True, "points": 10}, {"id": "zebra", "photo": True, "points": 10},
             {"id": "gate", "code": "GATE", "points": 3}]


class Decision(NamedTuple):
    type: str
    points: int
    treasure: str | None = None
    reason: str | None = None


def start(stack: ExitStack, folder: str, **options: str) -> Hunt:
    cluster = Cluster(3, token=ADMIN, config={"photos.store": folder}, **options)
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


@only_if(not ARGUMENTS)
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


@only_if(ARGUMENTS)
def test_reasons_are_shown_only_after_the_upgrade_and_earlier_ones_stay_private(stack: ExitStack, folder: str) -> None:
    nodes = start(stack, folder, program=ARGUMENTS[0]).nodes
    phone = join(nodes[0], "zoo", CODE, "Owls")
    target = f"/v1/hunts/zoo/players/{phone.player}/adjustments/"
    shown = {"points": 9, "reason": "Well done", "show_reason": True}
    earlier: list[Decision] = []
    for count, node in enumerate(nodes):
        for other in nodes:
            ask(other, ADMIN, "PUT", target + "shown", shown, 501 if other in nodes[:count] else 400)
        ask(node, ADMIN, "PUT", target + node.name, {"points": count + 1, "reason": "private"})
        earlier.insert(0, Decision("adjusted", count + 1))
        for other in nodes:
            # The range's leader writes the page, so it has none while that is of the earlier release.
            assert (got := decisions(other, phone)) in ([], earlier), (other.name, got)
            wait_until("the events", lambda: shown_in_events(other) == {"private": False})
        upgrade(node)
        check = ask(node, None, "POST", "/v1/hunts/zoo/name-check", {"code": CODE, "name": "owls"}).value
        assert check == {"taken": True}, (node.name, check)
    assert_everywhere(nodes, phone, earlier)
    wait_until("the level", lambda: ask(nodes[0], ADMIN, "POST", "/v1/cluster/level/raise", status=None)
               and all(map(has_risen, nodes)))
    ask(nodes[1], ADMIN, "PUT", target + "shown", shown)
    assert_everywhere(nodes, phone, [Decision("adjusted", 9, reason="Well done"), *earlier])


if __name__ == "__main__":
    main()
