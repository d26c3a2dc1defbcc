"""One run, and what is left of it in a folder, with a cluster of its own. target/run.py uses somebody's."""

import json
import shutil
from contextlib import ExitStack
from dataclasses import dataclass, replace
from functools import partial
from pathlib import Path
from typing import Any

import installation
import output
from clock import moved_ms, now_us
from crowd.player import open_hunt
from faults import KINDS, MIX, greedy
from faults.distances import Distances
from faults.injector import Injector
from host import Failure
from live.view import LiveView
from play import safari
from play.ageing import Ageing, Facts, differences
from play.game import NOISE, Game, Rules
from play.hunt import make_plain
from play.hunt_file import HuntFile
from redis_cluster.cluster import DOORS, Doors, RedisCluster
from scenario import Scenario, Step
from stage.cluster import Cluster
from stage.disk import thaw_leftovers
from stage.node import Node
from stage.programs import EARLIER_NAME, Programs
from stage.server import Server
from stage.store import Store

HUNT = "chaos"
CAIRN = "Cairn"
PRELUDE = "prelude"  # the subfolder for its record
PLAIN = 200  # treasures where Redis judges
ALIKE = {"deaf", "half-partition", "kill", "loss", "mute", "partition", "pause", "reset", "stop"}


@dataclass(frozen=True)
class Options:
    programs: Programs
    folder: Path
    seed: int
    quiet: bool
    again: str  # the arguments of `cairn-chaos run` that repeat it
    archive: bool = False  # and a backup at the end: enough to replay it
    live: LiveView = LiveView()
    hunt_file: HuntFile | None = None


class Run:
    def __init__(self, scenario: Scenario, options: Options) -> None:
        self.scenario, self.options = scenario, options
        self.facts = Facts({}, {})  # of the ageing
        self.layout: dict[str, Any] = {}  # for judge/zones.py

    def say(self, text: str) -> None:
        if not self.options.quiet:
            print(text, flush=True)

    def _game(self, servers: list[Server], hunt: str, settings: dict[str, int]) -> Game:
        return Game(servers, self._rules(hunt, settings), self.facts)

    def _rules(self, hunt: str, settings: dict[str, int]) -> Rules:
        return Rules(hunt, self.options.seed, settings, self.options.programs.load, self.options.folder, self.say,
                     self.options.hunt_file)

    def _begin(self, where: str) -> None:
        folder = self.options.folder
        output.create(folder)
        self.say(f"{self.scenario.name}, seed {self.options.seed}: {where}; "
                 f"output in {folder}")

    def _leave(self, game: Game, more: dict[str, Any]) -> None:
        """What the judge reads."""
        folder = self.options.folder
        with open(folder / "history.jsonl", "w", encoding="utf-8") as file:
            for line in game.history:
                file.write(json.dumps(line, ensure_ascii=False) + "\n")
        (folder / "run.json").write_text(json.dumps({
            "scenario": self.scenario.name, "title": self.scenario.title, "seed": self.options.seed,
            "command": installation.run_command(self.options.again),
            "again": self.options.again, **game.rules.settings, "hunt": game.hunt, "begun_us": game.begun_us,
            "healed_us": game.healed_us, "ended_us": now_us(), "late": game.late,
            "stuck": game.stuck, "orders_unknown": game.orders_unknown, "rallies": game.rallies,
            **({"hunt_file": game.rehearsal.record()} if game.rehearsal else {}),
            "clock_moved_ms": moved_ms(), **self.layout, **more},
            indent=1, ensure_ascii=False) + "\n", encoding="utf-8")

    def _parse_hunt_file(self, node: Node, prelude: Scenario | None) -> None:
        """Its errors need not wait for the ageing, unless a prelude upgrades the nodes first."""
        programs = self.options.programs
        is_earlier = node.program != programs.node
        if self.options.hunt_file is None or (is_earlier and prelude):
            return
        try:
            self.options.hunt_file.parse(node, HUNT, self.say)
        except Failure as failure:
            if not is_earlier:
                raise
            raise Failure(f"{failure}\nThe scenario {self.scenario.name} begins with release {EARLIER_NAME}. "
                          "If the file uses newer features, choose a scenario without an upgrade.") from failure

    def _age(self, cluster: Cluster) -> None:
        self.say("ageing the cluster")
        nodes = cluster.members_now
        ageing = Ageing(nodes[0], self.facts)
        ageing.first_hunts()
        if len(nodes) >= 3:
            cluster.wait_even()
            cluster.replace_disk(nodes[1])
            nodes[1].wait_ready()
            cluster.wait_whole()
            cluster.wait_even()
        ageing.later_hunts()

    def _break(self, cluster: Cluster, game: Game, steps: list[Step],
               photos: safari.Safari | None = None) -> dict[str, Any]:
        """While they play. Returns what the judge needs to know of it."""
        injector = Injector(cluster, steps, game.rules.settings["seconds"], self.say)
        self.options.live.hunt = game.rules.hunt
        game.play(injector.run, injector.mend)
        ended_us = now_us()
        if photos and not game.stuck:
            self.say("reading the photos back" + photos.waits * ", and waiting some minutes for deletions")
            game.attempt(partial(photos.finish, game.healed_us))
        injector.look_for_fallen()
        lost = [] if game.stuck else [
            sentence for node in cluster.members_now for sentence in differences(node, self.facts)]
        return {"faults": [fault.told() for fault in injector.faults], "fallen": injector.fallen, "aged_lost": lost,
                "dropped": injector.dropped, "omitted": self.scenario.omitted(steps),
                "required": self.scenario.required(self.options.seed), "ended_us": ended_us,
                **({"safari": photos.recorded()} if photos else {})}

    def _prepare_photos(self, cluster: Cluster, store: Store) -> safari.Safari:
        """Publishes their hunt."""
        published = self._game(list(cluster.nodes), HUNT, self.scenario.settings).publish(safari.HUNT)
        return safari.Safari(lambda: [node for node in cluster.nodes if node.runs], store, published,
                             self.options.seed, bool(self.scenario.settings["deletions"]))

    def _end(self, cluster: Cluster, game: Game, broken: dict[str, Any], system: str) -> None:
        """Stops the cluster and records the run."""
        backup = self.options.folder / "backup.cairn"
        if self.options.archive:
            game.attempt(partial(cluster.back_up, backup))
        exits: dict[str, int] = {}
        game.attempt(partial(cluster.stop, exits))
        replayed: dict[str, Any] = {}
        if backup.exists():
            game.attempt(lambda: replayed.update(cluster.replay(backup, self.options.folder / "archive")))
        self._leave(game, {**broken, "system": system, "exits": exits, "replayed": replayed})

    def _prepare(self, cluster: Cluster, settings: dict[str, int]) -> Game:
        """Publishes the hunts."""
        cluster.wait_spread()
        game = self._game(list(cluster.nodes), HUNT, settings)
        if "limits.readers" in cluster.nodes[0].settings:
            game.publish(open_hunt(greedy.HUNT, greedy.CODE))
        game.put_hunt(NOISE, 1)
        game.put_hunt(HUNT, settings["seconds"])
        return game

    def _play_prelude(self, cluster: Cluster, prelude: Scenario, steps: list[Step]) -> None:
        """Its hunt is deleted afterwards, so the main scenario's players play a re-created one."""
        run = Run(prelude, replace(self.options, folder=self.options.folder / PRELUDE, hunt_file=None))
        run.facts = self.facts
        run._begin("the prelude")
        game = run._prepare(cluster, {**prelude.settings, **cluster.settings})
        broken = run._break(cluster, game, steps)
        run._leave(game, {**broken, "system": CAIRN, "exits": {}, "is_prelude": True})
        if game.stuck:
            raise Failure(f"the prelude failed: {game.stuck[0]}; its record is in {run.options.folder}")
        game.delete_hunt()
        self.say("the prelude has ended")

    def run(self) -> None:
        """Starts a cluster, and breaks it."""
        settings, folder = self.scenario.settings, self.options.folder
        prelude = self.scenario.prelude if settings["aged"] else None
        first_steps, steps = self.scenario.plans(self.options.seed, MIX)
        kinds = [KINDS[step.kind] for step in steps + first_steps]
        players = max(settings["players"], prelude.settings["players"] if prelude else 0)
        limits = greedy.limits(players) if greedy.Greedy in kinds else {}
        limits["http.threads"] = settings["threads"]
        weed = self.options.programs.weed if any(kind.needs_store for kind in kinds) else None
        store = Store(folder / "store", weed) if settings["photos"] or self.options.hunt_file else None
        thaw_leftovers()
        self._begin(f"{settings['nodes']} nodes")
        with Cluster(folder, self.options.programs, settings["nodes"],
                     {key: settings[key] for key in ("ranges", "epoch_ms")},
                     own_disks=any(kind.needs_disk for kind in kinds),
                     upgrades=any(kind.needs_earlier for kind in kinds),
                     joiners=settings["joiners"], limits=limits, zoned=bool(settings["zones"]), store=store,
                     archives=folder / "archive" if self.options.archive else None) as cluster, ExitStack() as undo:
            undo.enter_context(self.options.live.serving(cluster, folder))
            self._parse_hunt_file(cluster.nodes[0], prelude)
            if settings["aged"]:
                self._age(cluster)
            self.options.live.wait("start the hunt and its faults")
            if settings["zones"]:
                distances = Distances(cluster.nodes)
                undo.callback(distances.stop)
                distances.start()
                self.layout = {"layout": {"preferred": cluster.preferred, "skipped": distances.skipped}}
            if prelude is not None:
                self._play_prelude(cluster, prelude, first_steps)
            photos = self._prepare_photos(cluster, store) if store and settings["photos"] else None
            game = self._prepare(cluster, settings)
            if photos:
                undo.callback(photos.close)
                photos.start()
            broken = self._break(cluster, game, steps, photos)
            self.options.live.wait("stop the nodes and see the verdict")
            self._end(cluster, game, broken, CAIRN)
        for node in cluster.nodes:
            shutil.rmtree(node.data, ignore_errors=True)

    def run_redis(self) -> None:
        """The same with a Redis Cluster: three primaries with a replica each."""
        steps = self.scenario.plan(self.options.seed, MIX)
        if self.scenario.settings["zones"]:
            raise Failure("a scenario with zones cannot be run against Redis")
        strange = {step.kind for step in steps} - ALIKE
        if strange:
            raise Failure(f"only {', '.join(sorted(ALIKE))} can be injected into Redis, not "
                          f"{', '.join(sorted(strange))}")
        settings = {**self.scenario.settings, "nodes": 2 * DOORS, "reactions": 0, "organiser": 0, "aged": 0,
                    "teams": 0, "editor": 0, "questions": 0, "contests": 0, "timers": 0}
        self._begin(f"a Redis Cluster of {settings['nodes']} nodes")
        programs = replace(self.options.programs, node=Path("redis-server"))
        with RedisCluster(self.options.folder, programs, settings["nodes"], settings) as cluster, Doors(
                cluster, settings["ranges"], settings["epoch_ms"]) as doors:
            game = self._game(doors.servers, HUNT, settings)
            game.hunt = doors.put(make_plain(HUNT, PLAIN))
            self._end(cluster, game, self._break(cluster, game, steps), "Redis Cluster")
