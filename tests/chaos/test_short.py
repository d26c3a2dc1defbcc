"""A short run of the chaos rig. The arguments are those of `cairn-chaos run`."""

import subprocess
import sys

from harness import SOURCE
from harness.cases import ARGUMENTS, SKIPPED, main


def test_the_guarantees_hold():
    """A run that this machine's lag or clock has spoiled is repeated once."""
    command = [sys.executable, SOURCE / "chaos/rig/cairn-chaos", "run", *ARGUMENTS]
    code = subprocess.call(command)
    if code == SKIPPED:
        code = subprocess.call(command)
    assert code == 0, f"cairn-chaos exited with code {code}"


if __name__ == "__main__":
    main()
