"""Steps and conditions of a rolling upgrade."""

from harness import BIN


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
