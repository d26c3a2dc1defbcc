"""Conformance cases: claim_next chooses numbers that lose no find and count none twice."""

import itertools
import random
from collections import Counter
from concurrent.futures import ThreadPoolExecutor

from clients.driver import Driver, value_of
from clients.fixtures import IN_BROWSER, VARIANT, expect
from clients.hunts import BACKEND, GATE, Player, administer, link, new_players, now_ms, page_of
from clients.proxy import html_response, json_response
from harness import WAIT_S, wait_until
from harness.cases import ARGUMENTS, fixture, only_if

WINDOW, STEP_MAX, SEQ_MAX = 16, 64, 2**32 - 1
SEQ_FREE_MAX = SEQ_MAX - 2**20


@fixture
def processes(project, driver, stack):
    """Four browsers would take long to start, so one page has all the clients."""
    return [driver, *(driver if IN_BROWSER else stack.enter_context(Driver(project, VARIANT)) for _ in range(3))]


def start(client, hunt, player, attempt=GATE["at"]):
    return client.start("claim_next", hunt=hunt, player=player.id, attempt={"time_ms": now_ms(), **attempt})


def claim_next(*arguments):
    return value_of(start(*arguments))


def miss_directly(node, hunt, players, seqs):
    """Another sender's actions."""
    claims = [{**player.miss(), "seq": seq} for player in players for seq in seqs]
    wait_until("all results", lambda: all(result["outcome"] == "nothing" for result in administer(
        node, "POST", "/hunt", {"hunt": hunt, "claims": claims})["results"]))


def seqs_sent(proxy):
    return [action["seq"] for exchange in proxy.exchanges for action in exchange.actions]


def outcomes_seen(proxy):
    responses = (exchange.response for exchange in proxy.exchanges)
    return Counter(result["outcome"] for response in responses if response and response.status == 200
                   for result in response.value.get("results", []))


def test_a_recent_player_costs_one_request(driver, proxy):
    client, player = driver.client([proxy.url], BACKEND), Player()
    miss_directly(proxy.node, "park", [player], range(1001, 1001 + WINDOW))
    results = [claim_next(client, "park", player, link(at)) for at in range(3)]
    expect(results, [{"outcome": "found", "seq": str(seq)} for seq in seqs_sent(proxy)[1:]])


def test_reactions_share_the_numbers_of_claims(processes, proxy):
    clients, (sender, friend) = [one.client([proxy.url], BACKEND) for one in processes[:2]], new_players(2)
    miss_directly(proxy.node, "park", [sender, friend], range(1001, 1001 + WINDOW))
    for at in range(20):
        calls = [client.start("react_next", hunt="park", player=sender.id, reaction={"to": friend.id, "emoji": "🔥"})
                 for client in clients]
        expect([value_of(call) for call in calls], [{"outcome": "reacted"}] * 2)
        if at % 5 == 0:
            expect(claim_next(clients[0], "park", sender, link(at // 5)), {"outcome": "found"})


def test_the_time_defaults_to_now_and_another_unit_is_named(driver, proxy):
    def claim(**time):
        return client.call("claim_next", hunt="fresh", player=player.id, attempt={**GATE["at"], **time})

    client, player = driver.client([proxy.url], BACKEND), Player()
    expect(claim(time_ms=now_ms() // 1000), {"outcome": "expired", "why": "not_milliseconds"})
    expect(claim(time_ms=now_ms() * 1000), {"outcome": "clock_skew", "why": "not_milliseconds"})
    late = claim(time_ms=now_ms() - 7200000)
    assert (late["outcome"], late.get("why")) == ("expired", None), late
    expect(claim(), {"outcome": "found"})


def test_only_a_refusal_changes_the_number(driver, proxy):
    def taken_meanwhile(exchange):
        miss_directly(proxy.node, "pile", [player], [exchange.actions[0]["seq"]])
        return proxy.changing(lambda reply: reply["results"][0].pop("last_seq"))(exchange)

    player = Player()
    proxy.script = [taken_meanwhile, proxy.forward, proxy.lose,
                    proxy.changing(lambda reply: reply["results"][0].update(outcome="unavailable"))]
    expect(claim_next(driver.client([proxy.url], BACKEND), "pile", player), {"outcome": "found", "replayed": True})
    first, *_, second = seqs = seqs_sent(proxy)
    assert first < second and seqs[:2] == [first] * 2 and set(seqs[2:]) == {second}, seqs
    expect(page_of(proxy.node, "pile", player.id), {"score": "1"})


def test_only_a_tap_counts_twice_if_its_result_is_lost_and_forgotten(driver, proxy):
    def lost_and_overtaken(exchange):
        proxy.forward(exchange)
        miss_directly(proxy.node, "quiz", [player], [exchange.actions[0]["seq"] + 1 + at for at in range(WINDOW)])
        return html_response(502)

    client, player = driver.client([proxy.url], BACKEND), Player()
    for attempt, expected in ((link(0), {"outcome": "tap"}),
                              ({"treasure": "zoo", "answer": "girafe"}, {"outcome": "nothing"}),
                              ({"treasure": "zoo", "tip": 1}, {"outcome": "already"}),
                              (GATE["at"], {"outcome": "found", "replayed": True})):
        proxy.script = [lost_and_overtaken]
        expect(claim_next(client, "quiz", player, attempt), expected)
    page = page_of(proxy.node, "quiz", player.id)
    expect(page, {"score": "10", "open": [{"id": "zoo", "tries_left": 2, "points": 30 - 5 - 4}, {"id": "bell"}]})
    expect(claim_next(client, "quiz", player, link(0)), {"outcome": "found"})  # it takes three taps


def test_identical_concurrent_calls_of_one_player_all_count(processes, proxy):
    """Each client has more calls than the window, and the last sends them all at once."""
    player, calls, time_ms = Player(), WINDOW + 4, now_ms()
    miss_directly(proxy.node, "pile", [player], range(1001, 1001 + WINDOW))
    clients = [process.client([proxy.url], BACKEND, batch=at < 3) for at, process in enumerate(processes)]
    started = [start(client, "pile", player, {**GATE["at"], "time_ms": time_ms + at})
               for _ in range(calls) for at, client in enumerate(clients)]
    coins = {value_of(one).get("treasure") for one in started}
    assert coins == {f"coin-{at}" for at in range(len(started))}, coins
    expect(page_of(proxy.node, "pile", player.id), {"score": str(len(started))})


def test_a_renumbered_call_keeps_its_place(driver, proxy):
    client, player, proxy.script = driver.client([proxy.url], BACKEND, attempt_ms=1000 * WAIT_S), Player(), [proxy.hold]
    miss_directly(proxy.node, "park", [player], range(1001, 1001 + WINDOW))
    first = start(client, "park", player, link(0))
    proxy.wait_for(player.id)
    second = client.start("claim", hunt="park", claim={**player.action(**link(1)), "seq": 5000})
    client.call("info", hunt="park")
    proxy.released.set()
    expect([value_of(first), value_of(second)], [{"treasure": "link-0"}, {"treasure": "link-1"}])


def test_other_refusals_are_returned_at_once(driver, proxy):
    client, player = driver.client([proxy.url], BACKEND), Player()
    expect([claim_next(client, "hourly", player) for _ in range(2)],
           [{"outcome": "found"}, {"outcome": "rate_limited"}])
    administer(proxy.node, "PUT", f"/v1/hunts/hourly/players/{player.id}/ban", {})
    expect(claim_next(client, "hourly", player), {"outcome": "ended", "why": "banned"})
    administer(proxy.node, "PUT", "/v1/hunts/hourly/pause", {})
    wait_until("the pause", lambda: claim_next(client, "hourly", Player()).get("why") == "paused")
    for refusal in ({"outcome": "full"}, {"outcome": "expired", "why": "upload"}):
        proxy.script = [lambda _: json_response({"results": [refusal]})]
        expect(claim_next(client, "park", player), refusal)


def test_the_patience_covers_all_numbers_and_leaves_one_to_resend(driver, proxy):
    last_seqs = itertools.count(1000, 1000)
    proxy.handler = lambda _: json_response({"results": [{"outcome": "stale", "last_seq": str(next(last_seqs))}]})
    result = claim_next(driver.client([proxy.url], BACKEND, patience_ms=200), "park", Player())
    assert result["outcome"] == "unavailable" and result["cause"], result

    def lose_all_but_refusals(exchange):
        response = proxy.forward(exchange)
        return response if response.value["results"][0]["outcome"] == "stale" else None

    proxy.handler = lose_all_but_refusals
    for patience_ms in (300, 1200, 4800, 19200):  # it grows if the machine was too slow for two requests
        player, attempt = Player(), {**GATE["at"], "time_ms": now_ms()}
        miss_directly(proxy.node, "park", [player], range(1001, 1001 + WINDOW))
        result = claim_next(driver.client([proxy.url], BACKEND, patience_ms=patience_ms), "park", player, attempt)
        expect(result, {"outcome": "unavailable"})
        if page_of(proxy.node, "park", player.id)["score"] == "10":
            break
    direct = driver.client([proxy.node.url], BACKEND)
    expect(direct.call("claim", hunt="park", claim={**attempt, "player": player.id, "seq": int(result["seq"])}),
           {"outcome": "found", "replayed": True})
    expect(claim_next(direct, "park", player, {**attempt, "time_ms": attempt["time_ms"] + 1}),
           {"outcome": "already", "score": "10"})


def test_numbers_follow_a_player_past_the_last_one(driver, proxy):
    client, player = driver.client([proxy.url], BACKEND), Player()
    miss_directly(proxy.node, "pile", [player], range(SEQ_FREE_MAX - WINDOW + 1, SEQ_FREE_MAX + 1))
    for seq in range(SEQ_FREE_MAX + 2**16, SEQ_MAX, 2**16):
        miss_directly(proxy.node, "pile", [player], [seq])
    seqs = [int(claim_next(client, "pile", player)["seq"]) for _ in range(3)]
    assert SEQ_MAX - 2**16 < seqs[0] and SEQ_FREE_MAX < seqs[1] < seqs[2] <= SEQ_FREE_MAX + 2 * STEP_MAX, seqs
    expect(page_of(proxy.node, "pile", player.id), {"score": "3"})


def serve(processes, proxy, players, find):
    """Each process makes two finds for each player, while requests and responses are lost, cut and repeated.

    Returns the players whose results or stored score are wrong."""
    chance, times = random.Random(1), itertools.count(now_ms() - 400)
    faults = itertools.cycle([proxy.lose, proxy.cut, lambda _: None, lambda _: html_response(503)])

    def handler(exchange):
        if exchange.method == "GET" or chance.random() < 0.7:
            return proxy.forward(exchange)
        late = chance.choice([earlier for earlier in proxy.exchanges if earlier.method == "POST"])
        proxy.forward(late)
        return next(faults)(exchange)

    miss_directly(proxy.node, "pile", players[::2], range(1001, 1001 + WINDOW))
    proxy.handler = handler
    clients = [process.client([proxy.url] * 3, BACKEND) for process in processes]
    started = [(player, find(client, player, {**GATE["at"], "time_ms": next(times)}))
               for player in players for client in clients * 2]
    results = [(player, value_of(one)) for player, one in started]
    coins = sorted(("found", f"coin-{at}") for at in range(2 * len(clients)))
    return [player.id for player in players
            if sorted((one["outcome"], one.get("treasure")) for owner, one in results if owner is player) != coins
            or page_of(proxy.node, "pile", player.id)["score"] != str(len(coins))]


def test_four_processes_lose_no_find_and_count_none_twice(processes, proxy):
    players = new_players(50 if "--long" in ARGUMENTS else 16)
    wrong = serve(processes, proxy, players, lambda client, *claim: start(client, "pile", *claim))
    assert not wrong, wrong
    assert outcomes_seen(proxy)["stale"] and any(not one.response for one in proxy.exchanges), outcomes_seen(proxy)


@only_if(VARIANT == "node")
def test_adding_one_to_last_seq_fails_the_same_check(processes, proxy, stack):
    def find(client, player, attempt):
        seq = int(client.call("player", hunt="pile", player=player.id, consistent=True)["last_seq"]) + 1
        return client.start("claim", hunt="pile", claim={**attempt, "player": player.id, "seq": seq}).result(WAIT_S)

    handlers = stack.enter_context(ThreadPoolExecutor(24))
    wrong = serve(processes, proxy, new_players(3), lambda *arguments: handlers.submit(find, *arguments))
    assert wrong and outcomes_seen(proxy)["conflict"], outcomes_seen(proxy)
