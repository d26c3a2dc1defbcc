"""PostgreSQL, NATS and a receiver of webhooks, on loopback, with folders of their own. They end with
their context."""

import base64
import contextlib
import glob
import hashlib
import hmac
import http.server
import json
import os
import pwd
import random
import shutil
import signal
import socket
import subprocess
import threading
from pathlib import Path
from typing import Any, Iterator, Optional

from harness import SOURCE, Process, reserve_port, wait_until

PASSWORD = "correct-horse"
SECRET = "whsec_MDEyMzQ1Njc4OWFiY2RlZjAxMjM0NTY3ODlhYmNkZWY="
NATS = shutil.which("nats-server", path="%s:/usr/sbin:%s" % (os.environ["PATH"], SOURCE / "build/tools"))


def missing() -> Optional[str]:
    """A package that is not there."""
    if not glob.glob("/usr/lib/postgresql/*/bin/initdb"):
        return "postgresql"
    return None if NATS else "nats-server"


def secret_file(folder: Path, name: str, text: str) -> str:
    path = folder / name
    path.write_text(text + "\n")
    path.chmod(0o600)
    return str(path)


class Listener(http.server.ThreadingHTTPServer):
    daemon_threads = True

    def handle_error(self, request: Any, client_address: Any) -> None:
        """Whoever called was killed."""


class Server(Process):
    """A server in a new folder of its own."""

    patience_s = 300

    def __init__(self, folder: Path) -> None:
        super().__init__(folder.name, folder / "log", cwd=folder)
        self.folder = folder
        folder.mkdir()


class Postgres(Server):
    """It refuses to be root. Only its socket is there, and it wants a password."""

    def __init__(self, folder: Path, *settings: str, port: int = 5432) -> None:
        super().__init__(folder)
        self.bin = sorted(glob.glob("/usr/lib/postgresql/*/bin"))[-1]
        self.user = self.options["user"] = "postgres" if os.getuid() == 0 else None
        if self.user:
            os.chown(folder, pwd.getpwnam("postgres").pw_uid, -1)
        password = folder / "password"
        password.write_text(PASSWORD + "\n")
        subprocess.run([self.bin + "/initdb", "-D", "data", "-U", "cairn", "-E", "UTF8", "--locale=C", "--no-sync",
                        "--no-instructions", "-A", "scram-sha-256", "--pwfile", "password"],
                       cwd=folder, user=self.user, stdout=subprocess.DEVNULL, check=True)
        self.words = [self.bin + "/postgres", "-D", "data", "-k", str(folder), "-p", str(port),
                      "-c", "listen_addresses=", *(word for setting in settings for word in ("-c", setting))]
        self.url = "postgresql://cairn@/postgres?host=%s" % folder
        self.port = port
        self.open()

    def is_ready(self) -> bool:
        return subprocess.run([self.bin + "/pg_isready", "-q", "-h", str(self.folder), "-p", str(self.port)],
                              check=False).returncode == 0

    def close(self) -> None:
        self.stop(signal.SIGQUIT)  # SIGKILL would leave its shared memory behind

    def ask(self, question: str, url: Optional[str] = None) -> str:
        """The psql on the PATH is a Perl script, whose start costs more than most queries."""
        done = subprocess.run([self.bin + "/psql", "-XAtq", url or self.url, "-c", question],
                              env=dict(os.environ, PGPASSWORD=PASSWORD, PGCLIENTENCODING="UTF8"),
                              capture_output=True, text=True, check=False)
        assert done.returncode == 0, done.stderr
        return done.stdout.strip()

    def events(self, url: Optional[str] = None) -> list[dict[str, Any]]:
        """None if the table does not exist yet."""
        if not self.ask("select to_regclass('hunt_events')", url):
            return []
        return json.loads(self.ask("select coalesce(json_agg(event order by range, hlc), '[]') from hunt_events", url))


class Nats(Server):
    """`authentication` replaces the password in its configuration; client() then does not work."""

    def __init__(self, folder: Path, authentication: Optional[str] = None) -> None:
        super().__init__(folder)
        self.authentication = authentication
        self.port = reserve_port(self.resources)
        (folder / "conf").write_text(
            'listen: "127.0.0.1:%d"\njetstream { store_dir: "%s" }\n' % (self.port, folder) +
            (authentication or 'authorization { user: relay, password: "%s" }\n' % PASSWORD))
        assert NATS is not None
        self.words = [NATS, "-c", "conf"]
        self.url = "nats://127.0.0.1:%d" % self.port
        self.open()

    def is_ready(self) -> bool:
        if self.authentication is not None:
            return "Server is ready" in self.recent_log()
        try:
            with self.client() as client:
                return "error" not in client.ask("$JS.API.INFO")
        except OSError:
            return False

    @contextlib.contextmanager
    def client(self) -> Iterator["NatsClient"]:
        with socket.create_connection(("127.0.0.1", self.port), timeout=30) as connection:
            yield NatsClient(connection)

    def messages(self, stream: str) -> list[dict[str, Any]]:
        """All of them, in order; none if the stream does not exist yet."""
        with self.client() as client:
            state = client.ask("$JS.API.STREAM.INFO." + stream).get("state", {"messages": 0})
            numbers = range(state["first_seq"], state["last_seq"] + 1) if state["messages"] else range(0)
            answers = client.ask_all("$JS.API.STREAM.MSG.GET." + stream, [{"seq": number} for number in numbers])
        return [answer["message"] for answer in answers if "message" in answer]

    def events(self, stream: str) -> list[dict[str, Any]]:
        return [json.loads(base64.b64decode(one["data"])) for one in self.messages(stream)]


class NatsClient:
    """What a test has to ask: https://docs.nats.io/reference/reference-protocols/nats-protocol."""

    def __init__(self, connection: socket.socket) -> None:
        self.connection = connection
        self.stream = connection.makefile("rb")
        self.line()
        options = {"verbose": False, "pedantic": False, "user": "relay", "pass": PASSWORD}
        self.send("CONNECT %s\r\nSUB answers 1\r\nPING\r\n" % json.dumps(options))
        while self.line() != "PONG":
            pass

    def send(self, text: str) -> None:
        self.connection.sendall(text.encode())

    def line(self) -> str:
        line = self.stream.readline()
        if not line:
            raise ConnectionError("it has ended the connection")
        return line.decode().rstrip("\r\n")

    def ask_all(self, subject: str, questions: list[dict[str, Any]]) -> list[dict[str, Any]]:
        """Answers come in order."""
        texts = [json.dumps(question) for question in questions]
        threading.Thread(target=self.send, args=("".join("PUB %s answers %d\r\n%s\r\n" % (subject, len(text), text)
                                                         for text in texts),)).start()
        return [self.answer() for _ in texts]

    def ask(self, subject: str, question: Optional[dict[str, Any]] = None) -> dict[str, Any]:
        return self.ask_all(subject, [question or {}])[0]

    def answer(self) -> dict[str, Any]:
        while True:
            words = self.line().split()
            if words[0] == "PING":
                self.send("PONG\r\n")
            if words[0] == "MSG":
                answer: dict[str, Any] = json.loads(self.stream.read(int(words[-1]) + 2))
                return answer


class Receiver:
    """Takes webhooks, when it is in the mood. `refused`: ids that it never takes, and what it says. `broken`: it
    takes none."""

    def __init__(self, seed: int) -> None:
        self.random = random.Random(seed)
        self.taken: list[tuple[str, dict[str, Any]]] = []
        self.refused: dict[str, int] = {}
        self.broken = False
        self.failures: dict[str, int] = {}  # by id, while it was broken
        self.gone = False
        self.secret = lambda: SECRET
        self.flaky = True  # fails one request in a hundred
        self.lock = threading.Lock()
        receiver = self

        class Handler(http.server.BaseHTTPRequestHandler):
            protocol_version = "HTTP/1.1"
            disable_nagle_algorithm = True

            def do_POST(self) -> None:
                with contextlib.suppress(ConnectionError):
                    receiver.take(self)

            def log_message(self, *_: object) -> None:
                pass

        class Server(Listener):
            def process_request(self, request: Any, client_address: Any) -> None:
                receiver.clients[request] = client_address
                super().process_request(request, client_address)

            def shutdown_request(self, request: Any) -> None:
                receiver.clients.pop(request, None)
                super().shutdown_request(request)

        self.clients: dict[Any, Any] = {}  # the address of each open connection
        self.server = Server(("127.0.0.1", 0), Handler)
        self.url = "http://127.0.0.1:%d/cairn" % self.server.server_port

    def events(self) -> list[dict[str, Any]]:
        """Without duplicates."""
        with self.lock:
            return [body["data"] for body in dict(self.taken).values()]

    def drain(self) -> None:
        """Waits until the requests of relays that have exited are handled. Connections are accepted in order."""
        with socket.create_connection(("127.0.0.1", self.server.server_port)) as last:
            wait_until("the receiver to accept", lambda: last.getsockname() in list(self.clients.values()))
        wait_until("the receiver's connections to close", lambda: not self.clients)

    def __enter__(self) -> "Receiver":
        threading.Thread(target=self.server.serve_forever, daemon=True).start()
        return self

    def __exit__(self, *_: object) -> None:
        self.server.shutdown()
        self.server.server_close()

    def take(self, handler: http.server.BaseHTTPRequestHandler) -> None:
        body = handler.rfile.read(int(handler.headers["Content-Length"]))
        name, when = handler.headers["webhook-id"], handler.headers["webhook-timestamp"]
        code = hmac.new(base64.b64decode(self.secret().removeprefix("whsec_")),
                        ("%s.%s." % (name, when)).encode() + body, hashlib.sha256)
        with self.lock:
            mood = self.random.random() if self.flaky else 0.5
            status = 204
            if handler.headers["webhook-signature"] != "v1," + base64.b64encode(code.digest()).decode():
                status = 401
            elif self.broken:
                status = 500
                self.failures[name] = self.failures.get(name, 0) + 1
            elif self.gone:
                status = 410
            elif name in self.refused:
                status = self.refused[name]
            elif mood < 0.005:
                status = 503
            if status == 204:
                self.taken.append((name, json.loads(body)))
        if status == 204 and mood > 0.995:  # taken, and nobody is told
            handler.close_connection = True
            handler.connection.shutdown(socket.SHUT_RDWR)
            return
        handler.send_response(status)
        handler.send_header("Content-Length", "0")
        handler.end_headers()
