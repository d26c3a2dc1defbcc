"""Short team hunts, one after another, beside the main hunt. judge/rallies.py checks what is recorded of each run.

The administrator creates the hunt and issues an organiser's link. The organiser uploads pictures and creates teams,
whose phones play a route with the client of clients/python. The organiser also grants stations, hands the prize
over, erases one team, and runs the hunt again. The hunt is then deleted and created again under the same id. Each
run is tried with the credentials of the one before. One hunt is kept."""

import hashlib
import random
import time
from collections.abc import Callable
from concurrent.futures import ThreadPoolExecutor
from dataclasses import replace
from functools import partial
from threading import Event
from typing import Any

from cairn import Cairn, Device, Problem
from clock import now_us
from host import Failure, wait_until
from play import rally_desk, rally_rerun
from play.ageing import Facts, page_of
from play.rally_hunt import PATIENCE_S, PRIZE, RETRY_S, TIMEOUT_S, RallyHunt
from stage.server import Server

Json = dict[str, Any]

GRANTED = {"attic": 80}  # no phone claims it
STATIONS = {"mill": 10, "pond": 20, "gate": 40}  # with their points
PRIZE_POINTS = 1000
TEAMS = ("Foxes", "Les Éléphants", "=1+1")
PHONES = 2
QUOTA = 400
PICTURE_BYTES = (2000, 200000)
DECIDED = ("found", "already", "pending", "won", "lost", "sold_out")


def digest(content: bytes) -> str:
    return hashlib.sha256(content).hexdigest()


def definition(name: str, picture: str) -> Json:
    treasures: list[Json] = [{"id": one, "answers": [one], "points": points}
                             for one, points in (STATIONS | GRANTED).items()]
    treasures[0]["picture"] = picture
    prize = {"id": PRIZE, "answers": [PRIZE], "points": PRIZE_POINTS, "supply": 1, "voucher": True}
    return {"hunt": name, "plane": "flat", "look": {"teams": True}, "rate": {"claims": 1000, "per_ms": 1000},
            "join": {"code": "K7QXM2PLRA9T", "max": QUOTA, "closed": True},
            "route": {"order": "shuffle", "stations": list(STATIONS)},
            "treasures": [*treasures, prize]}


def attempt(treasure: str, number: int = 0) -> Json:
    """number: the phone's. Phones never send the same time, so two that pick the same seq differ in their claims."""
    return {"treasure": treasure, "answer": treasure.upper(), "time_ms": int(time.time() * 100) * 10 + number}


def phone(this: RallyHunt, team: Json, number: int, urls: list[str]) -> list[Json]:
    """Tries every treasure until the team has it, or has claimed it. Returns those results."""
    device = Device(Cairn(urls, TIMEOUT_S, team["token"]), this.id, team["player"])
    until = time.monotonic() + PATIENCE_S
    wanted, results = [*STATIONS, PRIZE], []
    while wanted:
        if time.monotonic() > until:
            raise Failure(f"a team could not finish the hunt {this.id}: it lacks {', '.join(wanted)}")
        if not device.queue["waiting"]:
            device.add(attempt(wanted[0], number))
        try:
            result = device.send_next()
        except Problem as problem:
            if problem.status != 404:
                raise Failure(f"a claim in {this.id} was rejected: {problem.status} {problem}") from problem
            urls = [*urls[1:], urls[0]]
            device, result = Device(Cairn(urls, TIMEOUT_S, team["token"]), this.id, team["player"],
                                    device.queue), None
        if result is not None and result["outcome"] in DECIDED:
            results.append({"treasure": wanted.pop(0), "outcome": result["outcome"]})
        else:
            wanted = wanted if result is None else [*wanted[1:], wanted[0]]
            time.sleep(RETRY_S)
    return results


def settled_page(this: RallyHunt, team: Json) -> Json:
    page = this.page(team)
    return {} if page["pending"] else page


def grant(this: RallyHunt, team: Json) -> Json:
    """Grants each station twice, and the prize, which must be refused."""
    finds = f"/players/{team['player']}/finds"
    receipts = {station: [this.organise("PUT", f"{finds}/{station}") for _ in range(2)] for station in GRANTED}
    prize = this.poll("PUT", f"{finds}/{PRIZE}", None, this.link, lambda answer: answer.status != 404)
    return {"grants": receipts, "prize_grant": prize.status}


def claim_status(this: RallyHunt, team: Json) -> int:
    claim = {"player": team["player"], "seq": 1, **attempt(PRIZE)}

    def status() -> int:
        answer = this.request("POST", "/claims", {"claims": [claim]}, team["token"])
        unknown = answer.status == 200 and answer.value["results"][0]["outcome"] == "unavailable"
        return 0 if unknown else answer.status

    return wait_until("a response to a claim", status, PATIENCE_S, RETRY_S)


def probe_predecessor(this: RallyHunt, before: RallyHunt, is_rerun: bool) -> dict[str, int]:
    """The status with which the credentials of the previous run are answered. The link survives a rerun."""
    if is_rerun:
        return {"a team's token of the previous run": claim_status(this, before.teams[-1])}
    message = this.request("PUT", "/message", {"text": "stale"}, before.link)
    return {"the organiser's link of a deleted hunt": message.status,
            "a team's token of a deleted hunt": claim_status(this, before.teams[-1])}


def download(this: RallyHunt, node: Server | None = None) -> str:
    """The digest of the first picture, as the node, or any node, returns it."""
    source = replace(this, nodes=lambda: [node]) if node else this
    picture = this.pictures[0]
    return str(source.poll("GET", f"/files/{picture}", None, "", lambda one: picture == str(one.value),
                           read=digest).value)


def files_of(page: Json) -> list[str]:
    return sorted(one["file"] for one in page["files"])


class Rallies:
    def __init__(self, nodes: Callable[[], list[Server]], seed: int, facts: Facts) -> None:
        """nodes: those that run. facts: gets those of the hunt that is kept."""
        self.nodes, self.facts = nodes, facts
        self.chance = random.Random(f"rallies {seed}")
        self.records: list[Json] = []
        self.over = Event()

    def run(self) -> None:
        """Until `over` is set, a hunt is kept, and another has been created again."""
        kept: tuple[RallyHunt, Json] | None = None
        while kept is None or not (self.over.is_set() and any(record["recreated"] for record in self.records)):
            this = self._create(f"rally-{len(self.records)}")
            keeps = kept is None and not this.in_doubt
            self._round(this)
            if not this.in_doubt:
                before, this = this, replace(this)
                self._round(this, before, rally_rerun.run_again(this), keeps)
            if keeps:
                kept = this, self.records[-1]
                continue
            this.administer("DELETE", "", done=(200, 404))
            if not this.in_doubt:
                before, this = this, self._create(this.id)
                self._round(this, before)
                this.administer("DELETE", "", done=(200, 404))
        kept[1]["downloads"] += [download(kept[0], node) for node in self.nodes()]

    def _create(self, name: str) -> RallyHunt:
        pictures = [b"\x89PNG\r\n\x1a\n" + self.chance.randbytes(self.chance.randint(*PICTURE_BYTES)) for _ in range(2)]
        this = RallyHunt(self.nodes, self.chance, name, pictures=[digest(content) for content in pictures])
        this.administer("PUT", "", definition(name, this.pictures[0]))
        link = this.administer("PUT", "/organiser", {"players_max": QUOTA})["token"]
        this.link = this.admin_token if this.in_doubt else link
        for content in pictures:
            this.organise("PUT", f"/files/{digest(content)}", content)
        return this

    def _round(self, this: RallyHunt, before: RallyHunt | None = None, rerun: Json | None = None,
               keeps: bool = False) -> None:
        """Plays one run and records it. The winner is erased, or else a loser if the hunt is kept."""
        record: Json = {"hunt": this.id, "recreated": bool(before and not rerun), "begun_us": now_us(),
                        "stations": STATIONS, "granted": GRANTED,
                        "prize_points": PRIZE_POINTS, "picture": this.pictures[0], "uploaded": sorted(this.pictures)}
        record["teams"] = self._play(this)
        record["probes"] = probe_predecessor(this, before, bool(rerun)) if before else {}
        winners = {team["player"] for team in record["teams"] if team["page"]["won"]}
        winner, *losers = sorted(this.teams, key=lambda team: team["player"] not in winners)
        if len(winners) == 1:
            record["desk"] = rally_desk.hand_over(this, winner, losers)
        this.teams = [*losers, winner] if keeps else [winner, *losers]
        erased = this.teams[0]
        this.organise("DELETE", f"/players/{erased['player']}")
        record["probes"]["an erased team's token"] = claim_status(this, erased)
        if "desk" in record and not keeps:
            record["desk"] |= rally_desk.void_erased(this, erased)
        if rerun:
            record["rerun"] = {**rerun, "end": rally_rerun.describe(this, rerun["before"])}
        record |= {"downloads": [download(this)], "erased_name": this.page(erased).get("name"),
                   "listed": files_of(this.read("/files", lambda page: files_of(page) == record["uploaded"]).value),
                   "ended_us": now_us()}
        self.records.append(record)
        if keeps:
            self._keep(this, record)

    def _keep(self, this: RallyHunt, record: Json) -> None:
        """Every node must still show this after the last fault."""
        for team in this.teams[1:]:
            page = this.page(team)
            self.facts.pages[page_of(this.id, team["player"])] = {
                key: page.get(key) for key in ("name", "score", "won", "how", "vouchers")}
        if "rerun" in record:
            self.facts.pages[f"{this.path}/info"] = {"instance": record["rerun"]["after"]["instance"]}

    def _play(self, this: RallyHunt) -> list[Json]:
        this.teams = [this.organise("POST", "/join", {"key": f"{number:022}", "name": name})
                      for number, name in enumerate(TEAMS)]
        urls = [node.url for node in wait_until("a running node", self.nodes)]
        with ThreadPoolExecutor(len(TEAMS) * PHONES) as pool:
            phones = [[pool.submit(phone, this, team, number, self.chance.sample(urls, len(urls)))
                       for number in range(PHONES)] for team in this.teams]
            grants = [grant(this, team) for team in this.teams]
        return [{"player": team["player"], "name": name, "first_seq": int(team["last_seq"]) + 1, **granted,
                 "results": [result for one in own for result in one.result()],
                 "page": wait_until("a team's claims to settle", partial(settled_page, this, team), PATIENCE_S,
                                    RETRY_S)}
                for team, name, own, granted in zip(this.teams, TEAMS, phones, grants)]
