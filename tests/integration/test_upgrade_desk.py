"""Desk links, join keys and team codes during a rolling upgrade from release 0.5.0, whose cairnd is the argument."""

import uuid
from contextlib import ExitStack

from harness import Cluster, insist, wait_until
from harness.cases import ARGUMENTS, main
from integration.access import ADMIN, Hunt, ask, await_desk, enter
from integration.upgrades import has_risen, upgrade


def test_what_the_release_issued_works_until_it_is_ended(stack: ExitStack) -> None:
    nodes = stack.enter_context(Cluster(3, token=ADMIN, ranges=2, program=ARGUMENTS[0])).wait_replicated()
    hunt, key = Hunt(nodes, "park").publish(), {"key": str(uuid.uuid4())}
    team = hunt.card(hunt.admin("POST", "/join", key)["player"])
    desks, handover = [hunt.desk()], f"{hunt.path}/players/{team.player}/adjustments/handed-cup"
    for method, body in 4 * [("PUT", {"points": 0}), ("DELETE", None)] + [("PUT", {"points": 0})]:
        ask(nodes[0], desks[0], method, handover, body)

    def check() -> None:
        desks.append(hunt.desk())
        for desk in desks:
            await_desk(hunt, desk, 200)
        for node in nodes:
            assert ask(node, ADMIN, "POST", hunt.path + "/join", key).value["token"] == team.token
            assert ask(node, ADMIN, "PUT", f"{hunt.path}/players/{team.player}/token?keep=true").value == team._asdict()
            assert enter(node, team.code)["token"] == team.token

    for node in nodes[:2]:
        upgrade(node)
        assert ask(node, ADMIN, "DELETE", hunt.path + "/desk", status=501).value["code"] == "not_supported"
        check()
    upgrade(nodes[2])
    wait_until("the new level", lambda: ask(nodes[0], ADMIN, "POST", "/v1/cluster/level/raise", status=None)
               and all(map(has_risen, nodes)))
    check()
    assert insist(nodes[0], "DELETE", handover, None, desks[0], status=409).value["why"] == "desk_limit"
    hunt.admin("DELETE", "/desk")
    for desk in desks:
        await_desk(hunt, desk, 401)

    replaced, team = team, hunt.card(team.player, keep=False)
    hunt.rerun()
    kept = hunt.admin("POST", "/join", {"token": team.token})
    assert enter(nodes[1], team.code)["token"] == kept["token"]
    hunt.admin("DELETE", "")
    hunt.publish()
    assert (got := hunt.admin("POST", "/join", key)["player"]) == team.player, got
    enter(nodes[1], replaced.code, 403)


if __name__ == "__main__":
    main()
