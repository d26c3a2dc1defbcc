"""HTTP to a node: one question, one answer or none."""

import http.client
import json
from dataclasses import dataclass
from typing import Any, Callable

ANSWER_S = 5.0


@dataclass(frozen=True)
class Answer:
    status: int
    value: Any


def ask(host: str, method: str, path: str, body: Any = None, token: str = "",
        wait_s: float = ANSWER_S, more: dict[str, str] | None = None,
        read: Callable[[bytes], Any] = json.loads) -> Answer | None:
    """`host` is "HOST:PORT", or "https://HOST:PORT". None: nobody answered, or with what cannot be read."""
    secure = host.startswith("https://")
    connection = (http.client.HTTPSConnection(host.removeprefix("https://"), timeout=wait_s) if secure
                  else http.client.HTTPConnection(host, timeout=wait_s))
    headers = {"Content-Type": "application/json", **(more or {})}
    if token:
        headers["Authorization"] = f"Bearer {token}"
    text = body if body is None or isinstance(body, bytes) else json.dumps(body, ensure_ascii=False).encode()
    try:
        connection.request(method, path, text, headers)
        response = connection.getresponse()
        return Answer(response.status, read(response.read()))
    except (OSError, ValueError, http.client.HTTPException):
        return None
    finally:
        connection.close()
