"""Scenario files say what is wrong with them, and the same seed gives the same faults at the same
times."""

import tempfile
import unittest
from pathlib import Path

from faults import KINDS, MIX
from faults.broken_links import BrokenLink
from faults.quorums import QuorumLoss
from harness import Failure
from harness.cases import main
from scenario import Scenario, read

SCENARIOS = Path(__file__).resolve().parents[2] / "chaos" / "scenarios"


def parse(text: str) -> Scenario:
    with tempfile.TemporaryDirectory() as folder:
        path = Path(folder) / "made"
        path.write_text(text, encoding="utf-8")
        return read(path, sorted(KINDS))


class Scenarios(unittest.TestCase):
    def test_the_same_seed_gives_the_same_faults(self) -> None:
        made = parse("random any from 2..5 every 1..4 for 1..3\nkill two from 9")
        self.assertEqual(made.plan(7, MIX), made.plan(7, MIX))
        self.assertNotEqual(made.plan(7, MIX), made.plan(8, MIX))

    def test_what_is_broken_is_mended_while_they_still_play(self) -> None:
        made = parse("seconds 20\nkill any from 2 every 1..2 for 1..9")
        for seed in range(50):
            steps = made.plan(seed, MIX)
            self.assertGreater(len(steps), 5)
            self.assertTrue(all(step.at_s + step.for_s <= 17.01 for step in steps))

    def test_faults_come_in_the_order_of_their_times(self) -> None:
        times = [step.at_s for step in parse("kill n1 from 9\nstop n2 from 3").plan(1, MIX)]
        self.assertEqual(times, [3, 9])

    def test_each_fault_of_a_file_is_named_with_its_line(self) -> None:
        for text, words in (
                ("nodes 3\n\nkil any from 3", "made:3: 'kil' is neither"),
                ("kill|stp any from 3", "'kill|stp' is neither"),
                ("kill|random any from 3", "'kill|random' is neither"),
                ("random any from 3 required", "a random fault cannot be required"),
                ("nodes 99", "nodes takes a number from 1 to 12"),
                ("nodes many", "nodes takes a number from 1 to 12"),
                ("kill any", "'from' is missing"),
                ("kill any from", "a time is missing"),
                ("kill any from 3 every 0", "'every 0' is out of bounds"),
                ("kill any from 3 for 4..2", "'for 4..2' is out of bounds"),
                ("kill any from soon", "'from soon' is not a time"),
                ("kill any from 3 from 4", "'from' is repeated"),
                ("kill from 3", "kill needs a target: one of any"),
                ("kill n6 from 3", "there is no node n6"),
                ("kill zone-a from 3", "zone-a needs the setting 'zones 1'"),
                ("joiners 2\njoin n8 from 3", "there is no node n8"),
                ("after", "after takes the name of a scenario"),
                ("after nothing", "nothing"),
                ("after made", "a prelude cannot have a prelude of its own"),
                (f"nodes 3\nafter {SCENARIOS}/upgrade", "after takes the name of a scenario in the same folder"),
                ("editor 1\norganiser 1", "'editor 1' cannot be combined"),
                ("timers 1", "'timers 1' needs 'organiser 1'"),
                ("slow-store all from 3", "slow-store needs the setting 'photos 1'"),
                ("photos 1\nregion-down two from 3", "region-down cannot be combined"),
                ("nodes 9\njoiners 4", "there are at most 12 nodes")):
            with self.subTest(text), self.assertRaises(Failure) as raised:
                parse(text)
            self.assertIn(words, str(raised.exception))

    def test_the_command_line_changes_a_setting_within_its_bounds(self) -> None:
        made = parse("seconds 20")
        made.set("seconds", "300")
        self.assertEqual(made.settings["seconds"], 300)
        with self.assertRaisesRegex(ValueError, "seconds takes a number from 8 to 3600"):
            made.set("seconds", "7")

    def test_consecutive_seeds_take_alternatives_in_turn(self) -> None:
        made = parse("kill|stop|pause any from 3 required\ndeaf any from 5")
        for seed, kind in enumerate(("kill", "stop", "pause", "kill")):
            self.assertEqual([step.kind for step in made.plan(seed, MIX)], [kind, "deaf"])
            self.assertEqual(made.required(seed), [kind])

    def test_everything_mixes_all_faults_that_its_cluster_can_take(self) -> None:
        made = read(SCENARIOS / "everything", sorted(KINDS))
        kinds = {step.kind for seed in range(10) for part in (made.prelude, made) for step in part.plan(seed, MIX)}
        self.assertEqual(set(KINDS) - kinds, {"region-down", "lost-system", "lost-system-restarts",
                                              "lost-both-restarts", "noisy-neighbour", "raise-replicas", "lose-two"})

    def test_every_run_of_everything_requires_a_throttle_an_organiser_a_broken_link_and_an_outage(self) -> None:
        made = read(SCENARIOS / "everything", sorted(KINDS))
        for seed in range(100):
            throttle, organiser, link, outage = made.required(seed)
            self.assertEqual((throttle, organiser), ("throttled-volume", "greedy-organiser"))
            self.assertTrue(issubclass(KINDS[link], BrokenLink) and issubclass(KINDS[outage], QuorumLoss))
            self.assertEqual(made.omitted(made.plan(seed, MIX)), [])

    def test_all_scenarios_can_be_read_and_do_something(self) -> None:
        for path in SCENARIOS.iterdir():
            with self.subTest(path.name):
                made = read(path, sorted(KINDS))
                self.assertTrue(made.title)
                self.assertTrue(made.plan(1, MIX))


if __name__ == "__main__":
    main()
