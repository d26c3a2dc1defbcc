"""The parts of ./dev bench cores that need no node: merged reports and CPU shares per thread."""

import contextlib
import os
import subprocess
import sys
import tempfile
import time
import unittest
from pathlib import Path
from types import SimpleNamespace
from unittest import mock

from bench import rivals, shares
from bench.cluster import Spell
from bench.cores import scaling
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
