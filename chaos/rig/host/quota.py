"""A CPU quota for each of several processes, under cgroup v1 or v2."""

import contextlib
from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from pathlib import Path

from host import cgroups


@dataclass(frozen=True)
class Quota:
    """CPU time per period."""

    quota_us: int
    period_us: int

    @property
    def cores(self) -> float:
        return self.quota_us / self.period_us

    def files(self, version: int) -> dict[str, str]:
        if version == 2:
            return {"cpu.max": f"{self.quota_us} {self.period_us}"}
        return {"cpu.cfs_period_us": str(self.period_us), "cpu.cfs_quota_us": str(self.quota_us)}


def _move(pid: int, group: Path) -> None:
    with contextlib.suppress(ProcessLookupError):
        cgroups.write(group, {"cgroup.procs": str(pid)})


@contextlib.contextmanager
def limited(pids: Sequence[int], quota: Quota, root: Path = Path("/")) -> Iterator[None]:
    """Each process has a cgroup of its own within the block. Raises Failure if cgroups are unavailable."""
    with contextlib.ExitStack() as stack:
        for pid in pids:
            group = stack.enter_context(cgroups.Cgroup("cpu", root))
            cgroups.write(group.path, quota.files(group.version))
            stack.callback(_move, pid, group.origin)
            _move(pid, group.path)
        yield
