"""A Valkey or Redis Cluster that judges the same claims as Cairn, on loopback and in a folder of its own."""

import json
import os
import re
import shutil
import subprocess
import tempfile
import time
from collections import Counter
from collections.abc import Callable
from contextlib import ExitStack
from itertools import cycle
from pathlib import Path
from typing import Any, Self

from bench.paired import Json
from harness import Failure, reserve_port
from redis_cluster.door import SCRIPT
from redis_cluster.wire import Connection, Refused

HOST = "127.0.0.1"
TITLES = {"valkey-server": "Valkey Cluster", "redis-server": "Redis Cluster"}  # in order of preference
SLOTS = 16384
SQUARE = 1000  # of the plane, in its units; there are fewer than ROW in a row
ROW = 1 << 22
READY_S = 60
ASK_S = 5.0
LOOK_S = 0.02
# The nearest equivalents of Cairn's reads. They rank a player only among those of one hash slot, which is less work.
READS = """
local function register(name, callback)
    redis.register_function{function_name = name, callback = callback, flags = {'no-writes'}}
end
register('page', function(KEYS, ARGV)
    local rank = redis.call('ZREVRANK', KEYS[2], ARGV[1]) or 0
    return cjson.encode{player = redis.call('HGETALL', KEYS[1]), rank = rank,
                        neighbours = redis.call('ZREVRANGE', KEYS[2], math.max(rank - 2, 0), rank + 2, 'WITHSCORES')}
end)
register('board', function(KEYS)
    return cjson.encode(redis.call('ZREVRANGE', KEYS[2], 0, 9, 'WITHSCORES'))
end)
"""


def installed() -> str | None:
    return next((program for program in TITLES if shutil.which(program)), None)


class Cluster:
    """`size` servers, of which the first `primaries` own the slots, and the others are their replicas in turn. A claim
    is acknowledged once its primary has fsynced it and a replica has received it (WAIT 1)."""

    def __init__(self, program: str, bin_folder: str, out_folder: str, hunt: Json, size: int = 6,
                 primaries: int = 3) -> None:
        self.program, self.bin, self.hunt, self.size, self.primaries = program, bin_folder, hunt, size, primaries
        self.folder = Path(tempfile.mkdtemp(prefix="rival-", dir=out_folder))
        self.processes: list[subprocess.Popen[bytes]] = []
        self.ports: list[int] = []  # the primaries' first
        self.reserved = ExitStack()
        self.expected_calls: Counter[str] = Counter()  # by command, on all servers together

    def __enter__(self) -> Self:
        try:
            (self.folder / "hunt.json").write_text(json.dumps(self.hunt), encoding="utf-8")
            self._form([self._serve() for _ in range(self.size)])
            self._load_function()
        except BaseException:
            self.__exit__()
            raise
        return self

    def __exit__(self, *_: object) -> None:
        for process in self.processes:
            process.kill()
            process.wait()
        self.reserved.close()
        shutil.rmtree(self.folder, ignore_errors=True)

    def command(self, options: Json) -> list[str]:
        targets = ",".join(f"{HOST}:{port}" for port in self.ports[:self.primaries])
        return [os.path.join(self.bin, "cairn-rival"), "--hunt", str(self.folder / "hunt.json"), "--redis", targets,
                *(f"--{key}" if value is None else f"--{key}={value}" for key, value in options.items())]

    def check(self, report: Json, batch: int) -> None:
        """Fails unless the servers ran one function call per claim and one WAIT per request, and put each find on
        two copies of the board. cairn-rival has already checked each outcome. Claims without a response may have run,
        so nothing is checked from then on."""
        self.expected_calls.update(fcall=report["acknowledged"], wait=report["acknowledged"] // batch,
                                   zincrby=2 * report["outcomes"].get("found", 0), unknown=report["unknown"])
        statistics = "".join(ask(port, "INFO", "commandstats") or "" for port in self.ports)
        for name, expected in self.expected_calls.items():
            calls = sum(map(int, re.findall(rf"cmdstat_{name}:calls=(\d+)", statistics)))
            # WAIT covers only one replica, so further ones may lag.
            is_right = calls >= expected if name == "zincrby" and self.size > 2 * self.primaries else calls == expected
            if not is_right and not self.expected_calls["unknown"]:
                raise Failure(f"{self.program} ran {name.upper()} {calls} times, instead of {expected}")

    def _serve(self) -> int:
        """Starts a server, and returns the port of its cluster bus."""
        port, bus = reserve_port(self.reserved), reserve_port(self.reserved)
        folder = self.folder / str(port)
        folder.mkdir()
        with open(folder / "log", "wb") as log:
            self.processes.append(subprocess.Popen(
                [self.program, "--port", str(port), "--bind", HOST, "--dir", folder, "--save", "", "--appendonly",
                 "yes", "--appendfsync", "always", "--auto-aof-rewrite-percentage", "0", "--cluster-enabled", "yes",
                 "--cluster-port", str(bus), "--repl-diskless-sync-delay", "0"],
                stdin=subprocess.DEVNULL, stdout=log, stderr=log))
        self.ports.append(port)
        return bus

    def _form(self, buses: list[int]) -> None:
        ports = self.ports
        self._wait("the servers", lambda: all(ask(port, "PING") == "PONG" for port in ports))
        primaries, replicas = ports[:self.primaries], ports[self.primaries:]
        for at, port in enumerate(primaries):
            first, end = (-(-SLOTS * one // self.primaries) for one in (at, at + 1))
            ask(port, "CLUSTER", "ADDSLOTSRANGE", str(first), str(end - 1))
        for number, (port, bus) in enumerate(zip(ports, buses), 1):
            ask(port, "CLUSTER", "SET-CONFIG-EPOCH", str(number))
            ask(ports[0], "CLUSTER", "MEET", HOST, str(port), str(bus))
        self._wait("the cluster", lambda: all(
            says(port, "cluster_state:ok", f"cluster_known_nodes:{len(ports)}", "CLUSTER", "INFO") for port in ports))
        for primary, replica in zip(cycle(primaries), replicas):
            ask(replica, "CLUSTER", "REPLICATE", str(ask(primary, "CLUSTER", "MYID")))
        self._wait("the replicas", lambda: all(
            says(port, "role:slave", "master_link_status:up", "INFO", "replication") for port in replicas))

    def _load_function(self) -> None:
        """The function judges a claim against the nearby treasures, whose table is built once."""
        library = f"""#!lua name=hunt
local SQUARES, NONE = {squares(self.hunt)}, {{}}
redis.register_function('claim', function(KEYS, ARGV)
local TREASURES = SQUARES[math.floor(ARGV[3] / {SQUARE}) * {ROW} + math.floor(ARGV[4] / {SQUARE})] or NONE
{SCRIPT}
end)
{READS}"""
        for port in self.ports[:self.primaries]:
            if ask(port, "FUNCTION", "LOAD", library) != "hunt":
                raise Failure(f"{self.program} rejected the function: {self._logs()}")

    def _wait(self, what: str, condition: Callable[[], bool]) -> None:
        until = time.monotonic() + READY_S
        while not condition():
            ended = [process for process in self.processes if process.poll() is not None]
            if ended or time.monotonic() > until:
                raise Failure(f"timed out waiting for {what}; {len(ended)} servers have ended: {self._logs()}")
            time.sleep(LOOK_S)

    def _logs(self) -> str:
        return " ".join(path.read_text(errors="replace")[-300:] for path in self.folder.glob("*/log"))[-1000:]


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


def says(port: int, one: str, other: str, *words: str) -> bool:
    told = ask(port, *words)
    return isinstance(told, str) and one in told and other in told
