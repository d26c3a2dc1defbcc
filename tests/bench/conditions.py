"""What else happened on the machine during a trial, to tell a server's stall from the machine's."""

import contextlib
import os
import tempfile
import threading
import time
from collections.abc import Iterator
from pathlib import Path

PROBE_PAUSE_S = 0.05
TICK_S = 1 / os.sysconf("SC_CLK_TCK")


def machine_cpu_s() -> tuple[float, float]:
    """The CPU time that the machine has used, and that which its hypervisor has withheld."""
    ticks = Path("/proc/stat").read_text(encoding="ascii").split()[1:9]
    user, nice, system, _, _, irq, softirq, steal = map(int, ticks)
    return (user + nice + system + irq + softirq) * TICK_S, steal * TICK_S


def own_cpu_s() -> float:
    """Of this program and its children, running or ended."""
    used = sum(os.times()[:4])
    for stat in Path("/proc").glob("[0-9]*/stat"):
        with contextlib.suppress(OSError):
            fields = stat.read_bytes().rpartition(b")")[2].split()
            if int(fields[1]) == os.getpid():
                used += sum(map(int, fields[11:15])) * TICK_S
    return used


def probe_fsyncs(folder: Path, stop: threading.Event, took_s: list[float]) -> None:
    with tempfile.TemporaryFile(dir=folder, buffering=0) as file:
        while not took_s or not stop.wait(PROBE_PAUSE_S):
            began = time.monotonic()
            os.pwrite(file.fileno(), bytes(512), 0)
            os.fdatasync(file.fileno())
            took_s.append(time.monotonic() - began)


@contextlib.contextmanager
def watched(folder: Path) -> Iterator[dict[str, float]]:
    """The dictionary is filled when the block ends. `folder` is on the servers' disk. The other load includes the
    kernel's threads, which also work for the servers."""
    found: dict[str, float] = {}
    took_s: list[float] = []
    stop = threading.Event()
    probe = threading.Thread(target=probe_fsyncs, args=(folder, stop, took_s))
    began, (busy, steal), own = time.monotonic(), machine_cpu_s(), own_cpu_s()
    probe.start()
    try:
        yield found
    finally:
        stop.set()
        probe.join()
    (busy_after, steal_after), own_after, seconds = machine_cpu_s(), own_cpu_s(), time.monotonic() - began
    found.update(other_cores=max(0.0, busy_after - busy - (own_after - own)) / seconds,
                 stolen_cores=(steal_after - steal) / seconds, longest_fsync_ms=1000 * max(took_s))
