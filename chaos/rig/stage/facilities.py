"""The things that a fault may need and that no package provides: privileges, kernel features and special builds."""

import os
from collections.abc import Callable
from dataclasses import dataclass
from pathlib import Path

from host import Failure, cgroups
from stage import network, tools
from stage.programs import EARLIER_NAME, Programs

PTRACE_SCOPE = Path("/proc/sys/kernel/yama/ptrace_scope")


@dataclass(frozen=True)
class Facility:
    label: str  # for the list of scenarios
    obstacle: Callable[[Programs], str]  # why this machine lacks it, or "" if it has it
    needs: tuple[tools.Tool, ...] = ()


Need = tools.Tool | Facility


def _namespaces(_: Programs) -> str:
    if os.geteuid() != 0:
        return "needs root; run the rig with sudo"
    if network.may_separate() or not all(tool.find() for tool in tools.FOR_NAMESPACES):
        return ""  # a missing tool is reported as such
    return "needs network namespaces, which root may not create here; a container must be privileged"


def _disks(programs: Programs) -> str:
    return _namespaces(programs) or ("" if os.path.exists("/dev/loop-control") else "needs loop devices")


def _cgroups(_: Programs) -> str:
    try:
        usable = all(os.access(cgroups.find_parent(controller)[1], os.W_OK) for controller in ("cpu", "memory"))
    except Failure as failure:
        return f"needs control groups: {failure}"
    return "" if usable else "needs root, and a writable cgroup file system"


def _tracing(_: Programs) -> str:
    scope = int(PTRACE_SCOPE.read_text(encoding="ascii")) if PTRACE_SCOPE.exists() else 0
    if scope == 3:
        return "needs ptrace, which kernel.yama.ptrace_scope forbids"
    return "needs root; run the rig with sudo" if scope and os.geteuid() != 0 else ""


def _planted(programs: Programs) -> str:
    return "" if programs.planted else "needs a cairnd with crash points, which ./dev chaos builds in a checkout"


def _earlier(programs: Programs) -> str:
    return "" if programs.earlier else (f"needs cairnd of release {EARLIER_NAME}; give it with --earlier, or "
                                        "let ./dev chaos build it in a checkout")


def _seaweedfs(programs: Programs) -> str:
    return "" if programs.weed else "needs SeaweedFS; put its program `weed` on the PATH"


NAMESPACES = Facility("root", _namespaces, tools.FOR_NAMESPACES)
DISKS = Facility("root", _disks, (*tools.FOR_NAMESPACES, *tools.FOR_DISKS))
CGROUPS = Facility("root", _cgroups)
TRACING = Facility("root", _tracing, (tools.STRACE,))
PLANTED = Facility("checkout", _planted)
EARLIER = Facility("checkout", _earlier)
SEAWEEDFS = Facility("SeaweedFS", _seaweedfs)
