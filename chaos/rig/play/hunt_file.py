"""The user's hunt file (--hunt-file). The rig has no parser of its own: a node reads the file in a dry run."""

import argparse
import time
from collections.abc import Callable
from pathlib import Path
from typing import Any

from asking import RETRIED, Answer
from host import Failure, wait_until
from play.hunt_keys import review
from report.terminal import fault_line, printable
from scenario import Scenario
from stage.server import Server

Json = dict[str, Any]

BYTES_MAX = 1 << 20
PARSE_S = 30.0
MARKERS_S = 30.0  # nodes that have just started need time to see that they share a photo store
CONFLICTS = {
    "routes": "adds a route to the rig's built-in hunt",
    "questions": "adds questions to the rig's built-in hunt",
    "organiser": "corrects finds of the rig's built-in treasures",
    "editor": "edits the rig's built-in hunt",
}


def conflict_with(scenario: Scenario) -> str:
    """Returns why the scenario cannot play a hunt file, or ""."""
    return next((f"its setting `{name} 1` {does}" for name, does in CONFLICTS.items() if scenario.settings[name]), "")


def suits(scenario: Scenario) -> bool:
    """For `cairn-chaos all`, which names the scenarios that it skips."""
    if conflict := conflict_with(scenario):
        print(f"Skipping {scenario.name}: {conflict}.")
    return not conflict


def describe(problem: Json, path: str) -> str:
    """Returns the errors of a rejected hunt as compilers print them, one to a line."""
    return "\n".join(fault_line(error, path) for error in problem.get("errors") or [problem])


def warnings_in(checked: Json) -> list[Json]:
    """Returns a dry run's warnings, except for missing pictures: they cannot be uploaded before the hunt exists."""
    return [note for note in checked.get("notes", ()) if note["code"] != "picture_missing"]


def id_in(problem: Json) -> str:
    """Returns the file's hunt id, if a dry run under another one has named it."""
    for error in problem.get("errors", ()):
        if error.get("code") == "wrong_hunt":
            return str(error["args"]["got"])
    return ""


class HuntFile:
    def __init__(self, path: Path, keeps_rate: bool) -> None:
        """keeps_rate: the user has chosen the rate of the load."""
        self.path, self.keeps_rate = path, keeps_rate
        self.hunt: Json = {}  # once parsed, without unknown keys
        self.unjudged: dict[str, str] = {}
        self.warnings: list[Json] = []
        try:
            if path.exists() and not path.is_file():
                raise Failure(f"--hunt-file {path}: not a regular file")
            if path.stat().st_size > BYTES_MAX:
                raise Failure(f"--hunt-file {path}: a hunt file must not exceed 1 MiB")
            self.content = path.read_bytes()
        except OSError as error:
            raise Failure(f"--hunt-file {path}: {error.strerror}") from error

    def _dry_run(self, server: Server, hunt: str) -> Answer:
        media_type = "application/json" if self.path.suffix.lower() == ".json" else "application/yaml"
        shared_by = time.monotonic() + MARKERS_S

        def attempt() -> Answer | None:
            answer = server.request("PUT", f"/v1/hunts/{hunt}?dry_run=true&understood=true", self.content,
                                    wait_s=PARSE_S, more={"Content-Type": media_type})
            if answer is None or answer.status in RETRIED:
                return None
            return None if answer.value.get("code") == "photo_store" and time.monotonic() < shared_by else answer

        answer = wait_until(f"{server.name} to read the hunt file", attempt, pause_s=0.2)
        assert answer is not None
        return answer

    def parse(self, server: Server, any_id: str, say: Callable[[str], None]) -> None:
        """Reads the file, once, in a dry run, and prints its warnings and the keys that are not judged."""
        if self.hunt:
            return
        answer = self._dry_run(server, any_id)
        if answer.status != 200 and (own_id := id_in(answer.value)):
            answer = self._dry_run(server, own_id)
        if answer.status != 200:
            raise Failure(f"{server.name} rejects the hunt file:\n{describe(answer.value, str(self.path))}")
        self.hunt, self.unjudged = review(answer.value["understood"])
        self.warnings = warnings_in(answer.value)
        for warning in self.warnings:
            say(f"warning: {fault_line(warning, str(self.path))}")
        for key, why in self.unjudged.items():
            say(f"not judged: `{printable(key)}`. {why}")


def from_arguments(given: argparse.Namespace, scenario: Scenario) -> HuntFile | None:
    """Returns the file that `cairn-chaos run` is to play, if there is one."""
    if given.hunt_file is None:
        return None
    if given.redis:
        raise Failure("--hunt-file cannot be combined with --redis, whose script judges only plain treasures")
    if conflict := conflict_with(scenario):
        raise Failure(f"the scenario {scenario.name} cannot play a hunt file: {conflict}; choose another scenario, or "
                      "change that in a copy of it")
    return HuntFile(given.hunt_file, keeps_rate=given.rate is not None)
