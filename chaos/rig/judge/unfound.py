"""Explanations for the treasures of a user's hunt that no player reached."""

from collections.abc import Container

from judge.evidence import Json
from judge.exercise import counted, listed
from judge.rules import time_us


def why_unfound(hunt: Json, treasure: Json, reached: Container[str]) -> str:
    """hunt: the played copy, whose times are in the file's order. reached: what was found, skipped or failed."""
    window = treasure.get("window")
    if window and "to" in window and "opens_at" in hunt and time_us(window["to"]) <= time_us(hunt["opens_at"]):
        return "its window ends before the hunt opens"
    if window and "closes_at" in hunt and time_us(window["from"]) >= time_us(hunt["closes_at"]):
        return "its window begins after the hunt closes"
    required = treasure.get("requires", ())
    missing = [one for one in required if one not in reached]
    if "requires_any" in treasure and len(required) - len(missing) < treasure["requires_any"]:
        return f"it requires {treasure['requires_any']} of its prerequisites, but nobody found {listed(*missing)}"
    if missing and "requires_any" not in treasure:
        return f"it requires {listed(*missing)}, which nobody found"
    if "unlock" in treasure:
        return f"it opens only for a player who has received {counted(treasure['unlock']['reactions'], 'reaction')}"
    if "one_of" in treasure:
        return f"each player gets only one treasure of the group {treasure['one_of']}; try more players"
    return "the run may have been too short; try a longer one"
