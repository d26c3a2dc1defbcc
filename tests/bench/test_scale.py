"""The parts of ./dev bench scale that need no node: its arithmetic, its check of saturation, and its plot."""

import math
import statistics
import unittest
from contextlib import nullcontext
from xml.etree import ElementTree

from bench import plot, scale
from bench.capacity import QUOTA, Trial
from harness import Failure
from harness.cases import main

SVG = "{http://www.w3.org/2000/svg}"


def trial(claims_per_s, used=1.0):
    return Trial(claims_per_s, claims_per_s, [0.0, used * QUOTA.cores], 1.0)


def results(*large):
    """Three rounds, between which the machine's speed changes."""
    def side(rates):
        return lambda size: nullcontext(lambda options: trial(rates[size].pop(0)))

    sides = {"ours": side({3: [1000, 2000, 1500], 24: list(large)}), "other": side({3: [500] * 3, 24: [4000] * 3})}
    return scale.collect(sides, ["single"], [3, 24], 3, None)


def missed(found, against_baseline=False):
    return [figure.key for figure in found.figures(against_baseline) if figure.holds() is False]


class Figures(unittest.TestCase):
    def test_ratios_are_taken_within_a_round(self):
        self.assertEqual([figure.values for figure in results(8000, 8000, 9000).figures(False)],
                         [[1, 0.5, 0.75], [2, 4, 3], [2, 2, 2.25]])

    def test_only_the_median_is_held_to_the_bound(self):
        self.assertEqual(missed(results(8000, 16000, 100)), [])
        self.assertEqual(missed(results(8000, 1600, 100)), ["single claims: share of linear, 3 to 24 nodes"])

    def test_another_build_bounds_each_size(self):
        self.assertIn("single claims: ratio to the other side, 24 nodes", missed(results(8000, 1600, 100), True))

    def test_the_table_has_medians(self):
        self.assertEqual(results(8000, 7000, 9000).table("single")[1], ["ours: claims/s", "1 500", "8 000"])


class Saturation(unittest.TestCase):
    def saturate(self, *used, rate=None):
        trials = [trial(at + 1, share) for at, share in enumerate(used)]
        return scale.saturate(lambda options: trials.pop(0), scale.LOADS["single"], 3, rate).claims_per_s

    def test_a_trial_is_repeated_until_the_busiest_server_uses_its_quota(self):
        self.assertEqual(self.saturate(0.5, 0.89, 0.95), 3)
        with self.assertRaisesRegex(Failure, "used 80% of its quota"):
            self.saturate(0.5, 0.5, 0.8, 1)

    def test_an_open_loop_need_not_saturate(self):
        self.assertEqual(self.saturate(0.1, rate=40), 1)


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

    def test_both_sides_and_linear_growth_are_plotted(self):
        picture = ElementTree.fromstring(results(8000, 8000, 9000).plot())
        self.assertEqual(len(list(picture.iter(SVG + "polyline"))), 2)
        self.assertIn("- - linear", [text.text for text in picture.iter(SVG + "text")])


if __name__ == "__main__":
    main()
