"""Hunts with what came with level 14: timers, divisions, timed stations, gifts, lapsed pauses and ended desk links.

Each function returns the questions that the data must answer."""

import contextlib
import datetime
import json
import time

from harness import insist, request, stopped, wait_until
from stored.club import GATE, Member, join
from stored.directory import ask, wait_for_boards
from stored.festival import CUP, FIVE, prizes_file
from stored.park import succeed
from stored.quiz import hunt_file
from stored.school import invite

MINUTE_MS = 60000
TIMER = {"start": "go", "finish": "home", "limit_ms": 10 * MINUTE_MS, "penalty": 3, "cutoff_ms": 60 * MINUTE_MS}
DIVISIONS = [{"id": "juniors", "title": "Juniors"}, {"id": "seniors", "title": "Seniors"}]
COURSE = [{"id": name, "code": name.upper(), "points": points}
          for name, points in (("go", 0), ("buoy", 10), ("home", 100))]
DOORS = [{"id": f"door-{number}", "code": f"DOOR{number}", "points": 1} for number in range(1, 19)]
STATIONS = [
    {"id": "finale", "code": "FINALE", "points": 50, "requires": [door["id"] for door in DOORS], "requires_any": 2},
    {"id": "bus", "answers": ["10:30"], "match": "auto", "points": 20, "window": {"from": "2020-01-01T00:00:00Z"},
     "tips": [{"text": "Before noon", "cost": 2, "delay_ms": MINUTE_MS}]},
    {"id": "comet", "code": "COMET", "points": 1, "window": {"from": "2089-01-01T00:00:00Z"}},
]


def timestamp(seconds):
    return datetime.datetime.fromtimestamp(int(seconds), datetime.timezone.utc).isoformat()


def scan(member, *codes):
    for code in codes:
        member.finds("found", code=code)


def questions_about(*members):
    """Fewer than `Member.questions`, to keep the sample small."""
    for one in members:
        yield f"{one.page} as {one.tokens[0]}"
        yield from (f"{one.page}/actions/{seq}" for seq in range(1, one.seq + 1))


def join_division(node, hunt, name, division):
    succeed(node, "POST", f"/v1/hunts/{hunt}/join", key=name.ljust(22, "0"), name=name, code="hafen", division=division)
    return Member(node, hunt, name)


def play_race(node, publish, hunt):
    """A pause stops Anna's clock. Repairs make Bo late and cut Cleo off. Dora forgets to start, and Emil is to come."""
    base = "/v1/hunts/" + hunt
    publish(node, hunt, hunt_file(hunt, COURSE, timer=TIMER, divisions=DIVISIONS, public=["finds"]))
    anna, bo, cleo, dora, emil = (join_division(node, hunt, name, "juniors")
                                  for name in ("Anna", "Bo", "Cleo", "Dora", "Emil"))
    for one, division in ((bo, "seniors"), (dora, "")):
        succeed(node, "PUT", one.page + "/division", division=division)
    scan(anna, "GO", "BUOY")
    succeed(node, "PUT", base + "/pause", reason="squall")
    succeed(node, "DELETE", base + "/pause")
    wait_for_boards(node)
    scan(anna, "HOME")
    assert succeed(node, "GET", anna.page)["timer"]["paused_ms"] > 0
    scan(bo, "GO", "BUOY", "HOME")
    scan(cleo, "GO")
    scan(dora, "BUOY", "HOME")
    start_ms = int(time.time() * 1000) - 120 * MINUTE_MS
    repaired = succeed(node, "PUT", bo.page + "/timer", start_ms=start_ms, finish_ms=start_ms + 12 * MINUTE_MS,
                       reason="by the stopwatch", show_reason=True, by="desk")
    assert (repaired["score"], repaired["timer"]["penalty"]) == ("104", 6), repaired
    assert succeed(node, "PUT", cleo.page + "/timer", start_ms=start_ms, reason="left early")["timer"]["cut_off"]
    for one in (anna, cleo):
        one.finds("ended", code="BUOY")
    pages = ("", "/info publicly", "/leaderboard", "/players", "/events")
    return [*(base + page for page in pages), bo.page + "/corrections", *questions_about(anna, bo, cleo, dora, emil)]


def play_stations(node, publish, hunt):
    """Anna opens the finale with two doors of 18, and Bo has one. The third edition judges her answers."""
    base = "/v1/hunts/" + hunt
    five = {**FIVE, "window": {"from": timestamp(time.time())}, "tips": [{"text": "A hand", "delay_ms": 604800000}]}
    publish(node, hunt, hunt_file(hunt, [*DOORS, *STATIONS, five]))
    anna, bo = (Member(node, hunt, name) for name in ("Anna", "Bo"))
    for one in (anna, bo):
        scan(one, "DOOR18")
    anna.finds("nothing", code="FINALE")
    scan(anna, "DOOR17", "FINALE")
    anna.finds("closed", code="COMET")
    anna.finds("closed", treasure="five", tip=1)
    anna.finds("revealed", treasure="bus", tip=1)
    anna.finds("found", treasure="bus", answer="10:30 am")
    anna.finds("nothing", treasure="five", answer="5M")
    return [base, base + "/leaderboard", *questions_about(anna, bo)]


def play_gifts(node, publish, hunt):
    """Bo and Cleo find the cup sold out. Anna's is voided and given to Bo. All but one of the reasons are shown."""
    base = "/v1/hunts/" + hunt
    publish(node, hunt, prizes_file(hunt, 1))
    anna, bo, cleo = (Member(node, hunt, name) for name in ("Anna", "Bo", "Cleo"))
    anna.finds("pending", **CUP)
    assert anna.becomes() == "won"
    wait_for_boards(node)
    for one in (bo, cleo):
        one.finds("sold_out", **CUP)
    succeed(node, "PUT", anna.page + "/actions/1/void", reason="two phones", show_reason=True)
    succeed(node, "PUT", bo.page + "/finds/cup", award=True, reason="runner-up", show_reason=True)
    bo.seq += 1
    assert bo.becomes() == "won"
    for key, shown in (("fair-play", True), ("secret", False)):
        succeed(node, "PUT", f"{cleo.page}/adjustments/{key}", points=5, reason=key, show_reason=shown)
    decisions = json.dumps(ask(node, f"{cleo.page} as {cleo.tokens[0]}")[1]["decisions"])
    assert "fair-play" in decisions and "secret" not in decisions, decisions
    sold_out = base + "/treasures/cup/finders?sold_out=true"
    assert cleo.player in [row["player"] for row in succeed(node, "GET", sold_out)["finders"]]
    pages = ("/leaderboard", "/awards", "/events", "/proof", "/treasures/cup/finders")
    return [*(base + page for page in pages), sold_out, *(one.page + "/corrections" for one in (bo, cleo)),
            *questions_about(anna, bo, cleo)]


def pause_without_a_quorum(voters, base, end_s):
    """The system group's leader proposes a pause before the hunt's end, which commits only after it."""
    name = wait_until("a leader", lambda: voters[0].get("/v1/cluster")[1]["system"].get("leader"))
    leader, *followers = sorted(voters, key=lambda node: node.name != name)
    with contextlib.ExitStack() as minority:
        with contextlib.ExitStack() as others:
            for number, follower in enumerate(followers):
                (minority if number % 2 else others).enter_context(stopped(follower))
            assert time.time() < end_s - 1, "the machine is too busy"
            answer = request(leader, "PUT", base + "/pause", {"reason": "too late"})
            assert answer.status == 504 and b"was proposed" in answer.body, answer.body
            wait_until("the end", lambda: time.time() > end_s)
        # With a bare quorum, only a log that has the pause can win the election.
        insist(leader, "PUT", base + "/message", {"text": "It commits after the pause"}, status=200)


def play_lapse(voters, publish, hunt):
    """A pause reaches the ranges after the end, so the result becomes final and nobody can join."""
    node, base = voters[0], "/v1/hunts/" + hunt
    publish(node, hunt, hunt_file(hunt))
    anna = Member(node, hunt, "Anna")
    anna.finds("found", **GATE)
    end_s = int(time.time()) + 6
    publish(node, hunt, hunt_file(hunt, closes_at=timestamp(end_s)))
    pause_without_a_quorum(voters, base, end_s)
    wait_until("the final result", lambda: node.get(base + "/leaderboard")[1].get("final"))
    wait_for_boards(node)
    anna.finds("ended", **GATE)
    stranger = join(hunt, "Stranger")
    assert ask(node, stranger) == [403, "join_closed"] and succeed(node, "GET", base + "/leaderboard")["final"]
    return [base, base + "/info", base + "/leaderboard", stranger, *questions_about(anna)]


def play(voters, publish, hunt):
    """`voters` are those of the system group."""
    node = voters[0]
    return [*play_race(node, publish, hunt), *play_stations(node, publish, hunt + "-doors"),
            *play_gifts(node, publish, hunt + "-gifts"), *play_lapse(voters, publish, hunt + "-lapse")]


def play_desks(node, publish, hunt):
    """One link is ended by an organiser's token, which is then revoked, and one outright. The third still works.

    The questions are for before the links expire."""
    base = "/v1/hunts/" + hunt
    publish(node, hunt, hunt_file(hunt, join={"code": "HAFEN", "max": 10}))

    def new_link():
        return f"{base}/awards as {succeed(node, 'POST', base + '/desk', hours=24)['token']}"

    links = [new_link()]
    invite(node, hunt)
    succeed(node, "DELETE", base + "/organiser")
    assert ask(node, links[0])[0] == 401
    links.append(new_link())
    succeed(node, "DELETE", base + "/desk")
    links.append(new_link())
    assert [ask(node, link)[0] for link in links] == [401, 401, 200]
    return links


def play_on(node, hunt):
    """Emil races in the division that they chose. Bo's door still counts, and so does the edition."""
    emil = Member(node, hunt, "Emil")
    scan(emil, "GO", "BUOY", "HOME")
    emil.finds("ended", code="BUOY")
    page = succeed(node, "GET", emil.page + "?consistent=true")
    assert (page["score"], page["division"]) == ("110", "juniors") and "finish_ms" in page["timer"], page
    bo = Member(node, hunt + "-doors", "Bo")
    scan(bo, "DOOR1", "FINALE")
    bo.finds("found", treasure="bus", answer="10:30 am")
