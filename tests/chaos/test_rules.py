"""The judge's model of the speed limit, and of the times that a pause moves."""

import sys
import unittest
from dataclasses import replace
from pathlib import Path

sys.path.insert(0, str(Path(__file__).resolve().parents[2] / "chaos" / "rig"))

from judge.hand import moved  # noqa: E402
from judge.rules import Hunt, Player, Treasure, View, judge, write_down  # noqa: E402

HUNT = Hunt((Treasure("gate", 0, 0, 5, 10), Treasure("cellar", 0, 0, 0, 10, code="K7")), frozenset(), 0, 0,
            max_speed=10)
STRICT = replace(HUNT, max_speed_misses=True)


def outcomes(hunt: Hunt, *claims: int | str) -> list[str]:
    """Of one claim per second, each at that x or with that code."""
    player, told = Player("anna", 0, 0), []
    for seq, claim in enumerate(claims, 1):
        action = {"seq": seq, "time_ms": 0, **({"code": claim} if isinstance(claim, str) else {"x": claim, "y": 0})}
        ruling = judge(hunt, player, action, seq * 1000000, View(0, lambda _: 0, 0))
        write_down(hunt, player, action, seq * 1000000 << 12, 0, ruling)
        told.append(ruling.outcome)
    return told


class Speed(unittest.TestCase):
    def test_a_miss_moves_the_player_only_if_the_hunt_says_so(self) -> None:
        self.assertEqual(outcomes(HUNT, 100, 0), ["nothing", "found"])
        self.assertEqual(outcomes(STRICT, 100, 0), ["nothing", "too_fast"])

    def test_a_treasure_that_is_already_found_counts_as_a_miss(self) -> None:
        self.assertEqual(outcomes(HUNT, -5, 5, -15), ["found", "already", "nothing"])
        self.assertEqual(outcomes(STRICT, -5, 5, -15), ["found", "already", "too_fast"])

    def test_a_claim_that_is_too_fast_does_not_move_the_player(self) -> None:
        self.assertEqual(outcomes(STRICT, 20, 900, 0), ["nothing", "too_fast", "found"])

    def test_a_wrong_code_without_a_position_does_not_move_the_player(self) -> None:
        self.assertEqual(outcomes(STRICT, 100, "XX", 0), ["nothing", "nothing", "too_fast"])
        self.assertEqual(outcomes(STRICT, 20, "XX", 0), ["nothing", "nothing", "found"])


class Pauses(unittest.TestCase):
    def test_a_freeze_moves_only_if_it_had_not_begun(self) -> None:
        hunt = replace(HUNT, frozen_us=1000)
        self.assertEqual([moved(hunt, since_us, 50, 0).frozen_us for since_us in (999, 1000)], [1050, 1000])


if __name__ == "__main__":
    unittest.main()
