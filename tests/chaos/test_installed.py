"""The rig after `cmake --install`, in namespaces in which the checkout and the build folder are empty.

    test_installed.py CMAKE BUILD_FOLDER
"""

import gzip
import html
import os
import shlex
import subprocess
from pathlib import Path

import arguments
import installation
from harness import SOURCE
from harness.cases import ARGUMENTS, SKIPPED, fixture, main, skip, unshared_fixture

NOBODY = 65534
HIDE = 'ip link set lo up && mount -t tmpfs none "$1" && mount -t tmpfs none "$2" && shift 2 && exec "$@"'
NOT_RUN = 3


class User:
    """Works in an empty directory of their own."""

    def __init__(self, prefix, folder):
        self.folder = Path(folder)
        os.chown(folder, NOBODY, NOBODY)
        self.environment = {"PATH": f"{prefix}/bin:/usr/bin:/bin", "HOME": folder}

    def run(self, line, code=0, sudo=False, cwd=None):
        """Returns both outputs. A run that this machine's lag or clock has spoiled is repeated once."""
        become = ["env", f"SUDO_UID={NOBODY}", f"SUDO_GID={NOBODY}"] if sudo else [
            "setpriv", f"--reuid={NOBODY}", f"--regid={NOBODY}", "--clear-groups"]
        command = ["unshare", "--mount", "--net", "sh", "-c", HIDE, "hide", ARGUMENTS[1], SOURCE, *become,
                   "env", *shlex.split(line)]
        for _ in range(2):
            done = subprocess.run(command, cwd=cwd or self.folder, env=self.environment, stdin=subprocess.DEVNULL,
                                  stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True, check=False)
            if done.returncode != SKIPPED:
                break
        assert done.returncode == code, (line, done.returncode, done.stdout)
        return done.stdout


@fixture
def prefix(folder):
    if os.geteuid() != 0:
        skip("hiding the checkout needs root")
    os.chmod(folder, 0o755)
    made = Path(folder, "any prefix")
    subprocess.run([ARGUMENTS[0], "--install", ARGUMENTS[1], "--prefix", made], stdout=subprocess.DEVNULL, check=True,
                   umask=0o022)
    return made


@unshared_fixture
def user(prefix, folder):
    return User(prefix, folder)


def test_the_checkout_is_hidden(user):
    assert user.run(f"find {shlex.quote(str(SOURCE))} -name cairn-chaos", sudo=True) == ""


def test_it_knows_its_version_and_its_scenarios(user):
    assert user.run("cairn-chaos --version") == f"cairn-chaos {installation.version()}\n"
    rows = {line.split()[0]: line for line in user.run("cairn-chaos list").split("\n\n")[0].splitlines()[1:]}
    assert sorted(rows) == sorted(os.listdir(SOURCE / "chaos/scenarios"))
    assert rows["power-cut-everyone"].split(None, 2)[1:] == ["root", "All nodes lose power at once"]


def test_the_manual_page_has_every_option(prefix):
    page = gzip.decompress((prefix / "share/man/man1/cairn-chaos.1.gz").read_bytes()).decode().replace("\\-", "-")
    for name in vars(arguments.make_parser()[1]["run"].parse_args(["any"])).keys() - {"scenario"}:
        assert f".TP\n\\fB--{name.replace('_', '-')}\\fR" in page, name


def test_an_unknown_scenario_suggests_the_known_ones(user):
    told = user.run("cairn-chaos run rehersal", NOT_RUN)
    assert "did you mean `rehearsal`?" in told and "kill-a-shard" in told, told


def test_a_hunt_file_in_place_of_a_scenario_suggests_the_option(user, prefix):
    island = shlex.quote(f"{prefix}/share/doc/cairn/examples/hunts/island.yaml")
    assert f"`cairn-chaos run rehearsal --hunt-file {island}`" in user.run(f"cairn-chaos run {island}", NOT_RUN)


def test_it_names_a_missing_tool_before_any_run_starts(user, prefix):
    (user.folder / "python3").symlink_to("/usr/bin/python3")
    (user.folder / "cairn-chaos").symlink_to(prefix / "bin/cairn-chaos")
    (user.folder / "mine").write_text("\ufeffkill any from 2\r\ndescriptors any from 4\r\n")
    for words in ("run mine", "run mine --seeds 2", "all"):
        told = user.run(f"PATH={user.folder} cairn-chaos {words}", NOT_RUN)
        assert "prlimit (package util-linux), for descriptors" in told and "sudo apt install" in told, told
    assert not (user.folder / "chaos-runs").exists()


def test_it_says_what_needs_root_or_a_checkout(user):
    assert "cannot inject partition: needs root" in user.run("cairn-chaos run partition-the-leader", NOT_RUN)
    assert "needs cairnd of release 0.6.0" in user.run("cairn-chaos run rolling-upgrade", NOT_RUN, sudo=True)
    assert "in a checkout" in user.run("cairn-chaos run rehearsal --forget 1", NOT_RUN)
    assert not os.listdir(user.folder)


def test_it_deletes_no_folder_of_the_user(user):
    notes = user.folder / "chaos-runs/rehearsal-1/notes"
    user.run(f"mkdir -p {notes}")
    for cwd in (None, "/"):  # it then falls back to the home directory
        assert "cairn-chaos did not create it" in user.run("cairn-chaos run rehearsal --seed 1", NOT_RUN, cwd=cwd)
    assert notes.exists()


def test_a_run_passes_without_root_and_writes_only_its_folder(user, prefix):
    """A single random player contends with nobody, so the run is conclusive only through the scripted ones."""
    before = sorted(prefix.rglob("*"))
    scenario = user.folder / "my plan"
    scenario.write_text("nodes 3\naged 0\nseconds 9\nplayers 1\nrate 10\n"
                        "kill n1 from 2 for 1\ndelay n2 from 4 for 1\n")
    told = user.run("cairn-chaos run 'my plan' --seed 1 --watch 0")
    assert told.startswith("cairn-chaos: cannot inject delay: needs root") and "killed by signal 9" in told, told
    folder = user.folder / "chaos-runs/my plan-1"
    command = f"cairn-chaos run '{scenario}' --seed 1"
    assert command in html.unescape((folder / "report.html").read_text())
    assert sorted(prefix.rglob("*")) == before


if __name__ == "__main__":
    main()
