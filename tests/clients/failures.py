"""Conformance cases: errors name their cause, retries are idempotent, and a killed node loses nothing."""

import dataclasses
import re
import secrets
import time
from urllib.parse import unquote

from bench.node import make_certificate
from clients.driver import value_of
from clients.fixtures import IN_BROWSER, expect, problem
from clients.hunts import BACKEND, GATE, PILE_SIZE, Player, administer, link, new_players, page_of, publish
from clients.operations import attempts, upload_of
from clients.proxy import Proxy, Response, html_response, json_response
from harness import WAIT_S, Node, metric, reserve_port, wait_until
from harness.cases import only_if
from harness.photos import jpeg

REVOKED = {"status": 401, "code": "unauthorized", "detail": "the token was revoked"}


def overloaded(retry_after):
    body = {"status": 503, "code": "overloaded", "detail": "too much is queued", "retryable": True}
    return lambda _: json_response(body, 503, {"Retry-After": retry_after})


def expect_cause(driver, urls, *patterns):
    """A read and a claim must both fail, and name every node and pattern.

    The patience is short, and grows if the machine was too slow for even one attempt."""
    for patience_ms in (150, 600, 2400, 9600):
        client = driver.client(urls, BACKEND, patience_ms=patience_ms)
        claimed = client.start("claim", hunt="park", claim=Player().hit())
        error, result = client.error("info", hunt="park"), value_of(claimed)
        assert error["kind"] == "unavailable" and result["outcome"] == "unavailable", (error, result)
        causes = error["message"], result["cause"]
        assert BACKEND not in str(causes)
        if all(re.search(pattern, cause, re.IGNORECASE) for cause in causes
               for pattern in (*patterns, *(url.partition("//")[2] for url in urls))):
            return
    raise AssertionError(f"{causes} do not name {urls} and {patterns}")


def test_pasted_tokens_and_addresses_work(driver, proxy):
    for url, token in ((proxy.url + "/", BACKEND + "\n"), (f"\ufeff {proxy.url}//\r\n", f"\ufeff{BACKEND} \r\n")):
        expect(driver.client([url], token).call("claim", hunt="park", claim=Player().hit()), {"outcome": "found"})
        assert not proxy.exchanges[-1].target.startswith("//")


def test_an_address_keeps_its_path_prefix(driver, proxy):
    proxy.handler = lambda exchange: proxy.forward(dataclasses.replace(exchange, target=exchange.target[len("/game"):]))
    expect(driver.client([proxy.url + "/game/"]).call("info", hunt="park"), {"hunt": "park"})
    assert proxy.exchanges[0].target == "/game/v1/hunts/park/info"


def test_a_malformed_address_or_token_is_named(driver, proxy):
    for address in (f"127.0.0.1:{proxy.port}", f"localhost:{proxy.port}"):
        error = driver.client([proxy.url, address]).error("info", hunt="park")
        assert error["kind"] == "argument" and address in error["message"] and "http://" in error["message"], error
    for token in ("secret\nword", "secret\u2026word"):
        error = driver.client([proxy.url], token).error("info", hunt="park")
        assert error["kind"] == "argument" and "token" in error["message"] and "secret" not in error["message"], error
    assert not proxy.exchanges


def test_an_id_cannot_reach_another_route(driver, proxy):
    client = driver.client([proxy.url], BACKEND)
    for text in ("..", ".", "", "a/b", "park/leaderboard?", "park/info#", "%2e%2e", "é "):
        for op, args, route in (("info", {"hunt": text}, r"/v1/hunts/([^/?]*)/info"),
                                ("player", {"hunt": "park", "player": text}, r"/v1/hunts/park/players/([^/?]*)")):
            proxy.exchanges.clear()
            assert client.error(op, **args)["kind"] in ("argument", "problem")
            for exchange in proxy.exchanges:
                segment = re.fullmatch(route, exchange.target)
                assert segment and unquote(segment[1]) == text and segment[1] not in (".", ".."), exchange.target


def test_a_rejected_request_is_a_problem_and_is_not_retried(driver, proxy):
    client = driver.client([proxy.url], BACKEND)
    error = client.error("claim", hunt="park", claims=[Player().hit(), Player("nobody").hit()])
    expect(error, problem(400, "wrong_type", field="claims[1].player"))
    assert error["message"] == "claims[1].player: " + proxy.exchanges[0].response.value["detail"], error
    proxy.script = [lambda _: json_response(REVOKED, 401)]
    expect(client.error("info", hunt="park"), problem(401, "unauthorized", message=REVOKED["detail"]))
    proxy.handler = lambda _: html_response(403)
    expect(client.error("info", hunt="park"), {"kind": "problem", "status": 403})
    assert len(proxy.exchanges) == 3


def test_each_node_has_its_cause(driver, proxy, stack):
    gateway = stack.enter_context(Proxy(proxy.node))
    proxy.handler, gateway.handler = overloaded("1"), lambda _: html_response(502)
    expect_cause(driver, [f"http://127.0.0.1:{reserve_port(stack)}", proxy.url, gateway.url],
                 "" if IN_BROWSER else "refused", "503", "overloaded", "502", "HTML")


@only_if(not IN_BROWSER)
def test_an_untrusted_certificate_is_named(driver, folder, stack):
    certificate = make_certificate(folder)
    node = stack.enter_context(Node(config={"http.tls": {"cert": certificate, "key": certificate}}))
    expect_cause(driver, ["https://" + node.http], "certificate")


def test_a_captive_portal_is_named(driver, proxy):
    proxy.handler = lambda _: html_response(200)
    expect_cause(driver, [proxy.url], "HTML")


def test_a_response_of_the_wrong_shape_is_a_failed_attempt(driver, proxy):
    for body in (None, [], {}, {"results": []}, {"results": [None, 7]}, {"results": [{}, {}]}):
        proxy.handler = lambda _: json_response(body)
        client, players = driver.client([proxy.url, proxy.node.url], BACKEND), new_players(2)
        expect(client.call("claim", hunt="park", claims=[player.hit() for player in players]),
               [{"player": player.id, "outcome": "found"} for player in players])
    proxy.handler = lambda _: json_response({"login": "required"})
    for op, args, member in (("player", {"player": players[0].id}, "score"), ("leaderboard", {}, "entries"),
                             ("events", {"count": 1}, "next_cursor")):
        assert driver.client([proxy.url, proxy.node.url], BACKEND).call(op, hunt="park", **args)[member] is not None
    assert len(proxy.exchanges) >= 9


def test_a_redirect_is_named_and_not_followed(driver, proxy, stack):
    elsewhere = stack.enter_context(Proxy(proxy.node))
    for status in (302, 307):
        proxy.handler = lambda exchange: Response(status, b"", {"Location": elsewhere.url + exchange.target})
        expect_cause(driver, [proxy.url], "redirect")
    assert proxy.exchanges[0].headers["Authorization"] == "Bearer " + BACKEND
    assert not elsewhere.exchanges


def test_a_retry_has_the_same_bytes_and_counts_once(driver, proxy, stack):
    player = Player()
    faults = [proxy.lose, proxy.cut, overloaded("Fri, 31 Dec 1999 23:59:59 GMT"), lambda _: html_response(408),
              lambda _: html_response(429)]
    # An address for each attempt, so that the client need not back off.
    proxies = [*(stack.enter_context(Proxy(proxy.node)) for _ in faults), proxy]
    for faulty, fault in zip(proxies, faults):
        faulty.handler = fault
    result = driver.client([one.url for one in proxies], BACKEND).call("claim", hunt="pile", claim=player.hit())
    expect(result, {"outcome": "found", "replayed": True, "score": "1"})
    assert len({one.exchanges[0].body for one in proxies}) == 1
    expect(page_of(proxy.node, "pile", player.id), {"score": "1", "last_seq": "2"})


def test_only_unavailable_claims_are_retried(driver, proxy):
    claims = [player.hit() for player in new_players(3)]
    proxy.script = [proxy.changing(lambda reply: reply["results"][1].update(outcome="unavailable"))]
    expect(driver.client([proxy.url], BACKEND).call("claim", hunt="pile", claims=claims),
           [{"outcome": "found", "score": "1", "replayed": replayed} for replayed in (False, True, False)])
    assert [exchange.actions for exchange in proxy.exchanges] == [claims, claims[1:2]]


def test_a_problem_on_a_retry_hides_no_known_result(driver, proxy):
    client = driver.client([proxy.url], BACKEND)
    for problem_body in (REVOKED, {**REVOKED, "field": "claims[0].player"}):
        proxy.script = [proxy.changing(lambda reply: reply["results"][1].update(outcome="unavailable")),
                        lambda _: json_response(problem_body, 401)]
        results = client.call("claim", hunt="park", claims=[player.hit() for player in new_players(2)])
        expect(results, [{"outcome": "found"}, {"outcome": "unavailable", "seq": "2"}])
        assert re.search("401 unauthorized.*revoked", results[1]["cause"]), results


def test_the_timeout_of_an_attempt_is_an_option(driver, proxy, stack):
    """The patience is below the default timeout, so only the option lets a call reach the second node."""
    proxy.handler = lambda _: proxy.released.wait() and None
    for op, args in (("claim", {"claim": Player().hit()}), ("info", {})):
        second = stack.enter_context(Proxy(proxy.node))

        def reaches_the_second_node():
            client = driver.client([proxy.url, second.url], BACKEND, attempt_ms=100, patience_ms=2000)
            client.start(op, hunt="park", **args).result(WAIT_S)
            return second.exchanges

        wait_until("an attempt at the second node", reaches_the_second_node)
    # A long poll has its waiting time on top.
    proxy.handler = lambda _: time.sleep(0.2) or event_page(1, [{"id": "last"}])
    assert driver.client([proxy.url], attempt_ms=100).call("events", hunt="park", count=1)["events"]


def trickling(part):
    """A handler whose response never ends, although a byte arrives every 50 ms."""
    head = b"HTTP/1.1 200 OK\r\nAccess-Control-Allow-Origin: *\r\nContent-Length: 1000000\r\n"
    return lambda _: Response(200, head + {"head": b"Server: slow", "body": b"\r\n{"}[part], trickle=True)


def test_a_trickling_node_is_left_and_no_call_outlasts_its_patience(driver, proxy, stack):
    joined = driver.client([proxy.node.url]).call("join", hunt="safari", key=secrets.token_urlsafe(16), code="HAFEN")
    found = {"hunt": "safari", "claim": Player(joined["player"]).hit()}
    calls = {"claim": found, "info": {"hunt": "safari"}, "upload_photo": upload_of(jpeg(), jpeg()),
             "claim_next": {"hunt": "safari", "player": joined["player"], "attempt": attempts(link(0))[0]}}
    failing_over, giving_up = [], []
    for part in ("head", "body"):
        for op, args in [*calls.items(), ("events", {"hunt": "safari", "count": 1})]:
            slow = stack.enter_context(Proxy(proxy.node))
            slow.handler, token = trickling(part), BACKEND if op == "events" else joined["token"]
            failing_over.append(driver.client([slow.url, proxy.node.url], token, attempt_ms=500).start(op, **args))
            if op != "events":
                client = driver.client([slow.url], token, attempt_ms=1000 * WAIT_S, patience_ms=300)
                giving_up.append(client.start(op, **args))
    for reply in (one.result(WAIT_S / 2) for one in giving_up):
        expect(reply, {"value": {"outcome": "unavailable"}} if "value" in reply else {"error": {"kind": "unavailable"}})
    for value in map(value_of, failing_over):
        assert "unavailable" not in str(value), value


def test_waiting_for_a_prize_outlasts_an_outage(driver, proxy, stack):
    """The patience is short, and grows if the machine was too slow for the first receipt."""
    def receipt(outcome, state):
        return json_response({"player": "anyone", "seq": "1", "outcome": outcome, "state": state})

    for patience_s in (0.2, 1, 5):
        node, failures = stack.enter_context(Proxy(proxy.node)), []

        def outage(_):
            failures.append(time.monotonic())
            return receipt("won", "final") if failures[-1] > failures[0] + 2 * patience_s else html_response(502)

        node.script, node.handler = [lambda _: receipt("pending", "pending")], outage
        reply = driver.client([node.url], patience_ms=1000 * patience_s).start(
            "wait_for_prize", hunt="park", player="anyone", seq=1, timeout_ms=60_000).result(WAIT_S)
        if failures:
            break
    expect(reply, {"value": {"outcome": "won"}})


def test_a_stale_read_is_returned_and_moves_the_reads_on(driver, proxy, stack):
    second = stack.enter_context(Proxy(proxy.node))
    proxy.script = [proxy.changing(lambda page: page.update(behind_since_ms=1))]
    client, player = driver.client([proxy.url, second.url], BACKEND, attempt_ms=1000 * WAIT_S), Player()
    pages = [client.call("player", hunt="park", player=player.id) for _ in range(3)]
    assert [page.get("behind_since_ms") for page in pages] == [1, None, None]
    client.call("claim", hunt="park", claim=player.hit())
    assert [[one.method for one in node.exchanges] for node in (proxy, second)] == [["GET", "POST"], ["GET", "GET"]]


def event_page(epoch, events=(), **more):
    return json_response({"hunt": "park", "state": {"play": "open", "epoch": str(epoch)}, "events": events,
                          "next_cursor": f"after-{epoch}", **more})


def test_a_feed_leaves_a_node_whose_epoch_stands_still(driver, proxy, stack):
    second = stack.enter_context(Proxy(proxy.node))
    # Neither a later epoch, nor events, nor a page with more behind it is a reason to leave.
    pages = [event_page(9), event_page(10), event_page(10, [{"id": "first"}]), event_page(10, more=True),
             event_page(10)]
    proxy.script = [lambda _, page=page: page for page in pages]
    second.script = [lambda _: event_page(20), lambda _: event_page(21, [{"id": "second"}])]
    client = driver.client([proxy.url, second.url], BACKEND, attempt_ms=1000 * WAIT_S)
    expect(client.call("events", hunt="park", count=2)["events"], [{"id": "first"}, {"id": "second"}])
    assert "cursor=after-10" in second.exchanges[0].target
    client.call("info", hunt="park")
    assert (len(proxy.exchanges), len(second.exchanges)) == (len(pages) + 1, 2), "the feed moved the other reads"


def test_a_busy_node_does_not_delay_the_others(driver, proxy):
    proxy.handler = overloaded("3600")
    client = driver.client([proxy.url, proxy.node.url], BACKEND)
    for _ in range(2):
        expect(client.call("claim", hunt="park", claim=Player().hit()), {"outcome": "found"})
    assert len(proxy.exchanges) == 1, "the client did not stay with the node that answered"


def test_concurrent_failures_move_on_by_one_node(driver, proxy, stack):
    second, third = (stack.enter_context(Proxy(proxy.node)) for _ in range(2))
    proxy.handler = lambda _: html_response(502) if proxy.released.wait() else None
    client, players = driver.client([proxy.url, second.url, third.url], BACKEND), new_players(2)
    started = [client.start("player", hunt="park", player=player.id) for player in players]
    wait_until("both requests", lambda: len(proxy.exchanges) == 2)
    proxy.released.set()
    expect([value_of(one) for one in started], [{"player": player.id} for player in players])
    client.call("info", hunt="park")
    assert (len(second.exchanges), len(third.exchanges)) == (3, 0)


def test_connections_are_reused_and_replaced(driver, proxy):
    client = driver.client([proxy.url], BACKEND)

    def claim():
        expect(client.call("claim", hunt="park", claim=Player().hit()), {"outcome": "found"})

    for _ in range(10):
        claim()
    assert len({exchange.connection for exchange in proxy.exchanges}) <= 5
    proxy.handler = lambda exchange: dataclasses.replace(proxy.forward(exchange), close=True)
    for _ in range(3):
        claim()


def follow_events(client, started, players):
    """Reads on until each player's event has come. Delivery is at least once, so some may come twice."""
    missing = {player.id for player in players}
    while True:
        read = value_of(started)
        missing -= {event["player"] for event in read["events"]}
        if not missing:
            return
        started = client.start("events", hunt="outage", cursor=read["next_cursor"], count=len(missing))


def test_a_killed_node_loses_no_claim_and_no_event(driver, cluster):
    """It comes last, because the node stays down."""
    for _ in range(2):
        cluster.add()
    nodes = cluster.wait_replicated()
    wait_until("a cluster that survives a failure", lambda: all(
        administer(node, "GET", "/v1/cluster")["health"]["survives"] == 1 for node in nodes))
    publish(nodes, {"outage": {"hunt": "outage", "plane": "flat", "treasures": [GATE]}})
    victim, survivor = nodes[0], nodes[1]
    client, reader = (driver.client([node.url for node in nodes], BACKEND) for _ in range(2))
    first, *finders = new_players(31)

    def find(players):
        expect(client.call("claim", hunt="outage", claims=[player.hit() for player in players]),
               [{"outcome": "found"}] * len(players))

    find([first])
    cursor = reader.call("events", hunt="outage", count=1)["next_cursor"]
    reading = reader.start("events", hunt="outage", cursor=cursor, count=len(finders))
    find(finders[:10])

    players, served = [player.id for player in new_players(30)], metric(victim, "cairn_http_requests_total")
    load = client.start("load", hunt="pile", players=players, first_seq=1, claim={"x": 0, "y": 0}, seconds=2)
    wait_until("claims under load", lambda: int(page_of(survivor, "pile", players[-1])["score"]) >= 3 or load.done())
    assert metric(victim, "cairn_http_requests_total") > served + 1, "the client does not use its first node"
    victim.kill()
    find(finders[10:20])
    report = value_of(load)
    find(finders[20:])

    counts = [int(seq) for seq in report["last_seqs"]]
    found = sum(min(count, PILE_SIZE) for count in counts)
    assert {"already": 0, **report["outcomes"]} == {"found": found, "already": sum(counts) - found}, report
    for player, count in zip(players, counts, strict=True):
        expect(page_of(survivor, "pile", player), {"last_seq": str(count), "score": str(min(count, PILE_SIZE))})
    follow_events(reader, reading, finders)
