"""Hunts with what came with level 10: display content, answers, a route, late claims and pictures."""

import hashlib
import json
import time

from harness import send
from stored.directory import player

PICTURES = (b"\x89PNG\r\n\x1a\n" + bytes(range(256)), b"\xff\xd8\xff\xe0plan", b"RIFF\x06\0\0\0WEBPVP8L")
DELETED = b"\x89PNG\r\n\x1a\ndeleted"
LOGO, PLAN, PHOTO = (hashlib.sha256(content).hexdigest() for content in PICTURES)
PLAYERS = range(1, 6)

ISLAND = """
hunt: %%s
plane: flat
language: fr
look: { colour: "#c8102e", logo: %s, welcome: Bienvenue, farewell: Merci, teams: true }
map: { picture: %s, bounds: [{ x: 0, y: 0 }, { x: 5000, y: 5000 }] }
join: { code: HAFEN, rename: false }
closes_at: 2090-01-01T00:00:00Z
late_ms: 900000
route: { order: %%s, ahead: 2, stations: [gate, zoo, trees], last: finish%%s }
treasures:
  - { id: gate, title: La grille, at: { x: 0, y: 0 }, radius: 10, points: 1, shown: true }
  - { id: zoo, title: Le zoo, question: "Qui vit ici ?", picture: %s, answers: [éléphant, 象], points: 2 }
  - { id: oak, one_of: trees, at: { x: 1000, y: 0 }, radius: 10, points: 4,
      area: { at: { x: 1050, y: 0 }, radius: 150 } }
  - { id: elm, one_of: trees, at: { x: 2000, y: 0 }, radius: 10, points: 8 }
  - { id: finish, title: Un año de café, at: { x: 3000, y: 0 }, radius: 10, points: 16, supply: 1 }
""" % (LOGO, PLAN, PHOTO)

TRIES = [{"x": 0, "y": 0}, {"treasure": "zoo", "answer": "ÉLÉPHANT !"}, {"x": 1000, "y": 0}, {"x": 2000, "y": 0}]


def file_of(hunt, content):
    return "/v1/hunts/%s/files/%s" % (hunt, hashlib.sha256(content).hexdigest())


def play(node, publish, hunt, order):
    """Each player gets further than the one before. Returns the questions that the data must answer for ever."""
    base = "/v1/hunts/" + hunt
    publish(node, hunt, ISLAND % (hunt, order, ", starts: { %s: zoo }" % player(1) if order == "rotate" else ""))
    for method, content in [("PUT", one) for one in (*PICTURES, DELETED)] + [("DELETE", DELETED)]:
        assert send(node, method, file_of(hunt, content), body=content if method == "PUT" else None).status == 200
    outcomes, questions = set(), []
    for number in PLAYERS:
        tries = (2 * TRIES + [{"x": 3000, "y": 0}])[:2 * number - 1]
        claims = [{"player": player(number), "seq": seq, "time_ms": int(time.time() * 1000), **where}
                  for seq, where in enumerate(tries, 1)]
        answer = send(node, "POST", base + "/claims", [("Content-Type", "application/json")],
                      json.dumps({"claims": claims}).encode())
        outcomes |= {result["outcome"] for result in json.loads(answer.body)["results"]}
        page = "%s/players/%s" % (base, player(number))
        questions += [page, *("%s/actions/%d" % (page, claim["seq"]) for claim in claims)]
    assert outcomes == {"found", "nothing", "already", "pending"}, outcomes
    questions += [base + more for more in ("", "/info", "/leaderboard", "/awards", "/events", "/files")]
    return questions + [file_of(hunt, content) for content in (*PICTURES, DELETED)]
