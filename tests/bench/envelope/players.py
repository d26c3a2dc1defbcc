"""Hunts full of players with known scores. cairn-load cannot do this: it chooses players and treasures by chance."""

import random
import time
import urllib.error
from collections.abc import Sequence
from concurrent.futures import ThreadPoolExecutor

from bench.envelope.boards import agreed_board, require_scores
from bench.envelope.fleet import Fleet, Json, Member
from bench.envelope.run import require
from bench.node import HUNT

ACTIONS_PER_REQUEST = 1000
SPACING = 1000
SENDERS = 3


def player_id(number: int) -> str:
    return f"{number + 1:08x}-0000-4000-8000-000000000000"


def hunt_names(count: int) -> list[str]:
    """The first is the one that cairn-load plays."""
    return [HUNT, *(f"hunt-{number}" for number in range(2, count + 1))]


def line_hunt(name: str = HUNT, treasures: int = 30) -> Json:
    """Treasures on a line, with random points."""
    points = random.Random(name)
    return {"hunt": name, "plane": "flat", "treasures": [
        {"id": f"t{number}", "at": {"x": SPACING * number, "y": 0}, "radius": 10, "points": points.randint(1, 1000000)}
        for number in range(treasures)]}


def claim_text(player: int, seq: int, treasure: int) -> str:
    return (f'{{"player":"{player_id(player)}","seq":{seq},"x":{SPACING * treasure},"y":0,'
            f'"time_ms":{time.time_ns() // 1000000}}}')


def submit(fleet: Fleet, node: Member, hunt: str, actions: Sequence[str], kind: str = "claims") -> str:
    """Retries until every action has been judged. Returns the response as text, which is quicker to count in."""
    body = f'{{"hunt":"{hunt}","{kind}":[{",".join(actions)}]}}'.encode()

    def attempt() -> str | None:
        try:
            text = node.ask("POST", "/hunt", body)
        except urllib.error.HTTPError as error:
            if error.code != 503:
                raise
            return None
        return None if '"unavailable"' in text else text

    return fleet.wait("actions to be judged", attempt)


def fill(fleet: Fleet, hunt: Json, players: int, finds: int = 2) -> list[int]:
    """Each player finds `finds` random treasures of a line_hunt. Returns their scores."""
    points, per_request = [treasure["points"] for treasure in hunt["treasures"]], ACTIONS_PER_REQUEST // finds

    def send(begin: int) -> list[int]:
        choice, claims, scores = random.Random(begin), [], []
        for player in range(begin, min(begin + per_request, players)):
            found = choice.sample(range(len(points)), finds)
            claims += [claim_text(player, seq, treasure) for seq, treasure in enumerate(found, 1)]
            scores.append(sum(points[treasure] for treasure in found))
        text = submit(fleet, choice.choice(fleet.live), hunt["hunt"], claims)
        require(text.count('"found"') == len(claims), f"not every claim found its treasure: {text[:300]}")
        return scores

    with ThreadPoolExecutor(SENDERS) as senders:
        return [score for scores in senders.map(send, range(0, players, per_request)) for score in scores]


def populate(fleet: Fleet, hunts: Sequence[Json], players: int, finds: int = 2) -> list[list[int]]:
    """Creates the hunts with so many players each, and returns their scores once all nodes' boards have them."""
    fleet.put_hunts(hunts)
    scores = [fill(fleet, hunt, players, finds) for hunt in hunts]
    epoch = fleet.epoch()
    for hunt, earned in zip(hunts, scores):
        require_scores(agreed_board(fleet, hunt["hunt"], epoch), earned)
    return scores
