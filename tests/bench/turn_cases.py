"""The worst cases of turns.py: one for each input on which the work of the core thread depends.

A case is a generator. It prepares its hunt, yields once, and then runs the load that is measured."""

import hashlib
import itertools
import json
import time
import uuid
from collections.abc import Callable, Iterator, Sequence
from concurrent.futures import ThreadPoolExecutor
from dataclasses import dataclass
from functools import partial
from typing import TypeVar

from bench.running import BenchCluster
from harness import Failure, insist, wait_until
from harness.client import Answer

Member = dict[str, object]  # of a JSON request
Item = TypeVar("Item")

LANES = 12  # requests in flight
PER_PLAYER = 16  # claims in a request
LIGATURE = "\ufdfa"  # three bytes, which fold to 18 characters
LONG_KEYS = [letter + LIGATURE * 66 for letter in "abcdefgh"]
LONG_ANSWER: Member = {"treasure": "quiz", "answer": LIGATURE * 21}


@dataclass(frozen=True)
class Extent:
    epoch_ms: int
    treasures: int  # a multiple of 16
    claims: int  # of a flood
    players: int  # of the crowd
    readers: int  # at once
    pairs: int
    runners: int  # of the hunt with a timer


FULL = Extent(epoch_ms=1000, treasures=1024, claims=6000, players=200000, readers=48, pairs=7, runners=1000000)
SHORT = Extent(epoch_ms=100, treasures=80, claims=64, players=300, readers=3, pairs=1, runners=320)


def encode(file: object) -> bytes:
    return json.dumps(file, ensure_ascii=False, separators=(",", ":")).encode()


def player_id(number: int) -> str:
    return str(uuid.UUID(int=number + 1, version=4))


def long_id(prefix: str, number: int) -> str:
    return f"{prefix}{number}-".ljust(63, "x")


def at(name: str, x: int, **keys: object) -> Member:
    return {"id": name, "at": {"x": x, "y": 0}, "radius": 1, "points": 1, **keys}


def question(name: str, answers: Sequence[str], **keys: object) -> Member:
    return {"id": name, "answers": answers, "match": "typos", "points": 1, **keys}


class Game:
    """A back end and an administrator on loopback, who use all nodes and retry as clients do."""

    def __init__(self, cluster: BenchCluster, extent: Extent) -> None:
        self.cluster, self.nodes, self.extent = cluster, cluster.nodes, extent
        self.seqs = itertools.count(1 << 20)  # for floods, which follow the finds of a preparation
        self.turns = itertools.count()
        self.published: set[str] = set()

    def call(self, method: str, path: str, body: object = None, status: int = 200,
             headers: Sequence[tuple[str, str]] = ()) -> Answer:
        node = self.nodes[next(self.turns) % len(self.nodes)]
        answer: Answer = insist(node, method, "/v1/hunts/" + path, body, headers=headers,
                                retry=lambda answer: answer.status in (503, 504))
        if answer.status != status:
            raise Failure(f"{method} {path} got {answer.status}: {answer.body[:300]!r}")
        return answer

    def each(self, function: Callable[[Item], object], items: Sequence[Item], lanes: int = LANES) -> None:
        with ThreadPoolExecutor(lanes) as pool:
            list(pool.map(function, items))

    def read(self, path: str) -> None:
        count = self.extent.readers
        self.each(lambda _: self.call("GET", path), range(count), count)

    def await_epoch(self, epoch: int) -> None:
        for node in self.nodes:
            wait_until(f"the board of epoch {epoch}", lambda: int(
                node.get("/v1/epochs/latest")[1].get("epoch", 0)) >= epoch, pause_s=0.1)

    def await_epochs(self, count: int) -> None:
        self.await_epoch(int(time.time() * 1000) // self.extent.epoch_ms + count - 1)

    def publish(self, hunt: str, treasures: Sequence[Member], **keys: object) -> None:
        file = {"hunt": hunt, "plane": "flat", "treasures": treasures, **keys}
        self.await_epoch(int(self.call("PUT", hunt, encode(file)).value["active_from_epoch"]) - 1)
        self.published.add(hunt)

    def claim(self, hunt: str, claims: Sequence[Member], *outcomes: str) -> None:
        """Sends one request, and again what is `unavailable`."""
        while claims:
            results = self.call("POST", hunt + "/claims", {"claims": claims}).value["results"]
            if wrong := {result["outcome"] for result in results} - {"unavailable", *outcomes}:
                raise Failure(f"claims in {hunt} got {sorted(wrong)}, not {outcomes}")
            claims = [claim for claim, result in zip(claims, results) if result["outcome"] == "unavailable"]
            time.sleep(0.05 if claims else 0)

    def flood(self, hunt: str, claim: Member, *outcomes: str, batch: int = 1000, scale: int = 1) -> int:
        """Each claim is that of another player. Returns their number."""
        seq, count = next(self.seqs), scale * self.extent.claims
        claims = [{"player": player_id(number), "seq": seq, "time_ms": 1, **claim} for number in range(count)]
        self.each(lambda first: self.claim(hunt, claims[first:first + batch], *outcomes), range(0, count, batch))
        return count


def answers(game: Game) -> Iterator[None]:
    game.publish("answers", [question("quiz", LONG_KEYS)])
    yield
    game.flood("answers", LONG_ANSWER, "nothing")


def ampersands(game: Game) -> Iterator[None]:
    """Each key is compared five times, and each answer with the player's earlier ones."""
    game.publish("ampersands", [question("quiz", [key[:-1] + "&" for key in LONG_KEYS], wrong_cost=1)])
    yield
    game.each(lambda player: game.claim("ampersands", [
        {"player": player_id(player), "seq": seq, "time_ms": 1, "treasure": "quiz", "answer": f"{LIGATURE * 20}&{seq}"}
        for seq in range(1, PER_PLAYER + 1)], "nothing"), range(game.extent.claims // (5 * PER_PLAYER) + 1))


def restart(game: Game) -> Iterator[None]:
    game.publish("restart", [question("quiz", LONG_KEYS)])
    game.flood("restart", LONG_ANSWER, "nothing")
    yield
    game.nodes[-1].kill()
    game.cluster.restart(game.nodes[-1])
    game.cluster.wait_spread()


def codes(game: Game) -> Iterator[None]:
    game.publish("codes", [question(f"q{number}", [f"{number}{letter}" for letter in "abcdefgh"], match="text")
                           for number in range(game.extent.treasures)])
    yield
    game.flood("codes", {"code": "WRONG"}, "nothing", scale=8)


def crowded(game: Game) -> Iterator[None]:
    """Every player holds what is required, so no check ends early."""
    keys = [f"k{number}" for number in range(16)]
    game.publish("crowded", [*(at(name, 10 * (number + 1)) for number, name in enumerate(keys)),
                             *(at(f"t{number}", 0, requires=keys) for number in range(game.extent.treasures - 16))])
    for number in range(len(keys)):
        game.flood("crowded", {"x": 10 * (number + 1), "y": 0}, "found")
    yield
    game.flood("crowded", {"x": 0, "y": 0}, "found")


def routes(game: Game) -> Iterator[None]:
    groups = [long_id("g", number) for number in range(game.extent.treasures // 16)]
    game.publish("routes", [at(long_id("t", number), 0, one_of=groups[number // 16])
                            for number in range(game.extent.treasures)],
                 route={"order": "shuffle", "ahead": len(groups), "stations": groups})
    yield
    game.flood("routes", {"x": 0, "y": 0}, "found")
    game.read(f"routes/players/{player_id(0)}")


def history(game: Game) -> Iterator[None]:
    """Players find the treasures of four versions, and one of them has the most corrections that an organiser may
    make. A retry of the first claim is looked up behind all others."""
    count, players = game.extent.treasures, [player_id(number) for number in range(1000 // PER_PLAYER)]
    for version in range(4):
        game.publish("history", [at(f"v{version}-{number}", 10 * number) for number in range(count)])
        for first in range(0, count, PER_PLAYER):
            game.claim("history", [
                {"player": player, "seq": version * count + number + 1, "time_ms": 1, "x": 10 * number, "y": 0}
                for player in players for number in range(first, first + PER_PLAYER)], "found")
    yield
    game.each(lambda seq: game.call("PUT", f"history/players/{players[0]}/actions/{seq + 1}/void"), range(count))
    retries: list[Member] = [{"player": player, "seq": 1, "time_ms": 1, "x": 0, "y": 0} for player in players]
    game.each(lambda _: game.claim("history", retries * PER_PLAYER, "found"), range(2 * LANES))
    for path in ("players?limit=1000", f"players/{players[0]}", f"players/{players[0]}/corrections"):
        game.read("history/" + path)
    game.each(lambda player: game.call("DELETE", f"history/players/{player}"), players)


def attempts(game: Game) -> Iterator[None]:
    """The page lists a thousand open questions of 900 bytes, for each of which the player has attempts."""
    count = game.extent.treasures
    game.publish("attempts", [question(f"q{number}", ["right"], wrong_cost=1, question="\u00e9" * 450)
                              for number in range(count)])
    for first in range(0, 4 * count, PER_PLAYER):
        game.claim("attempts", [{"player": player_id(0), "seq": seq + 1, "time_ms": 1, "treasure": f"q{seq // 4}",
                                 "answer": f"{seq}{LIGATURE * 20}"} for seq in range(first, first + PER_PLAYER)],
                   "nothing")
    yield
    game.read(f"attempts/players/{player_id(0)}?info=true")
    game.read("attempts/wrong-answers?limit=1000")


def publish_keys(game: Game, hunt: str, count: int) -> None:
    """Only the last key of each question is the number that `tolerance` needs."""
    for version in range(2):
        treasures = [question(f"q{number}", [*(key[:41] for key in LONG_KEYS[1:]), str(version)], tolerance=1)
                     for number in range(count)]
        file = {"hunt": hunt, "plane": "flat", "treasures": treasures}
        game.call("PUT", hunt + "?dry_run=true&understood=true", encode(file))
        game.publish(hunt, treasures)
    game.call("GET", hunt)
    game.call("PUT", hunt + "/pause")
    game.call("DELETE", hunt + "/pause?extend=true")
    game.await_epochs(2)


def organiser_file(game: Game) -> Iterator[None]:
    yield
    publish_keys(game, "small-file", game.extent.treasures // 8)


def largest_file(game: Game) -> Iterator[None]:
    yield
    publish_keys(game, "large-file", game.extent.treasures)


def saving(game: Game) -> Iterator[None]:
    publish_keys(game, "saved", game.extent.treasures)
    for number in range(game.extent.treasures // 64):
        picture = (b"\x89PNG\r\n\x1a\n%d" % number).ljust(512 << 10)
        game.call("PUT", "saved/files/" + hashlib.sha256(picture).hexdigest(), picture)
    yield
    game.each(lambda _: game.call("POST", "saved/zip", game.call("GET", "saved/zip").body), range(6), lanes=2)


def gather_crowd(game: Game, **keys: object) -> None:
    """The cases that follow share this hunt, whose players all have a find, and some a prize."""
    known = "crowd" in game.published
    game.publish("crowd", [at("place", 0), at("prize", 10, supply=game.extent.claims)], **keys)
    if not known:
        game.flood("crowd", {"x": 0, "y": 0}, "found", scale=game.extent.players // game.extent.claims)
        game.flood("crowd", {"x": 10, "y": 0}, "pending", "won")
        game.await_epochs(3)


def batches(game: Game) -> Iterator[None]:
    yield
    gather_crowd(game)


def names(game: Game) -> Iterator[None]:
    """The first players are on the board, which carries their names."""
    gather_crowd(game)
    yield
    game.each(lambda number: game.call("PUT", f"crowd/players/{player_id(number)}/name", {"name": "\ud55c" * 20}),
              range(game.extent.claims // 6))


def lists(game: Game) -> Iterator[None]:
    gather_crowd(game)
    yield
    for path in ("players?", "players?order=misses&", "treasures/place/finders?", "awards?", "events?", "leaderboard?",
                 f"leaderboard/around/{player_id(game.extent.claims)}?"):
        game.read(f"crowd/{path}limit=1000")


def freeze(game: Game) -> Iterator[None]:
    """A ban makes a range compute its frozen board again."""
    gather_crowd(game)
    yield
    gather_crowd(game, frozen_at=time.strftime("%Y-%m-%dT%H:%M:%SZ", time.gmtime()))
    game.await_epochs(2)
    game.each(lambda number: game.call("PUT", f"crowd/players/{player_id(number)}/ban"), range(64))
    game.await_epochs(2)


def bans(game: Game) -> Iterator[None]:
    gather_crowd(game)
    yield
    game.call("POST", "crowd/bans", {"joined_from_ms": 0, "joined_to_ms": int(time.time() * 1000)})


def deletion(game: Game) -> Iterator[None]:
    """Each range copies what the other hunts have stored in it."""
    gather_crowd(game)
    game.publish("brief", [at("place", 0)])
    game.flood("brief", {"x": 0, "y": 0}, "found")
    yield
    run = game.call("POST", "brief/runs", headers=[("If-Match", game.call("GET", "brief").header("ETag") or "")])
    game.await_epoch(int(run.value["active_from_epoch"]) + 4)
    game.call("DELETE", "crowd")
    game.await_epochs(6)


DIVISIONS = [long_id("d", number) for number in range(16)]
TIMES = 1000  # different ones


def publish_race(game: Game, **keys: object) -> None:
    game.publish("race", [at("start", 0, points=0), at("place", 10), at("finish", 20)], join={"code": "HARBOUR"},
                 timer={"start": "start", "finish": "finish", "limit_ms": 3600000, "penalty": 1},
                 divisions=[{"id": one, "title": one} for one in DIVISIONS], timing="player", claim_ttl_ms=86400000,
                 **keys)


def run_race(game: Game) -> None:
    """All get the same score, and later players better times, so that each of them enters their range's top list,
    which is sorted by its ties. Those who may be on the board get divisions."""
    count, began_ms = game.extent.runners, int(time.time() * 1000) - 3600000

    def send(seq: int, first: int) -> None:
        game.claim("race", [
            {"player": player_id(number), "seq": seq + 1, "x": 10 * seq, "y": 0,
             "time_ms": began_ms + (0, 1000, 1000 * (TIMES + 60 - number * TIMES // count))[seq]}
            for number in range(first, min(first + 1000, count))], "found")

    if insist(game.nodes[0], "PATCH", "/v1/cluster/settings", {"players_max": 2000000}).status != 200:
        raise Failure("the cluster does not raise its players_max")
    publish_race(game)
    for seq in range(3):
        game.each(partial(send, seq), range(0, count, 1000))
    game.each(lambda number: game.call("PUT", f"race/players/{player_id(count - 1 - number)}/division",
                                       {"division": DIVISIONS[number % len(DIVISIONS)]}), range(game.extent.claims))
    game.await_epochs(2)


def timer(game: Game) -> Iterator[None]:
    yield
    run_race(game)
    leader = game.call("GET", "race/leaderboard?limit=1").value["entries"][0]
    if (leader["score"], leader["division_rank"]) != ("2", 1) or not 0 < leader["elapsed_ms"] < 70000:
        raise Failure(f"the race is led by {leader}")


def repairs(game: Game) -> Iterator[None]:
    """A range that loses players from its top list fills it again from all its players. An erasure makes it compute
    its frozen board again."""
    def correct(leader: Member) -> None:
        path = f"race/players/{leader['player']}"
        game.call("PUT", f"{path}/actions/3/void")
        game.call("PUT", f"{path}/timer", {"finish_ms": int(time.time() * 1000)})

    if "race" not in game.published:
        run_race(game)
    yield
    leaders = game.call("GET", "race/leaderboard?limit=1000").value["entries"]
    count = min(256, len(leaders) // 4)
    game.each(correct, leaders[:count])
    game.each(lambda leader: game.call("DELETE", f"race/players/{leader['player']}"), leaders[count:2 * count])
    game.await_epochs(2)
    publish_race(game, frozen_at=time.strftime("%Y-%m-%dT%H:%M:%SZ", time.gmtime()))
    game.await_epochs(2)
    game.each(lambda leader: game.call("DELETE", f"race/players/{leader['player']}"), leaders[2 * count:3 * count])
    game.await_epochs(2)


@dataclass(frozen=True)
class Case:
    run: Callable[[Game], Iterator[None]]
    title: str
    restarts: bool = False  # so elections are expected

    @property
    def name(self) -> str:
        return self.run.__name__.replace("_", "-")


CASES = (
    Case(answers, "the costliest answers, against eight of the costliest keys"),
    Case(restart, "a restart that replays them", restarts=True),
    Case(ampersands, "such answers with ampersands, after other wrong answers"),
    Case(codes, "wrong codes, against 8192 codes"),
    Case(crowded, "positions that hit 1008 treasures with 16 `requires` each"),
    Case(routes, "positions that hit 64 stations of 16 treasures each"),
    Case(attempts, "a page with 1024 open questions, and the list of 4096 wrong answers"),
    Case(organiser_file, "checking, publishing, reading, pausing and resuming 128 KiB of keys"),
    Case(largest_file, "the same with 1 MiB"),
    Case(saving, "saving and opening such a hunt with 8 MiB of pictures"),
    Case(history, "players with 4096 finds: voids, retries, lists and erasures"),
    Case(batches, "200 000 new players, 1000 per request, and 6000 prizes"),
    Case(names, "names for their board"),
    Case(lists, "their lists, awards, events and boards, 1000 rows each"),
    Case(freeze, "freezing their board, and bans meanwhile"),
    Case(bans, "banning them all"),
    Case(deletion, "running another hunt again, and deleting theirs"),
    Case(timer, "a million players who start, find and finish, with equal scores, 1000 times and divisions"),
    Case(repairs, "voids, repairs and erasures of their leaders, and a freeze"),
)
