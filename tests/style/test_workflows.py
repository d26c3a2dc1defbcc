"""The workflows for GitHub run every part of the gate and the soak, and only commands that anyone can run.

`./dev soak workflows` checks their syntax with actionlint."""

import re
import subprocess
from typing import Any

import yaml

from harness import SOURCE
from harness.cases import main

JOB_MINUTES_MAX = 360  # GitHub's limit
WORKFLOWS = {path.stem: yaml.safe_load(path.read_text(encoding="utf-8"))
             for path in (SOURCE / ".github/workflows").iterdir()}
JOBS: dict[str, Any] = {f"{workflow}/{name}": job for workflow, content in WORKFLOWS.items()
                        for name, job in content["jobs"].items() if "uses" not in job}


def check_parts(job: str, command: str) -> None:
    parts = subprocess.check_output([SOURCE / "dev", command, "parts"], text=True).split()
    matrix = JOBS[job]["strategy"]["matrix"]["part"]
    assert sorted(matrix) == sorted(parts), f"{job} has the parts {matrix}, but ./dev {command} has {parts}"


def test_the_gate_runs_every_part() -> None:
    check_parts("gate/gate", "test")


def test_the_soak_runs_every_part() -> None:
    check_parts("soak/soak", "soak")


def test_each_job_is_one_dev_command_without_expressions() -> None:
    """GitHub pastes the value of an expression into the script, where a name could become code."""
    for name, job in JOBS.items():
        commands = [step["run"] for step in job["steps"] if "run" in step]
        assert len(commands) == 1 and re.fullmatch(r'\./dev [\w "$:/.-]+', commands[0]), (name, commands)


def test_each_job_has_a_timeout_within_the_limit() -> None:
    for name, job in JOBS.items():
        assert job.get("timeout-minutes", JOB_MINUTES_MAX) < JOB_MINUTES_MAX, (name, job.get("timeout-minutes"))


def test_only_the_jobs_that_publish_may_write() -> None:
    for name, workflow in WORKFLOWS.items():
        assert workflow["permissions"] == {"contents": "read"}, (name, workflow["permissions"])
    own = {name: job["permissions"] for name, job in JOBS.items() if "permissions" in job}
    assert own == {"release/push": {"contents": "read", "packages": "write"},
                   "release/publish": {"contents": "write"}}, own


if __name__ == "__main__":
    main()
