"""A hunt whose entrance is closed, with teams that the administrator has created."""

import json
import time

from harness import wait_until
from stored.club import GATE, join
from stored.directory import ask
from stored.park import request, succeed

CUP = """
hunt: %s
plane: flat
look: { teams: true }
join: { code: HAFEN, closed: true, rename: false }
treasures:
  - { id: gate, at: { x: 0, y: 0 }, radius: 10, points: 10 }
"""


def create(node, hunt, name):
    """Returns the team's id and token. Idempotent."""
    team = succeed(node, "POST", "/v1/hunts/%s/join" % hunt, key=name.ljust(22, "0"), name=name)
    return team["player"], team["token"]


def claim(node, hunt, team, seq, **place):
    """Returns the outcome."""
    player, token = team
    claims = [{"player": player, "seq": seq, "time_ms": int(time.time() * 1000), **place}]

    def judged():
        status, answer = request(node, "POST", "/v1/hunts/%s/claims" % hunt, token, claims=claims)
        assert status == 200, json.dumps(answer)
        outcome = answer["results"][0]["outcome"]
        return outcome != "unavailable" and outcome

    return wait_until("the claim", judged)


def play(node, publish, hunt):
    """Returns the questions that the data must answer for ever."""
    publish(node, hunt, CUP % hunt)
    foxes, owls = teams = [create(node, hunt, name) for name in ("Foxes", "Owls")]
    assert claim(node, hunt, foxes, 40, **GATE) == "found"
    page = "/v1/hunts/%s/players/" % hunt
    assert request(node, "PUT", page + owls[0] + "/name", owls[1], name="Hawks")[0] == 403
    stranger = join(hunt, "Stranger")
    assert ask(node, stranger) == [403, "join_closed"]
    return ["/v1/hunts/" + hunt, stranger, *("%s%s as %s" % (page, *team) for team in teams)]
