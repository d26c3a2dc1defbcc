"""Every outcome of a claim or a reaction is resent over HTTP, as after a lost response: alone, and in a batch.

    test_resends.py [CAIRND]    CAIRND: the previous release, which n1 runs

All requests go to n2, for one player whose range it leads and for one whose range n1 leads. n3 and n4 are stopped for a
while, which takes the quorum from half of the ranges, and so keeps the others' claims pending.
"""

import itertools
import json
import time
from collections.abc import Iterator, Sequence
from contextlib import ExitStack
from dataclasses import dataclass
from typing import Any

from harness import BIN, Cluster, Node, request, send, stopped, wait_until
from harness.cases import ARGUMENTS, fixture, main, needs
from integration.contract.description import Description
from stored.directory import player
from stored.make import order, put

Json = dict[str, Any]

RANGES = 8
PLAYERS_MAX = 1000
HOUR_MS = 3600000
RESULT = {"$ref": "#/components/schemas/Result"}
# The members that a retry repeats.
STORED = ("player", "seq", "outcome", "treasure", "how", "points", "epoch", "hlc", "range")


def at(x: int, **members: Any) -> Json:
    return {"x": x, "y": 0, **members}


def spot(name: str, x: int, **keys: Any) -> Json:
    return {"id": name, "at": at(x), "radius": 10, "points": 10, **keys}


GATE, KNOCK, SHUT, FAR, NOWHERE = at(0), at(100), at(200), at(1000000), at(5000)
CUPS = (300, 400)
FIRE = {"to": player(0xF1E), "emoji": "\U0001F525"}
PLAIN = {"plane": "flat", "treasures": [spot("gate", 0), spot("far", FAR["x"])]}
HUNTS: dict[str, Json] = {
    "quay": {"claim_ttl_ms": HOUR_MS, "clock_tolerance_ms": 60000, "rate": {"claims": 1000, "per_ms": 1000},
             "reactions": [FIRE["emoji"]],
             "treasures": [
                 spot("gate", 0), spot("knock", KNOCK["x"], taps={"count": 2, "within_ms": HOUR_MS}),
                 spot("shut", SHUT["x"], window={"from": "2020-01-01T00:00:00Z", "to": "2021-01-01T00:00:00Z"}),
                 *(spot(f"cup-{x}", x, supply=1) for x in CUPS),
                 {"id": "sum", "answers": ["50"], "match": "auto", "points": 10, "tries": 1, "skip": True,
                  "tips": [{"text": "Halve"}]}]},
    "slow": {"max_speed": 1, "rate": {"claims": 2, "per_ms": HOUR_MS}},
    "lobby": {"lobby": True},
    "early": {"opens_at": "2090-01-01T00:00:00Z"},
    "over": {"closes_at": "2020-01-01T00:00:00Z"},
    "storm": {},
}


@dataclass(frozen=True)
class Case:
    """The player's last action gets the outcome. Each has the next seq, unless it names one."""

    outcome: str
    actions: Sequence[Json]
    hunt: str = "quay"
    is_stored: bool = True


CASES = [
    Case("found", [GATE]),
    Case("found", [{"treasure": "sum", "skip": True}]),
    Case("found", [{"treasure": "sum", "answer": "51"}]),
    Case("already", [GATE, GATE]),
    Case("nothing", [NOWHERE]),
    Case("nothing", [{"treasure": "sum", "answer": "fifty"}]),
    Case("revealed", [{"treasure": "sum", "tip": 1}]),
    Case("tap", [KNOCK]),
    Case("closed", [SHUT]),
    Case("clock_skew", [at(0, time_ms=1 << 42)]),
    Case("expired", [at(0, time_ms=1)]),
    Case("reacted", [FIRE]),
    Case("invalid", [{**FIRE, "emoji": "\U0001F600"}]),
    Case("conflict", [GATE, {**NOWHERE, "seq": 1}], is_stored=False),
    Case("stale", [*({**NOWHERE, "seq": seq} for seq in range(2, 19)), {**GATE, "seq": 1}], is_stored=False),
    Case("too_fast", [GATE, FAR], "slow"),
    Case("rate_limited", [NOWHERE] * 3, "slow"),
    Case("not_open", [GATE], "lobby"),
    Case("not_open", [GATE], "early"),
    Case("not_open", [FIRE], "early"),
    Case("ended", [GATE], "over", is_stored=False),  # a stranger
]


@dataclass(frozen=True)
class Sent:
    action: Json
    result: Json


class Client:
    """It checks the results of retries against the description, and notes their outcomes."""

    def __init__(self, node: Node, ranges: Sequence[Json]) -> None:
        self.node, self.ranges = node, ranges
        self.description = Description(send(node, "GET", "/v1/openapi.yaml").body, None)
        self.resent: set[str] = set()
        self.players: list[list[str]] = [[] for _ in ranges]  # who are in the hunt `storm`, and no other yet
        for result in self.judge("storm", [action(player(number), GATE) for number in range(1, 481)]):
            self.players[result["range"]].append(result["player"])

    def new_players(self) -> list[str]:
        """One of a range that n1 leads, and one of n2's."""
        return [next(self.players[one["range"]].pop() for one in self.ranges if one["leader"] == leader)
                for leader in ("n1", "n2")]

    def post(self, hunt: str, actions: Sequence[Json], target: str = "/hunt") -> tuple[int, Json]:
        """Claims must precede reactions, as their results do."""
        body = {"claims": [one for one in actions if "to" not in one],
                "reactions": [one for one in actions if "to" in one], "hunt": hunt * (target == "/hunt")}
        answer = request(self.node, "POST", target, {name: value for name, value in body.items() if value})
        return answer.status, answer.value

    def judge(self, hunt: str, actions: Sequence[Json], target: str = "/hunt") -> list[Json]:
        status, body = self.post(hunt, actions, target)
        assert status == 200, (hunt, actions, status, body)
        return list(body["results"])

    def play(self, hunt: str, one: Json, outcome: str) -> Sent:
        result, = self.judge(hunt, [one])
        assert result["outcome"] == outcome, (one, result, outcome)
        return Sent(one, result)

    def resend(self, hunt: str, sent: Sequence[Sent], is_stored: bool = True, **changed: Any) -> None:
        """Each result must be the first one again, but for the `changed` members."""
        assert len(sent) > 1, sent
        for target, some in itertools.product(("/hunt", f"/v1/hunts/{hunt}/claims"), (*([one] for one in sent), sent)):
            for first, again in zip(some, self.judge(hunt, [one.action for one in some], target), strict=True):
                names = STORED if is_stored else ("player", "seq", "outcome", "why", "last_seq", "first")
                expected = {**{name: first.result.get(name) for name in names}, "replayed": is_stored, **changed}
                assert {name: again.get(name) for name in expected} == expected, (first, again)
                assert not (faults := self.description.faults(RESULT, again)), (again, faults)
                self.resent.add(again["outcome"])


def action(who: str, members: Json, seq: int = 1) -> Json:
    return {"player": who, "seq": seq, "time_ms": int(time.time() * 1000), **members}


def publish(node: Node, hunt: str, keys: Json) -> None:
    put(node, hunt, json.dumps({"hunt": hunt, **PLAIN, **keys}, ensure_ascii=False))


@fixture
def nodes(stack: ExitStack) -> list[Node]:
    founder = {"program": ARGUMENTS[0] if ARGUMENTS else BIN + "/cairnd", "ranges": RANGES, "players_max": PLAYERS_MAX,
               "epoch_ms": 400}
    return stack.enter_context(Cluster(4, founder)).nodes


@fixture
def client(nodes: list[Node]) -> Client:
    def balanced() -> list[Json]:
        view = nodes[1].get("/v1/cluster")[1]
        is_even = [(one["replicas"], one["leads"]) for one in view["members"]] == [(6, 2)] * len(nodes)
        return list(view["ranges"]) if is_even and view["ranges_moving"] == 0 else []

    for hunt, keys in HUNTS.items():
        publish(nodes[1], hunt, keys)
    return Client(nodes[1], wait_until("the balance", balanced))


def test_a_retry_gets_the_first_result(client: Client) -> None:
    def play(case: Case, who: str) -> Sent:
        *before, last = (action(who, members, seq) for seq, members in enumerate(case.actions, 1))
        for one in before:
            client.judge(case.hunt, [one])
        return client.play(case.hunt, last, case.outcome)

    for case in CASES:
        client.resend(case.hunt, [play(case, one) for one in client.new_players()], case.is_stored)


def test_a_retry_from_the_lobby_is_answered_after_the_start_and_holds_up_no_other_claim(client: Client) -> None:
    early = [client.play("lobby", action(one, GATE), "not_open") for one in client.new_players()]
    publish(client.node, "lobby", {})
    client.resend("lobby", early)
    finds = [action(one.action["player"], GATE, 2) for one in early]
    results = client.judge("lobby", [*(one.action for one in early), *finds])
    assert [one["outcome"] for one in results] == ["not_open", "not_open", "found", "found"], results


def test_a_retry_is_judged_anew_after_a_pause_or_a_ban(client: Client) -> None:
    players = client.new_players()
    for seq, outcome, paths in ((2, "not_open", ["pause"]), (3, "ended", [f"players/{one}/ban" for one in players])):
        for path in paths:
            order(client.node, "PUT", "storm/" + path)
        refused = [client.play("storm", action(one, NOWHERE, seq), outcome) for one in players]
        client.resend("storm", refused, is_stored=False)
        for path in paths:
            order(client.node, "DELETE", "storm/" + path)
        for one in refused:
            wait_until("its outcome", lambda: client.judge("storm", [one.action])[0]["outcome"] == "nothing")


def test_a_retry_after_the_end_gets_the_stored_ended(client: Client) -> None:
    publish(client.node, "storm", HUNTS["over"])
    client.resend("storm", [client.play("storm", action(one, FAR, 2), "ended") for one in client.new_players()])


def test_a_retry_follows_a_prize_and_an_outage_to_their_ends(client: Client, nodes: list[Node]) -> None:
    def judged(one: Json) -> Json:
        status, body = client.post("quay", [one])
        return dict(body["results"][0]) if status == 200 else {}

    def claim_cups() -> Iterator[Json]:
        return (action(players.pop(), at(x)) for players, x in zip(kept, CUPS))

    kept, lost = ([client.players[one["range"]] for one in client.ranges if voters <= set(one["voters"])]
                  for voters in ({"n1", "n2"}, {"n3", "n4"}))
    finds, cut_off = [action(players.pop(), GATE) for players in kept], action(lost[0].pop(), GATE)
    with stopped(nodes[2]), stopped(nodes[3]):
        wait_until("leaders for the other ranges", lambda: all(map(judged, finds)))
        for _ in range(2):
            status, problem = client.post("quay", [cut_off])
            assert (status, problem["code"], problem["retryable"]) == (503, "unavailable", True), problem
            outcomes = [one["outcome"] for one in client.judge("quay", [cut_off, finds[0]])]
            assert outcomes == ["unavailable", "found"], outcomes
        client.resent.add("unavailable")
        winners, losers = ([client.play("quay", one, "pending") for one in claim_cups()] for _ in range(2))
        client.resend("quay", winners + losers)

    result = wait_until("the lost range", lambda: judged(cut_off))
    assert (result["outcome"], result["score"]) == ("found", "10"), result
    wait_until("the settlement", lambda: all(
        one["state"] == "final" for one in client.judge("quay", [one.action for one in winners + losers])))
    client.resend("quay", winners, outcome="won")
    client.resend("quay", losers, outcome="lost", points=0)
    client.resend("quay", [client.play("quay", one, "sold_out") for one in claim_cups()])


def test_a_full_range_rejects_a_retry_again_and_still_replays_others(client: Client) -> None:
    finds = [client.play("quay", action(one, GATE), "found") for one in client.new_players()]
    for first in (PLAYERS_MAX, 2 * PLAYERS_MAX):
        client.judge("quay", [action(player(first + number), NOWHERE) for number in range(PLAYERS_MAX)])
    late = [client.play("quay", action(one, GATE), "full") for one in client.new_players()]
    client.resend("quay", late, is_stored=False)
    client.resend("quay", finds)


@needs(*(case for name, case in list(globals().items()) if name.startswith("test_")))
def test_every_described_outcome_was_resent(client: Client) -> None:
    described = set(client.description.root["components"]["schemas"]["Outcome"]["enum"])
    assert client.resent == described, sorted(client.resent ^ described)


if __name__ == "__main__":
    main()
