"""The review of the keys in a user's hunt, and the copy of it that the rig plays."""

import copy
import unittest
from typing import Any

from harness import Failure
from harness.cases import main
from judge.rules import time_us
from judge.unfound import why_unfound
from play import hunt_keys
from play.hunt_copy import SPEED_MAX, fit
from play.hunt_file import warnings_in
from play.rehearsal import fitted_rate

Json = dict[str, Any]

GATE = {"id": "gate", "at": {"x": 0, "y": 0}, "radius": 5, "points": 100}


def hunt_with(*treasures: Json, **keys: Any) -> Json:
    return {"hunt": "park", "plane": "flat", "treasures": [{**GATE, **one} for one in treasures or [{}]], **keys}


def fitted(hunt: Json, players: int = 2) -> Json:
    """Returns the copy for a run of 20 seconds that begins at time 0."""
    return fit(hunt, [f"p{number}" for number in range(players)], 0, 20)[0]


def window(first: str, last: str) -> Json:
    return {"window": {"from": f"2031-06-{first}:00Z", "to": f"2031-06-{last}:00Z"}}


def window_ms(treasure: Json) -> list[int]:
    return [time_us(treasure["window"][key]) // 1000 for key in ("from", "to")]


class Keys(unittest.TestCase):
    def test_a_key_that_is_not_judged_is_named_and_kept(self) -> None:
        hunt = hunt_with({"voucher": True, "hint": "Look up"}, join={"code": "K7", "open": True})
        known, unjudged = hunt_keys.review(hunt)
        self.assertEqual((known, list(unjudged)), (hunt, ["treasures.voucher", "join.open"]))

    def test_an_unknown_key_is_named_and_removed_at_any_depth(self) -> None:
        known, unjudged = hunt_keys.review(hunt_with({"tips": [{"text": "Up", "wait_ms": 5}]}, bonus={"points": 1}))
        self.assertEqual(known, hunt_with({"tips": [{"text": "Up"}]}))
        self.assertEqual(unjudged, {"treasures.tips.wait_ms": hunt_keys.UNKNOWN, "bonus": hunt_keys.UNKNOWN})

    def test_an_unknown_value_of_a_rule_stops_the_run(self) -> None:
        with self.assertRaisesRegex(Failure, "cannot judge `treasures.match: regex`"):
            hunt_keys.review(hunt_with({"match": "regex"}))


class Times(unittest.TestCase):
    def test_times_keep_their_order_at_even_intervals(self) -> None:
        hunt = fitted(hunt_with(window("01T12:00", "01T12:01"), opens_at="2031-06-01T09:00:00Z",
                                frozen_at="2031-06-03T08:00:00Z", closes_at="2031-06-03T09:00:00Z"))
        self.assertEqual(window_ms(hunt["treasures"][0]), [4250, 8500])
        self.assertEqual([time_us(hunt[key]) // 1000 for key in ("opens_at", "frozen_at", "closes_at")],
                         [0, 12750, 17000])

    def test_a_window_outside_the_opening_hours_stays_outside(self) -> None:
        hunt = fitted(hunt_with(window("01T07:00", "01T09:00"), window("01T17:00", "01T18:00"),
                                opens_at="2031-06-01T09:00:00Z", closes_at="2031-06-01T17:00:00Z"))
        self.assertEqual([window_ms(one) for one in hunt["treasures"]], [[-17000, 0], [17000, 34000]])

    def test_the_interval_between_the_times_is_explained(self) -> None:
        _, changes = fit(hunt_with(window("01T12:00", "01T12:01")), [], 0, 30)
        self.assertIn("keep their order, but each comes 8.5 s after the one before", changes[-1])

    def test_a_lobby_opens_when_the_run_begins(self) -> None:
        self.assertEqual(fitted(hunt_with(lobby=True)), hunt_with(opens_at="1970-01-01T00:00:00.000Z"))

    def test_a_timer_s_limit_and_the_delays_of_tips_end_within_the_run(self) -> None:
        door = {"window": {"from": "2031-06-01T12:00:00Z"}, "tips": [{"delay_ms": 1000}, {"delay_ms": 7200000}, {}]}
        hunt = fitted(hunt_with(door, timer={"finish": "gate", "limit_ms": 3600000, "cutoff_ms": 5400000}))
        self.assertEqual(hunt["timer"], {"finish": "gate", "limit_ms": 6000, "cutoff_ms": 5400000})
        self.assertEqual(hunt["treasures"][0]["window"], {"from": "1970-01-01T00:00:08.500Z"})
        self.assertEqual(hunt["treasures"][0]["tips"], [{"delay_ms": 1000}, {"delay_ms": 4250}, {}])

    def test_a_long_decay_ends_with_the_run(self) -> None:
        decay = {"per_ms": 60000, "points": 10, "floor": 10, "delay_ms": 60000}
        self.assertEqual(fitted(hunt_with({"decay": decay}))["treasures"][0]["decay"],
                         {**decay, "per_ms": 2000, "delay_ms": 2000})


class Mistakes(unittest.TestCase):
    def test_a_treasure_that_nobody_found_has_its_likely_reason(self) -> None:
        for keys, reason in ((window("01T07:00", "01T09:00"), "ends before the hunt opens"),
                             (window("01T17:00", "01T18:00"), "begins after the hunt closes"),
                             (window("01T08:00", "01T18:00"), "try a longer one"),
                             ({"requires": ["well", "mill"]}, "it requires mill, which nobody found"),
                             ({"requires": ["well"], "unlock": {"reactions": 500}}, "has received 500 reactions"),
                             ({"requires": ["well", "mill"], "requires_any": 2}, "requires 2 of its prerequisites"),
                             ({"requires": ["well", "mill"], "requires_any": 1}, "try a longer one"),
                             ({"window": {"from": "2031-06-01T10:00:00Z"}}, "try a longer one"),
                             ({"one_of": "trees"}, "only one treasure of the group trees")):
            hunt = fitted(hunt_with(keys, opens_at="2031-06-01T09:00:00Z", closes_at="2031-06-01T17:00:00Z"))
            self.assertIn(reason, why_unfound(hunt, hunt["treasures"][0], {"well"}))

    def test_missing_pictures_are_left_out_of_warnings_without_codes_too(self) -> None:
        notes = [{"field": "look.logo", "code": "picture_missing"}, {"field": "rate", "code": "rate_missing"}]
        self.assertEqual(warnings_in({"notes": notes}), notes[1:])


class Limits(unittest.TestCase):
    FAR = {"at": {"x": 1000, "y": 0}}

    def test_limits_that_let_a_player_finish_stay_as_they_are(self) -> None:
        hunt = hunt_with({}, self.FAR, rate={"claims": 20, "per_ms": 1000}, max_speed=5000, join={"max": 2})
        played, changes = fit(hunt, ["a", "b"], 0, 20)
        self.assertEqual((played, changes), ({**hunt, "opens_at": played["opens_at"]}, []))

    def test_tight_limits_are_relaxed_in_the_copy_and_each_change_is_named(self) -> None:
        hunt = hunt_with({}, self.FAR, rate={"claims": 3, "per_ms": 60000}, max_speed=2, join={"max": 1})
        original = copy.deepcopy(hunt)
        played, changes = fit(hunt, ["a", "b"], 0, 20)
        self.assertEqual((played["rate"]["per_ms"], played["max_speed"], played["join"]["max"]), (5000, 1200, 2))
        self.assertEqual([change.split("`")[1] for change in changes], ["rate.per_ms", "max_speed", "join.max"])
        self.assertEqual(hunt, original)

    def test_the_speed_limit_stays_valid_on_a_huge_map(self) -> None:
        self.assertEqual(fitted(hunt_with({}, {"at": {"x": 2 ** 31 - 1, "y": 0}}, max_speed=2))["max_speed"], SPEED_MAX)

    def test_the_starts_go_to_as_many_players_as_there_are(self) -> None:
        hunt = hunt_with(route={"starts": {"anna": "zoo", "ben": "pond"}})
        self.assertEqual(fitted(hunt, 1)["route"]["starts"], {"p0": "zoo"})
        self.assertEqual(fitted(hunt, 3)["route"]["starts"], {"p0": "zoo", "p1": "pond"})

    def test_the_rate_of_the_load_follows_the_number_of_players(self) -> None:
        rates = [fitted_rate(hunt_with(), {"players": players, "seconds": 30, "rate": 200})
                 for players in (1, 50, 500, 10000)]
        self.assertEqual(rates, [10, 100, 200, 1000])


if __name__ == "__main__":
    main()
