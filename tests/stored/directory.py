"""A cairnd on a data directory that is given, and everything that it tells of what is in there."""

import json
import os
import signal
import subprocess
import sys
import uuid

sys.dont_write_bytecode = True
sys.path.insert(0, os.path.join(os.path.dirname(os.path.abspath(__file__)), "..", "integration",
                                "contract"))

from node import send, wait_until  # noqa: E402

CONFIG = """
node: {{ name: n1, data: '{folder}/{data}' }}
http: {{ listen: '127.0.0.1:0'{http} }}
peer: {{ listen: 'tcp://127.0.0.1:0' }}
cluster: {{ found: true, ranges: 4, epoch_ms: {epoch_ms}, players_max: 2000{more} }}
disk: {{ snapshot_bytes: 4096, reserve_bytes: 0 }}
"""

HUNTS = ("quay", "land", "prizes")
PLAYERS = 24
CORRECTED = "hand"  # the hunt in which an organiser did everything that he can
CORRECTED_PLAYERS = 7

# What only time changes.
PASSING = {"epoch", "settled_through_epoch", "rank_epoch", "told_through_epoch", "next_cursor"}


def player(number):
    return str(uuid.UUID(int=number << 64 | number))


class Node:
    """A context manager, which kills the process at the end. It waits until the node serves, unless
    the arguments make it do something else."""

    def __init__(self, program, folder, arguments=(), data="data", epoch_ms=1000, more="", http="", ready=True):
        with open(folder + "/n1.yaml", "w", encoding="utf-8") as file:
            file.write(CONFIG.format(folder=folder, data=data, epoch_ms=epoch_ms, more=more, http=http))
        self.folder, self.ready = folder, ready
        with open(folder + "/err", "ab") as said:
            self.process = subprocess.Popen(
                [program, "--config", folder + "/n1.yaml", *arguments],
                stdout=subprocess.PIPE, stderr=said)

    def complaint(self):
        """What this and earlier ones of the folder said on standard error."""
        with open(self.folder + "/err", encoding="utf-8") as file:
            return file.read()

    def __enter__(self):
        if not self.ready:
            return self
        line = self.process.stdout.readline().decode()
        if not line.startswith("ready "):
            self.__exit__()
            raise AssertionError("it is not ready: '%s'\n%s" % (line, self.complaint()))
        self.port = int(line.split("http=127.0.0.1:")[1].split()[0])
        self.peer = line.split("peer=")[1].split()[0]
        return self

    def __exit__(self, *_):
        self.process.send_signal(signal.SIGKILL)
        self.process.wait()
        self.process.stdout.close()

    def connect(self):
        """What `send` asks for."""
        import socket
        return socket.create_connection(("127.0.0.1", self.port), timeout=60)

    def get(self, target):
        answer = send(self, "GET", target)
        return answer.status, json.loads(answer.body)


def targets():
    """Everything that can be asked about the hunts and those who played them."""
    yield "/v1/hunts"
    for hunt in HUNTS:
        base = "/v1/hunts/" + hunt
        yield base
        yield base + "/leaderboard?limit=100"
        yield base + "/awards"
        for number in range(1, PLAYERS + 1):
            yield "%s/players/%s" % (base, player(number))
            for seq in range(1, 11):
                yield "%s/players/%s/actions/%d" % (base, player(number), seq)
        yield "%s/leaderboard/around/%s?limit=3" % (base, player(3))
    yield from corrected_targets()


def corrected_targets():
    base = "/v1/hunts/" + CORRECTED
    for more in ("", "/leaderboard?limit=100", "/awards", "/players?limit=100",
                 "/treasures/gate/finders?limit=100", "/treasures/cup/finders?limit=100"):
        yield base + more
    for number in range(1, CORRECTED_PLAYERS + 1):
        yield "%s/players/%s" % (base, player(number))
        for seq in range(1, 4):
            yield "%s/players/%s/actions/%d" % (base, player(number), seq)


def without_passing(value):
    """The answer without what is another one at each moment, at any depth."""
    if isinstance(value, dict):
        return {name: without_passing(member) for name, member in value.items()
                if name not in PASSING}
    if isinstance(value, list):
        return [without_passing(member) for member in value]
    return value


def ask(node, question, passing=False):
    """The status of the answer, and what it says: text, or JSON without what passes. (A problem's words may
    get better: its code counts.) A question is a path, and perhaps " as TOKEN", for a player elsewhere,
    " publicly", for anybody elsewhere, or " {...}", which is posted."""
    target, _, more = question.partition(" ")
    if more.startswith("{"):
        answer = send(node, "POST", target, [("Content-Type", "application/json")], more.encode())
    elif more == "publicly":
        answer = send(node, "GET", target, [("X-Forwarded-For", "192.0.2.7")])
    elif more:
        answer = send(node, "GET", target, [("Authorization", "Bearer " + more[len("as "):]),
                                            ("X-Forwarded-For", "192.0.2.7")])
    else:
        answer = send(node, "GET", target)
    if answer.header("Content-Type").startswith("text/plain"):
        return [answer.status, answer.body.decode()]
    if answer.header("Content-Type").startswith("image/"):
        return [answer.status, {"type": answer.header("Content-Type"), "hex": answer.body.hex()}]
    value = json.loads(answer.body)
    if answer.status != 200:
        return [answer.status, value["code"]]
    return [answer.status, value if passing else without_passing(value)]


def everything(node, questions=None):
    """Each question with its answer; without any, all that can be asked about the hunts of the first releases."""
    return {question: ask(node, question) for question in questions or targets()}


def wait_for_boards(node):
    """Until a board is complete that counts all that was logged before."""
    begun = int(node.get("/v1/cluster")[1]["epoch"])

    def passed():
        status, latest = node.get("/v1/epochs/latest")
        return status == 200 and int(latest["epoch"]) > begun + 1

    wait_until("a complete epoch", passed)
