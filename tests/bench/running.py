"""The nodes of one cluster under measurement, all on this machine: n1 founds it, the others join by
its address."""

import datetime
import json
import re
import time
from collections.abc import Callable
from functools import partial
from typing import Any

from bench.node import BenchNode
from harness import Cluster, Failure, wait_until

LOOK_S = 0.005
JOINING = re.compile(r"^(\S+) \S+ joining a cluster", re.MULTILINE)


class BenchCluster(Cluster):
    """with BenchCluster(bin, out, epoch_ms) as cluster: each range has three voters and the hunt is
    active."""

    def __init__(self, bin_folder: str, out_folder: str, epoch_ms: int, size: int = 3,
                 new_node: Callable[..., BenchNode] = BenchNode) -> None:
        super().__init__(size, {"epoch_ms": epoch_ms}, partial(new_node, bin_folder, out_folder))
        self.joins_ms: list[float] = []  # how long it took until all knew of a join

    def open(self) -> None:
        self.add()
        while len(self.nodes) < self.size:
            self._time_join(self.add())
        for node in self.nodes:
            node.know([other.peer for other in self.nodes if other is not node])
        self.wait_whole()
        self.wait_spread()
        self.nodes[0].put_hunt()

    def _time_join(self, node: BenchNode) -> None:
        """From the moment at which a node begins to join until all list it as a member."""
        for one in self.nodes:
            wait_until(f"{one.name} to know {node.name}", lambda: self._lists(one, node.name), pause_s=LOOK_S)
        known = time.time()
        found = JOINING.search(node.whole_log())
        if found is None:
            raise Failure(f"{node.name} does not say when it began to join: " + node.log_tail())
        began = datetime.datetime.fromisoformat(found[1].replace("Z", "+00:00"))
        self.joins_ms.append(1000 * (known - began.timestamp()))

    @staticmethod
    def _lists(node: BenchNode, name: str) -> bool:
        return any(member["name"] == name for member in node.view()["members"])

    def wait_whole(self) -> None:
        """Until all nodes see a leader and three voters in each range."""
        def whole(node: BenchNode) -> bool:
            ranges = node.view()["ranges"]
            return ranges != [] and all(len(one["voters"]) == 3 and "leader" in one
                                        for one in ranges)

        for node in self.nodes:
            node.wait("three voters in each range", lambda one=node: whole(one))

    def wait_spread(self) -> None:
        """Until each node leads its share of the ranges."""
        def spread() -> bool:
            view = self.nodes[0].view()
            return all(member["leads"] >= len(view["ranges"]) // self.size
                       for member in view["members"])

        self.nodes[0].wait("leaders on all nodes", spread)

    def led_by(self, node: BenchNode) -> list[int]:
        """The ranges that the node leads."""
        return [one["range"] for one in node.view()["ranges"] if one.get("leader") == node.name]

    def busiest(self) -> BenchNode:
        """The node that leads the most ranges."""
        return max(self.nodes, key=lambda node: len(self.led_by(node)))

    def restart(self, node: BenchNode) -> None:
        node.restart()
        self.wait_whole()


def read_record(path: str) -> list[dict[str, Any]]:
    """The claims of a file that cairn-load wrote."""
    with open(path, encoding="utf-8") as file:
        return [json.loads(line) for line in file]


def answered_again_ms(record: list[dict[str, Any]], killed_at: float,
                      ranges: list[int]) -> list[float]:
    """For each range: when the first claim was answered that was sent after the kill."""
    killed_us = killed_at * 1e6
    first: dict[int, float] = {}
    for claim in record:
        if claim["invoked_us"] <= killed_us or "result" not in claim:
            continue
        number = claim["result"]["range"]
        after_ms = (claim["returned_us"] - killed_us) / 1000
        first[number] = min(after_ms, first.get(number, after_ms))
    silent = [number for number in ranges if number not in first]
    if silent:
        raise Failure(f"after the kill no claim of these ranges was answered: {silent}")
    return [first[number] for number in ranges]
