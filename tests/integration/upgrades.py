"""Steps and conditions of upgrades and migrations."""

import time
import uuid

from harness import BIN, insist, wait_until
from stored.make import order


def upgrade(node):
    assert node.stop() == 0
    node.program = BIN + "/cairnd"
    node.restart()


def is_placed(node):
    cluster = node.get("/v1/cluster")[1]
    voters = [one["voters"] for one in cluster["ranges"]]
    return cluster["ranges_moving"] == 0 and all(len(some) == 3 for some in voters) and any(
        "n4" in some for some in voters)


def has_risen(node):
    page = node.get("/v1/cluster/level")[1]
    return "level" in page and page["level"] == page["known"]


def every_range_judges(node, hunt, outcome, points):
    """New players claim at the origin until each range has given that result, since a version takes a moment."""
    waiting = set(range(len(node.get("/v1/cluster")[1]["ranges"])))

    def all_have():
        claims = [{"player": str(uuid.uuid4()), "seq": 1, "time_ms": int(time.time() * 1000), "x": 0, "y": 0}
                  for _ in range(8)]
        results = insist(node, "POST", "/hunt", {"hunt": hunt, "claims": claims}, status=200).value["results"]
        waiting.difference_update(one["range"] for one in results
                                  if (one["outcome"], one.get("points")) == (outcome, points))
        return not waiting

    wait_until(f"every range to judge claims in {hunt} as {outcome}, for {points} points", all_have, pause_s=0.2)


def resume_and_extend(node, hunt, points):
    """The hunt is paused, and has a treasure with those points at the origin."""
    def end_ms():
        return insist(node, "GET", f"/v1/hunts/{hunt}/info", status=200).value["closes_at_ms"]

    every_range_judges(node, hunt, "not_open", 0)
    before_ms = end_ms()
    order(node, "DELETE", hunt + "/pause?extend=true")
    every_range_judges(node, hunt, "found", points)
    wait_until("a later end", lambda: end_ms() > before_ms)
