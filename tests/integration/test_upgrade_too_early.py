"""One node is upgraded while its cluster's data still has to migrate. The argument is the previous release's cairnd."""

from contextlib import ExitStack

from harness import BIN, cairnctl
from harness.cases import ARGUMENTS, main
from integration.upgrades import every_range_judges, upgrade
from stored.answers import compare
from stored.directory import stored_cluster
from stored.samples import LATE, SERVED_LEVEL, recorded_answers, unpacked, wait_for_level

SAMPLE, LEVEL = "eleventh_level_killed", 11


def test_the_node_exits_with_advice_and_can_go_back(stack: ExitStack) -> None:
    nodes = stack.enter_context(stored_cluster(stack.enter_context(unpacked(SAMPLE)), arguments=LATE,
                                               program=ARGUMENTS[0]))
    node = nodes[2]
    cairnctl(nodes[0], "level", "hold")
    assert node.stop() == 0
    node.program = BIN + "/cairnd"
    log = node.run_once(code=78)
    for words in ("runs an older release", "`cairnctl level raise` first", "stop all nodes"):
        assert words in log, log
    assert "is marked" not in log, log

    node.program = ARGUMENTS[0]
    node.restart()
    wait_for_level(nodes, LEVEL)
    receipts = {question: answer for question, answer in recorded_answers(SAMPLE).items() if "/actions/" in question}
    compare(node, receipts, "rolled back,", retry=True)

    cairnctl(nodes[0], "level", "raise")
    wait_for_level(nodes, SERVED_LEVEL)
    upgrade(node)
    compare(node, receipts, "upgraded as advised,", retry=True)
    every_range_judges(node, "half", "found", 2)


if __name__ == "__main__":
    main()
