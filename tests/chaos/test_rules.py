"""The judge's model of the speed limit, of answers, routes and late claims, and of the times that a pause moves."""

import unittest
from dataclasses import replace

from harness.cases import main
from judge.distance import between
from judge.routes import Route, by_key, key
from judge.rules import Hunt, Player, Treasure, View, judge, write_down
from judge.typed import answer_code
from judge.versions import extended

HUNT = Hunt((Treasure("gate", 0, 0, 5, 10), Treasure("cellar", 0, 0, 0, 10, code="K7")), frozenset(), 0, 0,
            max_speed=10)
STRICT = replace(HUNT, max_speed_misses=True)


def outcomes(hunt: Hunt, *claims: int | str) -> list[str]:
    """Of one claim per second, each at that x or with that code."""
    player, told = Player("anna", 0, 0), []
    for seq, claim in enumerate(claims, 1):
        action = {"seq": seq, "time_ms": 0, **({"code": claim} if isinstance(claim, str) else {"x": claim, "y": 0})}
        [ruling] = judge(hunt, player, action, seq * 1000000, View(0, lambda _: 0, 0))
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


class Photos(unittest.TestCase):
    def test_a_photo_neither_meets_the_speed_limit_nor_moves_the_player(self) -> None:
        hunt = replace(STRICT, treasures=(*STRICT.treasures, Treasure("view", 900, 0, 5, 10, photos=3)))
        player, told = Player("anna", 0, 0), []
        photo = {"x": 900, "treasure": "view", "photo": f"{0:013}-{0:064}"}
        for seq, more in enumerate(({"x": 0}, photo, {"x": 9}), 1):
            action = {"seq": seq, "time_ms": 0, "y": 0, **more}
            [ruling] = judge(hunt, player, action, seq * 1000000, View(0, lambda _: 0, 0))
            write_down(hunt, player, action, seq * 1000000 << 12, 0, ruling)
            told.append(ruling.outcome)
        self.assertEqual(told, ["found", "found", "nothing"])


class Geo(unittest.TestCase):
    """A degree of latitude is 111 195 m on the sphere."""

    HUNT = Hunt((Treasure("gate", 0, 0, 1000, 10), Treasure("well", 0, 10 ** 5, 1000, 10)), frozenset(), 0, 0, geo=True)

    def possible(self, metres_north: float, hunt: Hunt = HUNT, player: Player = Player("anna", 0, 0)) -> set[str]:
        action = {"time_ms": 0, "lat": metres_north / 111195, "lon": 0}
        return {one.treasure.id if one.treasure else one.outcome
                for one in judge(hunt, player, action, 1000000, View(0, lambda _: 0, 0))}

    def test_both_outcomes_are_accepted_only_within_the_documented_error_of_a_radius(self) -> None:
        self.assertEqual([self.possible(metres) for metres in (-996, -998, -1002, -1004)],
                         [{"gate"}, {"gate", "nothing"}, {"gate", "nothing"}, {"nothing"}])

    def test_either_treasure_is_accepted_only_if_both_are_about_as_near(self) -> None:
        self.assertEqual([self.possible(metres) for metres in (553, 556, 559)], [{"gate"}, {"gate", "well"}, {"well"}])

    def test_the_first_of_two_treasures_at_one_place_is_found(self) -> None:
        twins = replace(self.HUNT, treasures=(Treasure("gate", 0, 0, 1000, 10), Treasure("twin", 0, 0, 1000, 10)))
        self.assertEqual(self.possible(500, twins), {"gate"})

    def test_the_speed_limit_has_the_same_error(self) -> None:
        hunt, player = replace(self.HUNT, max_speed=500), Player("anna", 0, 0, position=((0, 0), 0))
        self.assertEqual([self.possible(metres, hunt, player) for metres in (498, 500, 502)],
                         [{"gate"}, {"gate", "too_fast"}, {"too_fast"}])

    def test_a_radius_reaches_across_the_antimeridian(self) -> None:
        self.assertEqual(between((1799999000, 0), (-1799999000, 0), geo=True).exceeds(23), {False})


class Answers(unittest.TestCase):
    def test_the_reference_vector(self) -> None:
        self.assertEqual(answer_code("zoo", "L’Éléphant !"), "L5ZYQDQE3PL5TV7D26VENA65")

    def test_spelling_is_ignored_but_a_voicing_mark_is_not(self) -> None:
        for one, other in (("Straße", "STRASSE"), ("KİWİ２０۲٦", "kıwı 2026"), ("ｿﾞｳ", "ぞう"), ("3.14", "314")):
            self.assertEqual(answer_code("zoo", one), answer_code("zoo", other))
        self.assertNotEqual(answer_code("zoo", "か"), answer_code("zoo", "が"))


class Routes(unittest.TestCase):
    PLAYER = "4be0643f-1d98-573b-97cd-ca98a65347dd"
    STATIONS = ("gate", "zoo", "pond", "trees")

    def test_the_reference_vector(self) -> None:
        self.assertEqual(key(self.PLAYER, "gate"), 0xe3b56925f3d74191)
        self.assertEqual(Route("rotate", self.STATIONS).of(self.PLAYER), ["pond", "trees", "gate", "zoo"])
        self.assertEqual(Route("shuffle", self.STATIONS).of(self.PLAYER), ["pond", "trees", "zoo", "gate"])
        self.assertEqual(by_key(self.PLAYER, ("oak", "elm"))[0], "elm")

    def test_a_start_names_its_player_by_id_or_hashed_id(self) -> None:
        for name in (self.PLAYER, "a11a5000-0000-3edb-9d74-c74fccb0d79a"):
            self.assertEqual(Route("rotate", self.STATIONS, starts=((name, "zoo"),)).of(self.PLAYER)[0], "zoo")


class LateClaims(unittest.TestCase):
    def test_a_claim_counts_if_made_before_closing_and_received_before_the_grace_period_ends(self) -> None:
        hunt = replace(HUNT, closes_us=5000, late_us=2000)
        times = ((5, 4999), (5, 5000), (4, 6999), (4, 7000))
        told = [judge(hunt, Player("anna", 0, 0), {"time_ms": time_ms, "x": 0, "y": 0}, t_us,
                      View(0, lambda _: 0, 0))[0].outcome for time_ms, t_us in times]
        self.assertEqual(told, ["found", "ended", "found", "ended"])


class Pauses(unittest.TestCase):
    def test_a_freeze_moves_only_if_it_had_not_begun(self) -> None:
        hunt = replace(HUNT, frozen_us=1000)
        self.assertEqual([extended(hunt, since_us, 50).frozen_us for since_us in (999, 1000)], [1050, 1000])


if __name__ == "__main__":
    main()
