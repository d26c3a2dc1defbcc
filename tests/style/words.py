"""Checks the vocabulary: no retired words, headers that open by naming their module, one type per struct tag.

    words.py ROOT
"""

import re
import sys
from collections.abc import Iterator
from pathlib import Path

import tree

# Underscores separate words too, so this also finds them in identifiers.
WORDS = r"deeds?|mend(s|ed|ing)?|he|him|his|himself|thinking[\s*#_]+thread"
RETIRED = re.compile(rf"(?<![^\W_])({WORDS})(?![^\W_])", re.IGNORECASE)
# The checks themselves have to spell the words.
EXCEPTED = ("tests/style/words.py", "tests/style/test_checks", "tests/style/exempt.txt")
NOT_PROSE = (".png", ".webp", ".xz", ".ods", ".xlsx", "package-lock.json")
OPENING = re.compile(r"/\* \S+\.h --[\s*]+(?!(What|Who|Whose|How|When|Where|Whether|Which|Why)\b)\S")
TAG = re.compile(r"^\s*(?:static )?(?:const )?(?:struct|union|enum) (\w+) \{", re.MULTILINE)


def problems(root: Path) -> Iterator[str]:
    exempt = tree.exempt(root)
    tags: dict[str, str] = {}
    for path in tree.files(root):
        if path in exempt or path in EXCEPTED or path.endswith(NOT_PROSE):
            continue
        text = (root / path).read_text(encoding="utf-8", errors="replace")
        for word in RETIRED.finditer(text):
            line = text.count("\n", 0, word.start()) + 1
            yield f"{path}:{line}: retired word '{word[0]}'; see the writing style in CONTRIBUTING.md"
        if path.endswith(".h") and not OPENING.match(text):
            yield f"{path}:1: a header opens with '/* {path} -- ' and a noun phrase that names the module"
        if path.endswith((".c", ".cpp", ".h")) and not path.startswith("tests/"):
            for tag in TAG.findall(text):
                if tags.setdefault(tag, path) != path:
                    yield f"{path}: the tag '{tag}' already names a type in {tags[tag]}"


if __name__ == "__main__":
    found = list(problems(Path(sys.argv[1])))
    print("\n".join(found))
    sys.exit(1 if found else 0)
