"""A real node in a memory cgroup, which the test creates below its own. Skipped if it cannot."""

import os
import re
from pathlib import Path

from harness import Node, cairnctl, metric, wait_until
from harness.cases import main, skip

LIMIT = 1 << 30


def make_cgroup(stack):
    own = Path("/proc/self/cgroup").read_text()
    v1, v2 = re.search(r"(?m)^\d+:memory:(.*)$", own), re.search(r"(?m)^0::(.*)$", own)
    group = Path("/sys/fs/cgroup" + ("/memory" + v1[1] if v1 else v2[1] if v2 else "/none"), f"cairn-{os.getpid()}")
    try:
        group.mkdir()
        stack.callback(group.rmdir)
        with open(group / ("memory.limit_in_bytes" if v1 else "memory.max"), "r+") as file:
            file.write(str(LIMIT))
    except OSError as error:
        skip(f"cannot create a memory cgroup: {error}")
    return group


def test_a_node_warns_while_its_ranges_could_exceed_its_limit(stack):
    group = make_cgroup(stack)
    node = Node(players_max=1000000, threads=None)
    node.options["preexec_fn"] = lambda: (group / "cgroup.procs").write_text(str(os.getpid()))
    stack.enter_context(node)
    warning = 'cairn_warning{cause="memory_limit"}'
    assert metric(node, "cairn_memory_limit_bytes") == LIMIT and metric(node, warning) == 0
    cairnctl(node, "settings", "set", "players_max", "2200000")
    wait_until("the warning", lambda: metric(node, warning) == 1)
    status, ready = node.get("/readyz")
    assert status == 200 and "limit is 1024 MiB" in str(ready), ready
    for name in ("n2", "n3", "n4"):
        stack.enter_context(Node(name, join=node.peer))
    wait_until("a quarter of its ranges to move", lambda: metric(node, warning) == 0)


if __name__ == "__main__":
    main()
