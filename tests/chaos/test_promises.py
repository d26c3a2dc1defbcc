"""The checks of G3 and G4 accept valid histories, and reject hand-made ones that violate a promise."""

import itertools
import unittest
from collections.abc import Iterable

from harness.cases import main
from judge import promises
from judge.evidence import Evidence, Json
from judge.findings import Findings
from play.hunt import moment

SECOND = 1000000  # also the length of an epoch
RANGES = 2
SEQS = itertools.count(1)


def us(seconds: float) -> int:
    return round(seconds * SECOND)


def version(number: int, epoch: int, supply: int = 3, closes_s: float = 200, late_ms: int = 0) -> Json:
    """With the supply 0, it lacks the cup."""
    cup = {"id": "cup", "at": {"x": 0, "y": 0}, "radius": 1, "points": 500, "supply": supply,
           "decay": {"per_ms": 1000, "points": 1, "floor": 0}}
    return {"hunt": "park", "version": number, "active_from_epoch": str(epoch), "plane": "flat", "reactions": [],
            "ties": "first", "claim_ttl_ms": 0, "clock_tolerance_ms": 0, "max_speed": 0, "late_ms": late_ms,
            "closes_at": moment(us(closes_s) // 1000), "treasures": [cup] if supply else []}


def page(kind: str, at_s: float, body: Json, asked_s: float | None = None) -> Json:
    return {"page": kind, "node": "n1", "asked_us": us(asked_s or at_s - 0.01), "at_us": us(at_s), "body": body}


def order(what: str, at_s: float, status: int = 200, tries: int = 1, asked_s: float | None = None,
          **answer: object) -> Json:
    return page("hand", at_s, {"what": what, "status": status, "tries": tries, "answer": answer}, asked_s)


def publish(hunt: Json, at_s: float, missing: Iterable[int] = (), status: int = 200, asked_s: float | None = None,
            what: str = "publish") -> list[Json]:
    return [order(what, at_s, status, asked_s=asked_s, version=hunt["version"], missing_ranges=list(missing)),
            page("version", 900, hunt)]


def claim(player: str, at_s: float, outcome: str, by: int = 1, number: int = 0, **more: object) -> Json:
    """by: the version that judged it. number: its range. more: members of the line."""
    return {"player": player, "seq": next(SEQS), "time_ms": us(at_s) // 1000, "node": "n1", "invoked_us": us(at_s),
            "returned_us": us(at_s) + 1, **more, "result": {
                "outcome": outcome, "treasure": "cup", "points": 10 * (outcome in ("found", "won", "pending")),
                "hlc": str(us(at_s) << 12), "range": number, "definition_version": by}}


def retry(line: Json, at_s: float, outcome: str) -> Json:
    return {**line, "invoked_us": us(at_s), "returned_us": us(at_s) + 1,
            "result": {**line["result"], "outcome": outcome}}


def void(line: Json, at_s: float) -> list[Json]:
    return [order("void", at_s), page("corrections", 900, {"player": line["player"], "corrections": [
        {"type": "voided", "seq": line["seq"], "epoch": str(int(at_s))}]})]


def awards(at_s: float, through: int, *winners: Json) -> Json:
    return page("awards", at_s, {"settled_through_epoch": str(through), "awards": [
        {"treasure": "cup", "winners": [line["result"] for line in winners]}]})


def board(epoch: int, *scorers: Json, final: bool = True, at_s: float = 0, **more: object) -> Json:
    entries = [{"player": line["player"], "score": "10", "hlc": line["result"]["hlc"]} for line in scorers]
    return page("latest", at_s or epoch + 1.1, {"epoch": str(epoch), "state": "complete", "final": final, "players": 5,
                                                "digest": "d", "entries": entries, **more})


def evidence(*records: Json, **run: object) -> Evidence:
    return Evidence({"hunt": version(1, 1), "epoch_ms": 1000, "ranges": RANGES, "faults": [], **run},
                    [one for one in records if "page" not in one], [one for one in records if "page" in one])


def violations(made: Evidence) -> list[str]:
    findings = Findings()
    promises.check(made, findings, findings)
    assert all(one["operations"] for one in findings.examples), findings.examples
    return [f"{one['promise']}: {one['sentence']}" for one in findings.examples]


def coverage(*records: Json, **run: object) -> promises.Coverage:
    return promises.check(evidence(*records, **run), Findings(), Findings())[1]


class Case(unittest.TestCase):
    def accepts(self, *records: Json, **run: object) -> None:
        self.assertEqual(violations(evidence(*records, **run)), [])

    def rejects(self, pattern: str, *records: Json, **run: object) -> None:
        self.assertRegex("\n".join(violations(evidence(*records, **run))), pattern)


def race(at_s: float, *outcomes: str, by: int = 1) -> list[Json]:
    return [claim(f"player-{at_s}-{at}", at_s + at / 100, outcome, by) for at, outcome in enumerate(outcomes)]


LOWERED, RAISED = version(2, 100, supply=1), version(2, 100, supply=5)


class Prizes(Case):
    def test_the_earliest_claims_win_up_to_the_supply(self) -> None:
        self.accepts(*race(50, "won", "won"), *race(51, "won", "lost"))
        self.rejects("supply: .* awarded 4 times .* supply was 3", *race(50, "won", "won"), *race(51, "won", "won"))
        self.rejects("earliest: .* only 1 of 3", *race(50, "won", "lost", "won", "won"))
        self.rejects("earliest: .* only 0 of 3", *race(50, "lost"))

    def test_the_range_breaks_a_tie(self) -> None:
        for first, second, count in (("won", "lost", 0), ("lost", "won", 1)):
            made = evidence(*race(50, "won", "won"), claim("bo", 51, second, number=1), claim("anna", 51, first))
            self.assertEqual(len(violations(made)), count, violations(made))

    def test_an_acknowledged_supply_governs_a_range_that_missed_it(self) -> None:
        for status in (200, 504):
            self.accepts(*publish(LOWERED, 98, [0], status), *race(120, "won", "lost"))
            self.rejects("supply: .* supply was 1", *publish(LOWERED, 98, [0], status), *race(120, "won", "won"))

    def test_a_raised_supply_goes_to_the_earliest_claims(self) -> None:
        self.accepts(*publish(RAISED, 98, [0]), *race(120, *["won"] * 5, "lost"))
        self.rejects("earliest: .* only 3 of 5", *publish(RAISED, 98, [0]), *race(120, *["won"] * 3, "lost"))

    def test_no_supply_applies_before_its_epoch(self) -> None:
        self.rejects("earliest", *publish(LOWERED, 98), *race(99, "won", "lost"))

    def test_either_supply_may_decide_until_an_epoch_begins_after_the_acknowledgement(self) -> None:
        for second in ("won", "lost"):
            self.accepts(*publish(LOWERED, 109.9, asked_s=98), *race(110, "won", second))
            self.accepts(*publish(LOWERED, 98, range(RANGES)), *race(120, "won", second))
        self.rejects("supply", *publish(LOWERED, 109.9, asked_s=98), *race(111, "won", "won"))

    def test_a_later_acknowledgement_covers_a_version_whose_response_was_lost(self) -> None:
        self.rejects("supply", page("version", 900, LOWERED), *publish(version(3, 130, supply=9), 110),
                     *race(120, "won", "won"))

    def test_an_older_supply_does_not_return(self) -> None:
        self.rejects("supply", *publish(LOWERED, 98, range(RANGES)), *race(120, "won", "lost"), *race(121, "won"))

    def test_lowering_takes_nothing_back(self) -> None:
        self.accepts(*race(50, "won", "won"), *publish(LOWERED, 98), *race(120, "lost"))

    def test_a_claim_on_a_removed_prize_loses(self) -> None:
        self.accepts(*publish(version(2, 100, supply=0), 98, [0]), *race(120, "lost"))
        self.rejects("supply: .* supply was 0", *publish(version(2, 100, supply=0), 98, [0]), *race(120, "won"))

    def test_a_void_frees_one_unit_from_the_next_epoch(self) -> None:
        winners = race(50, "won", "won", "won")
        voided = [*winners, *void(winners[0], 60.1)]
        self.accepts(*voided, *race(60.5, "lost"), *race(61, "won", "lost"))
        self.rejects("supply", *voided, *race(60.5, "won"))
        self.rejects("earliest", *voided, *race(61, "lost"))

    def test_the_list_of_awards_gives_results_and_must_agree_with_receipts(self) -> None:
        first, second = race(50, "pending", "pending")
        self.accepts(first, second, awards(52, 49), awards(53, 51, first, second))
        self.rejects("earliest: .* lost in epoch 50", first, second, awards(53, 51, second))
        self.rejects("both won and lost", first, retry(first, 52, "lost"), awards(53, 51, first))
        self.rejects("never accepted", first, awards(53, 51, first, second))

    def test_sold_out_follows_the_version_of_its_receipt(self) -> None:
        gone = [*race(50, "won", "won", "won"), *publish(RAISED, 98, [0])]
        self.accepts(*gone, *race(120, "sold_out"))
        self.rejects("earliest: .* sold_out, although only 3 of 5", *gone, *race(120, "sold_out", by=2))
        self.rejects("sold_out, although only 0 of 3", *race(50, "won", "won", "won", "sold_out"))

    def test_a_prize_is_passed_on_once_for_its_value_at_the_lost_claim(self) -> None:
        claims = race(50, "won", "won", "won", "lost")
        voided = [*claims, *void(claims[0], 60)]

        def grant(at_s: float, outcome: str, points: int) -> Json:
            line = claim(claims[3]["player"], at_s, outcome, as_of=claims[3]["result"]["hlc"])
            return {**line, "result": {**line["result"], "points": points}}

        self.accepts(*voided, grant(300, "won", 451))
        self.assertEqual(coverage(*voided, grant(300, "won", 451)).passed_on, 1)
        self.rejects("exact: .* 201 points", *voided, grant(300, "won", 201))
        self.rejects("once", *voided, grant(300, "won", 451), grant(300.5, "lost", 451))
        self.rejects("supply", *claims, grant(300, "won", 451))

    def test_a_gift_competes_like_a_claim_and_has_the_value_of_its_time(self) -> None:
        claims = race(50, "won", "won")

        def gift(at_s: float, outcome: str, points: int = 401) -> Json:
            line = claim("guest", at_s, outcome, award=True)
            return {**line, "result": {**line["result"], "points": 0 if outcome == "lost" else points}}

        self.accepts(*claims, gift(100, "won"), claim("bo", 100.5, "lost"))
        self.accepts(*claims, claim("bo", 100, "won"), gift(100.5, "lost"))
        self.accepts(*claims, gift(300, "won", 201))
        self.assertEqual(coverage(*claims, gift(100, "won")).given, 1)
        self.rejects("earliest", *claims, claim("bo", 100, "lost"), gift(100.5, "won"))
        self.rejects("supply", *claims, claim("bo", 99, "won"), gift(100, "won"))
        self.rejects("exact: .* 451 points", *claims, gift(100, "won", 451))
        self.rejects("once", gift(100, "won"), gift(101, "won", 400))

    def test_a_prize_that_a_later_version_adds_decays_from_then(self) -> None:
        gift = claim("guest", 100, "won", by=2, award=True)
        added, run = publish(version(2, 90), 88), {"hunt": version(1, 1, supply=0)}
        self.accepts(*added, {**gift, "result": {**gift["result"], "points": 490}}, **run)
        self.rejects("exact", *added, {**gift, "result": {**gift["result"], "points": 401}}, **run)

    def test_each_players_first_sold_out_claim_is_listed_up_to_16_in_a_range(self) -> None:
        winners, late = race(50, "won", "won", "won"), race(60, *["sold_out"] * 17)
        again, elsewhere = claim(late[0]["player"], 61, "sold_out"), claim("bo", 62, "sold_out", number=1)

        def listing(*lines: Json) -> list[Json]:
            rows = [{"player": line["player"], **line["result"]} for line in lines]
            return [*winners, *late, again, elsewhere, page("sold_out", 300, {"treasure": "cup", "finders": rows})]

        self.accepts(*listing(*late[:16], elsewhere))
        self.rejects("lack player bo", *listing(*late[:16]))
        self.rejects("lack player", *listing(*late[1:16], again, elsewhere))
        self.rejects("wrong row", *listing(*late, elsewhere))
        self.rejects("wrong row", *listing(elsewhere, *late[:16]))
        self.rejects("wrong row", *listing(winners[0], *late[:15], elsewhere))


FIND = claim("anna", 150, "found")
EXTENDED = version(2, 199, closes_s=300)


class FinalBoards(Case):
    def test_a_final_board_stays_as_it_is(self) -> None:
        self.accepts(FIND, board(202, FIND), board(203, FIND))
        self.rejects("standings: .* differs in players", FIND, board(202, FIND), board(203, FIND, players=6))
        self.rejects("differs in digest", FIND, board(202, FIND), board(203, FIND, digest="other"))
        self.rejects("differs in entries", FIND, board(202, FIND), board(203, final=False))

    def test_only_a_write_between_the_two_boards_excuses_a_change(self) -> None:
        changed = [FIND, board(202, FIND), board(210, FIND, digest="other")]
        self.accepts(*changed, order("name", 205))
        self.accepts(*changed, order("name", 190, tries=2))
        for write in (order("name", 190), order("name", 212), order("name", 205, 422), order("tell", 205),
                      order("void", 190, tries=2)):
            self.rejects("differs in digest", *changed, write)

    def test_a_final_board_counts_every_accepted_claim(self) -> None:
        late = claim("bo", 199.5, "won")
        self.accepts(late, board(201, late))
        self.rejects("does not count a claim", late, board(199))
        self.rejects("disagrees with their receipts", late, board(201))
        self.rejects("does not count a claim that was accepted in epoch 204", board(202), claim("bo", 204, "found"))
        self.accepts(board(202), *publish(version(2, 205, closes_s=300), 203.5), claim("bo", 206, "found", by=2))

    def test_a_node_that_missed_an_extension_must_not_call_its_board_final(self) -> None:
        self.rejects("kept the hunt open", *publish(EXTENDED, 197, [0]), board(202))
        self.rejects("kept the hunt open", *publish(EXTENDED, 206, [0], 504, asked_s=197), board(202),
                     claim("bo", 201, "found", by=2))
        self.rejects("kept the hunt open", *publish(EXTENDED, 197), board(202), order("name", 204))
        self.accepts(*publish(EXTENDED, 197, range(RANGES)), board(202))

    def test_a_paused_hunt_is_not_final(self) -> None:
        resumed = publish(version(2, 206), 204, what="resume")
        self.rejects("paused before its end", order("pause", 198), board(202), *resumed)
        self.accepts(order("pause", 198), *resumed, board(207))
        self.accepts(order("pause", 201), board(202))

    def test_a_pause_that_commits_after_the_end_neither_changes_a_board_nor_withdraws_the_flag(self) -> None:
        late = [order("pause", 203, tries=2, asked_s=198), board(201)]
        self.accepts(*late, board(204))
        self.rejects("differs in players", *late, board(204, players=6))
        self.rejects("is not in epoch 204", *late, board(204, final=False))

    def test_a_partial_board_is_not_final(self) -> None:
        self.rejects("lacks a range", board(202, state="partial"))

    def test_players_cannot_join_or_rename_themselves_after_the_end(self) -> None:
        for what, code in promises.REFUSALS.items():
            self.accepts(page("latecomer", 205, {"what": what, "status": 403, "answer": {"code": code}}))
            self.rejects(f"standings: .* {what}", page("latecomer", 205, {"what": what, "status": 200, "answer": {}}))

    def test_a_contest_is_held_to_it_too(self) -> None:
        made = evidence(board(202), board(203, players=6))
        contest = {"hunt": made.run["hunt"], "history": [], "pages": made.pages}
        self.assertRegex(violations(Evidence(made.run, [], [], [contest]))[0], "differs in players")


ENDED_NOW = version(2, 102, closes_s=100)


class ClosingTimes(Case):
    def test_no_claim_is_accepted_after_a_confirmed_end(self) -> None:
        self.accepts(*publish(ENDED_NOW, 100.1), claim("anna", 101, "ended"))
        self.rejects("closing: .* found 1000 ms after", *publish(ENDED_NOW, 100.1), claim("anna", 101, "found"))

    def test_no_claim_is_told_ended_after_a_confirmed_extension(self) -> None:
        extended = publish(version(2, 202, closes_s=300), 199.9)
        self.accepts(*extended, claim("anna", 201, "not_open"), claim("bo", 202, "found"))
        self.rejects("closing: .* ended 99000 ms before", *extended, claim("anna", 201, "ended"))

    def test_either_time_may_apply_until_the_change_is_confirmed(self) -> None:
        for outcome in ("found", "ended"):
            self.accepts(*publish(ENDED_NOW, 100.1, [1]), claim("anna", 110, outcome))
            self.accepts(*publish(ENDED_NOW, 100.1, [1], 504), claim("anna", 110, outcome))
            self.accepts(*publish(ENDED_NOW, 100.5), claim("anna", 101, outcome, invoked_us=us(100.4)))
        self.rejects("closing", *publish(ENDED_NOW, 100.1, [1]), claim("anna", 201, "found"))

    def test_a_repeat_confirms_it(self) -> None:
        self.rejects("closing", *publish(ENDED_NOW, 100.1, [1], 504), order("publish", 105, version=2),
                     claim("anna", 110, "found"))

    def test_a_confirmation_lasts_until_the_next_change_is_sent(self) -> None:
        changes = [*publish(ENDED_NOW, 100.1), *publish(version(3, 112, closes_s=300), 120, asked_s=110)]
        self.accepts(*changes, claim("anna", 113, "found"))
        self.rejects("closing", *changes, claim("anna", 109, "found"))

    def test_a_claim_that_was_made_in_time_may_arrive_late(self) -> None:
        ended = publish(version(2, 102, closes_s=100, late_ms=5000), 100.1)
        self.accepts(*ended, claim("anna", 104, "found", time_ms=99000))
        self.rejects("closing", *ended, claim("anna", 106, "found", time_ms=99000))


PARTITION = {"kind": "partition", "skipped": "", "begun_us": us(40), "ended_us": us(250)}


class Progress(Case):
    def test_a_claim_must_settle_unless_a_fault_prevents_it(self) -> None:
        [line] = race(50, "pending")
        for still_pending in (awards(60, 49), retry(line, 60, "pending")):
            self.rejects("settled: .* still pending after", line, still_pending)
            self.accepts(line, still_pending, faults=[PARTITION])
        self.accepts(line, awards(58, 49))
        self.rejects("settled", line, awards(270, 49), faults=[PARTITION])

    def test_a_broken_link_excuses_no_delay_after_its_first_seconds(self) -> None:
        [line] = race(50, "pending")
        link = {**PARTITION, "begun_us": us(49), "lost": {"links": [["n1", "n2"]]}}
        self.rejects("settled: .* still pending after", line, awards(60, 49), faults=[link])
        self.accepts(line, awards(60, 49), faults=[{**link, "begun_us": us(55)}])

    def test_an_ended_hunt_must_become_final_unless_it_is_changed_or_paused(self) -> None:
        waiting = board(210, final=False)
        self.rejects("settled: .* not final", waiting)
        self.rejects("settled: .* not final", board(190, final=False, at_s=211))
        self.accepts(board(205, final=False))
        self.accepts(waiting, faults=[PARTITION])
        self.accepts(waiting, order("pause", 198))
        self.accepts(waiting, *publish(EXTENDED, 197))

    def test_a_history_in_which_nothing_is_at_stake_exercises_nothing(self) -> None:
        self.assertEqual(coverage(FIND, *publish(LOWERED, 98), board(150, final=False)), promises.Coverage())
        self.assertEqual(len(promises.Coverage().gaps()), 6)

    def test_what_exercised_each_promise_is_counted(self) -> None:
        winner, loser = race(100, "won", "lost")
        ended = publish(version(3, 112, supply=1, closes_s=110), 110.1)
        self.assertEqual(
            coverage(*publish(LOWERED, 98, [0], 504), winner, loser, *void(winner, 105), *ended,
                     claim("bo", 111, "ended"), board(113), board(114)),
            promises.Coverage(contested=1, ordered=1, changed_supplies=1, voided=1, repeated=1, final_boards=1,
                              closing_actions=1, settled=2, ended=1))


if __name__ == "__main__":
    main()
