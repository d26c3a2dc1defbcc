#!/usr/bin/python3
"""Level 7 on three real nodes: places are released, misses listed, names locked and a period banned.

Every request goes to a node that leads no range, so all of it passes through the peer codecs. The result must then
survive a restore and a recovery, and the archived log must replay to it. tests/stored/park.py has the hunt.
"""

import contextlib
import json
import os
import subprocess
import sys
import tempfile

sys.dont_write_bytecode = True

from test_backup import back_up, contract, restore  # noqa: E402
from test_replay import is_replaced as has_three_voters, replay  # noqa: E402
from test_stored_data import compare, play_on  # noqa: E402
import park  # noqa: E402
from directory import everything  # noqa: E402
from make import put  # noqa: E402


class Node(contract.Node):
    def get(self, target):
        answer = contract.send(self, "GET", target)
        return answer.status, json.loads(answer.body)


def leads_nothing(node):
    return all(one.get("leader") in ("n1", "n2") for one in node.get("/v1/cluster")[1]["ranges"])


def has_archived(node):
    return b"\ncairn_archive_files_total 0\n" not in contract.send(node, "GET", "/metrics").body


def start_cluster(stack, archive):
    """The third node keeps its replicas, and is drained of leaderships."""
    more = "archive: { directory: '%s' }\n" % archive
    nodes = [stack.enter_context(Node(epoch_ms=200, more=more))]
    nodes += [stack.enter_context(Node(name=name, join=nodes[0].peer, more=more)) for name in ("n2", "n3")]
    contract.wait_until("three voters", lambda: has_three_voters(nodes[0]))
    park.succeed(nodes[0], "POST", "/v1/cluster/nodes/n3/drain?force=true")
    contract.wait_until("the leaderships to move", lambda: leads_nothing(nodes[2]))
    return nodes


def the_log_replays(folder, backup, archive):
    report = replay(backup, archive)
    assert report["equal"] and report["whole"] and report["boards_compared"] == 4, report
    # A gate that reaches as far as the three misses makes them `already`.
    for radius, changed in ((10, 0), (15, 3)):
        with open(folder + "/park.yaml", "w", encoding="utf-8") as file:
            file.write(park.PARK.replace("radius: 10", "radius: %d" % radius))
        report = replay(backup, archive, "--hunt", folder + "/park.yaml")
        assert report["claims"] > changed == report["changed"] and not report["players"], report


def a_follower_is_recovered(nodes, answers):
    for node in nodes:
        node.process.kill()
        node.process.wait()
    left = nodes[2]
    done = subprocess.run([*left.process.args, "--recover", "--lost", "n1,n2"], capture_output=True, timeout=60)
    assert done.returncode == 0, done
    left.process.stdout.close()
    left.process = subprocess.Popen(left.process.args, stdout=subprocess.PIPE, stderr=left.said)
    compare(left.__enter__(), answers, "recovered,", restored=True)
    play_on(left, answers)


def main():
    with contextlib.ExitStack() as stack:
        folder = stack.enter_context(tempfile.TemporaryDirectory(prefix="cairn-public-"))
        archive, backup = folder + "/archive", folder + "/backup.cairn"
        os.mkdir(archive, 0o700)
        nodes = start_cluster(stack, archive)
        answers = everything(nodes[2], park.play_park(nodes[2], put))
        compare(nodes[0], answers, "at another node,")
        back_up(nodes[2].port, backup)
        # The backup waits for one replica to purge the erasure, but only the founder is sure to have the first entries.
        contract.wait_until("the founder's archive", lambda: has_archived(nodes[0]))
        the_log_replays(folder, backup, archive)
        a_follower_is_recovered(nodes, answers)
        restore(backup, answers)


if __name__ == "__main__":
    main()
