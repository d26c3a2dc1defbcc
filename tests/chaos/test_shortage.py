"""The end of a shortage of descriptors or disk space, with a process that is slow to exit because of it."""

import itertools
import resource
import sys
import tempfile
import unittest
from pathlib import Path
from types import SimpleNamespace
from unittest.mock import Mock, PropertyMock, call, patch

from faults import KINDS
from faults.fault import exit_after_shortage
from harness.cases import main
from scenario import Step
from stage.disk import Disk
from stage.node import Node

WRITES = "cairn_log_turns_total"


class Shortage(unittest.TestCase):
    def start(self, seconds, code):
        """A process that logs a full disk, writes nothing more, and exits after the given time."""
        folder = Path(self.enterContext(tempfile.TemporaryDirectory()))
        node = Node("n1", SimpleNamespace(http="", host="", prefix=[]), folder, Path(sys.executable))
        script = f"import sys, time; print('the disk is nearly full'); time.sleep({seconds}); sys.exit({code})"
        node.command = lambda: [sys.executable, "-uc", script]
        node.metrics = Mock(return_value=[f"{WRITES} 7"])
        node.disk = Mock(spec=Disk)
        node.start()
        self.addCleanup(node.kill)
        return node

    def end(self, kind, node):
        fault = KINDS[kind](None, Step(0, 1, kind, "n1", 1, True))
        fault.nodes, fault.answers = [node], Mock(return_value=0)
        fault.end()
        self.assertEqual(node.disk.mock_calls, [call.remove("filler")] if kind == "disk-full" else [])
        return fault

    def test_a_node_that_exits_late_is_restarted(self):
        for kind, code in (("descriptors", 75), ("disk-full", 74)):
            with self.subTest(kind):
                node = self.start(1, code)
                first = node.process
                self.assertIn(f"exited with code {code}", self.end(kind, node).effect)
                self.assertIsNot(node.process, first)

    def test_a_node_may_exit_just_before_its_limit_is_restored(self):
        node = self.start(0, 75)
        self.assertTrue(node.ends_within(30))
        with patch.object(Node, "runs", PropertyMock(return_value=True)), patch.object(node, "start") as start:
            self.assertIn("exited with code 75", self.end("descriptors", node).effect)
        start.assert_called_once()

    def test_the_limit_of_a_surviving_node_is_restored(self):
        node = self.start(60, 0)
        _, hard = resource.getrlimit(resource.RLIMIT_NOFILE)
        resource.prlimit(node.process.pid, resource.RLIMIT_NOFILE, (50, hard))
        with patch("faults.fault.SURVIVED_S", 0):
            self.end("descriptors", node)
        self.assertEqual(resource.prlimit(node.process.pid, resource.RLIMIT_NOFILE), (hard, hard))

    def test_another_exit_is_left_for_the_judge(self):
        for kind in ("descriptors", "disk-full"):
            with self.subTest(kind):
                node = self.start(1, 1)
                self.end(kind, node)
                self.assertEqual(node.fell, 1)

    def test_the_wait_ends_after_two_writes(self):
        node = self.start(60, 0)
        node.metrics.side_effect = ([f"{WRITES} {at // 2}", f"other {at}"] for at in itertools.count())
        self.assertIsNone(exit_after_shortage(node))
        self.assertEqual(node.metrics.call_count, 5)

    def test_an_idle_node_is_not_awaited_forever(self):
        with patch("faults.fault.SURVIVED_S", 0.3):
            self.assertIsNone(exit_after_shortage(self.start(60, 0)))


if __name__ == "__main__":
    main()
