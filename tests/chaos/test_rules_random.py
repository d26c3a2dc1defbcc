"""Differential test of the judge's rules against the engine, on the random hunts of the simulator.

    test_rules_random.py SIM_TRANSCRIPT [FIRST_SEED [SEEDS]]"""

import json
import subprocess
import unittest
from collections import Counter

from harness.cases import ARGUMENTS, main
from judge.rules import PATHS, Hunt, Player, View, judge, write_down

PROGRAM, FIRST, SEEDS = [*ARGUMENTS, *["1", "100"][len(ARGUMENTS) - 1:]]
UNSETTLED = View(-1, lambda _: 0, 0)


class RandomHunts(unittest.TestCase):
    def test_the_judge_agrees_with_the_engine(self) -> None:
        lines = subprocess.run([PROGRAM, FIRST, SEEDS], capture_output=True, check=True).stdout.splitlines()
        paths: Counter[str] = Counter()
        for line in map(json.loads, lines):
            if "seed" in line:
                seed, players = line["seed"], {}
            elif "hunt" in line:
                hunt = Hunt.read({**line["hunt"], "active_from_epoch": 0}, 1000)
            elif "join" in line:
                players[line["join"]] = Player(line["join"], 0, 0, joined_us=line["t_us"])
            elif "void" in line:
                next(claim for claim in players[line["void"]].claims if claim.seq == line["seq"]).voided = True
            else:
                action = line["action"]
                player = players.setdefault(action["player"], Player(action["player"], 0, 0))
                ruling = judge(hunt, player, action, line["t_us"], UNSETTLED)
                write_down(hunt, player, action, line["t_us"] << 12, 0, ruling)
                self.assertEqual(
                    (ruling.outcome, ruling.treasure.id if ruling.treasure else "", ruling.points, player.score(-1)),
                    (line["outcome"], line["treasure"], line["points"], line["score"]), f"seed={seed}: {line}")
                paths.update(ruling.paths)
        for path in (*PATHS, "group_held", "joined_late"):
            self.assertGreaterEqual(paths[path], 5, path)


if __name__ == "__main__":
    main()
