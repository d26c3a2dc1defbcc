"""The parts of ./dev bench versus that need no server: the search, the rounds and the checks of a trial."""

import math
import tempfile
import unittest
from contextlib import nullcontext
from pathlib import Path
from unittest import mock

from bench import rivals, versus
from bench.paired import Run
from harness import Failure
from harness.cases import main

RATES = [1000, 2000, 4000, 8000, 16000, 32000]


def report(p99_ms=1.0, **more):
    return {"acknowledged": 300, "unknown": 0, "unsent": 0, "outcomes": {"found": 30}, "p99_ms": p99_ms, **more}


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
        """Our side sustains 16 000, 8000 and 16 000 claims/s in its rounds, and the other 4000, 4000 and 2000."""
        def side(name, limits):
            def start():
                self.order.append(name)
                limit = limits.pop(0)
                return nullcontext(lambda options: report(5.0 if options["rate"] <= limit else 500.0))
            return start

        self.order = []
        with tempfile.TemporaryDirectory() as out, mock.patch("os.sync"):
            self.result = Run("", Path(out), short=False, pairs=3, seconds=1, baseline=None)
            sides = {"ours": side("ours", [16000, 8000, 16000]), "other": side("other", [4000, 4000, 2000])}
            versus.measure(self.result, sides, [versus.Workload("single", 1, 1, RATES, (">=", 1))])

    def test_the_order_alternates(self):
        self.assertEqual(self.order, ["ours", "other", "other", "ours", "ours", "other"])

    def test_ratios_are_taken_within_a_round(self):
        self.assertEqual(self.result.figures[0].values, [4, 2, 8])

    def test_the_table_has_the_medians_of_the_steps_that_most_rounds_reached(self):
        self.assertEqual(self.result.tables[0][3:], [["4 000", "5.0", "5.0"], ["8 000", "5.0", "500.0"],
                                                     ["16 000", "5.0", "500.0"], ["32 000", "500.0", "-"]])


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
