#!/usr/bin/python3
"""cairnctl scale and cluster.rejoin, on real nodes."""

import contextlib
import glob
import json
import os
import subprocess
import sys

sys.dont_write_bytecode = True

from test_backup import BIN, contract, run  # noqa: E402
from test_public_hunt import Node  # noqa: E402


def scale(node, *words, code=0):
    ended, said, complaint = run("cairnctl", "--node", "127.0.0.1:%d" % node.port, "scale", *words)
    assert ended == code, (words, ended, said, complaint)
    return said + complaint


def members(node):
    return {one["name"]: one for one in node.get("/v1/cluster")[1]["members"]}


def stop(node):
    node.process.terminate()
    assert node.process.wait(60) == 0
    node.process.stdout.close()


def log_of(node):
    with open(node.folder + "/err", encoding="utf-8") as file:
        return file.read()


def set_aside(node):
    return glob.glob(node.folder + "/data/old-*")


def mistakes_change_nothing(first):
    for count in ("2", "65", "three", "3.0", "", "9" * 30):
        assert "from 3 to 64" in scale(first, "prepare", "--wait", "set", count, code=1), count
    assert "no node is named" in scale(first, "finish", "--wait", "se", "3", code=1)
    assert "only a dead node" in scale(first, "finish", "set", "3", code=1)
    assert not any(one["draining"] for one in members(first).values())


def too_few_running_nodes_are_not_drained(first, down):
    stop(down)
    contract.wait_until("the node to leave", lambda: members(first)["set-2"]["state"] != "alive")
    assert "only 2 running nodes would remain" in scale(first, "prepare", "--wait", "set", "3", code=1)
    assert not any(one["draining"] for one in members(first).values())
    assert "nothing to do" in scale(first, "prepare", "set", "11")
    down.launch()
    down.__enter__()
    contract.wait_until("the node to return", lambda: members(first)["set-2"]["state"] == "alive")


def the_set_shrinks_from_its_highest_number(first, surplus):
    assert scale(first, "prepare", "--wait", "set", "3").endswith("drained: set-10, set-9\n")
    assert "undrained: set-9" in scale(first, "finish", "set", "11")
    contract.wait_until("the drains to end", lambda: not any(one["draining"] for one in members(first).values()))
    scale(first, "prepare", "--wait", "set", "3")
    assert [members(first)[name]["replicas"] for name in ("set-9", "set-10")] == [0, 0]
    with subprocess.Popen([os.path.join(BIN, "cairnctl"), "--json", "--node", "127.0.0.1:%d" % first.port, "scale",
                           "finish", "--wait", "set", "3"], stdout=subprocess.PIPE, stderr=subprocess.PIPE) as finish:
        try:
            assert finish.stderr.readline().startswith(b"waiting: ")
            for node in surplus:
                stop(node)
            assert json.loads(finish.communicate(timeout=60)[0])["removed"] == ["set-10", "set-9"]
        finally:
            finish.kill()
    contract.wait_until("the removals", lambda: sorted(members(first)) == ["set-0", "set-1", "set-2"])


def only_cluster_rejoin_brings_a_removed_node_back(first, stays_out, returns, old_id):
    stays_out.launch()
    contract.wait_until("the node to hear of its removal", lambda: "this node was removed" in log_of(stays_out))
    returns.launch()
    returns.__enter__()
    assert contract.wait_until("the new member", lambda: members(first).get("set-10"))["id"] != old_id
    old, = set_aside(returns)
    assert os.listdir(old + "/log") and not os.path.exists(old + "/expires")
    assert not set_aside(stays_out) and "set-9" not in members(first)


def main():
    with contextlib.ExitStack() as stack:
        first = stack.enter_context(Node(name="set-0"))
        nodes = [stack.enter_context(Node(name="set-%d" % number, join=first.peer,
                                          cluster="" if number == 9 else ", rejoin: true")) for number in (1, 2, 9, 10)]
        contract.wait_until("the ranges to spread", lambda: all(one["replicas"] for one in members(first).values()))
        old_id = members(first)["set-10"]["id"]
        mistakes_change_nothing(first)
        too_few_running_nodes_are_not_drained(first, nodes[1])
        assert not set_aside(nodes[1])
        the_set_shrinks_from_its_highest_number(first, nodes[2:])
        only_cluster_rejoin_brings_a_removed_node_back(first, *nodes[2:], old_id)


if __name__ == "__main__":
    main()
