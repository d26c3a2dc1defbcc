"""G3: a prize is awarded only while it has fewer winners than its supply, and to the earliest claim.

One version's supplies decide each epoch, and never an older version's than in the epoch before. A version may decide
from its first epoch. It, or a later one, must in those of its epochs that begin after it was acknowledged. The history
is valid if such a choice explains every result. The oldest version that fits leaves the most for later epochs."""

from collections import Counter
from collections.abc import Iterator, Mapping
from dataclasses import dataclass
from itertools import groupby

from judge.erasures import OFF_US
from judge.evidence import Json
from judge.findings import Findings
from judge.rules import Hunt
from judge.timeline import Receipt, Stamp, Timeline, Version, stamp_of

Supplies = Mapping[str, int]


@dataclass(frozen=True)
class Result:
    has_won: bool
    source: Json  # the response


def supplies_of(hunt: Hunt) -> Supplies:
    """A treasure that the version lacks has the supply 0."""
    return Counter({one.id: one.supply for one in hunt.treasures})


def reported(timeline: Timeline) -> Iterator[tuple[Stamp, Result]]:
    """What receipts, and each node's last list of awards, say about claims."""
    for line in timeline.evidence.history:
        if line.get("result", {}).get("outcome") in ("won", "lost"):
            yield stamp_of(line["result"]), Result(line["result"]["outcome"] == "won", line)
    for page in {page["node"]: page for page in timeline.evidence.shown("awards")}.values():
        body = page["body"]
        winners = {stamp_of(one) for award in body["awards"] for one in award["winners"]}
        yield from ((stamp, Result(True, page)) for stamp in sorted(winners))
        whole = {award["treasure"] for award in body["awards"][:-1 if "next_cursor" in body else None]}
        yield from ((claim.stamp, Result(False, page)) for claim in timeline.accepted
                    if claim.contends and claim.treasure in whole and claim.stamp not in winners
                    and claim.epoch <= int(body.get("settled_through_epoch", -1)))


class Prizes:
    def __init__(self, timeline: Timeline, findings: Findings) -> None:
        self.timeline, self.findings = timeline, findings
        self.supplies = {one.number: supplies_of(one.hunt) for one in timeline.versions}
        self.results: dict[Stamp, Result] = {}
        self.won: set[Stamp] = set()  # as reported; by the rules where no response says
        self.winners: dict[str, list[Receipt]] = {}
        self.oldest = 0  # of the versions that can still decide
        self.changed_epochs = 0  # in which the first version's supplies would have given other results

    def check(self) -> None:
        self._read_results()
        contenders = (one for one in self.timeline.accepted if one.contends)
        for epoch, claims in groupby(contenders, lambda one: one.epoch):
            self._settle(epoch, list(claims))
        for receipt in self.timeline.receipts.values():
            if receipt.outcome == "sold_out":
                self._check_refusal(receipt)

    def _read_results(self) -> None:
        for stamp, result in reported(self.timeline):
            first, claim = self.results.setdefault(stamp, result), self.timeline.receipts.get(stamp)
            if claim is None or not claim.contends:
                self.findings.add("supply", f"a prize of {self.timeline.name} went to a claim that was never accepted",
                                  at=[result.source], hlc=stamp[0], range=stamp[1])
            elif first.has_won != result.has_won:
                self.findings.add("earliest", f"a claim on {self._name(claim)} is reported as both won and lost",
                                  at=[first.source, result.source, claim.line])

    def _name(self, claim: Receipt) -> str:
        return f"{claim.treasure} of {self.timeline.name}"

    def _standing(self, treasure: str, epoch: int) -> int:
        """The winners when the epoch begins. A void counts from the next epoch."""
        return sum(one.epoch < epoch and (one.voided_epoch is None or one.voided_epoch >= epoch)
                   for one in self.winners.get(treasure, ()))

    def _allowed(self, epoch: int) -> list[Version]:
        begins_us = self.timeline.end_of(epoch - 1)
        first, *later = self.timeline.versions
        active = [first, *(one for one in later if one.hunt.active_us <= begins_us)]
        due = max(one.number for one in active if one is first or one.acknowledged_us + OFF_US < begins_us)
        return [one for one in active if one.number >= max(due, self.oldest)]

    def _award(self, claims: list[Receipt], supplies: Supplies) -> set[Stamp]:
        winners = {name: self._standing(name, claims[0].epoch) for name in {claim.treasure for claim in claims}}
        won = set()
        for claim in claims:
            if winners[claim.treasure] < supplies[claim.treasure]:
                winners[claim.treasure] += 1
                won.add(claim.stamp)
        return won

    def _unexplained(self, claims: list[Receipt], supplies: Supplies) -> list[Receipt]:
        won = self._award(claims, supplies)
        return [claim for claim in claims
                if claim.stamp in self.results and self.results[claim.stamp].has_won != (claim.stamp in won)]

    def _settle(self, epoch: int, claims: list[Receipt]) -> None:
        oldest = min((one.number for one in self._allowed(epoch)),
                     key=lambda number: len(self._unexplained(claims, self.supplies[number])))
        supplies = self.supplies[oldest]
        won, wrong = self._award(claims, supplies), self._unexplained(claims, supplies)
        won ^= {claim.stamp for claim in wrong}
        for claim in {claim.treasure: claim for claim in reversed(wrong)}.values():
            self._report(claim, [one for one in claims if one.treasure == claim.treasure and one.stamp in won],
                         supplies[claim.treasure])
        if not wrong:
            self.oldest = oldest
        self.changed_epochs += bool(self._unexplained(claims, self.supplies[min(self.supplies)]))
        self.won |= won
        for claim in claims:
            if claim.stamp in won:
                self.winners.setdefault(claim.treasure, []).append(claim)

    def _report(self, claim: Receipt, winners: list[Receipt], supply: int) -> None:
        """claim: the first whose result is wrong. winners: those of its prize in its epoch."""
        count = self._standing(claim.treasure, claim.epoch) + len(winners)
        at = [claim.line, self.results[claim.stamp].source, self._allowed(claim.epoch)[0].request,
              *(one.line for one in winners)]
        if claim in winners and count > supply:
            self.findings.add("supply", f"{self._name(claim)} was awarded {count} times by epoch {claim.epoch}, "
                              f"in which its supply was {supply}", at)
        else:
            earlier = count - sum(one.stamp > claim.stamp for one in winners)
            self.findings.add("earliest", f"a claim on {self._name(claim)} lost in epoch {claim.epoch}, although only "
                              f"{earlier} of {supply} units had been awarded", at)

    def _check_refusal(self, receipt: Receipt) -> None:
        """`sold_out` follows the receipt's version, and any earlier epoch's settlement."""
        if receipt.version not in self.supplies:
            return
        supply = self.supplies[receipt.version][receipt.treasure]
        most = max((self._standing(one.treasure, one.epoch + 1) for one in self.winners.get(receipt.treasure, ())
                    if one.epoch < receipt.epoch), default=0)
        if most < supply:
            self.findings.add("earliest", f"a claim on {self._name(receipt)} got sold_out, although only {most} of "
                              f"{supply} units had been awarded", [receipt.line])
