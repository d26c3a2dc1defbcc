"""Too little of something: processor, descriptors; or too much of others' requests."""

import contextlib
import os
import random
import signal
import socket
import subprocess
import threading

from faults.fault import Cannot, Fault, await_start, exit_after_shortage
from host import Failure, cgroups
from host.quota import Quota
from stage.facilities import CGROUPS
from stage.node import Node
from stage.tools import PRLIMIT

DYING_S = 30.0


class Limited(Fault):
    """A control group for each node, with a low limit."""

    needs = (CGROUPS,)
    controller = ""
    limits: dict[int, dict[str, str]] = {}  # the files to write, by cgroup version

    def __init__(self, *given: object) -> None:
        super().__init__(*given)  # type: ignore[arg-type]
        self.groups: list[tuple[Node, cgroups.Cgroup]] = []
        self.resources = contextlib.ExitStack()

    def begin(self) -> None:
        for node in self.nodes:
            assert node.process is not None
            try:
                group = self.resources.enter_context(cgroups.Cgroup(self.controller))
                self.groups.append((node, group))
                cgroups.write(group.path, {**self.limits[group.version], "cgroup.procs": str(node.process.pid)})
            except (Failure, OSError) as refused:
                raise Cannot(f"control groups: {refused}") from refused

    def hits(self, group: cgroups.Cgroup) -> int:
        """How often the limit was felt."""
        raise NotImplementedError

    def await_victim(self, node: Node, group: cgroups.Cgroup) -> None:
        """If the limit has killed the node, which takes a while to exit on a busy machine."""

    def end(self) -> None:
        hits = 0
        with self.resources:
            while self.groups:
                node, group = self.groups.pop()
                if node.process is not None and node.is_running():
                    with contextlib.suppress(ProcessLookupError):  # it has just been killed
                        cgroups.write(group.origin, {"cgroup.procs": str(node.process.pid)})
                hits += self.hits(group)
                self.await_victim(node, group)
        if hits:
            self.effect = f"the node hit the limit {hits} times"


class Starved(Limited):
    """A fiftieth of a core is all it gets."""

    controller = "cpu"
    limits = {version: Quota(2000, 100000).files(version) for version in (1, 2)}

    def hits(self, group: cgroups.Cgroup) -> int:
        return cgroups.counter(group.path, "cpu.stat", "nr_throttled")


class Memory(Limited):
    """It gets hardly any new memory, and the kernel kills it when it needs some."""

    controller = "memory"
    limits = {version: {file: "262144"} for version, file in cgroups.MEMORY_LIMIT.items()}

    def hits(self, group: cgroups.Cgroup) -> int:
        if group.version == 1:
            return int(cgroups.read(group.path, "memory.failcnt"))
        return cgroups.counter(group.path, "memory.events", "max")

    def await_victim(self, node: Node, group: cgroups.Cgroup) -> None:
        if cgroups.counter(group.path, "memory.oom_control" if group.version == 1 else "memory.events", "oom_kill"):
            node.ends_within(DYING_S)

    def end(self) -> None:
        super().end()
        killed = [node for node in self.nodes if node.fell == -signal.SIGKILL]
        for node in killed:
            node.wait_exit()
            node.start()
        if killed:
            self.effect = "killed by the OOM killer"


class Descriptors(Fault):
    """It may open nothing more, and strangers hold connections. If its store needs a new file, it must exit with 75."""

    needs = (PRLIMIT,)
    EXHAUSTED = 75
    HELD = 40
    WAIT_S = 0.3

    def answers(self, host: str) -> int:
        """To so many connections that are open at once."""
        links: list[socket.socket] = []
        answered = 0
        try:
            for _ in range(self.HELD):
                links.append(socket.create_connection((host, 7800), self.WAIT_S))
                links[-1].sendall(b"GET /healthz HTTP/1.1\r\nHost: x\r\n\r\n")
                answered += bool(links[-1].recv(64))
        except OSError:
            pass
        finally:
            for link in links:
                link.close()
        return answered

    def begin(self) -> None:
        """A node that starts opens files, and ends where it cannot."""
        for node in self.nodes:
            await_start(node)
            assert node.process is not None
            pid = str(node.process.pid)
            used = len(os.listdir(f"/proc/{pid}/fd"))
            done = subprocess.run(["prlimit", "--pid", pid, f"--nofile={used}:"], check=False,
                                  capture_output=True, text=True)
            if done.returncode != 0:
                raise Cannot(f"prlimit: {done.stderr.strip()}")

    def end(self) -> None:
        refused = 0
        for node in self.nodes:
            refused += node.runs and self.answers(node.place.host) < self.HELD
            if node.runs and node.process is not None and (limits := node.read_proc("limits")):
                most = next(line.split()[4] for line in limits.splitlines() if line.startswith("Max open files"))
                subprocess.run(["prlimit", "--pid", str(node.process.pid), f"--nofile={most}:"],
                               check=False, capture_output=True)
        if refused:
            self.effect = "the node accepted no new connections"
        for node in self.nodes:
            if exit_after_shortage(node) == self.EXHAUSTED:
                self.effect = f"the node exited with code {node.wait_exit()}"
                node.start()


class Garbage(Fault):
    """Random bytes, and requests that are cut short, on the port for players."""

    EACH_MAX = 4000  # connections, over its whole time
    WAIT_S = 2.0
    PORT = 7800

    def __init__(self, *given: object) -> None:
        super().__init__(*given)  # type: ignore[arg-type]
        self.over = threading.Event()
        self.sent = self.closed = 0
        self.threads: list[threading.Thread] = []

    def begin(self) -> None:
        for node in self.nodes:
            thread = threading.Thread(target=self._talk, args=(node.place.host,))
            thread.start()
            self.threads.append(thread)

    def text(self, chance: random.Random) -> bytes:
        noise = chance.randbytes(chance.choice((1, 8, 64, 3000)))
        if chance.random() < 0.5:
            return b"POST /hunt HTTP/1.1\r\nHost: x\r\nContent-Length: 99\r\n\r\n" + noise[:98]
        return noise

    def _talk(self, host: str) -> None:
        chance = random.Random(self.step.seed)
        for _ in range(self.EACH_MAX):
            if self.over.wait(0.005):
                return
            try:
                with socket.create_connection((host, self.PORT), self.WAIT_S) as link:
                    link.sendall(self.text(chance))
                    link.shutdown(socket.SHUT_WR)
                    self.sent += 1
                    while link.recv(4096):
                        pass
                    self.closed += 1
            except OSError:
                pass

    def end(self) -> None:
        self.over.set()
        for thread in self.threads:
            thread.join()
        if self.closed:
            self.effect = f"{self.sent} connections with garbage, {self.closed} closed by the node"


class PeerGarbage(Garbage):
    """The same on the port for peers: half of them greet as a peer does, and then send messages that
    nobody has sealed."""

    PORT = 7900
    GREETING = b"\0SP\0\0\x50\0\0"  # nng's: a socket that pushes

    def text(self, chance: random.Random) -> bytes:
        noise = chance.randbytes(chance.choice((1, 8, 64, 3000)))
        if chance.random() < 0.5:
            return self.GREETING + 5 * (len(noise).to_bytes(8, "big") + noise)
        return noise


class SlowClients(Fault):
    """Connections that send a byte now and then, and never finish; some of them as peers."""

    COUNT = 300
    PEERS = 30

    def __init__(self, *given: object) -> None:
        super().__init__(*given)  # type: ignore[arg-type]
        self.over = threading.Event()
        self.links: list[socket.socket] = []
        self.sent = 0
        self.thread = threading.Thread(target=self._drip)

    def begin(self) -> None:
        for node in self.nodes:
            await_start(node)
            try:
                for port, count in ((7800, self.COUNT), (7900, self.PEERS)):
                    self.links += [socket.create_connection((node.place.host, port), 1.0)
                                   for _ in range(count)]
            except OSError as refused:
                raise Cannot(f"{node.name} does not accept connections: {refused}") from refused
        self.thread.start()

    def _drip(self) -> None:
        for byte in b"POST /hunt HTTP/1.1\r\nHost: x\r\nX-Slow: " + b"x" * 1000:
            for link in self.links:
                try:
                    self.sent += link.send(bytes([byte]))
                except OSError:
                    pass
            if self.over.wait(0.3):
                return

    def end(self) -> None:
        self.over.set()
        if self.thread.ident is not None:
            self.thread.join()
        for link in self.links:
            link.close()
        if self.sent >= len(self.links) > 0:
            self.effect = f"{len(self.links)} connections sent {self.sent} single bytes"


class Flood(Fault):
    """Players of another hunt, as fast as it goes."""

    PLAYERS = 300

    def __init__(self, *given: object) -> None:
        super().__init__(*given)  # type: ignore[arg-type]
        self.loads: list[subprocess.Popen[bytes]] = []

    def begin(self) -> None:
        for node in self.nodes:
            self.loads.append(subprocess.Popen(
                [str(self.cluster.programs.load), "--json", "--rate=0", "--target",
                 f"http://{node.http}", "--hunt=noise", f"--players={self.PLAYERS}",
                 "--token-file", str(node.folder / "token"), f"--seconds={int(self.step.for_s) + 1}"],
                stdin=subprocess.DEVNULL, stdout=subprocess.PIPE, stderr=subprocess.DEVNULL))

    def end(self) -> None:
        answered = 0
        for load in self.loads:
            load.terminate()
            text = load.communicate()[0].decode()
            answered += int(text.partition('"acknowledged":')[2].split(",")[0] or 0)
        if answered:
            self.effect = f"{answered} extra claims"
