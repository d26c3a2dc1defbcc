"""Hunts with what came with level 11: organiser tokens that are valid, replaced, revoked, or of a deleted hunt."""

from stored.club import GATE
from stored.park import request, succeed

QUOTA = 40
HUNTS = ("school", "museum")


def hunt_file(hunt, places):
    return {"hunt": hunt, "plane": "flat", "listed": False, "join": {"code": "HAFEN", "max": places},
            "treasures": [{"id": "gate", "at": GATE, "radius": 10, "points": 10}]}


def publish(node, hunt, token=None, places=QUOTA):
    """Returns the status."""
    return request(node, "PUT", "/v1/hunts/" + hunt, token, **hunt_file(hunt, places))[0]


def invite(node, hunt, quota=QUOTA):
    return succeed(node, "PUT", "/v1/hunts/%s/organiser" % hunt, players_max=quota)["token"]


def play(node, hunt):
    """Returns the questions that the data must answer for ever."""
    base, other = "/v1/hunts/" + hunt, hunt + "-trip"
    assert publish(node, hunt) == publish(node, other) == 200
    ended = invite(node, hunt)
    succeed(node, "DELETE", base)
    assert publish(node, hunt) == 200
    replaced, valid, revoked = invite(node, hunt, 2 * QUOTA), invite(node, hunt), invite(node, other)
    succeed(node, "DELETE", "/v1/hunts/%s/organiser" % other)
    assert publish(node, hunt, valid, QUOTA - 1) == 200
    paths = (base, base + "/organiser", "/v1/hunts/" + other)
    return ["/v1/hunts/%s/organiser" % other,
            *("%s as %s" % (path, token) for path in paths for token in (valid, replaced, revoked, ended))]


def play_on(node, answers):
    """Each organiser can still publish, within the quota."""
    for hunt in HUNTS:
        prefix = "/v1/hunts/%s/organiser as " % hunt
        token, = (question[len(prefix):] for question, (status, _) in answers.items()
                  if question.startswith(prefix) and status == 200)
        assert publish(node, hunt, token, QUOTA + 1) == 422
        assert publish(node, hunt, token) == 200
