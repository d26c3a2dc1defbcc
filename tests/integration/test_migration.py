"""Migrations of the three-node samples of tests/stored that do not go smoothly: nodes are killed, or one is missing.

    test_migration.py [--long]

Each sample is killed at three random steps, which CAIRN_SEED determines. With --long, one node and then all are
killed at each step.
"""

import os
import random
import signal
import time
from contextlib import ExitStack

from harness import Failure, Node, cairnctl, request, wait_until
from harness.cases import ARGUMENTS, main
from stored.answers import compare
from stored.directory import stored_nodes
from stored.samples import LATE, SERVED_LEVEL, expected_answers, unpacked, wait_for_level

LEVELS = {"first_level_killed": 1, "fifth_level_killed": 5, "eleventh_level_killed": 11}
SEED = int(os.environ.get("CAIRN_SEED") or (time.time() if int(os.environ.get("CAIRN_FRESH_SEEDS", 0)) else 1))


def steps_from(level: int) -> list[str]:
    """What the nodes log, in order."""
    return [step for next_level in range(level + 1, SERVED_LEVEL + 1)
            for step in (f"is marked: it requires a program that supports level {next_level}",
                         f"the cluster's level is {next_level} now")]


def open_sample(stack: ExitStack, sample: str) -> list[Node]:
    return stored_nodes(stack, stack.enter_context(unpacked(sample)), arguments=LATE)


def assert_migrated(nodes: list[Node], sample: str) -> None:
    for node in nodes:
        node.wait_ready()
    wait_for_level(nodes, SERVED_LEVEL)
    compare(nodes[-1], expected_answers(sample), sample, retry=True)


def first_to_log(nodes: list[Node], step: str) -> Node:
    try:
        return wait_until(step, lambda: next((node for node in nodes if step in node.whole_log()), None), pause_s=0.005)
    except Failure as failure:
        raise Failure("\n".join([str(failure), *(node.whole_log() for node in nodes)])) from None


def kill_at(sample: str, kills: list[tuple[str, bool]]) -> bool:
    """At each step, kills the first node that logs it, or all. Returns false if the first kill came too late: after
    the next level had been logged, too."""
    steps, on_time = steps_from(LEVELS[sample]), None
    with ExitStack() as stack:
        nodes = open_sample(stack, sample)
        for node in nodes:
            node.start()
        for step, everyone in kills:
            first = first_to_log(nodes, step)
            victims = nodes if everyone else [first]
            for node in victims:
                node.signal(signal.SIGKILL)
            for node in victims:
                node.wait_exit()
            if on_time is None:
                on_time = not any(later in first.whole_log() for later in steps[steps.index(step) + 2:])
            for node in victims:
                node.start()
        assert_migrated(nodes, sample)
    return bool(on_time)


def test_a_migration_survives_kills() -> None:
    print("CAIRN_SEED", SEED, sep="=", flush=True)
    rng = random.Random(SEED)
    for sample, level in LEVELS.items():
        steps = steps_from(level)
        runs = [[(step, rng.random() < 0.5) for step in sorted(rng.sample(steps, 3), key=steps.index)]]
        if "--long" in ARGUMENTS:
            runs += [[(step, everyone)] for step in steps for everyone in (False, True)]
        for kills in runs:
            print(sample, kills, flush=True)
            wait_until("a kill at its step", lambda sample=sample, kills=kills: kill_at(sample, kills))


def start_without_n3(nodes: list[Node]) -> None:
    """The others serve nothing, and say what they wait for."""
    advice = "level raise --without n3"
    for node in nodes[:2]:
        node.start()
    for node in nodes[:2]:
        node.wait_logged(advice)
        node.wait_logged("n3 has not been heard from")  # by now, its dead address could count as a stalled join
        for method, target, body in (("GET", "/readyz", None), ("GET", "/v1/hunts/land/leaderboard", None),
                                     ("POST", "/hunt", {"hunt": "land", "claims": []})):
            answer = request(node, method, target, body)
            assert answer.status == 503 and advice in answer.value["detail"], (target, answer.body)
        assert advice in (shown := cairnctl(node, "status", code=None).stdout), shown
        assert not node.is_ready() and "is marked" not in node.whole_log(), node.whole_log()


def test_a_migration_ends_when_the_missing_member_returns(stack: ExitStack) -> None:
    nodes = open_sample(stack, "fifth_level_killed")
    start_without_n3(nodes)
    nodes[2].start()
    assert_migrated(nodes, "fifth_level_killed")


def test_a_migration_ends_when_the_missing_member_is_left_out(stack: ExitStack) -> None:
    nodes = open_sample(stack, "first_level_killed")
    start_without_n3(nodes)
    cairnctl(nodes[1], "level", "raise", "--without", "n3")
    assert_migrated(nodes[:2], "first_level_killed")


if __name__ == "__main__":
    main(parallel=True)
