"""What outlives a desk link, a run or a release of solutions, and what a desk can use up, at real nodes.

The last node has no replica of the system group. test_access.py has the rights."""

import time
import uuid
from collections.abc import Sequence
from concurrent.futures import ThreadPoolExecutor
from contextlib import ExitStack

from harness import Cluster, Node, cairnctl, insist, wait_until
from harness.cases import fixture, main
from integration.access import ADMIN, Hunt, Team, ask, await_desk, enter, now_text

UNDOS_MAX = 3


@fixture
def nodes(stack: ExitStack) -> list[Node]:
    return stack.enter_context(Cluster(4, token=ADMIN, ranges=2)).wait_replicated()


def test_either_role_ends_desk_links_for_good(nodes: Sequence[Node]) -> None:
    """This hunt cannot have an organiser at first."""
    hunt, other = Hunt(nodes, "park").publish(join={"code": "HAFEN"}), Hunt(nodes, "zoo").publish()
    ended, untouched = [hunt.desk()], other.desk()
    await_desk(hunt, ended[0], 200)
    assert ask(nodes[-1], ADMIN, "DELETE", hunt.path + "/desk").value == {"hunt": "park"}
    await_desk(hunt, ended[0], 401)

    ended.append(hunt.desk())
    hunt.admin("DELETE", "/organiser")
    await_desk(hunt, ended[1], 200)
    organiser = hunt.publish(join={"code": "HAFEN", "max": 20}).organiser()
    ended.append(hunt.desk())
    ask(nodes[1], ended[2], "DELETE", hunt.path + "/desk", status=403)
    ask(nodes[1], organiser, "DELETE", other.path + "/desk", status=401)
    ask(nodes[1], organiser, "DELETE", hunt.path + "/desk")
    await_desk(hunt, ended[2], 401)
    hunt.admin("DELETE", "/organiser")

    current = hunt.desk()
    for node in (nodes[0], nodes[-1]):
        node.kill()
        node.restart()
    await_desk(hunt, current, 200)
    await_desk(other, untouched, 200)
    for token in ended:
        await_desk(hunt, token, 401)
    hunt.rerun()
    hunt.admin("DELETE", "")
    hunt.publish()
    for token in (*ended, current):
        await_desk(hunt, token, 401)


def test_revoking_an_organiser_revives_no_desk_link(nodes: Sequence[Node]) -> None:
    hunt = Hunt(nodes, "fete").publish()
    lost = hunt.desk()
    hunt.organiser()
    hunt.admin("DELETE", "/organiser")
    await_desk(hunt, hunt.desk(), 200)
    await_desk(hunt, lost, 401)


def test_a_backup_keeps_ended_links_ended_and_keys_bound(stack: ExitStack) -> None:
    node = stack.enter_context(Node(token=ADMIN, ranges=1))
    hunt, key = Hunt([node], "park").publish(), {"key": str(uuid.uuid4())}
    ended, player = hunt.desk(), hunt.admin("POST", "/join", key)["player"]
    hunt.admin("DELETE", "/desk")
    current, backup = hunt.desk(), node.folder + "/backup.cairn"
    cairnctl(node, "backup", backup, token=ADMIN)
    node.restore(backup)
    await_desk(hunt, current, 200)
    await_desk(hunt, ended, 401)
    assert hunt.admin("POST", "/join", key)["player"] == player


def test_a_desk_at_its_limits_leaves_the_organiser_every_correction(nodes: Sequence[Node]) -> None:
    hunt = Hunt(nodes, "fair")
    hunt.file["treasures"].append({"id": "hat", "code": "HAT", "points": 1, "supply": 9, "voucher": True})
    hunt.publish(join={"code": "HAFEN", "max": 30})
    organiser = hunt.admin("PUT", "/organiser", {"players_max": 30})["token"]
    desk, node = hunt.desk(), nodes[-1]
    with ThreadPoolExecutor(10) as pool:
        pages = [f"{hunt.path}/players/{team.player}" for team in pool.map(hunt.add, 30 * ["Owls"])]

        def churn(page: str, prize: str) -> int:
            """Returns the number of the desk's requests that were accepted."""
            target, reason = f"{page}/adjustments/handed-{prize}", {"reason": 200 * "r"}
            for count, (method, body) in enumerate(9 * [("PUT", {"points": 0, **reason}), ("DELETE", reason)]):
                answer = insist(node, method, target, body, desk)
                if answer.status != 200:
                    assert (answer.status, answer.value["code"], answer.value["why"]) == (
                        409, "full", "desk_limit"), answer.body
                    return count
            raise AssertionError("the desk has no limit")

        assert churn(pages[0], "cup") == 2 * UNDOS_MAX + 1
        ask(node, organiser, "DELETE", pages[0] + "/adjustments/handed-cup")
        assert churn(pages[0], "cup") == 1
        accepted = sum(count for prize in ("cup", "hat") for count in pool.map(churn, pages[1:], 29 * [prize]))
        allowance = (2 * 128 + 30 * 32) // 4  # a record with this reason costs 4
        assert allowance - 20 <= accepted <= allowance, accepted

        def correct(page: str) -> None:
            ask(node, organiser, "PUT", page + "/adjustments/bonus", {"points": 3, "by": "desk"})
            found = ask(node, organiser, "PUT", page + "/finds/sum", {}).value
            ask(node, organiser, "PUT", f"{page}/actions/{found['seq']}/void")
            ask(node, organiser, "DELETE", page + "/adjustments/handed-cup")
            ask(node, organiser, "PUT", page + "/adjustments/handed-cup", {"points": 0})

        list(pool.map(correct, pages))


def test_issuing_desk_links_logs_one_line_a_second_for_each_hunt(stack: ExitStack) -> None:
    node = stack.enter_context(Node(token=ADMIN, ranges=1))
    hunt, other = (Hunt([node], name).publish() for name in ("park", "zoo"))

    def lines(name: str) -> list[str]:
        return [line for line in node.log.read_text().splitlines() if "desk token issued" in line and name in line]

    began, issued = time.monotonic(), 0
    while len(lines("park")) < 2:
        hunt.desk()
        issued += 1
    assert time.monotonic() - began >= 0.99 and f"count={issued - 1}" in lines("park")[1], (issued, lines("park"))
    other.desk()
    assert len(lines("zoo")) == 1, lines("zoo")


def test_an_answer_that_arrives_after_the_release_is_not_listed(nodes: Sequence[Node]) -> None:
    hunt = Hunt(nodes, "quiz").publish()
    honest, cheat = hunt.add("Owls"), hunt.add("Foxes")
    made_ms = int(time.time() * 1000)
    wait_until("the next second", lambda: int(time.time()) > made_ms // 1000)  # `closes_at` is in whole seconds

    def answer_late(team: Team) -> None:
        claim = {"player": team.player, "seq": 1, "treasure": "sum", "answer": "fifty", "time_ms": made_ms}
        [result] = ask(nodes[-1], team.token, "POST", hunt.path + "/claims", {"claims": [claim]}).value["results"]
        assert result["outcome"] == "ended", result

    hunt.publish(closes_at=now_text())
    answer_late(honest)
    wait_until("the result", lambda: hunt.admin("GET", "/leaderboard").get("final"))
    hunt.admin("PUT", "", {**hunt.file, "solutions": hunt.admin("GET", "/info")["instance"]})
    wait_until("the solutions", lambda: ask(
        nodes[0], cheat.token, "GET", f"{hunt.path}/players/{cheat.player}/solutions", status=None).status == 200)
    answer_late(cheat)
    hunt.await_board(hunt.admin("GET", "/leaderboard")["epoch"], 3)
    listed = hunt.admin("GET", "/wrong-answers?late=true")["wrong_answers"]
    assert [(one["player"], one["right"]) for one in listed] == [(honest.player, True)], listed


def test_a_replaced_code_stays_refused_when_its_key_joins_again(nodes: Sequence[Node]) -> None:
    hunt, key = Hunt(nodes, "class").publish(), {"key": str(uuid.uuid4()), "name": "Owls"}
    dead: list[Team] = []

    def join_and_replace_card() -> Team:
        [(player, token)] = {(joined["player"], joined["token"]) for node in nodes
                             for joined in [ask(node, ADMIN, "POST", hunt.path + "/join", key).value]}
        first = hunt.card(player)
        for team in dead:
            assert team.player == player, (team, player)
            enter(nodes[-1], team.code, 403)
        assert enter(nodes[-1], first.code)["token"] == first.token == token
        dead.append(first)
        second = hunt.card(player, keep=False)
        ask(nodes[0], ADMIN, "POST", hunt.path + "/join", key, status=401)
        return second

    join_and_replace_card()
    hunt.rerun()
    join_and_replace_card()
    hunt.admin("DELETE", "")
    hunt.publish()
    kept = join_and_replace_card()
    hunt.rerun()
    token = hunt.admin("POST", "/join", {"token": kept.token})["token"]
    assert enter(nodes[-1], kept.code)["token"] == token
    enter(nodes[-1], dead[-1].code, 403)


if __name__ == "__main__":
    main()
