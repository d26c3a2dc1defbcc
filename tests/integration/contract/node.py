"""A real cairnd, and a client that sends what it is told to, byte for byte."""

import contextlib
import http.client
import os
import re
import shutil
import signal
import socket
import subprocess
import tempfile
import time

WAIT_S = 60

HTTP_THREADS = int(os.environ.get("CAIRN_HTTP_THREADS", "0"))

CONFIG = """
node: { name: %(name)s, data: %(folder)s/data, zone: '%(zone)s' }
http: { listen: '127.0.0.1:0', admin_token_file: '%(token)s', backend_token_file: '%(backend)s', cors: ['https://play.example'] }
peer: { listen: 'tcp://127.0.0.1:0' }
cluster: { %(origin)s, ranges: %(ranges)d, replicas: %(replicas)d, epoch_ms: %(epoch_ms)d, players_max: %(players_max)d%(cluster)s }
limits: { request_ms: %(request_ms)d, connections: %(connections)d, body_bytes: %(body_bytes)d, readers: %(readers)d }
"""


class Node:
    """In a folder of its own; a context manager, which kills it at the end. It founds a cluster, or
    joins by the peer address of one that runs. `more`: other sections of its configuration;
    `cluster`: further keys of that section."""

    def __init__(self, ranges=4, epoch_ms=100, players_max=1000, request_ms=10000, connections=1000,
                 body_bytes=1 << 20, token=None, backend=None, name="n1", replicas=3, join=None, level=None,
                 readers=100, more="", zone="", cluster="", threads=HTTP_THREADS):
        self.threads = threads
        self.folder = tempfile.mkdtemp(prefix="cairn-test-contract-")
        origin = "join: ['%s']" % join if join else "found: true"
        cluster += ", level: %d" % level if level else ""
        settings = dict(locals(), folder=self.folder, token="", backend="")
        for key, secret in (("token", token), ("backend", backend)):
            if secret is not None:
                settings[key] = self.folder + "/" + key
                with open(settings[key], "w") as file:
                    file.write(secret + "\n")
                os.chmod(settings[key], 0o600)
        with open(self.folder + "/n1.yaml", "w") as file:
            file.write(CONFIG % settings + more)
        self.said = open(self.folder + "/err", "wb")
        self.launch()

    def launch(self):
        self.process = subprocess.Popen(
            [os.path.join(os.environ.get("CAIRN_BIN", "build/dev/bin"), "cairnd"),
             "--config", self.folder + "/n1.yaml", "--set=http.threads=%d" % self.threads],
            stdout=subprocess.PIPE, stderr=self.said)

    def __enter__(self):
        line = self.process.stdout.readline().decode()
        if not line.startswith("ready "):
            with open(self.folder + "/err") as file:
                raise AssertionError("it is not ready: '%s'\n%s" % (line, file.read()))
        self.port = int(line.split("http=127.0.0.1:")[1].split()[0])
        self.peer = line.split("peer=")[1].split()[0]
        return self

    def __exit__(self, *_):
        self.process.send_signal(signal.SIGKILL)
        self.process.wait()
        self.process.stdout.close()
        self.said.close()
        shutil.rmtree(self.folder)

    def restart(self):
        """Kills the node, and starts it with the same data directory. Its ports change."""
        self.process.send_signal(signal.SIGKILL)
        self.process.wait()
        self.process.stdout.close()
        self.launch()
        self.__enter__()

    def connect(self):
        return socket.create_connection(("127.0.0.1", self.port), timeout=WAIT_S)


class Answer:
    def __init__(self, response):
        self.status = response.status
        self.headers = response.msg
        self.body = response.read()
        self.value = None

    def header(self, name):
        """All fields of that name, as one."""
        values = self.headers.get_all(name)
        return ", ".join(values) if values else None


class Beginning(Answer):
    """Of an answer without an end: up to an empty line behind `text`."""

    def __init__(self, response, text):
        self.status = response.status
        self.headers = response.msg
        self.body = b""
        self.value = None
        while text not in self.body or not self.body.endswith(b"\n\n"):
            line = response.readline()
            assert line, "it ended: %s" % self.body
            self.body += line


def receive(connection, method):
    response = http.client.HTTPResponse(connection, method=method)
    response.begin()
    return Answer(response)


def head_of(method, target, headers):
    lines = ["%s %s HTTP/1.1" % (method, target), "Host: localhost"]
    lines += ["%s: %s" % field for field in headers]
    return ("\r\n".join(lines) + "\r\n\r\n").encode()


def send(node, method, target, headers=(), body=None, connection=None):
    """Asks on a connection of its own, or on the one given. `headers`: pairs."""
    headers = list(headers)
    if body is not None and not any(name == "Content-Length" for name, _ in headers):
        headers.append(("Content-Length", str(len(body))))
    with contextlib.ExitStack() as stack:
        if connection is None:
            connection = stack.enter_context(node.connect())
            headers.append(("Connection", "close"))
        connection.sendall(head_of(method, target, headers) + (body or b""))
        return receive(connection, method)


def metric(node, name):
    return float(re.search(r"^%s (\S+)$" % re.escape(name), send(node, "GET", "/metrics").body.decode(), re.M)[1])


@contextlib.contextmanager
def stopped(node):
    node.process.send_signal(signal.SIGSTOP)
    yield
    node.process.send_signal(signal.SIGCONT)


def wait_until(what, condition, seconds=WAIT_S):
    """Asks again and again for the condition's value; None and False are none yet."""
    until = time.monotonic() + seconds
    while time.monotonic() < until:
        value = condition()
        if value:
            return value
        time.sleep(0.02)
    raise AssertionError("gave up waiting for " + what)
