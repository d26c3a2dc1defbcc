"""Runs one test of release 0.4.0 or later with that release's harness, for test_upgrade_clients.py.

    at_level.py LEVEL|newest SCRIPT [ARGUMENT...]

Its nodes start at that level, unless a case asks for a lower one in order to test what is rejected there.
"""

import runpy
import sys

from harness import Node, insist

LEVEL, SCRIPT = sys.argv[1:3]
# These ask for the lowest level that has their feature.
IGNORES_OWN_LEVEL = "test_relay" in SCRIPT
release_init, release_wait_ready = Node.__init__, Node.wait_ready


def init(node, *arguments, level=None, **options):
    node.wanted_level = LEVEL if level is None or IGNORES_OWN_LEVEL else level
    node.admin_token = options.get("token")
    if node.wanted_level != "newest":
        options["level"] = int(node.wanted_level)
    release_init(node, *arguments, **options)


def wait_ready(node):
    release_wait_ready(node)
    if "http.tls" not in node.config:
        page = insist(node, "GET", "/v1/cluster/level", token=node.admin_token, status=200).value
        assert page["level"] == (page["known"] if node.wanted_level == "newest" else int(node.wanted_level)), page


if __name__ == "__main__":
    Node.__init__, Node.wait_ready = init, wait_ready
    sys.argv = sys.argv[2:]
    runpy.run_path(SCRIPT, run_name="__main__")
