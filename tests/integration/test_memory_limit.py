#!/usr/bin/python3
"""A real node in a memory cgroup, which the test creates below its own. Skipped if it cannot."""

import contextlib
import json
import os
import re
import subprocess
import sys
from pathlib import Path

sys.dont_write_bytecode = True
sys.path.insert(0, os.path.join(os.path.dirname(os.path.abspath(__file__)), "contract"))

from node import Node, send, wait_until  # noqa: E402

BIN = os.environ.get("CAIRN_BIN", "build/dev/bin")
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
        print("skipped: cannot create a memory cgroup:", error)
        sys.exit(77)
    return group


def main():
    with contextlib.ExitStack() as stack:
        group = make_cgroup(stack)

        class LimitedNode(Node):
            def launch(self):
                self.process = subprocess.Popen(
                    [BIN + "/cairnd", "--config", self.folder + "/n1.yaml"], stdout=subprocess.PIPE, stderr=self.said,
                    preexec_fn=lambda: (group / "cgroup.procs").write_text(str(os.getpid())))

        def metric(name):
            return float(re.search("(?m)^%s (.*)$" % re.escape(name), send(node, "GET", "/metrics").body.decode())[1])

        warning = 'cairn_warning{cause="memory_limit"}'
        node = stack.enter_context(LimitedNode(players_max=1000000))
        assert metric("cairn_memory_limit_bytes") == LIMIT and metric(warning) == 0
        subprocess.run([BIN + "/cairnctl", "-n", f"127.0.0.1:{node.port}", "settings", "set", "players_max", "2200000"],
                       check=True)
        wait_until("the warning", lambda: metric(warning) == 1)
        ready = send(node, "GET", "/readyz")
        assert ready.status == 200 and "limit is 1024 MiB" in str(json.loads(ready.body)), ready.body
        for name in ("n2", "n3", "n4"):
            stack.enter_context(Node(name=name, join=node.peer))
        wait_until("a quarter of its ranges to move", lambda: metric(warning) == 0)


if __name__ == "__main__":
    main()
