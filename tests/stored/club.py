"""Hunts into which players let themselves in: what came with level 4, and is in no other sample.

Each is played in the same way, and `questions` are what its data must answer for ever.
"""

import json
import time

from harness import send, wait_until
from stored.directory import ask

JSON = [("Content-Type", "application/json")]
MAX = 12
CLUB = """
hunt: %%s
plane: flat
join: { code: HAFEN, max: %d }
public: [finds]
treasures:
  - { id: gate, at: { x: 0, y: 0 }, radius: 10, points: 10, shown: true }
  - { id: card, code: K7QX M2PL RA, points: 20 }
  - { id: tower, code: W8QX M2PL RA, at: { x: 1000, y: 0 }, radius: 10, points: 30, requires: [card] }
  - { id: prize, code: 2345 6789, points: 100, supply: 2 }
""" % MAX

CARD = {"code": "k7qxm2plra"}
TOWER = {"code": "W8QX-M2PL-RA", "x": 1000, "y": 0}
PRIZE = {"code": "23456789"}
GATE = {"x": 0, "y": 0}


def join(hunt, key, name=""):
    """The question that lets a player in, or tells again that he is."""
    return "/v1/hunts/%s/join %s" % (hunt, json.dumps({"key": key.ljust(22, "0"), "name": name, "code": "hafen"}))


class Member:
    """Somebody who has let himself in."""

    def __init__(self, node, hunt, name):
        self.node, self.hunt, self.key = node, hunt, join(hunt, name, name)
        status, joined = ask(node, self.key)
        assert status == 200, joined
        self.player, self.tokens = joined["player"], [joined["token"]]
        self.seq = int(joined["last_seq"])
        self.page = "/v1/hunts/%s/players/%s" % (hunt, self.player)

    def claims(self, **place):
        self.seq += 1
        return {"player": self.player, "seq": self.seq, "time_ms": int(time.time() * 1000), **place}

    def claim(self, **place):
        answer = send(self.node, "POST", "/v1/hunts/%s/claims" % self.hunt,
                      [*JSON, ("Authorization", "Bearer " + self.tokens[-1])],
                      json.dumps({"claims": [self.claims(**place)]}).encode())
        assert answer.status == 200, answer.body
        return json.loads(answer.body)["results"][0]["outcome"]

    def finds(self, outcome, **place):
        told = self.claim(**place)
        assert told == outcome, "%s in place of %s" % (told, outcome)

    def becomes(self):
        """What is decided when the epoch is over."""
        def decided():
            outcome = ask(self.node, "%s/actions/%d" % (self.page, self.seq))[1]["outcome"]
            return None if outcome == "pending" else outcome

        return wait_until("a decision", decided)

    def questions(self):
        yield self.key
        yield self.page
        for token in self.tokens:
            yield "%s as %s" % (self.page, token)
        for seq in range(1, self.seq + 1):
            yield "%s/actions/%d" % (self.page, seq)
            yield "%s/actions/%d/proof" % (self.page, seq)


def play(node, hunt):
    """Anna finds everything; Bo and Cleo want the last prize in one moment; who gets it is forgotten; Dora has
    lost her phone, and Emil has only come in."""
    anna, bo, cleo, dora, _ = members = [
        Member(node, hunt, name) for name in ("Anna", "Bo", "Cleo", "Dora", "Emil")]
    anna.finds("nothing", **TOWER)
    anna.finds("found", **CARD)
    anna.finds("found", **TOWER)
    anna.finds("pending", **PRIZE)
    assert anna.becomes() == "won"
    both = {"claims": [one.claims(**PRIZE) for one in (bo, cleo)]}
    answer = send(node, "POST", "/v1/hunts/%s/claims" % hunt, JSON, json.dumps(both).encode())
    assert [one["outcome"] for one in json.loads(answer.body)["results"]] == ["pending"] * 2, answer.body
    assert {bo.becomes(), cleo.becomes()} == {"won", "lost"}
    winner = bo if bo.becomes() == "won" else cleo
    assert send(node, "DELETE", winner.page).status == 200
    dora.finds("found", **GATE)
    dora.tokens.append(json.loads(send(node, "PUT", dora.page + "/token", [("Content-Length", "0")]).body)["token"])
    dora.finds("sold_out", **PRIZE)
    return [one for one in members if one is not winner]


def questions(node, hunt, members):
    base = "/v1/hunts/" + hunt
    yield base
    for more in ("/leaderboard", "/awards", "/proof", "/proof/key", "/players", "/treasures/card/finders",
                 "/treasures/prize/finders", "/events"):
        yield base + more
    yield "%s/events?cursor=%s" % (base, ask(node, base + "/events?limit=3", passing=True)[1]["next_cursor"])
    for one in members:
        yield from one.questions()


def play_on(node, hunt, paused):
    """Emil begins, in the paused one when it goes on, and more come in, but not more than may."""
    emil, late = Member(node, hunt, "Emil"), Member(node, paused, "Emil")
    emil.finds("found", **GATE)
    came = [ask(node, join(hunt, "late%02d" % number)) for number in range(MAX)]
    assert {"in" if status == 200 else told for status, told in came} == {"in", "full"}, came
    assert 5 + sum(status == 200 for status, _ in came) <= MAX, came  # who was erased has his place for ever
    late.finds("not_open", **GATE)
    assert send(node, "DELETE", "/v1/hunts/%s/pause" % paused).status == 200
    wait_until("the hunt to go on", lambda: late.claim(**GATE) == "found")
