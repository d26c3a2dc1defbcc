"""The launcher of every test. It prints the CPU time of all of the test's processes, for tests/durations.txt.

    measure.py [--session] COMMAND...

With --session, the test runs in a session of its own. Where Linux shares the CPU among sessions (autogroup), a test
that needs little of it then gets it at once, however many threads the tests beside it run.

It starts hundreds of times in a run, so it imports as little as possible."""

import ctypes
import os
import signal
import sys
import time

PR_SET_CHILD_SUBREAPER = 36
FORWARDED = (signal.SIGHUP, signal.SIGINT, signal.SIGQUIT, signal.SIGTERM)
IGNORED_BY_PYTHON = (signal.SIGPIPE, signal.SIGXFSZ)
ORPHANS_EXIT_S = 1.0


def run(command: list[str], session: bool) -> int:
    """Returns the exit code, or the negated signal."""
    signal.pthread_sigmask(signal.SIG_BLOCK, FORWARDED)
    test = os.posix_spawnp(command[0], command, os.environ, setsid=session, setsigmask=(), setsigdef=IGNORED_BY_PYTHON)
    for number in FORWARDED:
        signal.signal(number, lambda received, _: (os.killpg if session else os.kill)(test, received))
    signal.pthread_sigmask(signal.SIG_UNBLOCK, FORWARDED)
    while True:
        child, status = os.wait()
        if child == test:
            signal.pthread_sigmask(signal.SIG_BLOCK, FORWARDED)
            return os.waitstatus_to_exitcode(status)


def reap_orphans() -> None:
    """A process counts only once it has been reaped, and Chromium exits before its children do."""
    until = time.monotonic() + ORPHANS_EXIT_S
    try:
        while time.monotonic() < until:
            if os.waitpid(-1, os.WNOHANG)[0] == 0:
                time.sleep(0.01)
    except ChildProcessError:
        pass


def main(arguments: list[str]) -> int:
    session = arguments[0] == "--session"
    ctypes.CDLL(None).prctl(PR_SET_CHILD_SUBREAPER, ctypes.c_ulong(1))
    try:
        code = run(arguments[session:], session)
    except FileNotFoundError as error:
        sys.exit(f"{error.filename} is missing; ./dev test NAME builds and installs what a test needs")
    reap_orphans()
    used = os.times()
    print(f"\nCPU time: {used.children_user + used.children_system:.2f} s", flush=True)
    if code < 0:
        # ctest names the signal that ended a test.
        if -code != signal.SIGKILL:
            signal.signal(-code, signal.SIG_DFL)
        signal.pthread_sigmask(signal.SIG_UNBLOCK, [-code])
        signal.raise_signal(-code)
    return code


if __name__ == "__main__":
    sys.exit(main(sys.argv[1:]))
