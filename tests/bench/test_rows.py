"""The checks that keep a failed run of the load generator out of the figures."""

import tempfile
import unittest
from unittest.mock import Mock, patch

from bench import rows
from bench.node import BenchNode
from harness import Failure
from harness.cases import main


class Handshakes(unittest.TestCase):
    def measure(self, **report):
        folder = self.enterContext(tempfile.TemporaryDirectory())
        node = BenchNode(folder, folder)
        self.addCleanup(node.close)
        series = ("cairn_http_handshakes_total", "cairn_tick_late_seconds_count",
                  'cairn_tick_late_seconds_bucket{le="0.001"}')
        node.metrics = Mock(side_effect=[dict.fromkeys(series, 0), dict.fromkeys(series, 1000)])
        with patch("bench.node.run_json", return_value=report):
            rows.Bench(folder, folder, {"handshake_rate": 1000, "seconds": 1}, Mock()).shake_hands(node)
        return rows.BY_KEY["handshakes"].values.pop()

    def test_the_figure_is_the_longest_wait(self):
        self.assertEqual(self.measure(acknowledged=1000, unknown=0, max_ms=700), 700)

    def test_a_timeout_is_not_reported_as_the_longest_wait(self):
        with self.assertRaisesRegex(Failure, "920 claims got no response"):
            self.measure(acknowledged=80, unknown=920, max_ms=4972)


if __name__ == "__main__":
    main()
