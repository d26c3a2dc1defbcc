"""G4: a final board changes only through a write by an organiser, an administrator or a back end.

A write excuses a change only if it was sent before the change, and was not acknowledged before the final board's epoch
ended. No write excuses the flag on a hunt that responses showed to be open or paused by then."""

from collections import Counter
from collections.abc import Container

from judge.erasures import OFF_US
from judge.evidence import Json
from judge.findings import Findings
from judge.timeline import CORRECTIONS, NEVER, Receipt, Stamp, Timeline


def epoch_of(page: Json) -> int:
    return int(page["body"]["epoch"])


def differences(one: Json, other: Json) -> list[str]:
    """Either board may be only its first page."""
    shared = min(len(one["entries"]), len(other["entries"])) if "next_cursor" in one | other else None
    changed = [key for key in ("players", "digest") if one.get(key) != other.get(key)]
    return changed + ["entries"] * (one["entries"][:shared] != other["entries"][:shared])


class Finals:
    def __init__(self, timeline: Timeline, won: Container[Stamp], findings: Findings) -> None:
        self.timeline, self.won, self.findings = timeline, won, findings
        self.boards = [page for kind in ("latest", "board") for page in timeline.evidence.shown(kind)]
        self.writes = timeline.corrections() + [(one.sent_us, one.acknowledged_us) for one in timeline.versions]
        self.compared = 0  # final boards that had to equal that of a later epoch

    def check(self) -> None:
        finals = sorted((one for one in self.boards if one["body"].get("final")), key=lambda one: -int(one["at_us"]))
        for page in {(epoch_of(page), page["body"]["state"]): page for page in finals}.values():
            ended_us = self.timeline.end_of(epoch_of(page))
            changed_us = min((sent for sent, done in self.writes if done + OFF_US >= ended_us), default=NEVER)
            self._check_ended(page, ended_us)
            self._check_claims(page, changed_us)
            self._check_scores(page)
            self._check_later(page, changed_us)

    def _add(self, page: Json, problem: str, *at: Json | None) -> None:
        self.findings.add("standings", f"the board of {self.timeline.name} was final in epoch {epoch_of(page)} at "
                          f"{page['node']}, but {problem}", [page, *at])

    def _check_ended(self, page: Json, ended_us: int) -> None:
        timeline = self.timeline
        used = max((one.version or 0 for one in timeline.accepted if one.stamp_us < ended_us), default=0)
        known = [one for one in timeline.versions if one.acknowledged_us + OFF_US < ended_us or one.number == used][-1]
        closed_us = min(one.end_us for one in timeline.possible_versions(known.number, page["at_us"]))
        if page["body"]["state"] != "complete":
            self._add(page, "lacks a range")
        if closed_us > ended_us:
            self._add(page, f"version {known.number} kept the hunt open", known.request)
        resumes = [one for one in timeline.requests if one.what == "resume" and one.sent_us <= page["at_us"]]
        for pause in (one for one in timeline.requests if one.what == "pause" and one.is_acknowledged):
            if pause.returned_us + OFF_US < min(closed_us, ended_us) and not any(
                    one.was_retried or one.returned_us > pause.sent_us for one in resumes):
                self._add(page, "the hunt had been paused before its end", pause.page)

    def _check_claims(self, page: Json, changed_us: float) -> None:
        epoch = epoch_of(page)

        def is_missed(claim: Receipt) -> bool:
            if claim.epoch > epoch:
                return claim.stamp_us + OFF_US < changed_us
            return claim.contends and (claim.final_epoch or claim.epoch + 1) > epoch

        if claim := next(filter(is_missed, self.timeline.accepted), None):
            self._add(page, f"does not count a claim that was accepted in epoch {claim.epoch}", claim.line)

    def _check_scores(self, page: Json) -> None:
        """Corrections and times need the full model, which replay.py applies to the board of each epoch."""
        timeline, epoch = self.timeline, epoch_of(page)
        if "next_cursor" in page["body"] or not timeline.is_complete or any(
                one.what in CORRECTIONS for one in timeline.requests):
            return
        scores: Counter[str] = Counter()
        stamps: Counter[str] = Counter()
        for claim in timeline.accepted:
            if claim.points and claim.epoch <= epoch and (not claim.contends or claim.stamp in self.won) and (
                    claim.voided_epoch is None or claim.voided_epoch > epoch):
                scores[claim.player] += claim.points
                stamps[claim.player] = max(stamps[claim.player], claim.as_of or claim.stamp[0])
        expected = {(player, score, stamps[player]) for player, score in scores.items()}
        shown = {(one["player"], int(one["score"]), stamps[one["player"]] if "elapsed_ms" in one else int(one["hlc"]))
                 for one in page["body"]["entries"]}
        if wrong := sorted({player for player, *_ in expected ^ shown}):
            self._add(page, f"the score or stamp of player {wrong[0][:8]} disagrees with their receipts",
                      *(claim.line for claim in timeline.accepted if claim.player == wrong[0]))

    def _check_later(self, page: Json, changed_us: float) -> None:
        later = [one for one in self.boards if one["body"]["state"] == "complete" and epoch_of(one) >= epoch_of(page)
                 and self.timeline.end_of(epoch_of(one)) + OFF_US < changed_us]
        self.compared += any(epoch_of(one) > epoch_of(page) for one in later)
        for other in later:
            if changed := differences(page["body"], other["body"]):
                self._add(page, f"differs in {', '.join(changed)} in epoch {epoch_of(other)}, without a write", other)
                return
            # A board that is read by its epoch never has the flag.
            if other["page"] == "latest" and other["at_us"] < changed_us and not (
                    other["body"].get("final") or "frozen_epoch" in other["body"]):
                self._add(page, f"is not in epoch {epoch_of(other)} at {other['node']}, without a write", other)
                return
