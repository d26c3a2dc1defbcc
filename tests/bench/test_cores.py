"""The parts of ./dev bench cores that need no node: merged reports, the search and CPU shares per thread."""

import contextlib
import os
import subprocess
import sys
import tempfile
import time
import unittest
from pathlib import Path
from types import SimpleNamespace
from typing import Any
from unittest import mock

from bench import rivals, shares
from bench.cluster import Spell
from bench.cores import scaling, search
from harness import Failure
from harness.cases import main

# The main thread sleeps. One other thread spins, and two more have names that differ from its own only slightly.
THREADS = """
import pathlib, threading
named = threading.Barrier(4)
def run(name):
    pathlib.Path("/proc/thread-self/comm").write_text(name)
    named.wait()
    while name == "spin-0":
        pass
    threading.Event().wait()
for name in ("spin-0", "spin-0-tls", "spin-"):
    threading.Thread(target=run, args=[name]).start()
named.wait()
print(flush=True)
"""


class Reports(unittest.TestCase):
    def test_simultaneous_loads_add_their_counts_and_keep_the_worst_latency(self) -> None:
        one = dict(rate=10, acknowledged=20, unknown=0, refused=0, unsent=1, retries=0, p99_ms=90, late_p99_ms=1)
        merged = scaling.merge([one, {**one, "p99_ms": 30, "late_p99_ms": 5}])
        self.assertEqual(merged, {**one, "rate": 20, "acknowledged": 40, "unsent": 2, "late_p99_ms": 5})


class Products(unittest.TestCase):
    def test_a_link_to_valkey_is_not_taken_for_redis(self) -> None:
        for target, is_redis in (("valkey-server", False), ("redis-check-rdb", True)):
            with tempfile.TemporaryDirectory() as folder, mock.patch.dict(os.environ, PATH=folder):
                Path(folder, target).touch(0o700)
                Path(folder, "redis-server").symlink_to(target)
                self.assertEqual(rivals.RedisCluster.is_there(), is_redis)
                self.assertEqual(rivals.ValkeyCluster.is_there(), not is_redis)


class Search(unittest.TestCase):
    def test_finds_the_highest_rate_from_any_start(self) -> None:
        for most in (37.0, 2900.0, 90000.0):
            for first in (most / 30, most, most * 30):
                found = search.search(most.__ge__, first, 1.05)
                self.assertLessEqual(found, most)
                self.assertGreaterEqual(found * 1.05, most)

    def test_a_rate_that_fails_once_is_retried(self) -> None:
        tried: list[float] = []

        def holds(rate: float) -> bool:
            tried.append(rate)
            return rate <= 1000 and tried.count(rate) > 1

        self.assertGreaterEqual(search.search(holds, 500, 1.05) * 1.05, 1000)

    def test_gives_up_on_a_server_that_answers_nothing_in_time(self) -> None:
        with self.assertRaises(Failure):
            search.search(lambda rate: False, 1000, 1.05)


def trial(rate: float, **values: Any) -> search.Trial:
    """By default, one that held with capacity to spare."""
    easy: dict[str, Any] = {"holds": True, "p99_ms": 9.0, "late_ms": 0.1, "players_cpu": 0.2, "idle": 0.4}
    return search.Trial(rate=rate, **{**easy, **values})


class Limit(unittest.TestCase):
    def test_a_late_or_busy_load_generator_and_a_full_machine_are_named(self) -> None:
        self.assertEqual(trial(100).limit(), "")
        self.assertEqual(trial(100, late_ms=20.0).limit(), "cairn-load")
        self.assertEqual(trial(100, players_cpu=0.95).limit(), "cairn-load")
        self.assertEqual(trial(100, idle=0.01).limit(), "the machine")

    def test_the_lowest_rate_that_failed_decides(self) -> None:
        late = {"holds": False, "late_ms": 20.0}
        trials = [trial(100), trial(200, holds=False), trial(150, **late), trial(150, **late)]
        self.assertEqual(search.most_of(trials), search.Most(trials[0], "cairn-load"))
        trials.append(trial(150, holds=False))
        self.assertEqual(search.most_of(trials).limit, "")
        # A rate that held when it was retried is no limit.
        trials += [trial(120, **late), trial(120)]
        self.assertEqual(search.most_of(trials), search.Most(trials[-1], ""))

    def test_rounds_with_another_bottleneck_count_only_if_all_have_one(self) -> None:
        held = [search.Most(trial(rate), "the machine") for rate in (100, 300, 200)]
        self.assertEqual(search.typical(held), held[2])
        unhindered = search.Most(trial(250), "")
        self.assertEqual(search.typical([*held, unhindered]), unhindered)


class Groups(unittest.TestCase):
    def test_both_versions_get_the_same_quota(self) -> None:
        self.assertEqual(shares.limits(1, 4000),
                         {"cpu.cfs_period_us": "4000", "cpu.cfs_quota_us": "1000"})
        self.assertEqual(shares.limits(2, 4000), {"cpu.max": "1000 4000"})

    def test_no_share_needs_a_period_above_ten_milliseconds(self) -> None:
        with self.assertRaises(ValueError):
            shares.Shares(0.05)


class Threads(unittest.TestCase):
    def start(self, stack: contextlib.ExitStack) -> tuple["subprocess.Popen[bytes]", int]:
        """Returns the process and its spinning thread."""
        process = stack.enter_context(subprocess.Popen([sys.executable, "-c", THREADS], stdout=subprocess.PIPE))
        stack.callback(process.kill)
        assert process.stdout is not None
        process.stdout.readline()
        (spinning,) = shares.threads_named(process.pid, r"spin-\d+")
        return process, spinning

    def test_cpu_time_is_charged_to_the_thread_that_used_it(self) -> None:
        with contextlib.ExitStack() as stack:
            process, spinning = self.start(stack)
            spell = Spell([SimpleNamespace(process=process)])
            while (used := spell.threads_s()[0])[spinning] < 0.1:
                time.sleep(0.01)
            self.assertLess(used[process.pid], used[spinning])

    def test_each_thread_has_its_own_share_and_no_group_is_left(self) -> None:
        with contextlib.ExitStack() as stack:
            try:
                held = stack.enter_context(shares.Shares(0.2))
            except Failure as failure:
                self.skipTest(str(failure))
            process, spinning = self.start(stack)
            groups = held.hold_threads("threads", process.pid, [process.pid, spinning])
            members = "cgroup.threads" if held.version == 2 else "tasks"
            self.assertEqual([(group / members).read_text(encoding="ascii") for group in groups],
                             [f"{process.pid}\n", f"{spinning}\n"])
            while "nr_throttled 0\n" in (groups[1] / "cpu.stat").read_text(encoding="ascii"):
                time.sleep(0.01)
        self.assertFalse(groups[0].parent.parent.exists())


if __name__ == "__main__":
    main()
