"""A real node in a memory cgroup of version 1 or 2. Skipped if the test cannot create one."""

import os

from harness import Failure, Node, cairnctl, metric, wait_until
from harness.cases import main, skip
from host import cgroups

LIMIT = 1 << 30


def make_cgroup(stack):
    try:
        group = stack.enter_context(cgroups.Cgroup("memory"))
    except Failure as failure:
        skip(str(failure))
    print(f"cgroup v{group.version}: {group.path}")
    cgroups.write(group.path, {cgroups.MEMORY_LIMIT[group.version]: str(LIMIT)})
    return group.path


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
