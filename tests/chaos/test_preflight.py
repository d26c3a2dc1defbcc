"""The rig names what a run lacks before it starts, and its declarations match what it runs."""

import contextlib
import io
import re
import subprocess
from dataclasses import replace
from pathlib import Path
from unittest import TestCase
from unittest.mock import patch

import preflight
import scenario
from commands import Module, programs_by_definition
from faults import KINDS, MIX
from harness import SOURCE
from harness.cases import main, skip, unshared_fixture
from host import Failure
from stage import network, tools
from stage.programs import Programs

RIG = SOURCE / "chaos/rig"
ESSENTIAL = {"coreutils", "util-linux"}
TOOLS = {tool for value in vars(tools).values() for tool in (value if isinstance(value, tuple) else [value])
         if isinstance(tool, tools.Tool)}
CHECKOUT = Programs(Path("cairnd"), Path("cairn-load"), Path("planted"), Path("earlier"))


class Machine:
    """Has every tool and is root, until a case changes that."""

    def __init__(self, folder):
        self.folder, self.lacks, self.user, self.has_namespaces, self.programs = Path(folder), set(), 0, True, CHECKOUT

    def read(self, text):
        (self.folder / "mine").write_text(text)
        return scenario.read(self.folder / "mine", sorted(KINDS))

    def check(self, text, seed=1, redis=False):
        """Returns the notices, and why the run was refused."""
        with contextlib.redirect_stderr(io.StringIO()) as notices:
            try:
                preflight.check(self.read(text), self.programs, seed, redis)
            except Failure as failure:
                return notices.getvalue(), str(failure)
        return notices.getvalue(), ""


@unshared_fixture
def machine(stack, folder):
    made = Machine(folder)
    stack.enter_context(patch.object(tools.Tool, "find", lambda tool: None if tool.name in made.lacks else Path("/")))
    stack.enter_context(patch("os.geteuid", lambda: made.user))
    stack.enter_context(patch.object(network, "may_separate", lambda: made.has_namespaces))
    stack.enter_context(patch("installation.sudo_user", lambda: None))
    return made


def test_every_program_that_the_rig_runs_is_declared():
    run = set().union(*(Module(path).programs() for path in (*RIG.rglob("*.py"), RIG / "cairn-chaos")))
    run |= {"nsenter", "redis-server"}  # a node's prefix and program, which are given to it from outside
    assert run == {tool.name for tool in TOOLS if not tool.library}, run ^ {tool.name for tool in TOOLS}


def test_each_fault_declares_the_programs_that_it_runs():
    runs = programs_by_definition(RIG / "faults")
    assert runs["CutOffRange"] == {"nft"} and runs["Jitter"] == {"iptables"} and not runs["Kill"]
    for name, needs in preflight.needs_of(KINDS, False).items():
        declared = {tool.name for tool in preflight.tools_of(needs)}
        assert runs[KINDS[name].__name__] <= declared, (name, runs[KINDS[name].__name__] - declared)


def test_the_package_and_dev_install_the_tools():
    wanted = {tool.package for tool in TOOLS - set(tools.FOR_REDIS)} - ESSENTIAL
    for file, pattern in (("packaging/debian/chaos.cmake", r'RECOMMENDS\s+"(.*)"'),
                          ("scripts/install.sh", r"CHAOS_PACKAGES=\((.*)\)")):
        listed = set(re.split("[, ]+", re.search(pattern, (SOURCE / file).read_text())[1]))
        assert wanted <= listed, (file, wanted - listed)


def test_each_tool_is_in_its_debian_package():
    if not Path("/usr/bin/dpkg").exists():
        skip("this is not Debian")
    for tool in TOOLS - set(tools.FOR_REDIS):
        files = subprocess.run(["dpkg", "--listfiles", tool.package], capture_output=True, text=True, check=True).stdout
        assert re.search(rf"(?m)(bin/{tool.name}(-nft)?|-gnu\w*/{tool.library})$", files), tool


def test_a_machine_with_everything_gets_no_notice(machine):
    assert machine.check("zones 1\npartition any from 3\nclock any from 5\nupgrade any from 7") == ("", "")


def test_all_missing_tools_are_named_with_one_command(machine):
    machine.lacks = {"nft", "ss", "tc", "libfaketime", "strace"}
    assert machine.check("partition any from 3\nhalf-open any from 4\nslow-link any from 5\ndrift any from 6")[1] == (
        "these tools are not installed:\n"
        "  libfaketime (package libfaketime), for drift\n"
        "  nft (package nftables), for half-open, partition\n"
        "  ss (package iproute2), for half-open\n"
        "  tc (package iproute2), for slow-link\n"
        "Install them with: apt install iproute2 libfaketime nftables")


def test_tools_of_settings_disks_and_namespaces_are_named(machine):
    machine.lacks, machine.has_namespaces = {"iptables", "mkfs.ext4", "ip", "redis-server"}, False
    with patch("os.path.exists", lambda path: path == "/dev/loop-control"):
        refusal = machine.check("zones 1\ndisk-full any from 3", redis=True)[1]
    assert refusal.endswith("apt install e2fsprogs iproute2 iptables redis-server"), refusal


def test_a_prelude_counts_only_if_it_is_played(machine):
    machine.lacks = {"nft"}
    (machine.folder / "first").write_text("partition any from 3")
    assert "nftables" in machine.check("after first\nkill any from 3")[1]
    assert machine.check("after first\naged 0\nkill any from 3") == ("", "")


def test_a_random_fault_needs_what_the_seed_draws(machine):
    machine.lacks, text, refused = {"libfaketime"}, "random any from 3 every 3", []
    for seed in range(20):
        kinds = {step.kind for step in machine.read(text).plan(seed, MIX)}
        refused.append("libfaketime" in machine.check(text, seed)[1])
        assert refused[-1] == bool(kinds & {"clock", "clock-jump", "drift"}), seed
    assert any(refused) and not all(refused)


def test_faults_that_need_root_are_announced_and_their_tools_not_demanded(machine):
    machine.user, machine.lacks = 1000, {"nft", "ip"}
    assert machine.check("kill any from 3\npartition any from 5\npower-cut any from 7") == (
        "cairn-chaos: cannot inject partition, power-cut: needs root; run the rig with sudo\n", "")


def test_lines_for_which_the_run_is_too_short_are_announced(machine):
    assert machine.check("seconds 20\nkill n1 from 5\nkill n2 from 14 for 4\nrandom any from 30") == (
        "cairn-chaos: cannot inject kill n2, random any: a run of 20 s is too short; raise --seconds\n", "")


def test_root_without_namespaces_is_not_told_to_use_sudo(machine):
    machine.has_namespaces = False
    assert "a container must be privileged" in machine.check("kill any from 3\npartition any from 5")[0]


def test_missing_builds_are_announced(machine):
    machine.programs = replace(CHECKOUT, planted=None, earlier=None)
    notices, refusal = machine.check("kill any from 3\ncrash-point any from 5\nupgrade any from 7")
    assert "crash-point: needs a cairnd with crash points" in notices and not refusal
    assert "upgrade: needs cairnd of release 0.6.0" in notices


def test_a_run_that_can_only_be_inconclusive_does_not_start(machine):
    machine.user = 1000
    assert "without partition, it can only be inconclusive" in machine.check("partition any from 3")[1]
    assert "without partition" in machine.check("kill any from 3\npartition any from 5 required")[1]
    assert "without stop any" in machine.check("seconds 20\nkill any from 3\nstop any from 30 required")[1]
    assert "without the delays between zones" in machine.check("zones 1\nkill zone-a from 3")[1]


def test_the_rehearsal_needs_no_root_and_no_tool(machine):
    machine.user, machine.lacks = 1000, {tool.name for tool in TOOLS}
    assert machine.check((SOURCE / "chaos/scenarios/rehearsal").read_text()) == ("", "")


def test_an_installation_runs_no_cairnd_from_beside_its_prefix(folder):
    for name in ("prefix/bin/cairn-load", "prefix/planted/cairnd"):
        Path(folder, name).parent.mkdir(parents=True)
        Path(folder, name).touch(0o755)
    arguments = Path(folder, "prefix/bin"), None
    assert Programs.find(*arguments, ["cairn-load"]).planted is None
    Path(folder, "prefix/CMakeCache.txt").touch()
    assert Programs.find(*arguments, ["cairn-load"]).planted is not None
    with TestCase().assertRaisesRegex(Failure, "cannot find .*/cairnd; set the directory with --bin"):
        Programs.find(*arguments, ["cairnd"])


if __name__ == "__main__":
    main()
