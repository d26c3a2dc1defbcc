"""Runs flake8, ShellCheck or ESLint on all scripts of that language that exempt.txt does not list, or clang-format on
all C, C++ and C# files.

    scripts.py ROOT python|shell|javascript|format
"""

import sys
from pathlib import Path

import tree
import verdicts

HERE = Path(__file__).resolve().parent
TOOLS = HERE.parent.parent / "build/browser"
ESLINT = TOOLS / "node_modules/.bin/eslint"
ESLINT_CONFIG = HERE / "eslint.config.mjs"
LINTERS = {
    "python": ["flake8", "--isolated", "--max-line-length", "120"],
    "shell": ["shellcheck", "--norc", "--external-sources"],
    "javascript": [str(ESLINT), "--max-warnings", "0", "--config", str(ESLINT_CONFIG)],
    "format": ["clang-format-22", "--dry-run", "-Werror", "-style=file"],  # Its versions disagree.
}
SKIPPED = 77


def main(root: Path, linter: str) -> int:
    everything, exempt = tree.files(root), tree.exempt(root)
    gone = sorted(exempt.difference(everything))
    if gone:
        print("tests/style/exempt.txt lists files that do not exist:", *gone)
        return 1
    if linter == "javascript" and not ESLINT.exists():
        print("skipped: ESLint is missing (./dev install fetches it)")
        return SKIPPED
    if linter == "format":
        files = [path for path in everything if path.endswith((".c", ".h", ".cpp", ".cs"))]
    else:
        files = [path for path in everything if tree.language(root / path) == linter]
    # What a verdict depends on, apart from the file itself.
    shared = {"python": [],
              "shell": [root / path for path in files],  # They source each other.
              "javascript": [ESLINT_CONFIG, TOOLS / "package-lock.json"],
              "format": [root / path for path in everything if path.endswith(".clang-format")]}[linter]
    settings = verdicts.digest(HERE / "scripts.py", *shared)
    return not verdicts.lint(root, LINTERS[linter], [path for path in files if path not in exempt],
                             lambda path: verdicts.digest(settings, root / path))


if __name__ == "__main__":
    sys.exit(main(Path(sys.argv[1]).absolute(), sys.argv[2]))
