"""The parts of the judge that the scenario `everything` adds: team hunts and random faults."""

import json
import lzma
import unittest
from pathlib import Path

from harness.cases import main
from judge.evidence import Evidence
from judge.verdict import judge

HERE = Path(__file__).resolve().parent

GOOD = json.loads(lzma.decompress((HERE / "good.json.xz").read_bytes()))


def team(name, score, won):
    return {"name": name, "first_seq": 1, "page": {"name": name, "score": str(score), "won": won},
            "results": [{"treasure": "mill", "outcome": "found"}, {"treasure": "mill", "outcome": "already"}]}


def desk():
    valid, collected = {"code": "4KA1DXCE"}, {"code": "4KA1DXCE", "collected_ms": 5}
    return {"winner": [[{**valid}], [{**valid}]], "losers": [[], []], "listed": [{"voucher": "4KA1DXCE"}],
            "public": [{"score": "1010"}], "handed": [[{**collected}], [{**collected}]],
            "erased": [{"voucher": "37ZS7SC8"}], "voided": [{"voided": True}]}


def description(version, **more):
    return {"definition": {"version": version, "title": "Park", "play": "open", **more}, "instance": f"i{version}",
            "first_epoch": version, "key": f"k{version}"}


def rerun():
    return {"before": description(1, play="paused", message="Bye"), "after": description(2), "end": description(2),
            "status": 200, "tries": 1, "version": 2, "repeated": 412, "players": [], "winners": []}


def with_grants(rally):
    rally["granted"] = {"attic": 80}
    for one in rally["teams"]:
        receipt = {"outcome": "found", "how": "granted", "points": 80, "seq": "3", "hlc": "7", "replayed": False}
        one |= {"grants": {"attic": [receipt, {**receipt, "replayed": True}]}, "prize_grant": 422}
        one["page"] |= {"score": str(int(one["page"]["score"]) + 80), "how": {"attic": "granted"}}


def verdict_after(change, copies=1, **run):
    rally = {"hunt": "rally-1", "teams": [team("Foxes", 1010, ["cup"]), team("Owls", 10, [])],
             "probes": {"an erased team's token": 401}, "picture": "aa", "downloads": ["aa", "aa"],
             "uploaded": ["aa", "bb"], "listed": ["aa", "bb"], "stations": {"mill": 10}, "prize_points": 1000,
             "erased_name": None}
    with_grants(rally)
    rally |= {"desk": desk(), "rerun": rerun()}
    change(rally, rally["teams"][1])
    run = {**GOOD["run"], "teams": 1, "rallies": [rally] * copies, **run}
    return judge(Evidence(run, GOOD["history"], GOOD["pages"]))


def in_new_run(change):
    """Changes both descriptions of the new run."""
    return lambda rerun: (change(rerun["after"]), change(rerun["end"]))


class Rallies(unittest.TestCase):
    def assert_found(self, promise, words, change):
        with self.subTest(words):
            [finding] = verdict_after(change)["findings"]
            self.assertEqual(finding["promise"], promise)
            self.assertIn(words, finding["sentence"])
            self.assertIn("rally-1", finding["operations"][0]["request"])

    def test_a_sound_rally_passes(self):
        self.assertEqual(verdict_after(lambda rally, team: None)["verdict"], "held")

    def test_each_violation_is_found(self):
        for promise, words, change in (
                ("once", "found mill 2 times", lambda _, team: team["results"][1].update(outcome="found")),
                ("once", "170 points instead of 90", lambda _, team: team["page"].update(score="170")),
                ("kept", "0 points instead of 90", lambda _, team: team["page"].update(score="0")),
                ("kept", "lost its name", lambda _, team: team["page"].pop("name")),
                ("erased", "inherited claims", lambda _, team: team.update(first_seq=9)),
                ("supply", "awarded 2 times", lambda _, team: team["page"].update(score="1090", won=["cup"])),
                ("supply", "awarded 0 times", lambda rally, _: rally["teams"].pop(0)),
                ("erased", "status 200", lambda rally, _: rally["probes"].update(link=200)),
                ("erased", "still has its name", lambda rally, _: rally.update(erased_name="Foxes")),
                ("erased", "picture of a deleted hunt", lambda rally, _: rally["listed"].append("cc")),
                ("kept", "lost or changed", lambda rally, _: rally["listed"].pop()),
                ("kept", "lost or changed", lambda rally, _: rally["downloads"].append("ab"))):
            self.assert_found(promise, words, change)

    def test_each_violation_of_a_grant_is_found(self):
        for promise, words, change in (
                ("kept", "stations that were granted", lambda _, team: team["page"].pop("how")),
                ("exact", "wrong receipt", lambda _, team: team["grants"]["attic"][0].update(points=0)),
                ("once", "granted twice", lambda _, team: team["grants"]["attic"][1].update(replayed=False)),
                ("once", "granted twice", lambda _, team: team["grants"]["attic"][1].update(seq="4")),
                ("supply", "grant of the prize", lambda _, team: team.update(prize_grant=200))):
            self.assert_found(promise, words, change)

    def test_each_violation_of_a_voucher_is_found(self):
        other = {"code": "00000000"}
        for promise, words, change in (
                ("kept", "exactly one voucher", lambda desk: desk["winner"][1].clear()),
                ("kept", "exactly one voucher", lambda desk: desk["handed"][1].append(other)),
                ("kept", "exactly one voucher", lambda desk: desk["winner"][0][0].update(code="4KA1DXCO")),
                ("supply", "that lost", lambda desk: desk["losers"][1].append(other)),
                ("same", "differs between nodes", lambda desk: desk["winner"][1][0].update(other)),
                ("same", "from the list of winners", lambda desk: desk["listed"][0].pop("voucher")),
                ("exact", "to a stranger", lambda desk: desk["public"].append({"winners": desk["listed"]})),
                ("exact", "before its handover", lambda desk: desk["winner"][1][0].update(collected_ms=5)),
                ("kept", "still valid", lambda desk: desk["handed"][1][0].pop("collected_ms")),
                ("once", "handed over twice", lambda desk: desk["handed"][1][0].update(collected_ms=6)),
                ("final", "changed at its handover", lambda desk: desk["handed"][1][0].update(other)),
                ("erased", "survived the erasure", lambda desk: desk.update(erased=desk["listed"])),
                ("erased", "survived the void", lambda desk: desk["voided"][0].update(voucher="37ZS7SC8"))):
            self.assert_found(promise, words, lambda rally, _: change(rally["desk"]))

    def test_a_voucher_that_two_runs_share_is_found(self):
        [finding] = verdict_after(lambda rally, team: None, copies=2)["findings"]
        self.assertIn("a voucher of an earlier run is valid", finding["sentence"])

    def test_each_violation_of_a_rerun_is_found(self):
        for promise, words, change in (
                ("exact", "rejected with status 412", lambda rerun: rerun.update(status=412, version=None)),
                ("exact", "rejected with status 403", lambda rerun: rerun.update(status=403, tries=2)),
                ("once", "got status 200", lambda rerun: rerun.update(repeated=200)),
                ("once", "changed again", lambda rerun: rerun.update(end=description(3))),
                ("once", "changed again", lambda rerun: rerun.update(version=3)),
                ("kept", "lacks a new", lambda rerun: rerun["before"]["definition"].update(version=2)),
                ("kept", "lacks a new", in_new_run(lambda run: run.update(instance="i1"))),
                ("kept", "lacks a new", in_new_run(lambda run: run.update(first_epoch=1))),
                ("kept", "lacks a new", in_new_run(lambda run: run.update(key="k1"))),
                ("kept", "changed its title", in_new_run(lambda run: run["definition"].pop("title"))),
                ("erased", "the pause", in_new_run(lambda run: run["definition"].update(play="paused"))),
                ("erased", "the message", in_new_run(lambda run: run["definition"].update(message="Bye"))),
                ("erased", "the players", lambda rerun: rerun["players"].append({"name": "Owls"})),
                ("erased", "the winners", lambda rerun: rerun["winners"].append({"name": "Foxes"}))):
            self.assert_found(promise, words, lambda rally, _: change(rally["rerun"]))

    def test_a_retry_may_find_that_the_first_try_ran_the_hunt_again(self):
        verdict = verdict_after(lambda rally, _: rally["rerun"].update(status=412, tries=2, version=None))
        self.assertEqual(verdict["verdict"], "held")

    def test_a_run_without_grants_vouchers_or_reruns_is_inconclusive(self):
        for what, change in (("a grant", lambda rally, _: [one.pop("grants") for one in rally["teams"]]),
                             ("a voucher", lambda rally, _: rally.pop("desk")),
                             ("a second run", lambda rally, _: rally.pop("rerun"))):
            self.assertEqual(verdict_after(change)["proves_little"], [f"no team hunt had {what}"])


class Verdicts(unittest.TestCase):
    def test_only_a_quarter_of_the_random_faults_may_miss(self):
        hit = {"kind": "kill", "nodes": ["n1"], "begun_us": 0, "ended_us": 0, "effect": "seen", "skipped": "",
               "drawn": True}
        for kind, drawn, hits, expected in (("stop", True, 3, "held"), ("stop", True, 2, "proves little"),
                                            ("stop", False, 9, "proves little"), ("kill", False, 4, "held"),
                                            ("kill", False, 3, "proves little")):
            faults = [{**hit, "kind": kind, "drawn": drawn, "effect": ""}, *[hit] * hits]
            verdict = judge(Evidence({**GOOD["run"], "faults": faults}, GOOD["history"], GOOD["pages"]))
            self.assertEqual(verdict["verdict"], expected, (drawn, hits))


if __name__ == "__main__":
    main()
