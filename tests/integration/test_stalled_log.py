"""A real node whose standard error is not being read: a pipe, a socket like journald's, and a terminal."""

import contextlib
import fcntl
import os
import pty
import re
import signal
import socket
import subprocess
from contextlib import ExitStack

from harness import Node, metric, send, wait_until
from harness.cases import main

DROPPED = "cairn_stderr_lines_dropped_total"
GAP = re.compile(r"log lines were dropped.* count=(\d+)")
LINE = re.compile(r"\d{4}-\S+Z (info|warning|error) (?!.*\d{4}-\S+Z ).*")


def assert_drops_lines_and_serves(stack: ExitStack, reader: int, writer: int) -> None:
    stack.callback(os.close, reader)
    stack.callback(os.close, writer)
    os.set_blocking(reader, False)
    node = Node()
    stack.callback(node.close)
    with open(node.log, "wb") as output:
        node.process = subprocess.Popen(node.command(), stdin=subprocess.DEVNULL, stdout=output, stderr=writer)
    node.wait_ready()

    def log_until_dropped() -> None:
        """Each SIGHUP logs a long line for each error in the file."""
        before = metric(node, DROPPED)

        def has_dropped() -> bool:
            node.signal(signal.SIGHUP)
            return metric(node, DROPPED) > before
        wait_until("dropped lines", has_dropped)

    with open(node.folder + "/config.yaml", "w", encoding="ascii") as file:
        file.writelines(f"unknown_section_{number}: 1\n" for number in range(30))
    log_until_dropped()
    # The event loop logs a line for this.
    assert send(node, "PUT", "/v1/hunts/park", [("Content-Type", "application/yaml")],
                b"{hunt: park, plane: flat, treasures: [{id: a, code: GATE, points: 1}],"
                b" join: {code: K7QXM2PLRA4T, max: 9}}").status == 200
    assert send(node, "PUT", "/v1/hunts/park/organiser", [("Content-Type", "application/json")],
                b'{"players_max": 9}').status == 200

    received = bytearray()

    def reports_all() -> bool:
        with contextlib.suppress(BlockingIOError):
            while True:
                received.extend(os.read(reader, 65536))
        if sum(map(int, GAP.findall(received.decode()))) == metric(node, DROPPED):
            return True
        send(node, "PUT", "/v1/hunts/park/organiser", [("Content-Type", "application/json")], b'{"players_max": 9}')
        return False
    wait_until("the log to report every dropped line", reports_all)
    torn = [line for line in received.decode().splitlines()[:-1] if not LINE.fullmatch(line)]
    assert not torn, torn

    log_until_dropped()
    node.signal(signal.SIGTERM)
    assert node.wait_exit() == 0


def test_a_pipe(stack: ExitStack) -> None:
    assert_drops_lines_and_serves(stack, *os.pipe())


def test_a_pipe_that_another_process_has_made_non_blocking(stack: ExitStack) -> None:
    reader, writer = os.pipe()
    os.set_blocking(writer, False)
    fcntl.fcntl(writer, fcntl.F_SETPIPE_SZ, 4096)  # fills sooner
    assert_drops_lines_and_serves(stack, reader, writer)


def test_a_socket(stack: ExitStack) -> None:
    reader, writer = socket.socketpair()
    assert_drops_lines_and_serves(stack, reader.detach(), writer.detach())


def test_a_terminal(stack: ExitStack) -> None:
    assert_drops_lines_and_serves(stack, *pty.openpty())


if __name__ == "__main__":
    main()
