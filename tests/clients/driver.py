"""The protocol by which the suite and the benchmark use a client in any language.

A driver is a program that uses only the installed package's public API. It reads one JSON request per line, runs the
requests concurrently, writes one reply per line, and exits at the end of its input:

    {"id": 1, "client": {"name": "a", "nodes": [...], "token": "", "patience_ms": 30000, "attempt_ms": 5000,
     "batch": true}, "op": "claim", "args": {...}}
    {"id": 1, "value": ...}
    {"id": 1, "error": {"kind": "problem", "message": "...", "status": 400, "code": "...", "field": "..."}}

It keeps one client object for each distinct `client`. Values are spelt as in the API. An error's `kind` is `problem`,
`unavailable` or `argument`. The operations, with their arguments:

    claim           hunt, claim or claims
    claim_next      hunt, player, attempt
    react           hunt, reaction
    react_next      hunt, player, reaction
    receipt         hunt, player, seq
    wait_for_prize  hunt, player, seq, timeout_ms
    player          hunt, player, consistent?, neighbours?
    info, awards    hunt
    leaderboard     hunt, and the route's query parameters
    around          hunt, player
    join            hunt, key, code, name?, division?
    create_team     hunt, key, name, division?
    player_token    hunt, player, renew?
    set_name        hunt, player, name
    upload_photo    hunt, treasure, photo, thumbnail: the last two in Base64
    request         method, path, body?
    exchange        method, path, body?, headers: the body is text
    player_id       namespace, name
    events          hunt, cursor?, types?, count: reads a page, and on to `count`. Returns {events, next_cursor}
    progress        hunt, cursor?, epoch: reads with `progress`, and returns the page that is told through the epoch
    device          hunt, player, queue?, attempts: adds them, sends what it can, and returns {results, queue}
    failing_device  hunt, player, attempts, disk_full: adds them, and tries to send once for each. With `disk_full`,
                    saving then fails. Returns {failures, queue}
    together        calls: makes each {op, args} in order without waiting, and returns a list of {value} or {error}
    load            hunt, players, first_seq, claim, seconds: one caller per player sends single claims with rising
                    seq, one after the other. Returns {outcomes, last_seqs}
"""

import itertools
import json
import subprocess
import threading
from collections.abc import Sequence
from concurrent.futures import Future
from typing import Any, Self

from clients.project import Project
from harness import WAIT_S, Failure

Json = dict[str, Any]

PATIENCE_MS = 60_000


class Driver:
    """A context manager for the process. It must exit by itself, so an idle client cannot keep a program alive."""

    def __init__(self, project: Project, variant: str) -> None:
        self.process = subprocess.Popen(project.drivers[variant], cwd=project.folder, env=project.env,
                                        stdin=subprocess.PIPE, stdout=subprocess.PIPE, encoding="utf-8")
        self._ids = itertools.count(1)
        self._writing = threading.Lock()
        self._replies: dict[int, Future[Json]] = {}
        threading.Thread(target=self._read_replies, daemon=True).start()

    def __enter__(self) -> Self:
        return self

    def __exit__(self, failure: object, *_: object) -> None:
        try:
            self.process.stdin.close()
            if failure is None and self.process.wait(WAIT_S) != 0:
                raise Failure(f"the driver exited with {self.process.returncode}")
        finally:
            self.process.kill()
            self.process.wait()

    def _read_replies(self) -> None:
        for line in self.process.stdout:
            reply = json.loads(line)
            self._replies.pop(reply.pop("id")).set_result(reply)
        for waiting in list(self._replies.values()):
            waiting.set_exception(Failure("the driver exited without replying"))

    def start(self, client: Json, op: str, args: Json) -> Future[Json]:
        number = next(self._ids)
        reply = self._replies[number] = Future()
        with self._writing:  # Some cases call from several threads.
            print(json.dumps({"id": number, "client": client, "op": op, "args": args}), file=self.process.stdin,
                  flush=True)
        return reply

    def client(self, nodes: Sequence[str], token: str = "", **options: Any) -> "Client":
        """A new client object, which shares nothing with earlier ones."""
        return Client(self, {"name": str(next(self._ids)), "nodes": list(nodes), "token": token,
                             "patience_ms": PATIENCE_MS, **options})


class Client:
    def __init__(self, driver: Driver, settings: Json) -> None:
        self.driver, self.settings = driver, settings

    def start(self, op: str, **args: Any) -> Future[Json]:
        return self.driver.start(self.settings, op, args)

    def call(self, op: str, **args: Any) -> Any:
        return value_of(self.start(op, **args))

    def error(self, op: str, **args: Any) -> Json:
        """For a call that must fail."""
        reply = self.start(op, **args).result(WAIT_S)
        assert "error" in reply, (op, args, reply)
        return reply["error"]


def value_of(started: Future[Json]) -> Any:
    reply = started.result(WAIT_S)
    if "error" in reply:
        raise Failure(f"a call failed: {reply['error']}")
    return reply.get("value")
