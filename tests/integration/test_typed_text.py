#!/usr/bin/python3
"""Codes and names from any keyboard, on a real node: imported, uploaded, joined with and claimed."""

import json
import os
import subprocess
import sys
import time
import uuid

sys.dont_write_bytecode = True
sys.path.insert(0, os.path.join(os.path.dirname(os.path.abspath(__file__)), "contract"))

from node import Node, send, wait_until  # noqa: E402

CAIRNCTL = os.path.join(os.environ.get("CAIRN_BIN", "build/dev/bin"), "cairnctl")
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
    def attempt():
        answer = send(node, method, target, [("Content-Type", kind)] if body else [], body)
        return answer.status != 503 and (answer.status, answer.body)

    status, body = wait_until(target, attempt)
    return status, json.loads(body) if body.startswith(b"{") else body


def join(node, code=JOIN_CODE, name="Jo"):
    members = {"key": uuid.uuid4().hex, "code": code, "name": name}
    return request(node, "POST", "/v1/hunts/park/join", json.dumps(members).encode())


def new_claim(code):
    return {"player": str(uuid.uuid4()), "seq": 1, "time_ms": int(time.time() * 1000), "code": code}


def claim(node, one):
    status, value = request(node, "POST", "/v1/hunts/park/claims", json.dumps({"claims": [one]}).encode())
    return value["results"][0] if status == 200 else value


def codes_are_stored_folded(node):
    assert request(node, "PUT", "/v1/hunts/park", PARK.encode(), "application/yaml")[0] == 200
    wait_until("the hunt", lambda: claim(node, new_claim("STRASSE")).get("outcome") == "found")
    hunt = request(node, "GET", "/v1/hunts/park")[1]
    assert [one["code"] for one in hunt["treasures"]] == ["KIWI2026", "STRASSE", "ANNASTOR"], hunt
    assert hunt["join"]["code"] == "KIWIGARTEN2026", hunt


def every_spelling_finds_its_treasure(node):
    for treasure, codes in TYPED.items():
        for code in codes:
            result = claim(node, new_claim(code))
            assert (result.get("outcome"), result.get("treasure")) == ("found", treasure), (code, result)


def a_retry_in_another_spelling_is_the_same_claim(node):
    one = new_claim("")
    for code in ["KIWI2026", *TYPED["kiwi"]]:
        assert claim(node, {**one, "code": code})["outcome"] == "found", code
    assert claim(node, {**one, "code": "KİWİ2027"})["outcome"] == "conflict"


def an_impossible_code_is_explained(node):
    why = "must have only letters A-Z and digits, not 'К' (U+041A)"
    problem = claim(node, new_claim("КИВИ"))
    assert (problem["status"], problem["field"], problem["detail"]) == (422, "claims[0].code", why), problem
    for code, detail in (("КИВИ", "wrong join code: it " + why), ("KIWI", "wrong join code")):
        status, problem = join(node, code)
        assert (status, problem["code"], problem["detail"]) == (403, "wrong_code", detail), problem


def names_are_cleaned_or_rejected_with_a_reason(node):
    status, joined = join(node, name="\u202aJo \U0001fae9" + SCOTLAND + "\u202c")
    assert (status, joined["name"]) == (200, "Jo \U0001fae9" + SCOTLAND), joined
    target = "/v1/hunts/park/players/%s/name" % joined["player"]
    for name, why in (("a" * 41, "too_long"), ("a" * 700, "too_long"), ("\u2800", "nothing_visible"),
                      ("\u200b", "nothing_visible"), ("Jo\u202e", "forbidden_character")):
        for status, problem in join(node, name=name), request(node, "PUT", target, json.dumps({"name": name}).encode()):
            assert (status, problem["code"], problem["why"]) == (422, "invalid_name", why), problem


def imported_codes_are_folded():
    table = "name,lat,lon,code\nGate,52.5,13.4,Anna’s Tor\nKiwi,52.6,13.4,КИВИ\n"
    done = subprocess.run([CAIRNCTL, "hunts", "import", "-"], input=table, capture_output=True, encoding="utf-8")
    assert 'code: "ANNASTOR"' in done.stdout, done
    assert "the code 'КИВИ' must have only letters A-Z and digits, not 'К' (U+041A)" in done.stderr, done


def main():
    imported_codes_are_folded()
    with Node() as node:
        codes_are_stored_folded(node)
        every_spelling_finds_its_treasure(node)
        a_retry_in_another_spelling_is_the_same_claim(node)
        an_impossible_code_is_explained(node)
        names_are_cleaned_or_rejected_with_a_reason(node)


if __name__ == "__main__":
    main()
