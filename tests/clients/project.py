"""An empty project into which a client's built package was installed. Each NAME/project.py has an install(folder)."""

import importlib
import os
import re
import subprocess
from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from pathlib import Path

EXAMPLE_LINES_MAX = 10
# The client that each variant belongs to.
VARIANTS = {"node": "js", "browser": "js", "sync": "python", "asyncio": "python", "dotnet": "csharp"}


@dataclass
class Project:
    folder: Path  # the working directory of its commands
    env: dict[str, str]  # their complete environment
    drivers: dict[str, list[str]]  # by variant; driver.py describes the protocol
    examples: list[list[str]]  # commands that run the README's examples


def install(client: str, folder: Path) -> Project:
    project: Project = importlib.import_module(f"clients.{client}.project").install(folder)
    return project


def clean_environment() -> dict[str, str]:
    """Ours, without what would lead a program to the checkout, to a proxy or to another cluster."""
    unwanted = re.compile(r"PYTHONPATH|MYPYPATH|NODE_PATH|CAIRN_.*|.*_proxy", re.IGNORECASE)
    return {name: value for name, value in os.environ.items() if not unwanted.fullmatch(name)}


def run_step(command: Sequence[str | Path], folder: Path, env: Mapping[str, str]) -> str:
    """Runs a command that must succeed, and returns its standard output."""
    done = subprocess.run(command, cwd=folder, env=env, stdin=subprocess.DEVNULL, capture_output=True,
                          encoding="utf-8", timeout=600, check=False)
    assert done.returncode == 0, f"{command} exited with {done.returncode}:\n{done.stdout}{done.stderr}"
    return done.stdout


def readme_examples(readme: Path, language: str) -> list[str]:
    """The code blocks in that language which read CAIRN_NODE. Other blocks are fragments."""
    blocks = re.findall(rf"(?ms)^```{language}\n(.*?)^```$", readme.read_text(encoding="utf-8"))
    examples = [block for block in blocks if "CAIRN_NODE" in block]
    assert examples, f"{readme} has no example in {language}"
    for example in examples:
        assert len(example.splitlines()) <= EXAMPLE_LINES_MAX, f"{readme} has an example that is too long:\n{example}"
    return examples
