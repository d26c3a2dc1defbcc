"""The folders that runs are recorded in."""

import itertools
import json
import os
import shutil
from collections.abc import Iterable
from contextlib import suppress
from pathlib import Path

import installation
from host import Failure

MARKER = ".cairn-chaos"


def default_parent() -> Path:
    if installation.CHECKOUT is not None:
        return Path("build/chaos")
    return Path("chaos-runs" if os.access(".", os.W_OK) else os.path.expanduser("~/chaos-runs"))


def is_ours(folder: Path) -> bool:
    return not folder.is_symlink() and (folder / MARKER).exists()


def has_failed(folder: Path) -> bool:
    try:
        return bool(json.loads((folder / "verdict.json").read_bytes())["verdict"] == "broken")
    except (FileNotFoundError, ValueError):  # the run was interrupted
        return False


def create(folder: Path) -> None:
    """Replaces an earlier run of the same name, and nothing else. A failed one is renamed, as it may not fail again."""
    try:
        if is_ours(folder) and has_failed(folder):
            names = (folder.with_name(f"{folder.name}.failed-{number}") for number in itertools.count(1))
            folder.rename(next(name for name in names if not os.path.lexists(name)))
        elif is_ours(folder):
            shutil.rmtree(folder)
        elif os.path.lexists(folder):
            raise Failure(f"{folder} exists, and cairn-chaos did not create it; move it away, or choose another "
                          "directory with --out")
        new_parents = [parent for parent in folder.parents if not parent.exists()]
        folder.mkdir(parents=True)
        _give_to_sudo_user(new_parents)
        (folder / MARKER).write_text("cairn-chaos replaces this folder when it repeats the run.\n", encoding="utf-8")
    except OSError as error:
        raise Failure(f"cannot create {folder}: {error.strerror}; choose another directory with --out") from error


def hand_over(folder: Path, only: str = "") -> None:
    """Gives a run's files to the user who ran sudo. They are private, so that user could not open the report.

    only: the one subfolder to give. During a run the nodes must keep their data directories, or they reject them."""
    if installation.sudo_user() and is_ours(folder):
        inside = [Path(parent, name) for parent, folders, files in os.walk(folder / only, topdown=False)
                  for name in folders + files]
        _give_to_sudo_user([*inside, folder / only, folder])


def _give_to_sudo_user(paths: Iterable[Path]) -> None:
    if user := installation.sudo_user():
        for path in paths:
            with suppress(OSError):  # some file systems have no owners
                os.chown(path, *user, follow_symlinks=False)
