"""The runner's selection, fixtures and exit codes, on a sample script; and reserved ports."""

import errno
import os
import socket
import subprocess
import sys
from contextlib import ExitStack

from harness import reserve_port
from harness.cases import SKIPPED, main

SAMPLE = """
from harness.cases import ARGUMENTS, fixture, main, needs, only_if, skip

@fixture
def node(stack):
    print("start")
    stack.callback(print, "stop")

def test_create(node): pass
def test_list(node): pass
@needs(test_create)
def test_edit(node): pass
@needs(test_edit)
def test_delete(node): pass
@only_if("--broken" in ARGUMENTS)
def test_broken(node): assert False
@only_if("--tool" in ARGUMENTS)
def test_tool(): skip("no tool")
def test_usage(): pass
main()
"""


def sample(*arguments: str, only: str = "") -> tuple[int, str]:
    """Returns the exit code, and the first two words of each line."""
    done = subprocess.run([sys.executable, "-c", SAMPLE, *arguments], env={**os.environ, "CAIRN_ONLY": only},
                          capture_output=True, text=True, check=False)
    return done.returncode, ", ".join(" ".join(line.split()[:2]) for line in done.stdout.splitlines())


def test_a_fixture_is_shared_and_closed_after_its_last_case() -> None:
    assert sample() == (0, "start, ok test_create, ok test_list, ok test_edit, ok test_delete, stop, ok test_usage")


def test_a_selected_case_runs_with_only_what_it_needs() -> None:
    assert sample("--only", "delete") == (0, "start, ok test_create, ok test_edit, ok test_delete, stop")
    assert sample(only="usage") == (0, "ok test_usage")


def test_a_list_runs_nothing() -> None:
    assert sample("--list", "--only", "ete") == (0, "test_delete")


def test_a_selection_of_nothing_fails() -> None:
    assert sample(only="broken") == (1, "")


def test_a_failure_ends_the_run_and_closes_its_fixtures() -> None:
    code, lines = sample("--broken", "--tool")
    assert code == 1 and lines.endswith("ok test_delete, FAILED test_broken, stop"), (code, lines)


def test_one_skipped_case_marks_the_whole_run() -> None:
    code, lines = sample("--tool")
    assert code == SKIPPED and lines.endswith("ok test_usage"), (code, lines)


def test_a_reserved_port_stays_bound_and_can_be_listened_on(stack: ExitStack) -> None:
    address = "127.0.0.1", reserve_port(stack)
    for _ in range(2):
        assert stack.enter_context(socket.socket()).connect_ex(address) == errno.ECONNREFUSED
        socket.create_server(address).close()
    try:
        stack.enter_context(socket.socket()).bind(address)
    except OSError as error:
        assert error.errno == errno.EADDRINUSE
    else:
        raise AssertionError("the port was released")


if __name__ == "__main__":
    main()
