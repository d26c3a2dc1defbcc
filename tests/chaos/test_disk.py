"""A fault of a disk leaves nothing behind, for a later fault or for the next rig."""

import os
import shutil
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path

from harness import wait_until
from harness.cases import main, skip
from stage.disk import IMAGE, thaw_leftovers

ENDED_BY_FORCE = """
import os, signal, sys
from pathlib import Path
from stage.disk import Disk
disk = Disk(Path(sys.argv[1]), Path(sys.argv[1]) / "mount")
assert disk.freeze()
os.kill(os.getpid(), signal.SIGKILL)
"""

REMOVED_BEFORE_A_FAULT = """
import os, sys
from pathlib import Path
from stage.disk import Disk
disk = Disk(Path(sys.argv[1]), Path(sys.argv[1]) / "mount")
with open(disk.mount_point / "filler", "wb") as file:
    os.fsync(file.fileno())
disk.remove("filler")
disk.refuse_writes()
disk.unmount()
disk.mount()
print(*os.listdir(disk.mount_point))
disk.close()
"""


def is_kept(image: Path) -> bool:
    return any(told.read_text(encoding="utf-8").rstrip("\n") == str(image)
               for told in Path("/sys/block").glob("loop*/loop/backing_file"))


class Leftovers(unittest.TestCase):
    def test_a_disk_that_was_left_frozen_is_thawed(self) -> None:
        if not can_mount():
            skip("needs root and loop devices")
        with tempfile.TemporaryDirectory() as name:
            folder = Path(name).resolve()
            subprocess.run(
                ["unshare", "--mount", "--propagation", "private", sys.executable, "-B", "-c",
                 ENDED_BY_FORCE, str(folder)], check=False)
            self.assertTrue(is_kept(folder / IMAGE))
            thaw_leftovers()
            wait_until("the kernel to let go of the disk", lambda: not is_kept(folder / IMAGE), 20)

    def test_a_removed_file_stays_removed_when_the_disk_fails(self) -> None:
        if not can_mount():
            skip("needs root and loop devices")
        with tempfile.TemporaryDirectory() as name:
            done = subprocess.run(["unshare", "--mount", "--propagation", "private", sys.executable, "-B", "-c",
                                   REMOVED_BEFORE_A_FAULT, name], stdout=subprocess.PIPE, text=True, check=True)
        self.assertEqual(done.stdout.split(), ["lost+found"])


def can_mount() -> bool:
    """As root, and where there are loop devices."""
    tools = all(shutil.which(tool) for tool in ("unshare", "mkfs.ext4", "fsfreeze", "losetup"))
    return tools and os.geteuid() == 0 and subprocess.run(
        ["losetup", "-f"], capture_output=True, check=False).returncode == 0


if __name__ == "__main__":
    main()
