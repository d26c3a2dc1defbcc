"""Differential test of the judge's rules against the engine, on the random hunts of the simulator.

    test_rules_random.py SIM_TRANSCRIPT [FIRST_SEED [SEEDS]]"""

import json
import subprocess
import unittest
from collections import Counter
from dataclasses import replace
from typing import Any

from harness.cases import ARGUMENTS, main
from judge.questions import QUESTION_PATHS
from judge.rules import PATHS, PHOTO_PATHS, UPLOAD, Hunt, Player, View, grant, judge, write_down

PROGRAM, FIRST, SEEDS = [*ARGUMENTS, *["1", "140"][len(ARGUMENTS) - 1:]]
UNSETTLED = View(-1, lambda _: 0, 0)


class RandomHunts(unittest.TestCase):
    def check_grant(self, hunt: Hunt, player: Player, line: dict[str, Any], where: str) -> str:
        """Returns the path that it took."""
        claims = len(player.claims)
        find = grant(hunt, player, line["id"], line["skip"], line["t_us"] << 12, UNSETTLED)
        given_up = find is not None and find.how in ("skipped", "failed") and not line["skip"]
        self.assertEqual(line["done"], find is not None and not given_up, where)
        if find is None:
            return "grant_refused"
        self.assertEqual((find.seq, find.how, find.points, player.score(-1)),
                         (line["seq"], line["how"], line["points"], line["score"]), where)
        return "grant_given_up" if given_up else "granted" if len(player.claims) > claims else "grant_held"

    def test_the_judge_agrees_with_the_engine(self) -> None:
        lines = subprocess.run([PROGRAM, FIRST, SEEDS], capture_output=True, check=True).stdout.splitlines()
        paths: Counter[str] = Counter()
        for line in map(json.loads, lines):
            if "seed" in line:
                seed, players = line["seed"], {}
            elif "hunt" in line:
                hunt = replace(Hunt.read({**line["hunt"], "active_from_epoch": 0}, 1000), edition=line["edition"])
            elif "join" in line:
                players[line["join"]] = Player(line["join"], 0, 0, joined_us=line["t_us"])
            elif "grant" in line:
                paths[self.check_grant(hunt, players[line["grant"]], line, f"seed={seed}: {line}")] += 1
            elif "void" in line:
                next(claim for claim in players[line["void"]].claims if claim.seq == line["seq"]).voided = True
            else:
                action = line["action"]
                player = players.setdefault(action["player"], Player(action["player"], 0, 0))
                rulings = judge(hunt, player, action, line["t_us"], UNSETTLED)
                ruling = next((one for one in rulings if (one.outcome, one.treasure.id if one.treasure else "") == (
                    line["outcome"], line["treasure"])), rulings[0])
                paths.update(geo=hunt.geo, player_timing=hunt.player_timing, borderline=len(rulings) > 1)
                self.assertTrue(hunt.geo or len(rulings) == 1)
                write_down(hunt, player, action, line["t_us"] << 12, 0, ruling)
                treasure = ruling.treasure.id if ruling.treasure else ""
                self.assertEqual((ruling.outcome, ruling.why, ruling.how, treasure, ruling.points, player.score(-1)),
                                 tuple(line[key] for key in ("outcome", "why", "how", "treasure", "points", "score")),
                                 f"seed={seed}: {line}")
                paths.update((*ruling.paths, ruling.why))
        for path in (*PATHS, *QUESTION_PATHS, "group_held", "joined_late", "repeated", "tip_again", "lobby",
                     "granted", "grant_held", "grant_given_up", "grant_refused", "geo", "player_timing",
                     "same_form", "no_number", *PHOTO_PATHS, UPLOAD, "start", "start_closed", "finish", "finish_closed",
                     "penalty", "no_start", "finished", "cutoff", "early_tip", "delayed_tip", "any_required",
                     "open_window"):
            self.assertGreaterEqual(paths[path], 5, path)
        self.assertLess(paths["borderline"], paths["geo"] / 50)


if __name__ == "__main__":
    main()
