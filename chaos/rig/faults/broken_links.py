"""Lasting broken links, which always leave each pair of nodes a third that reaches both: column L of the availability
table. Packets are dropped where they arrive, so their sender gets no error."""

import random
import re
import subprocess
import threading
from concurrent.futures import Future, ThreadPoolExecutor
from dataclasses import dataclass
from enum import Enum
from itertools import combinations

from faults.fault import Cannot
from faults.firewall import Rules
from faults.quorums import Json, LastingOutage, placement_of
from scenario import Step
from stage.cluster import Cluster
from stage.network import run
from stage.node import Node
from stage.tools import SS

# A link flaps faster than nodes give up its detour, so that the flapping counts as one fault.
FIRST_DOWN_S = 6.0
DOWN_S, UP_S = (1.0, 5.0), (0.2, 4.0)
PATH_MTU = 1400
GSO_SEGMENTS = 65535  # the kernel's default


class Mode(Enum):
    TWO_WAY = "two-way"
    ONE_WAY = "one-way"
    FLAPPING = "flapping"
    WRONG_MTU = "wrong MTU"
    DEAD_CONNECTION = "dead connection"


def bulk_port(source: Node, target: Node) -> int:
    """The source's port of its bulk connection, which has sent fewer packets than the one with the heartbeats."""
    listed = subprocess.run([*source.place.prefix, "ss", "-HOnti", "state", "established", "dst",
                             target.place.peer.removeprefix("tcp://")], capture_output=True, text=True, check=False)
    found = re.findall(rf"{re.escape(source.place.host)}:(\d+) .* data_segs_out:(\d+)", listed.stdout)
    if len(found) != 2:
        raise Cannot(f"{source.name} has {len(found)} connections to {target.name}, instead of two")
    return int(min(found, key=lambda one: int(one[1]))[0])


def limit_offload(node: Node, segments: int) -> None:
    """With segmentation offload, a filter sees packets of up to 64 KiB, which no wire carries."""
    run(*node.place.prefix, "ip", "link", "set", "out", "gso_max_segs", str(segments))


@dataclass
class Link:
    """If it is one-way, `b` gets no packet from `a`. A dead connection is one that `a` has dialled."""

    a: Node
    b: Node
    mode: Mode
    dropped: int = 0  # packets, up to the last repair

    def __post_init__(self) -> None:
        self.rules: list[Rules] = []

    def cut(self) -> None:
        port = bulk_port(self.a, self.b) if self.mode is Mode.DEAD_CONNECTION else None
        for source, target in ((self.a, self.b), (self.b, self.a))[:1 if self.mode is Mode.ONE_WAY else 2]:
            match = f"ip saddr {source.place.host}"
            if port is not None:
                match += f" tcp {'sport' if source is self.a else 'dport'} {port}"
            if self.mode is Mode.WRONG_MTU:
                match += f" meta length > {PATH_MTU}"
                limit_offload(target, 1)
            self.rules.append(Rules(target, f"link_{source.name}"))
            self.rules[-1].add("in", match)

    def repair(self) -> None:
        while self.rules:
            rules = self.rules.pop()
            self.dropped += rules.hits()
            rules.remove()
            if self.mode is Mode.WRONG_MTU:
                limit_offload(rules.node, GSO_SEGMENTS)

    def flap(self, chance: random.Random, over: threading.Event) -> None:
        down_s = FIRST_DOWN_S
        while not over.wait(down_s):
            self.repair()
            if over.wait(chance.uniform(*UP_S)):
                return
            self.cut()
            down_s = chance.uniform(*DOWN_S)


def choose_pairs(names: list[str], first: str, most: int, chance: random.Random) -> list[tuple[str, str]]:
    """Returns up to `most` pairs, each with a third node that reaches both. `first` is in the first."""
    candidates = [pair if chance.getrandbits(1) else (pair[1], pair[0]) for pair in combinations(names, 2)]
    chance.shuffle(candidates)
    candidates.insert(0, candidates.pop(next(at for at, pair in enumerate(candidates) if first in pair)))
    pairs: list[tuple[str, str]] = []
    for candidate in candidates:
        broken = [*pairs, candidate]
        middles = (set(names).difference(*(other for other in broken if {*other} & {*pair})) for pair in broken)
        if len(pairs) < most and all(middles):
            pairs = broken
    return pairs


class BrokenLink(LastingOutage):
    """One end is the system group's leader, which every publication and quota request has to reach."""

    needs = (*Rules.needs, SS)
    modes: tuple[Mode, ...] = (Mode.TWO_WAY,)

    def __init__(self, cluster: Cluster, step: Step) -> None:
        super().__init__(cluster, step)
        self.links: list[Link] = []
        self.over = threading.Event()
        self.flapping: list[Future[None]] = []

    def plan(self) -> Json:
        self.cluster.wait_recovered()
        view, nodes = self.view(), {node.name: node for node in self.cluster.members_now}
        if len(nodes) < 3:
            raise Cannot("needs three nodes")
        leader = view["system"].get("leader") or view["system"]["voters"][0]
        pairs = choose_pairs(sorted(nodes), leader, len(self.modes), self.chance)
        self.links = [Link(nodes[a], nodes[b], mode) for (a, b), mode in zip(pairs, self.modes)]
        named = [pair for pair, mode in zip(pairs, self.modes) if mode is not Mode.DEAD_CONNECTION]
        return {"fault": "L", "down": [], "serving": sorted(nodes), "ranges": [], "links": named, **placement_of(view)}

    def inject(self) -> None:
        self.nodes = [node for node in self.nodes if any(node in (link.a, link.b) for link in self.links)]
        for link in self.links:
            link.cut()
        pool = ThreadPoolExecutor(len(self.links))
        self.flapping = [pool.submit(link.flap, random.Random(self.chance.random()), self.over)
                         for link in self.links if link.mode is Mode.FLAPPING]
        pool.shutdown(wait=False)

    def repair(self) -> str:
        self.over.set()
        try:
            for thread in self.flapping:
                thread.result()
        finally:
            for link in self.links:
                link.repair()
        if not all(link.dropped for link in self.links):
            return ""
        links = ", ".join(f"{link.a.name} to {link.b.name} ({link.mode.value})" for link in self.links)
        return f"{sum(link.dropped for link in self.links)} packets dropped: {links}"


class OneWayLink(BrokenLink):
    modes = (Mode.ONE_WAY,)


class FlappingLink(BrokenLink):
    modes = (Mode.FLAPPING,)


class WrongMtu(BrokenLink):
    """Connections can be made, and carry small messages until the first large one."""

    modes = (Mode.WRONG_MTU,)


class DeadConnection(BrokenLink):
    """A firewall has forgotten one connection. The nodes replace it, and name no link."""

    modes = (Mode.DEAD_CONNECTION,)


class BrokenLinks(BrokenLink):
    """As many of these as leave each pair a third node."""

    modes = (Mode.TWO_WAY, Mode.ONE_WAY, Mode.FLAPPING, Mode.TWO_WAY)
