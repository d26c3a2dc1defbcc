"""What ./dev bench scale is made of, without a cluster: the search for the highest rate,
and the groups that hold processes to their share."""

import contextlib
import subprocess
import sys
import tempfile
import time
import unittest
from pathlib import Path
from typing import Any

from bench import scale, shares
from harness import Failure
from harness.cases import main


class Search(unittest.TestCase):
    def test_finds_what_a_server_can_take_from_wherever_it_begins(self) -> None:
        for most in (37.0, 2900.0, 90000.0):
            for first in (most / 30, most, most * 30):
                found = scale.search(most.__ge__, first, 1.05)
                self.assertLessEqual(found, most)
                self.assertGreaterEqual(found * 1.05, most)

    def test_a_single_bad_moment_does_not_count(self) -> None:
        tried: list[float] = []

        def holds(rate: float) -> bool:
            tried.append(rate)
            return rate <= 1000 and tried.count(rate) > 1

        self.assertGreaterEqual(scale.search(holds, 500, 1.05) * 1.05, 1000)

    def test_gives_up_on_a_server_that_answers_nothing_in_time(self) -> None:
        with self.assertRaises(Failure):
            scale.search(lambda rate: False, 1000, 1.05)

    def test_small_machines_carry_fewer_nodes(self) -> None:
        self.assertEqual(scale.plan(2, (3, 6, 9))[1], (3, 6, 9))
        self.assertEqual(scale.plan(1, (3, 4, 9))[1], (3, 4))
        with self.assertRaisesRegex(Failure, "too few processors"):
            scale.plan(1, (3, 6, 9))
        self.assertLess(9 * scale.plan(2, (3, 6, 9))[0], 2)
        self.assertEqual(scale.plan(64, (3, 6, 9))[0], scale.SHARE_MAX)


def trial(rate: float, **values: Any) -> scale.Trial:
    """One that its nodes, the players and the machine carried with ease."""
    easy: dict[str, Any] = {"holds": True, "p99_ms": 9.0, "cpu_us": 50.0, "used": 0.5,
                            "busiest": 0.6, "late_ms": 0.1, "players_cpu": 0.2, "idle": 0.4}
    return scale.Trial(rate=rate, **{**easy, **values})


class Limit(unittest.TestCase):
    def test_a_late_or_busy_load_generator_and_a_full_machine_are_named(self) -> None:
        self.assertEqual(trial(100).limit(), "")
        self.assertEqual(trial(100, late_ms=20.0).limit(), "cairn-load")
        self.assertEqual(trial(100, players_cpu=0.95).limit(), "cairn-load")
        self.assertEqual(trial(100, idle=0.01).limit(), "the machine")
        self.assertEqual(trial(100, idle=0.01, busiest=0.99).limit(), "the machine")

    def test_the_lowest_rate_that_failed_tells_it(self) -> None:
        late = {"holds": False, "late_ms": 20.0}
        trials = [trial(100), trial(200, holds=False), trial(150, **late), trial(150, **late)]
        self.assertEqual(scale.most_of(trials), scale.Most(trials[0], "cairn-load"))
        trials.append(trial(150, holds=False))
        self.assertEqual(scale.most_of(trials).limit, "")
        # One that failed first and held then was no limit.
        trials += [trial(120, **late), trial(120)]
        self.assertEqual(scale.most_of(trials), scale.Most(trials[-1], ""))

    def test_a_round_that_something_else_held_back_counts_only_where_all_were(self) -> None:
        held = [scale.Most(trial(rate), "the machine") for rate in (100, 300, 200)]
        found = scale.Found(3, "any", held)
        self.assertEqual(found.typical(), held[2])
        found.rounds.append(scale.Most(trial(250), ""))
        self.assertEqual(found.counted(), [scale.Most(trial(250), "")])


class Groups(unittest.TestCase):
    def test_the_controller_is_found_in_version_1(self) -> None:
        with tempfile.TemporaryDirectory() as folder:
            mounts = (f"proc /proc proc rw 0 0\n"
                      f"cgroup {folder} cgroup rw,cpu,cpuacct 0 0\n")
            own = "2:memory:/elsewhere\n1:cpu,cpuacct:/jobs/low\n0::/\n"
            self.assertEqual(shares.find_parent(mounts, own), (1, Path(folder)))
            Path(folder, "jobs", "low").mkdir(parents=True)
            self.assertEqual(shares.find_parent(mounts, own), (1, Path(folder, "jobs", "low")))
        with self.assertRaisesRegex(Failure, "no control groups"):
            shares.find_parent("proc /proc proc rw 0 0\n", own)

    def test_in_version_2_the_nearest_group_that_gives_the_controller_is_taken(self) -> None:
        with tempfile.TemporaryDirectory() as folder:
            slice_, job = Path(folder, "slice"), Path(folder, "slice", "job")
            job.mkdir(parents=True)
            for group, given in ((Path(folder), "cpu io"), (slice_, "cpuset cpu"), (job, "")):
                (group / "cgroup.subtree_control").write_text(given + "\n", encoding="ascii")
            mounts = f"cgroup2 {folder} cgroup2 rw,relatime 0 0\n"
            self.assertEqual(shares.find_parent(mounts, "0::/slice/job\n"), (2, slice_))
            for group in (Path(folder), slice_):
                (group / "cgroup.subtree_control").write_text("cpuset\n", encoding="ascii")
            with self.assertRaisesRegex(Failure, "does not name cpu"):
                shares.find_parent(mounts, "0::/slice/job\n")

    def test_each_version_is_told_the_same(self) -> None:
        self.assertEqual(shares.limits(1, 4000),
                         {"cpu.cfs_period_us": "4000", "cpu.cfs_quota_us": "1000"})
        self.assertEqual(shares.limits(2, 4000), {"cpu.max": "1000 4000"})

    def test_no_share_needs_a_period_above_ten_milliseconds(self) -> None:
        with self.assertRaises(ValueError):
            shares.Shares(0.05)

    def test_a_process_is_held_and_no_trace_is_left(self) -> None:
        with contextlib.ExitStack() as stack:
            try:
                held = stack.enter_context(shares.Shares(0.2))
            except Failure as failure:
                self.skipTest(str(failure))
            made = held.group
            busy = stack.enter_context(
                subprocess.Popen([sys.executable, "-c", "while True: pass"]))
            try:
                statistics = held.hold("busy", busy.pid) / "cpu.stat"
                while "nr_throttled 0\n" in statistics.read_text(encoding="ascii"):
                    time.sleep(0.01)
            finally:
                busy.kill()
        self.assertIsNotNone(made)
        self.assertFalse(made is not None and made.exists())


if __name__ == "__main__":
    main()
