#!/usr/bin/python3
"""The cluster's live settings on real nodes: initial values, changes through any node, and what survives a restart and
a restore."""

import contextlib
import json
import os
import sys
import tempfile

sys.dont_write_bytecode = True

from test_backup import BIN, contract, run  # noqa: E402
from test_public_hunt import Node  # noqa: E402
import directory  # noqa: E402
import park  # noqa: E402

SETTINGS = "/v1/cluster/settings"
FIXED = {"ranges": 4, "replicas": 3, "epoch_ms": 100, "replace_after_ms": 30000}


def settings(node):
    return json.loads(contract.send(node, "GET", SETTINGS).body)


def ctl(node, *words, code=0):
    ended, said, complaint = run("cairnctl", "--node", "127.0.0.1:%d" % node.port, "settings", *words)
    assert ended == code, (words, ended, said, complaint)
    return said + complaint


def await_settings(nodes, **live):
    contract.wait_until(str(live), lambda: all(settings(node) == {**FIXED, **live} for node in nodes))


def await_zones(nodes, *zones):
    """A node announces its zone a moment after it has become a member."""
    def listed(node):
        return sorted(member.get("zone", "") for member in node.get("/v1/cluster")[1]["members"])

    contract.wait_until("the zones", lambda: all(listed(node) == sorted(zones) for node in nodes))


def log_of(node):
    with open(node.folder + "/err", encoding="utf-8") as file:
        return file.read()


def mistakes_change_nothing(node):
    before = settings(node)
    for key, value, reason in (("players_max", "999", "can only be raised, and is 1000"),
                               ("players_max", "2,000", "integer from 1 to 100000000"),
                               ("players_max", "9" * 30, "integer from 1 to 100000000"),
                               ("round_trip_ms", "501", "integer from 0 to 500"),
                               ("preferred_zone", "wets", "did you mean `west`?"),
                               ("preferred_zone", "West", "a-z 0-9 -"),
                               ("ranges", "8", "cannot be changed"),
                               ("player_max", "2000", "expected one of: players_max")):
        assert reason in ctl(node, "set", key, value, code=1), (key, value)
    assert park.request(node, "PATCH", SETTINGS, round_trip_ms=90, players_max=1) == (422, "out_of_range")
    assert settings(node) == before


def an_upgraded_cluster_can_change_them():
    with Node(level=8) as node:
        assert "requires cluster level 9" in ctl(node, "set", "players_max", "2000", code=1)
        park.succeed(node, "POST", "/v1/cluster/level/raise")
        contract.wait_until("the level", lambda: park.request(node, "PATCH", SETTINGS, players_max=2000)[0] == 200)
        node.restart()
        await_settings([node], players_max=2000, round_trip_ms=0, preferred_zone="")


def a_restore_keeps_them(backup, expected):
    with tempfile.TemporaryDirectory(prefix="cairn-settings-") as folder:
        with directory.Node(os.path.join(BIN, "cairnd"), folder, ["--restore", backup], ready=False) as node:
            assert node.process.wait(60) == 0, node.complaint()
        with directory.Node(os.path.join(BIN, "cairnd"), folder) as node:
            await_settings([node], **expected)


def main():
    with contextlib.ExitStack() as stack:
        first = stack.enter_context(Node(zone="east", cluster=", round_trip_ms: 20, preferred_zone: east"))
        nodes = [first] + [stack.enter_context(Node(name=name, zone="west", join=first.peer))
                           for name in ("n2", "n3", "n4")]
        await_settings(nodes, players_max=1000, round_trip_ms=20, preferred_zone="east")
        assert "a setting is ignored" not in log_of(first)
        await_zones(nodes, "east", "west", "west", "west")
        mistakes_change_nothing(nodes[3])

        assert "players_max       5000\n" in ctl(nodes[3], "set", "players_max", "5000")
        assert "preferred_zone    (none)\n" in ctl(nodes[2], "set", "cluster.preferred_zone", "")
        park.succeed(nodes[1], "PATCH", SETTINGS, **{**FIXED, "round_trip_ms": 30, "preferred_zone": "west"})
        changed = {"players_max": 5000, "round_trip_ms": 30, "preferred_zone": "west"}
        await_settings(nodes, **changed)
        assert "ranges            4 (fixed)\n" in ctl(first)

    with Node(zone="west", cluster=", round_trip_ms: 20") as node:
        await_zones([node], "west")
        park.succeed(node, "PATCH", SETTINGS, **changed)
        node.restart()
        await_settings([node], **changed)
        assert log_of(node).count("a setting is ignored") == 2, log_of(node)
        code, _, complaint = run("cairnctl", "--node", "127.0.0.1:%d" % node.port, "backup", node.folder + "/backup")
        assert code == 0, complaint
        a_restore_keeps_them(node.folder + "/backup", changed)
    an_upgraded_cluster_can_change_them()


if __name__ == "__main__":
    main()
