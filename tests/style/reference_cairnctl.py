#!/usr/bin/python3
"""Generator of docs/cairnctl.md, the cairnctl reference, from the help of $CAIRN_BIN/cairnctl.

    reference_cairnctl.py ROOT             fail with a diff if the page is stale
    reference_cairnctl.py ROOT --update    rewrite the page
"""

import os
import re
import subprocess
import sys
from collections.abc import Iterator
from pathlib import Path

from reference_api import check_or_update, code, link, one_line, prose, table

PAGE = "docs/cairnctl.md"
SOURCE = "node/ctl/command_table.c"
UPDATE = "CAIRN_BIN=build/release/bin tests/style/reference_cairnctl.py . --update"


def help_paragraphs(*command: str) -> list[str]:
    if "CAIRN_BIN" not in os.environ:
        sys.exit("set CAIRN_BIN to the directory that contains cairnctl")
    program = Path(os.environ["CAIRN_BIN"], "cairnctl")
    return subprocess.run([program, "help", *command], check=True, capture_output=True, text=True).stdout.split("\n\n")


def entries(paragraph: str) -> list[tuple[str, str]]:
    """The terms and descriptions below a heading. Descriptions continue on deeply indented lines."""
    lines = re.sub(r"\n {20,}", "  ", paragraph).splitlines()[1:]
    return [(term, one_line(text)) for term, _, text in (line.strip().partition("  ") for line in lines)]


def markdown(text: str) -> str:
    """Formats options and environment variables as code."""
    return re.sub(r"--[a-z-]+|CAIRN_[A-Z_]+", lambda match: code(match[0]), text)


def option_table(paragraph: str) -> Iterator[str]:
    return table(["Option", "Description"], ([code(term), markdown(text)] for term, text in entries(paragraph)))


def name_of(usage: str) -> str:
    return " ".join(word for word in usage.split() if word.islower())


def usage_blocks(paragraph: str) -> Iterator[str]:
    usage, _, summary = paragraph.removeprefix("Usage: ").partition("\n")
    yield f"```text\n{usage}\n```"
    yield from prose(summary)


def command_blocks(name: str) -> Iterator[str]:
    first, *others, _pointer_to_global_options = help_paragraphs(*name.split())
    yield f"### {name}"
    yield from usage_blocks(first)
    for paragraph in others:
        if paragraph.startswith("Options:"):
            yield from option_table(paragraph)
        elif not paragraph.startswith("Related commands:"):
            yield from prose(markdown(paragraph))


def page_blocks(_root: Path) -> Iterator[str]:
    first, *others = help_paragraphs()
    groups = {paragraph.partition(":")[0]: entries(paragraph)
              for paragraph in others if re.match(r"(?!Other)\w+ commands:\n", paragraph)}
    yield "# cairnctl reference"
    yield from prose(f"Generated from the program's help. Do not edit this page: change [{SOURCE}](../{SOURCE}), "
                     f"build, and run `{UPDATE}`. For procedures, see [Maintenance](maintain.md).")
    yield from usage_blocks(first)
    yield from prose("`cairnctl help COMMAND` shows one command's arguments and options, and `cairnctl help all` "
                     "those of every command.")
    yield from table(["Command", "Description"],
                     ([link(name_of(usage), code(usage)), summary]
                      for commands in groups.values() for usage, summary in commands))
    yield "## Global options"
    for paragraph in others:
        if paragraph.startswith("Global options:"):
            yield from option_table(paragraph)
        elif not re.match(r"\w+ commands:\n", paragraph):
            yield from prose(markdown(paragraph))
    for heading, commands in groups.items():
        yield f"## {heading}"
        for usage, _ in commands:
            yield from command_blocks(name_of(usage))


if __name__ == "__main__":
    sys.exit(check_or_update(PAGE, UPDATE, page_blocks))
