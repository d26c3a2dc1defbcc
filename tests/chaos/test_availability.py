"""The judge detects a cell of the availability table that was violated or never exercised, and an error for a player
of a healthy range. The choice of nodes to take down causes exactly the outage that is asked for."""

import json
import lzma
import random
import unittest
from pathlib import Path
from typing import Any

import availability_table
from faults.broken_links import choose_pairs
from faults.quorums import outages
from harness.cases import main
from judge import availability
from judge.evidence import Evidence
from judge.findings import Findings
from judge.verdict import LATE_MS, judge

HERE = Path(__file__).resolve().parent


Json = dict[str, Any]

TABLE = availability_table.read()
FAULTS = ("R", "S", "RS", "M", "L")
SECOND = 1000000  # also the length of an epoch
NOW = 30  # the second of the probes, in an outage from 0 to 60
SERVING = ["n3", "n4", "n5"]
RANGES = {"anna": 0, "lost": 1}
FACTS = {"closes_us": SECOND, "picture": "abc", "name": "Cleo", "corrected_us": 6 * SECOND, "places": 2,
         "frozen": {"claims": ["anna"], "banned": ["bo"], "erased": ["dan"], "renamed": ["cleo"]}}
ANNA, CLEO = {"player": "anna", "score": "10"}, {"player": "cleo", "score": "10", "name": "Cleo"}


def response(status: int = 200, **body: Any) -> Json:
    return {"status": status, "body": body}


def result(outcome: str, **more: Any) -> Json:
    return {"results": [{"outcome": outcome, **more}]}


def board(missing: list[int], **more: Any) -> Json:
    return response(**{"state": "partial" if missing else "complete", "missing_ranges": missing, "epoch": str(NOW - 1),
                       "frozen_epoch": "0", "entries": [ANNA, CLEO], **more})


def view(node: str, at_s: int = NOW, **health: Any) -> Json:
    return {"page": "cluster", "node": node, "asked_us": at_s * SECOND, "at_us": at_s * SECOND + 1, "body": {
        "health": {"state": "degraded", "survives": 0, "text": "", "broken_links": [["n3", "n4"]], **health}}}


def prize(outcome: str) -> Json:
    return {**response(**result("pending")), "receipt": {"outcome": outcome}}


def change(missing: list[int], effect: Json, **body: Any) -> Json:
    return {**response(missing_ranges=missing, version=2, **body), "effect": effect}


def backup(detail: str, *files: str) -> Json:
    return {**response(0, detail=detail), "files": list(files)}


OK, UNAVAILABLE, FULL, SILENT = response(), response(503, code="unavailable"), response(422, code="full"), response(0)
STALE, IN_FORCE = response(behind_since_ms=1), result("already", definition_version=2)
REFUSED = response(503, code="ranges_unavailable")
# By expectation: a probe that meets it, and then probes that do not.
EXAMPLES = {
    "works": [OK, UNAVAILABLE, SILENT, STALE, response(**result("unavailable")), response(**result("not_open")),
              {**OK, "files": []}, {**response(sha256="abd"), "picture": True}],
    "works_or_full": [OK, UNAVAILABLE],
    "works_or_conflict": [OK, response(409, code="conflict"), {**OK, "pending": True}],
    "works_or_unavailable": [OK, FULL, SILENT],
    "unavailable": [response(**result("unavailable")), OK, SILENT],
    "fails_fast": [UNAVAILABLE, OK, {**UNAVAILABLE, "returned_us": (NOW + 3) * SECOND}],
    "fails": [backup("cannot back up during an outage: ranges 1 have no majority"), {**OK, "files": ["backup"]},
              backup("range 1", "backup.part"), {**response(0, code="timeout"), "files": []}],
    "stale": [STALE, OK, UNAVAILABLE, {**STALE, "consistent": True}],
    "complete": [board([]), board([1]), UNAVAILABLE],
    "partial": [board([1]), board([]), board([0, 1]), board([1], final=True), UNAVAILABLE],
    "complete_or_partial": [board([]), UNAVAILABLE],
    "last": [board([], behind_since_ms=1), board([]), board([1], final=True), UNAVAILABLE],
    "pending": [prize("pending"), prize("won"), UNAVAILABLE],
    "settles": [prize("won"), prize("pending")],
    "missing_ranges": [change([1], IN_FORCE, play="paused"), change([], IN_FORCE), change([1], {}), REFUSED,
                       change([1], result("already", definition_version=1)), change([1], IN_FORCE, since_ms=1),
                       change([1], IN_FORCE, deleted=True)],
    "refused": [{**REFUSED, "unchanged": True}, {**REFUSED, "unchanged": False}, OK],
    "no_leader": [response(503, code="no_leader"), OK, SILENT, REFUSED],
    "unready": [UNAVAILABLE, OK],
    "unready_if_replica": [UNAVAILABLE, OK, {**SILENT, "node": "n4"}],
}


def cells(fault: str) -> dict[str, str]:
    return {name: row[fault].expectation for name, row in TABLE.items() if row[fault].expectation != "none"}


def outage(fault: str, ended_is_final: bool = True, **replaced: Json | None) -> Json:
    """With one probe for each cell, which meets it unless it is replaced. None leaves it out."""
    examples = {name: EXAMPLES[expectation][0] for name, expectation in cells(fault).items()} | replaced
    probes = [{"operation": name, "node": "n3", "invoked_us": NOW * SECOND, "returned_us": NOW * SECOND + 1, "range": 1,
               "consistent": False, **example} for name, example in examples.items() if example]
    lost = {"fault": fault, "voters": [["n3", "n4", "n5"], ["n1", "n2", "n3"]], "system": ["n1", "n2", "n3"],
            "ranges": [] if fault in ("S", "L") else [1], "serving": SERVING, "addresses": ["c", "d", "e"]}
    if fault == "L":
        lost["links"] = [["n4", "n3"]]
        probes += [{**one, "node": node, "ending": True, "body": {"final": ended_is_final, **one["body"]}}
                   for one in probes if one["operation"] == "board" for node in SERVING]
    return {"kind": "lost", "nodes": ["n1", "n2"], "begun_us": 0, "ended_us": 60 * SECOND, "effect": "seen",
            "skipped": "", "lost": lost, "probes": probes, "probed": FACTS}


def action(player: str, at_s: int = NOW, **more: Any) -> Json:
    return {"player": player, "seq": 1, "invoked_us": at_s * SECOND, "returned_us": at_s * SECOND + 1,
            "result": {"range": RANGES[player]}, **more}


def check(fault: Json, *history: Json, views: list[Json] | None = None, **run: Any) -> tuple[list[str], list[str]]:
    """Returns the violations, and what was not exercised."""
    findings = Findings()
    evidence = Evidence({"epoch_ms": 1000, "faults": [fault], **run}, list(history or map(action, RANGES)),
                        list(map(view, SERVING)) if views is None else views)
    (figures,) = availability.check(evidence, RANGES, findings, findings)
    assert all(one["operations"] for one in findings.examples)
    return [one["sentence"] for one in findings.examples], figures["unexercised"]


class Cells(unittest.TestCase):
    def test_probes_that_meet_every_cell_pass(self) -> None:
        for fault in FAULTS:
            self.assertEqual(check(outage(fault)), ([], []), fault)

    def test_a_violation_of_each_cell_is_found(self) -> None:
        for fault in FAULTS:
            for name, expectation in cells(fault).items():
                for example in EXAMPLES[expectation][1:]:
                    with self.subTest(fault=fault, operation=name, example=example):
                        self.assertIn(f"'{TABLE[name]['title'].wording}' got",
                                      "".join(check(outage(fault, **{name: example}))[0]))

    def test_each_cell_must_be_exercised_while_the_table_holds(self) -> None:
        for fault in FAULTS:
            for name, expectation in cells(fault).items():
                for times in (None, {"invoked_us": 4 * SECOND}, {"returned_us": 61 * SECOND}):
                    example = times and {**EXAMPLES[expectation][0], **times}
                    self.assertIn(f"during lost, '{TABLE[name]['title'].wording}' was never exercised",
                                  check(outage(fault, **{name: example}))[1])

    def test_a_row_that_may_fail_must_succeed_sometimes(self) -> None:
        self.assertIn("never succeeded", check(outage("R", join_limited=FULL))[0][0])

    def test_a_node_without_a_lost_group_must_mostly_be_ready(self) -> None:
        for statuses, violations in (((200, 503, 200), 0), ((503, 200, 503), 1)):
            fault = outage("R")
            ready = next(one for one in fault["probes"] if one["operation"] == "ready")
            fault["probes"] += [{**ready, "node": "n4", "status": status} for status in statuses]
            self.assertEqual(len(check(fault)[0]), violations)

    def test_a_lost_page_comes_from_a_replica_that_has_not_restarted(self) -> None:
        # n3 has the last replica of the lost range.
        for node, right, wrong in (("n3", UNAVAILABLE, STALE), ("n4", STALE, UNAVAILABLE)):
            restarts = {"restarts": [{"node": node, "begun_us": SECOND, "started_us": 2 * SECOND}]}
            self.assertEqual(check(outage("RS", page_lost=right) | restarts)[0], [])
            self.assertIn("lost range' got", "".join(check(outage("RS", page_lost=wrong) | restarts)[0]))

    def test_a_live_board_must_be_current(self) -> None:
        self.assertTrue(check(outage("R", board=board([1], epoch="9")))[0])
        self.assertTrue(check(outage("S", board=board([], epoch="9")))[0])

    def test_a_backup_must_name_the_lost_range(self) -> None:
        self.assertTrue(check(outage("R", backup=backup("range 0")))[0])

    def test_a_frozen_board_hides_later_scores_and_follows_corrections(self) -> None:
        for entries, words in (([{**ANNA, "score": "510"}, CLEO], "later scores"), ([CLEO], "lacks a player"),
                               ([ANNA, CLEO, {**ANNA, "player": "bo"}], "banned or erased"),
                               ([ANNA, CLEO, {**ANNA, "player": "dan"}], "banned or erased"),
                               ([ANNA, {**CLEO, "name": None}], "new name")):
            self.assertIn(words, check(outage("R", frozen_board=board([1], entries=entries)))[0][0])


class Players(unittest.TestCase):
    def test_an_error_for_a_player_of_a_healthy_range_is_a_violation(self) -> None:
        for line in (action("anna", failed_at=["a", "c"]), {"player": "anna", "seq": 1, "invoked_us": NOW * SECOND}):
            self.assertEqual(check(outage("R"), line)[0], ["during lost, a player of a healthy range got an error"])

    def test_a_lost_range_a_dead_node_and_the_failover_explain_errors(self) -> None:
        self.assertEqual(check(outage("R"), action("lost", failed_at=["c"]), action("anna", failed_at=["a"]),
                               action("anna", 4, failed_at=["c"])), ([], []))

    def test_every_healthy_range_must_have_been_played(self) -> None:
        self.assertEqual(check(outage("R"), action("lost"))[1], ["during lost, no player of range 0 got a result"])

    def test_a_range_without_any_player_need_not_be_played(self) -> None:
        evidence = Evidence({"epoch_ms": 1000, "faults": [outage("R")]}, [action("lost")], [])
        self.assertEqual(availability.check(evidence, {"lost": 1}, Findings(), Findings())[0]["unexercised"], [])

    def test_an_editor_must_publish_pause_and_resume_during_the_outage(self) -> None:
        self.assertEqual(len(check(outage("R"), editor=1)[1]), 3)


class BrokenLinks(unittest.TestCase):
    def test_a_change_must_reach_every_range_and_be_in_force(self) -> None:
        for operation in availability.CHANGES:
            self.assertEqual(check(outage("L", True, **{operation: change([], IN_FORCE)})), ([], []))
            for wrong in (change([1], IN_FORCE), change([], result("already", definition_version=1))):
                self.assertIn("expected: works", check(outage("L", True, **{operation: wrong}))[0][0])

    def test_a_hunt_that_has_ended_must_become_final(self) -> None:
        self.assertIn("'live board' got", check(outage("L", ended_is_final=False))[0][0])
        late = {**outage("L", ended_is_final=False), "probed": {**FACTS, "closes_us": (NOW - 1) * SECOND}}
        self.assertEqual([len(found) for found in check(late)], [0, len(SERVING)])

    def test_a_hunt_is_full_only_at_its_maximum(self) -> None:
        for joined, violations in ((1, 1), (2, 0)):
            fault = outage("L")
            join = next(one for one in fault["probes"] if one["operation"] == "join_limited")
            fault["probes"] += [*[join] * (joined - 1), {**join, **FULL}]
            self.assertEqual(len(check(fault)[0]), violations)

    def test_every_verdict_must_be_a_warning_about_exactly_those_links(self) -> None:
        right = [view("n3"), view("n4"), view("n5", 6, state="healthy")]
        self.assertEqual(check(outage("L"), views=right), ([], ["during lost, n5 was never asked for its verdict"]))
        for wrong in (view("n5", state="healthy"), view("n5", survives=1), view("n5", broken_links=[]),
                      view("n5", broken_links=[["n3", "n4"], ["n3", "n5"]])):
            self.assertIn("the verdict of n5", "".join(check(outage("L"), views=[*right, wrong])[0]))

    def test_no_verdict_may_name_a_link_whose_connection_was_replaced(self) -> None:
        fault = outage("L")
        fault["lost"]["links"] = []
        right = [view(node, state="healthy", survives=1, broken_links=[]) for node in SERVING]
        self.assertEqual(check(fault, views=right), ([], []))
        self.assertIn("the verdict of n5", "".join(check(fault, views=[*right, view("n5")])[0]))

    def test_each_broken_link_keeps_a_third_node(self) -> None:
        for seed in range(100):
            names = list("abcdefg"[:3 + seed % 5])
            pairs = [set(pair) for pair in choose_pairs(names, "c", 4, random.Random(seed))]
            self.assertIn("c", pairs[0])
            self.assertIn(len(pairs), {3: [1], 4: [2, 3]}.get(len(names), [3, 4]))
            for a, b in pairs:
                self.assertTrue(any({a, via} not in pairs and {b, via} not in pairs for via in names), pairs)


class Restarts(unittest.TestCase):
    """n4 restarts in second 40, and responds in second 42."""

    def check(self, claims: dict[int, Json], *history: Json) -> tuple[list[str], list[str]]:
        """claims: by second, the response of every node."""
        fault = outage("S") | {"restarts": [{"node": "n4", "begun_us": 40 * SECOND, "started_us": 42 * SECOND}]}
        fault["probes"] += [{"operation": "claim", "node": node, "invoked_us": at_s * SECOND,
                             "returned_us": at_s * SECOND + 1, **claim}
                            for at_s, claim in claims.items() for node in SERVING]
        return check(fault, *map(action, RANGES), *history)

    def test_the_table_holds_again_five_seconds_after_the_start(self) -> None:
        played = [action(player, 47) for player in RANGES]
        self.assertEqual(self.check({46: UNAVAILABLE, 47: OK}, *played, action("anna", 46, failed_at=["d"])), ([], []))
        self.assertIn("got 503", self.check({47: UNAVAILABLE}, *played)[0][0])
        self.assertIn("got an error", self.check({47: OK}, *played, action("anna", 47, failed_at=["d"]))[0][0])

    def test_every_node_and_range_must_be_tried_afterwards(self) -> None:
        self.assertEqual(self.check({46: OK}, action("anna", 47))[1], [
            f"during lost, after the restart of n4, {what}"
            for what in (*(f"{node} got no claim" for node in SERVING), "no player of range 1 got a result")])


class Verdicts(unittest.TestCase):
    def test_a_violated_or_unexercised_cell_fails_the_run(self) -> None:
        good = json.loads(lzma.decompress((HERE / "good.json.xz").read_bytes()))
        for fault, late_ms, expected in ((outage("M"), 0, ("held", False)),
                                         (outage("M", claim=OK), 0, ("broken", False)),
                                         (outage("M", claim=OK), LATE_MS, ("proves little", True)),
                                         (outage("M", claim=None), 0, ("proves little", False))):
            run = {**good["run"], "epoch_ms": 1000, "faults": [fault], "late": [(0, late_ms)]}
            verdict = judge(Evidence(run, good["history"], good["pages"]))
            self.assertEqual((verdict["verdict"], verdict["spoiled"]), expected)


class Placement(unittest.TestCase):
    def test_each_minority_is_classified_by_the_groups_that_it_takes_down(self) -> None:
        view = {"members": [{"name": name} for name in "abcde"], "system": {"voters": list("abc")},
                "ranges": [{"voters": list(nodes)} for nodes in ("abd", "cde")]}
        found = {"".join(one["down"]): (one["fault"], one["ranges"]) for one in outages(view) if len(one["down"]) == 2}
        self.assertEqual([found[down] for down in ("ab", "ac", "ad", "ae", "de")],
                         [("RS", [0]), ("S", []), ("R", [0]), ("", []), ("R", [1])])
        self.assertEqual(max(len(one["down"]) for one in outages(view)), 2)


if __name__ == "__main__":
    main()
