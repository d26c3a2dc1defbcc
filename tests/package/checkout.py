"""The least convenient checkout: by the defaults of Git for Windows, and with a umask that hides every file."""

import subprocess
from collections.abc import Sequence
from pathlib import Path


def check_out(source: Path, paths: Sequence[str], target: Path) -> Path:
    """Checks out `paths` as they are in the working tree `source`, whether committed or not. Returns `target`."""
    subprocess.run(["git", "init", "--quiet", target], check=True)
    git = ["git", f"--git-dir={target}/.git"]
    subprocess.run([*git, f"--work-tree={source}", "add", ".gitattributes", *paths], cwd=source, check=True)
    subprocess.run([*git, "-c", "core.autocrlf=true", "-c", "core.symlinks=false", "checkout-index", "--all"],
                   cwd=target, umask=0o077, check=True)
    return target
