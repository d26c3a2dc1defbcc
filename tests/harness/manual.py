"""The code blocks of the manual, and a terminal to type them into."""

import os
import pty
import re
import subprocess
import textwrap
from collections.abc import Mapping
from pathlib import Path

from harness.programs import BIN, SOURCE


def sections(text: str) -> list[tuple[str, list[tuple[str, str]]]]:
    """Returns each heading with the language and text of its blocks, without those of its subsections."""
    found: list[tuple[str, list[tuple[str, str]]]] = [("", [])]
    for heading, language, block in re.findall(r"(?ms)^#+ ([^\n]*)|^ *```(\w*)\n(.*?)^ *```", text):
        if heading:
            found.append((heading, []))
        else:
            found[-1][1].append((language, textwrap.dedent(block)))
    return found


def blocks(page: str, heading: str, language: str = "sh") -> list[str]:
    """Returns those of one section of a page in docs/."""
    text = (SOURCE / "docs" / page).read_text(encoding="utf-8")
    matching = [found for name, found in sections(text) if name == heading]
    assert len(matching) == 1, f"{page} has {len(matching)} sections {heading!r}"
    return [block for its_language, block in matching[0] if its_language == language]


def filled(commands: str, replacements: Mapping[str, str]) -> str:
    """Replaces what a reader would: placeholders, and the paths and addresses of their machine."""
    for old, new in replacements.items():
        assert old in commands, (old, commands)
        commands = commands.replace(old, new)
    return commands


def typed(commands: str, code: int = 0, *, keys: str = "\n", folder: str | Path | None = None, seconds: int = 600,
          **variables: str) -> str:
    """Runs commands in a terminal until one fails, and returns what it shows. `keys` answer their questions."""
    screen, terminal = pty.openpty()
    shown = b""
    with open(screen, "r+b", 0) as output:
        output.write(keys.encode())
        with open(terminal, "r+b", 0) as device:
            shell = subprocess.Popen(["timeout", str(seconds), "bash", "-o", "pipefail", "-ec", commands],
                                     cwd=folder, stdin=device, stdout=device, stderr=device,
                                     env={**os.environ, "PATH": BIN + ":" + os.environ["PATH"], **variables})
        try:
            while more := output.read(4096):
                shown += more
        except OSError:  # a closed terminal ends with EIO
            pass
    text = shown.decode().replace("\r\n", "\n")
    assert shell.wait() == code, f"{commands}\nexited with {shell.returncode}:\n{text}"
    return text
