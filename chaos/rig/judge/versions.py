"""The versions of the hunt: each is what a request asked for, and each claim is judged by one that may be in force.

No range uses a version before its first epoch, and none returns to an older one. A range that the response named in
`missing_ranges` may keep an older version until it hears of the new one. A version's closing time applies as soon as a
range has logged it."""

from collections.abc import Iterable
from dataclasses import dataclass, replace
from functools import cached_property

from judge.erasures import OFF_US
from judge.evidence import Action, Evidence, Json, is_held
from judge.fairness import RECOVERY_US, undone_us
from judge.findings import Findings
from judge.matcher import EDITION
from judge.operations import Operation, event
from judge.rules import Hunt, Player, Treasure, with_closing_of
from judge.timeline import read_versions
from judge.timer import PAUSES_KEPT

PUBLICATIONS_MIN = 2
STRANGER = "unknown player"  # the `why` that mark_strangers() adds
LATE_MAX_US = 86400 * 1000000  # the limit of `late_ms`


@dataclass(frozen=True)
class Rollout:
    """The response to the request that created a version."""

    returned_us: int
    missing: frozenset[int]


def extended(hunt: Hunt, since_us: int, by_us: int) -> Hunt:
    """The hunt after `resume --extend`, for a pause that began at `since_us`. A freeze that had begun by then stays."""
    if hunt.closes_us is not None and since_us >= hunt.closes_us:
        is_late = since_us < hunt.closes_us + hunt.late_us
        return replace(hunt, late_us=min(hunt.late_us + by_us, LATE_MAX_US)) if is_late else hunt

    def later(time_us: int | None) -> int | None:
        return None if time_us is None else time_us + by_us

    def postponed(one: Treasure) -> Treasure:
        if one.window_us:
            return replace(one, window_us=(one.window_us[0] + by_us, one.window_us[1] + by_us))
        if one.decay and hunt.opens_us is None:
            return replace(one, decay=(*one.decay[:3], one.decay[3] + by_us))
        return one

    frozen = hunt.frozen_us is not None and hunt.frozen_us <= since_us
    return replace(
        hunt, opens_us=later(hunt.opens_us), closes_us=later(hunt.closes_us),
        frozen_us=hunt.frozen_us if frozen else later(hunt.frozen_us),
        treasures=tuple(map(postponed, hunt.treasures)))


def stamp_us(result: Json) -> int:
    return int(result["hlc"]) >> 12


def versioned(actions: Iterable[Action]) -> list[Action]:
    """Those whose result names its version, in the order of their stamps."""
    return sorted((one for one in actions if one.answers and {"hlc", "definition_version"} <= one.first.keys()),
                  key=lambda one: int(one.first["hlc"]))


class Versions:
    def __init__(self, evidence: Evidence, findings: Findings) -> None:
        self.evidence, self.run, self.findings = evidence, evidence.run, findings
        self.epoch_us: int = 1000 * self.run["epoch_ms"]
        self.hunts = [replace(Hunt.read(self.run["hunt"], self.run["epoch_ms"]), edition=EDITION)]
        self.rollouts: dict[int, Rollout] = {}
        self.orders = [one for one in evidence.shown("hand") if one["body"]["status"] == 200
                       and one["body"]["what"] in ("publish", "pause", "resume")]
        if pages := sorted((one["body"] for one in evidence.shown("version")), key=lambda one: int(one["version"])):
            self._read(pages[1:])

    # --- What each version must be ------------------------------------------------------------------

    def _read(self, pages: list[Json]) -> None:
        creators: dict[int, tuple[Json, int]] = {}  # the request, and the start of the last pause before it
        since_us = 0
        for order in self.orders:
            answer = order["body"]["answer"]
            if order["body"]["what"] == "pause":
                since_us = 1000 * answer["since_ms"]
            else:
                creators.setdefault(answer["version"], (order, since_us))
        for page in pages:
            creator = creators.pop(page["version"], None)
            expected = [self._created_by(*creator)] if creator else self._published_late(page)
            actual = Hunt.read(page, self.run["epoch_ms"], (expected or self.hunts)[-1].begun_us)
            if actual not in expected:
                self.findings.add("exact", f"version {page['version']} is not what the organiser asked for",
                                  at=[creator and creator[0], self.evidence.page_of(page)],
                                  actual=str(actual), expected=str(expected))
            pauses = self.hunts[-1].pauses_ms
            if actual.timer and creator and creator[0]["body"]["what"] == "resume":
                pauses = (*pauses, (creator[1] // 1000, actual.active_us // 1000))[-PAUSES_KEPT:]
            self.hunts.append(replace(actual, edition=EDITION, pauses_ms=pauses))
            self.rollouts[actual.version] = self._rollout(creator[0] if creator else None, actual)
        for version in creators.keys() - {self.hunts[0].version}:
            self.findings.add("kept", f"version {version} was acknowledged but does not exist",
                              at=[creators[version][0]])

    def _published(self, order: Json, epoch: str) -> Hunt:
        page = {**order["body"]["body"], "active_from_epoch": epoch}
        return Hunt.read(page, self.run["epoch_ms"], self.hunts[-1].begun_us)

    def _created_by(self, order: Json, since_us: int) -> Hunt:
        epoch = order["body"]["answer"]["active_from_epoch"]
        if order["body"]["what"] == "publish":
            return self._published(order, epoch)
        hunt = replace(self.hunts[-1], active_us=int(epoch) * self.epoch_us)
        return extended(hunt, since_us, hunt.active_us - since_us) if order["body"]["extends"] else hunt

    def _published_late(self, page: Json) -> list[Hunt]:
        """An attempt that the organiser gave up on may still have created a version."""
        return [self._published(order, page["active_from_epoch"]) for order in self.orders
                if order["body"]["what"] == "publish" and order["body"]["tries"] > 1]

    def _rollout(self, order: Json | None, hunt: Hunt) -> Rollout:
        """If the response to the attempt that created the version was lost, any range may have been missing."""
        if order is None or order["body"]["tries"] > 1:
            return Rollout(order["at_us"] if order else hunt.active_us, frozenset(range(self.run["ranges"])))
        return Rollout(order["at_us"], frozenset(order["body"]["answer"]["missing_ranges"]))

    # --- Which version may judge --------------------------------------------------------------------

    def _is_missing(self, number: int, version: int) -> bool:
        return version in self.rollouts and number in self.rollouts[version].missing

    def may_lack(self, number: int, version: int, t_us: int) -> bool:
        """Whether the range may not have heard of the version by then. One that was down catches up before it judges;
        one that was cut off needs some time."""
        if not self._is_missing(number, version):
            return False
        returned_us = self.rollouts[version].returned_us
        faults = [one for one in self.run["faults"] if not one["skipped"] and one["begun_us"] <= t_us]
        if any(one.get("killed") and number in one["lost"]["ranges"] and returned_us <= one["ended_us"] <= t_us
               for one in faults):
            return False
        return t_us <= max([returned_us, *map(undone_us, faults)]) + RECOVERY_US

    def _newer(self, version: int, t_us: int) -> list[int]:
        return [hunt.version for hunt in self.hunts if hunt.version > version and hunt.active_us <= t_us]

    def _activations(self, version: int, t_us: int) -> list[Operation]:
        """Of the versions that should have judged at that time instead, or of this one if it was not due yet."""
        return [event(f"version {hunt.version} becomes active", hunt.active_us) for hunt in self.hunts
                if hunt.version in (self._newer(version, t_us)[-1:] or [version])]

    def judging(self, result: Json) -> list[Hunt]:
        """The version that the result names. The stored result of a miss names none: then all that may have judged it,
        the newest first."""
        if named := [hunt for hunt in self.hunts if hunt.version == result.get("definition_version")]:
            return named
        t_us = stamp_us(result)
        return [hunt for hunt in reversed(self.hunts) if hunt.active_us <= t_us and all(
            self._is_missing(result["range"], newer) for newer in self._newer(hunt.version, t_us))] or self.hunts[:1]

    @cached_property
    def _sent_us(self) -> dict[int, float]:
        """From when a range may apply each version's closing time ahead of its first epoch."""
        return {one.number: one.sent_us - OFF_US for one in read_versions(self.evidence)}

    def closing(self, player: Player, action: Json, result: Json) -> list[Hunt | None]:
        """Like judging(), with the closing time of each version that the range may have logged. None: the action
        waits for an extension. closing.py checks from when a range must have logged a version."""
        t_us = stamp_us(result)
        return [with_closing_of(hunt, newest, player, action, t_us) for hunt in self.judging(result)
                for newest in self.hunts if newest is hunt or (
                    newest.version > hunt.version and self._sent_us[newest.version] <= t_us
                    and (newest.closes_us, newest.late_us) != (hunt.closes_us, hunt.late_us))]

    def awaits_extension(self, line: Json) -> bool:
        return None in self.closing(Player(line["player"], 0, 0), line, line["result"])

    def _creates_player(self, line: Json) -> bool:
        """Of an unknown player's action. A retry shows that its result was stored."""
        def is_over(hunt: Hunt | None) -> bool:
            return hunt is not None and hunt.has_closed(stamp_us(result) - hunt.late_us)

        result = line["result"]
        if result["outcome"] != "ended":
            return True
        if result["replayed"] and all(map(is_over, self.closing(Player(line["player"], 0, 0), line, result))):
            self.findings.add("exact", "an unknown player's action after the end consumed its seq", answer=line)
        return bool(result["replayed"]) or not all(map(is_over, self.judging(result)))

    def mark_strangers(self, history: list[Json]) -> list[Json]:
        """An unknown player's action after the end creates no player and consumes no seq. Returns the history with a
        `why` in those results, so that they count as unjudged, like those during a pause."""
        known, strangers = set(self.run.get("hunt_file", {}).get("joined", ())), set()
        judged = (line for line in history if "hlc" in line.get("result", {}) and not is_held(line["result"]))
        for line in sorted(judged, key=lambda one: int(one["result"]["hlc"])):
            if line["player"] in known or self._creates_player(line):
                known.add(line["player"])
            else:
                strangers.add(id(line))
        return [{**line, "result": {**line["result"], "why": STRANGER}} if id(line) in strangers else line
                for line in history]

    def check_receipts(self, actions: Iterable[Action]) -> None:
        active_us = {hunt.version: hunt.active_us for hunt in self.hunts}
        reached: dict[int, int] = {}
        for action in versioned(actions):
            number, version, t_us = action.first["range"], action.first["definition_version"], stamp_us(action.first)
            if t_us < active_us.get(version, t_us + 1):
                problem = "which was not active yet"
            elif version < reached.get(number, 0):
                problem = f"after it had used version {reached[number]}"
            elif not all(self._is_missing(number, newer) for newer in self._newer(version, t_us)):
                problem = "although it had acknowledged a newer one"
            else:
                reached[number] = version
                continue
            self.findings.add("exact", f"range {number} judged a claim by version {version}, {problem}",
                              at=self._activations(version, t_us), answer=action.answers[0])

    def check_deadlines(self, actions: Iterable[Action], findings: Findings) -> None:
        for action in versioned(actions):
            number, version, t_us = action.first["range"], action.first["definition_version"], stamp_us(action.first)
            if any(self._is_missing(number, newer) and not self.may_lack(number, newer, t_us)
                   for newer in self._newer(version, t_us)):
                findings.add("exact", f"range {number} still judged by version {version} after it had returned",
                             at=self._activations(version, t_us), answer=action.answers[0])

    # --- What the versions allow on other pages -----------------------------------------------------

    def frozen_epochs(self, epoch: int, asked_us: int) -> set[int | None]:
        """The values of `frozen_epoch` that the board of this epoch may have when it is asked for by number. There is
        more than one only until `frozen_at` has passed, or if a pause postponed a freeze that had begun."""
        hunts = [old for old, new in zip(self.hunts, self.hunts[1:])
                 if (old.frozen_us or 0) <= new.active_us + self.epoch_us] + self.hunts[-1:]
        values: set[int | None] = set()
        for hunt in hunts:
            if hunt.frozen_us is None or epoch < (last := hunt.frozen_us // self.epoch_us - 1):
                values.add(None)
            else:
                values |= {last} if asked_us >= hunt.frozen_us + OFF_US else {last, None}
        return values

    def proves_little(self) -> list[str]:
        published = sum(order["body"]["what"] == "publish" for order in self.orders)
        too_few = self.run.get("editor") and published < PUBLICATIONS_MIN
        return [f"the editor published only {published} versions"] if too_few else []
