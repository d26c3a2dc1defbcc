"""A cluster's feed of events, played on loopback as unkindly as it may be: ranges in any order, events
that come twice, answers that are none, and streams that end in the middle of a line."""

import bisect
import contextlib
import http.server
import json
import random
import socket
import threading
import time
import urllib.parse
from typing import Any, Callable

from integration.relay.servers import Listener

TOKEN = "a-back-ends-token"
CLUSTER = "6f3c0a1e9d2b77%02x"
HUNT = "park"

Event = dict[str, Any]


class Feed:
    """A context manager. `whole`: streams do not end by themselves."""

    def __init__(self, seed: int, ranges: int = 5, whole: bool = False) -> None:
        self.random = random.Random(seed)
        self.whole = whole
        self.events: list[list[Event]] = [[] for _ in range(ranges)]
        self.stamps: list[list[int]] = [[] for _ in range(ranges)]
        self.newest = int(time.time() * 1e6) << 12
        self.restores = 0
        self.asked = 0
        self.changed = threading.Condition()
        self.closing = False
        self.public = False  # everybody may see what was found, and not by whom
        feed = self

        class Handler(http.server.BaseHTTPRequestHandler):
            protocol_version = "HTTP/1.1"

            def do_GET(self) -> None:
                self.close_connection = True
                with contextlib.suppress(ConnectionError):
                    feed.answer(self)

            def log_message(self, *_: object) -> None:
                pass

        self.server = Listener(("127.0.0.1", 0), Handler)
        self.url = "http://127.0.0.1:%d" % self.server.server_port
        self.held = socket.socket()  # and not listened on: whoever connects is refused
        self.held.bind(("127.0.0.1", 0))
        self.dead_node = "http://127.0.0.1:%d" % self.held.getsockname()[1]

    def __enter__(self) -> "Feed":
        threading.Thread(target=self.server.serve_forever, daemon=True).start()
        return self

    def __exit__(self, *_: object) -> None:
        with self.changed:
            self.closing = True
            self.changed.notify_all()
        self.server.shutdown()
        self.server.server_close()
        self.held.close()

    # --- What has happened ---

    def add(self, at: int, **members: object) -> Event:
        """Appends an event to the range `at`."""
        with self.changed:
            self.newest += self.random.randrange(1, 1 << 20)
            event = {"id": "%d-%d" % (at, self.newest), "range": at, "hlc": str(self.newest), "log_index": "1",
                     "epoch": "7", "time_ms": (self.newest >> 12) // 1000, **members}
            self.stamps[at].append(self.newest)
            self.events[at].append(event)
            self.changed.notify_all()
        return event

    def happen(self, count: int) -> None:
        with self.changed:
            for _ in range(count):
                self.add(self.random.randrange(len(self.events)), type="found",
                         player="d8d61fe0-83d7-4e14-b4d0-%012x" % self.random.randrange(20),
                         name="Zo\u00eb \"\\\u2603", seq="1", treasure="gate", points=10, elapsed_ms=2400000)

    def will_be_asked(self) -> Callable[[], bool]:
        """Whether somebody has come since."""
        before = self.asked
        return lambda: self.asked > before

    def all(self) -> list[Event]:
        with self.changed:
            return [event for events in self.events for event in events]

    def restore(self, forget: int) -> None:
        """From a backup that lacks the last events."""
        with self.changed:
            made = sorted(sum(self.stamps, []))[-forget] - 1
            for events, stamps in zip(self.events, self.stamps):
                kept = bisect.bisect_right(stamps, made)
                del events[kept:], stamps[kept:]
            self.restores += 1
            self.newest += 1 << 32
            self.changed.notify_all()

    # --- Answers ---

    def cursor(self, stamp: int, restores: int) -> str:
        return "%s.%d" % (CLUSTER % restores, stamp)

    def problem(self, handler: http.server.BaseHTTPRequestHandler, status: int, **members: object) -> None:
        body = json.dumps(dict(members, status=status)).encode()
        handler.send_response(status)
        handler.send_header("Content-Type", "application/problem+json")
        handler.send_header("Content-Length", str(len(body)))
        handler.end_headers()
        handler.wfile.write(body)

    def answer(self, handler: http.server.BaseHTTPRequestHandler) -> None:
        cursor = handler.headers.get("Last-Event-ID")
        address = urllib.parse.urlsplit(handler.path)
        assert address.path == "/v1/hunts/%s/events" % HUNT and address.query in ("", "cursor=latest"), handler.path
        assert handler.headers["Accept"] == "text/event-stream"
        with self.changed:
            self.asked += 1
            restores = self.restores  # this answer is of one cluster
            moody = not self.whole and self.random.random() < 0.05
        known = handler.headers.get("Authorization") == "Bearer " + TOKEN
        if not known and not self.public:
            self.problem(handler, 401, code="unauthorized", detail="say who you are")
        elif moody and self.asked % 2 == 0:  # a node that is not ready asks a browser to reconnect
            handler.send_response(200)
            handler.send_header("Content-Type", "text/event-stream")
            handler.end_headers()
            handler.wfile.write(b"retry: 20\n\n")
        elif moody:
            self.problem(handler, 503, code="not_ready", detail="the node is starting")
        elif cursor is not None and not cursor.startswith(CLUSTER % restores):
            self.problem(handler, 410, code="cursor_gone", detail="this cluster did not give it out",
                         restart_cursor=self.cursor(0, restores))
        else:
            handler.send_response(200)
            handler.send_header("Content-Type", "text/event-stream")
            handler.send_header("Transfer-Encoding", "chunked")
            handler.end_headers()
            self.stream(handler, restores, int(cursor.split(".")[1]) if cursor else 0, known, address.query != "")

    def stream(self, handler: http.server.BaseHTTPRequestHandler, restores: int, after: int, known: bool,
               latest: bool) -> None:
        """In chunks that know nothing of lines; after some bytes it may be over."""
        sent = [after] * len(self.events)
        budget = 1 << 30 if self.whole else self.random.randrange(200, 60000)
        text = 'retry: 20\n\ndata: {"type":"state","play":"open","version":1,"epoch":"7"}\n\n'
        if latest:  # the newest 50, and only then a cursor
            with self.changed:
                sent = [([0] * 51 + sorted(sum(self.stamps, [])))[-51]] * len(self.events)
                text += self.news(sent, restores, cursors=False)
                text += "id: %s\n\n" % self.cursor(self.complete(sent), restores)
        while True:
            data = text.encode()[:budget]
            budget -= len(data)
            while data:
                size = self.random.randrange(1, 3000)
                handler.wfile.write(b"%x\r\n%s\r\n" % (len(data[:size]), data[:size]))
                data = data[size:]
            if budget == 0:
                return
            with self.changed:
                while not self.closing and self.restores == restores and not self.rest(sent):
                    self.changed.wait(1)
                if self.closing or self.restores != restores:
                    return
                text = self.news(sent, restores)
            if not known:
                text = text.replace('"player"', '"nobody"')

    def rest(self, sent: list[int]) -> list[Event]:
        """The next event of each range that has one."""
        places = [bisect.bisect_right(stamps, stamp) for stamps, stamp in zip(self.stamps, sent)]
        return [events[place] for events, place in zip(self.events, places) if place < len(events)]

    def complete(self, sent: list[int]) -> int:
        return min([int(one["hlc"]) - 1 for one in self.rest(sent)] or [self.newest])

    def news(self, sent: list[int], restores: int, cursors: bool = True) -> str:
        """Some events: ranges in any order, each in its own."""
        lines = []
        for _ in range(50):
            waiting = self.rest(sent)
            if not waiting:
                break
            event = self.random.choice(waiting)
            sent[event["range"]] = int(event["hlc"])
            if cursors and self.random.random() < 0.7:
                lines.append("id: " + self.cursor(self.complete(sent), restores))
            lines.append("data: %s\n" % json.dumps(event, ensure_ascii=False, separators=(",", ":")))
            if self.random.random() < 0.1:
                known = bisect.bisect_right(self.stamps[event["range"]], sent[event["range"]])
                again = self.events[event["range"]][self.random.randrange(known)]
                lines.append("data: %s\n" % json.dumps(again))
        return "\n".join(lines) + "\n"
