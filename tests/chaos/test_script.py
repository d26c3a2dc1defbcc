"""The scripted players provoke all that the judge requires. The judge's rules stand in for the nodes, on a clock that
advances only while the script sleeps."""

import random
from collections import Counter
from unittest import mock

from asking import Answer
from harness.cases import main
from judge import rules, verdict
from judge.questions import QUESTION_PATHS
from play import script
from play.hunt import SCRAMBLE, make, moment, with_questions, with_routes
from stage.server import Server

BEGINS_MS = 1900000000000
SECONDS = 60
SEEDS = 16
DEFAULTS = {"version": 1, "active_from_epoch": 0, "claim_ttl_ms": 0, "clock_tolerance_ms": 0}
UNSETTLED = rules.View(settled=-1, awarded=lambda _: 0, received=0)


class Model(Server):
    def __init__(self, stack, seed):
        super().__init__("n1", "", None)
        chance = random.Random(seed)
        hunt = with_routes(make("chaos", BEGINS_MS, SECONDS, chance), BEGINS_MS, SECONDS, chance)
        self.hunt = self.shown = with_questions(hunt) | DEFAULTS
        self.now_us, self.players, self.rulings = 1000 * BEGINS_MS, {}, []
        stack.enter_context(mock.patch.object(script, "now_us", lambda: self.now_us))
        stack.enter_context(mock.patch("time.sleep", self.sleep))
        self.script = script.Script(lambda: [self], self.hunt, seed)

    def sleep(self, seconds):
        self.now_us += int(seconds * 1e6)

    def request(self, method, path, body=None, *_, **__):
        if method == "GET":
            return Answer(200, self.shown)
        self.shown = self.hunt
        return Answer(200, {"results": [self.judge(action) for action in body.get("claims") or body["reactions"]]})

    def judge(self, action):
        hunt = rules.Hunt.read(self.hunt, 1000)
        player = self.players.setdefault(action["player"], rules.Player(action["player"], 0, 0))
        [ruling] = rules.judge(hunt, player, action, self.now_us, UNSETTLED)
        rules.write_down(hunt, player, action, self.now_us << 12, 0, ruling)
        self.rulings.append(ruling)
        return {"outcome": ruling.outcome, "definition_version": hunt.version}

    def paths(self):
        return {path for ruling in self.rulings for path in ruling.paths}


def test_they_contend_react_and_take_every_path_with_any_seed(stack):
    for seed in range(SEEDS):
        model = Model(stack, seed)
        model.script.play_opening()
        model.script.play_late(SECONDS)
        assert model.paths() >= {*rules.PATHS, *QUESTION_PATHS}, seed
        outcomes = Counter(ruling.outcome for ruling in model.rulings)
        assert verdict.WINNERS <= model.script.treasures[SCRAMBLE]["supply"] <= outcomes["pending"] - verdict.LOSERS
        assert outcomes["reacted"] >= verdict.REACTIONS
        assert len(model.script.lines) == len(model.rulings)


def test_late_claims_follow_an_end_that_a_pause_has_moved_unseen(stack):
    model = Model(stack, seed=1)
    model.hunt = {**model.hunt, "version": 2, "closes_at": moment(BEGINS_MS + 1000 * SECONDS)}
    model.script.play_late(SECONDS)
    assert {"late_find", "late_prize"} <= model.paths()


if __name__ == "__main__":
    main()
