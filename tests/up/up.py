#!/usr/bin/env tests/python
"""The checks that ./dev up runs against its cluster.
Prints each result as a sentence, and exits with code 1 if a check fails."""

import argparse
import sys

import cluster
from cluster import Nodes
from harness import Failure, wait_until


def say(text):
    print(text, flush=True)


def run_wait(arguments):
    """Until the cluster has all members and voters, and the node leads something."""
    nodes = Nodes(arguments.target)

    def settled():
        view = cluster.view(nodes)
        whole = cluster.is_whole(view, arguments.members, arguments.voters)
        return whole and cluster.led_by(view, arguments.leader) and view

    state = wait_until("%d members, with %d voters and a leader for every range" % (
        arguments.members, arguments.voters), settled, arguments.seconds)
    nodes.close()
    leads = ", ".join("%s %d" % (one["name"], one["leads"]) for one in state["members"])
    say("%d members; each of the %d ranges has %d voters; ranges led: %s" % (
        len(state["members"]), len(state["ranges"]), arguments.voters, leads))
    return 0


def run_led(arguments):
    state = cluster.view(Nodes(arguments.target))
    print(",".join(str(one) for one in sorted(cluster.led_by(state, arguments.leader))) if state else "")
    return 0


def run_leaders(arguments):
    ranges = {int(one) for one in arguments.ranges.split(",") if one}
    took = cluster.wait_for_leaders(arguments.target, arguments.leader, ranges, arguments.since,
                                    arguments.seconds)
    say("%s led %d ranges; all of them had a new leader after %.1f s" % (
        arguments.leader, len(ranges), took))
    return 0


def run_verify(arguments):
    found = cluster.verify(arguments.record, arguments.hunt, arguments.target)
    say("%(claims)d claims: %(acknowledged)d acknowledged, %(unknown)d with an unknown outcome" % found)
    say("checked the receipt of every acknowledged claim: %(lost)d lost, %(kept)d intact, "
        "%(gone)d expired (these claims found nothing)" % found)
    for record in found["first_lost"]:
        say("lost: %s" % record)
    return 1 if found["lost"] or not found["acknowledged"] else 0


def run_boards(arguments):
    epoch, boards = cluster.wait_for_boards(arguments.target, arguments.hunt, arguments.after,
                                                  arguments.seconds)
    digests = {board and board["digest"] for board in boards}
    if len(digests) == 1 and None not in digests:
        say("epoch %d is complete on all %d nodes: %d players, identical leaderboards (digest %s)" % (
            epoch, len(boards), boards[0]["players"], boards[0]["digest"]))
        return 0
    say("epoch %d: the nodes' leaderboards DIFFER: %s" % (epoch, boards))
    return 1


def main():
    parser = argparse.ArgumentParser(description=__doc__.split("\n", maxsplit=1)[0])
    parser.add_argument("what", choices=["wait", "led", "leaders", "verify", "boards"])
    parser.add_argument("--target", required=True, type=lambda text: text.split(","))
    parser.add_argument("--seconds", type=float, default=60)
    parser.add_argument("--members", type=int, default=3)
    parser.add_argument("--voters", type=int, default=3)
    parser.add_argument("--leader", default="", help="name of a node")
    parser.add_argument("--ranges", default="", help="leaders: comma-separated ranges to wait for")
    parser.add_argument("--since", type=float, default=0, help="leaders: Unix time at which the node was killed")
    parser.add_argument("--hunt", default="")
    parser.add_argument("--record", default="")
    parser.add_argument("--after", type=int, default=0, help="boards: wait for an epoch after this one")
    arguments = parser.parse_args()
    try:
        return globals()["run_" + arguments.what](arguments)
    except Failure as failure:
        say(str(failure))
        return 1


if __name__ == "__main__":
    sys.exit(main())
