"""A player's own clock (docs/hunts.md#the-timer). Times are in milliseconds since 1970, and None means none."""

from collections.abc import Sequence
from dataclasses import dataclass
from typing import Any

Json = dict[str, Any]
Pauses = Sequence[tuple[int, int]]  # from and to

FINISHED, CUTOFF = TOO_LATE = "finished", "cutoff"  # the `why` of `ended`; such a claim consumes no seq
EMPTY_RUN_S = 60  # until then, the finish is closed to a player who holds nothing but the start
PAUSES_KEPT = 16
YEAR_S = 365 * 86400

# Like rules.PATHS, for the hunt of `timers 1`. replay.py counts those from TOO_LATE on.
TIMER_PATHS = ("start", "start_after_find", "start_closed", "finish_closed", "finish", "penalty", "no_start", "paused",
               "offline_finish", "finish_moved", "find_before_finish", "early_tip", "delayed_tip", "any_required",
               "open_window", *TOO_LATE, "repair", "finish_voided", "equal_times", "division_rank")


def paused_ms(pauses: Pauses, from_ms: int, to_ms: int) -> int:
    return sum(max(0, min(to_ms, end) - max(from_ms, begin)) for begin, end in pauses)


def elapsed_s(pauses: Pauses, from_ms: int, to_ms: int) -> int:
    return min(max(1, (to_ms - from_ms - paused_ms(pauses, from_ms, to_ms)) // 1000), YEAR_S)


@dataclass(frozen=True)
class Finish:
    """The times of a finish, which never change."""

    start_ms: int | None
    finish_ms: int
    points: int = 0
    paused_ms: int = 0
    seconds: int = 0  # 0 without a start
    penalty: int = 0


@dataclass(frozen=True)
class Timer:
    """A hunt's `timer`."""

    finish: str
    start: str = ""
    limit_ms: int = 0
    penalty: int = 0
    cutoff_ms: int = 0

    def result(self, pauses: Pauses, start_ms: int | None, finish_ms: int, value: int) -> Finish:
        """value: what the finish is worth without a penalty."""
        if start_ms is None:
            return Finish(None, finish_ms)
        seconds = elapsed_s(pauses, start_ms, finish_ms)
        started_minutes = max(0, -((self.limit_ms - 1000 * seconds) // 60000))
        penalty = min(value, started_minutes * self.penalty)
        return Finish(start_ms, finish_ms, value - penalty, paused_ms(pauses, start_ms, finish_ms), seconds, penalty)


@dataclass(frozen=True)
class Clock:
    """What a player's accepted claims and repairs have set, apart from the finish."""

    start_ms: int | None = None
    times_ms: tuple[int, ...] = ()  # of the accepted claims
    lag_ms: int = 0
    is_fixed: bool = False  # no claim can set the start

    def why_ended(self, timer: Timer, pauses: Pauses, finish: Finish | None, at_ms: int) -> str:
        """Rule 2."""
        if finish and at_ms >= finish.finish_ms:
            return FINISHED
        from_ms = self.start_ms or min(self.times_ms, default=None)
        is_over = from_ms is not None and 0 < timer.cutoff_ms < 1000 * elapsed_s(pauses, from_ms, at_ms)
        return CUTOFF if is_over else ""

    def may_start(self, finish: Finish | None, at_ms: float) -> bool:
        return not (self.start_ms or finish or self.is_fixed or any(one < at_ms for one in self.times_ms))

    def accepting(self, timer: Timer, finish: Finish | None, treasure: str, at_ms: int, lag_ms: int) -> "Clock":
        """Rule 9. finish: the player's before this claim."""
        times_ms = (*self.times_ms, at_ms)
        starts_itself = not (timer.start or finish or self.is_fixed or treasure == timer.finish)
        start_ms = at_ms if treasure == timer.start else min(times_ms) if starts_itself else self.start_ms
        return Clock(start_ms, times_ms, max(self.lag_ms, lag_ms), self.is_fixed)

    def shown(self, pauses: Pauses, finish: Finish | None) -> Json:
        """The player's `timer` in the API, without `cut_off`."""
        times: Json
        if finish:
            times = {"start_ms": finish.start_ms, "finish_ms": finish.finish_ms, "elapsed_ms": 1000 * finish.seconds,
                     "paused_ms": finish.paused_ms, "penalty": finish.penalty}
        else:
            times = {"start_ms": self.start_ms,
                     "paused_ms": self.start_ms and paused_ms(pauses, self.start_ms, 1 << 62)}
        return {key: value for key, value in {**times, "lag_ms": self.lag_ms}.items() if value}
