#!/usr/bin/python3
"""Real nodes whose clocks are a year ahead of their logs, rightly or wrongly (libfaketime).

    test_year_off.py KERNEL_CLOCK_LIBRARY [--long]
"""

import contextlib
import glob
import json
import os
import socket
import subprocess
import sys
import tempfile
import time
import uuid
from pathlib import Path

sys.dont_write_bytecode = True
sys.path.insert(0, os.path.join(os.path.dirname(os.path.abspath(__file__)), "contract"))

from node import send, wait_until  # noqa: E402

BIN = os.environ.get("CAIRN_BIN", "build/dev/bin")
FAKETIME = glob.glob("/usr/lib/*/faketime/libfaketimeMT.so.1")
CONFIG = """
node: {{ name: {name}, data: '{folder}/data' }}
http: {{ listen: '127.0.0.1:{port}' }}
peer: {{ listen: '{peer}' }}
cluster: {{ {origin}, ranges: 2, epoch_ms: 100 }}
disk: {{ reserve_bytes: 0 }}
"""
HUNT = b"{hunt: fair, plane: flat, treasures: [{id: cup, at: {x: 0, y: 0}, radius: 9, points: 5, supply: 9}]}"


def free_port(host):
    with socket.create_server((host, 0)) as server:
        return server.getsockname()[1]


class Node:
    def __init__(self, stack, name, host="127.0.0.1", join=None):
        self.folder = Path(stack.enter_context(tempfile.TemporaryDirectory(prefix="cairn-year-")))
        self.port, self.peer = free_port("127.0.0.1"), f"tcp://{host}:{free_port(host)}"
        origin = f"join: ['{join.peer}']" if join else "found: true"
        (self.folder / "config").write_text(CONFIG.format(name=name, origin=origin, **vars(self)))
        self.start(0)
        stack.callback(self.kill)

    def set_clock(self, days):
        (self.folder / "next").write_text(f"+{days}d\n")
        (self.folder / "next").rename(self.folder / "clock")

    def start(self, days, *arguments):
        self.set_clock(days)
        self.process = subprocess.Popen(
            [BIN + "/cairnd", "--config", self.folder / "config", *arguments], stdout=subprocess.DEVNULL, env={
                "LD_PRELOAD": sys.argv[1] + " " + FAKETIME[0], "CAIRN_SYNCHRONISED": self.folder / "synchronised",
                "FAKETIME_TIMESTAMP_FILE": self.folder / "clock", "FAKETIME_NO_CACHE": "1",
                "FAKETIME_DONT_FAKE_MONOTONIC": "1"})

    def kill(self):
        self.process.kill()
        self.process.wait()

    def connect(self):
        return socket.create_connection(("127.0.0.1", self.port), timeout=60)

    def get(self, target):
        assert self.process.poll() is None
        with contextlib.suppress(ConnectionError):
            answer = send(self, "GET", target)
            return answer.status, answer.body.decode()
        return 0, ""

    def await_ready(self):
        wait_until("readiness", lambda: self.get("/readyz")[0] == 200)

    def await_refusal(self, reason):
        wait_until(reason, lambda: reason in self.get("/readyz")[1])
        assert self.get("/readyz")[0] == 503 and self.get("/healthz")[0] == 200

    def publish(self):
        self.await_ready()
        answer = send(self, "PUT", "/v1/hunts/fair", [("Content-Type", "application/yaml")], HUNT)
        active = int(json.loads(answer.body)["active_from_epoch"])
        wait_until("the hunt", lambda: int(json.loads(self.get("/v1/cluster")[1])["epoch"]) > active)

    def win(self, days):
        """A new player's claim is stamped with that day, and settled."""
        self.await_ready()
        player = str(uuid.uuid4())
        claim = {"player": player, "seq": 1, "x": 0, "y": 0, "time_ms": int((time.time() + days * 86400) * 1000)}

        def result():
            answer = send(self, "POST", "/hunt", [("Content-Type", "application/json")],
                          json.dumps({"hunt": "fair", "claims": [claim]}).encode())
            first = json.loads(answer.body).get("results", [{}])[0]
            return first if first.get("outcome") in ("pending", "won") else None

        assert abs((int(wait_until("a result", result)["hlc"]) >> 12) / 1000 - claim["time_ms"]) < 600000
        wait_until("the award", lambda: player in self.get("/v1/hunts/fair/awards")[1])


def trio(stack, hosts):
    first = Node(stack, "n1", hosts[0])
    nodes = [first, Node(stack, "n2", hosts[1], first), Node(stack, "n3", hosts[2], first)]
    for node in nodes:
        node.await_ready()
    wait_until("three voters", lambda: all(
        len(one["voters"]) == 3 for one in json.loads(first.get("/v1/cluster")[1])["ranges"]))
    first.publish()
    first.win(0)
    for node in nodes:
        node.kill()
    return nodes


def a_lone_node_waits_for_evidence(stack):
    node = Node(stack, "n1")
    node.publish()
    node.win(0)
    node.kill()
    node.start(3650)
    node.await_refusal("days ahead of the log")
    node.set_clock(365)  # as NTP does after a boot
    node.await_refusal("365 days ahead of the log")
    (node.folder / "synchronised").touch()
    node.win(365)


def three_hosts_vouch_for_each_other(stack):
    nodes = trio(stack, ["127.0.0.1", "127.0.0.2", "127.0.0.3"])
    for node, days in zip(nodes, (365, 365, 3650)):
        node.start(days)
    nodes[0].win(365)
    nodes[2].await_refusal("agree with the running nodes")
    nodes[2].set_clock(365)
    nodes[2].win(365)


def nodes_on_one_host_need_the_flag_once(stack):
    nodes = trio(stack, ["127.0.0.1"] * 3)
    for node in nodes:
        node.start(365)
    for node in nodes:
        wait_until("its peers", lambda: "ahead of the log" in node.get("/readyz")[1])
    time.sleep(2.5)  # nothing must happen during two rounds of probes
    for node in nodes:
        node.await_refusal("from other hosts")
    nodes[0].kill()
    nodes[0].start(365, "--allow-clock-jump")
    for node in nodes:
        node.win(365)


def main():
    if not FAKETIME:
        print("skipped: libfaketime is not installed")
        sys.exit(77)
    several = (three_hosts_vouch_for_each_other, nodes_on_one_host_need_the_flag_once)
    for story in several if "--long" in sys.argv else (a_lone_node_waits_for_evidence,):
        with contextlib.ExitStack() as stack:
            story(stack)
        print("ok", story.__name__, flush=True)


if __name__ == "__main__":
    main()
