"""Conformance cases: every operation returns the right values."""

import base64
import contextlib
import dataclasses
import re
import secrets
import uuid
from urllib.parse import parse_qs, urlsplit

from clients.driver import value_of
from clients.fixtures import VARIANT, expect, problem
from clients.hunts import ADMIN, BACKEND, GATE, Player, administer, link, new_players, now_ms, page_of, publish
from clients.project import run_step
from clients.proxy import json_response
from harness import SOURCE, Failure, insist, request, wait_until
from harness.cases import only_if
from harness.photos import jpeg, photo_id

NAME = "Zoë \"🦊\" O'Neil \\ <b>"


def read(client, proxy, op, **args):
    """The client's value, which must have every member that the node sent."""
    value = client.call(op, **args)
    expect(value, proxy.exchanges[-1].response.value)
    return value


def eventually(check):
    """For what changes only when an epoch ends, and not on all nodes at once."""
    def passes():
        with contextlib.suppress(AssertionError):
            check()
            return True

    try:
        wait_until("a later epoch", passes)
    except Failure:
        check()


def last_query(proxy):
    return parse_qs(urlsplit(proxy.exchanges[-1].target).query)


def attempts(*positions):
    return [{**position, "time_ms": now_ms()} for position in positions]


def outcomes(results):
    return [result["outcome"] for result in results]


@only_if(VARIANT in ("node", "sync", "dotnet"))
def test_the_readme_examples_find_the_gate(project, node, proxy):
    environment = {**project.env, "CAIRN_NODE": f"{node.url}, {proxy.url}", "CAIRN_TOKEN": BACKEND}
    assert project.examples
    for example in project.examples:
        publish([node], {"harbour": (SOURCE / "configs/hunts/harbour.yaml").read_bytes()})
        output = run_step(example, project.folder, environment)
        assert re.search(r"\bfound\b", output, re.IGNORECASE), (example, output)
        assert administer(node, "GET", "/v1/hunts/harbour/treasures/gate/finders")["finders"]
        administer(node, "DELETE", "/v1/hunts/harbour")
        wait_until("the deletion", lambda: node.get("/v1/hunts/harbour/info")[0] == 404)


def test_claims_have_their_results_and_receipts(driver, proxy):
    client, player = driver.client([proxy.url], BACKEND), Player()
    hit = player.hit()
    result = client.call("claim", hunt="park", claim=hit)
    expect(result, {"player": player.id, "seq": "2", "outcome": "found", "treasure": "gate", "points": 10,
                    "score": "10", "replayed": False})
    expect([result], proxy.exchanges[-1].response.value["results"])
    results = client.call("claim", hunt="park", claims=[player.miss(), player.hit(), hit, {**hit, "x": 1}])
    expect(results, [{"outcome": "nothing"}, {"outcome": "already"}, {"outcome": "found", "replayed": True},
                     {"outcome": "conflict", "last_seq": "4"}])
    expect(results, proxy.exchanges[-1].response.value["results"])
    expect(read(client, proxy, "receipt", hunt="park", player=player.id, seq=2),
           {"outcome": "found", "hlc": result["hlc"]})
    expect(client.error("receipt", hunt="park", player=player.id, seq=9), problem(404, "not_judged"))
    assert client.call("claim", hunt="park", claims=[]) == []


def test_codes_answers_tips_and_skips_reach_the_page(driver, proxy):
    client, player = driver.client([proxy.url], BACKEND), Player()

    def claim(**members):
        return client.call("claim", hunt="park", claim=player.action(**members))

    expect(claim(code="k7qx m2pl"), {"outcome": "found", "treasure": "cellar", "points": 20})
    expect(claim(treasure="zoo", answer='la "girafe" \\'), {"outcome": "nothing"})
    expect(claim(treasure="zoo", tip=1), {"outcome": "revealed"})
    page = read(client, proxy, "player", hunt="park", player=player.id, consistent=True)
    assert last_query(proxy) == {"consistent": ["true"]}
    expect({one["id"]: one for one in page["open"]}, {
        "gate": {"title": "The gate", "x": 0, "y": 0}, "maze": {"choices": ["Left", "Right"], "skip": True},
        "zoo": {"points": 26, "tips": [{"cost": 4, "text": "Il a une trompe 🐘"}]}})
    expect(claim(treasure="zoo", answer="ÉLÉPHANT !"), {"outcome": "found", "points": 26})
    expect(claim(treasure="maze", skip=True), {"outcome": "found", "how": "skipped", "points": 0})
    expect(read(client, proxy, "player", hunt="park", player=player.id, consistent=True),
           {"score": "46", "last_seq": "6", "how": {"maze": "skipped"}, "after": {"zoo": "Bravo !"}, "remaining": 41})


def test_a_position_keeps_its_precision(driver, proxy):
    client, player = driver.client([proxy.url], BACKEND), Player()
    claims = [player.action(lat=-33.85676, lon=151.2152967), player.action(lat=-33.8567844, lon=151.2152967)]
    expect(client.call("claim", hunt="city", claims=claims), [{"outcome": "nothing"}, {"treasure": "fountain"}])
    assert proxy.exchanges[-1].actions == claims


def test_a_seq_may_exceed_31_bits(driver, proxy):
    client, player, seq = driver.client([proxy.url], BACKEND), Player(), 2**31 + 5
    expect(client.call("claim", hunt="park", claim={**player.hit(), "seq": seq}), {"outcome": "found", "seq": str(seq)})
    expect(read(client, proxy, "receipt", hunt="park", player=player.id, seq=seq), {"seq": str(seq)})
    expect(client.call("player", hunt="park", player=player.id, consistent=True), {"last_seq": str(seq)})


def test_a_reaction_reaches_its_recipient(driver, proxy):
    client, (sender, recipient) = driver.client([proxy.url], BACKEND), new_players(2)
    client.call("claim", hunt="park", claim=recipient.hit())
    expect(client.call("react", hunt="park", reaction=sender.reaction(recipient)), {"outcome": "reacted", "seq": "2"})
    expect(client.call("react", hunt="park", reaction=sender.reaction(sender)), {"outcome": "invalid"})
    eventually(lambda: expect(read(client, proxy, "player", hunt="park", player=recipient.id),
                              {"reactions": {"🔥": 1}}))


def test_one_player_wins_a_prize_and_another_loses_it(driver, proxy):
    client, players = driver.client([proxy.url], BACKEND), new_players(5)
    # Two players of one range share a log entry, so no settlement can come between their claims.
    ranges = [one["range"] for one in client.call("claim", hunt="prize", claims=[player.miss() for player in players])]
    winner, loser, *_ = (player for player, own in zip(players, ranges) if own == max(ranges, key=ranges.count))
    expect(client.call("claim", hunt="prize", claims=[winner.hit(), loser.hit()]), [{"outcome": "pending"}] * 2)

    def still_pending(_):
        return json_response({"player": winner.id, "seq": "3", "outcome": "pending", "state": "pending", "points": 10,
                              "replayed": False})

    def wait(player, timeout_ms=60_000):
        return client.call("wait_for_prize", hunt="prize", player=player.id, seq=3, timeout_ms=timeout_ms)

    proxy.script = [still_pending]
    expect(wait(winner), {"outcome": "won", "state": "final", "score": "10"})
    expect(wait(loser), {"outcome": "lost", "state": "final", "score": "0"})
    awards = [{"treasure": "gate", "supply": 1, "winners": [{"place": 1, "player": winner.id}]}]
    eventually(lambda: expect(read(client, proxy, "awards", hunt="prize"), {"awards": awards}))
    proxy.handler = still_pending
    expect(wait(winner, timeout_ms=50), {"outcome": "pending"})


def test_boards_have_pages_and_neighbours(driver, proxy):
    client, players = driver.client([proxy.url], BACKEND), new_players(5)
    client.call("set_name", hunt="board", player=players[0].id, name=NAME)
    client.call("claim", hunt="board", claims=[player.action(**link(at)) for place, player in enumerate(players)
                                               for at in range(5 - place)])
    ranking = [{"rank": place + 1, "player": player.id, "score": str(5 - place)}
               for place, player in enumerate(players)]
    ranking[0]["name"] = NAME
    middle = {"hunt": "board", "player": players[2].id}

    def check_pages():
        first = read(client, proxy, "leaderboard", hunt="board", limit=3)
        expect(first, {"state": "complete", "players": 5, "entries": ranking[:3]})
        # An error, if the epoch has expired meanwhile.
        expect(client.start("leaderboard", hunt="board", cursor=first["next_cursor"]).result(),
               {"value": {"epoch": first["epoch"], "entries": ranking[3:]}})
        expect(client.start("leaderboard", hunt="board", epoch=first["epoch"]).result(),
               {"value": {"entries": ranking}})
        assert last_query(proxy) == {"epoch": [first["epoch"]]}

    eventually(check_pages)
    eventually(lambda: expect(read(client, proxy, "around", **middle), {"rank": 3, "players": 5, "entries": ranking}))
    eventually(lambda: expect(read(client, proxy, "player", neighbours=3, **middle),
                              {"neighbours": {"entries": ranking[1:4]}}))


def test_info_describes_the_hunt(driver, proxy):
    client = driver.client([proxy.url])
    expect(read(client, proxy, "info", hunt="park"), {"title": "Le « parc »", "reactions": ["🔥"]})
    expect(read(client, proxy, "info", hunt="slow"), {"rate": {"claims": 1, "per_ms": 100}})
    expect(client.error("info", hunt="nowhere"), problem(404, "unknown_hunt"))


def test_any_other_route_can_be_requested(driver, proxy):
    client, player = driver.client([proxy.url], ADMIN), Player()
    client.call("claim", hunt="park", claim=player.hit())
    path = f"/v1/hunts/park/players/{player.id}"
    read(client, proxy, "request", method="PUT", path=path + "/adjustments/bonus", body={"points": 5})
    expect(read(client, proxy, "request", method="GET", path=path + "?consistent=true"), {"score": "15"})
    client.call("request", method="DELETE", path=path + "/adjustments/bonus")
    expect(page_of(proxy.node, "park", player.id), {"score": "10"})
    client.call("request", method="DELETE", path=path + "/adjustments/bonus", body={})
    assert [one.body for one in proxy.exchanges[-2:]] == [b"", b"{}"], proxy.exchanges[-2:]


def test_an_exchange_has_headers_and_an_etag(driver, proxy):
    client, path = driver.client([proxy.url], ADMIN), "/v1/hunts/edited"

    def put(title, headers):
        text = f"{{hunt: edited, title: {title}, plane: flat, treasures: [{{id: gate, code: K7QX-M2PL, points: 1}}]}}"
        return {"method": "PUT", "path": path, "body": text, "headers": {"content-type": "application/yaml", **headers}}

    expect(client.call("exchange", **put("Été", {})), {"status": 200, "body": {"version": 1}})
    assert proxy.exchanges[-1].headers.get_all("Content-Type") == ["application/yaml"], proxy.exchanges[-1].headers
    wait_until("the hunt", lambda: request(proxy.node, "GET", path + "/info").value.get("title") == "Été")
    hunt = client.call("exchange", method="GET", path=path, headers={})
    expect(hunt, {"status": 200, "etag": proxy.exchanges[-1].response.headers["ETag"]})
    expect(client.error("exchange", **put("Hiver", {"If-Match": '"0"'})), {"kind": "problem", "status": 412})
    expect(client.error("exchange", **put("Hiver", {"If-Match": "a\r\nb"})), {"kind": "argument"})

    def check_unchanged_page():
        board = {"method": "GET", "path": "/v1/hunts/board/leaderboard"}
        etag = client.call("exchange", headers={}, **board)["etag"]
        expect(client.call("exchange", headers={"If-None-Match": etag}, **board), {"status": 304, "etag": etag})

    eventually(check_unchanged_page)
    assert "cairn_http_requests_total" in client.call("request", method="GET", path="/metrics")


def test_a_player_joins_once_and_chooses_a_name(driver, proxy):
    anyone, key = driver.client([proxy.url]), secrets.token_urlsafe(16)
    expect(anyone.error("join", hunt="club", key=key, code="WRONG"), problem(403, "wrong_code"))
    proxy.script = [proxy.lose]
    joined = read(anyone, proxy, "join", hunt="club", key=key, code="hafen", name=NAME)
    assert proxy.exchanges[-1].body == proxy.exchanges[1].body
    expect(joined, {"name": NAME, "last_seq": "0"})
    own, player = driver.client([proxy.url], joined["token"]), Player(joined["player"])
    expect(own.call("claim", hunt="club", claim=player.hit()), {"outcome": "found"})
    expect(anyone.call("join", hunt="club", key=key, code="hafen"), {**joined, "last_seq": "2"})
    expect(read(own, proxy, "set_name", hunt="club", player=player.id, name="北極 🐻‍❄️"), {"name": "北極 🐻‍❄️"})
    expect(own.error("set_name", hunt="club", player=player.id, name="x" * 41), problem(422, "invalid_name"))
    expect(page_of(proxy.node, "club", player.id), {"name": "北極 🐻‍❄️", "score": "10"})


def test_a_division_is_sent_only_if_there_is_one(driver, proxy):
    admin = driver.client([proxy.url], ADMIN)
    for op, members in (("join", {"code": "HAFEN"}), ("create_team", {"name": NAME})):
        def register(**more):
            return {"hunt": "race", "key": secrets.token_urlsafe(16), **members, **more}

        for none in ({}, {"division": ""}):
            admin.call(op, **register(**none))
            assert b"division" not in proxy.exchanges[-1].body, proxy.exchanges[-1].body
        expect(admin.error(op, **register(division="guests")), problem(422, "unknown_division"))
        joined = admin.call(op, **register(division="senior"))
        expect(read(admin, proxy, "player", hunt="race", player=joined["player"]), {"division": "senior"})
    info = read(admin, proxy, "info", hunt="race")
    expect(info, {"timer": {"has_start": True}, "display": {"divisions": [{"id": "junior"}, {"id": "senior"}]}})


def test_a_device_drops_claims_after_the_finish_or_the_cut_off_and_plays_on_after_a_repair(driver, proxy):
    client, team = new_team(driver, proxy, "race")
    timer = f"/v1/hunts/race/players/{team['player']}/timer"

    def play(*positions):
        done = client.call("device", attempts=attempts(*positions), **team)
        assert done["queue"]["waiting"] == [], done
        return [result.get("why", result["outcome"]) for result in done["results"]]

    expect(play({"code": "GO"}, GATE["at"]), ["found", "found"])
    administer(proxy.node, "PUT", timer, {"start_ms": now_ms() - 7200000})
    expect(play(link(0), link(0)), ["cutoff", "cutoff"])
    expect(read(client, proxy, "player", **team), {"timer": {"cut_off": True}})
    administer(proxy.node, "PUT", timer, {"start_ms": now_ms() - 600000})
    expect(play(link(0), {"code": "HOME"}, link(1)), ["found", "found", "finished"])
    expect(client.call("claim_next", attempt=attempts(link(1))[0], **team), {"outcome": "ended", "why": "finished"})
    page = read(client, proxy, "player", **team)
    expect(page, {"score": "16", "timer_treasures": {"go": "start", "home": "finish"},
                  "decisions": [{"type": "timed"}, {"type": "timed"}]})
    eventually(lambda: expect(read(client, proxy, "leaderboard", hunt="race")["entries"][:1],
                              [{"player": team["player"], "elapsed_ms": page["timer"]["elapsed_ms"]}]))


def new_team(driver, proxy, hunt):
    """Returns a client with the team's token, and the arguments that name the team."""
    team = driver.client([proxy.url], ADMIN).call("create_team", hunt=hunt, key=secrets.token_urlsafe(16), name=NAME)
    assert team["name"] == NAME
    return driver.client([proxy.url], team["token"]), {"hunt": hunt, "player": team["player"]}


def test_a_team_has_two_devices(driver, proxy):
    first, team = new_team(driver, proxy, "club")
    admin = driver.client([proxy.url], ADMIN)
    assert admin.call("player_token", **team) == first.settings["token"]
    proxy.script = [proxy.lose]
    chain = first.start("device", attempts=attempts(*map(link, range(5))), **team)
    gate = driver.client([proxy.url], first.settings["token"]).call("device", attempts=attempts({"x": 0, "y": 0}),
                                                                    **team)
    assert outcomes(value_of(chain)["results"] + gate["results"]) == ["found"] * 6
    assert gate["queue"]["waiting"] == []
    expect(page_of(proxy.node, **team), {"score": "15"})
    assert admin.call("player_token", renew=True, **team) != first.settings["token"]
    expect(first.error("device", attempts=attempts(link(5)), **team), problem(401, "unauthorized"))


def test_an_offline_device_catches_up_with_its_team(driver, proxy):
    online, team = new_team(driver, proxy, "club")
    proxy.handler = lambda _: None
    offline = driver.client([proxy.url], patience_ms=50).call("device", attempts=attempts(link(0), link(1)), **team)
    assert offline["results"] == [] and len(offline["queue"]["waiting"]) == 2
    # The team-mate fills the window of 16, so the stored seq is stale. The result may lack `last_seq`.
    proxy.handler = proxy.changing(lambda reply: [result.pop("last_seq", None) for result in reply.get("results", [])])
    mate = Player(team["player"])
    online.call("claim", hunt="club", claims=[{**mate.miss(), "seq": 2**31 + at} for at in range(16)])
    done = online.call("device", queue=offline["queue"], attempts=attempts(link(2)), **team)
    assert outcomes(done["results"]) == ["found"] * 3 and done["queue"]["last_seq"] > 2**31 + 15
    expect(page_of(proxy.node, **team), {"score": "3"})


def test_a_device_waits_for_the_rate_limit(driver, proxy):
    client, team = new_team(driver, proxy, "slow")
    assert outcomes(client.call("device", attempts=attempts(*map(link, range(3))), **team)["results"]) == ["found"] * 3


def test_a_device_removes_only_an_invalid_claim(driver, proxy):
    client, valid = driver.client([proxy.url], BACKEND), attempts(link(0), link(1))
    for hunt, player in (("Park", Player().id), ("park", "nobody")):
        expect(client.call("failing_device", hunt=hunt, player=player, attempts=valid, disk_full=False),
               {"failures": 2, "queue": {"waiting": valid}})
    waiting = attempts({"treasure": "zoo", "answer": "?!"}, link(0))
    expect(client.call("failing_device", hunt="park", player=Player().id, attempts=waiting, disk_full=False),
           {"failures": 1, "queue": {"waiting": []}})


def test_a_device_sends_no_number_that_it_could_not_store(driver, proxy):
    waiting = attempts(link(0), link(1))
    expect(driver.client([proxy.url], BACKEND).call("failing_device", hunt="park", player=Player().id, attempts=waiting,
                                                    disk_full=True), {"failures": 2, "queue": {"waiting": waiting}})
    assert not proxy.exchanges, proxy.exchanges


def upload_of(photo, thumbnail):
    return {"hunt": "safari", "treasure": "shadow", "photo": base64.b64encode(photo).decode(),
            "thumbnail": base64.b64encode(thumbnail).decode()}


def test_an_upload_fails_over_and_its_ticket_finds_the_treasure(driver, proxy, node):
    own, team = new_team(driver, proxy, "safari")
    expect(read(own, proxy, "player", consistent=True, **team)["open"][1],
           {"id": "shadow", "photo": {"tries_left": 3, "rejected": False}})
    photo, thumbnail = jpeg(400 << 10), jpeg(0xffff)
    expect(own.error("upload_photo", **upload_of(photo, jpeg(0x10000))), {"kind": "argument"})
    expect(own.error("upload_photo", **upload_of(b"GIF89a", jpeg(0x1234))), problem(422, "invalid_photo"))
    assert proxy.exchanges[-1].body[-2:] == b"\x12\x34", proxy.exchanges[-1].body[-2:]

    proxy.handler = proxy.lose
    client = driver.client([proxy.url, node.url], own.settings["token"])
    ticket = client.call("upload_photo", **upload_of(photo, thumbnail))
    claim = Player(team["player"]).action(treasure="shadow", photo=ticket)
    expect(client.call("claim", hunt="safari", claim=claim), {"outcome": "found", "points": 20})
    for query, sent in (("", photo), ("?thumbnail=true", thumbnail)):
        target = f"/v1/hunts/safari/photos/{photo_id(ticket)}{query}"
        assert insist(node, "GET", target, token=ADMIN, status=200).body == sent, target


def test_a_device_says_which_photo_to_upload_again(driver, proxy):
    def three_minutes_later(exchange):
        return json_response({"results": [{"player": team["player"], "seq": str(exchange.actions[0]["seq"]),
                                           "outcome": "expired", "why": "upload"}]})

    def photo_attempt():
        return {"treasure": "shadow", "photo": client.call("upload_photo", **upload)}

    (client, team), upload = new_team(driver, proxy, "safari"), upload_of(jpeg(), jpeg())
    waiting = attempts(photo_attempt(), GATE["at"])
    proxy.script = [three_minutes_later]
    first = client.call("device", attempts=waiting, **team)
    expect(first["results"], [{"outcome": "expired", "why": "upload", "treasure": "shadow"}, {"treasure": "gate"}])
    again = client.call("device", queue=first["queue"], attempts=attempts(photo_attempt()), **team)
    expect(again, {"results": [{"outcome": "found", "score": "30"}], "queue": {"waiting": []}})


def test_events_continue_from_a_cursor(driver, proxy):
    client, players = driver.client([proxy.url], ADMIN), new_players(120)
    client.call("claim", hunt="feed", claims=[player.hit() for player in players[1:]])
    first = client.call("events", hunt="feed", count=119)
    assert sorted(event["player"] for event in first["events"]) == sorted(player.id for player in players[1:])
    expect(first["events"][-1], proxy.exchanges[-1].response.value["events"][-1])
    later = client.start("events", hunt="feed", cursor=first["next_cursor"], count=1)
    driver.client([proxy.node.url], BACKEND).call("claim", hunt="feed", claim=players[0].hit())
    expect(value_of(later)["events"], [{"type": "found", "player": players[0].id, "treasure": "gate", "points": 10}])
    administer(proxy.node, "PUT", f"/v1/hunts/feed/players/{players[0].id}/adjustments/foul", {"points": -3})
    expect(client.call("events", hunt="feed", types=["banned", "adjusted"], count=1)["events"],
           [{"type": "adjusted", "key": "foul", "points": -3}])


def test_a_quiet_feed_reports_progress_only_on_request(driver, proxy):
    def without_the_long_wait(exchange):
        return proxy.forward(dataclasses.replace(exchange, target=exchange.target.replace("_ms=3000", "_ms=50")))

    client, proxy.handler = driver.client([proxy.url], BACKEND), without_the_long_wait
    start = client.call("progress", hunt="quiet", cursor="latest", epoch=0)
    expect(start, {"events": [], "state": {"play": "open"}})
    epoch = int(client.call("claim", hunt="quiet", claim=Player().hit())["epoch"])
    found = client.call("progress", hunt="quiet", cursor=start["next_cursor"], epoch=epoch)
    administer(proxy.node, "PUT", "/v1/hunts/quiet/pause", {})
    wait_until("the pause", lambda: proxy.node.get("/v1/hunts/quiet/info")[1]["play"] == "paused")
    last = client.call("progress", hunt="quiet", cursor=found["next_cursor"], epoch=epoch + 3)
    expect(last, {"events": [], "state": {"play": "paused"}})
    proxy.script = [lambda _: json_response(last), lambda _: json_response({**last, "events": [{"id": "a"}]})]
    expect(client.call("events", hunt="quiet", count=0), {"events": [{"id": "a"}]})


def test_a_cursor_of_another_cluster_is_gone(driver, proxy):
    proxy.script = [proxy.cut]
    error = driver.client([proxy.url], BACKEND).error("events", hunt="feed", cursor="00000000000000aa.1", count=1)
    direct = request(proxy.node, "GET", proxy.exchanges[0].target, token=BACKEND).value
    expect(error, problem(410, "cursor_gone"))
    assert direct["detail"] in error["message"], error


def test_player_ids_are_uuids_of_version_5(driver):
    client = driver.client(["http://127.0.0.1"])  # never contacted
    guide = (SOURCE / "docs/back-ends.md").read_text(encoding="utf-8")
    namespace, name, documented = re.search(r'(?s)uuid\.UUID\("(.*?)"\).*?NAMESPACE, "(.*?)"\)\) +# (\S+)',
                                            guide).groups()
    assert client.call("player_id", namespace=namespace.upper(), name=name) == documented
    # The lengths cross SHA-1's padding and block boundaries.
    text = bytes(range(65)).hex()
    for name in (NAME, "北極é🦊" * 20, *(text[:length] for length in range(131))):
        assert client.call("player_id", namespace=namespace, name=name) == str(uuid.uuid5(uuid.UUID(namespace), name))
    expect(client.error("player_id", namespace="steam", name=name), {"kind": "argument"})


def test_unknown_members_and_outcomes_are_no_error(driver, proxy):
    def from_a_later_release(reply):
        for value in (reply, *reply.get("results", [])):
            value["novelty"] = {"nested": [1, None, 2.5e30, "\u2028"]}
        for result in reply.get("results", []):
            result["outcome"] = "teleported"

    client, player = driver.client([proxy.url], BACKEND), Player()
    proxy.handler = proxy.changing(from_a_later_release)
    expect(client.call("claim", hunt="park", claim=player.hit()), {"outcome": "teleported", "points": 10})
    expect(client.call("player", hunt="park", player=player.id, consistent=True), {"score": "10"})
