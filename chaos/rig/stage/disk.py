"""A disk of one node's own: ext4 in a file. So it can be full, or lose its power, without anybody else
noticing. The mount is seen by the rig's processes only, and goes with them, unless it is frozen then."""

import fcntl
import os
import subprocess
from pathlib import Path

from host import Failure

BYTES = 384 << 20
IMAGE = "cairn-chaos.ext4"

# From the kernel's fs/ext4/ext4.h: the file system stops, and its journal is not written out.
SHUTDOWN = 0x8004587D
SHUTDOWN_FLUSHED = 1  # the journal is written out before
SHUTDOWN_NO_JOURNAL = 2


class Disk:
    def __init__(self, folder: Path, mount: Path) -> None:
        self.image, self.mount_point = folder / IMAGE, mount
        # Locked as long as this rig lives: see thaw_leftovers.
        self.file = open(self.image, "wb")
        fcntl.flock(self.file, fcntl.LOCK_EX)
        self.file.truncate(BYTES)
        self._run("mkfs.ext4", "-q", "-F", str(self.image))
        mount.mkdir()
        self.mount()

    @staticmethod
    def _run(*command: str) -> None:
        done = subprocess.run(command, capture_output=True, text=True, check=False)
        if done.returncode != 0:
            raise Failure(f"{' '.join(command)}: {done.stderr.strip()}")

    def mount(self) -> None:
        self._run("mount", "-o", "loop", "-t", "ext4", str(self.image), str(self.mount_point))

    def unmount(self) -> None:
        self._run("umount", str(self.mount_point))

    def remove(self, name: str) -> None:
        """Durably, so that a later fault of the disk does not bring the file back."""
        (self.mount_point / name).unlink(missing_ok=True)
        folder = os.open(self.mount_point, os.O_RDONLY | os.O_DIRECTORY)
        try:
            os.fsync(folder)
        finally:
            os.close(folder)

    def cut_power(self) -> None:
        """All that is in memory only is lost."""
        self._shut_down(SHUTDOWN_NO_JOURNAL)

    def die(self) -> None:
        """From now on everything fails."""
        self._shut_down(SHUTDOWN_FLUSHED)

    def refuse_writes(self) -> None:
        """As after an error of the file system: it can be read, and no more."""
        self._run("mount", "-o", "remount,abort", str(self.mount_point))

    def freeze(self) -> bool:
        """Whoever writes waits, until it is thawed."""
        return _freeze("-f", self.mount_point)

    def thaw(self) -> bool:
        return _freeze("-u", self.mount_point)

    def _shut_down(self, how: int) -> None:
        folder = os.open(self.mount_point, os.O_RDONLY | os.O_DIRECTORY)
        try:
            fcntl.ioctl(folder, SHUTDOWN, how.to_bytes(4, "little"))
        finally:
            os.close(folder)

    def close(self) -> None:
        """Whoever uses it still has it until he ends."""
        subprocess.run(["umount", "-l", str(self.mount_point)], capture_output=True, check=False)
        self.image.unlink(missing_ok=True)
        self.file.close()


def _freeze(how: str, mount: Path) -> bool:
    return subprocess.run(["fsfreeze", how, str(mount)], capture_output=True, check=False).returncode == 0


def thaw_leftovers() -> None:
    """Of a rig that was ended by force while a disk was frozen: the kernel keeps such a disk, and all who
    write to it, until somebody mounts and thaws it."""
    for told in Path("/sys/block").glob("loop*/loop/backing_file"):
        try:
            image = Path(told.read_text(encoding="utf-8").rstrip("\n"))
            if image.name != IMAGE:
                continue
            with open(image, "rb") as file:
                fcntl.flock(file, fcntl.LOCK_EX | fcntl.LOCK_NB)
        except OSError:
            continue  # it has gone meanwhile, or its rig lives
        mount = image.with_name("leftover")
        mount.mkdir(exist_ok=True)
        subprocess.run(["mount", f"/dev/{told.parts[3]}", str(mount)], capture_output=True, check=False)
        _freeze("-u", mount)
        subprocess.run(["umount", str(mount)], capture_output=True, check=False)
