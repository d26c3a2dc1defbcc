"""Treasures that are found by a code."""

import json
import uuid

from integration.contract.asking import PROTOBUF, YAML, expect, now_ms, player

QUIZ = """
hunt: quiz
plane: flat
rate: { claims: 100, per_ms: 1000 }
treasures:
  - { id: card, code: K7QX-M2PL-RA, points: 10 }
  - { id: wall, code: w8qx m2pl ra, at: { x: 0, y: 0 }, radius: 10, points: 100, shown: true }
"""


def coded(number, seq, code, **place):
    return {"player": player(number), "seq": seq, "code": code, "time_ms": now_ms(), **place}


def codes_are_brought(contract):
    contract.put(QUIZ)
    play = lambda *about, **place: contract.outcome("quiz", coded(*about, **place))
    expect(play(1, 1, "k7qx m2pl ra"), "found")
    expect(play(1, 1, "K7QX M2PL RB"), "conflict")
    expect(play(1, 2, "K7QXM2PLRB"), "nothing")
    expect(play(1, 3, "W8QXM2PLRA"), "nothing")
    expect(play(1, 4, "W8QXM2PLRA", x=20, y=0), "nothing")
    expect(play(1, 5, "W8QXM2PLRA", x=0, y=0), "found")
    page = contract.get("/v1/hunts/quiz/players/" + player(2)).value
    expect([one["by_code"] for one in page["open"]], [True, True])
    assert "M2PL" not in json.dumps(page), page
    expect([one["code"] for one in contract.get("/v1/hunts/quiz").value["treasures"]],
           ["K7QXM2PLRA", "W8QXM2PLRA"])
    dry_run = contract.ask("PUT", "/v1/hunts/cards?dry_run=true", 200, [YAML],
                           b"hunt: cards\nplane: geo\ntreasures: [{ id: a, code: HAFEN, points: 1 }]\n")
    expect([one["field"] for one in dry_run.value["notes"]], ["rate", "treasures[0].code"])


def protobuf_has_them_too(contract):
    """A place at 0, 0 is one only where `placed` says so."""
    request = contract.messages.HuntRequest(hunt="quiz")
    for seq, placed in ((1, False), (2, True)):
        request.claims.add(player=uuid.UUID(player(3)).bytes, seq=seq, code="Ｗ８ＱＸ M2PL RA",
                           placed=placed, time_ms=now_ms())
    answer = contract.ask("POST", "/hunt", 200, [PROTOBUF], request.SerializeToString())
    expect([one["outcome"] for one in answer.value["results"]], ["nothing", "found"])
