"""The hunt `rush`, and players who keep coming while a cluster is backed up, changed or upgraded."""

import json
import threading
import time
import uuid

from harness import is_replicated, send
from stored.directory import stored_node, wait_for_boards

RUSH = b"""
hunt: rush
plane: flat
rate: { claims: 1000, per_ms: 1000 }
treasures:
  - { id: open, at: { x: 0, y: 0 }, radius: 10, points: 10 }
  - { id: rare, at: { x: 1000, y: 0 }, radius: 10, points: 50, supply: 2000 }
  - { id: few, at: { x: 2000, y: 0 }, radius: 10, points: 100, supply: 30 }
"""


class Crowd(threading.Thread):
    """New players without end, each of whom wants all three treasures."""

    def __init__(self, nodes):
        super().__init__()
        self.nodes, self.ended = nodes, threading.Event()
        self.found = {}  # each player who found the open one, and in which epoch

    def run(self):
        number = 0
        while not self.ended.is_set():
            number += 1
            player = str(uuid.UUID(int=number << 64 | 7))
            claims = [{"player": player, "seq": seq + 1, "x": 1000 * seq, "y": 0,
                       "time_ms": int(time.time() * 1000)} for seq in range(3)]
            results = self.send(number, json.dumps({"hunt": "rush", "claims": claims}).encode())
            assert results[0]["outcome"] == "found", results
            self.found[player] = int(results[0]["epoch"])
            time.sleep(0.01)

    def send(self, number, body):
        """Until all of it is judged: nodes that are busy may not know at first."""
        while True:
            answer = send(self.nodes[number % len(self.nodes)], "POST", "/hunt",
                          [("Content-Type", "application/json")], body)
            results = json.loads(answer.body).get("results", [])
            assert answer.status in (200, 503), answer.body
            if results and all(one["outcome"] != "unavailable" for one in results):
                return results
            number += 1
            time.sleep(0.05)

    def __enter__(self):
        self.start()
        return self

    def __exit__(self, *_):
        self.ended.set()
        self.join()


def get(node, target):
    answer = send(node, "GET", target)
    return json.loads(answer.body) if answer.status == 200 else None


def awards_of(node, epoch=""):
    """What was won by the end of the epoch."""
    awards = get(node, "/v1/hunts/rush/awards?limit=1000" + epoch)
    assert not awards or "next_cursor" not in awards, "too many have played"
    return awards and awards["awards"]


def scores_of(found, awards, epoch):
    """Of all who had found something by then."""
    scores = {player: 10 for player, at in found.items() if at <= epoch}
    for treasure in awards:
        for winner in treasure["winners"]:
            scores[winner["player"]] += {"rare": 50, "few": 100}[treasure["treasure"]]
    return scores


def is_whole(node, nodes):
    """Each range has three copies, and no node has all ranges."""
    cluster = get(node, "/v1/cluster")
    holds = [member["replicas"] for member in cluster["members"]]
    return len(holds) == nodes and max(holds) < len(cluster["ranges"]) and is_replicated(node, nodes)


def assert_restores_to(folder, backup, awards, scores):
    stored_node(folder).run_once("--restore", backup)
    with stored_node(folder) as node:
        wait_for_boards(node)
        assert awards_of(node) == awards, "%s\n%s" % (awards, awards_of(node))
        board = get(node, "/v1/hunts/rush/leaderboard?limit=1000")["entries"]
        assert {one["player"]: int(one["score"]) for one in board} == scores
