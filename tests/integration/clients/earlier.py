"""Runs one test of release 0.2.0, whose folders are on the path, for test_upgrade_clients.py.

    earlier.py clients|proof|codes|results|relay
"""

import importlib
import json
import re
import signal
import sys
import tempfile
from contextlib import ExitStack
from pathlib import Path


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
        return 77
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


if __name__ == "__main__":
    start_nodes_at_the_newest_level(importlib.import_module("node"))
    sys.exit(relay_to_all_sinks() if sys.argv[1] == "relay" else importlib.import_module("test_" + sys.argv[1]).main())
