"""`cairnctl pass-on`: a disqualified winner's prize goes to the runner-up."""

import datetime
import itertools
import json
import time
import uuid
from pathlib import Path

from harness import Cluster, Node, cairnctl, insist, run, wait_until
from harness.cases import fixture, main

PRIZE = {"id": "cup", "at": {"x": 0, "y": 0}, "radius": 10, "points": 50}


class Race:
    """A hunt in which `players` have claimed one prize, in that order, and all claims are settled."""

    def __init__(self, node, hunt, count, supply=1, joins=True):
        self.node, self.hunt, self.path = node, hunt, f"/v1/hunts/{hunt}"
        self.file = {"hunt": hunt, "plane": "flat", **({"join": {"code": "TENT"}} if joins else {})}
        self.publish(supply)
        assert self.claim([str(uuid.uuid4()) for _ in range(count)]) == ["pending"] * count
        self.await_settlement()
        self.players = [one["player"] for one in self.finders()]

    def ask(self, method, path="", body=None):
        return insist(self.node, method, self.path + path, body, status=200,
                      retry=lambda answer: answer.status in (503, 504))

    def publish(self, supply=1, **keys):
        self.file |= {"treasures": [{**PRIZE, "supply": supply}], **keys}
        first = int(self.ask("PUT", body=self.file).value["active_from_epoch"])
        wait_until("the version", lambda: int(self.node.get("/v1/cluster")[1]["epoch"]) >= first)

    def end(self):
        self.publish(closes_at=datetime.datetime.now(datetime.timezone.utc).isoformat(timespec="milliseconds"))

    def claim(self, players, seq=1):
        claims = [{"player": one, "seq": seq, "x": 0, "y": 0, "time_ms": int(time.time() * 1000)} for one in players]
        return [one["outcome"] for one in self.ask("POST", "/claims", {"claims": claims}).value["results"]]

    def finders(self):
        return self.ask("GET", "/treasures/cup/finders?limit=1000").value["finders"]

    def await_settlement(self):
        wait_until("the settlement", lambda: all(one["outcome"] != "pending" for one in self.finders()))

    def holders(self):
        return [one["player"] for one in self.finders() if one["outcome"] == "won" and "voided" not in one]

    def ctl(self, command, *words, **options):
        return cairnctl(self.node, command, self.hunt, *words, **options)

    def pass_on(self, player, code=0):
        done = self.ctl("pass-on", player, "cup", "--yes", code=code)
        return done.stderr if code else done.stdout


@fixture
def nodes(stack):
    return stack.enter_context(Cluster(3, {"ranges": 4})).wait_replicated()


def test_during_a_pause_the_first_honest_runner_up_wins_and_the_proofs_verify(nodes):
    race = Race(nodes[1], "paused", 5)
    winner, banned, erased, heir, last = race.players
    for player in (winner, banned):
        race.ctl("ban", player, "--yes")
    race.ctl("erase", erased, "--yes")
    race.ctl("pause")
    declined = race.ctl("pass-on", winner, "cup", stdin="n\n", code=1)
    assert f"The runner-up is {heir}" in declined.stderr and race.holders() == [winner], declined
    done = race.ctl("pass-on", winner, "cup", "--reason", "two phones", stdin="y\n")
    assert done.stdout == race.pass_on(winner) == f"passed on to {heir} for 50 points\n", done
    assert race.holders() == [heir] and len(race.finders()) == 6, race.finders()

    wait_until("the list of winners", lambda: race.ask("GET", "/proof").body.count(b"\n") == 6 + 3)
    files = []
    receipts = [f"/players/{one}/actions/{seq}" for one, seq in ((heir, 1), (heir, 2), (last, 1))]
    for at, path in enumerate(["", *receipts]):
        files.append(Path(nodes[0].folder, f"proof{at}"))
        files[-1].write_bytes(race.ask("GET", path + "/proof").body)
    run("cairnctl", "verify", *map(str, files), "--key", race.ask("GET", "/proof/key").body.decode().strip(), code=0)


def test_after_the_end_a_repeat_finishes_it_and_the_board_becomes_final_again(nodes):
    race = Race(nodes[2], "ended", 3, joins=False)
    winner, second, third = race.players
    assert "only once it has ended" in race.pass_on(winner, code=1) and race.holders() == [winner]
    race.end()

    def final_leader():
        board = race.ask("GET", "/leaderboard").value
        return board.get("final") and [(one["player"], one["score"], one["hlc"]) for one in board["entries"]]

    stamps = [one["hlc"] for one in race.finders()]
    wait_until("a final board", lambda: final_leader() == [(winner, "50", stamps[0])])
    race.ctl("pause")  # it holds nothing after the end
    race.ctl("void", winner, "1", "--yes")
    race.pass_on(winner)
    wait_until("the runner-up's final board", lambda: final_leader() == [(second, "50", stamps[1])])

    race.ctl("void", second, "2", "--yes")
    insist(race.node, "PUT", f"{race.path}/players/{third}/finds/cup", {"as_of": stamps[2]}, status=200,
           retry=lambda answer: answer.status in (409, 503))
    assert json.loads(race.ctl("pass-on", second, "cup", "--json").stdout)["player"] == third
    assert "there is no runner-up" in race.pass_on(third, code=1) and race.holders() == [third]


def test_a_repeat_gives_away_no_further_unit(nodes):
    race = Race(nodes[0], "raised", 4)
    winner, heir = race.players[:2]
    race.publish(supply=3)
    assert race.pass_on(winner) == race.pass_on(winner) and race.holders() == [heir], race.finders()


def test_a_unit_that_a_new_claim_or_a_lower_supply_has_taken_is_reported(nodes):
    race = Race(nodes[0], "taken", 3, supply=2)
    first, second, loser = race.players
    assert "has not won this treasure" in race.pass_on(loser, code=1)
    race.ctl("void", first, "1", "--yes")
    rival = str(uuid.uuid4())
    seqs = itertools.count(1)
    wait_until("a free unit", lambda: race.claim([rival], next(seqs)) == ["pending"])
    assert f"a new claim by {rival} has taken the prize" in race.pass_on(first, code=1)
    race.publish(supply=1)
    assert "the supply was lowered" in race.pass_on(second, code=1) and race.holders() == [second, rival]


def test_below_level_13_nothing_is_voided(stack):
    race = Race(stack.enter_context(Node(level=12)), "old", 2)
    assert "needs cluster level 13" in race.pass_on(race.players[0], code=1)
    assert race.holders() == race.players[:1]


if __name__ == "__main__":
    main()
