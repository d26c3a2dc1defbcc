"""A cache of the files that a linter has passed, which all of the user's checkouts share.

A verdict is an empty file, named after a digest of everything that it depends on. Failures are never stored."""

import contextlib
import hashlib
import os
import subprocess
from collections.abc import Callable, Iterable
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

# As in scripts/build.sh.
FOLDER = Path(os.environ.get("XDG_CACHE_HOME") or os.path.expanduser("~/.cache"), "cairn/lint")


def digest(*parts: str | Path) -> str:
    """A path stands for the contents of its file."""
    hashes = (hashlib.sha256(part.read_bytes() if isinstance(part, Path) else part.encode()) for part in parts)
    return hashlib.sha256(b"".join(one.digest() for one in hashes)).hexdigest()


def lint(root: Path, command: list[str], files: Iterable[str], key: Callable[[str], str], batch: int = 10000) -> bool:
    """Runs the command on those files that it has not passed before, `batch` at a time and one process on each core.

    `key` returns a digest of what a file's verdict depends on, apart from its name and the linter's version."""
    version = subprocess.check_output([command[0], "--version"], text=True)

    def verdict(file: str) -> Path:
        return FOLDER / digest(version, file, key(file))

    def check(some: list[str]) -> bool:
        done = subprocess.run(command + some, cwd=root, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, check=False,
                              encoding="utf-8", errors="replace")
        if done.returncode != 0:
            print(done.stdout, flush=True)
            return False
        with contextlib.suppress(OSError):  # The cache may be read-only.
            FOLDER.mkdir(parents=True, exist_ok=True)
            for file in some:
                if verdict(file) == verdicts[file]:  # It was not edited meanwhile.
                    verdicts[file].touch()
        return True

    verdicts = {file: verdict(file) for file in files}
    unknown = [file for file, path in verdicts.items() if not path.exists()]
    print(f"{len(verdicts)} files, of which {len(verdicts) - len(unknown)} have passed before", flush=True)
    with ThreadPoolExecutor(len(os.sched_getaffinity(0))) as pool:
        return all(list(pool.map(check, (unknown[at:at + batch] for at in range(0, len(unknown), batch)))))
