"""Codes and names from any keyboard, on a real node: imported, uploaded, joined with and claimed."""

import json
import time
import uuid

from harness import Node, insist, run, wait_until
from harness.cases import fixture, main

PARK = """
hunt: park
plane: flat
join: { code: Kíwí-Gärten 2026 }
treasures:
  - { id: kiwi, code: ＫＩＷＩ２０２６, points: 1 }
  - { id: street, code: Straße, points: 1 }
  - { id: gate, code: ANNAS TOR, points: 1 }
"""
TYPED = {
    "kiwi": ["KİWİ2026", "kıwı2026", "ＫＩＷＩ２０２６", "KIWI۲۰۲۶", "KIWI٢٠٢٦", "KIWI\u30002026\u200b"],
    "street": ["STRASSE", "Straße"],
    "gate": ["Anna’s Tor"],
}
JOIN_CODE = "KİWİGARTEN２０２６"
SCOTLAND = "\U0001f3f4\U000e0067\U000e0062\U000e0073\U000e0063\U000e0074\U000e007f"


def request(node, method, target, body=None, kind="application/json"):
    """Retries while the node is not ready."""
    answer = insist(node, method, target, body, headers=[("Content-Type", kind)] if body else [])
    return answer.status, answer.value


def join(node, code=JOIN_CODE, name="Jo"):
    members = {"key": uuid.uuid4().hex, "code": code, "name": name}
    return request(node, "POST", "/v1/hunts/park/join", json.dumps(members).encode())


def new_claim(code):
    return {"player": str(uuid.uuid4()), "seq": 1, "time_ms": int(time.time() * 1000), "code": code}


def claim(node, one):
    status, value = request(node, "POST", "/v1/hunts/park/claims", json.dumps({"claims": [one]}).encode())
    return value["results"][0] if status == 200 else value


def test_codes_are_stored_folded(node):
    hunt = request(node, "GET", "/v1/hunts/park")[1]
    assert [one["code"] for one in hunt["treasures"]] == ["KIWI2026", "STRASSE", "ANNASTOR"], hunt
    assert hunt["join"]["code"] == "KIWIGARTEN2026", hunt


def test_every_spelling_finds_its_treasure(node):
    for treasure, codes in TYPED.items():
        for code in codes:
            result = claim(node, new_claim(code))
            assert (result.get("outcome"), result.get("treasure")) == ("found", treasure), (code, result)


def test_a_retry_in_another_spelling_is_the_same_claim(node):
    one = new_claim("")
    for code in ["KIWI2026", *TYPED["kiwi"]]:
        assert claim(node, {**one, "code": code})["outcome"] == "found", code
    assert claim(node, {**one, "code": "KİWİ2027"})["outcome"] == "conflict"


def test_an_impossible_code_is_explained(node):
    why = "must have only letters A-Z and digits, not 'К' (U+041A)"
    problem = claim(node, new_claim("КИВИ"))
    assert (problem["status"], problem["field"], problem["detail"]) == (422, "claims[0].code", why), problem
    for code, detail in (("КИВИ", "wrong join code: it " + why), ("KIWI", "wrong join code")):
        status, problem = join(node, code)
        assert (status, problem["code"], problem["detail"]) == (403, "wrong_code", detail), problem


def test_names_are_cleaned_or_rejected_with_a_reason(node):
    status, joined = join(node, name="\u202aJo \U0001fae9" + SCOTLAND + "\u202c")
    assert (status, joined["name"]) == (200, "Jo \U0001fae9" + SCOTLAND), joined
    target = "/v1/hunts/park/players/%s/name" % joined["player"]
    for name, why in (("a" * 41, "too_long"), ("a" * 700, "too_long"), ("\u2800", "nothing_visible"),
                      ("\u200b", "nothing_visible"), ("Jo\u202e", "forbidden_character")):
        for status, problem in join(node, name=name), request(node, "PUT", target, json.dumps({"name": name}).encode()):
            assert (status, problem["code"], problem["why"]) == (422, "invalid_name", why), problem


def test_imported_codes_are_folded():
    table = "name,lat,lon,code\nGate,52.5,13.4,Anna’s Tor\nKiwi,52.6,13.4,КИВИ\n"
    done = run("cairnctl", "hunts", "import", "-", stdin=table)
    assert 'code: "ANNASTOR"' in done.stdout, done
    assert "the code 'КИВИ' must have only letters A-Z and digits, not 'К' (U+041A)" in done.stderr, done


@fixture
def node(stack):
    node = stack.enter_context(Node())
    assert request(node, "PUT", "/v1/hunts/park", PARK.encode(), "application/yaml")[0] == 200
    wait_until("the hunt", lambda: claim(node, new_claim("STRASSE")).get("outcome") == "found")
    return node


if __name__ == "__main__":
    main()
