"""The copy of a user's hunt that the rig plays. An event of hours must fit into a run of seconds, so its times are
mapped onto the run, and its limits are relaxed as far as a player needs to finish. No I/O."""

import copy
import math
from typing import Any

from judge.distance import between, place_of
from judge.rules import time_us
from play.hunt import moment
from report.layout import duration

Json = dict[str, Any]

CLOSES_PERCENT = 85  # of the run
LATE_PERCENT = 7
LIMIT_PERCENT = 30
ATTEMPTS = 6  # a player has time and tokens for this many per claim that they need
SPEED_MAX = 1000000


def claims_needed(hunt: Json) -> int:
    """Returns the number of claims with which one player could find everything."""
    return sum(treasure.get("taps", {}).get("count", 1) for treasure in hunt["treasures"])


def map_times(hunt: Json, begins_ms: int, run_ms: int) -> list[str]:
    """Keeps only the order of the times, so that a short window in a long hunt stays long enough to be played."""
    times = [(hunt, key) for key in ("opens_at", "frozen_at", "closes_at") if key in hunt]
    times += [(one["window"], key) for one in hunt["treasures"] if "window" in one for key in one["window"]]
    ranks = {at_us: rank for rank, at_us in enumerate(sorted({time_us(owner[key]) for owner, key in times}))}
    first = ranks[time_us(hunt["opens_at"])] if "opens_at" in hunt else -1
    last = ranks[time_us(hunt["closes_at"])] if "closes_at" in hunt else len(ranks)
    step_ms = run_ms * CLOSES_PERCENT // 100 // (last - first)
    for owner, key in times:
        owner[key] = moment(begins_ms + (ranks[time_us(owner[key])] - first) * step_ms)
    hunt["opens_at"] = moment(begins_ms)
    delayed = [tip for one in hunt["treasures"] for tip in one.get("tips", ()) if tip.get("delay_ms", 0) > step_ms // 2]
    for tip in delayed:
        tip["delay_ms"] = step_ms // 2
    hunt.pop("lobby", None)
    if not times:
        return []
    events = ["opens when the run begins"] + [
        f"{verb} after {(time_us(hunt[key]) / 1000 - begins_ms) / 1000:.1f} s"
        for key, verb in (("frozen_at", "freezes"), ("closes_at", "closes")) if key in hunt]
    changes = [f"The hunt {', '.join(events)}."]
    if any("window" in one for one in hunt["treasures"]):
        changes.append("Each `window` is rescheduled. The file's times keep their order, but each comes "
                       f"{duration(1000 * step_ms)} after the one before, so that short windows can be played too.")
    return changes + ["Tips have shorter delays, so that they come within the run."] * bool(delayed)


def change(owner: Json, key: str, value: int, name: str, purpose: str) -> list[str]:
    before, owner[key] = owner[key], value
    return [f"`{name}` is {value} instead of {before}, so that {purpose}."] if value != before else []


def shorten_decay(hunt: Json, run_ms: int) -> list[str]:
    shortened = 0
    for treasure in (one for one in hunt["treasures"] if "decay" in one):
        decay = treasure["decay"]
        steps = math.ceil((treasure["points"] - decay["floor"]) / decay["points"])
        length_ms = decay.get("delay_ms", 0) + steps * decay["per_ms"]
        if length_ms > run_ms:
            decay.update({key: max(1, decay[key] * run_ms // length_ms) for key in ("per_ms", "delay_ms")
                          if key in decay})
            shortened += 1
    return ["`decay` is faster, so that it reaches its floor within the run."] if shortened else []


def width_of(hunt: Json) -> float:
    """Returns an upper bound on the distance between two treasures."""
    places = [place for one in hunt["treasures"] if (place := place_of(one.get("at", {})))]
    return 2 * math.sqrt(max((between(places[0], one, hunt["plane"] == "geo").high for one in places), default=0))


def relax_limits(hunt: Json, players: int, run_ms: int) -> list[str]:
    changes = []
    attempts = ATTEMPTS * claims_needed(hunt)
    if rate := hunt.get("rate"):
        per_ms = min(rate["per_ms"], max(1, rate["claims"] * run_ms // attempts))
        changes += change(rate, "per_ms", per_ms, "rate.per_ms", "a player can finish")
    if hunt.get("max_speed"):
        speed = min(SPEED_MAX, max(hunt["max_speed"], math.ceil(width_of(hunt) * attempts * 1000 / run_ms)))
        changes += change(hunt, "max_speed", speed, "max_speed", "a player can finish")
    if "late_ms" in hunt:
        late_ms = min(hunt["late_ms"], run_ms * LATE_PERCENT // 100)
        changes += change(hunt, "late_ms", late_ms, "late_ms", "it ends within the run")
    if "limit_ms" in hunt.get("timer", {}):
        limit_ms = min(hunt["timer"]["limit_ms"], run_ms * LIMIT_PERCENT // 100)
        changes += change(hunt["timer"], "limit_ms", limit_ms, "timer.limit_ms", "some players get a penalty")
    if "max" in hunt.get("join", {}):
        changes += change(hunt["join"], "max", max(hunt["join"]["max"], players), "join.max", "all players can join")
    return changes


def assign_starts(hunt: Json, players: list[str]) -> list[str]:
    if not hunt.get("route", {}).get("starts"):
        return []
    hunt["route"]["starts"] = dict(zip(players, hunt["route"]["starts"].values()))
    return ["The stations in `route.starts` go to simulated players."]


def fit(hunt: Json, players: list[str], begins_ms: int, seconds: int) -> tuple[Json, list[str]]:
    """Returns the copy of a parsed hunt for these players, and a sentence for each way in which it differs."""
    fitted, run_ms = copy.deepcopy(hunt), 1000 * seconds
    return fitted, [*map_times(fitted, begins_ms, run_ms), *shorten_decay(fitted, run_ms),
                    *relax_limits(fitted, len(players), run_ms), *assign_starts(fitted, players)]
