"""The checks of G3 and G4 for the main hunt and the contests, and the progress that these promises presuppose."""

from bisect import bisect_right
from collections import Counter
from collections.abc import Iterator
from dataclasses import dataclass, fields, replace

from availability_table import GRACE_US
from judge import closing
from judge.evidence import Evidence, Json, is_grant
from judge.fairness import RECOVERY_US, undone_us
from judge.finals import Finals
from judge.findings import Findings
from judge.prizes import Prizes
from judge.rules import points_at
from judge.timeline import NEVER, Receipt, Stamp, Timeline, stamp_of

DUE_EPOCHS = 4
SOLD_OUT_KEPT = 16  # for each prize and range
REFUSALS = {"join": "join_closed", "rename": "admin_only"}  # the codes of the 403 that players get after the end


@dataclass
class Coverage:
    """How often the run put each promise to the test."""

    contested: int = 0  # prizes with a winner, and a claim that lost or was refused
    ordered: int = 0  # prizes with a winner and a loser
    changed_supplies: int = 0  # epochs that a changed supply decided
    voided: int = 0
    passed_on: int = 0
    given: int = 0  # with `award`
    repeated: int = 0  # responses 504 with a version
    final_boards: int = 0
    closing_actions: int = 0
    settled: int = 0
    ended: int = 0  # hunts that became final

    def add(self, other: "Coverage") -> None:
        for one in fields(self):
            setattr(self, one.name, getattr(self, one.name) + getattr(other, one.name))

    def gaps(self) -> list[str]:
        """What the contests should have provoked, and did not."""
        counts = {"a changed supply that decided a prize": self.changed_supplies, "a voided prize": self.voided,
                  "a final board that was read again": self.final_boards,
                  "a claim that a confirmed closing time decided": self.closing_actions,
                  "a prize that was passed on": self.passed_on, "a prize that was given away": self.given}
        return [f"no hunt had {what}" for what, count in counts.items() if not count]


def recovered_us(fault: Json, at_us: int) -> int:
    """From when the fault explains no delay, as seen at that time. Broken links that have detours explain none."""
    if "links" in fault.get("lost", ()) and at_us <= fault["ended_us"]:
        return int(fault["begun_us"]) + GRACE_US
    return undone_us(fault) + RECOVERY_US


def is_overdue(timeline: Timeline, since_us: float, asked_us: int, returned_us: int) -> bool:
    """Whether the cluster had been healthy for long enough since then, at the time of a read."""
    from_us = max([since_us + GRACE_US, *(recovered_us(fault, returned_us) for fault in timeline.evidence.run["faults"]
                                          if not fault["skipped"] and fault["begun_us"] <= returned_us)])
    return asked_us > from_us + DUE_EPOCHS * timeline.epoch_us


def check_settling(timeline: Timeline, findings: Findings) -> None:
    claims = [one for one in timeline.accepted if one.contends]
    waiting = [(timeline.receipts[stamp_of(line["result"])], line["invoked_us"], line["returned_us"], line)
               for line in timeline.evidence.history if line.get("result", {}).get("outcome") == "pending"]
    for page in timeline.evidence.shown("awards"):
        if "settled_through_epoch" in page["body"]:
            at = bisect_right(claims, int(page["body"]["settled_through_epoch"]), key=lambda one: one.epoch)
            waiting += [(claim, page["asked_us"], page["at_us"], page) for claim in claims[at:at + 1]]
    for claim, asked_us, returned_us, source in waiting:
        if is_overdue(timeline, claim.stamp_us, asked_us, returned_us):
            findings.add("settled", f"a claim on {claim.treasure} of {timeline.name} was still pending after "
                         f"{(asked_us - claim.stamp_us) // 1000000} s", [claim.line, source])


def check_ending(timeline: Timeline, findings: Findings) -> None:
    for page in (one for one in timeline.evidence.shown("latest") if not one["body"].get("final")):
        sent = [one for one in timeline.requests if one.sent_us <= page["at_us"]]
        pauses = [one for one in sent if one.what in ("pause", "resume")]
        if any(one.what == "pause" and (one.was_retried or one is pauses[-1]) for one in pauses):
            continue
        newest = timeline.possible_versions(0, page["at_us"])[-1]
        quiet_us = max(newest.end_us, newest.hunt.active_us, *(one.returned_us for one in sent))
        if is_overdue(timeline, quiet_us, page["asked_us"], page["at_us"]):
            findings.add("settled", f"the board of {timeline.name} was not final at {page['node']}, "
                         f"{(page['asked_us'] - quiet_us) // 1000000:.0f} s after its end and its last change", [page])


def check_latecomers(timeline: Timeline, findings: Findings) -> None:
    for page in timeline.evidence.shown("latecomer"):
        body = page["body"]
        if (body["status"], body["answer"].get("code")) != (403, REFUSALS[body["what"]]):
            findings.add("standings", f"a player's {body['what']} after the end of {timeline.name} got status "
                         f"{body['status']}, not 403 {REFUSALS[body['what']]}", [page])


def decay_starts(timeline: Timeline, treasure: str) -> Iterator[int]:
    """A treasure decays from its first version, which may have been replaced before it became active."""
    hunts = [one.hunt for one in timeline.versions]
    for at, hunt in enumerate(hunts):
        if any(one.id == treasure for one in hunt.treasures):
            yield hunt.active_us
            if all(later.active_us > hunt.active_us for later in hunts[at + 1:]):
                return


def check_grants(timeline: Timeline, won: set[Stamp], findings: Findings) -> None:
    """A prize is worth what it was at the claim that `as_of` names, or else when it was given. Repeating the grant
    adds no claim while the first is pending or holds the prize."""
    earlier: dict[tuple[str, str], Receipt] = {}
    for grant in (one for one in timeline.accepted if is_grant(one.line)):
        hunt = timeline.hunt_of(grant) or timeline.versions[-1].hunt
        valued_us = (grant.as_of or grant.stamp[0]) >> 12
        worth = [points_at(replace(hunt, begun_us=begun_us), one, valued_us) for one in hunt.treasures
                 if one.id == grant.treasure for begun_us in decay_starts(timeline, one.id)]
        if grant.points not in worth and grant.outcome != "lost":
            findings.add("exact", f"{grant.treasure} of {timeline.name} was given for {grant.points} points, which is "
                         f"not its value at {'the named claim' if grant.as_of else 'that time'}", [grant.line],
                         expected=worth)
        first = earlier.get((grant.player, grant.treasure))
        if first and (first.epoch == grant.epoch or (first.stamp in won and first.voided_epoch is None)):
            findings.add("once", f"{grant.treasure} of {timeline.name} was given twice", [first.line, grant.line])
        earlier[grant.player, grant.treasure] = grant


def check_sold_out(timeline: Timeline, findings: Findings) -> None:
    """The list has each player's first sold-out claim, up to the limit of a range. A claim's result may be unknown."""
    for page in timeline.evidence.shown("sold_out"):
        rows, prize = page["body"]["finders"], page["body"]["treasure"]
        listed = {row["player"]: stamp_of(row) for row in rows}
        ranges = Counter(row["range"] for row in rows)
        refused = {one.stamp: one for one in timeline.receipts.values()
                   if one.outcome == "sold_out" and one.treasure == prize}
        if (list(listed.values()) != sorted(map(stamp_of, rows)) or max(ranges.values(), default=0) > SOLD_OUT_KEPT
                or any(stamp in timeline.receipts and (stamp not in refused or refused[stamp].player != player)
                       for player, stamp in listed.items())):
            findings.add("earliest", f"the sold-out claims on {prize} of {timeline.name} have a wrong row", [page])
        for claim in refused.values():
            ahead = sum(stamp[1] == claim.stamp[1] and stamp < claim.stamp for stamp in listed.values())
            if listed.get(claim.player, (NEVER, 0)) > claim.stamp and ahead < SOLD_OUT_KEPT:
                findings.add("earliest", f"the sold-out claims on {prize} of {timeline.name} lack player "
                             f"{claim.player[:8]}'s first", [page, claim.line])


def check_hunt(evidence: Evidence, findings: Findings, timed: Findings) -> tuple[set[Stamp], Coverage]:
    """Returns the claims that won. timed: for the violations that an overloaded machine can cause."""
    timeline = Timeline(evidence)
    # An action without a response may have won.
    prizes = Prizes(timeline, findings if timeline.is_complete else Findings())
    prizes.check()
    finals = Finals(timeline, prizes.won, findings)
    finals.check()
    closing_actions = closing.check(timeline, findings)
    check_latecomers(timeline, findings)
    check_grants(timeline, prizes.won, findings)
    check_sold_out(timeline, findings)
    check_settling(timeline, timed)
    check_ending(timeline, timed)
    decided = [one for one in timeline.accepted if one.stamp in prizes.results]
    won = [one for one in decided if one.stamp in prizes.won]
    awarded, lost = {one.treasure for one in won}, {one.treasure for one in decided if one.stamp not in prizes.won}
    refused = {one.treasure for one in timeline.receipts.values() if one.outcome == "sold_out"}
    return prizes.won, Coverage(
        contested=len(awarded & (lost | refused)), ordered=len(awarded & lost), changed_supplies=prizes.changed_epochs,
        voided=sum(one.voided_epoch is not None for one in won), passed_on=sum(bool(one.as_of) for one in won),
        given=sum("award" in one.line for one in won),
        repeated=sum(one.page["body"]["status"] == 504 for one in timeline.requests), final_boards=finals.compared,
        closing_actions=closing_actions, settled=len(decided),
        ended=int(any(page["body"].get("final") for page in finals.boards)))


def check(evidence: Evidence, findings: Findings, timed: Findings) -> tuple[set[Stamp], Coverage]:
    """Returns the main hunt's winning claims."""
    won, coverage = check_hunt(evidence, findings, timed)
    for contest in evidence.contests:
        run = {**evidence.run, "hunt": contest["hunt"]}
        coverage.add(check_hunt(Evidence(run, contest["history"], contest["pages"]), findings, timed)[1])
    return won, coverage
