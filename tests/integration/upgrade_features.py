#!/usr/bin/env tests/python
"""The features of levels 7 to 12 on an aged cluster during and after its upgrade, for test_upgrade_five.c.

    upgrade_features.py STEP PORT:FOLDER...

pause     before the upgrade: a hunt is paused
publish   keeps a publication in flight until standard input, a socket, is closed. It writes a byte there at the start
rejected  the level has not risen yet, and each given node rejects requests for the features
change    from level 11 on, with or without older members: a hunt is published, paused and resumed, and one is deleted
resume    after the level has risen: the hunt of `pause` is still paused, and is resumed and extended
use       after the level has risen: uses the features through the last node, until all groups have a newer snapshot
check     every node gives the answers that `use` noted, and the features still work

The first node's folder has the facts of the ageing (tests/lib/age.py), and the answers.
"""

import collections
import itertools
import json
import os
import select
import sys
import time
import uuid
from pathlib import Path

from harness import WAIT_S, Endpoint, insist, request, send, wait_until
from play.ageing import POINTS, large_hunt, page_of, player_ids, small_hunt
from stored import island, park, quiz, school, teams
from stored.answers import compare
from stored.directory import ask, everything, wait_for_boards
from stored.make import order, put

AGED = "harvest"  # created by the earlier release, so it has no instance
BASE = "/v1/hunts/" + AGED
LOGO = island.PICTURES[0]


class Member(Endpoint):
    """A node that test_upgrade_five.c runs."""

    def __init__(self, argument):
        port, folder = argument.split(":", 1)
        super().__init__(int(port))
        self.folder = Path(folder)

    def snapshots(self):
        return {file.name for file in (self.folder / "data/snapshots").glob("*.snapshot")}


def new_version(team):
    return small_hunt(AGED, join={"code": "HAFEN", "max": school.QUOTA, "closed": True}, look={"logo": island.LOGO},
                      route={"order": "rotate", "stations": ["t1", "t2", "t3"], "starts": {team: "t1"}})


def every_range_judges(node, hunt, outcome, points):
    """New players claim the first treasure, until each range has given that result. A version takes a moment."""
    waiting = set(range(len(node.get("/v1/cluster")[1]["ranges"])))

    def all_have():
        claims = [{"player": str(uuid.uuid4()), "seq": 1, "time_ms": int(time.time() * 1000), **place_of(1)}
                  for _ in range(16)]
        results = insist(node, "POST", "/hunt", {"hunt": hunt, "claims": claims}, status=200).value["results"]
        waiting.difference_update(one["range"] for one in results
                                  if (one["outcome"], one["points"]) == (outcome, points))
        return not waiting

    wait_until(f"every range to judge claims in {hunt} as {outcome}, for {points} points", all_have, pause_s=0.2)


def pause(nodes):
    put(nodes[0], "storm", json.dumps(small_hunt("storm", closes_at="2090-01-01T00:00:00Z")))
    order(nodes[0], "PUT", "storm/pause", reason="upgrade")


def end_of_storm(node):
    return insist(node, "GET", "/v1/hunts/storm/info", status=200).value["closes_at_ms"]


def resume(nodes):
    node = nodes[-1]
    every_range_judges(node, "storm", "not_open", 0)
    closes_at_ms = end_of_storm(node)
    order(node, "DELETE", "storm/pause?extend=true")
    every_range_judges(node, "storm", "found", POINTS)
    for one in nodes:
        wait_until("a later end", lambda one=one: end_of_storm(one) > closes_at_ms)


def publish(nodes):
    """Each edition changes the points. It is retried until it is acknowledged, and the last must be in force."""
    node, version, retries = nodes[0], 0, []
    for edition in itertools.count(1):
        hunt = small_hunt("rolling")
        hunt["treasures"][1]["points"] = edition
        until = time.monotonic() + WAIT_S
        while (answer := request(node, "PUT", "/v1/hunts/rolling", hunt)).status != 200:
            assert answer.status in (409, 503, 504) and time.monotonic() < until, (edition, answer.body)
            retries.append(answer.value["code"])
            time.sleep(0.05)
        assert answer.value["version"] > version, (version, answer.body)
        version = answer.value["version"]
        if edition == 1:
            os.write(0, b".")
        elif select.select([0], [], [], 0)[0]:
            break
    print(f"published {edition} editions; retries: {dict(collections.Counter(retries))}", flush=True)
    every_range_judges(node, "rolling", "found", edition)


def rejected(nodes):
    route = {"order": "rotate", "stations": ["t1", "t2"]}
    for node in nodes:
        for level, method, target, body in (
                (11, "PUT", BASE + "/organiser", {"players_max": school.QUOTA}),
                (10, "PUT", island.file_of(AGED, LOGO), LOGO),
                (10, "PUT", BASE, small_hunt(AGED, route=route)),
                (10, "PUT", BASE, small_hunt(AGED, look={"teams": True})),
                (9, "PATCH", "/v1/cluster/settings", {"players_max": 30000}),
                (8, "PUT", BASE, small_hunt(AGED, listed=False)),
                (7, "POST", BASE + "/bans", {"joined_from_ms": 1, "joined_to_ms": 2})):
            answer = insist(node, method, target, body)
            assert answer.status in (422, 501) and b"level %d" % level in answer.body, (target, answer.body)
        assert park.request(node, "PUT", BASE, "o1." + "A" * 43, **small_hunt(AGED, title="Mine"))[0] == 401


def change(nodes):
    """Each call gives the hunt `drill` one more team."""
    node, join = nodes[-1], {"code": "HAFEN"}
    put(node, "drill", json.dumps(small_hunt("drill", join=join)))
    wait_for_boards(node)
    known = node.get("/v1/hunts/drill/players")[1]["players"]
    team = teams.create(node, "drill", "Team%d" % len(known))
    route = {"order": "rotate", "stations": ["t1", "t2", "t3"], "starts": {team[0]: "t2"}}
    put(node, "drill", json.dumps(small_hunt("drill", join=join, route=route)))
    seqs = itertools.count(1)

    def await_outcome(station, outcome):
        for one in nodes:
            wait_until(outcome, lambda one=one: teams.claim(one, "drill", team, next(seqs), **station) == outcome)

    assert [teams.claim(node, "drill", team, next(seqs), **place_of(at)) for at in (1, 3, 2)] == [
        "nothing", "nothing", "found"]
    order(node, "PUT", "drill/pause")
    await_outcome(place_of(1), "not_open")
    order(node, "DELETE", "drill/pause")
    await_outcome(place_of(1), "nothing")
    put(node, "spare-drill", json.dumps(small_hunt("spare-drill")))
    order(node, "DELETE", "spare-drill")
    for one in nodes:
        wait_until("the deletion", lambda one=one: one.get("/v1/hunts/spare-drill")[0] == 404)


def an_aged_hunt_gets_an_organiser(node, facts_file):
    """The organiser adds a picture and a route, and a team follows it. The earlier players keep their finds."""
    put(node, AGED, json.dumps(small_hunt(AGED, join={"code": "HAFEN", "max": school.QUOTA})))
    token = school.invite(node, AGED)
    logo, bearer = island.file_of(AGED, LOGO), ("Authorization", "Bearer " + token)
    wait_until("the upload", lambda: send(node, "PUT", logo, [bearer], LOGO).status == 200)
    team = teams.create(node, AGED, "Foxes")
    status, published = park.request(node, "PUT", BASE, token, **new_version(team[0]))
    assert status == 200, published
    facts = json.loads(facts_file.read_text(encoding="utf-8"))
    facts["pages"][BASE]["version"] = published["version"]
    facts["pages"][BASE + "/leaderboard"]["entries"].append({"name": "Foxes", "score": "20"})
    facts_file.write_text(json.dumps(facts), encoding="utf-8")
    wait_until("the version", lambda: int(node.get("/v1/cluster")[1]["epoch"]) >= int(published["active_from_epoch"]))
    assert [teams.claim(node, AGED, team, seq, **place_of(at)) for seq, at in enumerate((2, 1, 2), 1)] == [
        "nothing", "found", "found"]
    return [logo, "%s as %s" % (page_of(AGED, team[0]), team[1]),
            *("%s as %s" % (path, token) for path in (BASE, BASE + "/organiser", "/v1/hunts/spring")),
            *(page_of(AGED, player) for player in player_ids(AGED))]


def place_of(station):
    return small_hunt(AGED)["treasures"][station]["at"]


def take_snapshots(nodes):
    """Every group logs each version of a hunt, so large ones make all of them compact their logs."""
    before = [node.snapshots() for node in nodes]
    assert any(before)
    for edition in range(20):
        if not any(node.snapshots() & old for node, old in zip(nodes, before)):
            return
        put(nodes[0], "ballast", json.dumps({**large_hunt(), "hunt": "ballast", "title": "Edition %d" % edition}))
    raise AssertionError("old snapshots remain: %s" % [node.snapshots() & old for node, old in zip(nodes, before)])


def all_answer(nodes, answers):
    for node in nodes:
        compare(node, answers, f"at {node.folder},", retry=True)


def use(nodes):
    node, folder = nodes[-1], nodes[0].folder
    park.succeed(node, "PATCH", "/v1/cluster/settings", players_max=30000)
    questions = ["/v1/cluster/settings", *an_aged_hunt_gets_an_organiser(node, folder / "facts.json"),
                 *park.play_park(node, put), *island.play(node, put, "island", "rotate"),
                 *teams.play(node, put, "cup"), *quiz.play(node, put, "quiz"),
                 *itertools.chain(*(school.play(node, hunt) for hunt in school.HUNTS))]
    wait_for_boards(node)
    answers = everything(node, questions)
    assert all(status < 500 for status, _ in answers.values()), answers
    (folder / "answers.json").write_text(json.dumps(answers), encoding="utf-8")
    all_answer(nodes, answers)
    take_snapshots(nodes)


def check(nodes):
    answers = json.loads((nodes[0].folder / "answers.json").read_text(encoding="utf-8"))
    all_answer(nodes, answers)
    node = nodes[-1]
    park.check_park(node)
    park.fill_park(node)
    school.play_on(node, answers)
    quiz.play_on(node, "quiz")
    assert teams.claim(node, AGED, teams.create(node, AGED, "Foxes"), 4, **place_of(3)) == "found"
    organiser = next(question for question in answers if question.startswith(BASE + "/organiser as "))
    assert answers[organiser][0] == 200
    park.succeed(node, "DELETE", BASE + "/organiser")
    for one in nodes:
        wait_until("the revocation", lambda one=one: ask(one, organiser)[0] == 401)


if __name__ == "__main__":
    STEPS = {step.__name__: step for step in (pause, publish, rejected, change, resume, use, check)}
    STEPS[sys.argv[1]]([Member(one) for one in sys.argv[2:]])
