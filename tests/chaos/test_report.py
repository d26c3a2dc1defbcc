"""The report and the terminal output of `cairn-chaos judge`, for recorded runs."""

import io
import json
import re
import runpy
import subprocess
import sys
import tempfile
import unittest
from contextlib import redirect_stderr, redirect_stdout
from html.parser import HTMLParser
from pathlib import Path
from unittest.mock import patch

import several
from harness import SOURCE
from harness.cases import main
from judge.verdict import judge
from recordings import SECOND, SKIPPED, at, of_target, recording, with_fault, with_lost_claim, with_skipped
from report import figure
from report.scene import EVENTS, NEIGHBOURS, Scenes
from report.series import silence
from report.violations import RAW_MAX

COMMAND = [sys.executable, str(SOURCE / "chaos/rig/cairn-chaos"), "judge"]
MAIN = runpy.run_path(COMMAND[1])["main"]  # a process would compile the rig again for each case
HOSTILE = "<img src=x>\"'&amp;\x1b[2J"


class Page(HTMLParser):
    def __init__(self, source):
        super().__init__()
        self.source, self.text, self.tags = source, "", []
        self.feed(source)

    def handle_starttag(self, tag, attrs):
        self.tags.append({"tag": tag, **dict(attrs)})

    def handle_data(self, data):
        self.text += data

    def values(self, attribute):
        return [tag[attribute] for tag in self.tags if attribute in tag]

    def class_of(self, **attributes):
        return next(tag["class"] for tag in self.tags if attributes.items() <= tag.items())


def store(evidence, folder):
    folder.mkdir(exist_ok=True)
    (folder / "run.json").write_text(json.dumps(evidence.run))
    for name, lines in (("history", evidence.history), ("pages", evidence.pages)):
        (folder / f"{name}.jsonl").write_text("".join(json.dumps(line) + "\n" for line in lines))


class Command(unittest.TestCase):
    def setUp(self):
        self.folder = Path(self.enterContext(tempfile.TemporaryDirectory()))

    def report(self, evidence, code):
        """Returns the terminal's text and the page, all of whose links must lead somewhere."""
        store(evidence, self.folder)
        with patch("sys.argv", [*COMMAND[1:], str(self.folder)]), redirect_stdout(io.StringIO()) as output, \
                redirect_stderr(io.StringIO()) as errors:
            self.assertEqual((MAIN(), errors.getvalue()), (code, ""))
        page = Page((self.folder / "report.html").read_text())
        for link in page.values("href"):
            self.assertTrue(link[1:] in page.values("id") if link[0] == "#" else (self.folder / link).exists(), link)
        self.assertEqual(page.values("src"), [])
        return output.getvalue(), page

    def test_a_check_without_its_fault_is_not_shown_as_passed(self):
        terminal, page = self.report(recording(), 0)
        self.assertEqual([page.class_of(tag="body"), page.class_of(id="check-once"), page.class_of(id="check-clock")],
                         ["passed", "passed", "not-exercised"])
        self.assertRegex(terminal, r"(?m)^passed +A claim counts once \(G2\): 432 retries$")
        self.assertRegex(terminal, r"(?m)^not exercised +A bad clock affects only its own node \(G7\): needs a node")
        self.assertNotIn("All checks passed", terminal + page.text)
        self.assertNotIn("without any answer", terminal + page.text)

    def test_a_long_period_without_any_answer_is_named_although_the_run_passes(self):
        evidence = of_target()
        for line in evidence.history:
            if at(evidence, 2) < line["returned_us"] < at(evidence, 9):
                line["returned_us"] = at(evidence, 9)
        terminal, page = self.report(evidence, 0)
        for text in (terminal, page.text):
            self.assertIn("longest period without any answer lasted 7.0 s, from 2.0 s into play", text)

    def test_a_period_without_any_answer_may_last_until_play_ends(self):
        evidence = of_target()
        evidence.history = [line for line in evidence.history if line["returned_us"] < at(evidence, 2)]
        self.assertIn("lasted 9.0 s", silence(evidence))
        evidence.run["healed_us"] = at(evidence, 3)  # after Ctrl-C
        self.assertEqual(silence(evidence), "")

    def test_a_run_with_a_skipped_fault_is_not_green_in_the_report_or_in_a_table_of_runs(self):
        terminal, page = self.report(with_skipped(recording(), "partition"), 0)
        self.assertEqual(page.class_of(tag="body"), "incomplete")
        self.assertIn(f"Not injected: partition ({SKIPPED})", page.text)
        self.assertIn(f"skipped partition: {SKIPPED}", terminal)
        recorded = subprocess.run([*COMMAND, self.folder, "--json"], capture_output=True, text=True, check=True)
        with patch.object(subprocess, "run", return_value=recorded):
            row = several.run_one(several.Job(Path("short"), 1), []).row(8)
        self.assertRegex(row, r"^short-1 +incomplete .* 13 were not exercised")

    def test_observed_failures_are_drawn_and_labelled_as_observed(self):
        evidence = of_target(observes=True)
        evidence.run["observed"].append({"kind": "failed", "nodes": ["n2"], "begun_us": at(evidence, 13),
                                         "detail": "its peers gave up on it"})
        _, page = self.report(evidence, 0)
        self.assertLessEqual({"#observed-1", "#observed-2"}, set(page.values("href")))
        for words in ("observed: unreachable n3", "connection refused", "to the end"):
            self.assertIn(words, page.text)
        self.assertNotIn("Injected faults", page.text)

    def test_a_violation_has_a_figure_a_table_and_a_mark_on_the_timeline(self):
        evidence = recording()
        first, _ = with_lost_claim(evidence)
        terminal, page = self.report(evidence, 1)
        self.assertIn("#violation-1", page.values("href"))
        self.assertEqual([page.values("class").count(one) for one in ("op offending", "offending")], [2, 2])
        claim = f"claim {first['seq']} of player {first['player'][:8]}"
        self.assertRegex(terminal, rf"  A n\d: {claim} -> found .*\n  B n\d: retry of {claim} -> found ")
        self.assertIn("kill n3 (injected)", page.text)

    def test_a_failed_check_of_the_prelude_links_to_its_report(self):
        prelude = recording(is_prelude=True, exits={})
        with_lost_claim(prelude)
        store(prelude, self.folder / "prelude")
        _, page = self.report(recording(), 1)
        self.assertEqual(page.class_of(id="check-kept"), "failed")
        self.assertEqual(page.values("href").count("prelude/report.html"), 2)

    def test_a_hunt_file_has_its_stations_and_unjudged_keys_listed(self):
        evidence = recording(hunt_file={"name": "park.yaml", "unjudged": [{"key": "timing", "why": "it is unknown"}],
                                        "changes": ["`late_ms` is 5."]})
        evidence.run["hunt"]["treasures"].append({"id": "moon", "code": "FAR", "points": 1})
        terminal, page = self.report(evidence, 0)
        self.assertRegex(terminal, r"park.yaml: players found \d+ of \d+ stations; nobody found .*moon\n"
                                   r"(.*\n)*  not found: moon: the run may have been too short.*\n"
                                   r"  not judged: timing: it is unknown")
        for words in ("moon: not found (the run may have been too short", "timing: it is unknown", "late_ms is 5."):
            self.assertIn(words, page.text)
        self.assertEqual(page.class_of(tag="body"), "passed")
        self.assertNotIn("warning", (terminal + page.text).lower())
        finders = sum("gate" in one["body"]["found"] for one in evidence.shown("player"))
        self.assertIn(f"gate: {finders} players", page.text)

    def test_a_run_whose_hunt_file_has_a_warning_passes_but_is_not_green(self):
        warning = {"line": 3, "field": "rate", "detail": "is missing: add `rate`"}
        terminal, page = self.report(recording(hunt_file={"name": "park.yaml", "warnings": [warning]}), 0)
        self.assertEqual(page.class_of(tag="body"), "warnings")
        self.assertRegex(page.text, r"(?s)Your hunt file has 1 warning\. .*Line 3: rate is missing: add rate.*Checks")
        self.assertIn("warning: park.yaml:3: rate: is missing", terminal)

    def test_a_spoiled_run_does_not_hide_a_failed_one(self):
        for codes, expected in (([0, 0], 0), ([0, 77], 77), ([77, 1, 0], 1), ([3, 77, 1], 3)):
            self.assertEqual(several.worst(codes), expected, codes)

    def test_the_text_of_users_and_nodes_stays_text(self):
        evidence = with_fault(recording(), HOSTILE, effect=HOSTILE, nodes=[HOSTILE])
        evidence.run.update(
            scenario=HOSTILE, title=HOSTILE, again=HOSTILE, stuck=[HOSTILE], system=HOSTILE, node_names=[HOSTILE],
            fallen=[{"node": HOSTILE, "code": 1, "says": HOSTILE * RAW_MAX}],
            dropped=[{"kind": HOSTILE, "skipped": HOSTILE}], addresses={HOSTILE: evidence.history[0]["node"]},
            observed=[{"kind": HOSTILE, "nodes": [HOSTILE], "begun_us": at(evidence, 5), "detail": HOSTILE}],
            hunt_file={"name": HOSTILE, "unjudged": [{"key": HOSTILE, "why": HOSTILE}], "changes": [f"`{HOSTILE}`"],
                       "warnings": [{"line": HOSTILE, "field": HOSTILE, "detail": f"{HOSTILE} `{HOSTILE}`"}]})
        evidence.run["hunt"]["title"] = HOSTILE
        evidence.run["hunt"]["treasures"].append({"id": HOSTILE, "title": HOSTILE, "code": "FAR", "points": 1,
                                                  "requires": [HOSTILE]})
        with_lost_claim(evidence)[1]["result"]["treasure"] = HOSTILE
        for one in evidence.shown("cluster")[-1]["body"]["ranges"]:
            one.update(leader=HOSTILE, term=99)
        terminal, page = self.report(evidence, 1)
        self.assertNotIn("<img", page.source)
        self.assertEqual(page.class_of(tag="body"), "failed")
        self.assertIn("Your hunt file has 1 warning.", page.text)
        self.assertIn(f"{HOSTILE} {HOSTILE}", page.values("title"))
        self.assertIn("verdict.json has the rest", page.text)
        self.assertNotIn("\x1b", terminal)
        self.assertIn(r"\x1b[2J", terminal)


class Figures(unittest.TestCase):
    def setUp(self):
        self.evidence = recording()
        self.first, self.retry = with_lost_claim(self.evidence)

    def scene(self):
        return Scenes(self.evidence).of(judge(self.evidence)["findings"][0])

    def test_two_operations_that_are_a_minute_apart_are_both_magnified(self):
        for key in ("invoked_us", "returned_us"):
            self.retry[key] += 60 * SECOND
        scene = self.scene()
        (left, right), (later_left, later_right) = (figure.extent(scene.axis, one) for one in scene.offending)
        self.assertTrue(left + 3 < right < later_left < later_right - 3, (left, right, later_left, later_right))
        self.assertRegex(figure.draw(self.evidence.run, scene), r'class="gap"[^>]*>[67]\d s<')

    def test_the_fault_and_the_change_of_leader_between_two_operations_are_drawn_between_them(self):
        kill = self.evidence.run["faults"][0]
        led = {one["range"] for one in self.evidence.shown("cluster")[0]["body"]["ranges"] if one["leader"] == "n3"}
        self.retry["result"]["replayed"] = True
        early = {(line["player"], line["seq"]) for line in self.evidence.history if line["result"]["range"] in led
                 and line["result"]["outcome"] == "found" and line["returned_us"] < kill["begun_us"] - SECOND}
        retry = next(line for line in self.evidence.history
                     if "phase" in line and (line["player"], line["seq"]) in early)
        retry["result"]["replayed"] = False
        scene = self.scene()
        self.assertRegex(scene.elections[0].request, rf"^n[12] takes over range {retry['result']['range']} from n3$")
        places = [scene.axis.at(one.invoked_us)
                  for one in (scene.offending[0], scene.injected[0], scene.elections[0], scene.offending[1])]
        self.assertEqual(places, sorted(set(places)))

    def test_a_request_without_a_response_stays_open(self):
        self.evidence = recording()
        del self.evidence.history[-1]["result"], self.evidence.history[-1]["returned_us"]
        self.assertRegex(figure.draw(self.evidence.run, self.scene()), 'class="op offending open".*→ no response')

    def test_a_crowded_figure_keeps_to_its_limits_and_counts_the_rest(self):
        for _ in range(EVENTS + 1):
            with_fault(self.evidence, "pause", begun_us=self.first["invoked_us"], ended_us=self.first["returned_us"])
        scene = self.scene()
        self.assertEqual((len(scene.injected), len(scene.neighbours)), (EVENTS, NEIGHBOURS))
        self.assertGreater(int(re.search(r"(\d+) further", figure.draw(self.evidence.run, scene))[1]), 1)


if __name__ == "__main__":
    main()
