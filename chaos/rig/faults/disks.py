"""Disks that fail, fill up, slow down, or lose what was not synced."""

import os
import signal
from pathlib import Path

from faults.fault import Cannot, Fault, await_start, exit_after_shortage
from faults.firewall import Rules
from faults.strace import Strace
from stage.disk import Disk
from stage.node import Node

REFUSED = 74
SAYS_S = 15.0


def disk_of(node: Node) -> Disk:
    if node.disk is None:
        raise Cannot("needs root and a loop device")
    return node.disk


class PowerCut(Fault):
    """First the wire, then the disk, then the process: nobody hears of a sync that only seemed to
    succeed."""

    needs = Rules.needs
    needs_disk = True

    def begin(self) -> None:
        for node in self.nodes:
            disk_of(node)
        for node in self.nodes:
            rules = Rules(node, "power")
            rules.add("in", "iifname out")
            rules.add("out", "oifname out")
            # What nobody synced must be gone afterwards, or this was no power cut.
            (disk_of(node).mount_point / "unsynced").write_bytes(b"x" * 4096)
            node.signal(signal.SIGSTOP)
        for node in self.nodes:
            disk_of(node).cut_power()
        for node in self.nodes:
            node.kill()
            Rules.clear(node, "power")
            disk_of(node).unmount()

    def end(self) -> None:
        lost = 0
        for node in self.nodes:
            disk = disk_of(node)
            if not disk.mount_point.is_mount():
                disk.mount()
            canary = disk.mount_point / "unsynced"
            lost += not canary.exists() or canary.read_bytes() != b"x" * 4096
            canary.unlink(missing_ok=True)
            if not node.runs:
                node.start()
        if lost == len(self.nodes):
            self.effect = "unsynced writes were lost"


class DeadDisk(Fault):
    """Every access fails from one moment on: the node must end with 74."""

    needs_disk = True
    words = "the disk failed"

    def break_disk(self, node: Node) -> None:
        disk_of(node).die()

    def begin(self) -> None:
        for node in self.nodes:
            await_start(node)
            self.break_disk(node)
        ended = [node.ends_within(SAYS_S) for node in self.nodes]
        if not all(ended):
            # Without a majority nothing is written, and a disk that is not used does not fail.
            raise Cannot("the node had nothing to write")
        if all(node.wait_exit() == REFUSED for node in self.nodes):
            self.effect = f"{self.words}, and the node exited with code 74"

    def end(self) -> None:
        for node in self.nodes:
            if node.disk is None:
                continue
            if node.runs:
                node.kill()
            disk_of(node).unmount()
            disk_of(node).mount()
            node.start()


class DiskFull(Fault):
    """Somebody else fills the disk to its last byte."""

    needs_disk = True

    def begin(self) -> None:
        for node in self.nodes:
            disk = disk_of(node)
            await_start(node)
            with open(disk.mount_point / "filler", "wb") as file:
                space = os.statvfs(disk.mount_point)
                size = space.f_bavail * space.f_frsize
                while size >= 4096:
                    try:
                        os.posix_fallocate(file.fileno(), file.seek(0, os.SEEK_END), size)
                    except OSError:
                        size //= 2

    def end(self) -> None:
        """The node says it, and refuses claims; or a write failed, and the node exited with code 74. One that ended in
        another way is left as it is, and the verdict names it."""
        told = []
        for node in self.nodes:
            said = node.wait_said("the disk is nearly full", SAYS_S)
            disk_of(node).remove("filler")
            if exit_after_shortage(node) == REFUSED:
                told.append(f"{node.name} exited with code {node.wait_exit()}")
                node.start()
            elif node.runs and said:
                told.append(f"{node.name} reported a full disk")
        self.effect = ", ".join(told)


class SlowDisk(Strace):
    """Each sync takes 40 ms more."""

    what = "delay_enter=40000"

    def end(self) -> None:
        self.detach()
        count = self.injected()
        if count:
            self.effect = f"{count} fsyncs were delayed"


class SyncError(Strace):
    """The disk says that a sync failed: the node must stop, and never try again."""

    what = "error=EIO"
    refusal = "an fsync"

    def end(self) -> None:
        ended = []
        for node in self.nodes:
            if self.skipped:
                continue
            if not node.ends_within(SAYS_S):
                self.detach()
                raise Cannot("the node wrote nothing during the fault")
            ended.append(node.wait_exit())
            node.start()
        self.detach()
        if ended and all(code == REFUSED for code in ended) and self.injected():
            self.effect = f"{self.refusal} failed, and the node exited with code 74"


class WriteError(SyncError):
    """The disk refuses what is written to the log."""

    calls = "write,pwrite64,writev"
    refusal = "a write"

    def only(self, node: Node) -> list[str]:
        """The newest file of the log. Paths are compared as the kernel shows them."""
        logs = sorted(node.data.resolve().rglob("*.log"), key=lambda path: path.stat().st_mtime)
        if not logs:
            raise Cannot(f"no log file in {node.data}")
        return ["-P", str(logs[-1])]


class ReadOnly(DeadDisk):
    """The kernel has found an error, and lets nobody write any more; all can be read."""

    words = "the disk became read-only"

    def break_disk(self, node: Node) -> None:
        disk_of(node).refuse_writes()


class Frozen(Fault):
    """Nothing can be written for a while, as when a volume is being moved."""

    needs_disk = True

    def begin(self) -> None:
        for node in self.nodes:
            disk_of(node).freeze()

    def end(self) -> None:
        """Threads in state D: they wait for the disk."""
        waits = 0
        for node in self.nodes:
            if node.process is None or not node.runs:
                continue
            for thread in Path(f"/proc/{node.process.pid}/task").iterdir():
                waits += "State:\tD" in node.read_proc(f"task/{thread.name}/status")
        thawed = [disk_of(node).thaw() for node in self.nodes]
        if waits and all(thawed):
            self.effect = f"{waits} threads blocked on the disk"
