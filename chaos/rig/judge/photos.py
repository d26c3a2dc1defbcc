"""The record of the photo hunt that play/safari.py plays, and its checks."""

from collections.abc import Iterator
from dataclasses import dataclass, field, replace

from judge import progress
from judge.evidence import Evidence, Json
from judge.findings import Findings
from judge.operations import Operation, event
from judge.replay import Replay
from judge.rules import PHOTO_CLAIM_MS, PHOTO_PATHS, UPLOAD, Hunt, Player, View, judge, stored_ms, write_down

STOPPED, SLOW = "stopped-store", "slow-store"
REMOVED_S, ORPHAN_S = 300, 1200  # until the object is deleted, while the store and all ranges are up
UPLOAD_S = 25  # a node gives up on the store after 20 s
CLAIM_S = 1
STOPPING_US = 500000

ACKNOWLEDGED, UNAVAILABLE = "200", "503 photos_unavailable"
INTACT, DAMAGED = "intact", "damaged"
LOST = (DAMAGED, "404 unknown_photo")


@dataclass
class Photo:
    """An acknowledged upload, or any other object of the hunt that was in the store."""

    upload: Operation | None = None
    is_claimed: bool = False  # by an acknowledged find
    removal: Operation | None = None  # the void or erasure, from its first try
    reads: list[Operation] = field(default_factory=list)
    seen_us: int = 0  # the start of the last listing of the store that had it
    missed_us: int = 0  # the end of the first listing after the upload that lacked it

    @staticmethod
    def read(stored: Json) -> "Photo":
        upload, removal = (stored[key] and Operation(**stored[key]) for key in ("upload", "removal"))
        return replace(Photo(**stored), upload=upload, removal=removal,
                       reads=[Operation(**one) for one in stored["reads"]])

    @property
    def is_kept(self) -> bool:
        return self.is_claimed and self.removal is None

    def is_needed(self, id: str, at_us: int) -> bool:
        if not self.is_claimed:
            return at_us < 1000 * (stored_ms(id) + PHOTO_CLAIM_MS)
        return self.removal is None or at_us < self.removal.invoked_us

    def due_us(self, id: str, healed_us: int) -> int:
        """When it must have been deleted, unless it is kept."""
        if self.removal:
            return max(self.removal.returned_us or 0, healed_us) + REMOVED_S * 10 ** 6
        return max(1000 * stored_ms(id), healed_us) + ORPHAN_S * 10 ** 6


@dataclass
class Record:
    hunt: Json  # as the nodes show it
    teams: list[list[Json]] = field(default_factory=list)  # for each: its claims as history lines, and {"void": seq}
    uploads: list[Operation] = field(default_factory=list)  # every try
    photos: dict[str, Photo] = field(default_factory=dict)  # by id
    listed_us: int = 0  # the start of the last listing of the store
    gallery: list[str] | None = None  # the ids at the end; None if the run did not get there

    @staticmethod
    def read(stored: Json) -> "Record":
        return replace(Record(**stored), uploads=[Operation(**one) for one in stored["uploads"]],
                       photos={id: Photo.read(one) for id, one in stored["photos"].items()})

    def removable(self, is_present: bool) -> dict[str, Photo]:
        """Removed photos and orphans, by whether the store still has them."""
        return {id: one for id, one in self.photos.items()
                if not one.is_kept and (one.seen_us >= self.listed_us) == is_present}


@dataclass
class Coverage:
    read_back: int = 0  # photos, at the end
    removed: int = 0  # and deleted from the store, as are the orphans
    orphans: int = 0
    refused: int = 0  # uploads while only the store had a fault
    watched: int = 0  # actions in the main hunt meanwhile
    gaps: list[str] = field(default_factory=list)  # why the run is inconclusive


def check_team(hunt: Hunt, steps: list[Json], findings: Findings) -> Iterator[str]:
    """Yields the paths that its claims took through the rules."""
    player = Player("", 0, 0)
    for step in steps:
        if "void" in step:
            next(claim for claim in player.claims if claim.seq == step["void"]).voided = True
            continue
        result, hlc = step["result"], int(step["result"]["hlc"])
        [ruling] = judge(hunt, player, step, hlc >> 12, View(0, lambda _: 0, 0))
        if expected := Replay.explains(ruling, player, 0, result):
            findings.add("exact", f"in the photo hunt, a claim got {result['outcome']}; expected {expected}",
                         answer=step)
            return
        write_down(hunt, player, step, hlc, 0, ruling)
        yield from (*ruling.paths, ruling.why)


def check_photo(record: Record, id: str, photo: Photo, healed_us: int, findings: Findings) -> None:
    name, history = f"photo {id[:22]}", [photo.upload, photo.removal]
    failed = [one for one in photo.reads if one.result in LOST and photo.is_needed(id, one.returned_us or 0)]
    if record.gallery is not None and photo.is_kept and photo.reads[-1].result != INTACT:
        failed.append(photo.reads[-1])
    if failed:
        findings.add("photos", f"{name} did not read back: {failed[0].result}", [failed[0], *history])
    elif photo.missed_us and photo.is_needed(id, photo.missed_us):
        findings.add("photos", f"{name} left the store " + (
            "without being removed" if photo.is_claimed else "while it could still be claimed"),
            [event("the store lacks the photo", photo.missed_us), *history])
    if record.gallery is not None and photo.is_kept != (id in record.gallery):
        findings.add("photos" if photo.is_kept else "erased",
                     f"the gallery {'lacks' if photo.is_kept else 'has the removed or unclaimed'} {name}",
                     [event("read the gallery", record.listed_us), *history])
    if not photo.is_kept and photo.seen_us > photo.due_us(id, healed_us):
        findings.add("deleted", f"the removed {name} was in the store for over {REMOVED_S} s" if photo.removal
                     else f"the unclaimed {name} was in the store for over {ORPHAN_S} s",
                     [event("the store has the photo", photo.seen_us), *history])


def check_store_fault(evidence: Evidence, record: Record, fault: Json, timed: Findings, coverage: Coverage) -> None:
    during = "while the store was " + ("stopped" if fault["kind"] == STOPPED else "slow")
    uploads = [one for one in record.uploads if fault["begun_us"] + STOPPING_US <= one.invoked_us <= fault["ended_us"]
               and not progress.is_disturbed(evidence, fault, one.invoked_us, one.returned_us or 0)]
    for one in uploads:
        was_stopped = fault["kind"] == STOPPED and (one.returned_us or 0) < fault["ended_us"]
        if one.result != UNAVAILABLE and (was_stopped or one.result != ACKNOWLEDGED):
            timed.add("store", f"{during}, an upload got {one.result} instead of {UNAVAILABLE}", [one])
    deadlines = list(progress.deadlines(evidence, fault, CLAIM_S * 10 ** 6))
    for line, due_us in deadlines:
        if due_us < line.get("returned_us", fault["ended_us"]):
            timed.add("store", f"{during}, an action in another hunt got no answer for {CLAIM_S} s", answer=line)
    refused = sum(one.result == UNAVAILABLE for one in uploads)
    if refused and deadlines:
        coverage.refused += refused
        coverage.watched += len(deadlines)
    elif not progress.is_disturbed(evidence, fault, fault["begun_us"], fault["ended_us"]):
        coverage.gaps.append(f"{during}, no upload was refused or nobody played")


def check(evidence: Evidence, findings: Findings, timed: Findings) -> Coverage:
    """timed: for what an overloaded machine explains."""
    run, coverage = evidence.run, Coverage()
    if "safari" not in run:
        return coverage
    record = Record.read(run["safari"])
    hunt = Hunt.read(record.hunt, run["epoch_ms"])
    paths = {path for steps in record.teams for path in check_team(hunt, steps, findings)}
    for id, photo in record.photos.items():
        check_photo(record, id, photo, run["healed_us"], findings)
    for fault in run["faults"]:
        if fault["kind"] in (STOPPED, SLOW) and not fault["skipped"]:
            check_store_fault(evidence, record, fault, timed, coverage)
    coverage.read_back = sum(one.is_kept for one in record.photos.values()) if record.gallery is not None else 0
    if not record.removable(is_present=True):
        deleted = record.removable(is_present=False).values()
        coverage.removed = sum(one.removal is not None for one in deleted)
        coverage.orphans = len(deleted) - coverage.removed
    happened = {"a photo that was acknowledged and read back": coverage.read_back,
                **{f"the path {path} through the rules": path in paths for path in PHOTO_PATHS}}
    if run["deletions"]:
        happened |= {"an expired upload": UPLOAD in paths, "a deleted orphan": coverage.orphans,
                     "a removed photo that was deleted": coverage.removed}
    coverage.gaps += [f"the photo hunt lacks {what}" for what, has_happened in happened.items() if not has_happened]
    return coverage
