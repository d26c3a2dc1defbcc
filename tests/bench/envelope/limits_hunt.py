"""Hunts whose keys are at the manual's upper limits, played to the end."""

import json
import time

import bench
from bench.envelope.boards import agreed_board, require_scores
from bench.envelope.fleet import Fleet, Json
from bench.envelope.players import ACTIONS_PER_REQUEST, claim_text, line_hunt, player_id, submit
from bench.envelope.run import Run, require
from bench.node import HUNT

MILLION = 1000000
DAY_MS = 86400000
CORNER = {"x": 2**31 - 1, "y": 1 - 2**31}
TAPS = REQUIRES = EMOJI = 16
ADJUSTMENTS = 64
FILE_BYTES = 1 << 20


def largest_hunt(count: int) -> Json:
    """All treasures are in one place, and differ in their codes. The last requires others."""
    treasures = [{"id": f"{number:063}", "at": CORNER, "radius": MILLION, "code": f"{number:024}", "points": MILLION,
                  "hint": "h" * 500, "taps": {"count": TAPS, "within_ms": 3600000},
                  "decay": {"per_ms": 7 * DAY_MS, "points": MILLION}} for number in range(count)]
    treasures[-1]["requires"] = [treasure["id"] for treasure in treasures[:REQUIRES]]
    return {"hunt": "h" * 63, "plane": "flat", "title": "t" * 200, "claim_ttl_ms": DAY_MS, "clock_tolerance_ms": DAY_MS,
            "max_speed": MILLION, "rate": {"claims": MILLION, "per_ms": 3600000},
            "join": {"code": "J" * 24, "max": 100 * MILLION},
            "reactions": [chr(0x1F600 + number) * 8 for number in range(EMOJI)], "treasures": treasures}


def keys(run: Run) -> None:
    """One player finds everything, with claims that are almost a day old, and gets the largest adjustments."""
    hunt = largest_hunt(run.size(20, 1024))
    with Fleet(run, epoch_ms=1000) as fleet:
        fleet.grow(3)
        fleet.put_hunts([hunt])
        fleet.first.ask("PUT", f"/v1/hunts/{hunt['hunt']}", json.dumps(hunt).encode().ljust(FILE_BYTES))
        claim = {"player": player_id(0), **CORNER, "time_ms": time.time_ns() // MILLION - DAY_MS + 600000}
        for number, treasure in enumerate(hunt["treasures"]):
            taps = [json.dumps({**claim, "seq": TAPS * number + tap + 1, "code": treasure["code"]})
                    for tap in range(TAPS)]
            text = submit(fleet, fleet.first, hunt["hunt"], taps)
            require(text.count('"tap"') == TAPS - 1 and '"found"' in text, f"the taps found nothing: {text}")
        for key in range(ADJUSTMENTS):
            fleet.put(f"/v1/hunts/{hunt['hunt']}/players/{player_id(0)}/adjustments/key-{key}", {"points": MILLION})
        score = MILLION * (len(hunt["treasures"]) + ADJUSTMENTS)
        require_scores(agreed_board(fleet, hunt["hunt"]), [score])
    run.figure("a hunt with the largest value of each key: a player's score", score)


def supply_and_unlock(run: Run) -> None:
    """A treasure has more claimants than its supply, and another needs a reaction from each winner."""
    supply, hunt = run.size(3000, MILLION), {**line_hunt(treasures=2), "reactions": ["🎉"]}
    prize, locked = hunt["treasures"]
    prize["supply"], locked["unlock"] = supply, {"reactions": supply}
    star = supply  # the first player without the prize

    def is_unlocked(seq: int) -> bool:
        agreed_board(fleet, since=fleet.epoch() + 2)
        return '"found"' in submit(fleet, fleet.first, HUNT, [claim_text(star, seq, 1)])

    def react(players: range) -> None:
        submit(fleet, fleet.first, HUNT, [
            f'{{"player":"{player_id(one)}","seq":2,"to":"{player_id(star)}","emoji":"🎉","time_ms":0}}'
            for one in players], "reactions")

    with Fleet(run, epoch_ms=1000, players_max=2 * supply) as fleet:
        fleet.grow(3)
        fleet.put_hunts([hunt])
        for begin in range(0, supply + 1, ACTIONS_PER_REQUEST):
            submit(fleet, fleet.first, HUNT, [claim_text(begin + one, 1, 0) for one in range(ACTIONS_PER_REQUEST)])
        for begin in range(1, supply, ACTIONS_PER_REQUEST):
            react(range(begin, min(begin + ACTIONS_PER_REQUEST, supply)))
        require(not is_unlocked(2), "the treasure is unlocked one reaction early")
        react(range(1))
        require(is_unlocked(3), "the treasure stays locked")
        (award,) = fleet.wait("the awards", lambda: fleet.first.page(f"/v1/hunts/{HUNT}/awards?limit=1"))["awards"]
    require(award["awarded"] == supply, f"a supply of {supply} has {award['awarded']} winners")
    run.figure(f"supply and unlock of {bench.number(supply, 0)}: winners", award["awarded"])
