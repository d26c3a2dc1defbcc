"""The runner's selection, fixtures and exit codes, on a sample script; reserved ports; and the HTTP client."""

import errno
import http.client
import os
import socket
import subprocess
import sys
from contextlib import ExitStack, suppress

from harness import Answer, receive, reserve_port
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


def received(data: bytes, method: str = "GET") -> Answer:
    client, server = socket.socketpair()
    with client, server:
        server.sendall(data)
        server.shutdown(socket.SHUT_WR)
        return receive(client, method)


def test_a_response_is_read_in_each_framing_and_only_whole() -> None:
    sized = b"HTTP/1.1 200 OK\r\nVary: a\r\nvary: b\r\nContent-Length: 3\r\n\r\nabc"
    chunked = b"HTTP/1.1 200 OK\r\nTransfer-Encoding: chunked\r\n\r\n1\r\na\r\n2\r\nbc\r\n0\r\n\r\n"
    for data in (sized + b"more", chunked, b"HTTP/1.1 100 Continue\r\n\r\n" + sized, b"HTTP/1.0 200 OK\r\n\r\nabc"):
        assert (received(data).status, received(data).body) == (200, b"abc"), data
    assert (received(sized, "HEAD").body, received(sized).header("VARY")) == (b"", "a, b")
    for cut in (data[:length] for data in (sized, chunked) for length in range(len(data))):
        with suppress(http.client.HTTPException):
            received(cut)
            raise AssertionError(f"{cut!r} was taken for a response")


if __name__ == "__main__":
    main()
