"""Runs one test of release 0.2.0 or 0.3.0, whose folders are on the path, for test_upgrade_clients.py.

    earlier.py NAME LEVEL|newest    NAME: as in the release's tests/integration/test_NAME.py
"""

import importlib.util
import json
import re
import signal
import sys
import tempfile
from contextlib import ExitStack
from pathlib import Path

# Edits to the tests of release 0.3.0. These parts need another level, or no node.
LEFT_OUT = {"    an_import_without_titles_suits_an_older_cluster()\n": "",
            "        test_scripted(folder, postgres)\n": ""}
# From level 12, a team that joins after the end has no late claims, and a dry run recommends `match`.
CHANGED = {'late = [["found", "found", "found", "rate_limited"]]': 'late = [["ended"] * 4]',
           '"cairnctl files put" in note for': '"cairnctl files put" in note or "`match: auto`" in note for'}


def start_nodes_at(node, wanted):
    """`node` is the release's harness. A cluster whose configuration names no level starts at the newest."""
    node.CONFIG = re.sub(r", level: %\(level\)d", "" if wanted == "newest" else ", level: " + wanted, node.CONFIG)
    enter = node.Node.__enter__

    def enter_and_check(self):
        level = json.loads(node.send(enter(self), "GET", "/v1/cluster/level").body)
        assert level["level"] == (level["known"] if wanted == "newest" else int(wanted)), level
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


def load(name, level):
    """Imports a test. Some run meanwhile."""
    spec = importlib.util.find_spec("test_" + name)
    source = Path(spec.origin).read_text(encoding="utf-8")
    for old, new in (LEFT_OUT | (CHANGED if level == "newest" else {})).items():
        source = source.replace(old, new)
    test = importlib.util.module_from_spec(spec)
    exec(compile(source, spec.origin, "exec"), vars(test))
    return test


def run(name, level):
    if name == "relay":
        return relay_to_all_sinks()
    test = load(name, level)
    if name in ("proof", "results"):
        return 0
    return test.main([]) if name == "relay_erasure" else test.main()


if __name__ == "__main__":
    start_nodes_at(importlib.import_module("node"), sys.argv[2])
    sys.exit(run(*sys.argv[1:]))
