"""Runs flake8, ShellCheck or ESLint on all scripts of that language that exempt.txt does not list.

    scripts.py ROOT python|shell|javascript
"""

import subprocess
import sys
from pathlib import Path

import tree

HERE = Path(__file__).resolve().parent
ESLINT = HERE.parent.parent / "build/browser/node_modules/.bin/eslint"
ESLINT_CONFIG = HERE / "eslint.config.mjs"
LINTERS = {
    "python": ["flake8", "--max-line-length", "120"],
    "shell": ["shellcheck", "--external-sources"],
    "javascript": [str(ESLINT), "--max-warnings", "0", "--config", str(ESLINT_CONFIG)],
}
SKIPPED = 77


def main(root: Path, language: str) -> int:
    everything, exempt = tree.files(root), tree.exempt(root)
    gone = sorted(exempt.difference(everything))
    if gone:
        print("tests/style/exempt.txt lists files that do not exist:", *gone)
        return 1
    if language == "javascript" and not ESLINT.exists():
        print("skipped: ESLint is missing (./dev install fetches it)")
        return SKIPPED
    scripts = [path for path in everything if path not in exempt and tree.language(root / path) == language]
    print(len(scripts), "files", flush=True)
    return subprocess.run(LINTERS[language] + scripts, cwd=root, check=False).returncode if scripts else 0


if __name__ == "__main__":
    sys.exit(main(Path(sys.argv[1]), sys.argv[2]))
