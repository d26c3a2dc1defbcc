"""G4: once a closing time is confirmed, no claim sent afterwards is accepted beyond it, or told `ended` before it.

From when another change is sent until that is confirmed, either time may apply."""

from judge.evidence import is_grant
from judge.findings import Findings
from judge.rules import Hunt, has_ended
from judge.timeline import NEVER, Receipt, Timeline

NOT_RATED = ("not_open", "conflict", "stale", "full")  # these outcomes do not depend on the closing time


def contradicts(receipt: Receipt, hunt: Hunt) -> bool:
    """During `late_ms`, a player who joined late gets `ended` too."""
    if receipt.outcome == "ended":
        return not hunt.has_closed(receipt.stamp_us)
    return has_ended(hunt, receipt.line, receipt.stamp_us)


def check(timeline: Timeline, findings: Findings) -> int:
    """Returns the number of actions that the closing time before the confirmed one would have decided otherwise."""
    decided = 0
    for receipt in timeline.receipts.values():
        if receipt.outcome in NOT_RATED or is_grant(receipt.line):
            continue
        *earlier, confirmed = (one for one in timeline.versions if one.confirmed_us < receipt.sent_us)
        possible = timeline.possible_versions(confirmed.number, receipt.stamp_us)
        if all(contradicts(receipt, one.hunt) for one in possible):
            left_us = (confirmed.hunt.closes_us or NEVER) - receipt.stamp_us
            when = f"{abs(left_us) / 1000:.0f} ms {'before' if left_us > 0 else 'after'} the confirmed closing time"
            findings.add("closing", f"an action in {timeline.name} got {receipt.outcome} {when}",
                         [receipt.line, confirmed.request])
        decided += any(contradicts(receipt, one.hunt) for one in earlier[-1:])
    return decided
