"""How one action is judged: the nine rules of docs/hunts.md, once more and as plainly as they can be
said. All numbers are whole, so everything here is exact, except for distances on a geo hunt.

In Python, and with nothing in common with the engine, its codecs or its simulator: what both would
get wrong together nobody would notice. Pure: the caller knows what has been settled."""

import base64
import datetime
import math
import re
from dataclasses import dataclass, field, replace
from functools import cache
from typing import Any, Callable

from judge.distance import ZERO, Distance, between, place_of, within
from judge.questions import Attempt, Question
from judge.routes import Route, by_key
from judge.timer import EMPTY_RUN_S, TOO_LATE, Clock, Finish, Timer, elapsed_s
from judge.typed import answer_code

PATTERNS = 4  # unfinished click patterns of a player
OPEN, LATE, ENDED = range(3)  # how rule 2 rates an action, from the least strict
ACCEPTED = frozenset(("found", "pending", "won", "lost"))
PHOTO_ID = re.compile(r"\d{13}-[0-9a-f]{64}")
PHOTO_TRIES = 3
PHOTO_CLAIM_MS, PHOTO_EARLY_MS = 180000, 10000  # a claim's stamp may be this long after and before the upload
# Rule 7 prefers these in order. A position that hits several free treasures finds the start first and the finish last.
CLASSES = ("start", "", "finish", "sold_out", "closed", "already")
UPLOAD = "upload"  # the `why` of a claim outside that time

# Paths through the rules for routes, answers and late claims. Outcomes do not show them, so a ruling names
# those it took, and a run can be checked for having taken each. "group_held" needs an edit or an erasure, and
# "joined_late" a player with a token.
PATHS = ("other_member", "off_route", "last_too_early", "station", "last", "answer", "late_find", "late_prize")
PHOTO_PATHS = ("photo", "retaken", "no_photos_left", "skipped_rejected")


def time_us(text: str) -> int:
    moment = datetime.datetime.fromisoformat(text.replace("Z", "+00:00"))
    since = moment - datetime.datetime(1970, 1, 1, tzinfo=datetime.timezone.utc)
    return since // datetime.timedelta(microseconds=1)


def photo_id(ticket: str) -> str:
    """A ticket begins with the time of the upload and the SHA-256 of its body."""
    content = base64.urlsafe_b64decode(ticket)
    return f"{int.from_bytes(content[:8]):013}-{content[8:40].hex()}"


def stored_ms(photo: str) -> int:
    """Of a photo's id or ticket."""
    return int((photo if PHOTO_ID.fullmatch(photo) else photo_id(photo)).partition("-")[0])


def is_upload_expired(action: dict[str, Any], t_us: int) -> bool:
    return "photo" in action and not -PHOTO_EARLY_MS <= t_us // 1000 - stored_ms(action["photo"]) <= PHOTO_CLAIM_MS


@cache
def plain(code: str) -> str:
    """However it was typed."""
    return "".join(one for one in code.upper() if one.isalnum())


@dataclass(frozen=True)
class Treasure:
    id: str
    x: int
    y: int
    radius: int  # 0: it has no place
    points: int
    code: str = ""
    supply: int = 0  # 0: unlimited
    requires: tuple[str, ...] = ()
    window_us: tuple[int, float] | None = None
    taps: tuple[int, int] | None = None  # count, within_us
    unlock: int = 0
    decay: tuple[int, int, int, int] | None = None  # per_us, points, floor, delay_us
    answers: frozenset[str] = frozenset()  # their codes
    one_of: str = ""
    question: Question = Question()
    photos: int = 0  # that a player may send; 0: it is no photo treasure
    requires_any: int = 0  # 0: all

    @staticmethod
    def read(page: dict[str, Any]) -> "Treasure":
        window, taps, decay = page.get("window"), page.get("taps"), page.get("decay")
        place = place_of(page.get("at", {})) or (0, 0)
        return Treasure(
            page["id"], *place, page.get("radius", 0), page["points"],
            code=plain(page.get("code", "")),
            supply=page.get("supply", 0),
            requires=tuple(page.get("requires", ())),
            window_us=(time_us(window["from"]), time_us(window["to"]) if "to" in window else math.inf)
            if window else None,
            taps=(taps["count"], taps["within_ms"] * 1000) if taps else None,
            unlock=page["unlock"]["reactions"] if page.get("unlock") else 0,
            decay=(decay["per_ms"] * 1000, decay["points"], decay["floor"], decay.get("delay_ms", 0) * 1000)
            if decay else None,
            answers=frozenset(answer_code(page["id"], answer) for answer in page.get("answers", ())),
            one_of=page.get("one_of", ""), question=Question.read(page),
            photos=page.get("tries", PHOTO_TRIES) if page.get("photo") else 0,
            requires_any=page.get("requires_any", 0))

    @property
    def station(self) -> str:
        """The name under which a route would list it."""
        return self.one_of or self.id


@dataclass(frozen=True)
class Hunt:
    """A version of a hunt, as GET /v1/hunts/{hunt} shows it."""

    treasures: tuple[Treasure, ...]
    emoji: frozenset[str]
    active_us: int  # when its first epoch begins
    begun_us: int  # when decay begins that nothing else begins
    opens_us: int | None = None
    closes_us: int | None = None
    ties_first: bool = True
    life_us: int = 0
    tolerance_us: int = 0
    max_speed: int = 0
    rate: tuple[int, int] | None = None  # claims, per_ms
    frozen_us: int | None = None
    max_speed_misses: bool = False
    route: Route | None = None
    late_us: int = 0
    version: int = field(default=1, compare=False)
    keep_answers: bool = False
    lobby: bool = False
    has_join: bool = False
    geo: bool = False
    player_timing: bool = False
    edition: int = field(default=1, compare=False)  # of the matcher, which the API does not show
    timer: Timer | None = None
    pauses_ms: tuple[tuple[int, int], ...] = field(default=(), compare=False)  # the API does not show them either

    @staticmethod
    def read(page: dict[str, Any], epoch_ms: int, begun_us: int | None = None) -> "Hunt":
        rate = page.get("rate")
        active_us = int(page["active_from_epoch"]) * epoch_ms * 1000
        return Hunt(
            tuple(Treasure.read(one) for one in page["treasures"]),
            frozenset(page["reactions"]),
            active_us,
            active_us if begun_us is None else begun_us,
            opens_us=time_us(page["opens_at"]) if "opens_at" in page else None,
            closes_us=time_us(page["closes_at"]) if "closes_at" in page else None,
            ties_first=page["ties"] == "first",
            life_us=page["claim_ttl_ms"] * 1000,
            tolerance_us=page["clock_tolerance_ms"] * 1000,
            max_speed=page["max_speed"],
            rate=(rate["claims"], rate["per_ms"]) if rate else None,
            frozen_us=time_us(page["frozen_at"]) if "frozen_at" in page else None,
            max_speed_misses=page.get("max_speed_misses", False),
            route=Route.read(page["route"]) if "route" in page else None,
            late_us=page.get("late_ms", 0) * 1000,
            version=int(page.get("version", 1)),
            keep_answers=page.get("keep_answers", False), lobby=page.get("lobby", False), has_join="join" in page,
            geo=page["plane"] == "geo", player_timing=page.get("timing") == "player",
            timer=Timer(**page["timer"]) if "timer" in page else None)

    def has_closed(self, t_us: int) -> bool:
        return self.closes_us is not None and t_us >= self.closes_us


@dataclass
class Claim:
    """One that was accepted."""

    seq: int
    treasure: str
    epoch: int
    hlc: int
    points: int
    limited: bool
    won: bool = False  # of a limited one, once its epoch is settled
    voided: bool = False  # by hand: it is not his, and brings nothing
    how: str = ""
    has_photo: bool = False
    finish: Finish | None = None
    is_granted: bool = False


@dataclass
class Player:
    id: str
    range: int
    first_epoch: int
    seqs: list[int] = field(default_factory=list)
    claims: list[Claim] = field(default_factory=list)
    bucket: tuple[int, int] | None = None  # units, and when it held them
    clicks: dict[str, list[int]] = field(default_factory=dict)  # hlcs
    given: list[tuple[int, str, bool]] = field(default_factory=list)  # epoch, emoji, for certain
    adjustments: dict[str, tuple[int, int]] = field(default_factory=dict)  # points and hlc, by key
    banned: bool = False
    position: tuple[tuple[int, int], int] | None = None  # where the speed limit counts from, and since when
    former_id: str = ""  # of an erased player: the id under which they played, and which chose their route
    joined_us: int | None = None  # of a player who joined for a token
    attempts: dict[str, list[Attempt]] = field(default_factory=dict)  # by treasure
    clock: Clock | None = None  # once a claim or a repair has set it

    @property
    def finish(self) -> Finish | None:
        return next((claim.finish for claim in self.claims if claim.finish and not claim.voided), None)

    def own_clock(self) -> Clock:
        """A player with claims from before the hunt had a timer has no start."""
        return self.clock or Clock(is_fixed=any(not claim.is_granted for claim in self.claims))

    def score(self, settled: int, more: int = 0) -> int:
        """more: what a claim brings that is being judged. The sum may be below 0, and stays so."""
        return max(0, more + sum(claim.points for claim in self.claims if brings(claim, settled))
                   + sum(points for points, _ in self.adjustments.values()))

    def score_hlc(self, settled: int) -> int:
        """Of the latest claim that brought points; with none, of the earliest adjustment that did. The seconds of
        a timed finish take its place."""
        if self.score(settled) == 0:
            return 0
        if self.finish and self.finish.seconds:
            return self.finish.seconds
        claims = [claim.hlc for claim in self.claims if brings(claim, settled) and claim.points]
        return max(claims) if claims else min(hlc for points, hlc in self.adjustments.values() if points > 0)


def brings(claim: Claim, settled: int) -> bool:
    """Does it count when all epochs up to `settled` are settled?"""
    return not claim.voided and (not claim.limited or (claim.won and claim.epoch <= settled))


@dataclass(frozen=True)
class View:
    """What the player's range knows at that place of its log."""

    settled: int
    awarded: Callable[[str], int]
    received: int


@dataclass(frozen=True)
class Ruling:
    outcome: str
    treasure: Treasure | None = None
    points: int = 0
    rule: int = 0  # which one decided
    paths: tuple[str, ...] = ()  # of PATHS and QUESTION_PATHS
    how: str = ""
    attempt: Attempt | None = None  # at the treasure that the action names
    why: str = ""
    clock: Clock | None = None  # the player's afterwards, if it changes
    finish: Finish | None = None


def pace_us(hunt: Hunt, player: Player, action: dict[str, Any], t_us: int) -> int:
    """Returns the time by which the timer, `rate` and `max_speed` judge the action."""
    if not hunt.player_timing or "time_ms" not in action:
        return t_us
    return min(t_us, max(int(action["time_ms"]) * 1000, t_us - hunt.life_us, player.joined_us or 0))


def bucket_units(hunt: Hunt, player: Player, t_us: int) -> int:
    assert hunt.rate is not None
    claims, per_ms = hunt.rate
    most = claims * per_ms * 1000
    if player.bucket is None:
        return most
    units, since_us = player.bucket
    return min(most, units + claims * max(0, t_us - since_us))


def state_of(claim: Claim, settled: int) -> str:
    if not claim.limited:
        return "found"
    if claim.epoch > settled:
        return "pending"
    return "won" if claim.won else "lost"


def is_open(player: Player, treasure: Treasure, view: View) -> bool:
    has = {claim.treasure for claim in player.claims if brings(claim, view.settled)}
    needed = treasure.requires_any or len(treasure.requires)
    return len(has.intersection(treasure.requires)) >= needed and view.received >= treasure.unlock


def bar_of(hunt: Hunt, player: Player, treasure: Treasure, view: View) -> str:
    """Returns why a group or the route keeps the treasure from the player, or ""."""
    has = {claim.treasure for claim in player.claims if brings(claim, view.settled)}
    if treasure.id in has:
        return ""
    who = player.former_id or player.id
    held = {one.station for one in hunt.treasures if one.id in has}
    if treasure.one_of:
        if by_key(who, (one.id for one in hunt.treasures if one.one_of == treasure.one_of))[0] != treasure.id:
            return "other_member"
        if treasure.one_of in held:
            return "group_held"
    return hunt.route.bars(who, treasure.station, held) if hunt.route else ""


def is_in_window(treasure: Treasure, t_us: int) -> bool:
    return treasure.window_us is None or treasure.window_us[0] <= t_us < treasure.window_us[1]


def class_of(hunt: Hunt, player: Player, treasure: Treasure, t_us: int, view: View) -> str:
    if any(claim.treasure == treasure.id and not claim.voided and state_of(claim, view.settled) != "lost"
           for claim in player.claims):
        return "already"
    if treasure.supply and hunt.has_closed(t_us):
        return "closed"
    if not is_in_window(treasure, t_us):
        return "closed"
    if treasure.supply and view.awarded(treasure.id) >= treasure.supply:
        return "sold_out"
    return ""


def timed_class_of(hunt: Hunt, player: Player, treasure: Treasure, at_ms: int, view: View) -> str:
    """Of a treasure that would be free without the timer."""
    timer, clock = hunt.timer, player.own_clock()
    if timer is None or treasure.id not in (timer.start, timer.finish):
        return ""
    if treasure.id == timer.start:
        return "start" if clock.may_start(player.finish, at_ms) else "closed"
    holds_more = any(claim.treasure != timer.start and not claim.voided and state_of(claim, view.settled) != "lost"
                     for claim in player.claims)
    has_run = clock.start_ms is not None and elapsed_s(hunt.pauses_ms, clock.start_ms, at_ms) >= EMPTY_RUN_S
    return "finish" if (holds_more or has_run) and not player.finish else "closed"


def is_tip_open(hunt: Hunt, player: Player, treasure: Treasure, tip: int, t_us: int) -> bool:
    """A tip waits for its delay, and for a start that the player can still find."""
    if treasure.window_us and t_us < treasure.window_us[0] + treasure.question.tip_delays_us[tip - 1]:
        return False
    start = next((one for one in hunt.treasures if hunt.timer and one.id == hunt.timer.start), None)
    return (start is None or not player.own_clock().may_start(player.finish, math.inf)
            or (start.window_us is not None and t_us >= start.window_us[1])
            or any(claim.treasure == start.id and not claim.voided for claim in player.claims))


def points_at(hunt: Hunt, treasure: Treasure, t_us: int) -> int:
    if treasure.decay is None:
        return treasure.points
    per_us, loss, floor, delay_us = treasure.decay
    start_us = hunt.begun_us
    if treasure.window_us:
        start_us = treasure.window_us[0]
    elif hunt.opens_us is not None:
        start_us = hunt.opens_us
    return max(floor, treasure.points - max(0, t_us - start_us - delay_us) // per_us * loss)


def distance_to(hunt: Hunt, treasure: Treasure, place: tuple[int, int] | None) -> Distance | None:
    """None: the place is certainly not at this treasure."""
    if treasure.radius == 0:
        return ZERO
    return within((treasure.x, treasure.y), place, treasure.radius, hunt.geo) if place else None


def possible_picks(candidates: list[tuple[int, Distance, int, Treasure]]) -> list[tuple[int, Treasure] | None]:
    """Returns the candidates that may be the best, with their classes, and None if the claim may be outside all.
    candidates: each with its class, its distance and its index in the file."""
    certain = [(rank, apart.high, at, one) for rank, apart, at, one in candidates if apart.high <= one.radius ** 2]
    if not certain:
        return [*((rank, one) for rank, _, _, one in candidates), None]
    best_rank, best_high, best_at, best = min(certain)
    return [(best_rank, best), *(
        (rank, one) for rank, apart, at, one in candidates if (rank, apart.low, at) < (best_rank, best_high, best_at)
        and (rank < best_rank or at < best_at or (one.x, one.y) != (best.x, best.y)) and one is not best)]


def photos_sent(player: Player, treasure: Treasure) -> list[Claim]:
    return [claim for claim in player.claims if claim.has_photo and claim.treasure == treasure.id]


def is_meant(player: Player, treasure: Treasure, action: dict[str, Any]) -> bool:
    if "treasure" not in action:
        return not (treasure.photos or treasure.question.needs_name) and plain(action.get("code", "")) in (
            treasure.answers or (treasure.code,))
    if action["treasure"] != treasure.id:
        return False
    if "photo" in action:
        return treasure.photos > 0
    return treasure.question.offers(action) or (
        "skip" in action and treasure.photos > 0 and any(claim.voided for claim in photos_sent(player, treasure)))


def judge_photo(player: Player, treasure: Treasure) -> Ruling:
    """For a treasure in class 1."""
    sent = len(photos_sent(player, treasure))
    if sent >= treasure.photos:
        return Ruling("closed", treasure, rule=7, paths=("no_photos_left",))
    return Ruling("", treasure, rule=7, paths=("retaken" if sent else "photo",))


def judge_named(hunt: Hunt, player: Player, action: dict[str, Any], treasure: Treasure, there: Ruling) -> Ruling:
    """there: the ruling by the treasure's class."""
    question = treasure.question
    if there.outcome:
        hidden = "answer" in action and not (question.needs_name or question.accepts(action["answer"], hunt.edition))
        return Ruling("nothing", rule=7) if hidden else there
    if "photo" in action:
        return judge_photo(player, treasure)
    if "skip" in action and not question.skip:
        return Ruling("found", treasure, rule=7, paths=("skipped_rejected",), how="skipped")
    effect = question.judge(action, player.attempts.get(treasure.id, []), hunt.keep_answers, hunt.edition)
    return Ruling(effect.outcome, treasure if effect.names_treasure else None, rule=7,
                  paths=(effect.path,) if effect.path else (), how=effect.how, attempt=effect.attempt, why=effect.why)


def what_is_there(hunt: Hunt, player: Player, action: dict[str, Any], t_us: int, view: View) -> list[Ruling]:
    """Rule 7: the possible rulings. Without an outcome, the claim goes on to rule 8."""
    at_ms = pace_us(hunt, player, action, t_us) // 1000
    asks_for_help = "tip" in action or "skip" in action
    candidates, bars, place = [], [], place_of(action)
    for at, treasure in enumerate(hunt.treasures):
        apart = ZERO if asks_for_help else distance_to(hunt, treasure, place)
        if apart is None or not is_meant(player, treasure, action) or not is_open(player, treasure, view):
            continue
        if bar := bar_of(hunt, player, treasure, view):
            bars.append(bar)
        else:
            its = class_of(hunt, player, treasure, t_us, view) or timed_class_of(hunt, player, treasure, at_ms, view)
            candidates.append((CLASSES.index(its), apart, at, treasure))
    return [judge_pick(hunt, player, action, t_us, CLASSES[pick[0]], pick[1]) if pick
            else Ruling("nothing", rule=7, paths=tuple(bars)) for pick in possible_picks(candidates)]


def judge_pick(hunt: Hunt, player: Player, action: dict[str, Any], t_us: int, outcome: str,
               treasure: Treasure) -> Ruling:
    paths: tuple[str, ...] = ()
    if outcome == "closed" and is_in_window(treasure, t_us):
        is_start = hunt.timer is not None and treasure.id == hunt.timer.start
        paths = ("late_prize" if treasure.supply else "start_closed" if is_start else "finish_closed",)
    there = Ruling("" if outcome in ("start", "finish") else outcome, treasure, rule=7, paths=paths)
    ruling = judge_named(hunt, player, action, treasure, there) if "treasure" in action else there
    if ruling.outcome != "revealed":
        return ruling
    if not is_tip_open(hunt, player, treasure, action["tip"], t_us):
        return Ruling("closed", treasure, rule=7, paths=("early_tip",))
    is_delayed = treasure.question.tip_delays_us[action["tip"] - 1] > 0
    return replace(ruling, paths=(*ruling.paths, "delayed_tip")) if is_delayed else ruling


def paths_of_find(hunt: Hunt, player: Player, treasure: Treasure, t_us: int) -> tuple[str, ...]:
    taken = {"station": hunt.route and treasure.station in hunt.route.stations,
             "last": hunt.route and treasure.id == hunt.route.last,
             "answer": treasure.answers, "late_find": hunt.has_closed(t_us),
             "open_window": treasure.window_us and treasure.window_us[1] == math.inf,
             "any_required": not {claim.treasure for claim in player.claims}.issuperset(treasure.requires)}
    return tuple(path for path, happened in taken.items() if happened)


def has_ended(hunt: Hunt, action: dict[str, Any], t_us: int) -> bool:
    """A claim that was made in time may arrive during the grace period."""
    if hunt.closes_us is None:
        return False
    made_in_time = "emoji" not in action and action["time_ms"] * 1000 < hunt.closes_us
    return t_us >= hunt.closes_us + (hunt.late_us if made_in_time else 0)


def rating(hunt: Hunt, player: Player, action: dict[str, Any], t_us: int) -> int:
    if has_ended(hunt, action, t_us) or (player.joined_us is not None and hunt.has_closed(player.joined_us)):
        return ENDED
    return LATE if hunt.has_closed(t_us) else OPEN


def with_closing_of(hunt: Hunt, newest: Hunt, player: Player, action: dict[str, Any], t_us: int) -> Hunt | None:
    """The newest version that the range has logged decides rule 2 if it is at least as strict as the active one.
    None: it is more lenient, so the action gets `not_open` with `why: paused` until it is active."""
    if rating(newest, player, action, t_us) < rating(hunt, player, action, t_us):
        return None
    return hunt if newest is hunt else replace(hunt, closes_us=newest.closes_us, late_us=newest.late_us)


def is_too_fast(hunt: Hunt, player: Player, place: tuple[int, int] | None, t_us: int) -> set[bool]:
    """The possible answers. Claims without a place neither move the player nor are held against them."""
    if not hunt.max_speed or place is None or player.position is None:
        return {False}
    last, since_us = player.position
    return between(last, place, hunt.geo).exceeds(hunt.max_speed * max(0, t_us - since_us), 10 ** 6)


def place_reached(action: dict[str, Any]) -> tuple[int, int] | None:
    """For the speed limit, in which a photo has no part."""
    return None if "photo" in action else place_of(action)


def judge_any_action(hunt: Hunt, player: Player, action: dict[str, Any], t_us: int) -> Ruling | None:
    """Rules 2 to 5. None: it is a claim that goes on to rule 6."""
    if hunt.opens_us is not None and t_us < hunt.opens_us:
        return Ruling("not_open", rule=2)
    if hunt.lobby:
        return Ruling("ended" if hunt.has_closed(t_us - hunt.late_us) else "not_open", rule=2, paths=("lobby",))
    if has_ended(hunt, action, t_us):
        return Ruling("ended", rule=2)
    if player.joined_us is not None and hunt.has_closed(player.joined_us):
        return Ruling("ended", rule=2, paths=("joined_late",))
    if hunt.rate and bucket_units(hunt, player, pace_us(hunt, player, action, t_us)) < hunt.rate[1] * 1000:
        return Ruling("rate_limited", rule=3)
    ahead_us = action["time_ms"] * 1000 - t_us
    if hunt.tolerance_us and ahead_us > hunt.tolerance_us:
        return Ruling("clock_skew", rule=4)
    if hunt.life_us and -ahead_us > hunt.life_us:
        return Ruling("expired", rule=4)
    if "emoji" in action:
        good = action["emoji"] in hunt.emoji and action["to"] != action["player"]
        return Ruling("reacted" if good else "invalid", rule=5)
    return None


def why_too_late(hunt: Hunt, player: Player, action: dict[str, Any], t_us: int) -> str:
    """Rule 2 for the player's timer."""
    if hunt.timer is None or "emoji" in action:
        return ""
    return player.own_clock().why_ended(hunt.timer, hunt.pauses_ms, player.finish,
                                        pace_us(hunt, player, action, t_us) // 1000)


def with_times(hunt: Hunt, player: Player, action: dict[str, Any], t_us: int, ruling: Ruling) -> Ruling:
    """Rule 9 for the player's timer."""
    if hunt.timer is None or ruling.treasure is None or ruling.outcome not in ACCEPTED:
        return ruling
    name, made_us, before = ruling.treasure.id, pace_us(hunt, player, action, t_us), player.own_clock()
    clock = before.accepting(hunt.timer, player.finish, name, made_us // 1000, (t_us - made_us) // 1000)
    taken: dict[str, object] = {"start": name == hunt.timer.start, "find_before_finish": player.finish,
                                "start_after_find": name == hunt.timer.start and before.times_ms}
    if name == hunt.timer.finish:
        finish = hunt.timer.result(hunt.pauses_ms, clock.start_ms, max(*clock.times_ms, clock.start_ms or 0),
                                   ruling.points)
        ruling = replace(ruling, points=finish.points, finish=finish)
        taken = {"finish": finish.seconds, "no_start": not finish.seconds, "penalty": finish.penalty,
                 "paused": finish.paused_ms, "finish_moved": finish.finish_ms > made_us // 1000,
                 "offline_finish": t_us - made_us > 10 ** 7}
    return replace(ruling, clock=clock, paths=(*ruling.paths, *(path for path, happened in taken.items() if happened)))


def judge(hunt: Hunt, player: Player, action: dict[str, Any], t_us: int, view: View) -> list[Ruling]:
    """Of an action with a seq that is new. Changes nothing. There are several rulings only if a distance on a geo
    hunt is too close to a limit, or to another distance, to tell."""
    if is_upload_expired(action, t_us):
        return [Ruling("expired", rule=1, why=UPLOAD)]
    if why := why_too_late(hunt, player, action, t_us):
        return [Ruling("ended", rule=2, why=why)]
    if ruling := judge_any_action(hunt, player, action, t_us):
        return [ruling]
    too_fast = is_too_fast(hunt, player, place_reached(action), pace_us(hunt, player, action, t_us))
    picks = what_is_there(hunt, player, action, t_us, view) if False in too_fast else []
    rulings = [with_times(hunt, player, action, t_us, judge_find(hunt, player, t_us, there)) for there in picks]
    return [*rulings, Ruling("too_fast", rule=6)] if True in too_fast else rulings


def judge_find(hunt: Hunt, player: Player, t_us: int, there: Ruling) -> Ruling:
    """Rules 8 and 9."""
    treasure = there.treasure
    if there.outcome or treasure is None:
        return there
    if treasure.taps:
        count, within_us = treasure.taps
        clicks = [hlc for hlc in player.clicks.get(treasure.id, ())
                  if t_us - (hlc >> 12) <= within_us]
        if len(clicks) + 1 < count:
            return Ruling("tap", treasure, rule=8)
    costs = sum(one.cost for one in player.attempts.get(treasure.id, ()))
    paths = (*there.paths, *paths_of_find(hunt, player, treasure, t_us), *(["costly_find"] if costs else []))
    return Ruling("pending" if treasure.supply else "found", treasure,
                  max(0, points_at(hunt, treasure, t_us) - costs), rule=9, paths=paths)


def grant(hunt: Hunt, player: Player, name: str, skip: bool, hlc: int, view: View) -> Claim | None:
    """Returns the find that the player then has, which may be an earlier one, or None if the hunt does not allow it."""
    treasure = next((one for one in hunt.treasures if one.id == name), None)
    if treasure is None or treasure.supply or not hunt.has_join or (
            hunt.timer and name in (hunt.timer.start, hunt.timer.finish)) or (
            bar_of(hunt, player, treasure, view) in ("other_member", "group_held")):
        return None
    if held := next((claim for claim in player.claims if claim.treasure == name and not claim.voided), None):
        return held
    tips = sum(one.cost for one in player.attempts.get(name, ()) if not one.wrong)
    points = 0 if skip else max(0, points_at(hunt, treasure, hlc >> 12) - tips)
    write_down(hunt, player, {"seq": max(player.seqs, default=0) + 1}, hlc, 0,
               Ruling("found", treasure, points, how="skipped" if skip else "granted"))
    player.claims[-1].is_granted = True
    return player.claims[-1]


def repair(hunt: Hunt, player: Player, start_ms: int | None, finish_ms: int | None, hlc: int) -> bool:
    """Returns False if the times and the finish's value would stay. Wrong answers at the finish are not modelled."""
    assert hunt.timer is not None
    before, old = player.own_clock(), player.finish
    clock = replace(before, start_ms=start_ms, is_fixed=True) if start_ms else before
    treasure = next(one for one in hunt.treasures if one.id == hunt.timer.finish)
    value = max(0, treasure.points - sum(one.cost for one in player.attempts.get(treasure.id, ())))
    finish_ms = finish_ms or (old.finish_ms if old else None)
    finish = hunt.timer.result(hunt.pauses_ms, clock.start_ms, finish_ms, value) if finish_ms else None
    if (clock.start_ms, finish) == (before.start_ms, old):
        return False
    player.clock = clock
    if finish:
        for claim in player.claims:
            claim.voided |= claim.finish is not None or claim.treasure == treasure.id
        write_down(hunt, player, {"seq": max(player.seqs, default=0) + 1}, hlc, 0,
                   Ruling("found", treasure, finish.points, how="granted", finish=finish))
        player.claims[-1].is_granted = True
    return True


def write_down(hunt: Hunt, player: Player, action: dict[str, Any], hlc: int, epoch: int,
               ruling: Ruling) -> None:
    """What the action leaves behind."""
    if ruling.why in (UPLOAD, *TOO_LATE):
        return
    player.clock = ruling.clock or player.clock
    player.seqs.append(action["seq"])
    now_us = pace_us(hunt, player, action, hlc >> 12)  # may lie before that of an earlier action
    if ruling.rule > 3 and hunt.rate:
        player.bucket = (bucket_units(hunt, player, now_us) - hunt.rate[1] * 1000,
                         max(now_us, player.bucket[1] if player.bucket else 0))
    place = place_reached(action)
    if place is not None and (ruling.outcome in ACCEPTED or (hunt.max_speed_misses and ruling.rule > 6)):
        player.position = (place, max(now_us, player.position[1] if player.position else 0))
    if ruling.attempt:
        player.attempts.setdefault(action["treasure"], []).append(ruling.attempt)
    treasure = ruling.treasure
    if treasure is None:
        return
    if ruling.outcome == "tap":
        if treasure.id not in player.clicks and len(player.clicks) == PATTERNS:
            del player.clicks[min(player.clicks, key=lambda one: player.clicks[one][-1])]
        player.clicks.setdefault(treasure.id, []).append(hlc)
    if ruling.outcome in ACCEPTED:
        player.clicks.pop(treasure.id, None)
        player.claims.append(Claim(action["seq"], treasure.id, epoch, hlc, ruling.points, treasure.supply > 0,
                                   how=ruling.how, has_photo="photo" in action, finish=ruling.finish))
