"""The history of one hunt as its users saw it, for the checks of G3 and G4 (docs/guarantees.md).

It is built from requests and responses alone. It does not say which version a range had, or what a node knew."""

import math
from dataclasses import dataclass

from judge.erasures import OFF_US
from judge.evidence import Evidence, Json, gather
from judge.rules import ACCEPTED, Hunt

NEVER = math.inf

CORRECTIONS = ("ban", "unban", "adjust", "withdraw", "name", "erase", "repair", "division")
REPEATABLE = (*CORRECTIONS, "gift")  # once a gift has lost, a delayed attempt makes another claim
IRREVERSIBLE = ("void", "grant")  # once one is acknowledged, a delayed attempt changes nothing

Stamp = tuple[int, int]  # hlc and range, which identify a claim and decide its order


@dataclass(frozen=True)
class Request:
    """An organiser's request, from its first attempt until a response."""

    what: str
    sent_us: int
    returned_us: int
    was_retried: bool  # so an earlier attempt may still arrive
    version: int  # that the response names, or 0
    is_acknowledged: bool
    is_confirmed: bool  # by every range
    page: Json

    @staticmethod
    def read(page: Json, ranges: int) -> "Request":
        body = page["body"]
        status, version = body["status"], body["answer"].get("version", 0)
        missing = len(body["answer"].get("missing_ranges", ()))
        return Request(body["what"], page["asked_us"], page["at_us"], body["tries"] > 1, version,
                       (status == 200 or (status == 504 and version > 0)) and missing < ranges,
                       status == 200 and missing == 0, page)


@dataclass(frozen=True)
class Version:
    hunt: Hunt
    sent_us: float = 0
    acknowledged_us: float = 0  # it, or a later one
    confirmed_us: float = 0
    request: Json | None = None

    @property
    def number(self) -> int:
        return self.hunt.version

    @property
    def end_us(self) -> float:
        return NEVER if self.hunt.closes_us is None else self.hunt.closes_us + self.hunt.late_us


def read_requests(evidence: Evidence) -> list[Request]:
    return [Request.read(page, evidence.run["ranges"]) for page in evidence.shown("hand")]


def read_versions(evidence: Evidence) -> list[Version]:
    """Oldest first. A version that no response names came from an attempt whose response was lost."""
    epoch_ms = evidence.run["epoch_ms"]
    first = Hunt.read(evidence.run["hunt"], epoch_ms)
    changes = [one for one in read_requests(evidence) if one.what in ("publish", "resume")]
    creators = {one.version: one for one in reversed(changes)}
    # A resume that finds the hunt running names the newest version, without asking the ranges.
    acknowledged = [one for one in changes if one.is_acknowledged and (
        one.what == "publish" or (creators[one.version] is one and not one.was_retried))]
    in_doubt_us = min((one.sent_us for one in changes if one.was_retried), default=0)
    versions = [Version(first)]
    for page in sorted(evidence.shown("version"), key=lambda one: int(one["body"]["version"])):
        hunt = Hunt.read(page["body"], epoch_ms, first.begun_us)
        if hunt.version > first.version:
            creator, later = creators.get(hunt.version), [one for one in acknowledged if one.version >= hunt.version]
            versions.append(Version(
                hunt, creator.sent_us if creator else in_doubt_us,
                min((one.returned_us for one in later), default=NEVER),
                min((one.returned_us for one in later if one.is_confirmed), default=NEVER),
                creator.page if creator else None))
    return versions


@dataclass
class Receipt:
    """A judged action, with all that later responses said about it."""

    line: Json  # the first response
    stamp: Stamp
    epoch: int
    sent_us: int
    outcome: str
    version: int | None
    treasure: str = ""
    points: int = 0
    final_epoch: int | None = None
    voided_epoch: int | None = None

    @property
    def player(self) -> str:
        return str(self.line["player"])

    @property
    def stamp_us(self) -> int:
        return self.stamp[0] >> 12

    @property
    def is_accepted(self) -> bool:
        return self.outcome in ACCEPTED

    @property
    def contends(self) -> bool:
        """Whether it is an accepted claim on a prize."""
        return self.is_accepted and self.outcome != "found"

    @property
    def as_of(self) -> int | None:
        """For a prize that the organiser passed on: the hlc of the player's lost or sold-out claim."""
        return int(self.line["as_of"]) if "as_of" in self.line else None


def stamp_of(result: Json) -> Stamp:
    return int(result["hlc"]), result["range"]


class Timeline:
    def __init__(self, evidence: Evidence) -> None:
        self.evidence = evidence
        self.name: str = evidence.run["hunt"]["hunt"]
        self.epoch_us: int = 1000 * evidence.run["epoch_ms"]
        self.requests = read_requests(evidence)
        self.versions = read_versions(evidence)
        self.receipts: dict[Stamp, Receipt] = {}
        actions = gather(evidence.history).values()
        self.is_complete = all(action.answers or action.held for action in actions)
        for action in actions:
            for line in action.answers:
                if "hlc" in line["result"]:
                    self._add(line, action.invoked_us)
        voids = {(page["body"]["player"], int(one["seq"])): int(one["epoch"]) for page in evidence.shown("corrections")
                 for one in page["body"]["corrections"] if one["type"] == "voided"}
        self.accepted = sorted((one for one in self.receipts.values() if one.is_accepted), key=lambda one: one.stamp)
        for claim in self.accepted:
            claim.voided_epoch = voids.get((claim.player, claim.line["seq"]))

    def _add(self, line: Json, sent_us: int) -> None:
        result = line["result"]
        stamp = stamp_of(result)
        receipt = self.receipts.setdefault(stamp, Receipt(
            line, stamp, (stamp[0] >> 12) // self.epoch_us, sent_us, result["outcome"],
            result.get("definition_version")))
        receipt.treasure = result.get("treasure", receipt.treasure)  # a node that lacks the version omits a new one
        receipt.points = max(receipt.points, result["points"])  # a lost or voided claim shows none
        if "final_epoch" in result:
            receipt.final_epoch = int(result["final_epoch"])

    def end_of(self, epoch: int) -> int:
        return (epoch + 1) * self.epoch_us

    def hunt_of(self, receipt: Receipt) -> Hunt | None:
        """The version that the receipt names."""
        return next((one.hunt for one in self.versions if one.number == receipt.version), None)

    def corrections(self) -> list[tuple[int, float]]:
        """The time in which each write to a player may have taken effect."""
        spans: list[tuple[int, float]] = [
            (one.sent_us, NEVER if one.was_retried and one.what in REPEATABLE else one.returned_us)
            for one in self.requests
            if one.what in REPEATABLE + IRREVERSIBLE and (one.is_acknowledged or one.was_retried)]
        return spans + [(page["body"]["asked_us"], NEVER) for page in self.evidence.shown("erasure")
                        if not page["body"]["acknowledged"]]

    def possible_versions(self, oldest: int, until_us: int) -> list[Version]:
        """Those from the number `oldest` on that had been sent by then."""
        return [one for one in self.versions if one.number >= oldest and one.sent_us <= until_us + OFF_US]
