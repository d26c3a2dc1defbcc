"""The judge detects each way in which photos can be lost, kept too long, or harm other claims."""

from dataclasses import replace

from harness.cases import main
from judge import photos
from judge.findings import Findings
from judge.photos import ACKNOWLEDGED, DAMAGED, LOST, ORPHAN_S, REMOVED_S, SLOW, STOPPED, UNAVAILABLE, Photo
from judge.verdict import judge
from photo_record import KEPT, LISTED_S, ORPHAN, REMOVED, RUN, claim, good_record, request, with_photos
from recordings import SECOND, at, recording, with_fault

HEALED_S = (RUN.run["healed_us"] - RUN.run["begun_us"]) / SECOND


def expect(evidence, *expected):
    """Each is the id of a check that is violated, and a part of the sentence."""
    findings = Findings()
    photos.check(evidence, findings, findings)
    got = [(one["promise"], one["sentence"]) for one in findings.examples]
    assert len(got) == len(expected) and all(
        check == wanted and part in sentence for (check, sentence), (wanted, part) in zip(got, expected)), got
    assert all(one["operations"] for one in findings.examples), findings.examples


def changed(id, **members):
    record = good_record()
    record.photos[id] = replace(record.photos[id], **members)
    return with_photos(record)


def gaps(evidence):
    return " | ".join(photos.check(evidence, Findings(), Findings()).gaps)


def test_a_good_record_passes_and_a_lost_photo_fails_the_run():
    assert (verdict := judge(with_photos()))["verdict"] == "held", verdict["sentence"]
    verdict = judge(changed(KEPT, missed_us=at(RUN, 300)))
    assert verdict["verdict"] == "broken" and "photo was lost" in verdict["sentence"], verdict["sentence"]


def test_a_read_that_fails_is_a_violation_even_if_a_later_one_succeeds():
    for result in LOST:
        reads = good_record().photos[KEPT].reads
        expect(changed(KEPT, reads=[request(3, result), *reads]), ("photos", result))


def test_the_last_read_must_succeed():
    expect(changed(KEPT, reads=[request(LISTED_S, UNAVAILABLE)]), ("photos", UNAVAILABLE))


def test_a_photo_may_go_once_its_removal_was_sent():
    expect(changed(REMOVED, reads=[request(4.8, DAMAGED)]), ("photos", DAMAGED))
    expect(changed(REMOVED, missed_us=at(RUN, 4.9)), ("photos", "without being removed"))
    expect(changed(REMOVED, reads=[request(4.95, LOST[1])], missed_us=at(RUN, 5.05)))


def test_an_upload_must_stay_while_it_can_be_claimed():
    expect(changed(ORPHAN, missed_us=at(RUN, 180)), ("photos", "could still be claimed"))
    expect(changed(ORPHAN, missed_us=at(RUN, 182)))


def test_the_gallery_has_exactly_the_kept_photos():
    expect(with_photos(replace(good_record(), gallery=[])), ("photos", "the gallery lacks"))
    expect(with_photos(replace(good_record(), gallery=[KEPT, REMOVED])), ("erased", "the gallery has"))


def test_removed_photos_and_orphans_have_their_deadlines_from_the_last_fault():
    for id, seconds, part in ((REMOVED, REMOVED_S, "removed"), (ORPHAN, ORPHAN_S, "unclaimed")):
        expect(changed(id, seen_us=at(RUN, HEALED_S + seconds - 1)))
        expect(changed(id, seen_us=at(RUN, HEALED_S + seconds + 1)), ("deleted", part))


def test_the_object_of_an_upload_that_failed_is_an_orphan():
    record = good_record()
    record.photos[ORPHAN] = Photo(seen_us=at(RUN, HEALED_S + ORPHAN_S + 1))
    expect(with_photos(record), ("deleted", "unclaimed"))


def test_claims_must_follow_the_rules_for_photos():
    found = claim(1, "found", 10)
    for steps, expected in (([claim(1, "found", 10, 182)], "expected expired"),
                            ([claim(1, "found", 10, -10)], "expected expired"),
                            ([claim(1, "expired", 0, 180)], "expected found"),
                            ([claim(1, "found", 0, skip=True)], "expected nothing"),
                            ([found, claim(2, "found", 10)], "expected already"),
                            ([found, {"void": 1}, claim(2, "closed", 0)], "expected found"),
                            ([*good_record().teams[0][:4], claim(3, "found", 10)], "expected closed")):
        expect(with_photos(replace(good_record(), teams=[steps])), ("exact", expected))


def test_uploads_must_say_that_the_store_is_unavailable():
    def with_upload(fault, upload):
        record = good_record()
        record.uploads.append(upload)
        return with_photos(record, fault)

    for fault in (STOPPED, SLOW):
        expect(with_upload(fault, request(3, ACKNOWLEDGED, 6)))
        for result in ("no response", "500 internal"):
            expect(with_upload(fault, request(3, result)), ("store", result))
            expect(with_fault(with_upload(fault, request(3, result)), "kill"))
    expect(with_upload(SLOW, request(3, ACKNOWLEDGED)))
    expect(with_upload(STOPPED, request(3, ACKNOWLEDGED)), ("store", "got 200"))


def test_other_claims_must_stay_prompt():
    for fault in (STOPPED, SLOW):
        evidence = with_photos(fault=fault)
        line = next(line for line in evidence.history if line["invoked_us"] > at(RUN, 2))
        line["returned_us"] = line["invoked_us"] + SECOND + 1
        expect(evidence, ("store", "no answer for 1 s"))
        expect(with_fault(evidence, "kill"))


def test_a_run_is_inconclusive_unless_everything_happened():
    good = good_record()
    assert gaps(with_photos(fault=SLOW)) == ""
    for evidence, part in ((with_photos(replace(good, photos={}, gallery=[])), "acknowledged and read back"),
                           (with_photos(replace(good, teams=good.teams[:1])), "an expired upload"),
                           (with_photos(replace(good, teams=good.teams[1:])), "skipped_rejected"),
                           (changed(ORPHAN, seen_us=good.listed_us), "a deleted orphan"),
                           (with_photos(replace(good, uploads=[]), SLOW), "no upload was refused")):
        assert part in gaps(evidence), (part, gaps(evidence))
    assert judge(with_photos(replace(good, teams=[])))["verdict"] == "proves little"


def test_in_the_main_hunt_only_an_old_upload_may_expire():
    for age_s, verdict in ((181, "held"), (179, "broken")):
        evidence = recording()
        line = evidence.history[50]
        stamp_ms = (int(line["result"]["hlc"]) >> 12) // 1000
        evidence.history.append({**line, "seq": 9999, "photo": f"{stamp_ms - 1000 * age_s}-{'a' * 64}",
                                 "result": {**line["result"], "outcome": "expired", "why": "upload"}})
        assert (got := judge(evidence))["verdict"] == verdict, got["sentence"]


if __name__ == "__main__":
    main()
