"""The clients of an earlier release at this build's nodes, judged by that release's own tests.

    test_upgrade_clients.py EARLIER LEVEL|newest    EARLIER: where tests/earlier/build has built its tools

The tests, the clients in TypeScript and Python, cairnctl and cairn-relay are the release's. The nodes are new, and at
that level.
"""

import contextlib
import os
import subprocess
import sys
from pathlib import Path

from harness import BIN, SOURCE
from harness.cases import ARGUMENTS, SKIPPED, fixture, main, only_if, skip

EARLIER, LEVEL = Path(ARGUMENTS[0]).resolve(), ARGUMENTS[1]
HAS_TEAMS = (EARLIER / "source/tests/integration/test_teams.py").exists()  # release 0.3.0 and later
HAS_HARNESS = (EARLIER / "source/tests/harness").exists()  # release 0.4.0 and later
PROGRAMS = {"cairnd": False, "cairn-load": False, "cairn-replay": False, "cairnctl": True, "cairn-relay": True}


@fixture
def run_earlier(folder):
    if not (EARLIER / "bin/cairnctl").exists():
        skip("the release is not built here")
    for program, is_earlier in PROGRAMS.items():
        Path(folder, program).symlink_to(Path(EARLIER / "bin" if is_earlier else BIN, program))
    source, runners = EARLIER / "source", SOURCE / "tests/integration/clients"
    environment = {**os.environ, "CAIRN_BIN": folder, "CAIRN_ONLY": "",
                   "PYTHONPATH": f"{source}/tests/integration:{source}/tests/integration/contract",
                   "PATH": f"{os.environ['PATH']}:{SOURCE}/build/tools"}  # for nats-server
    (source / "build").mkdir(exist_ok=True)
    with contextlib.suppress(FileExistsError):
        (source / "build/browser").symlink_to(SOURCE / "build/browser")  # for the TypeScript compiler

    def run_test(name, *arguments, inside="integration"):
        if HAS_HARNESS:
            command = [source / "tests/python", runners / "at_level.py", LEVEL, f"tests/{inside}/test_{name}.py"]
        else:
            command = [sys.executable, runners / "earlier.py", name, LEVEL]
        code = subprocess.call([*command, *arguments * HAS_HARNESS], cwd=source, env=environment)
        if code == SKIPPED:
            skip("the release's test lacks a tool")
        assert code == 0

    return run_test


def test_clients(run_earlier):
    run_earlier("clients")


@only_if(HAS_HARNESS)
def test_packaged_clients(run_earlier):
    for variant in ("node", "sync"):
        run_earlier("conformance", variant, inside="clients")


def test_proof(run_earlier):
    run_earlier("proof")


def test_codes(run_earlier):
    run_earlier("codes")


def test_results(run_earlier):
    run_earlier("results")


def test_relay(run_earlier):
    run_earlier("relay", "cluster", "--only", "a_node_may_die")


@only_if(HAS_TEAMS)
def test_relay_erasure(run_earlier):
    run_earlier("relay_erasure", "--only", "an_erased_player")


@only_if(HAS_TEAMS)
def test_teams(run_earlier):
    run_earlier("teams")


@only_if(HAS_TEAMS)
def test_organiser(run_earlier):
    run_earlier("organiser")


if __name__ == "__main__":
    main()
