#!/usr/bin/python3
"""The clients of release 0.2.0 at this build's nodes, judged by that release's own tests.

    test_upgrade_clients.py EARLIER    EARLIER: where tests/earlier/build has built its cairnctl and cairn-relay

The tests, the clients in TypeScript and Python, cairnctl and cairn-relay are the release's. The nodes are new, and at
the newest level.
"""

import importlib
import json
import os
import re
import signal
import sys
import tempfile
from contextlib import ExitStack
from pathlib import Path

SKIPPED = 77
PROGRAMS = {"cairnd": False, "cairn-load": False, "cairn-replay": False, "cairnctl": True, "cairn-relay": True}


def start_nodes_at_the_newest_level(node):
    """`node` is the release's harness. A cluster whose configuration names no level starts at the newest."""
    node.CONFIG = re.sub(r", level: %\(level\)d", "", node.CONFIG)
    enter = node.Node.__enter__

    def enter_and_check(self):
        level = json.loads(node.send(enter(self), "GET", "/v1/cluster/level").body)
        assert level["level"] > 5 and "next" not in level, level
        return self

    node.Node.__enter__ = enter_and_check


def relay_to_all_sinks():
    """The release's other tests of its relay involve no node."""
    test = importlib.import_module("test_relay")
    if test.missing() is not None:
        print("skipped: %s is missing" % test.missing())
        return SKIPPED
    with ExitStack() as stack:
        folder = Path(stack.enter_context(tempfile.TemporaryDirectory(prefix="cairn-test-relay-")))
        folder.chmod(0o755)  # the database has another user
        postgres = test.Postgres(folder / "postgres", "fsync=off")
        stack.callback(postgres.end, signal.SIGQUIT)
        nats = test.Nats(folder / "nats")
        stack.callback(nats.end, signal.SIGTERM)
        postgres.ask("create table hunt_events (hunt text, range int, hlc numeric(20), epoch numeric(20), type text, "
                     "player uuid, points int, event jsonb, primary key (hunt, range, hlc))")
        test.a_node_may_die_beside_its_relays(folder, postgres, nats, stack.enter_context(test.Receiver(seed=2)))
    return 0


def main(earlier):
    if not (earlier / "bin/cairnctl").exists():
        print("skipped: release 0.2.0 is not built here")
        return SKIPPED
    with tempfile.TemporaryDirectory(prefix="cairn-test-programs-") as folder:
        for program, is_earlier in PROGRAMS.items():
            origin = earlier / "bin" if is_earlier else Path(os.environ["CAIRN_BIN"]).resolve()
            Path(folder, program).symlink_to(origin / program)
        os.environ["CAIRN_BIN"] = folder
        os.environ["PATH"] += ":%s" % (Path(__file__).resolve().parents[2] / "build/tools")  # nats-server
        os.chdir(earlier / "source")
        sys.path[0:1] = [os.path.abspath("tests/integration"), os.path.abspath("tests/integration/contract")]
        start_nodes_at_the_newest_level(importlib.import_module("node"))
        codes = []
        for name in ("clients", "proof", "codes", "results"):
            print(name, flush=True)
            codes.append(importlib.import_module("test_" + name).main() or 0)
        print("relay", flush=True)
        codes.append(relay_to_all_sinks())
    return next((code for code in codes if code not in (0, SKIPPED)), max(codes))


if __name__ == "__main__":
    sys.exit(main(Path(sys.argv[1]).resolve()))
