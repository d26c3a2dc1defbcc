"""A check passes only if the run exercised it, and the headline claims no more than the checks show."""

import unittest
from dataclasses import replace

import scenario
from faults import KINDS, MIX
from harness.cases import main
from installation import SCENARIOS
from judge.availability import Outage
from judge.checks import CHECKS, row
from judge.containment import HONEST, REACHED, ROUNDS
from judge.findings import EXAMPLES, OPERATIONS, Findings
from judge.headline import headline
from judge.operations import event
from judge.verdict import LATE_MS, judge, with_prelude
from photo_record import good_record, with_photos
from recordings import SECOND, SKIPPED, at, of_target, recording, with_fault, with_lost_claim, with_skipped
from test_promises import ENDED_NOW, board, claim, evidence as hand_made, publish

PLAIN = judge(recording())
HUNT_FILE = {"name": "park.yaml", "unjudged": [{"key": "timing", "why": "it depends on the phones"}]}


def check(verdict, name):
    return next(one for one in verdict["promises"] if one["id"] == name)


def verdict_of(make):
    """Many cases use the recording as it is, which is judged only once."""
    return PLAIN if make is recording else judge(make())


def keeping(evidence, line=lambda line: True, page=lambda page: True):
    evidence.history = list(filter(line, evidence.history))
    evidence.pages = list(filter(page, evidence.pages))
    return evidence


def without_retries():
    return keeping(recording(), line=lambda line: line.get("phase") != "again")


def with_greedy_client(**more):
    evidence = recording()
    visit = {"what": "claim", "node": "n1", "invoked_us": at(evidence, 2), "returned_us": at(evidence, 2.1),
             "tries": ["200"]}
    return with_fault(evidence, "greedy", visits=[visit, visit], **more)


def with_neighbour(reached):
    evidence = recording()
    requests = [{"what": what, "node": "n1", "at_us": at(evidence, 2), "result": result, "cpu_ms": 1}
                for what, result in HONEST.items()] * ROUNDS
    return with_fault(evidence, "noisy-neighbour", neighbour={
        "counts": dict.fromkeys(reached, 1), "requests": requests, "pressed_us": at(evidence, 1),
        "peak_bytes": {"n1": 90 << 20}})


def with_throttle(until_s=9, **more):
    evidence = recording(faults=[])
    return with_fault(evidence, "throttled-volume", ended_us=at(evidence, until_s), **more)


def with_outage(omitted):
    """A node is cut off. All but `omitted` operations are probed, whatever they got."""
    evidence = recording()
    with_fault(evidence, "cut-off-node", ended_us=at(evidence, 9), probes=[], probed={"closes_us": 0}, lost={
        "fault": "M", "ranges": [0], "voters": [["n1", "n2", "n3"]], "serving": ["n1"], "system": ["n1"]})
    fault = evidence.run["faults"][-1]
    body = {"state": "partial", "missing_ranges": [0], "code": "no_leader", "behind_since_ms": 1, "detail": "",
            "frozen_epoch": "1", "entries": []}
    statuses = {"works": 200, "stale": 200, "last": 200}
    fault["probed"]["frozen"] = {}
    fault["probes"] = [
        {"operation": operation, "node": "n1", "invoked_us": at(evidence, 7), "returned_us": at(evidence, 7.1),
         "status": statuses.get(expectation, 503), "consistent": False, "range": 0,
         **({"body": {}} if expectation == "works" else {"body": body, "files": []})}
        for operation, expectation in list(Outage(evidence, fault).expectations.items())[omitted:]]
    return evidence


def with_zones(skipped=""):
    evidence = recording(layout={"preferred": ["n1", "n2", "n3"], "skipped": skipped})
    evidence.run["healed_us"] += 60 * SECOND
    return evidence


def without_contention():
    """Only the winners' claims on limited treasures remain."""
    evidence = recording()
    won = {(winner["player"], winner["hlc"]) for one in evidence.shown("awards")[-1]["body"]["awards"]
           for winner in one["winners"]}
    return keeping(evidence, lambda line: line["result"]["outcome"] not in ("pending", "won", "lost", "sold_out")
                   or (line["player"], line["result"]["hlc"]) in won, lambda page: page["page"] == "awards")


def plain_hunt(**run):
    """Two players find the gate, in a hunt whose prizes nobody tries. Nobody reacts."""
    evidence = recording(**run)
    finds = [line for line in evidence.history if "phase" not in line and line["seq"] == 1
             and line["result"].get("treasure") == "gate"][:2]
    boards = [{**page, "body": {**page["body"], "state": "partial", "missing_ranges": list(range(16)), "entries": []}}
              for page in evidence.shown("board")[-1:]]
    read = evidence.shown("player")[0]
    evidence.history = finds
    evidence.pages = boards + [{**read, "body": {
        "player": line["player"], "score": "10", "last_seq": "1", "found": ["gate"], "pending": [], "won": [],
        "lost": [], "reactions": {}}} for line in finds]
    return evidence


def one_node_at_two_addresses():
    evidence = recording()
    for page in evidence.shown("cluster"):
        page["body"]["node"] = "n1"
    return evidence


def with_contest(*records):
    evidence, contest = recording(), hand_made(*records)
    evidence.contests = [{"hunt": contest.run["hunt"], "history": contest.history, "pages": contest.pages}]
    return evidence


def before_the_kill():
    evidence = recording()
    return keeping(evidence, page=lambda page: page["page"] != "cluster" or page["at_us"] < at(evidence, 4))


# By check: a run that exercises it, what the report then says, and runs that come close but do not.
CASES = {
    "kept": (recording, "acknowledged claims read back after 1 kill", of_target,
             lambda: with_fault(recording(faults=[]), "flood"), lambda: with_skipped(recording(faults=[]), "kill")),
    "once": (recording, "432 retries", without_retries),
    "supply": (recording, "with more claims than supply", without_contention, plain_hunt),
    "earliest": (recording, "prizes with winners and losers", without_contention, plain_hunt),
    "standings": (lambda: with_contest(board(202), board(203)), "1 final board compared", recording,
                  lambda: with_contest(board(202))),
    "closing": (lambda: with_contest(*publish(ENDED_NOW, 100.1), claim("anna", 101, "ended")), "1 action that",
                recording, lambda: with_contest(*publish(ENDED_NOW, 100.1), claim("anna", 201, "ended"))),
    "settled": (recording, "settled claims", plain_hunt),
    "final": (recording, "read more than once",
              lambda: keeping(without_retries(), page=lambda page: page["page"] != "board")),
    "same": (recording, "the state of 3 nodes compared", one_node_at_two_addresses,
             lambda: keeping(recording(), page=lambda page: page["node"] == "n1")),
    "exact": (recording, "930 results and", lambda: keeping(recording(), lambda line: False, lambda page: False)),
    "order": (recording, "930 actions in", lambda: keeping(plain_hunt(), lambda line: False, lambda page: False)),
    "clock": (lambda: with_fault(recording(), "clock-jump"), "1 clock-jump", recording, of_target,
              lambda: with_fault(recording(), "clock", effect=""), lambda: with_skipped(recording(), "drift")),
    "leader": (recording, "elections, seen by 3 nodes", before_the_kill, one_node_at_two_addresses),
    "back": (recording, "after 1 kill", of_target, lambda: with_fault(recording(faults=[]), "kill", effect="")),
    "erased": (lambda: recording("hand"), "3 erased players", lambda: recording(organiser=1)),
    "served": (with_greedy_client, "2 honest requests", recording, lambda: with_greedy_client(effect="")),
    "isolated": (lambda: with_neighbour(REACHED), "90 requests", recording, lambda: with_neighbour(REACHED[1:])),
    "memory": (lambda: with_neighbour(REACHED), "90 MiB", recording, lambda: with_neighbour(REACHED[1:])),
    "contained": (lambda: with_outage(0), "during 1 lasting outage", recording, lambda: with_outage(1)),
    "progress": (with_throttle, "actions on throttled volumes", recording, lambda: with_throttle(effect=""),
                 lambda: with_throttle(until_s=3), lambda: with_fault(with_throttle(), "pause")),
    "photos": (with_photos, "1 photo read back after 1 kill", recording,
               lambda: with_photos(replace(good_record(), gallery=None))),
    "deleted": (with_photos, "1 removed photo and 1 unclaimed upload", recording,
                lambda: with_photos(replace(good_record(), listed_us=0))),
    "store": (lambda: with_photos(fault="slow-store"), "1 refused upload and", with_photos,
              lambda: with_fault(with_photos(fault="stopped-store"), "pause")),
    "zone": (with_zones, "16 ranges, with 1 kill in the preferred zone", lambda: recording(zones=1),
             lambda: with_zones(SKIPPED)),
    "alive": (recording, "3 nodes", lambda: of_target(observes=True), lambda: recording(faults=[], exits={})),
}


class Statuses(unittest.TestCase):
    def test_each_check_passes_when_it_is_exercised_and_says_by_what(self):
        for one in CHECKS:
            with self.subTest(one.id):
                exercised, detail, *_ = CASES[one.id]
                result = check(verdict_of(exercised), one.id)
                self.assertEqual((result["status"], result["checked"]), ("passed", True), result)
                self.assertIn(detail, result["detail"])

    def test_each_check_is_not_exercised_otherwise_and_says_what_it_needs(self):
        for one in CHECKS:
            for number, make in enumerate(CASES[one.id][2:]):
                with self.subTest(one.id, number=number):
                    result = check(verdict_of(make), one.id)
                    self.assertEqual((result["status"], result["checked"], result["detail"]),
                                     ("not exercised", False, f"needs {one.needs}"))

    def test_a_violation_is_reported_without_the_fault_that_the_check_is_about(self):
        evidence = recording()
        result = evidence.history[5]["result"]
        result["hlc"] = str(int(result["hlc"]) + (300000 << 12))
        clock = check(judge(evidence), "clock")
        self.assertEqual((clock["status"], clock["checked"]), ("failed", True))

    def test_only_a_recovery_may_show_winners_before_an_epoch_is_settled_and_they_must_be_right(self):
        for recovers, dropped, status in ((True, 0, "passed"), (True, 1, "failed"), (False, 0, "failed")):
            evidence = with_fault(recording(), "region-down", recovers=recovers)
            page = evidence.shown("awards")[-1]["body"]
            del page["settled_through_epoch"]
            del next(one["winners"] for one in page["awards"] if len(one["winners"]) > 1)[:dropped]
            self.assertEqual(check(judge(evidence), "earliest" if dropped else "supply")["status"], status,
                             (recovers, dropped))

    def test_the_signs_of_one_failure_count_once(self):
        evidence = of_target(observes=True)
        [first] = evidence.run["observed"]
        evidence.run["observed"] += [{**first, "kind": "failed"}, {**first, "nodes": ["another"]},
                                     {**first, "kind": "no leader", "nodes": []}]
        self.assertEqual(judge(evidence)["figures"]["observed"], 2)

    def assert_no_failure_counts(self, evidence):
        verdict = judge(evidence)
        self.assertEqual([check(verdict, name)["status"] for name in ("kept", "back")], ["not exercised"] * 2)
        self.assertNotIn("nothing lost", verdict["sentence"])

    def test_what_was_dead_from_the_start_is_no_exercise_and_hides_no_later_failure(self):
        evidence = of_target()
        evidence.run["observed"] = [{"kind": "unreachable", "nodes": [], "begun_us": at(evidence, 0)},
                                    {"kind": "failed", "nodes": ["n4"], "begun_us": at(evidence, 0)}]
        self.assert_no_failure_counts(evidence)
        evidence.run["observed"] += [{"kind": "failed", "nodes": [name], "begun_us": at(evidence, second),
                                      "ended_us": at(evidence, second + 1)} for name, second in (("n1", 3), ("n2", 6))]
        self.assertEqual(judge(evidence)["figures"]["observed"], 2)

    def test_a_gap_in_the_connection_of_the_rig_is_no_exercise(self):
        evidence = of_target(observes=True)
        [gap] = evidence.run["observed"]
        keeping(evidence, page=lambda page: page["page"] != "cluster" or page["at_us"] < gap["begun_us"])
        evidence.run["observed"] = [{**gap, "nodes": [name]} for name in ("n1", "n2", "n3")]
        self.assert_no_failure_counts(evidence)

    def test_a_lack_of_contention_does_not_count_against_a_target(self):
        evidence = without_contention()
        self.assertIn("almost no contention", " ".join(judge(evidence)["proves_little"]))
        evidence.run["target"] = ["http://10.78.0.1:7800"]
        verdict = judge(evidence)
        self.assertNotIn("contention", " ".join(verdict["proves_little"]))
        self.assertEqual(check(verdict, "supply")["status"], "not exercised")

    def test_an_observed_failure_exercises_the_checks_of_failures(self):
        verdict = judge(of_target(observes=True))
        for name in ("kept", "back"):
            self.assertEqual(check(verdict, name)["status"], "passed")
            self.assertIn("after 1 observed failure", check(verdict, name)["detail"])

    def test_redis_passes_no_check_of_the_pages_that_it_lacks(self):
        evidence = keeping(recording(system="Redis Cluster"), lambda line: line["result"]["outcome"] != "won",
                           lambda page: page["page"] in ("player", "epoch"))
        for page in evidence.shown("epoch"):
            page["body"].update(hunts=[], summaries=[])
        verdict = judge(evidence)
        self.assertEqual({check(verdict, name)["status"] for name in ("supply", "same", "leader")}, {"not exercised"})
        self.assertIn("ranks were not checked", check(verdict, "exact")["detail"])

    def test_the_clock_of_a_target_may_differ_from_that_of_the_rig(self):
        evidence = of_target()
        for line in evidence.history:
            line.update({key: line[key] - SECOND for key in ("invoked_us", "returned_us")})
        self.assertEqual(check(judge(evidence), "clock")["status"], "not exercised")

    def test_a_deadline_that_an_overloaded_machine_excuses_is_not_a_pass(self):
        evidence = with_outage(0)
        evidence.run["faults"][-1]["probes"][0]["status"] = 418
        evidence.run["late"] = [[at(evidence, 7), LATE_MS]]
        self.assertEqual(check(judge(evidence), "contained")["status"], "not checked")

    def test_the_clock_is_not_checked_if_that_of_the_machine_was_stepped(self):
        verdict = judge(with_fault(recording(clock_moved_ms=5000), "clock"))
        self.assertEqual(check(verdict, "clock")["status"], "not checked")

    def test_all_violations_are_counted_and_the_first_are_kept(self):
        findings = Findings()
        for _ in range(EXAMPLES + 1):
            findings.add("kept", "lost", [event("read", 100 - number) for number in range(OPERATIONS + 1)])
        self.assertEqual((findings.total, len(findings.examples)), (EXAMPLES + 1, EXAMPLES))
        self.assertEqual([one["invoked_us"] for one in findings.examples[0]["operations"]],
                         list(range(101 - OPERATIONS, 101)))


class Headlines(unittest.TestCase):
    def test_it_counts_the_checks_that_were_not_exercised(self):
        self.assertEqual((PLAIN["sentence"], PLAIN["incomplete"]), (
            "12 checks passed and 13 were not exercised: 930 actions, 1 fault, nothing lost or duplicated.", False))

    def test_it_promises_no_durability_without_a_failure(self):
        self.assertRegex(judge(of_target())["sentence"], r"not exercised: 930 actions, no failure\.$")

    def test_all_checks_passed_only_if_all_were_exercised_and_no_fault_was_skipped(self):
        verdict = {**PLAIN, "promises": [row(one, "passed", "") for one in CHECKS]}
        self.assertRegex(headline(verdict), "^All checks passed")
        verdict["skipped"] = [{"kind": "loss", "reason": SKIPPED, "drawn": True}]
        self.assertRegex(headline(verdict), r"^25 checks passed: .* Skipped: 1 random fault\.$")

    def test_a_named_fault_that_was_skipped_makes_the_run_incomplete(self):
        dropped = [{"kind": "partition", "skipped": "no node can take it now", "drawn": False}]
        for evidence in (with_skipped(recording(), "partition"), recording(dropped=dropped)):
            verdict = judge(evidence)
            self.assertEqual((verdict["verdict"], verdict["incomplete"]), ("held", True))
            self.assertRegex(verdict["sentence"], "^Incomplete: partition could not be injected")
        self.assertEqual(judge(recording(faults=[], dropped=dropped))["verdict"], "proves little")
        self.assertFalse(judge(with_skipped(recording(), "partition", drawn=True))["incomplete"])

    def test_it_says_how_many_were_skipped_if_others_of_the_kind_were_injected(self):
        partly = judge(with_skipped(recording(), "kill"))
        self.assertRegex(partly["sentence"], "^Incomplete: 1 of 2 kills could not be injected")
        self.assertRegex(with_prelude(partly, PLAIN)["sentence"], "^Incomplete: 1 of 3 kills")

    def test_lines_for_which_the_run_was_too_short_make_it_incomplete_but_not_inconclusive(self):
        chosen = scenario.read(SCENARIOS / "rehearsal", sorted(KINDS))
        chosen.set("seconds", "20")
        omitted = chosen.omitted(chosen.plan(1, MIX))
        for evidence in (recording(omitted=omitted), recording(omitted=omitted, faults=[])):
            verdict = judge(evidence)
            self.assertEqual((verdict["verdict"], verdict["incomplete"]), ("held", True))
            self.assertRegex(verdict["sentence"],
                             r"^Incomplete: the run was too short for kill n2, kill n3, stop all and kill all\. ")


class Preludes(unittest.TestCase):
    def setUp(self):
        lossy = recording()
        with_lost_claim(lossy)
        self.broken = judge(lossy)
        self.weak = judge(with_fault(recording(late=[[0, LATE_MS]]), "stop", effect=""))

    def test_the_worse_of_a_run_and_its_prelude_counts(self):
        for played, prelude in ((PLAIN, PLAIN), (self.weak, PLAIN), (self.broken, self.weak)):
            both = with_prelude(played, prelude)
            for key in ("verdict", "spoiled", "sentence"):
                self.assertEqual(both[key], played[key])
        for played, prelude in ((PLAIN, self.weak), (PLAIN, self.broken), (self.weak, self.broken)):
            both = with_prelude(played, prelude)
            self.assertEqual((both["verdict"], both["spoiled"], both["sentence"]), (
                prelude["verdict"], prelude["spoiled"], f"In the prelude (prelude/report.html): {prelude['sentence']}"))

    def test_a_check_that_failed_in_the_prelude_does_not_pass(self):
        kept = check(with_prelude(PLAIN, self.broken), "kept")
        self.assertEqual((kept["status"], kept["detail"]), ("failed", "1 violation, 1 in the prelude"))

    def test_the_faults_of_the_prelude_count_whether_injected_or_skipped(self):
        both = with_prelude(PLAIN, judge(with_skipped(with_fault(recording(), "clock"), "upgrade")))
        self.assertEqual(check(both, "clock")["detail"], "in the prelude: 1 clock fault")
        self.assertRegex(both["sentence"], "^Incomplete: upgrade could not be injected. 13 checks passed")


class OwnHunts(unittest.TestCase):
    def test_only_a_built_in_hunt_must_have_contested_prizes_and_reactions(self):
        self.assertIn("no player sent a reaction", judge(plain_hunt())["proves_little"])
        verdict = judge(plain_hunt(hunt_file=HUNT_FILE))
        self.assertEqual((verdict["verdict"], check(verdict, "supply")["status"]), ("held", "not exercised"))
        self.assertIn("not judged: timing", check(verdict, "exact")["detail"])

    def test_a_hunt_in_which_nobody_finds_anything_is_inconclusive(self):
        evidence = keeping(plain_hunt(hunt_file=HUNT_FILE), lambda line: False, lambda page: False)
        self.assertIn("no player found a treasure", judge(evidence)["proves_little"])

    def test_a_skipped_station_is_not_counted_as_found(self):
        evidence = plain_hunt(hunt_file=HUNT_FILE)
        evidence.history[0]["result"]["how"] = "skipped"
        gate, well, *_ = judge(evidence)["hunt_file"]["stations"]
        self.assertEqual([(one["id"], one["players"], one["unsolved"]) for one in (gate, well)],
                         [("gate", 1, 1), ("well", 0, 0)])


if __name__ == "__main__":
    main()
