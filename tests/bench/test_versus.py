"""The parts of ./dev bench versus that need no server: the search, the rounds and the checks of a trial."""

import math
import subprocess
import sys
import tempfile
import time
import unittest
from contextlib import nullcontext
from pathlib import Path
from unittest import mock

from bench import conditions, rivals, versus
from bench.paired import Run
from harness import Failure
from harness.cases import main

RATES = [1000, 2000, 4000, 8000, 16000, 32000]


def report(p99_ms=1.0, **more):
    return {"acknowledged": 300, "unknown": 0, "unsent": 0, "outcomes": {"found": 30}, "p99_ms": p99_ms,
            "max_ms": p99_ms, **more}


class Search(unittest.TestCase):
    def test_it_ends_after_two_misses_and_tries_halfway(self):
        curve = versus.climb(RATES, lambda rate: 49 if rate <= 3000 else 50)
        self.assertEqual((list(curve), versus.highest(curve)), ([1000, 2000, 4000, 8000, 3000], 3000))

    def test_one_miss_does_not_end_it(self):
        curve = versus.climb(RATES, lambda rate: 80 if rate == 2000 or rate > 8000 else 5)
        self.assertEqual((list(curve), versus.highest(curve)), ([*RATES, 12000], 8000))

    def test_a_claim_without_a_response_makes_a_miss(self):
        self.assertEqual([versus.p99_ms(report(**more)) for more in ({}, {"unknown": 1}, {"unsent": 1})],
                         [1.0, math.inf, math.inf])


class Rounds(unittest.TestCase):
    def setUp(self):
        """Our side reaches 16 000, 8000 and 16 000 claims/s in its rounds, and sustains 13 500. The other reaches 4000,
        4000 and 2000, and sustains 4000."""
        def side(name, limits):
            def start(filled):
                self.order.append(name)
                limit = limits.pop(0) if len(limits) > 1 else limits[0]
                return nullcontext(lambda options: report(5.0 if options["rate"] <= limit else 500.0,
                                                          acknowledged=options["rate"] * options["seconds"]))
            return start

        self.order = []
        with tempfile.TemporaryDirectory() as out, mock.patch("os.sync"):
            self.result = Run("", Path(out), short=False, pairs=3, seconds=1, baseline=None)
            sides = {"ours": side("ours", [16000, 8000, 16000, 13500]),
                     "other": side("other", [4000, 4000, 2000, 4000])}
            versus.measure(self.result, sides, [versus.Workload("single", 1, 1, RATES, (">=", 1))])

    def test_the_order_alternates(self):
        self.assertEqual(self.order[:6], ["ours", "other", "other", "ours", "ours", "other"])

    def test_ratios_are_taken_within_a_round(self):
        self.assertEqual(self.result.figures[0].values, [4, 2, 8])

    def test_a_side_steps_down_from_its_median_until_it_holds_for_a_minute(self):
        self.assertEqual([line[:3] for line in self.result.tables[0][1:]],
                         [["ours", "14 000", "500.0"], ["other", "3 600", "5.0"], ["ours", "13 000", "5.0"]])
        self.assertEqual(self.result.figures[1].pairs, [(3600, 13000)])
        self.assertEqual(self.result.raw[-1]["what"], "ours, single, 13000 claims/s for 60 s")

    def test_a_side_that_never_holds_or_ends_early_fails(self):
        for result, message in ((report(500.0, acknowledged=60000), "none of 12"), (report(), "ended early")):
            sides = {"ours": lambda filled, result=result: nullcontext(lambda options: result)}
            with tempfile.TemporaryDirectory() as out, mock.patch("os.sync"), self.assertRaisesRegex(Failure, message):
                versus.sustain(Run("", Path(out), False, 1, 1, None), sides, versus.ROWS["single"], {"ours": 1000})

    def test_the_table_has_the_medians_of_the_steps_that_most_rounds_reached(self):
        self.assertEqual(self.result.tables[1][3:], [["4 000", "5.0", "5.0"], ["8 000", "5.0", "500.0"],
                                                     ["16 000", "5.0", "500.0"], ["32 000", "500.0", "-"]])


class Conditions(unittest.TestCase):
    def test_a_slow_disk_and_other_load_are_recorded(self):
        with (tempfile.TemporaryDirectory() as out, mock.patch("os.fdatasync", lambda _: time.sleep(0.2)),
              mock.patch.object(conditions, "machine_cpu_s", side_effect=[(10, 1), (1010, 1)]),
              conditions.watched(Path(out)) as found):
            pass
        self.assertGreaterEqual(found["longest_fsync_ms"], 200)
        self.assertGreater(found["other_cores"], 1)
        self.assertEqual(found["stolen_cores"], 0)

    def test_a_running_child_is_our_own_load(self):
        before = conditions.own_cpu_s()
        work = "import time\nwhile time.process_time() < 0.3: pass\nprint(flush=True)\ninput()"
        with subprocess.Popen([sys.executable, "-c", work], stdin=subprocess.PIPE, stdout=subprocess.PIPE) as child:
            child.stdout.readline()
            self.assertGreater(conditions.own_cpu_s() - before, 0.25)
            child.communicate(b"\n")


class Rival(unittest.TestCase):
    def check(self, fcall=300, wait=3, replica_zincrby=30):
        """After three pipelines of 100 claims, with 30 finds."""
        pages = {1: f"cmdstat_fcall:calls={fcall},\ncmdstat_wait:calls={wait},\ncmdstat_zincrby:calls=30,",
                 2: f"cmdstat_zincrby:calls={replica_zincrby},"}
        with tempfile.TemporaryDirectory() as out, mock.patch.object(rivals, "ask", lambda port, *_: pages[port]):
            valkey = rivals.Cluster("valkey-server", "", out, {})
            valkey.ports = list(pages)
            valkey.check(report(), batch=100)

    def test_it_must_have_done_what_was_reported(self):
        self.check()
        for wrong, message in (({"fcall": 299}, "FCALL 299"), ({"wait": 300}, "WAIT 300"),
                               ({"replica_zincrby": 29}, "ZINCRBY 59")):
            with self.assertRaisesRegex(Failure, message):
                self.check(**wrong)


if __name__ == "__main__":
    main()
