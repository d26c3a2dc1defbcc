"""The clients of docs/clients/ at a real node, over a way that loses answers.

Both are held against their types first. Then each is given two addresses: nobody listens at the
first, and at the second a relay stands before the node, which loses answers, says 503, and says of
one claim that it is not known what became of it. A player must come in once and the claims count once
all the same, and what is sent again must be the same bytes. Then each plays a team with two devices.
"""

import http.server
import json
import os
import shutil
import socket
import subprocess
import sys
import threading
import time
import uuid
from contextlib import ExitStack

from harness import SOURCE, Node, reserve_port, send, wait_until
from harness.cases import fixture, main, skip

HERE = os.path.dirname(os.path.abspath(__file__))

PYTHON_FILES = ["docs/clients/cairn.py", "docs/clients/verify.py", "docs/clients/against_redis.py",
                "tests/integration/clients/play.py", "tests/integration/clients/team.py"]


class Relay(http.server.ThreadingHTTPServer):
    """Passes requests on to the node; what becomes of the first answers is in `faults`."""

    def __init__(self, node):
        super().__init__(("127.0.0.1", 0), Passing)
        self.node = node
        self.faults = ["lost", None, None, None, "lost", "503", "unknown"]
        self.faults += [None, None, None, "cut", "dated"]  # of the page of events with a foreign cursor
        self.bodies = []  # that came
        self.hints_removed = 0
        threading.Thread(target=self.serve_forever, daemon=True).start()

    def url(self):
        return "http://127.0.0.1:%d" % self.server_port


class Passing(http.server.BaseHTTPRequestHandler):
    protocol_version = "HTTP/1.1"

    def log_message(self, *_):
        pass

    def do_GET(self):
        self.pass_on(None)

    def do_POST(self):
        body = self.rfile.read(int(self.headers["Content-Length"]))
        self.server.bodies.append(body)
        self.pass_on(body)

    do_PUT = do_POST

    def pass_on(self, body):
        fault = self.server.faults.pop(0) if self.server.faults else None
        if fault == "503":
            self.reply(503, b'{"code":"overloaded"}')
            return
        if fault == "dated":
            self.reply(503, b"<html>", retry_after="Fri, 31 Dec 1999 23:59:59 GMT")
            return
        answer = send(self.server.node, self.command, self.path,
                      [(name, self.headers[name]) for name in ("Content-Type", "Authorization")
                       if name in self.headers], body)
        if fault == "lost":
            self.close_connection = True
            self.connection.shutdown(socket.SHUT_RDWR)
            return
        if fault == "unknown":
            told = json.loads(answer.body)
            told["results"][1] = dict(told["results"][1], outcome="unavailable")
            answer.body = json.dumps(told).encode()
        # In one hunt, results lack the optional `last_seq`.
        if self.path == "/hunt" and json.loads(body)["hunt"] == "player" and b'"last_seq"' in answer.body:
            told = json.loads(answer.body)
            del told["results"][0]["last_seq"]
            answer.body = json.dumps(told).encode()
            self.server.hints_removed += 1
        assert fault != "cut" or answer.status == 410, answer.body
        self.reply(answer.status, answer.body, cut=fault == "cut")

    def reply(self, status, body, retry_after="1", cut=False):
        """Then closes the connection without notice, as a node does to make room."""
        self.send_response(status)
        self.send_header("Retry-After", retry_after)
        self.send_header("Content-Length", str(len(body)))
        self.end_headers()
        self.wfile.write(body[:5] if cut else body)
        self.close_connection = True


CLUB = b"""
hunt: club
plane: flat
join: { code: HAFEN }
treasures: [{ id: gate, at: { x: 0, y: 0 }, radius: 10, points: 10 }]
"""


ADMIN = "sesame"
DIRECT = dict(os.environ, NO_PROXY="127.0.0.1", no_proxy="127.0.0.1")


def put_hunt(node, name, text):
    headers = [("Content-Type", "application/yaml"), ("Authorization", "Bearer " + ADMIN)]
    answer = send(node, "PUT", "/v1/hunts/" + name, headers, text)
    assert answer.status == 200, answer.body
    epoch = int(json.loads(answer.body)["active_from_epoch"])
    wait_until("the hunt", lambda: int(json.loads(send(node, "GET", "/v1/cluster").body)["epoch"]) >= epoch)


def play(node, command):
    """Has a client play, and looks at what it says and at what it sent."""
    player = str(uuid.uuid4())
    relay = Relay(node)
    with ExitStack() as stack:
        nobody = "http://127.0.0.1:%d" % reserve_port(stack)
        done = subprocess.run(command + [player, str(int(time.time() * 1000)), nobody, relay.url()],
                              stdout=subprocess.PIPE, env=DIRECT, timeout=60, check=True)
    relay.shutdown()
    relay.server_close()
    assert json.loads(done.stdout) == [
        ["Anna", "0", "found"],
        [403, "other_player"],
        ["1", "found", "gate", True],
        ["2", "nothing", "", True],
        "2",
        ["found", "gate"],
        [410, "cursor_gone"],
        [400, "wrong_type", "claims[0].player"],
        ["unavailable", "unavailable"],
    ], done.stdout
    assert not relay.faults
    join, again, _, _, lost, refused, partly, rest, _ = relay.bodies
    assert join == again
    assert lost == refused == partly
    assert json.loads(rest)["claims"] == json.loads(lost)["claims"][1:]


def put_team_hunts(node):
    """A chain of five questions: a claim that overtakes its predecessor finds nothing."""
    chain = [{"id": "q%d" % at, "answers": ["éléphant"], "points": 10, "requires": ["q%d" % (at - 1)] if at else []}
             for at in range(5)]
    gate = {"id": "gate", "at": {"x": 0, "y": 0}, "radius": 5, "answers": ["42"], "points": 1}
    own_clock = {"timing": "player", "claim_ttl_ms": 3600000}
    for name, keys in (("server", {}), ("player", own_clock), ("late", own_clock)):
        hunt = {"hunt": name, "plane": "flat", "join": {"code": "HAFEN", "closed": True},
                "rate": {"claims": 2, "per_ms": 100}, "treasures": [gate, *chain], **keys}
        put_hunt(node, name, json.dumps(hunt).encode())
    # Only a team that joined in time makes late claims. The clients know these keys.
    headers = [("Content-Type", "application/json"), ("Authorization", "Bearer " + ADMIN)]
    for key in ("the-late-team-of-python", "the-late-team-of-typescript"):
        assert send(node, "POST", "/v1/hunts/late/join", headers, json.dumps({"key": key}).encode()).status == 200
    closes_s = int(time.time()) + 2
    closed = {"closes_at": time.strftime("%Y-%m-%dT%H:%M:%SZ", time.gmtime(closes_s)), "late_ms": 3600000}
    put_hunt(node, "late", json.dumps({**hunt, **closed}).encode())
    wait_until("the end of the hunt", lambda: time.time() > closes_s)


def play_team(node, command):
    relay = Relay(node)
    relay.faults = [None, None, "lost"] + [None] * 6 + ["lost"]
    relay.faults *= 3
    done = subprocess.run(command + [ADMIN, relay.url(), relay.url()], stdout=subprocess.PIPE, env=DIRECT,
                          timeout=120, check=True)
    relay.shutdown()
    relay.server_close()
    team = [
        ["Foxes", True],  # the token is kept
        [422, 0],  # an invalid claim leaves the queue
        ["found"],
        [401, 5],  # a revoked token leaves it alone
        ["found"] * 5,
        "51",
    ]
    # Made just before the end: the bucket has two tokens, and gets one more.
    late = [["found", "found", "found", "rate_limited"]]
    assert json.loads(done.stdout) == team + team + late, done.stdout
    assert relay.hints_removed == 1, relay.hints_removed
    assert not relay.faults


@fixture
def typescript(folder):
    require("tsc", "node")
    subprocess.run(["tsc", "--strict", "--noUnusedLocals", "--target", "es2022", "--lib", "es2022,dom",
                    "--typeRoots", folder, "--module", "commonjs", "--rootDir", SOURCE, "--outDir", folder,
                    os.path.join(HERE, "clients/play.ts"), os.path.join(HERE, "clients/team.ts")], check=True)
    return os.path.join(folder, "tests/integration/clients")


def require(*tools):
    for tool in tools:
        if shutil.which(tool) is None:
            skip("%s is missing; ./dev install brings it" % tool)


@fixture
def level_4(stack):
    node = stack.enter_context(Node(level=4))
    put_hunt(node, "harbour", (SOURCE / "configs/hunts/harbour.yaml").read_bytes())
    put_hunt(node, "club", CLUB)
    return node


@fixture
def current(stack):
    node = stack.enter_context(Node(token=ADMIN))
    put_team_hunts(node)
    return node


def test_the_python_client_has_correct_types(folder):
    require("mypy")
    subprocess.run(["mypy", "--strict", "--cache-dir", folder] + PYTHON_FILES,
                   cwd=SOURCE, env=dict(os.environ, MYPYPATH="docs/clients", PYTHONPATH=""), check=True)


def test_a_python_player_counts_once(level_4):
    play(level_4, [sys.executable, os.path.join(HERE, "clients/play.py")])


def test_a_typescript_player_counts_once(typescript, level_4):
    play(level_4, ["node", typescript + "/play.js"])


def test_a_python_team_has_two_devices(current):
    play_team(current, [sys.executable, os.path.join(HERE, "clients/team.py")])


def test_a_typescript_team_has_two_devices(typescript, current):
    play_team(current, ["node", typescript + "/team.js"])


if __name__ == "__main__":
    main()
