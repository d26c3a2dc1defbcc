"""What comparing Cairn with others is made of, without any of them."""

import sys
import unittest
from contextlib import nullcontext
from typing import Any
from unittest import mock

from bench import versus
from bench.versus import Contest, Side, Trial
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

SCALE = {"runs": 3, "rival_s": 1, "rival_rate": 4000, "at_once": (16, 48, 128), "passes": 2, "players": 1}


def trial(rate: float, p99_ms: float = 1.0) -> Trial:
    return Trial(rate, p99_ms / 2, p99_ms, 10.0, 0.5, None, 5.0)


class Versus(unittest.TestCase):
    def test_messages_are_those_between_servers(self) -> None:
        self.assertEqual(versus.count_messages(SOCKETS, [1, 2]), 12)
        self.assertEqual(versus.count_messages(SOCKETS, [3]), 0)

    def test_a_side_is_compared_at_its_best_and_in_the_same_round(self) -> None:
        """Fast takes most with 48 at a time, slow with 16; the machine gets slower all the time."""
        speed = {"fast": {16: 8000, 48: 9000, 128: 7000}, "slow": {16: 3000, 48: 2000, 128: 1000}}
        tried: list[tuple[str, int, int]] = []

        def one_try(side: str, at_once: int, options: dict[str, Any]) -> tuple[Trial, dict[str, Any]]:
            tried.append((side, at_once, options["rate"]))
            drift = 0.99 ** (len(tried) // 2)
            return trial(speed[side][at_once] * drift, p99_ms=at_once), {}

        sides = [Side(name, lambda name=name: nullcontext(name)) for name in speed]  # type: ignore
        with mock.patch.object(versus, "try_once", one_try):
            Contest(SCALE, lambda text: None, lambda what, report: report).run(sides, (0, 4000))
        self.assertEqual(sides[0].at_once, {0: 48, 4000: 16})
        self.assertEqual(sides[1].at_once, {0: 16})  # it does not take 4000 a second
        self.assertNotIn(("slow", 16, 4000), tried)
        self.assertEqual([len(side.trials[0]) for side in sides], [3, 3])
        for ratio in versus.ratios(*sides, 0, "rate"):
            self.assertAlmostEqual(ratio, 3, delta=0.3)

    def test_another_system_that_fails_once_has_another_try(self) -> None:
        tries = iter([(trial(1), {}), Failure("gone"), (trial(2), {}), (trial(1), {}), (trial(2), {}),
                      Failure("ours")])
        sides = [Side("ours", lambda: nullcontext(mock.Mock()), {0: 16}),
                 Side("other", lambda: nullcontext(mock.Mock()), {0: 16})]
        contest = Contest(SCALE, lambda text: None, lambda what, report: report)
        with mock.patch.object(versus, "try_once", side_effect=tries), self.assertRaisesRegex(Failure, "ours"):
            contest.run(sides, (0,))
        self.assertEqual([len(side.trials[0]) for side in sides], [2, 2])

    def test_what_nobody_could_measure_stays_open(self) -> None:
        side = Side("one", lambda: nullcontext(mock.Mock()), {0: 16}, {0: [trial(1000), trial(3000)]})
        lines = {line[0].strip(): line[1] for line in versus.beside([side], 4000)}
        self.assertEqual(lines["claims/s"], "2 000")
        self.assertEqual(lines["messages between servers per claim"], "-")
        self.assertEqual(lines["4 000 claims/s: p50, ms"], "-")


if __name__ == "__main__":
    sys.dont_write_bytecode = True
    main()
