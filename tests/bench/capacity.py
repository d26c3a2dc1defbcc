"""One trial of ./dev bench scale: a load against servers that each have a CPU quota."""

import contextlib
import json
import os
import subprocess
from collections.abc import Callable, Sequence
from dataclasses import dataclass

from bench.envelope.run import require
from bench.node import check_report
from bench.paired import Json
from harness import Failure
from host.quota import Quota, limited

QUOTA = Quota(2500, 50000)
# Of its quota, by the busiest server. Below that, the load generator or the machine was the limit.
SATURATED = 0.9
# The quotas begin after the first second, in which connections are made. The next one fills the queues.
WARM_UP_S = 2


class QueueTooLong(Failure):
    """Reads waited for a throttled server until the load generator gave up."""


@dataclass(frozen=True)
class Trial:
    claims_per_s: float
    requests_per_s: float
    cores: list[float]  # used by each server
    p99_ms: float  # of claims, including the warm-up

    @property
    def is_saturated(self) -> bool:
        return max(self.cores) >= SATURATED * QUOTA.cores

    @property
    def cpu_per_request_us(self) -> float:
        return 1e6 * sum(self.cores) / self.requests_per_s


def cpu_s(pid: int) -> float:
    """Of all threads. The kernel's ticks would be too coarse."""
    used = 0
    for thread in os.listdir(f"/proc/{pid}/task"):
        with contextlib.suppress(FileNotFoundError), open(f"/proc/{pid}/task/{thread}/schedstat", "rb") as file:
            used += int(file.read().split()[0])
    return used / 1e9


def run_trial(command: Callable[[Json], list[str]], options: Json, pids: Sequence[int],
              seconds: int) -> tuple[Trial, Json]:
    """Runs the load generator with these options, and also returns its report. An open loop has no quotas."""
    # The spare second keeps the end of the run out of the measurement.
    words = command(options | {"seconds": WARM_UP_S + seconds + 1, "each-second": None})
    with subprocess.Popen(words, stdin=subprocess.DEVNULL, stdout=subprocess.PIPE, stderr=subprocess.PIPE) as load:
        def skip(count: int) -> Json:
            assert load.stdout is not None and load.stderr is not None
            lines = [load.stdout.readline() for _ in range(count)]
            if b'"at_s"' not in lines[-1]:
                raise Failure(f"{os.path.basename(words[0])} ended early: {load.stderr.read().decode()[-500:]}")
            line: Json = json.loads(lines[-1])
            return line

        try:
            skip(1)
            with limited([] if options["rate"] else pids, QUOTA):
                first, before = skip(WARM_UP_S - 1), [cpu_s(pid) for pid in pids]
                last, after = skip(seconds), [cpu_s(pid) for pid in pids]
            rest, error = load.communicate()
        finally:
            load.kill()
    require(load.returncode == 0, f"{os.path.basename(words[0])} failed: {error.decode()[-500:]}")
    report: Json = json.loads(rest.splitlines()[-1])
    check_report(report)
    if report["failed_reads"] > 0:
        trouble = report.get("trouble", "")
        raise (QueueTooLong if "timed out" in trouble else Failure)(f"{report['failed_reads']} reads failed: {trouble}")
    took_s, claims, reads = (last[key] - first[key] for key in ("at_s", "acknowledged", "reads"))
    return Trial(claims / took_s, (claims / options["batch"] + reads) / took_s,
                 [(end - begin) / took_s for begin, end in zip(before, after)], report["p99_ms"]), report
