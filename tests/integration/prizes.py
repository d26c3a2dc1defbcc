"""A limited treasure that more players claim than can win it, checked from the responses alone."""

import itertools
import time
from collections.abc import Sequence
from concurrent.futures import ThreadPoolExecutor
from typing import NamedTuple

from harness import Endpoint, insist, wait_until
from stored.directory import player

BATCH = 8  # new players for each node
_numbers = itertools.count(1000)


class Claim(NamedTuple):
    """Sorts as settlement does."""

    hlc: int
    range: int
    log_index: int
    player: str


class Prize:
    """A treasure at (x, 0)."""

    def __init__(self, hunt: str, treasure: str, x: int) -> None:
        self.base, self.treasure, self.x = "/v1/hunts/" + hunt, treasure, x
        self.winners: list[str] = []  # as last checked
        self.accepted: list[Claim] = []  # since then

    def claim(self, nodes: Sequence[Endpoint]) -> None:
        """Sends a batch to each node at the same time."""
        def send_batch(node: Endpoint, players: list[str]) -> list[Claim]:
            claims = [{"player": one, "seq": 1, "x": self.x, "y": 0, "time_ms": int(time.time() * 1000)}
                      for one in players]
            results = insist(node, "POST", self.base + "/claims", {"claims": claims}, status=200,
                             retry=lambda answer: answer.status == 503 or b'"unavailable"' in answer.body)
            return [Claim(int(one["hlc"]), one["range"], int(one["log_index"]), one["player"])
                    for one in results.value["results"] if one["outcome"] in ("pending", "won", "lost")]

        batches = [[player(next(_numbers)) for _ in range(BATCH)] for _ in nodes]
        with ThreadPoolExecutor(len(nodes)) as pool:
            self.accepted += itertools.chain(*pool.map(send_batch, nodes, batches))

    def listed_winners(self, node: Endpoint) -> list[str]:
        awards = insist(node, "GET", self.base + "/awards?limit=1000", status=200).value["awards"]
        return [winner["player"] for one in awards if one["treasure"] == self.treasure for winner in one["winners"]]

    def outcome(self, node: Endpoint, claim: Claim) -> str:
        return str(insist(node, "GET", f"{self.base}/players/{claim.player}/actions/1", status=200,
                          retry=lambda answer: answer.status == 503 or answer.value.get("outcome") == "pending")
                   .value["outcome"])

    def check(self, nodes: Sequence[Endpoint], supply: int) -> None:
        """The units that were left have gone to the earliest claims, which competed from several ranges."""
        claims, left = sorted(self.accepted), supply - len(self.winners)
        assert 0 < left < len(claims) and len({one.range for one in claims}) > 1, (left, claims)
        outcomes = [self.outcome(nodes[0], one) for one in claims]
        assert outcomes == ["won"] * left + ["lost"] * (len(claims) - left), (self.treasure, left, outcomes, claims)
        self.winners += [one.player for one in claims[:left]]
        self.accepted = []
        for node in nodes:
            wait_until("the winners", lambda node=node: len(self.listed_winners(node)) >= supply)
            listed = self.listed_winners(node)
            assert listed == self.winners, (self.treasure, listed, self.winners)

    def award(self, nodes: Sequence[Endpoint], supply: int) -> None:
        self.claim(nodes)
        self.check(nodes, supply)
