"""Typed codes and the search for a voucher at a real node: spellings, and each limit. test_access.py has the rights."""

import ctypes
import itertools
import json
import time
import uuid
from collections import Counter
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from contextlib import ExitStack

from harness import Node, head_of, metric, receive, wait_until
from harness.cases import main, unshared_fixture
from integration.access import ADMIN, Hunt, ask, enter

PLAYERS_MAX = 1000
SEARCH_MARGIN = 64
PAUSE_S = 0.2
WRONG_BURST = 300
DELAYED_PER_S = 250
GENERATED = "CDFG-HJKM-3467"
UNLIMITED = {"code": "HAFEN"}


def new_ids(count: int) -> list[str]:
    return [str(uuid.uuid4()) for _ in range(count)]


def test_a_code_is_read_as_people_type_it(node: Node) -> None:
    hunt = Hunt([node], "park").publish(join=UNLIMITED)
    team = next(team for team in map(hunt.add, itertools.repeat("Owls")) if {"0", "1"} <= set(team.code))
    code = team.code
    for typed in (code.lower().replace("-", ""), " " + code.replace("-", " \u2013 ") + "\n",
                  code.replace("0", "O").replace("1", "I"), code.replace("0", "o").replace("1", "l")):
        assert enter(node, typed) == {"hunt": "park", "token": team.token}, typed
    for typed in ("", code[:-1], code + "0", code[:-1] + "U", code[:-1] + "\u0416", 1000 * "A", team.token):
        assert enter(node, typed, 403)["code"] == "wrong_code", typed


def test_only_a_generated_join_code_names_its_hunts(node: Node) -> None:
    for name, code in (("park", GENERATED), ("zoo", GENERATED), ("school", "GOETHESCHULE"), ("short", "CDFG")):
        Hunt([node], name, code).publish()
    assert enter(node, GENERATED.lower().replace("-", " ")) == {"hunts": ["park", "zoo"]}
    for code in ("GOETHESCHULE", "CDFG", GENERATED[:-1] + "9"):
        enter(node, code, 403)
    ask(node, ADMIN, "DELETE", "/v1/hunts/park")
    assert enter(node, GENERATED) == {"hunts": ["zoo"]}


def test_a_code_follows_its_card_at_once(stack: ExitStack) -> None:
    """Lists of players lag by an epoch, which is long enough here to show."""
    node = stack.enter_context(Node(token=ADMIN, epoch_ms=500))
    hunt = Hunt([node], "park").publish()
    old = hunt.add("Owls")
    assert enter(node, old.code)["token"] == old.token
    new, other = hunt.card(old.player, keep=False), hunt.add("Foxes")
    assert enter(node, other.code)["token"] == other.token
    assert enter(node, new.code)["token"] == new.token
    enter(node, old.code, 403)


def test_concurrent_guesses_share_lists_and_cannot_overdraw_the_budget(stack: ExitStack, node: Node) -> None:
    team = Hunt([node], "park", GENERATED).publish().add("Owls")
    began = time.monotonic()
    for _ in range(3):
        enter(node, team.code)
    assert time.monotonic() - began >= 2 * PAUSE_S and metric(node, "cairn_join_wrong_code_total") == 0
    bodies = [json.dumps({"code": f"{team.code[:2]}{number:010}"}).encode() for number in range(WRONG_BURST + 150)]
    bodies += [json.dumps({"code": code}).encode() for code in (team.code, GENERATED)]
    connections = [stack.enter_context(node.connect()) for _ in bodies]
    began = time.monotonic()
    for connection, body in zip(connections, bodies):
        connection.sendall(head_of("POST", "/v1/enter", [("Content-Type", "application/json"),
                                                         ("Content-Length", len(body))]) + body)
    *guesses, _, of_hunt = (receive(connection, "POST").status for connection in connections)
    statuses = Counter(guesses)
    assert set(statuses) == {403, 429} and of_hunt == 200, (statuses, of_hunt)
    assert WRONG_BURST <= statuses[403] <= WRONG_BURST + 1 + time.monotonic() - began, statuses
    assert enter(node, GENERATED) == {"hunts": ["park"]}
    ask(node, team.token, "GET", "/v1/hunts/park/players/" + team.player)


def test_one_player_cannot_lock_out_the_others_at_their_address(node: Node) -> None:
    hunt = Hunt([node], "park").publish(join=UNLIMITED)
    teams = [hunt.add("Owls") for _ in range(30)]
    guess = teams[0].code[:2] + 10 * "0"

    def status(code: str) -> int:
        return ask(node, None, "POST", "/v1/enter", {"code": code}, None).status

    assert {status("x") for _ in range(WRONG_BURST + 20)} == {403}
    assert status(guess) == 403
    with ThreadPoolExecutor(60) as pool:
        wait_until("the limit", lambda: 429 in list(pool.map(status, 60 * [guess])), pause_s=0)
        statuses = list(pool.map(status, [code for team in teams for code in (guess, team.code)]))
    assert statuses[1::2] == 30 * [200] and 429 in statuses[::2], statuses
    assert status("x") == 403


def test_throttled_addresses_take_turns_at_one_rate(stack: ExitStack) -> None:
    """The flood is larger than what passes in the second for which a request may wait."""
    node = stack.enter_context(Node(token=ADMIN, config={"http.trusted_proxies": ["127.0.0.1"]}))
    team = Hunt([node], "park").publish().add("Owls")
    guess, flooder, neighbour = team.code[:2] + 10 * "0", "192.0.2.1", "192.0.2.2"

    def statuses(attempts: list[tuple[str, str]]) -> list[int]:
        with ExitStack() as opened:
            connections = [opened.enter_context(node.connect()) for _ in attempts]
            for connection, (address, code) in zip(connections, attempts):
                body = json.dumps({"code": code}).encode()
                connection.sendall(head_of("POST", "/v1/enter", [
                    ("X-Forwarded-For", address), ("Content-Type", "application/json"),
                    ("Content-Length", len(body))]) + body)
            return [receive(connection, "POST").status for connection in connections]

    for address in (neighbour, flooder):
        wait_until("the limit", lambda: 429 in statuses(80 * [(address, guess)]), pause_s=0)
    before, began = metric(node, "cairn_join_wrong_code_total"), time.monotonic()
    *flood, right = statuses(700 * [(flooder, guess)] + 5 * [(neighbour, guess)] + [(neighbour, team.code)])
    compared, seconds = metric(node, "cairn_join_wrong_code_total") - before, time.monotonic() - began
    assert right == 200 and set(flood) <= {403, 429}, (right, Counter(flood))
    assert flood.count(403) < compared <= DELAYED_PER_S * seconds + 20 + flood.count(403), (compared, seconds)
    assert compared < 700 and metric(node, 'cairn_http_throttled_total{reason="code"}') > 600, compared


def test_every_code_that_is_issued_works(node: Node) -> None:
    """The teams are created faster than the node renews its figures of usage."""
    hunt = Hunt([node], "park").publish(join=UNLIMITED)

    def add(_: int) -> dict[str, str]:
        player = hunt.admin("POST", "/join", {"key": str(uuid.uuid4())})["player"]
        return dict(hunt.admin("PUT", f"/players/{player}/token?keep=true"))

    hunt.win(new_ids(PLAYERS_MAX - 50))
    with ThreadPoolExecutor(8) as pool:
        cards = [card for card in pool.map(add, range(150)) if "code" in card]
    assert 50 - 8 <= len(cards) <= 50, len(cards)
    with ThreadPoolExecutor(len(cards)) as pool:
        tokens = list(pool.map(lambda card: enter(node, card["code"])["token"], cards))
    assert tokens == [card["token"] for card in cards]


def test_the_first_1000_players_have_codes_and_any_winner_is_found(node: Node) -> None:
    hunt = Hunt([node], "park").publish(join=UNLIMITED)
    late = hunt.add("Late")
    hunt.rerun()
    crowd = new_ids(PLAYERS_MAX - 1)
    hunt.win(crowd)
    last = hunt.add("Last")
    hunt.win(new_ids(SEARCH_MARGIN))
    hunt.admin("POST", "/join", {"token": late.token})
    assert enter(node, last.code)["token"] == last.token
    enter(node, late.code, 403)
    assert "code" not in hunt.admin("PUT", f"/players/{late.player}/token?keep=true")
    hunt.admin("PUT", f"/players/{crowd[0]}/ban")
    assert enter(node, late.code)["hunt"] == "park"

    for team in (last, late):
        hunt.win([team.player])
    for place, team in enumerate((last, late), PLAYERS_MAX + SEARCH_MARGIN):
        page = ask(node, hunt.desk(), "GET", f"{hunt.path}/awards?limit=1&voucher={hunt.voucher(team.player)}").value
        winners = [(one["player"], one["place"]) for award in page["awards"] for one in award["winners"]]
        assert winners == [(team.player, place)] and "next_cursor" not in page, page
    page = ask(node, hunt.desk(), "GET", hunt.path + "/awards?voucher=00000000").value
    assert page["awards"] == [] and "next_cursor" not in page, page


def ids_in_first_range(ranges: int) -> Iterator[str]:
    xxh3 = ctypes.CDLL("libxxhash.so.0").XXH3_64bits
    xxh3.restype = ctypes.c_uint64
    for number in itertools.count(1):
        if xxh3(number.to_bytes(16), 16) * ranges >> 64 == 0:
            yield str(uuid.UUID(int=number))


def test_a_team_is_found_among_the_players_of_a_large_hunt(stack: ExitStack) -> None:
    """A query scans 1024 players of each of these ranges, so the list takes several pages."""
    node = stack.enter_context(Node(token=ADMIN, ranges=64, players_max=200000))
    small, large = (Hunt([node], name).publish(join=UNLIMITED) for name in ("small", "large"))
    ids = ids_in_first_range(64)
    for _ in range(18):
        for hunt, count in ((small, 1), (large, 63)):
            hunt.admin("POST", "/claims", {"claims": [{"player": next(ids), "seq": 1, "code": "NONE", "time_ms": 0}
                                                      for _ in range(count)]})
    team = small.add("Owls")
    assert enter(node, team.code)["token"] == team.token
    small.await_board(small.admin("GET", "/leaderboard")["epoch"], 2)
    assert "next_cursor" in small.admin("GET", "/players?limit=1000")


def test_hunts_whose_codes_begin_alike_are_all_searched(stack: ExitStack) -> None:
    """Most clusters of 60 hunts have such a pair."""
    while True:
        node = stack.enter_context(Node(token=ADMIN, ranges=1))
        hunts = [Hunt([node], f"class-{number}") for number in range(60)]
        for hunt in hunts:
            hunt.admin("PUT", "", hunt.file)
        teams = {hunt.name: hunt.add("Owls") for hunt in hunts}
        [(start, count)] = Counter(team.code[:2] for team in teams.values()).most_common(1)
        if count > 1:
            break
    for name, team in teams.items():
        if team.code.startswith(start):
            assert enter(node, team.code) == {"hunt": name, "token": team.token}


@unshared_fixture
def node(stack: ExitStack) -> Node:
    return stack.enter_context(Node(token=ADMIN, players_max=10000))


if __name__ == "__main__":
    main()
