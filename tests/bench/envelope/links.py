"""Distance between zones on loopback: a TCP proxy before each node's peer port delays every byte by half of the round
trip. It needs no privileges, unlike the chaos rig's delays, and runs in a process of its own.

All connections come from 127.0.0.1, so the caller's zone is that of the process that owns the socket."""

import asyncio
import contextlib
import multiprocessing
import selectors
import socket
import sys
from collections import deque
from multiprocessing.connection import Connection
from pathlib import Path
from typing import Self

RoundTrips = dict[str, int]  # in ms, by pairs of one-letter zones in alphabetical order, such as "ab"
Address = tuple[str, int]


def address_of(peer: str) -> Address:
    host, _, port = peer.removeprefix("tcp://").partition(":")
    return host, int(port)


def socket_name(local: Address, remote: Address) -> str:
    """As /proc/PID/fd shows it; "" if it has been closed."""
    ends = " ".join(f"{int.from_bytes(socket.inet_aton(host), sys.byteorder):08X}:{port:04X}"
                    for host, port in (local, remote))
    with open("/proc/net/tcp", encoding="ascii") as table:
        return next((f"socket:[{line.split()[9]}]" for line in table if ends in line), "")


def has_open(pid: int, name: str) -> bool:
    with contextlib.suppress(FileNotFoundError):
        for descriptor in Path(f"/proc/{pid}/fd").iterdir():
            with contextlib.suppress(FileNotFoundError):
                if str(descriptor.readlink()) == name:
                    return True
    return False


class End(asyncio.Protocol):
    """One of the two sockets of a proxied connection. Its input leaves through the other, late and in order."""

    transport: asyncio.Transport
    other: "End"
    zones: str

    def __init__(self, proxy: "Proxy") -> None:
        self.proxy = proxy
        self.delayed: deque[bytes] = deque()  # b"" is the end of the stream
        self.is_paired = False

    def connection_made(self, transport: asyncio.Transport) -> None:
        self.transport = transport

    def pair(self, other: "End", zones: str) -> None:
        self.other, self.zones, self.is_paired = other, zones, True
        for _ in self.delayed:
            self._schedule()

    def data_received(self, data: bytes) -> None:
        self.delayed.append(data)
        if self.is_paired:
            self._schedule()

    def connection_lost(self, _: Exception | None) -> None:
        self.data_received(b"")

    def _schedule(self) -> None:
        self.proxy.loop.call_later(self.proxy.round_trips.get(self.zones, 0) / 2000, self._deliver)

    def _deliver(self) -> None:
        if not (data := self.delayed.popleft()):
            self.other.transport.close()
        elif not self.other.transport.is_closing():
            self.other.transport.write(data)


class Proxy:
    def __init__(self, parent: Connection) -> None:
        self.parent = parent
        self.loop = asyncio.SelectorEventLoop(selectors.SelectSelector())  # epoll rounds timeouts up to 1 ms
        self.round_trips: RoundTrips = {}
        self.zones: dict[int, str] = {}  # by process id
        self.listening: set[Address] = set()
        self.tasks: set[asyncio.Task[None]] = set()

    def obey(self) -> None:
        try:
            command = self.parent.recv()
        except EOFError:
            self.loop.stop()
            return
        if isinstance(command, dict):
            self.round_trips = command
        else:
            self._add(*command)
        self.parent.send(None)

    def _add(self, pid: int, zone: str, advertised: Address, real: Address) -> None:
        self.zones[pid] = zone
        if advertised not in self.listening:
            self.listening.add(advertised)
            listener = socket.create_server(advertised)
            self.loop.add_reader(listener, self._accept, listener, zone, real)

    def _accept(self, listener: socket.socket, zone: str, real: Address) -> None:
        task = self.loop.create_task(self._connect(*listener.accept(), zone, real))
        self.tasks.add(task)
        task.add_done_callback(self.tasks.discard)

    async def _connect(self, caller: socket.socket, source: Address, zone: str, real: Address) -> None:
        try:
            _, inner = await self.loop.create_connection(lambda: End(self), *real)
        except OSError:
            caller.close()
            return
        name = socket_name(source, caller.getsockname())
        theirs = next((one for pid, one in self.zones.items() if has_open(pid, name)), None)
        if theirs is None:  # never connect without the delay; a node that still wants to will dial again
            caller.close()
            inner.transport.close()
            return
        caller.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
        _, outer = await self.loop.connect_accepted_socket(lambda: End(self), caller)
        zones = "".join(sorted(zone + theirs))
        inner.pair(outer, zones)
        outer.pair(inner, zones)


def _serve(parent: Connection) -> None:
    proxy = Proxy(parent)
    proxy.loop.add_reader(parent.fileno(), proxy.obey)
    proxy.loop.run_forever()


class Links:
    """with Links() as links: no delay at first, so that a cluster forms quickly."""

    def __enter__(self) -> Self:
        context = multiprocessing.get_context("spawn")
        self.pipe, theirs = context.Pipe()
        self.process = context.Process(target=_serve, args=(theirs,), daemon=True)
        self.process.start()
        theirs.close()
        return self

    def __exit__(self, *_: object) -> None:
        self.process.kill()
        self.process.join()
        self.pipe.close()

    def _command(self, command: object) -> None:
        self.pipe.send(command)
        self.pipe.recv()

    def add(self, pid: int, zone: str, advertised: str, real: str) -> None:
        """After every start of a node."""
        self._command((pid, zone, address_of(advertised), address_of(real)))

    def delay(self, round_trips: RoundTrips) -> None:
        self._command(round_trips)
