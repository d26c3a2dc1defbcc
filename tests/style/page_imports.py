"""Checks that a web page imports only from its own folder, shared/ and vendor/, and that no imports form a cycle.

    page_imports.py ROOT

Types in comments count as imports, except those of a .d.ts file, which may describe an interface between two pages.
A module that is loaded on demand may import the one that loads it.
"""

import graphlib
import re
import sys
from pathlib import Path

IMPORT = re.compile(r'(from |import |import\()["`](\.\.?/[^"`]*\.js)')
COMMON = ("shared", "vendor")


def main(pages: Path) -> int:
    faults: list[str] = []
    graph: dict[Path, set[Path]] = {}
    for file in sorted(pages.rglob("*.[jt]s")):
        path = file.relative_to(pages)
        for keyword, specifier in IMPORT.findall(file.read_text(encoding="utf-8")):
            target = (file.parent / specifier).resolve().relative_to(pages)
            if target.parts[0] not in (path.parts[0], *COMMON):
                faults.append(f"{path}: imports {target} of another page; move what both need to shared/")
            if keyword != "import(":
                graph.setdefault(path, set()).add(target)
    try:
        graphlib.TopologicalSorter(graph).prepare()
    except graphlib.CycleError as error:
        faults.append("import cycle: " + " -> ".join(map(str, reversed(error.args[1]))))
    print("\n".join(faults))
    return 1 if faults else 0


if __name__ == "__main__":
    sys.exit(main(Path(sys.argv[1], "node/pages").resolve()))
