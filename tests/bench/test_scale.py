"""The parts of ./dev bench scale that need no node: its arithmetic, its checks of the load, and its plot."""

import math
import statistics
import unittest
from xml.etree import ElementTree

from bench import plot, scale
from harness import Failure
from harness.cases import main

RATE = 50
SVG = "{http://www.w3.org/2000/svg}"


def measured(idle_us: float, claim_us: float) -> scale.Round:
    """A claim takes one entry, six messages and three fsyncs. Forwarding adds two messages and 100 µs."""
    return {"idle": scale.Usage(idle_us, 4, 80, 2),
            "leader": scale.Usage(idle_us + RATE * claim_us, 4 + RATE, 80 + RATE * 6, 2 + RATE * 3),
            "any": scale.Usage(idle_us + RATE * (claim_us + 100), 4 + RATE, 80 + RATE * 8, 2 + RATE * 3)}


def results(*large_us: float, large_idle_us: float = 30000) -> scale.Results:
    """Three rounds, between which the machine's speed changes."""
    return scale.Results(RATE, {3: [measured(10000, claim_us) for claim_us in (400, 800, 500)],
                                24: [measured(large_idle_us, claim_us) for claim_us in large_us]})


def missed(found: scale.Results) -> list[str]:
    return [figure.key for figure in found.ratios() if not figure.holds()]


class Figures(unittest.TestCase):
    def test_each_size_has_its_own_idle_usage_subtracted(self) -> None:
        tables = results(440, 800, 650).tables()
        for line in ("| CPU above idle per claim sent to the leader | 500 µs | 650 µs |",
                     "| CPU above idle per claim sent to any node | 600 µs | 750 µs |",
                     "| its Raft entries | 1.00 | 1.00 |", "| its peer messages | 8.00 | 8.00 |",
                     "| CPU of an idle node, % of a core | 1.0 | 3.0 |"):
            self.assertIn(line, tables)

    def test_a_ratio_is_the_median_of_the_rounds_ratios(self) -> None:
        self.assertIn("| sent to the leader | 1.10 (1.00 to 1.30) | 1.73 (1.40 to 1.79) |",
                      results(440, 800, 650).tables())

    def test_only_the_median_is_held_to_the_bound(self) -> None:
        self.assertEqual(missed(results(400, 800, 5000, large_idle_us=10000)), [])
        self.assertIn("claims sent to the leader, ratio above idle", missed(results(400, 8000, 5000)))

    def test_idle_work_that_grows_exceeds_a_bound(self) -> None:
        self.assertEqual(missed(results(400, 800, 500, large_idle_us=90000)),
                         [f"claims sent {title}, ratio including idle" for title in scale.ROUTES.values()])


class Load(unittest.TestCase):
    STEADY = {"acknowledged": 299, "seconds": 2.0, "rate": 149.5, "p99_ms": 9.0, "refused": 0, "unknown": 0,
              "retries": 0}

    def test_a_steady_load_passes(self) -> None:
        scale.require_steady(self.STEADY, 150)

    def test_a_failed_claim_or_a_late_load_fails(self) -> None:
        for change in ({"refused": 1}, {"unknown": 1}, {"retries": 1}, {"acknowledged": 200}, {"p99_ms": 900.0}):
            with self.subTest(change), self.assertRaises(Failure):
                scale.require_steady(self.STEADY | change, 150)


class Plot(unittest.TestCase):
    def test_an_axis_has_round_steps_from_zero(self) -> None:
        self.assertEqual(plot.ticks(730), [0, 200, 400, 600, 800])
        self.assertEqual(plot.ticks(500), [0, 100, 200, 300, 400, 500])
        self.assertEqual(plot.ticks(2.3), [0, 0.5, 1, 1.5, 2, 2.5])

    def test_a_point_is_as_high_as_its_value(self) -> None:
        panel = plot.Panel("a < b", {"line": {3: [0], 6: [100, 250, 260], 12: [500]}}, statistics.median)
        picture = ElementTree.fromstring(plot.draw("title", "nodes", [panel]))
        self.assertEqual([float(point.attrib["cy"]) for point in picture.iter(SVG + "circle")],
                         [plot.BOTTOM, (plot.BOTTOM + plot.TOP) / 2, plot.TOP])

    def test_a_line_ends_where_it_leaves_the_chart(self) -> None:
        panel = plot.Panel("", {"": {1: [50], 2: [math.inf], 4: [50]}}, statistics.median, ceiling=100)
        line, = ElementTree.fromstring(plot.draw("title", "rate", [panel])).iter(SVG + "polyline")
        self.assertEqual([int(point.split(",")[1]) for point in line.attrib["points"].split()],
                         [(plot.BOTTOM + plot.TOP) / 2, plot.TOP])

    def test_both_routes_and_idle_are_plotted(self) -> None:
        picture = ElementTree.fromstring(results(440, 800, 650).plot())
        self.assertEqual([len(panel.findall(SVG + "polyline")) for panel in picture.iter(SVG + "g")], [2, 1])


if __name__ == "__main__":
    main()
