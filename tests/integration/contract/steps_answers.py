"""Typed answers, titles and display content."""

import json
import uuid

from harness import wait_until
from integration.contract.asking import JSON, PROTOBUF, YAML, expect, now_ms, player

PICTURE = "ab" * 32
ZOO = """
hunt: zoo
plane: geo
language: fr
look: { colour: "#c8102e", logo: %(picture)s, welcome: Bienvenue, farewell: Merci, teams: true, emblems: initials }
map: { picture: %(picture)s, bounds: [{ lat: 45.77, lon: 4.84 }, { lat: 45.79, lon: 4.86 }], tiles: true }
closes_at: 2090-01-01T00:00:00Z
late_ms: 900000
treasures:
  - { id: cage, title: La cage, question: "Qui vit ici ?", picture: %(picture)s, answers: [éléphant], points: 20 }
  - { id: oak, title: Le chêne, at: { lat: 45.78, lon: 4.85 }, radius: 30, shown: true, answers: [gland], points: 10,
      supply: 5, area: { at: { lat: 45.7806, lon: 4.8503 }, radius: 150 } }
""" % {"picture": PICTURE}


def answered(number, seq, **members):
    return {"player": player(number), "seq": seq, "time_ms": now_ms(), **members}


def answers_are_judged(contract):
    contract.put(ZOO)
    expect(contract.outcome("zoo", answered(1, 1, treasure="cage", answer="ÉLÉPHANT !")), "found")
    expect(contract.outcome("zoo", answered(1, 2, treasure="oak", answer=7, lat=45.78, lon=4.85)), "nothing")
    expect(contract.outcome("zoo", answered(1, 3, treasure="oak", answer="Gland", lat=45.78, lon=4.85)), "pending")
    request = contract.messages.HuntRequest(hunt="zoo")
    for seq, treasure, place in ((1, "cage", {}), (2, "oak", {}), (3, "oak", {"x": 48500000, "y": 457800000})):
        request.claims.add(player=uuid.UUID(player(2)).bytes, seq=seq, time_ms=now_ms(), treasure=treasure,
                           answer="Éléphant" if treasure == "cage" else "gland", **place)
    results = contract.ask("POST", "/hunt", 200, [PROTOBUF], request.SerializeToString()).value["results"]
    expect([one["outcome"] for one in results], ["found", "nothing", "pending"])


def bad_answers_are_rejected_by_the_node_and_the_description(contract):
    for status, code, members in ((400, "missing_field", {"answer": "a"}),
                                  (400, "missing_field", {"treasure": "oak", "lat": 1, "lon": 1}),
                                  (400, "malformed", {"treasure": "oak", "answer": "a", "code": "A"}),
                                  (400, "wrong_type", {"treasure": "oak", "answer": 3.14}),
                                  (422, "out_of_range", {"treasure": "oak", "answer": "a" * 201})):
        body = {"hunt": "zoo", "claims": [answered(3, 1, **members)]}
        contract.refused("POST", "/hunt", status, code, [JSON], json.dumps(body).encode())
        assert contract.description.faults({"$ref": "#/components/schemas/HuntRequest"}, body), members


def titles_and_display_content_are_shown(contract):
    base = "/v1/hunts/zoo/"
    page = contract.get(base + "players/%s?info=true" % player(3)).value
    expect([one["display"] for one in page["open"]],
           [{"picture": PICTURE, "question": "Qui vit ici ?"},
            {"area": {"at": {"lat": 45.7806, "lon": 4.8503}, "radius": 150}}])
    expect(page["info"], contract.get(base + "info").value)
    expect((sorted(page["info"]["display"]), page["info"]["late_ms"]), (["language", "look", "map"], 900000))
    wait_until("the award", lambda: contract.get(base + "awards").value["awards"][0].get("title") == "Le chêne")
    wait_until("the win", lambda: contract.get(base + "players/" + player(1)).value["won"])
    page = contract.get(base + "players/" + player(1)).value
    expect((page["titles"], page["places"], page["remaining"]),
           ({"cage": "La cage", "oak": "Le chêne"}, {"oak": {"lat": 45.78, "lon": 4.85}}, 0))
    expect({one["title"] for one in contract.get(base + "events").value["events"]}, {"La cage", "Le chêne"})
    expect(contract.get(base + "treasures/cage/finders").value["title"], "La cage")


def routes_are_described(contract):
    text = """
hunt: walk
plane: flat
closes_at: 2090-01-01T00:00:00Z
late_ms: 1000
join: { code: K7QX-M2PL-RA, rename: false }
route: { order: rotate, ahead: 2, stations: [gate, trees], last: end, starts: { %s: gate } }
treasures:
  - { id: gate, answers: [a], points: 1 }
  - { id: oak, one_of: trees, answers: [a], points: 1 }
  - { id: elm, one_of: trees, answers: [a], points: 1 }
  - { id: end, answers: [a], points: 1 }
""" % player(1)
    checked = contract.ask("PUT", "/v1/hunts/walk?dry_run=true&understood=true", 200, [YAML], text.encode()).value
    expect(checked["route"]["stations"], 2)
    expect(checked["understood"]["route"]["starts"], {player(1): "gate"})
    expect(contract.get("/v1/hunts/zoo").value["treasures"][0]["answers"], ["éléphant"])
