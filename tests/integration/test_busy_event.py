"""A busy, honest event on 16 ranges meets no bound, even if its organiser does everything at once: 200 teams, twenty
publications of a large hunt, thirty pictures, and corrections for every team. No request is retried."""

import concurrent.futures
import hashlib
import os
import time

from harness import Cluster, request, send, wait_until
from harness.cases import main

ADMIN, BACKEND = "the-admin-token-of-a-test", "the-back-end-token-of-a-test"
RANGES, TEAMS, VERSIONS, STATIONS = 16, 200, 20, 30
PICTURE_BYTES = 150 << 10  # the most that the editor makes of a station's
PARALLEL = 4  # requests, as the pages send them
EMOJI = "👏"


def call(node, token, method, rest, body=None):
    answer = request(node, method, "/v1/hunts/rally" + rest, body, token)
    assert answer.status == 200, (method, rest, answer.status, answer.body)
    return answer.value


def each(function, items):
    with concurrent.futures.ThreadPoolExecutor(PARALLEL) as pool:
        return list(pool.map(function, items))


def hunt_of(version, pictures=(), teams=()):
    treasures = [{"id": "s%d" % number, "code": "CODE%d" % number, "points": 10, "title": "Station %d" % number,
                  "hint": "Version %d. " % version + "Follow the river. " * 20} for number in range(STATIONS)]
    for treasure, picture in zip(treasures, pictures):
        treasure["picture"] = picture
    route = {"order": "rotate", "ahead": 2, "stations": [one["id"] for one in treasures]}
    if teams:
        route["starts"] = {team["player"]: "s%d" % (at % STATIONS) for at, team in enumerate(teams)}
    return {"hunt": "rally", "plane": "flat", "reactions": [EMOJI], "route": route, "treasures": treasures,
            "join": {"code": "K7QXM2PLRA4T", "max": TEAMS, "closed": True}}


def upload(node, link):
    content = b"\xff\xd8\xff\xe0" + os.urandom(PICTURE_BYTES - 4)
    name = hashlib.sha256(content).hexdigest()
    call(node, link, "PUT", "/files/" + name, content)
    return name


def play(node, teams, at):
    """The team walks its whole route, and applauds the next team."""
    common = {"player": teams[at]["player"], "time_ms": int(time.time() * 1000)}
    claims = [{**common, "seq": 1 + step, "code": "CODE%d" % ((at + step) % STATIONS)} for step in range(STATIONS)]
    reaction = {**common, "seq": 1 + STATIONS, "to": teams[at - 1]["player"], "emoji": EMOJI}
    results = [result for body in ({"claims": claims[:15]}, {"claims": claims[15:], "reactions": [reaction]})
               for result in call(node, teams[at]["token"], "POST", "/claims", body)["results"]]
    assert [result["outcome"] for result in results] == STATIONS * ["found"] + ["reacted"], results


def correct(node, link, team):
    path, texts = "/players/" + team["player"], {"reason": "A marshal's report. " * 10, "by": "The jury"}
    call(node, link, "PUT", path + "/token?keep=true", b"")
    call(node, link, "PUT", path + "/adjustments/costume", {"points": 5, **texts})
    call(node, link, "PUT", path + "/actions/1/void", texts)


def run_event(node):
    call(node, ADMIN, "PUT", "", hunt_of(0))
    link = call(node, ADMIN, "PUT", "/organiser", {"players_max": TEAMS})["token"]
    pictures = each(lambda _: upload(node, link), range(STATIONS))
    teams = each(lambda at: call(node, link, "POST", "/join", {"key": "%022d" % at, "name": "Team %d" % at}),
                 range(TEAMS))
    for version in range(1, VERSIONS + 1):
        published = call(node, link, "PUT", "", hunt_of(version, pictures, teams))
    wait_until("the last version", lambda: time.time() * 1000 > published["active_from_ms"])
    each(lambda at: play(node, teams, at), range(TEAMS))
    each(lambda team: correct(node, link, team), teams)

    def scores():
        return [entry["score"] for entry in call(node, link, "GET", "/leaderboard?limit=1000")["entries"]]

    wait_until("the corrected scores", lambda: scores() == TEAMS * [str(10 * (STATIONS - 1) + 5)])


def test_an_honest_event_meets_no_bound():
    with Cluster(2, ranges=RANGES, epoch_ms=1000, players_max=100000, token=ADMIN, backend=BACKEND) as cluster:
        node = cluster.nodes[1]
        # The shares apply only beside another hunt.
        other = b"hunt: other\nplane: flat\ntreasures: [{ id: a, code: A, points: 1 }]\n"
        headers = [("Authorization", "Bearer " + ADMIN), ("Content-Type", "application/yaml")]
        wait_until("another hunt", lambda: send(node, "PUT", "/v1/hunts/other", headers, other).status == 200)
        run_event(node)


if __name__ == "__main__":
    main()
