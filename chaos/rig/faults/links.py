"""Links that break. Clients reach all nodes all the time, unless the fault says otherwise: a leader
that is cut off from its peers must not be believed by its players."""

import socket
import subprocess
import time
from functools import cached_property

from faults.delay_queue import OUTGOING, DelayQueue
from faults.fault import Cannot, Fault, await_start
from faults.firewall import Rules
from stage.cluster import QUICK_S
from stage.facilities import NAMESPACES
from stage.network import CLIENTS
from stage.node import Node
from stage.tools import SS, TC

FELT_S = 3.0
LOOK_S = 0.05


class Firewalled(Fault):
    """Rules at each node that is hit, against its peers."""

    needs = Rules.needs

    def __init__(self, *given: object) -> None:
        super().__init__(*given)  # type: ignore[arg-type]
        self.rules: list[Rules] = []

    def begin(self) -> None:
        for node in self.nodes:
            rules = Rules(node, f"chaos{self.step.seed}")
            self.rules.append(rules)
            peers = ", ".join(other.place.host for other in self.cluster.nodes
                              if other is not node and self.parts(other))
            self.forbid(rules, f"{{ {peers} }}")

    def parts(self, _: Node) -> bool:
        """Is this one of the peers that cannot be reached?"""
        return True

    def forbid(self, rules: Rules, peers: str) -> None:
        raise NotImplementedError

    def hits(self) -> int:
        return sum(rules.hits() for rules in self.rules)

    def end(self) -> None:
        """Not before somebody has felt it: on a busy machine hardly anything may be sent for a while."""
        until = time.monotonic() + FELT_S
        while self.rules and not self.hits() and time.monotonic() < until:
            time.sleep(LOOK_S)
        hits = self.hits()
        for rules in self.rules:
            rules.remove()
        if hits:
            self.effect = f"{hits} packets {self.taken}"

    taken = "dropped"


class Partition(Firewalled):
    """Nothing comes or goes between them and all others."""

    def parts(self, other: Node) -> bool:
        return other not in self.nodes

    def forbid(self, rules: Rules, peers: str) -> None:
        rules.add("in", f"ip saddr {peers}")
        rules.add("out", f"ip daddr {peers}")


class Deaf(Firewalled):
    """It is heard, and hears nothing."""

    def forbid(self, rules: Rules, peers: str) -> None:
        rules.add("in", f"ip saddr {peers}")


class Mute(Firewalled):
    """It hears, and is not heard."""

    def forbid(self, rules: Rules, peers: str) -> None:
        rules.add("out", f"ip daddr {peers}")


class HalfPartition(Firewalled):
    """Only one of its peers is out of reach: the third node sees both."""

    def parts(self, other: Node) -> bool:
        others = [node for node in self.cluster.nodes if node not in self.nodes]
        return bool(others) and other is others[self.step.seed % len(others)]

    def forbid(self, rules: Rules, peers: str) -> None:
        rules.add("in", f"ip saddr {peers}")
        rules.add("out", f"ip daddr {peers}")


class CutOffSystem(Partition):
    """Only the system group's replicas are out of direct reach. Without detours, the node would still get every
    range's summaries, but no new version."""

    @cached_property
    def voters(self) -> list[set[str]]:
        """Of the system group, and then of each range."""
        views = (node.page("/v1/cluster", QUICK_S) for node in self.cluster.members_now
                 if node.runs and node.name not in self.cluster.troubled)
        return next(([set(group["voters"]) for group in (view["system"], *view["ranges"])] for view in views if view), [])

    def _groups_lost_to(self, node: Node) -> int:
        system, *ranges = self.voters
        return len(self.voters) * (node.name in system) + sum(one <= system | {node.name} for one in ranges)

    def _is_candidate(self, node: Node) -> bool:
        """`any` means a node outside the system group, if there is one, that still reaches the most ranges."""
        return super()._is_candidate(node) and bool(self.voters and self.voters[0] - {node.name}) and (
            self.step.whom != "any"
            or self._groups_lost_to(node) == min(map(self._groups_lost_to, self.cluster.members_now)))

    def parts(self, other: Node) -> bool:
        return other.name in self.voters[0]


class Loss(Firewalled):
    """A fifth of all packets."""

    def forbid(self, rules: Rules, peers: str) -> None:
        rules.add("in", f"ip saddr {peers} numgen random mod 100 < 20")


class Refuse(Firewalled):
    """Connections between nodes are refused and reset, as by a firewall that says so."""

    taken = "answered with a reset"

    def forbid(self, rules: Rules, peers: str) -> None:
        rules.add("in", f"ip saddr {peers} meta l4proto tcp", "reject with tcp reset")


class Unreachable(Firewalled):
    """Players do not reach it; its peers do."""

    def forbid(self, rules: Rules, peers: str) -> None:
        rules.add("in", f"ip saddr {CLIENTS}")


class HalfOpen(Fault):
    """Players whose phones vanish: the node is never told that their connections are over."""

    needs = (*Rules.needs, SS)
    COUNT = 100

    def __init__(self, *given: object) -> None:
        super().__init__(*given)  # type: ignore[arg-type]
        self.rules: list[Rules] = []

    def begin(self) -> None:
        for node in self.nodes:
            await_start(node)
            try:
                links = [socket.create_connection((node.place.host, 7800), 1.0)
                         for _ in range(self.COUNT)]
            except OSError as refused:
                raise Cannot(f"{node.name} does not accept connections: {refused}") from refused
            ports = ", ".join(str(link.getsockname()[1]) for link in links)
            rules = Rules(node, f"chaos{self.step.seed}")
            self.rules.append(rules)
            rules.add("in", f"tcp sport {{ {ports} }}")
            rules.add("out", f"tcp dport {{ {ports} }}")
            for link in links:
                link.close()

    def end(self) -> None:
        """Those that the node still has."""
        kept = 0
        for node in self.nodes:
            if node.place.prefix:
                done = subprocess.run([*node.place.prefix, "ss", "-Htn", "state", "established",
                                       "sport", "=", ":7800"], capture_output=True, text=True,
                                      check=False)
                kept += len(done.stdout.splitlines())
        for rules in self.rules:
            rules.remove()
        if kept >= self.COUNT * len(self.nodes):
            self.effect = f"{self.COUNT * len(self.nodes)} half-open connections"


class SlowLink(Fault):
    """What the node sends passes a link of half a megabit a second."""

    needs = (NAMESPACES, TC)
    RATE = ("tbf", "rate", "512kbit", "burst", "5kb", "latency", "400ms")

    def _tc(self, node: Node, *words: str) -> str:
        if not node.place.prefix:
            raise Cannot("needs root, for network namespaces")
        done = subprocess.run([*node.place.prefix, "tc", *words], capture_output=True, text=True,
                              check=False)
        if done.returncode != 0:
            raise Cannot(f"tc: {done.stderr.strip()}")
        return done.stdout

    def begin(self) -> None:
        for node in self.nodes:
            self._tc(node, "qdisc", "add", "dev", "out", "root", *self.RATE)

    def end(self) -> None:
        """`overlimits` counts the packets that had to wait."""
        waited = 0
        for node in self.nodes:
            told = self._tc(node, "-s", "qdisc", "show", "dev", "out").replace(",", " ").split()
            waited += int(told[told.index("overlimits") + 1]) if "overlimits" in told else 0
            self._tc(node, "qdisc", "del", "dev", "out", "root")
        if waited:
            self.effect = f"packets were throttled {waited} times"


class Delay(Fault):
    """What the node sends to its peers arrives 30 ms later."""

    needs = DelayQueue.needs
    QUEUE = 7
    how = ("30", "0", "ordered")  # as delayer.py takes it: ms, further ms at most, the order
    words = "{held} packets delayed by 30 ms"

    def __init__(self, *given: object) -> None:
        super().__init__(*given)  # type: ignore[arg-type]
        self.queues: list[DelayQueue] = []

    def begin(self) -> None:
        for node in self.nodes:
            peers = [other for other in self.cluster.nodes if other is not node]
            self.queues.append(DelayQueue(node, peers, self.QUEUE, OUTGOING))
            self.queues[-1].start(self.how)

    def end(self) -> None:
        counts = [queue.stop() for queue in self.queues]
        held, overtook = sum(one[0] for one in counts), sum(one[1] for one in counts)
        if self.was_felt(held, overtook):
            self.effect = self.words.format(held=held, overtook=overtook)

    @staticmethod
    def was_felt(held: int, overtook: int) -> bool:
        return held > 0 and not overtook


class Jitter(Delay):
    """It arrives in its order, some packets at once and some after 60 ms."""

    how = ("0", "60", "ordered")
    words = "{held} packets delayed by up to 60 ms"


class Reorder(Delay):
    """Packets overtake each other."""

    how = ("5", "40", "mixed")
    words = "{overtook} of {held} packets reordered"

    @staticmethod
    def was_felt(held: int, overtook: int) -> bool:
        return 0 < overtook < held


class Reset(Fault):
    """All connections between this node and its peers are cut, and may be made again at once."""

    needs = (NAMESPACES, SS)
    LINKED_S = 2.0

    def _cut(self, node: Node) -> int:
        """With one call of ss, which can take a tenth of a second."""
        peers = " or ".join(f"dst {other.place.host}" for other in self.cluster.nodes if other is not node)
        done = subprocess.run([*node.place.prefix, "ss", "-KHtn", "state", "established", f"( {peers} )"],
                              capture_output=True, text=True, check=False)
        return len(done.stdout.splitlines())

    def begin(self) -> None:
        """Others may have just gone, or be about to come back."""
        if not all(node.place.prefix for node in self.nodes):
            raise Cannot("needs root, for network namespaces")
        until = time.monotonic() + self.LINKED_S
        cut = 0
        while not cut and time.monotonic() < until:
            cut = sum(self._cut(node) for node in self.nodes)
        if not cut:
            raise Cannot("the node has no connections")
        self.effect = f"{cut} connections reset"

    def end(self) -> None:
        """There is nothing to undo."""
