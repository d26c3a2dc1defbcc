"""Other systems that judge the same claims, on loopback and in a folder of their own: a Redis Cluster of
three primaries with a replica each, one Redis, the same with Valkey, and three members of etcd. Each takes
claims in the way that suits it best."""

import json
import os
import re
import shutil
import subprocess
import sys
import tempfile
import time
import urllib.request
from collections import Counter
from collections.abc import Callable
from contextlib import ExitStack
from pathlib import Path
from typing import Any, Self

from harness import Failure, reserve_port
from redis_cluster.door import SCRIPT
from redis_cluster.wire import Connection, Refused

HOST = "127.0.0.1"
PRIMARIES = 3
SLOTS = 16384
SQUARE = 1000  # of the plane, in its units; there are fewer than ROW in a row
ROW = 1 << 22
READY_S = 60
ASK_S = 5.0
LOOK_S = 0.02
STREAMS_MAX = 128  # of cairn-rival, per connection

Json = dict[str, Any]


def is_installed(program: str) -> bool:
    """Valkey's packages link Redis's program names to their own, which must not be reported as Redis."""
    path = shutil.which(program)
    return path is not None and Path(path).resolve().name.startswith("valkey") == program.startswith("valkey")


class Rival:
    """with Rival(...) as rival: its servers run and judge claims."""

    programs: tuple[str, ...] = ()

    def __init__(self, bin_folder: str, out_folder: str, hunt: Json) -> None:
        self.folder = tempfile.mkdtemp(prefix="rival-", dir=out_folder)
        self.bin = bin_folder
        self.hunt = hunt
        self.processes: list[subprocess.Popen[bytes]] = []
        self.targets: list[str] = []
        self.ports = ExitStack()

    def __enter__(self) -> Self:
        try:
            with open(os.path.join(self.folder, "hunt.json"), "w", encoding="utf-8") as file:
                json.dump(self.hunt, file)
            self._start()
        except BaseException:
            self.__exit__()
            raise
        return self

    def __exit__(self, *_: object) -> None:
        """Nobody needs their data any more."""
        for process in self.processes:
            process.kill()
        for process in self.processes:
            process.wait()
        self.ports.close()
        shutil.rmtree(self.folder, ignore_errors=True)

    def _start(self) -> None:
        raise NotImplementedError

    def _run(self, words: list[str], environment: dict[str, str] | None = None) -> None:
        """Starts a server. Its last argument is a folder of its own."""
        folder = os.path.join(self.folder, str(len(self.processes)))
        os.mkdir(folder)
        with open(os.path.join(folder, "log"), "wb") as log:
            self.processes.append(subprocess.Popen(
                [*words, folder], stdin=subprocess.DEVNULL, stdout=log, stderr=log,
                env={**os.environ, **(environment or {})}))

    def _wait(self, what: str, condition: Callable[[], bool]) -> None:
        until = time.monotonic() + READY_S
        while not condition():
            ended = [process for process in self.processes if process.poll() is not None]
            if ended or time.monotonic() > until:
                raise Failure(f"timed out waiting for {what}; {len(ended)} servers have ended: "
                              + self._said())
            time.sleep(LOOK_S)

    def _said(self) -> str:
        logs = [path.read_text(errors="replace")[-300:] for path in Path(self.folder).glob("*/log")]
        return " ".join(logs)[-1000:]

    @classmethod
    def is_there(cls) -> bool:
        return all(is_installed(program) for program in cls.programs)

    def command(self, at_once: int, options: Json) -> list[str]:
        """The program and the arguments for so many requests under way at a time."""
        words = [os.path.join(self.bin, "cairn-rival"), "--hunt",
                 os.path.join(self.folder, "hunt.json"), *self._how(at_once)]
        for key, value in options.items():
            words += ["--" + key, str(value)]
        return words

    def _how(self, at_once: int) -> list[str]:
        raise NotImplementedError

    def syncs(self) -> float:
        """Of all servers, since they run."""
        raise NotImplementedError

    def check(self, report: Json, batch: int) -> None:
        """Fails unless the servers did what the report says. cairn-rival has already checked each outcome."""

    def pids(self) -> list[int]:
        return [process.pid for process in self.processes]


class Redis(Rival):
    """One server, whose claims are synced before they are answered."""

    programs = ("redis-server",)
    appends = True
    copies = 0

    def __init__(self, bin_folder: str, out_folder: str, hunt: Json) -> None:
        super().__init__(bin_folder, out_folder, hunt)
        self.servers: list[int] = []  # their ports
        self.expected_calls: Counter[str] = Counter()  # by command, on all servers together

    def _serve(self, port: int, *more: str) -> None:
        self.servers.append(port)
        counter = os.path.join(self.folder, "syncs")
        if not os.path.exists(counter):
            Path(counter).write_bytes(bytes(8))
        library = os.path.join(self.bin, os.pardir, "lib", "libcairn-syncs.so")
        self._run([self.programs[0], "--port", str(port), "--bind", HOST, "--save", "",
                   "--appendonly", "yes" if self.appends else "no", "--appendfsync", "always",
                   "--auto-aof-rewrite-percentage", "0", *more, "--dir"],
                  {"LD_PRELOAD": os.path.abspath(library), "CAIRN_SYNCS": counter})

    def _how(self, at_once: int) -> list[str]:
        return ["--redis", ",".join(self.targets), "--copies", str(self.copies),
                "--connections", str(at_once)]

    def syncs(self) -> float:
        return int.from_bytes(Path(self.folder, "syncs").read_bytes(), sys.byteorder)

    def check(self, report: Json, batch: int) -> None:
        """One function call per claim, one WAIT per request, and each find on the board of every copy."""
        claims, finds = report["acknowledged"], report["outcomes"].get("found", 0)
        self.expected_calls.update(fcall=claims, wait=claims // batch if self.copies else 0,
                                   zincrby=finds * (1 + self.copies))
        statistics = "".join(ask(port, "INFO", "commandstats") or "" for port in self.servers)
        for name, expected in self.expected_calls.items():
            calls = sum(map(int, re.findall(rf"cmdstat_{name}:calls=(\d+)", statistics)))
            if calls != expected:
                raise Failure(f"{self.programs[0]} ran {name.upper()} {calls} times, instead of {expected}")

    def _start(self) -> None:
        port = reserve_port(self.ports)
        self._serve(port)
        self.targets = [f"{HOST}:{port}"]
        self._wait("Redis", lambda: bool(ask(port, "PING") == "PONG"))
        self._teach([port])

    def _teach(self, ports: list[int]) -> None:
        """The function that judges claims, of the treasures near by only. Their table is made once."""
        library = f"""#!lua name=hunt
local SQUARES, NONE = {squares(self.hunt)}, {{}}
redis.register_function('claim', function(KEYS, ARGV)
local TREASURES = SQUARES[math.floor(ARGV[3] / {SQUARE}) * {ROW} + math.floor(ARGV[4] / {SQUARE})] or NONE
{SCRIPT}
end)
"""
        for port in ports:
            if ask(port, "FUNCTION", "LOAD", library) != "hunt":
                raise Failure("Redis does not take the function: " + self._said())


def squares(hunt: Json) -> str:
    """Treasures as claim.lua knows them, by each square of the plane that they reach into."""
    found: dict[int, list[str]] = {}
    for one in hunt["treasures"]:
        x, y, radius = one["at"]["x"], one["at"]["y"], one["radius"]
        row = f"{{'{one['id']}', {x}, {y}, {radius}, {one['points']}}}"
        for column in range((x - radius) // SQUARE, (x + radius) // SQUARE + 1):
            for line in range((y - radius) // SQUARE, (y + radius) // SQUARE + 1):
                found.setdefault(column * ROW + line, []).append(row)
    return "{" + ", ".join(f"[{at}] = {{{', '.join(rows)}}}" for at, rows in found.items()) + "}"


def ask(port: int, *words: str) -> Any:
    """None: no answer."""
    try:
        link = Connection(HOST, port, ASK_S)
    except OSError:
        return None
    try:
        return link.call(*words)
    except (OSError, Refused):
        return None
    finally:
        link.close()


class RedisCluster(Redis):
    """Each claim is in its replica before it is answered (WAIT 1), which is not to say that the replica has
    synced it."""

    copies = 1

    def _start(self) -> None:
        ports = [reserve_port(self.ports) for _ in range(4 * PRIMARIES)]
        ports, buses = ports[::2], ports[1::2]
        for port, bus in zip(ports, buses):
            self._serve(port, "--cluster-enabled", "yes", "--cluster-port", str(bus),
                        "--repl-diskless-sync-delay", "0")
        self._wait("Redis", lambda: all(ask(port, "PING") == "PONG" for port in ports))
        primaries, replicas = ports[:PRIMARIES], ports[PRIMARIES:]
        for at, port in enumerate(primaries):
            first, end = (-(-SLOTS * one // PRIMARIES) for one in (at, at + 1))
            ask(port, "CLUSTER", "ADDSLOTSRANGE", str(first), str(end - 1))
        for number, (port, bus) in enumerate(zip(ports, buses), 1):
            ask(port, "CLUSTER", "SET-CONFIG-EPOCH", str(number))
            ask(ports[0], "CLUSTER", "MEET", HOST, str(port), str(bus))
        self._wait("a cluster of Redis", lambda: all(
            says(port, "cluster_state:ok", f"cluster_known_nodes:{len(ports)}", "CLUSTER", "INFO")
            for port in ports))
        for primary, replica in zip(primaries, replicas):
            ask(replica, "CLUSTER", "REPLICATE", str(ask(primary, "CLUSTER", "MYID")))
        self._wait("replicas of Redis", lambda: all(
            says(port, "role:slave", "master_link_status:up", "INFO", "replication")
            for port in replicas))
        self.targets = [f"{HOST}:{port}" for port in primaries]
        self._teach(primaries)


def says(port: int, one: str, other: str, *words: str) -> bool:
    told = ask(port, *words)
    return isinstance(told, str) and one in told and other in told


class RedisClusterInMemory(RedisCluster):
    """The same without a disk."""

    appends = False


class Valkey(Redis):
    programs = ("valkey-server",)


class ValkeyCluster(RedisCluster):
    programs = Valkey.programs


class Etcd(Rival):
    """Each claim is synced by two of three members before it is answered. Its own client has one connection
    for all that is under way; and the leader takes more than all three do, of which two pass claims on."""

    programs = ("etcd",)

    def _start(self) -> None:
        ports = [reserve_port(self.ports) for _ in range(6)]
        clients, peers = ([f"http://{HOST}:{port}" for port in some]
                          for some in (ports[::2], ports[1::2]))
        whole = ",".join(f"e{number}={url}" for number, url in enumerate(peers, 1))
        for number, (client, peer) in enumerate(zip(clients, peers), 1):
            self._run(["etcd", "--name", f"e{number}", "--listen-client-urls", client,
                       "--advertise-client-urls", client, "--listen-peer-urls", peer,
                       "--initial-advertise-peer-urls", peer, "--initial-cluster", whole,
                       "--log-level", "error", "--data-dir"])
        self.targets = clients
        self._wait("etcd", lambda: any(leads(url) for url in clients))

    def _how(self, at_once: int) -> list[str]:
        leader = next((url for url in self.targets if leads(url)), self.targets[0])
        connections = -(-at_once // STREAMS_MAX)
        return ["--etcd", leader, "--connections", str(connections), "--streams", str(at_once // connections)]

    def syncs(self) -> float:
        """Of the log and of the database."""
        names = ("etcd_disk_wal_fsync_duration_seconds_count",
                 "etcd_disk_backend_commit_duration_seconds_count")
        found = 0.0
        for url in self.targets:
            with urllib.request.urlopen(url + "/metrics", timeout=ASK_S) as page:
                words = [line.split() for line in page.read().decode().splitlines()]
            found += sum(float(word[1]) for word in words if word[0] in names)
        return found


def leads(url: str) -> bool:
    """The member there has been elected."""
    try:
        with urllib.request.urlopen(url + "/v3/maintenance/status", b"{}", ASK_S) as answer:
            status = json.load(answer)
    except OSError:
        return False
    return bool(status.get("leader") == status["header"]["member_id"])
