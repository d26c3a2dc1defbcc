"""Real nodes whose clocks are a year ahead of their logs, rightly or wrongly (libfaketime).

    test_year_off.py KERNEL_CLOCK_LIBRARY [--long]
"""

import contextlib
import glob
import json
import time
import uuid
from pathlib import Path

from harness import Node, insist, send, wait_until
from harness.cases import ARGUMENTS, main, only_if, skip

FAKETIME = glob.glob("/usr/lib/*/faketime/libfaketimeMT.so.1")
HUNT = b"{hunt: fair, plane: flat, treasures: [{id: cup, at: {x: 0, y: 0}, radius: 9, points: 5, supply: 9}]}"


class ClockNode(Node):
    """Its ports are fixed: it prints no ready line while it doubts its clock, and its peers must find it again."""

    def __init__(self, stack, name, host="127.0.0.1", join=None):
        if not FAKETIME:
            skip("libfaketime is missing; ./dev install brings it")
        super().__init__(name, join=join and join.peer, defaults={"disk.reserve_bytes": 0}, threads=None, ranges=2,
                         epoch_ms=100)
        stack.callback(self.close)
        self.reserve_ports(host)
        self.environment = {"LD_PRELOAD": ARGUMENTS[0] + " " + FAKETIME[0], "FAKETIME_NO_CACHE": "1",
                            "CAIRN_SYNCHRONISED": self.folder + "/synchronised",
                            "FAKETIME_TIMESTAMP_FILE": self.folder + "/clock", "FAKETIME_DONT_FAKE_MONOTONIC": "1"}
        self.start_at(0)

    def set_clock(self, days):
        Path(self.folder, "next").write_text(f"+{days}d\n")
        Path(self.folder, "next").rename(Path(self.folder, "clock"))

    def start_at(self, days, *arguments):
        self.set_clock(days)
        self.start(*arguments)

    def get(self, target):
        assert self.is_running(), self.log_tail()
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
    first = ClockNode(stack, "n1", hosts[0])
    nodes = [first, ClockNode(stack, "n2", hosts[1], first), ClockNode(stack, "n3", hosts[2], first)]
    for node in nodes:
        node.await_ready()
    wait_until("three voters", lambda: all(
        len(one["voters"]) == 3 for one in json.loads(first.get("/v1/cluster")[1])["ranges"]))
    first.publish()
    first.win(0)
    for node in nodes:
        node.kill()
    return nodes


@only_if("--long" not in ARGUMENTS)
def test_a_lone_node_waits_for_evidence(stack):
    node = ClockNode(stack, "n1")
    node.publish()
    node.win(0)
    node.kill()
    node.start_at(3650)
    node.await_refusal("days ahead of the log")
    node.set_clock(365)  # as NTP does after a boot
    node.await_refusal("365 days ahead of the log")
    Path(node.folder, "synchronised").touch()
    node.win(365)


@only_if("--long" not in ARGUMENTS)
def test_a_desk_token_expires(stack):
    node = ClockNode(stack, "n1")
    node.publish()
    short, long = (insist(node, "POST", "/v1/hunts/fair/desk", {"hours": hours}, status=200).value["token"]
                   for hours in (23, 25))
    insist(node, "GET", "/v1/hunts/fair/awards", token=short, status=200)
    node.kill()
    node.start_at(1)
    node.await_ready()
    insist(node, "GET", "/v1/hunts/fair/awards", token=long, status=200)
    page = f"/v1/hunts/fair/players/{uuid.uuid4()}"
    for method, target in (("GET", "/v1/hunts/fair/awards?voucher=00000000"), ("GET", page),
                           ("GET", page + "/corrections"), ("PUT", page + "/adjustments/handed-cup"),
                           ("DELETE", page + "/adjustments/handed-cup")):
        assert insist(node, method, target, b"", short, status=401).value["why"] == "expired", (method, target)


@only_if("--long" in ARGUMENTS)
def test_three_hosts_vouch_for_each_other(stack):
    nodes = trio(stack, ["127.0.0.1", "127.0.0.2", "127.0.0.3"])
    for node, days in zip(nodes, (365, 365, 3650)):
        node.start_at(days)
    nodes[0].win(365)
    nodes[2].await_refusal("agree with the running nodes")
    nodes[2].set_clock(365)
    nodes[2].win(365)


@only_if("--long" in ARGUMENTS)
def test_nodes_on_one_host_need_the_flag_once(stack):
    nodes = trio(stack, ["127.0.0.1"] * 3)
    for node in nodes:
        node.start_at(365)
    for node in nodes:
        wait_until("its peers", lambda: "ahead of the log" in node.get("/readyz")[1])
    time.sleep(2.5)  # nothing must happen during two rounds of probes
    for node in nodes:
        node.await_refusal("from other hosts")
    nodes[0].kill()
    nodes[0].start_at(365, "--allow-clock-jump")
    for node in nodes:
        node.win(365)


if __name__ == "__main__":
    main()
