"""Timers, divisions and timed stations during a rolling upgrade from release 0.5.0, whose cairnd is the argument.

They are refused until the level has risen. A hunt without them is played in every mix of releases, with the same
results, and keeps its board and its proof."""

import uuid
from contextlib import ExitStack
from pathlib import Path
from typing import Any

from harness import Cluster, Node, run, wait_until
from harness.cases import ARGUMENTS, fixture, main, needs
from integration.access import ADMIN, Hunt, ask
from integration.races import JOIN_CODE, RULES, TREASURES, Runner, await_board, expect
from integration.upgrades import has_risen, upgrade

WINDOW = {"from": "2020-01-01T00:00:00Z", "to": "2090-01-01T00:00:00Z"}
PLAIN = [*TREASURES, {"id": "cup", "code": "CUP", "points": 7, "supply": 99, "requires": ["hill", "pond"]},
         {"id": "door", "answers": ["star"], "points": 9, "window": WINDOW, "tips": [{"text": "Above", "cost": 2}]}]
GAME: list[dict[str, Any]] = [{"code": "HOME"}, {"code": "HILL"}, {"code": "CUP"}, {"code": "POND"}, {"code": "CUP"},
                              {"treasure": "door", "tip": 1}, {"treasure": "door", "answer": "star"}, {"code": "HOME"}]
MANY = [{"id": f"t{number}", "code": f"T{number}", "points": 1} for number in range(17)]


def with_door(**keys: Any) -> dict[str, Any]:
    return {"treasures": [*TREASURES, *MANY, {"id": "door", "code": "DOOR", "points": 9, **keys}]}


NEW_KEYS = {"timer": {"timer": RULES["timer"]}, "divisions": {"divisions": RULES["divisions"]},
            "window": with_door(window={"from": WINDOW["from"]}),
            "delay_ms": with_door(window=WINDOW, tips=[{"text": "Above", "delay_ms": 1000}]),
            "requires_any": with_door(requires=["hill", "pond"], requires_any=1),
            "requires": with_door(requires=[one["id"] for one in MANY])}


@fixture
def nodes(stack: ExitStack) -> list[Node]:
    return stack.enter_context(Cluster(3, token=ADMIN, program=ARGUMENTS[0])).wait_replicated()


@fixture
def plain(nodes: list[Node]) -> Hunt:
    return Hunt(nodes, "plain").publish(join={"code": JOIN_CODE}, treasures=PLAIN)


def play(hunt: Hunt) -> list[Any]:
    """A new team plays through each node. Returns their results, with only the names of the members that vary."""
    results = []
    for node in hunt.nodes:
        runner = Runner(Hunt([node], hunt.name), "Owls")
        results += [runner.send(**claim) for claim in GAME]
    hunt.await_board(max(result["epoch"] for result in results), 3)
    return [(sorted(one), one["outcome"], one.get("treasure"), one["points"]) for one in results]


def standing(hunt: Hunt) -> Any:
    """The board's digest and entries, and the winners in the proof. All nodes must agree."""
    def read(node: Node) -> Any:
        board = ask(node, ADMIN, "GET", hunt.path + "/leaderboard").value
        proof = ask(node, ADMIN, "GET", hunt.path + "/proof").body.decode()
        return board["state"] == "complete" and (board["digest"], board["entries"], proof.split("\n\n")[0].splitlines())

    first, *others = (wait_until("a complete board", lambda: read(node)) for node in hunt.nodes)
    expect(others, [first] * len(others))
    expect(len(first[2]), len(first[1]))
    return first


def refusals(node: Node, hunt: Hunt, player: str) -> dict[str, Any]:
    """The response to each new key, route and member."""
    requests = {key: ("PUT", "", {**hunt.file, **keys}) for key, keys in NEW_KEYS.items()}
    requests |= {"repairing": ("PUT", f"/players/{player}/timer", {"start_ms": 1}),
                 "setting": ("PUT", f"/players/{player}/division", {"division": ""}),
                 "join": ("POST", "/join", {"key": str(uuid.uuid4()), "division": "sales"})}
    return {name: ask(node, ADMIN, method, hunt.path + path, body, None).value
            for name, (method, path, body) in requests.items()}


def test_the_new_rules_wait_for_the_level_and_change_no_other_hunt(nodes: list[Node], plain: Hunt, folder: str) -> None:
    results, before = play(plain), standing(plain)
    player = before[1][0]["player"]
    Path(folder, "old").write_bytes(ask(nodes[0], ADMIN, "GET", plain.path + "/proof").body)
    for node in nodes:
        upgrade(node)
        expect(standing(plain), before)
        for name, problem in refusals(node, plain, player).items():
            # A leader of the earlier release does not know the key or the route.
            codes = ("not_supported", "invalid_hunt", "unknown_path", "unknown_division")
            assert problem.get("code") in codes, (name, problem)
        expect(play(plain), results)
        before = standing(plain)
    problems = refusals(nodes[0], plain, player)
    expect(problems.pop("join")["code"], "unknown_division")
    for name, problem in problems.items():
        expect((name, problem["status"], problem["args"]["needed"]), (name, 501, 14))
        assert name in problem["detail"], (name, problem)

    wait_until("the level", lambda: ask(nodes[0], ADMIN, "POST", "/v1/cluster/level/raise", status=None)
               and all(map(has_risen, nodes)))
    plain.await_board(ask(nodes[0], None, "GET", "/v1/cluster").value["epoch"], 3)
    expect(standing(plain), before)
    expect(play(plain), results)
    Path(folder, "new").write_bytes(ask(nodes[0], ADMIN, "GET", plain.path + "/proof").body)
    key = ask(nodes[0], None, "GET", plain.path + "/proof/key").body.decode().strip()
    run("cairnctl", "verify", folder + "/old", folder + "/new", "--key", key, code=0)


@needs(test_the_new_rules_wait_for_the_level_and_change_no_other_hunt)
def test_a_hunt_of_the_earlier_release_takes_the_new_keys_afterwards(plain: Hunt) -> None:
    door = with_door(window={"from": WINDOW["from"]}, tips=[{"text": "Above", "delay_ms": 1000}], requires_any=1,
                     requires=[one["id"] for one in MANY])
    earlier = plain.admin("GET", "/leaderboard")["entries"]
    plain.publish(**RULES | door)
    runner = Runner(plain, "Bees", division="depot")
    expect(runner.scan("GO", "DOOR", "T16", "DOOR"), ["found", "nothing", "found", "found"])
    runner.finish_in(60)
    plain.admin("PUT", f"/players/{earlier[0]['player']}/division", {"division": "depot"})
    await_board(plain, "elapsed_ms division_rank", [(None, 1), *[(None, None)] * (len(earlier) - 1), (60000, 2)])


if __name__ == "__main__":
    main()
