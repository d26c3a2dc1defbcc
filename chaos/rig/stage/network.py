"""Where the nodes live: as root each has a network namespace of its own, on a bridge to which the rig
and the players are connected. Else all are on loopback, and only processes can be hurt.

The rig itself runs in namespaces (network, mounts, processes) that end with it, however it ends: so
its nodes, links, firewall rules and mounts never outlive it, and the kernel undoes them."""

import os
import signal
import subprocess
import sys
from dataclasses import dataclass
from functools import cache
from pathlib import Path

from host import Failure
from stage.tools import FOR_NAMESPACES

INSIDE = "CAIRN_CHAOS_INSIDE"
BEGIN = ("unshare", "--net", "--mount", "--propagation", "private", "--pid", "--fork",
         "--kill-child", "--mount-proc", "--")
SUBNET = "10.78.0"
CLIENTS = f"{SUBNET}.254"  # the rig and the players
GREEDY, HONEST, WATCHER = 253, 252, 251  # the last bytes of three more clients' addresses
STORE = 250  # and of the photo store's
NAMES = Path("/run/netns")


def run(*command: str) -> None:
    done = subprocess.run(command, capture_output=True, text=True, check=False)
    if done.returncode != 0:
        raise Failure(f"{' '.join(command)}: {done.stderr.strip() or done.returncode}")


@cache
def may_separate() -> bool:
    """Whether the rig can give each node a network namespace."""
    return os.geteuid() == 0 and all(tool.find() for tool in FOR_NAMESPACES) and subprocess.run(
        [*BEGIN, "ip", "link"], capture_output=True, check=False).returncode == 0


def enter(arguments: list[str]) -> None:
    """Begins the program again inside of its namespaces, where that may be done."""
    # Like Ctrl-C. The first process of a namespace would ignore it, and elsewhere it would leave the nodes running.
    signal.signal(signal.SIGTERM, signal.default_int_handler)
    if INSIDE in os.environ:
        return
    allowed = may_separate()
    os.environ[INSIDE] = "namespaces" if allowed else "loopback"
    if allowed:
        sys.stdout.flush()
        os.execvp(BEGIN[0], [*BEGIN, sys.executable, "-B", *arguments])


@dataclass(frozen=True)
class Place:
    """Where a node is."""

    host: str
    prefix: tuple[str, ...]  # of a command that runs there
    shift: int = 0  # of the ports

    @property
    def http(self) -> str:
        return f"{self.host}:{7800 + self.shift}"

    @property
    def peer(self) -> str:
        return f"tcp://{self.host}:{7900 + self.shift}"


class Network:
    def __init__(self, nodes: int) -> None:
        self.separate = os.environ.get(INSIDE) == "namespaces"
        if self.separate:
            part = SUBNET
            self.places = self._lay_cables(nodes)
        else:
            # An address of our own, so that several rigs may run.
            part = f"127.{os.getpid() // 250 % 250 + 1}.{os.getpid() % 250 + 1}"
            self.places = [Place(f"{part}.{number}", ()) for number in range(1, nodes + 1)]
        self.greedy, self.honest = f"{part}.{GREEDY}", f"{part}.{HONEST}"
        self.watcher = f"{part}.{WATCHER}"  # for --watch: neither the players' limits nor their faults apply to it
        self.store = f"{part}.{STORE}"

    @staticmethod
    def _lay_cables(nodes: int) -> list[Place]:
        NAMES.mkdir(parents=True, exist_ok=True)
        run("mount", "-t", "tmpfs", "none", str(NAMES))  # only we see these names
        run("ip", "link", "set", "lo", "up")
        run("ip", "link", "add", "bridge", "type", "bridge")
        # The first is the default source.
        for address in (CLIENTS, *(f"{SUBNET}.{last}" for last in (GREEDY, HONEST, WATCHER, STORE))):
            run("ip", "addr", "add", f"{address}/24", "dev", "bridge")
        run("ip", "link", "set", "bridge", "up")
        places = []
        for number in range(1, nodes + 1):
            name, host = f"n{number}", f"{SUBNET}.{number}"
            run("ip", "netns", "add", name)
            run("ip", "link", "add", name, "type", "veth", "peer", "name", "out", "netns", name)
            run("ip", "link", "set", name, "master", "bridge", "up")
            run("ip", "-n", name, "addr", "add", f"{host}/24", "dev", "out")
            run("ip", "-n", name, "link", "set", "lo", "up")
            run("ip", "-n", name, "link", "set", "out", "up")
            places.append(Place(host, ("nsenter", f"--net={NAMES / name}", "--")))
        return places
