"""Many runs, so many at a time: each is a process of its own, with its own networks and disks. A row
for each, and at the end what all of them say."""

import json
import subprocess
import sys
from concurrent.futures import ThreadPoolExecutor
from dataclasses import dataclass
from pathlib import Path
from typing import Any

from report.terminal import printable

ENDED = {0: "held", 1: "FAILED", 77: "spoiled"}
INCOMPLETE = "incomplete"  # it held, but a fault that its scenario names was skipped


@dataclass(frozen=True)
class Job:
    scenario: Path
    seed: int

    @property
    def name(self) -> str:
        return f"{self.scenario.name}-{self.seed}"


@dataclass(frozen=True)
class Ended:
    job: Job
    code: int
    sentence: str
    late_ms: float  # the rig itself, at worst
    incomplete: bool = False

    @property
    def result(self) -> str:
        return INCOMPLETE if self.incomplete else ENDED.get(self.code, "could not run")

    def row(self, width: int) -> str:
        return (f"{self.job.name:{width}} {self.result:14}"
                f"{self.late_ms:6.0f}  {self.sentence}")


def run_one(job: Job, options: list[str]) -> Ended:
    done = subprocess.run(
        [sys.executable, "-B", sys.argv[0], "run", str(job.scenario), "--json", "--seed", str(job.seed),
         *options], capture_output=True, text=True, check=False)
    if done.returncode not in ENDED or not done.stdout:
        return Ended(job, done.returncode, done.stderr.strip(), 0.0)
    verdict: dict[str, Any] = json.loads(done.stdout)
    return Ended(job, done.returncode, printable(verdict["sentence"]), verdict["figures"]["late_worst_ms"],
                 verdict["incomplete"])


def run(jobs: list[Job], options: list[str], parallel: int) -> list[int]:
    """Their exit codes. options: those of `run`, for each."""
    width = max(len(job.name) for job in jobs)
    print(f"{'run':{width}} {'result':14}{'lag':>6}  (the rig's own, max in ms)", flush=True)
    ended = []
    with ThreadPoolExecutor(parallel) as pool:
        for one in pool.map(lambda job: run_one(job, options), jobs):
            print(one.row(width), flush=True)
            ended.append(one)
    counts = {word: sum(one.result == word for one in ended)
              for word in (*ENDED.values(), INCOMPLETE, "could not run")}
    print(f"{len(ended)} runs: " + ", ".join(f"{count} {word}" for word, count in counts.items() if count))
    return [one.code for one in ended]


def worst(codes: list[int]) -> int:
    """A spoiled run must not hide a failed one."""
    return max(codes, key=lambda code: (ENDED.get(code) not in ("held", "spoiled"), code))
