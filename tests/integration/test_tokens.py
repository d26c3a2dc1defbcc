"""Short and wrong admin and back-end tokens, at real nodes."""

import re
import time
from collections import Counter
from contextlib import ExitStack

from harness import Answer, Node, cairnctl, metric, run, send, wait_until
from harness.cases import main

LONG, OTHER_LONG = "0123456789abcdef", "fedcba9876543210"
SHORT = LONG[:-1]
BURST = 100
WARNING = "a token is short enough to be guessed"
PROXIED = {"http.trusted_proxies": ["127.0.0.1"]}
SCHOOL, HOME = "198.51.100.7", "198.51.100.8"
ADMIN_ONLY, PUBLIC = "/v1/backup", "/v1/hunts"


def check(code: int, **variables: str) -> str:
    environment = {"CAIRN_" + name: value for name, value in {"NODE_NAME": "n1", "NODE_DATA": "d", **variables}.items()}
    return run("cairnd", "--check", code=code, environment=environment).stderr


def get(node: Node, target: str, token: str, client: str = SCHOOL) -> Answer:
    return send(node, "GET", target, [("Authorization", "Bearer " + token), ("X-Forwarded-For", client)])


def count_statuses(node: Node, target: str, token: str) -> Counter[int]:
    return Counter(get(node, target, f"{token}{number}").status for number in range(2 * BURST))


def verdict(node: Node) -> str:
    return str(node.get("/v1/cluster")[1]["health"]["text"])


def test_check_names_a_short_token() -> None:
    assert WARNING not in check(0, ADMIN_TOKEN=LONG, BACKEND_TOKEN=OTHER_LONG)
    for name in ("ADMIN_TOKEN", "BACKEND_TOKEN"):
        said = check(0, **{"ADMIN_TOKEN": LONG, "BACKEND_TOKEN": OTHER_LONG, name: "x" + LONG + "," + SHORT})
        assert re.findall(WARNING + r".* source=(\S+)", said) == ["CAIRN_" + name] and SHORT not in said, said


def test_an_exposed_node_refuses_a_variable_with_a_short_piece() -> None:
    for exposure in ({"HTTP_LISTEN": "0.0.0.0:0"}, {"HTTP_TRUSTED_PROXIES": "127.0.0.1"}):
        for name in ("ADMIN_TOKEN", "BACKEND_TOKEN"):
            said = check(78, **exposure, **{name: "Sommerfest2027, 1234567"})
            assert f"CAIRN_{name}: commas separate tokens" in said and "openssl rand" in said, said
            assert "Sommerfest" not in said and "1234567" not in said, said
        for accepted in ("Sommerfest2027,12345678", "1234", LONG + "\nalso-accept: 1234"):
            assert WARNING in check(0, **exposure, ADMIN_TOKEN=accepted)
    assert WARNING in check(0, ADMIN_TOKEN="Sommerfest2027,1")


def test_a_short_token_works_and_degrades_an_exposed_node_until_it_is_replaced(stack: ExitStack) -> None:
    local = stack.enter_context(Node(token=SHORT))
    assert WARNING in local.whole_log() and verdict(local).startswith("Healthy"), (local.whole_log(), verdict(local))
    node = stack.enter_context(Node(token=SHORT, backend=OTHER_LONG, config=PROXIED))
    assert get(node, ADMIN_ONLY, SHORT).status == 200
    status = cairnctl(node, "status").stdout
    assert "health   Degraded: a token is too short" in status, status
    assert metric(node, 'cairn_warning{cause="short_token"}') == 1
    node.write_secret("token", LONG)
    wait_until("a healthy verdict", lambda: verdict(node).startswith("Healthy"))
    backend = node.write_secret("backend", f"{OTHER_LONG}\nalso-accept: {SHORT}")
    wait_until("the warning", lambda: "too short" in verdict(node) and "source=" + backend in node.whole_log())


def assert_limits_wrong_tokens(node: Node) -> None:
    began = time.monotonic()
    statuses = count_statuses(node, ADMIN_ONLY, "guess")
    took_s = time.monotonic() - began
    assert set(statuses) == {401, 429} and BURST <= statuses[401] <= BURST + took_s + 1, (statuses, took_s)
    assert metric(node, "cairn_http_wrong_token_total") == 2 * BURST
    assert metric(node, 'cairn_http_throttled_total{reason="token"}') == statuses[429]
    log = node.whole_log()
    assert "guess" not in log.replace("guessed", ""), log
    for message in (f"a request has a wrong token path={ADMIN_ONLY}", "throttling a client reason=token"):
        assert 1 <= log.count(f"{message} client={SCHOOL} ") <= 1 + took_s / 10, log

    answer = next(one for _ in range(BURST) if (one := get(node, ADMIN_ONLY, "guess")).status == 429)
    assert (answer.header("Connection"), answer.header("Retry-After")) == ("close", "1"), answer.headers
    assert get(node, ADMIN_ONLY, SHORT).status == 200
    assert get(node, ADMIN_ONLY, OTHER_LONG).status == 403
    assert {get(node, ADMIN_ONLY, "guess", HOME).status for _ in range(5)} == {401}
    assert 429 in count_statuses(node, PUBLIC, "guess"), "a public route can confirm a guess of a short token"
    wait_until("the budget to refill", lambda: get(node, ADMIN_ONLY, "guess").status == 401)


def test_wrong_tokens_are_logged_and_limited_for_each_address() -> None:
    for threads in (0, 3):
        with Node(token=SHORT, backend=OTHER_LONG, config=PROXIED, threads=threads) as node:
            assert_limits_wrong_tokens(node)


def test_outdated_tokens_of_players_and_organisers_are_not_limited() -> None:
    with Node(token=SHORT, config=PROXIED) as node:
        assert count_statuses(node, ADMIN_ONLY, "p1.") == {403: 2 * BURST}
        assert count_statuses(node, ADMIN_ONLY, "o1.") == {401: 2 * BURST}
        assert metric(node, "cairn_http_wrong_token_total") == 0
        assert get(node, ADMIN_ONLY, "guess").status == 401


def test_a_back_end_may_send_its_token_before_the_node_has_it() -> None:
    with Node(token=LONG) as node:
        assert count_statuses(node, PUBLIC, OTHER_LONG) == {200: 2 * BURST}
        headers = [("Authorization", "Bearer " + OTHER_LONG), ("Content-Type", "application/json")]
        statuses = {send(node, "POST", "/hunt", headers, b"{}").status for _ in range(2 * BURST)}
        assert not statuses & {401, 429}, statuses


if __name__ == "__main__":
    main()
