#!/usr/bin/env tests/python
"""Generator of the availability table in docs/availability.md, from chaos/availability.tsv.

    reference_availability.py ROOT             fail with a diff if the table is stale
    reference_availability.py ROOT --update    rewrite the table
"""

import sys
from collections.abc import Iterator
from pathlib import Path

import availability_table
from reference_api import check_or_update, table

PAGE = "docs/availability.md"
UPDATE = "tests/style/reference_availability.py . --update"
COLUMNS = {"title": "operation", "R": "R", "S": "S", "RS": "R and S", "M": "M", "L": "L"}
HEAD = "| operation | R |"


def page_blocks(root: Path) -> Iterator[str]:
    cells = availability_table.read(root / "chaos" / "availability.tsv")
    (generated,) = table(list(COLUMNS.values()), ([row[key].wording for key in COLUMNS] for row in cells.values()))
    blocks = (root / PAGE).read_text(encoding="utf-8").rstrip("\n").split("\n\n")
    if not any(block.startswith(HEAD) for block in blocks):
        sys.exit(f"{PAGE} has no table that begins with: {HEAD}")
    return (generated if block.startswith(HEAD) else block for block in blocks)


if __name__ == "__main__":
    sys.exit(check_or_update(PAGE, UPDATE, page_blocks))
