#!/usr/bin/python3
"""Generator of the fault codes in node/routes/openapi.yaml, from the tables of faults.

    reference_faults.py ROOT             fail with a diff if they are stale
    reference_faults.py ROOT --update    add the new ones

Both fail if a row contradicts its message, or if a described code or argument has gone: they are public.
"""

import re
import sys
import textwrap
from collections.abc import Iterable, Iterator
from pathlib import Path

import yaml  # type: ignore[import]

from reference_api import SOURCE, check_or_update

TABLES = ["cluster/hunt/fault_table.h", "node/import/fault_table.h"]
ROW = re.compile(r'FAULT_\d\((\w+), ((?:(?:number|text), )*)"(.*)"\)')
PLACEHOLDER = r"\{([a-z_]+)\}"
LITERAL = r"(?:[^{<>]|\{ )*"
MESSAGE = re.compile(f"{LITERAL}(?:(?:{PLACEHOLDER}|<{LITERAL}{PLACEHOLDER}{LITERAL}>){LITERAL})*")


def read_tables(root: Path) -> tuple[dict[str, list[str]], dict[str, str]]:
    """Returns each code's arguments, with a ? after those that may be absent, and each argument's type."""
    wordings: dict[str, list[tuple[list[str], list[str]]]] = {}
    types: dict[str, str] = {}
    sources = "".join(path.read_text() for folder in ["cluster", "node"] for path in (root / folder).rglob("*.c"))
    used = set(re.findall(r"\bfault_(\w+)", sources))
    lines = [line for table in TABLES for line in (root / table).read_text().splitlines() if line.startswith("FAULT_")]
    for line in lines:
        row = ROW.fullmatch(line)
        if not row or not MESSAGE.fullmatch(row[3]):
            sys.exit(f"malformed row: {line}")
        names, kinds = re.findall(PLACEHOLDER, row[3]), row[2].replace(",", "").split()
        if not len(names) == len(set(names)) == len(kinds):
            sys.exit(f"each argument needs one placeholder: {line}")
        if any(types.setdefault(name, kind) != kind for name, kind in zip(names, kinds)):
            sys.exit(f"an argument has another type in an earlier row: {line}")
        if row[1] not in used:
            sys.exit(f"nothing reports this fault: {line}")
        certain = re.findall(PLACEHOLDER, re.sub("<.*?>", "", row[3]))
        wordings.setdefault(row[1].split("__")[0], []).append((names, certain))
    return {code: [name if all(name in certain for _, certain in rows) else f"{name}?"
                   for name in dict.fromkeys(name for names, _ in rows for name in names)]
            for code, rows in sorted(wordings.items())}, types


def check_compatible(text: str, codes: dict[str, list[str]], types: dict[str, str]) -> None:
    schemas = yaml.load(text, yaml.CSafeLoader)["components"]["schemas"]
    numbers, signatures = schemas["FaultArguments"]["description"].split("By code:")
    lost = [code for code in schemas["FaultCode"]["enum"] if code not in codes]
    lost += [f"{name} as a number" for name in re.findall(r"`(\w+)`", numbers.split("Integers:")[1])
             if types.get(name) != "number"]
    for code, names in re.findall(r"`(\w+)\((.*?)\)`", signatures):
        present = codes.get(code, [])
        lost += [f"{code}({name})" for name in names.split(", ") if not {name, name.rstrip("?")} & set(present)]
        lost += [f"{name} as a string" for name in re.findall(r"\w+", names)
                 if types.get(name) == "number" and f"`{name}`" not in numbers]
    if lost:
        sys.exit(f"clients rely on these, which the tables no longer have: {', '.join(lost)}")


def fill(start: str, items: Iterable[str], end: str) -> str:
    text = start + ", ".join(item.replace(" ", "\0") for item in items) + end
    return textwrap.fill(text, 120, initial_indent=" " * 8, subsequent_indent=" " * 8).replace("\0", " ") + "\n"


def description(root: Path) -> Iterator[str]:
    codes, types = read_tables(root)
    text = (root / SOURCE).read_text(encoding="utf-8")
    check_compatible(text, codes, types)
    numbers = sorted(f"`{name}`" for name, kind in types.items() if kind == "number")
    signatures = (f"`{code}({', '.join(names)})`" for code, names in codes.items() if names)
    for schema, start, lines in [("FaultCode", r"\[", fill("[", codes, "]")),
                                 ("FaultArguments", "Integers:", fill("Integers: ", numbers, ".")),
                                 ("FaultArguments", "By code:", fill("By code: ", signatures, "."))]:
        text = re.sub(rf"(\n    {schema}:\n(?:.*\n)*?) {{8}}{start}.*\n(?: {{8}}.*\n)*", rf"\g<1>{lines}", text, 1)
    for kind, schema in [("number", "integer"), ("text", "string")]:
        names = "|".join(sorted(name for name in types if types[name] == kind))
        text = re.sub(rf'"\^\([\w|]*\)\$"(?=: {{ type: {schema} }})', f'"^({names})$"', text, 1)
    yield text.removesuffix("\n")


if __name__ == "__main__":
    sys.exit(check_or_update(SOURCE, "tests/style/reference_faults.py . --update", description))
