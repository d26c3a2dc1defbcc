"""An HTTP client that sends exactly the bytes that it is given."""

import contextlib
import http.client
import json
import re
import socket
from collections.abc import Callable, Iterable
from typing import Any

from host.waiting import WAIT_S, wait_until

Headers = Iterable[tuple[str, object]]


class Endpoint:
    """A node's HTTP port on loopback."""

    def __init__(self, port: int) -> None:
        self.port = port

    @property
    def url(self) -> str:
        return f"http://127.0.0.1:{self.port}"

    def connect(self) -> socket.socket:
        return socket.create_connection(("127.0.0.1", self.port), timeout=WAIT_S)

    def get(self, target: str) -> tuple[int, Any]:
        """Returns the status and the JSON."""
        answer = send(self, "GET", target)
        return answer.status, json.loads(answer.body)


class Answer:
    def __init__(self, response: http.client.HTTPResponse, body: bytes) -> None:
        self.status, self.headers, self.body = response.status, response.msg, body
        self.value: Any = None  # the decoded body, once somebody has decoded it

    def header(self, name: str) -> str | None:
        """Joins all fields of that name."""
        values = self.headers.get_all(name)
        return ", ".join(values) if values else None


def receive(connection: socket.socket, method: str) -> Answer:
    response = http.client.HTTPResponse(connection, method=method)
    response.begin()
    return Answer(response, response.read())


def head_of(method: str, target: str, headers: Headers) -> bytes:
    lines = [f"{method} {target} HTTP/1.1", "Host: localhost", *(f"{name}: {value}" for name, value in headers)]
    return ("\r\n".join(lines) + "\r\n\r\n").encode()


def send(node: Endpoint, method: str, target: str, headers: Headers = (), body: bytes | None = None,
         connection: socket.socket | None = None) -> Answer:
    """Uses a new connection, unless one is given."""
    headers = list(headers)
    if body is not None and "Content-Length" not in dict(headers):
        headers.append(("Content-Length", len(body)))
    with contextlib.ExitStack() as stack:
        if connection is None:
            connection = stack.enter_context(node.connect())
            headers.append(("Connection", "close"))
        connection.sendall(head_of(method, target, headers) + (body or b""))
        answer = receive(connection, method)
    return answer


def request(node: Endpoint, method: str, target: str, body: Any = None, token: str | None = None,
            headers: Headers = ()) -> Answer:
    """Like send(), but encodes a body that is not bytes as JSON, and decodes a JSON response into `value`."""
    fields: dict[str, object] = {} if body is None else {"Content-Type": "application/json"}
    if token:
        fields["Authorization"] = "Bearer " + token
    data = body if body is None or isinstance(body, bytes) else json.dumps(body, ensure_ascii=False).encode()
    answer = send(node, method, target, (fields | dict(headers)).items(), data)
    if "json" in (answer.header("Content-Type") or ""):
        answer.value = json.loads(answer.body)
    return answer


def insist(node: Endpoint, method: str, target: str, *more: Any, status: int | None = None,
           retry: Callable[[Answer], bool] = lambda answer: answer.status == 503, **options: Any) -> Answer:
    """Repeats a request() as a client does, also if a change of leader has left its outcome unknown. The final response
    must have `status`, if that is given."""
    def attempt() -> Answer | None:
        answer = request(node, method, target, *more, **options)
        in_doubt = answer.status == 504 and status != 504 and b'"version"' not in answer.body
        return None if in_doubt or retry(answer) else answer

    answer = wait_until(f"{method} {target}", attempt)
    assert answer is not None
    assert status in (None, answer.status), (method, target, answer.status, answer.body)
    return answer


def metric(node: Endpoint, series: str) -> float:
    found = re.search(rf"(?m)^{re.escape(series)} (\S+)$", send(node, "GET", "/metrics").body.decode())
    assert found, f"the node has no metric {series}"
    return float(found[1])
