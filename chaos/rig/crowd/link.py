"""HTTP/1.1 connections from a chosen source address, plain or over TLS, for asyncio.

They use non-blocking sockets directly. asyncio's own TLS transport takes 256 KB per connection, which is too much for
tens of thousands, and it reads ahead, so a client could not leave a response unread."""

import asyncio
import contextlib
import functools
import ipaddress
import json
import socket
import ssl
from collections.abc import Awaitable, Callable, Mapping
from dataclasses import dataclass, replace
from typing import Any, TypeVar

T = TypeVar("T")

TIMEOUT_S = 30.0
READ_BYTES = 65536
IP_BIND_ADDRESS_NO_PORT = 24
ETHERNET_SEGMENT_BYTES = 1400
TCP_ESTABLISHED = 1


@dataclass(frozen=True)
class Path:
    """The way from a client's address to a node."""

    source: str
    node: str  # "HOST:PORT"
    certificate: str | None = None  # the file to trust; None: plain HTTP

    def neighbour(self, offset: int) -> "Path":
        return replace(self, source=str(ipaddress.ip_address(self.source) + offset))


@dataclass(frozen=True)
class Response:
    status: int  # 0: there was none
    body: bytes = b""
    closes: bool = True
    failure: str = ""
    etag: str = ""

    @property
    def value(self) -> Any:
        return json.loads(self.body)

    @property
    def label(self) -> str:
        """For counting: "200", "429 too_many_joins", "closed" or "timeout"."""
        if self.body.startswith(b": "):  # an event stream that only tells a browser to retry
            return f"{self.status} {self.body.split(b':')[1].strip().decode()}"
        if self.status < 400:
            return self.failure or str(self.status)
        try:
            return f"{self.status} {self.value['code']}"
        except (ValueError, KeyError):
            return str(self.status)


def request(method: str, target: str, body: Any = None, headers: Mapping[str, str] | None = None) -> bytes:
    """A body that is not bytes is sent as JSON. `headers` may override its length."""
    fields = {"Host": "cairn"}
    if body is not None:
        body = body if isinstance(body, bytes) else json.dumps(body).encode()
        fields |= {"Content-Type": "application/json", "Content-Length": str(len(body))}
    lines = "".join(f"{name}: {value}\r\n" for name, value in {**fields, **(headers or {})}.items())
    return f"{method} {target} HTTP/1.1\r\n{lines}\r\n".encode() + (body or b"")


def bearer(token: str) -> dict[str, str]:
    return {"Authorization": f"Bearer {token}"} if token else {}


@functools.cache
def tls_context(certificate: str) -> ssl.SSLContext:
    """It offers only P-256 for the key exchange. Some systems prefer P-384, which takes many times as long."""
    context = ssl.create_default_context(cafile=certificate)
    context.set_ecdh_curve("prime256v1")
    return context


class Link:
    """One connection. The coroutines raise OSError if it is closed or broken."""

    def __init__(self, path: Path) -> None:
        self.path = path
        self.socket = socket.socket()
        self.input = b""

    def close(self) -> None:
        self.socket.close()

    def is_established(self) -> bool:
        """Without reading from it."""
        return self.socket.getsockopt(socket.IPPROTO_TCP, socket.TCP_INFO, 1)[0] == TCP_ESTABLISHED

    async def connect(self, handshake: bool = True, small_window: bool = False) -> None:
        """small_window: as on a real network, the kernels buffer only a few kilobytes of an unread response."""
        host, _, port = self.path.node.rpartition(":")
        self.socket.setblocking(False)
        self.socket.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
        self.socket.setsockopt(socket.IPPROTO_IP, IP_BIND_ADDRESS_NO_PORT, 1)
        if small_window:
            self.socket.setsockopt(socket.SOL_SOCKET, socket.SO_RCVBUF, 4096)
            self.socket.setsockopt(socket.IPPROTO_TCP, socket.TCP_MAXSEG, ETHERNET_SEGMENT_BYTES)
        self.socket.bind((self.path.source, 0))
        await asyncio.get_running_loop().sock_connect(self.socket, (host, int(port)))
        if self.path.certificate is not None and handshake:
            self.socket = secure = tls_context(self.path.certificate).wrap_socket(
                self.socket, server_hostname=host, do_handshake_on_connect=False)
            await self._complete(secure.do_handshake, writes=False)

    async def _ready(self, writes: bool) -> None:
        loop, descriptor = asyncio.get_running_loop(), self.socket.fileno()
        ready = asyncio.Event()
        (loop.add_writer if writes else loop.add_reader)(descriptor, ready.set)
        try:
            await ready.wait()
        finally:
            (loop.remove_writer if writes else loop.remove_reader)(descriptor)

    async def _complete(self, operation: Callable[[], T], writes: bool) -> T:
        while True:
            try:
                return operation()
            except BlockingIOError:
                wants_write = writes
            except (ssl.SSLWantReadError, ssl.SSLWantWriteError) as wanted:
                wants_write = isinstance(wanted, ssl.SSLWantWriteError)
            await self._ready(wants_write)

    async def send(self, data: bytes) -> None:
        left = memoryview(data)
        while left:
            left = left[await self._complete(functools.partial(self.socket.send, left), writes=True):]

    async def receive(self) -> None:
        """Appends to `input`."""
        data = await self._complete(functools.partial(self.socket.recv, READ_BYTES), writes=False)
        if not data:
            raise ConnectionResetError("closed by the node")
        self.input += data

    async def receive_until(self, text: bytes) -> None:
        while text not in self.input:
            await self.receive()

    async def response(self) -> Response:
        """Of a stream it reads only the head."""
        await self.receive_until(b"\r\n\r\n")
        head, _, self.input = self.input.partition(b"\r\n\r\n")
        first, *lines = head.decode("latin-1").lower().split("\r\n")
        fields = dict(line.split(": ", 1) for line in lines)
        length = int(fields.get("content-length", 0))
        while len(self.input) < length:
            await self.receive()
        body, self.input = self.input[:length], self.input[length:]
        return Response(int(first.split()[1]), body, fields.get("connection") == "close", etag=fields.get("etag", ""))

    async def exchange(self, data: bytes) -> Response:
        """A node may respond before it has read the whole request, so a failed send is not final."""
        with contextlib.suppress(OSError):
            await self.send(data)
        return await self.response()


async def outcome(exchange: Awaitable[Response], timeout_s: float = TIMEOUT_S) -> Response:
    """Turns a timeout or a broken connection into a response without a status."""
    try:
        async with asyncio.timeout(timeout_s):
            return await exchange
    except TimeoutError:
        return Response(0, failure="timeout")
    except OSError:
        return Response(0, failure="closed")


class Client:
    """A keep-alive connection that behaves like a browser's: a request is sent again only if a connection that had
    been idle turns out to be closed."""

    def __init__(self, path: Path, timeout_s: float = TIMEOUT_S) -> None:
        self.path, self.timeout_s = path, timeout_s
        self.link: Link | None = None

    def close(self) -> None:
        if self.link is not None:
            self.link.close()
        self.link = None

    async def _exchange(self, data: bytes) -> Response:
        if self.link is not None:
            with contextlib.suppress(OSError):
                return await self.link.exchange(data)
            self.close()
        self.link = Link(self.path)
        await self.link.connect()
        return await self.link.exchange(data)

    async def ask(self, data: bytes) -> Response:
        response = await outcome(self._exchange(data), self.timeout_s)
        if response.closes:
            self.close()
        return response


async def ask_once(path: Path, data: bytes, timeout_s: float = TIMEOUT_S) -> Response:
    """On a new connection, without any retry."""
    with contextlib.closing(Client(path, timeout_s)) as client:
        return await client.ask(data)
