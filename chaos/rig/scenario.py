"""Scenario files: what the cluster is like, and which faults come when.

    # a comment
    title Whoever leads the most ranges is killed, and started again
    seconds 30
    kill busiest from 4 every 7 for 1..3

The cluster has five nodes (`nodes 3`: three) and is aged before the first fault (`aged 0`: it is
new). `joiners 3`: so many more nodes are there, and come in by the fault `join`.
`waves 4`: in the first half of the run, as many players again arrive three times, and use the nodes that run then.
`organiser 1`: somebody bans, corrects, names and pauses meanwhile.
`editor 1`: instead, somebody publishes new versions and pauses (play/editor.py).
`routes 1`: the hunt has routes, groups, typed answers and late claims.
`questions 1`: the hunt has every kind of question, tips and skips.
`timers 1`: it has a timer, divisions and timed stations (play/timekeeper.py). It needs `organiser 1`.
`zones 1`: the nodes are in three distant zones (stage/zones.py), each a target such as `zone-a`.
`threads 3`: each node has so many HTTP worker threads.
`teams 1`: short team hunts are created, played and deleted meanwhile (play/rally.py).
`contests 1`: so are short hunts whose supplies and closing times change (play/contest.py).
`photos 1`: a photo hunt is played meanwhile (play/safari.py). `deletions 1`: the run then waits for its deletions.
`after NAME`: the scenario NAME of the same folder is played first, as a prelude on the same cluster.

A fault is its kind, whom it hits (any, busiest, all, two, others, n2), and then, in seconds: `from`
its first time, `every` so many again until `until` (or near the end), each `for` so long. `a..b` is
drawn from the seed, and so is the kind of `random`. Consecutive seeds take the kinds of `kill|stop` in turn.
A line that ends with `required` makes a run without its fault inconclusive. Which fault is due when follows from
the seed alone; what the cluster makes of that does not."""

import random
from dataclasses import dataclass, field
from pathlib import Path

from host import Failure
from stage.zones import ZONES

NODES_MAX = 12
SETTINGS = {"nodes": (1, NODES_MAX), "seconds": (8, 3600), "players": (1, 10000), "rate": (10, 5000),
            "joiners": (0, NODES_MAX - 1), "waves": (1, 8), "organiser": (0, 1), "reactions": (0, 90),
            "epoch_ms": (400, 60000), "ranges": (1, 64),
            "aged": (0, 1), "zones": (0, 1), "threads": (0, 64), "routes": (0, 1), "teams": (0, 1),
            "editor": (0, 1), "questions": (0, 1), "contests": (0, 1), "photos": (0, 1), "deletions": (0, 1),
            "timers": (0, 1)}
WHOM = ("any", "busiest", "all", "two", "others", *(f"zone-{zone}" for zone in ZONES))
RANDOM = "random"
REQUIRED = "required"
PRELUDE_SEEDS = 1 << 40  # so that it has other random faults than the main scenario
QUIET_S = 3  # before the end: what is broken then is healed while they still play


@dataclass(frozen=True)
class Step:
    """One fault at one time."""

    at_s: float
    for_s: float
    kind: str
    whom: str
    seed: int
    drawn: bool = False  # its kind was `random`
    line: int = 0  # its number in the scenario


@dataclass
class Line:
    number: int
    kind: str  # as written: one kind, or alternatives
    whom: str
    times: dict[str, tuple[float, float]]
    required: bool

    @property
    def kinds(self) -> list[str]:
        return self.kind.split("|")

    def kind_for(self, seed: int) -> str:
        return self.kinds[seed % len(self.kinds)]


@dataclass
class Scenario:
    name: str
    title: str = ""
    settings: dict[str, int] = field(default_factory=lambda: {
        "nodes": 5, "joiners": 0, "seconds": 30, "players": 150, "rate": 200, "reactions": 15, "epoch_ms": 1000,
        "ranges": 16, "organiser": 0, "aged": 1, "zones": 0, "threads": 0, "routes": 0, "teams": 0,
        "editor": 0, "questions": 0, "contests": 0, "photos": 0, "deletions": 0, "timers": 0, "waves": 1})
    lines: list[Line] = field(default_factory=list)
    after: str = ""
    prelude: "Scenario | None" = None

    def set(self, name: str, value: str) -> None:
        low, high = SETTINGS[name]
        if not value.isdigit() or not low <= int(value) <= high:
            raise ValueError(f"{name} takes a number from {low} to {high}")
        self.settings[name] = int(value)

    def plan(self, seed: int, mix: list[str]) -> list[Step]:
        """The faults in the order of their times; mix: the kinds that `random` may be."""
        chance = random.Random(f"faults {seed}")
        end = float(self.settings["seconds"] - QUIET_S)
        steps = []
        for line in self.lines:
            at = chance.uniform(*line.times["from"])
            shortest = line.times.get("for", (1, 1))[0]
            until = min(end - shortest, chance.uniform(*line.times.get("until", (end, end))))
            while at <= until:
                for_s = chance.uniform(*line.times.get("for", (1, 1)))
                kind = chance.choice(mix) if line.kind == RANDOM else line.kind_for(seed)
                steps.append(Step(round(at, 2), round(min(for_s, end - at), 2), kind, line.whom,
                                  chance.randrange(1 << 30), line.kind == RANDOM, line.number))
                if "every" not in line.times:
                    break
                at += chance.uniform(*line.times["every"])
        return sorted(steps, key=lambda step: step.at_s)

    def omitted(self, steps: list[Step]) -> list[dict[str, str]]:
        """The lines that have no step in this plan."""
        planned = {step.line for step in steps}
        reason = f"a run of {self.settings['seconds']} s is too short; raise --seconds"
        return [{"kind": line.kind, "line": f"{line.kind} {line.whom}", "reason": reason}
                for line in self.lines if line.number not in planned]

    def required(self, seed: int) -> list[str]:
        """The kinds of fault without which a run is inconclusive."""
        return [line.kind_for(seed) for line in self.lines if line.required]

    def plans(self, seed: int, mix: list[str]) -> tuple[list[Step], list[Step]]:
        """The faults of the prelude, which only an aged cluster plays, and its own."""
        first = self.prelude.plan(PRELUDE_SEEDS + seed, mix) if self.prelude and self.settings["aged"] else []
        return first, self.plan(seed, mix)


def read_times(words: list[str]) -> dict[str, tuple[float, float]]:
    times = {}
    if len(words) % 2:
        raise ValueError("a time is missing")
    for name, value in zip(words[::2], words[1::2]):
        low, _, high = value.partition("..")
        if name not in ("from", "until", "every", "for") or name in times:
            raise ValueError(f"'{name}' is repeated, or is not one of from, until, every, for")
        try:
            times[name] = (float(low), float(high or low))
        except ValueError:
            raise ValueError(f"'{name} {value}' is not a time: expected a value such as 3, 0.5 or 2..4") from None
        if not 0 <= times[name][0] <= times[name][1] or (name == "every" and times[name][0] < 0.5):
            raise ValueError(f"'{name} {value}' is out of bounds")
    if "from" not in times:
        raise ValueError("'from' is missing")
    return times


def take_line(scenario: Scenario, number: int, words: list[str], kinds: list[str]) -> None:
    if words[0] == "title":
        scenario.title = " ".join(words[1:])
    elif words[0] == "after":
        if len(words) != 2 or "/" in words[1]:
            raise ValueError("after takes the name of a scenario in the same folder")
        scenario.after = words[1]
    elif words[0] in SETTINGS:
        scenario.set(words[0], " ".join(words[1:]))
    elif words[0] == RANDOM or set(words[0].split("|")) <= set(kinds):
        nodes = [f"n{at + 1}" for at in range(NODES_MAX)]
        if len(words) < 2 or words[1] not in (*WHOM, *nodes):
            raise ValueError(f"{words[0]} needs a target: one of {', '.join(WHOM)}, n1, n2 ...")
        required = words[-1] == REQUIRED
        if required and words[0] == RANDOM:
            raise ValueError("a random fault cannot be required; name its kind")
        scenario.lines.append(Line(number, words[0], words[1], read_times(words[2:-1 if required else None]), required))
    else:
        raise ValueError(f"'{words[0]}' is neither a setting ({', '.join(SETTINGS)}) nor a fault "
                         f"({', '.join(kinds)}, {RANDOM})")


def read(path: Path, kinds: list[str], is_prelude: bool = False) -> Scenario:
    """kinds: the faults that there are."""
    scenario = Scenario(path.name)
    try:
        text = path.read_text(encoding="utf-8-sig")
    except OSError as fault:
        raise Failure(f"cannot read the scenario {path}: {fault.strerror}") from fault
    except UnicodeDecodeError as fault:
        raise Failure(f"{path} is not UTF-8 text") from fault
    for number, line in enumerate(text.splitlines(), 1):
        words = line.partition("#")[0].split()
        if not words:
            continue
        try:
            take_line(scenario, number, words, kinds)
        except ValueError as fault:
            raise Failure(f"{path}:{number}: {fault}") from fault
    nodes = scenario.settings["nodes"] + scenario.settings["joiners"]
    if nodes > NODES_MAX:
        raise Failure(f"{path}: there are at most {NODES_MAX} nodes, joiners included")
    if scenario.settings["editor"] and (scenario.settings["organiser"] or scenario.settings["routes"]):
        raise Failure(f"{path}: 'editor 1' cannot be combined with 'organiser 1' or 'routes 1'")
    if scenario.settings["timers"] and (scenario.settings["routes"] or not scenario.settings["organiser"]):
        raise Failure(f"{path}: 'timers 1' needs 'organiser 1', and cannot be combined with 'routes 1'")
    for one in scenario.lines:
        if one.whom[1:].isdigit() and int(one.whom[1:]) > nodes:
            raise Failure(f"{path}:{one.number}: there is no node {one.whom}")
        if any(kind.endswith("-store") for kind in one.kinds) and not scenario.settings["photos"]:
            raise Failure(f"{path}:{one.number}: {one.kind} needs the setting 'photos 1'")
        if "region-down" in one.kinds and scenario.settings["photos"]:
            raise Failure(f"{path}:{one.number}: region-down cannot be combined with 'photos 1'")
        if one.whom.startswith("zone-") and not scenario.settings["zones"]:
            raise Failure(f"{path}:{one.number}: the target {one.whom} needs the setting 'zones 1'")
    if scenario.after and is_prelude:
        raise Failure(f"{path}: a prelude cannot have a prelude of its own")
    if scenario.after:
        scenario.prelude = read(path.with_name(scenario.after), kinds, is_prelude=True)
        if scenario.prelude.settings["nodes"] != scenario.settings["nodes"]:
            raise Failure(f"{path}: its prelude {scenario.after} has another number of nodes")
    return scenario
