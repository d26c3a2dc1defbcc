"""The clients of release 0.2.0 at this build's nodes, judged by that release's own tests.

    test_upgrade_clients.py EARLIER    EARLIER: where tests/earlier/build has built its cairnctl and cairn-relay

The tests, the clients in TypeScript and Python, cairnctl and cairn-relay are the release's. The nodes are new, and at
the newest level.
"""

import os
import subprocess
import sys
from pathlib import Path

from harness import BIN, SOURCE
from harness.cases import ARGUMENTS, SKIPPED, fixture, main, skip

PROGRAMS = {"cairnd": False, "cairn-load": False, "cairn-replay": False, "cairnctl": True, "cairn-relay": True}


@fixture
def run_earlier(folder):
    earlier = Path(ARGUMENTS[0]).resolve()
    if not (earlier / "bin/cairnctl").exists():
        skip("release 0.2.0 is not built here")
    for program, is_earlier in PROGRAMS.items():
        Path(folder, program).symlink_to(Path(earlier / "bin" if is_earlier else BIN, program))
    tests = earlier / "source/tests/integration"
    environment = {**os.environ, "CAIRN_BIN": folder, "PYTHONPATH": f"{tests}:{tests}/contract",
                   "PATH": f"{os.environ['PATH']}:{SOURCE}/build/tools"}  # for nats-server

    def run_test(name):
        code = subprocess.call([sys.executable, SOURCE / "tests/integration/clients/earlier.py", name],
                               cwd=earlier / "source", env=environment)
        if code == SKIPPED:
            skip("the release's test lacks a tool")
        assert code == 0

    return run_test


def test_clients(run_earlier):
    run_earlier("clients")


def test_proof(run_earlier):
    run_earlier("proof")


def test_codes(run_earlier):
    run_earlier("codes")


def test_results(run_earlier):
    run_earlier("results")


def test_relay(run_earlier):
    run_earlier("relay")


if __name__ == "__main__":
    main()
