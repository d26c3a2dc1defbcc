"""Threads that are held to a small share of a processor each, by control groups of their own.

Version 1 or 2, whichever has the machine's cpu controller. The groups lie as near to the one that
this program is in as they can, so that what holds for it goes on holding for them."""

import errno
import re
import tempfile
import time
from collections.abc import Iterable
from pathlib import Path

from harness import Failure

PREFIX = "cairn-bench-"

# The kernel gives out a millisecond at least. With one of them in each period no period is longer
# than it must be, and so neither is what a process waits for the next one.
QUOTA_US = 1000
PERIOD_MAX_US = 10000
LEAST = QUOTA_US / PERIOD_MAX_US

EMPTY_S = 10
LOOK_S = 0.02


def cannot(why: object) -> Failure:
    return Failure(f"nodes cannot be held to a share of a processor: {why}")


def find_parent(mounts: str, own: str) -> tuple[int, Path]:
    """The version that has the cpu controller, and the group in which others can be made; `mounts`
    is what /proc/mounts says, `own` what /proc/self/cgroup does."""
    why = "no control groups are mounted"
    paths = {name: path for _, names, path in (line.split(":", 2) for line in own.splitlines())
             for name in names.split(",")}
    for line in mounts.splitlines():
        _, place, kind, options = line.split()[:4]
        root = Path(place)
        if kind == "cgroup" and "cpu" in options.split(","):
            return 1, inside(root, paths.get("cpu", "/"))
        if kind != "cgroup2":
            continue
        # A group with processes in it gives none to groups below it: then one beside it must do.
        group = inside(root, paths.get("", "/"))
        while not gives_cpu(group) and group != root:
            group = group.parent
        if gives_cpu(group):
            return 2, group
        why = f"{root}/cgroup.subtree_control does not name cpu"
    raise cannot(why)


def inside(root: Path, path: str) -> Path:
    """A container may see its own group as the root, and the path of the machine."""
    group = root / path.strip("/")
    return group if ".." not in group.parts and group.is_dir() else root


def gives_cpu(group: Path) -> bool:
    return "cpu" in (group / "cgroup.subtree_control").read_text(encoding="ascii").split()


def limits(version: int, period_us: int) -> dict[str, str]:
    """What is written into which files of a group, in this order."""
    if version == 2:
        return {"cpu.max": f"{QUOTA_US} {period_us}"}
    return {"cpu.cfs_period_us": str(period_us), "cpu.cfs_quota_us": str(QUOTA_US)}


def write(group: Path, files: dict[str, str]) -> None:
    for file, text in files.items():
        (group / file).write_text(text, encoding="ascii")


def threads_named(pid: int, pattern: str) -> list[int]:
    """The ids of the process's threads whose whole name matches the regular expression."""
    return sorted(int(task.name) for task in Path(f"/proc/{pid}/task").iterdir()
                  if re.fullmatch(pattern, (task / "comm").read_text(encoding="utf-8").rstrip("\n")))


class Shares:
    """with Shares(share) as shares: threads given to hold_threads() get
    so much of a processor each, 0.15 being 15 %. Whoever started them ends them before the block does."""

    def __init__(self, share: float) -> None:
        if not LEAST <= share <= 1:
            raise ValueError(f"a share of {share}")
        self.period_us = round(QUOTA_US / share)
        self.version, self.parent = find_parent(
            Path("/proc/mounts").read_text(encoding="utf-8"),
            Path("/proc/self/cgroup").read_text(encoding="utf-8"))
        self.group: Path | None = None

    def __enter__(self) -> "Shares":
        try:
            self.group = Path(tempfile.mkdtemp(prefix=PREFIX, dir=self.parent))
            if self.version == 2:
                (self.group / "cgroup.subtree_control").write_text("+cpu", encoding="ascii")
            # Or it would be found out only when the first node runs.
            self._make("try")
            self.free()
        except OSError as refused:
            self.__exit__()
            raise cannot(f"{refused} (it takes root)") from refused
        return self

    def __exit__(self, *_: object) -> None:
        if self.group is not None:
            remove(self.group)
            self.group = None

    def _make(self, name: str) -> Path:
        assert self.group is not None
        group = self.group / name
        group.mkdir()
        write(group, limits(self.version, self.period_us))
        return group

    def hold_threads(self, name: str, pid: int, threads: Iterable[int]) -> list[Path]:
        """Gives each of these threads a share of its own, and returns their groups. The process's other
        threads are not limited."""
        assert self.group is not None
        process = self.group / name
        process.mkdir()
        # Version 2 moves a thread only within the threaded subtree that its process is in.
        write(process, {"cgroup.procs": str(pid)})
        groups = []
        for thread in threads:
            group = process / str(thread)
            group.mkdir()
            if self.version == 2:
                write(group, {"cgroup.type": "threaded"})
                write(process, {"cgroup.subtree_control": "+cpu"})
            write(group, limits(self.version, self.period_us))
            write(group, {"cgroup.threads" if self.version == 2 else "tasks": str(thread)})
            groups.append(group)
        return groups

    def free(self) -> None:
        """The processes have ended: their names can be used again."""
        assert self.group is not None
        for group in self.group.iterdir():
            if group.is_dir():
                remove(group)


def remove(group: Path) -> None:
    """With the groups below it. A process that has just ended may still be leaving it."""
    for below in group.iterdir():
        if below.is_dir():
            remove(below)
    until = time.monotonic() + EMPTY_S
    while True:
        try:
            group.rmdir()
            return
        except OSError as busy:
            if busy.errno != errno.EBUSY:
                raise
        if time.monotonic() > until:
            raise Failure(f"{group} is still in use")
        time.sleep(LOOK_S)
