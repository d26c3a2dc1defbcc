"""Runs clang-tidy on every source that a build folder compiles, or on the named files.

The static analyzer is slow. It runs on the files that are named, on those that differ from the upstream branch (or from
HEAD if there is none), and with CAIRN_ANALYZE=all on every file.

    tidy.py ROOT BUILD_FOLDER [FILE...]
"""

import functools
import json
import os
import re
import subprocess
import sys
import tempfile
from pathlib import Path

import verdicts

HERE = Path(__file__).resolve().parent
# Starting clang-tidy takes a third of the time of a file, so one process reads several.
BATCH = 16


def read_commands(root: Path, build: Path) -> dict[str, str]:
    """Returns the compiler's command for each source, without the source, the object and the flag that only GCC has."""
    commands = {}
    for entry in json.loads((build / "compile_commands.json").read_text(encoding="utf-8")):
        source = Path(entry["file"])
        command = entry["command"].rpartition(" -o ")[0].replace(" -fzero-init-padding-bits=unions", "")
        if source.is_relative_to(build / "units"):  # See cmake/unity.cmake.
            files = re.findall('"(.*)"', source.read_text(encoding="utf-8"))
            commands |= dict.fromkeys(files, command.replace(" -Wno-shadow", ""))
        else:
            commands[str(source.relative_to(root))] = command
    return commands


def scan_inputs(database: Path) -> dict[str, list[str]]:
    """Returns all files that each source reads, by its absolute path."""
    printed = subprocess.check_output(["clang-scan-deps-22", "-format=experimental-full", "-compilation-database",
                                       str(database)])
    return {command["input-file"]: sorted(set(command["file-deps"]))
            for unit in json.loads(printed)["translation-units"] for command in unit["commands"]}


def changed_files(root: Path) -> list[str]:
    def git(*words: str) -> list[str]:
        return subprocess.run(["git", "-C", root, *words], capture_output=True, text=True, check=False).stdout.split()

    base = git("merge-base", "HEAD", "@{upstream}") or ["HEAD"]
    return git("diff", "--name-only", *base) + git("ls-files", "--others", "--exclude-standard")


def main(root: Path, build: Path, named: list[str], scratch: Path) -> bool:
    commands = read_commands(root, build)
    files = named or sorted(commands)
    if not files or not set(files) <= set(commands):
        sys.exit(f"{build}/compile_commands.json lacks {' '.join(set(files) - set(commands)) or 'sources'}")
    database = scratch / "compile_commands.json"
    database.write_text(json.dumps([{"directory": str(root), "file": str(root / file),
                                     "command": f"{commands[file]} -c {file}"} for file in files]), encoding="utf-8")
    inputs = scan_inputs(database)
    settings = verdicts.digest(HERE / "tidy.py", *sorted(
        path for folder in {parent for file in files for parent in Path(file).parents}
        if (path := root / folder / ".clang-tidy").exists()))

    @functools.cache
    def contents(path: str, modified_ns: int) -> str:
        return verdicts.digest(Path(path))

    def key(checks: str, file: str) -> str:
        read = [f"{path} {contents(path, os.stat(path).st_mtime_ns)}" for path in inputs[str(root / file)]]
        parts = (part.replace(str(root), "") for part in (commands[file], *read))
        return verdicts.digest(settings, checks, "\n".join(sorted(parts)))

    def lint(some: list[str], checks: str, batch: int) -> bool:
        return verdicts.lint(root, ["clang-tidy-22", "--quiet", f"--checks={checks}", "-p", str(scratch)], some,
                             functools.partial(key, checks), batch)

    analysed = set(files if named or os.environ.get("CAIRN_ANALYZE") == "all" else changed_files(root))
    # The analyzer carries state from one file to the next, and then reports false faults.
    return all([lint([file for file in files if file in analysed], "", 1),
                lint([file for file in files if file not in analysed], "-clang-analyzer-*", BATCH)])


if __name__ == "__main__":
    with tempfile.TemporaryDirectory() as temporary:
        sys.exit(not main(Path(sys.argv[1]).absolute(), Path(sys.argv[2]).absolute(), sys.argv[3:], Path(temporary)))
