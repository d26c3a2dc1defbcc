"""The code blocks of the manual, for tests that type them."""

import re
import textwrap

from harness.programs import SOURCE


def blocks(page: str, heading: str, language: str = "sh") -> list[str]:
    """Returns those of one section of a page in docs/, without its subsections."""
    text = (SOURCE / "docs" / page).read_text(encoding="utf-8")
    section = re.search(rf"(?ms)^#+ {heading}\n(.*?)(?=^##+ |\Z)", text)
    assert section, f"{page} has no section {heading!r}"
    return [textwrap.dedent(block) for block in re.findall(rf"(?ms)^ *```{language}\n(.*?)^ *```", section[1])]
