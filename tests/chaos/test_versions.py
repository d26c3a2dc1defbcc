"""The judge's model of hunt versions: which version and closing time may judge a claim, and what a resume moves."""

import unittest
from dataclasses import replace
from typing import Any

from harness.cases import main
from judge import answers, hand, views
from judge.evidence import Evidence, gather
from judge.findings import Findings
from judge.replay import Replay
from judge.rules import Hunt
from judge.versions import LATE_MAX_US, Versions, extended

Json = dict[str, Any]
SECOND = 1000000  # also the length of an epoch
LATE = 1  # the range that misses version 2


def version(number: int, epoch: int, points: int = 10, supply: int = 3, **more: Any) -> Json:
    return {"hunt": "park", "version": number, "active_from_epoch": str(epoch), "plane": "flat", "reactions": [],
            "ties": "first", "claim_ttl_ms": 0, "clock_tolerance_ms": 0, "max_speed": 0, **more, "treasures": [
                {"id": "cup", "at": {"x": 0, "y": 0}, "radius": 1, "points": points, "supply": supply}]}


FIRST, SECOND_VERSION = version(1, 1), version(2, 100, points=20, supply=1)
PARTITION = {"kind": "partition", "skipped": "", "begun_us": 90 * SECOND, "ended_us": 150 * SECOND}


def order(what: str, at_s: float, answer: Json, **more: Any) -> Json:
    return {"page": "hand", "asked_us": int(at_s * SECOND), "at_us": int(at_s * SECOND) + 1,
            "body": {"what": what, "status": 200, "tries": 1, "answer": answer, **more}}


def created(page: Json, missing: list[int] | None) -> Json:
    return {"version": page["version"], "active_from_epoch": page["active_from_epoch"],
            **({} if missing is None else {"missing_ranges": missing})}


def claim(player: str, number: int, at_s: float, judged_by: Json, **result: Any) -> Json:
    at_us = int(at_s * SECOND)
    return {"player": player, "seq": 1, "x": 0, "y": 0, "time_ms": at_us // 1000, "node": "n1", "invoked_us": at_us,
            "returned_us": at_us + 1, "result": {
                "outcome": "pending", "treasure": "cup", "points": judged_by["treasures"][0]["points"], "score": "0",
                "state": "pending", "replayed": False, "hlc": str(at_us << 12), "epoch": str(int(at_s)),
                "range": number, "definition_version": judged_by["version"], **result}}


def evidence(history: list[Json], orders: list[Json], pages: list[Json], **run: Any) -> Evidence:
    return Evidence({"hunt": pages[0], "epoch_ms": 1000, "ranges": 2, "faults": [PARTITION], **run},
                    history, orders + [{"page": "version", "at_us": 300 * SECOND, "body": page} for page in pages])


def published(*history: Json, missing: list[int] | None = [LATE], tries: int = 1, **run: Any) -> Evidence:
    publish = order("publish", 98, created(SECOND_VERSION, missing), body=SECOND_VERSION, tries=tries)
    return evidence(list(history), [publish], [FIRST, SECOND_VERSION], **run)


def replayed(made: Evidence) -> tuple[Replay, list[str]]:
    findings = Findings()
    checked = hand.Hand(made, findings)
    actions = gather(checked.versions.mark_strangers(made.history))
    hand.check(checked, actions)
    checked.versions.check_deadlines(actions.values(), findings)
    replay = Replay(made, actions, checked, findings)
    replay.run({}, [], [])
    assert all(one["operations"] for one in findings.examples)
    return replay, [one["sentence"] for one in findings.examples]


class Case(unittest.TestCase):
    def assert_passes(self, made: Evidence) -> None:
        self.assertEqual(replayed(made)[1], [])

    def assert_finds(self, words: str, made: Evidence) -> None:
        self.assertIn(words, "; ".join(replayed(made)[1]))


class Receipts(Case):
    def test_a_missing_range_may_judge_by_the_old_version(self) -> None:
        self.assert_passes(published(claim("anna", LATE, 120, FIRST), claim("bo", 0, 120.5, SECOND_VERSION)))

    def test_a_result_must_follow_the_version_that_it_names(self) -> None:
        self.assert_finds("expected 10 points", published(claim("anna", LATE, 120, FIRST, points=20)))

    def test_a_range_that_acknowledged_the_version_must_use_it(self) -> None:
        self.assert_finds("had acknowledged a newer one", published(claim("anna", 0, 100, FIRST)))

    def test_after_a_lost_response_any_range_may_have_been_missing(self) -> None:
        self.assert_passes(published(claim("anna", 0, 100, FIRST), missing=[], tries=2))

    def test_no_range_uses_a_version_before_its_epoch(self) -> None:
        self.assert_finds("not active yet", published(claim("anna", LATE, 99.9, SECOND_VERSION)))

    def test_no_range_returns_to_an_older_version(self) -> None:
        self.assert_finds("after it had used version 2",
                          published(claim("anna", LATE, 120, SECOND_VERSION), claim("bo", LATE, 120.5, FIRST)))

    def test_a_range_that_was_cut_off_catches_up_soon(self) -> None:
        self.assert_passes(published(claim("anna", LATE, 151, FIRST)))
        self.assert_finds("after it had returned", published(claim("anna", LATE, 161, FIRST)))

    def test_a_range_that_was_down_catches_up_before_it_judges(self) -> None:
        down = {**PARTITION, "killed": True, "lost": {"ranges": [LATE]}}
        self.assert_finds("after it had returned", published(claim("anna", LATE, 151, FIRST), faults=[down]))

    def test_a_result_without_a_version_may_follow_any_that_its_range_may_have(self) -> None:
        versions = Versions(published(), Findings())
        for number, expected in ((0, [2]), (LATE, [2, 1])):
            result = {"range": number, "hlc": str(120 * SECOND << 12)}
            self.assertEqual([hunt.version for hunt in versions.judging(result)], expected)


ENDED = {"outcome": "ended", "treasure": None, "points": 0, "state": "final"}
HELD = {"outcome": "not_open", "why": "paused"}


def closing(number: int, epoch: int, at: str, **more: Any) -> Json:
    return version(number, epoch, closes_at=f"1970-01-01T00:{at}Z", **more)


def moved(old: Json, new: Json, *history: Json) -> Evidence:
    """The new version is sent at second 98."""
    return evidence(list(history), [order("publish", 98, created(new, []), body=new)], [old, new])


class ClosingTimes(Case):
    EARLY, LATER = closing(1, 1, "01:37"), closing(2, 100, "05:00")

    def test_a_stricter_closing_time_applies_before_its_epoch(self) -> None:
        ended = closing(2, 100, "01:37")
        self.assert_passes(moved(FIRST, ended, claim("anna", 0, 99, FIRST, **ENDED)))
        self.assert_finds("expected pending", moved(FIRST, ended, claim("anna", 0, 97.5, FIRST, **ENDED)))

    def test_a_claim_that_the_newest_version_makes_late_gets_no_prize(self) -> None:
        late = {**claim("anna", 0, 99, FIRST, outcome="closed", points=0), "time_ms": 96000}
        self.assert_passes(moved(FIRST, closing(2, 100, "01:37", late_ms=60000), late))

    def test_an_action_is_held_only_between_the_old_end_and_the_epoch_of_an_extension(self) -> None:
        self.assert_passes(moved(self.EARLY, self.LATER, claim("anna", 0, 99, self.EARLY, **HELD)))
        for at_s, judged_by in ((96, self.EARLY), (97.5, self.EARLY), (101, self.LATER)):
            self.assert_finds("rejected as paused",
                              moved(self.EARLY, self.LATER, claim("anna", 0, at_s, judged_by, **HELD)))

    def test_an_action_after_the_end_creates_no_player(self) -> None:
        dropped = claim("anna", 0, 97.5, self.EARLY, **ENDED)
        replay, findings = replayed(moved(self.EARLY, self.LATER, dropped))
        self.assertEqual((list(replay.players), findings), ([], []))

    def test_a_player_is_created_until_the_active_version_has_ended(self) -> None:
        replay, findings = replayed(moved(FIRST, closing(2, 100, "01:37"), claim("anna", 0, 99, FIRST, **ENDED)))
        self.assertEqual((list(replay.players), findings), (["anna"], []))

    def test_after_the_end_only_a_known_players_result_is_stored(self) -> None:
        stored = {**claim("anna", 0, 97.5, self.EARLY, **ENDED, replayed=True), "seq": 2}
        self.assert_finds("consumed its seq", moved(self.EARLY, self.LATER, stored))
        self.assert_passes(moved(self.EARLY, self.LATER, claim("anna", 0, 50, self.EARLY), stored))


class Definitions(Case):
    def test_a_version_must_be_what_was_published(self) -> None:
        made = published()
        made.pages[-1]["body"] = version(2, 100, points=21, supply=1)
        self.assert_finds("not what the organiser asked for", made)

    def test_an_acknowledged_version_must_exist(self) -> None:
        made = published()
        made.pages.pop()
        self.assert_finds("acknowledged but does not exist", made)

    def test_an_editor_who_published_once_proves_little(self) -> None:
        self.assertTrue(Versions(published(editor=1), Findings()).proves_little())

    def test_only_a_retried_publication_may_create_another_version(self) -> None:
        for tries in (1, 2):
            made = published(tries=tries)
            made.pages.append({"page": "version", "at_us": 300 * SECOND, "body": version(3, 110, points=20, supply=1)})
            self.assertEqual(len(replayed(made)[1]), 2 - tries)


def resumed(history: list[Json], pages: list[Json], since_s: int = 95) -> Evidence:
    return evidence(history, [order("pause", since_s, {"since_ms": 1000 * since_s, "missing_ranges": []}),
                              order("resume", 98, created(pages[1], [LATE]), extends=True)], pages)


class Pauses(Case):
    def test_only_a_missing_range_stays_paused(self) -> None:
        for number, findings in ((LATE, 0), (0, 1)):
            held = claim("anna", number, 120, FIRST, outcome="not_open", why="paused")
            self.assertEqual(len(replayed(resumed([held], [FIRST, version(2, 100)]))[1]), findings)

    def test_a_pause_after_the_end_holds_nothing(self) -> None:
        first, second = closing(1, 1, "01:30"), closing(2, 100, "01:30")
        history = [claim("anna", 0, 80, first), {**claim("anna", 0, 97, first, **ENDED), "seq": 2}]
        for since_s, is_valid in ((95, True), (85, False)):
            findings = replayed(resumed(history, [first, second], since_s))[1]
            self.assertEqual("a claim was judged while the hunt was paused" not in findings, is_valid, findings)

    def test_an_extension_goes_by_the_phase_in_which_the_pause_began(self) -> None:
        hunt = replace(Hunt.read(FIRST, 1000), closes_us=100, late_us=50)
        for since_us, by_us, expected in ((99, 7, (107, 50)), (100, 7, (100, 57)),
                                          (149, LATE_MAX_US, (100, LATE_MAX_US)), (150, 7, (100, 50))):
            after = extended(hunt, since_us, by_us)
            self.assertEqual((after.closes_us, after.late_us), expected)

    def test_frozen_epoch_is_open_to_doubt_only_before_the_freeze_or_if_it_was_postponed_after_it_began(self) -> None:
        for frozen, moved, epoch, asked_s, allowed in (
                ("01:37", "01:42", 97, 98, {96, None}), ("01:37", "01:42", 110, 111, {96, 101}),
                ("03:00", "03:05", 179, 200, {None}), ("03:00", "03:05", 184, 200, {184}),
                ("03:00.9", "03:05.9", 184, 185, {184, None})):
            pages = [version(1, 1, frozen_at=f"1970-01-01T00:{frozen}Z"),
                     version(2, 100, frozen_at=f"1970-01-01T00:{moved}Z")]
            versions = Versions(resumed([], pages), Findings())
            for named in (None, 96, 101, 179, 184):
                findings, body = Findings(), {"epoch": str(epoch), "state": "complete"}
                body |= {"frozen_epoch": str(named)} if named else {}
                views.check_frozen_epochs([{"node": "n1", "asked_us": asked_s * SECOND, "body": body}], versions,
                                          findings)
                self.assertEqual(findings.total == 0, named in allowed, (frozen, epoch, named))

    def test_a_rejection_of_a_single_attempt_is_final(self) -> None:
        held = claim("anna", 0, 97, FIRST, outcome="not_open", why="paused")
        retry = {**claim("anna", 0, 100, FIRST, replayed=True), "invoked_us": 200 * SECOND, "returned_us": 201 * SECOND}
        for single, expected in ((True, 1), (False, 0)):
            findings = Findings()
            answers.check_held(gather([{**held, "single_attempt": single}, retry])["anna", 1], findings)
            self.assertEqual(findings.total, expected)


class PartialBoards(Case):
    def test_a_partial_board_has_the_players_of_the_ranges_that_are_not_missing(self) -> None:
        first = {**FIRST, "treasures": [{"id": "cup", "at": {"x": 0, "y": 0}, "radius": 1, "points": 10}]}
        made = evidence([claim("anna", LATE, 5, first, outcome="found", score="10")], [], [first])
        for missing, expected in (([LATE], 0), ([0], 1)):
            findings = Findings()
            replay = Replay(made, gather(made.history), hand.Hand(made, findings), findings)
            replay.run({5: {"entries": [], "missing_ranges": missing}}, [], [])
            self.assertEqual(findings.total, expected, findings.examples)


if __name__ == "__main__":
    main()
