"""The comparison with other systems, with scripted servers in their place."""

import tempfile
import unittest
from contextlib import nullcontext
from unittest import mock

import bench
from bench import cluster, rivals, versus
from bench.versus import Contest, Side, Trial, Workload
from harness import Failure
from harness.cases import main

# Of `ss -tinpHO`: two servers with a connection between them, one of them to a client, and a stranger.
SOCKETS = """\
ESTAB 0 0 127.0.0.1:1000 127.0.0.1:2000 users:(("a",pid=1,fd=5)) cubic segs_out:9 data_segs_out:7 x
ESTAB 0 0 127.0.0.1:2000 127.0.0.1:1000 users:(("b",pid=2,fd=5)) cubic segs_out:9 data_segs_out:5 x
ESTAB 0 0 127.0.0.1:1001 127.0.0.1:3000 users:(("a",pid=1,fd=6)) cubic segs_out:9 data_segs_out:100
ESTAB 0 0 127.0.0.1:3000 127.0.0.1:1001 users:(("c",pid=3,fd=5)) cubic segs_out:9 data_segs_out:100
ESTAB 0 0 127.0.0.1:4000 127.0.0.1:4001 cubic segs_out:9 data_segs_out:100
"""

SCALE = {"rounds": 3, "rival_s": 1, "passes": 2, "players": 1}
SINGLE, PACED, BATCHES = Workload(0, 1, (16, 48, 128)), versus.open_loop(4000), Workload(0, 100, (3, 12))


def trial(rate, p99_ms=1.0):
    return Trial(rate, p99_ms / 2, p99_ms, 10.0, 10.0, 0.5, None, 5.0)


def contest(sides, workloads, try_once, **scale):
    with mock.patch.object(versus, "try_once", try_once), mock.patch("os.sync"):
        Contest({**SCALE, **scale}, lambda text: None, lambda what, report: report).run(sides, workloads)


class Rounds(unittest.TestCase):
    SPEED = {"fast": {16: 8000, 48: 9000, 128: 7000, 3: 50000, 12: 90000}, "slow": {16: 3000, 48: 2000, 128: 1000}}

    def setUp(self):
        self.tried = []
        self.sides = [Side("fast", lambda: nullcontext("fast")), Side("slow", lambda: nullcontext("slow"), False)]
        contest(self.sides, (SINGLE, PACED, BATCHES), self.try_once)

    def try_once(self, side, at_once, options):
        """The machine gets slower all the time."""
        self.tried.append((side, options["rate"], options["batch"]))
        return trial(self.SPEED[side][at_once] * 0.99 ** len(self.tried), p99_ms=at_once), {}

    def test_each_side_runs_at_its_best_concurrency(self):
        self.assertEqual(self.sides[0].at_once, {SINGLE: 48, PACED: 16, BATCHES: 12})
        self.assertEqual(self.sides[1].at_once[SINGLE], 16)

    def test_a_side_skips_a_rate_that_it_cannot_sustain_and_batches_that_it_does_not_take(self):
        self.assertEqual({one for one in self.tried if one[0] == "slow"}, {("slow", 0, 1)})

    def test_the_order_alternates(self):
        turns = [side for side, rate, batch in self.tried if (rate, batch) == (0, 1)]
        self.assertEqual(turns[-6:], ["fast", "slow", "slow", "fast", "fast", "slow"])

    def test_ratios_are_taken_within_a_round(self):
        self.assertEqual([round(ratio, 2) for ratio in versus.ratios(*self.sides, SINGLE, "rate")], [3.09, 2.97, 3.09])


class Failures(unittest.TestCase):
    def test_only_another_system_gets_a_second_attempt(self):
        done = (trial(1), {})
        sides = [Side(name, nullcontext) for name in ("ours", "other")]
        try_once = mock.Mock(side_effect=[done, Failure("other"), done, done, done, Failure("ours")])
        with self.assertRaisesRegex(Failure, "ours"):
            contest(sides, [SINGLE], try_once, passes=0)
        self.assertEqual([len(side.trials[SINGLE]) for side in sides], [2, 2])

    def check_valkey(self, fcall=300, wait=3, replica_zincrby=30):
        """After three pipelines of 100 claims, with 30 finds."""
        pages = {1: f"cmdstat_fcall:calls={fcall},\ncmdstat_wait:calls={wait},\ncmdstat_zincrby:calls=30,",
                 2: f"cmdstat_zincrby:calls={replica_zincrby},"}
        with tempfile.TemporaryDirectory() as out, mock.patch.object(rivals, "ask", lambda port, *_: pages[port]):
            valkey = rivals.ValkeyCluster("", out, {})
            valkey.servers = list(pages)
            valkey.check({"acknowledged": 300, "outcomes": {"found": 30}}, batch=100)

    def test_valkey_must_have_done_what_was_reported(self):
        self.check_valkey()
        for wrong, message in (({"fcall": 299}, "FCALL 299"), ({"wait": 300}, "WAIT 300"),
                               ({"replica_zincrby": 29}, "ZINCRBY 59")):
            with self.assertRaisesRegex(Failure, message):
                self.check_valkey(**wrong)


class Tables(unittest.TestCase):
    def test_only_messages_between_servers_count(self):
        self.assertEqual(versus.count_messages(SOCKETS, [1, 2]), 12)
        self.assertEqual(versus.count_messages(SOCKETS, [3]), 0)

    def test_a_ratio_is_printed_with_its_range(self):
        row = cluster.ratio("valkey", "to Valkey")
        row.values += [2.5, 1.9, 3.1]
        self.assertEqual(bench.cells(row)[1], "2.50 (1.90 to 3.10)")

    def test_a_figure_that_was_not_measured_is_a_dash(self):
        side = Side("one", nullcontext, at_once={SINGLE: 16}, trials={SINGLE: [trial(1000), trial(3000)]})
        lines = {line[0].strip(): line[1] for line in versus.beside([side], (SINGLE, PACED))}
        self.assertEqual(lines["claims/s, 1 per request"], "2 000")
        self.assertEqual(lines["messages between servers per claim"], "-")
        self.assertEqual(lines["4 000 claims/s: p50, ms"], "-")


if __name__ == "__main__":
    main()
