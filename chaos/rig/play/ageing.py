"""The ageing of a cluster: the history that the chaos rig and the tests of real processes start from.

A dozen hunts, one near the size limit, one with twenty versions and one that was deleted and created
again; players who joined, were corrected or erased; a frozen board; snapshots. The caller owns the
processes, and replaces a node between `first_hunts` and `later_hunts`.

Everything that is acknowledged is kept as a fact, which `differences` checks later."""

import json
import time
import uuid
from dataclasses import dataclass
from typing import Any

from asking import ask
from host import WAIT_S, Failure, wait_until
from play.hunt import treasure
from stage.server import Server

LOOK_S = 0.05
Json = dict[str, Any]

FIRST_HUNTS = ("corrected", "erased", "paused")
PLAIN_HUNTS = ("spring", "summer", "autumn", "winter", "harvest")
PLAYERS = 8  # of each hunt; player N finds N + 1 treasures
POINTS = 10
PRIZE_POINTS = 1000  # of the limited treasure, which players 0 and 1 win
VERSIONS = 20
FILE_BYTES_MAX = 1 << 20
TREASURES_MAX = 1024
JOIN_CODE = "HARBOUR"
LAG_S = 30.0  # a node may be this far behind when it is checked


@dataclass
class Facts:
    """Plain JSON, so that they can pass from one process to the next."""

    pages: dict[str, Json]  # by path: the members that it must have; None: must not have
    tokens: dict[str, str]  # by path: the player's token that it is read with


def small_hunt(name: str, treasures: int = PLAYERS, **more: Any) -> Json:
    return {"hunt": name, "plane": "flat", **more, "treasures": [
        treasure("prize", 0, PRIZE_POINTS, supply=2),
        *(treasure(f"t{at}", at, POINTS) for at in range(1, treasures + 1))]}


def large_hunt() -> Json:
    """The hints differ, so that snapshots do not compress to nothing."""
    hunt = small_hunt("large")
    ids = [f"filler-{at}".ljust(63, "x") for at in range(len(hunt["treasures"]), TREASURES_MAX)]
    for at, name in enumerate(ids):
        hint = "".join(uuid.uuid5(uuid.NAMESPACE_OID, f"{at} {part}").hex for part in range(15))
        hunt["treasures"].append(treasure(name, 100 + at, 1, hint=hint, requires=ids[max(0, at - 5):at]))
    assert 0.9 * FILE_BYTES_MAX < len(json.dumps(hunt)) <= FILE_BYTES_MAX
    return hunt


def player_ids(group: str) -> list[str]:
    return [str(uuid.uuid5(uuid.NAMESPACE_OID, f"{group} {at}")) for at in range(PLAYERS)]


def page_of(hunt: str, player: str) -> str:
    return f"/v1/hunts/{hunt}/players/{player}"


def board_of(hunt: str) -> str:
    return f"/v1/hunts/{hunt}/leaderboard"


class Ageing:
    def __init__(self, server: Server, facts: Facts) -> None:
        self.server, self.facts = server, facts

    def first_hunts(self) -> None:
        for name in FIRST_HUNTS:
            self._put(small_hunt(name))
        for name in FIRST_HUNTS:
            self._play(name, player_ids(name))

    def later_hunts(self) -> None:
        for name in ("recreated", *PLAIN_HUNTS):
            self._put(small_hunt(name))
        club = small_hunt("club", join={"code": JOIN_CODE, "max": 500})
        self._put(club)
        for version in range(VERSIONS):
            self._put(small_hunt("edited", PLAYERS + version))
        for name in ("recreated", "edited", *PLAIN_HUNTS):
            self._play(name, player_ids(name))
        members = self._join("club")
        self._play("club", members)
        self._freeze(club, members[0])
        self._recreate("recreated")
        self._correct("corrected")
        self._erase("erased")
        self._pause("paused")
        # Last, because its text makes every range take a snapshot, which then holds all of the above.
        self._put(large_hunt())
        self._play("large", player_ids("large"))
        wait_until("snapshots", self._has_snapshots)
        if wrong := differences(self.server, self.facts):
            raise Failure(f"the cluster was not aged as intended: {wrong[0]}")

    def _ask(self, method: str, path: str, body: Json | None = None, done: tuple[int, ...] = (200,)) -> Any:
        """Every request here is idempotent, so it is retried while hunts start and leaders move. On a busy
        machine a large hunt takes many seconds, and an impatient retry would start it anew."""
        until = time.monotonic() + WAIT_S
        while True:
            answer = ask(self.server.http, method, path, body, self.server.token, wait_s=WAIT_S / 3)
            if answer is not None and answer.status in done:
                return answer.value
            if time.monotonic() > until or (answer is not None and answer.status in (400, 401, 403, 413, 422)):
                raise Failure(f"cannot age the cluster: {method} {path} returns {answer}")
            time.sleep(LOOK_S)

    def _expect(self, path: str, **members: Any) -> None:
        self.facts.pages.setdefault(path, {}).update(members)

    def _put(self, hunt: Json) -> None:
        path = f"/v1/hunts/{hunt['hunt']}"
        self._expect(path, version=self._ask("PUT", path, hunt)["version"], treasures=[
            {"id": one["id"], "hint": one.get("hint")} for one in hunt["treasures"]])

    def _claim(self, hunt: str, claims: list[Json]) -> list[Json]:
        def accepted() -> list[Json]:
            results: list[Json] = self._ask("POST", "/hunt", {"hunt": hunt, "claims": claims})["results"]
            return results if all(one["outcome"] in ("found", "pending", "won") for one in results) else []

        return wait_until(f"the claims in the hunt {hunt} to be accepted", accepted)

    def _play(self, hunt: str, players: list[str]) -> None:
        """A player's seq N finds treasure N; the prize comes last."""
        now_ms = int(time.time() * 1000)
        claims: list[Json] = []
        scores = []
        for number, player in enumerate(players):
            wins = number < 2
            places = [*range(1, number + 2), *([0] if wins else [])]
            claims += [{"player": player, "seq": seq, **treasure("", at, 0)["at"], "time_ms": now_ms}
                       for seq, at in enumerate(places, 1)]
            scores.append(POINTS * (number + 1) + PRIZE_POINTS * wins)
            self._expect(page_of(hunt, player), score=str(scores[-1]), last_seq=str(len(places)),
                         won=["prize"] if wins else [])
        for claim, result in zip(claims, self._claim(hunt, claims)):
            if claim["seq"] == 1:
                self._expect(f"{page_of(hunt, claim['player'])}/actions/1", outcome="found", hlc=result["hlc"])
        self._expect_board(hunt, scores)

    def _expect_board(self, hunt: str, scores: list[int]) -> None:
        self._expect(board_of(hunt), state="complete", entries=[
            {"score": str(score)} for score in sorted(scores, reverse=True)])

    def _forget(self, prefix: str) -> None:
        self.facts.pages = {path: page for path, page in self.facts.pages.items() if not path.startswith(prefix)}

    def _expect_unknown(self, hunt: str, player: str) -> None:
        self._forget(page_of(hunt, player))
        self._expect(page_of(hunt, player), score="0", last_seq="0", name=None)

    def _join(self, hunt: str) -> list[str]:
        """The last player loses their phone, and gets another token."""
        players = []
        for number in range(PLAYERS):
            name = f"Member {number}"
            body = {"key": f"{number:022}", "name": name, "code": JOIN_CODE}
            joined = self._ask("POST", f"/v1/hunts/{hunt}/join", body)
            players.append(joined["player"])
            self.facts.tokens[page_of(hunt, joined["player"])] = joined["token"]
            self._expect(page_of(hunt, joined["player"]), name=name)
        last = page_of(hunt, players[-1])
        self.facts.tokens[last] = self._ask("PUT", f"{last}/token")["token"]
        return players

    def _freeze(self, hunt: Json, player: str) -> None:
        """The player then gains points, which only the organiser sees."""
        name = hunt["hunt"]
        page, board = page_of(name, player), board_of(name)
        cluster = self._ask("GET", "/v1/cluster")
        epoch_ms = int(cluster["epoch_ms"])
        at_s = (int(cluster["epoch"]) + 3) * epoch_ms // 1000 + 1
        self._put({**hunt, "frozen_at": time.strftime("%Y-%m-%dT%H:%M:%SZ", time.gmtime(at_s))})
        wait_until("the freeze", lambda: int(self._ask("GET", "/v1/cluster")["epoch"]) * epoch_ms >= 1000 * at_s)
        self._ask("PUT", f"{page}/adjustments/late", {"points": 1})
        public = f"{board}?limit={PLAYERS}"
        self.facts.tokens[public] = self.facts.tokens.pop(page)
        self._expect(public, entries=self.facts.pages[board]["entries"])
        before = int(self.facts.pages[page]["score"])
        self._expect(page, score=str(before + 1))
        scores = [int(entry["score"]) for entry in self.facts.pages[board]["entries"]]
        self._expect_board(name, [score + (score == before) for score in scores])
        self._expect(f"/v1/hunts/{name}/events?types=adjusted", events=[{"player": player, "points": 1}])
        self._expect(f"/v1/hunts/{name}/players", players=[{"name": f"Member {at}"} for at in range(PLAYERS)])

    def _recreate(self, hunt: str) -> None:
        self._ask("DELETE", f"/v1/hunts/{hunt}", done=(200, 404))
        self._forget(f"/v1/hunts/{hunt}")
        self._put(small_hunt(hunt, PLAYERS + 1))
        self._play(hunt, player_ids(f"{hunt} again"))
        for player in player_ids(hunt):
            self._expect_unknown(hunt, player)

    def _correct(self, hunt: str) -> None:
        pages = [page_of(hunt, player) for player in player_ids(hunt)]
        winner, _, adjusted, voided, banned, named, *_ = pages
        why: Json = {"reason": "ageing", "by": "desk"}
        for page, rest, body, kind, points in (
                (winner, "actions/2/void", why, "voided", -PRIZE_POINTS),
                (adjusted, "adjustments/quiz", {"points": 7, **why}, "adjusted", 7),
                (voided, "actions/2/void", why, "voided", -POINTS),
                (banned, "ban", why, "banned", 0)):
            self._ask("PUT", f"{page}/{rest}", body)
            self._expect(page, score=str(int(self.facts.pages[page]["score"]) + points))
            self._expect(f"{page}/corrections", corrections=[{"type": kind, **why}])
        self._expect(winner, won=[])
        self._expect(banned, banned=True)
        self._ask("PUT", f"{named}/name", {"name": "Zo\u00eb"})
        self._expect(named, name="Zo\u00eb")
        self._expect_board(hunt, [int(self.facts.pages[page]["score"]) for page in pages if page != banned])

    def _erase(self, hunt: str) -> None:
        """A winner and another player. Their scores stay on the board, under other ids."""
        for player in player_ids(hunt)[1:3]:
            self._ask("PUT", f"{page_of(hunt, player)}/name", {"name": "Erased"})
            self._ask("DELETE", page_of(hunt, player))
            self._expect_unknown(hunt, player)
        for entry in self.facts.pages[board_of(hunt)]["entries"]:
            entry["name"] = None

    def _pause(self, hunt: str) -> None:
        self._ask("PUT", f"/v1/hunts/{hunt}/pause", {"reason": "storm"})
        self._ask("PUT", f"/v1/hunts/{hunt}/message", {"text": "come back"})
        self._expect("/v1/hunts", hunts={hunt: {"play": "paused", "message": "come back"}})

    def _has_snapshots(self) -> bool:
        lines = self.server.metrics(WAIT_S)
        return any(line.startswith("cairn_snapshots ") and line.split()[1] != "0" for line in lines)


def difference(shown: Any, expected: Any) -> str:
    """Empty if all that is expected is shown. Later releases may show more members."""
    if isinstance(expected, dict) and isinstance(shown, dict):
        parts = [(key, shown.get(key), value) for key, value in expected.items()]
    elif isinstance(expected, list) and isinstance(shown, list) and len(shown) == len(expected):
        parts = [(at, *pair) for at, pair in enumerate(zip(shown, expected))]
    else:
        return "" if shown == expected else f" is {str(shown)[:200]}, not {str(expected)[:200]}"
    return next((f"[{key}]{wrong}" for key, one, other in parts if (wrong := difference(one, other))), "")


def page_difference(server: Server, facts: Facts, path: str) -> str:
    answer = ask(server.http, "GET", path, token=facts.tokens.get(path, server.token))
    if answer is None or answer.status != 200:
        return f" returns {answer}"
    page = answer.value
    if path == "/v1/hunts":
        page = {"hunts": {one["hunt"]: one for one in page["hunts"]}}
    return difference(page, facts.pages[path])


def differences(server: Server, facts: Facts) -> list[str]:
    """A sentence for each fact that the node does not show, even after time to catch up."""
    until = time.monotonic() + LAG_S
    paths = list(facts.pages)
    while True:
        wrong = {path: text for path in paths if (text := page_difference(server, facts, path))}
        if not wrong or time.monotonic() > until:
            return [f"at {server.name}, {path}{text}" for path, text in wrong.items()]
        paths = list(wrong)
        time.sleep(LOOK_S)
