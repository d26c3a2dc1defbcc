"""Private network, mount and process namespaces for a test, and helpers that all of its modules use."""

import contextlib
import os
import shutil
import subprocess
import sys
import tempfile
import time
from functools import partial
from pathlib import Path

import harness
from harness import SOURCE
from harness.cases import skip

BIN = Path(os.environ.get("CAIRN_BIN", SOURCE / "build/release/bin")).resolve()
TOOLS = [SOURCE / "build/tools/kubernetes/bin", SOURCE / "build/tools"]
BEGAN = time.monotonic()

wait_until = partial(harness.wait_until, seconds=180, pause_s=0.2)


def say(text):
    print("%4d s  %s" % (time.monotonic() - BEGAN, text), flush=True)


def run(*command, **options):
    """Returns the output of a command that must succeed."""
    done = subprocess.run([str(word) for word in command], capture_output=True, text=True, timeout=900, **options)
    assert done.returncode == 0, "%s: exit code %d\n%s%s" % (command, done.returncode, done.stdout, done.stderr)
    return done.stdout


@contextlib.contextmanager
def sandbox(*programs):
    """Restarts the script in the namespaces, whose processes end with it. Yields a folder, kept after a failure."""
    if "CAIRN_SANDBOX" not in os.environ:
        os.environ["CAIRN_SANDBOX"] = "1"
        os.environ["PATH"] = ":".join([*map(str, TOOLS), os.environ["PATH"], "/usr/sbin"])
        missing = [name for name in programs if not shutil.which(name)]
        if missing:
            skip("%s not found; ./dev soak kubernetes installs them" % ", ".join(missing))
        if os.getuid() != 0:
            skip("network namespaces need root")
        os.execvp("unshare", ["unshare", "--net", "--mount", "--pid", "--fork", "--kill-child", "--mount-proc",
                              sys.executable, "-B", *sys.argv])
    for name in [name for name in os.environ if name.lower().endswith("_proxy")]:
        del os.environ[name]
    run("mount", "-t", "tmpfs", "run", "/run")  # for the names of network namespaces
    run("ip", "link", "set", "lo", "up")
    folder = Path(tempfile.mkdtemp(prefix="cairn-test-kubernetes-"))
    try:
        yield folder
    except BaseException:
        print("the logs are in %s" % folder, flush=True)
        raise
    shutil.rmtree(folder, ignore_errors=True)
