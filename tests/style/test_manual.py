"""Every shell block of the README, CONTRIBUTING.md and docs/ is typed by a test, or is listed in untyped_blocks.txt.

A test claims a section's blocks with `first, second = blocks(PAGE, HEADING)`, and must use each name that is not `_`.
`Manual(PAGE, ...)` claims a whole page, and itself reports the commands that were not run."""

import ast
import re
from collections.abc import Iterator, Mapping

import tree
from harness import SOURCE
from harness.cases import main
from harness.manual import sections

Block = tuple[str, str, int]  # page, heading, and position in the section from 1

LANGUAGES = {"", "sh", "c", "csharp", "csv", "js", "json", "python", "sql", "text", "yaml"}
PAGES = {path.removeprefix("docs/") if "/" in path else f"../{path}": (SOURCE / path).read_text("utf-8")
         for path in tree.files(SOURCE) if re.fullmatch(r"(README|CONTRIBUTING)\.md|docs/.*\.md", path)}
TESTS = {path: (SOURCE / path).read_text("utf-8") for path in tree.files(SOURCE)
         if re.fullmatch(r"tests/(?!style/test_manual).*\.py", path)}


def shell_blocks(pages: Mapping[str, str]) -> set[Block]:
    return {(page, heading, position) for page, text in pages.items() for heading, found in sections(text)
            for position in range(1, 1 + sum(language == "sh" for language, _ in found))}


def literal_arguments(call: ast.expr, function: str) -> list[object]:
    if not (isinstance(call, ast.Call) and isinstance(call.func, ast.Name) and call.func.id == function):
        return []
    return [argument.value if isinstance(argument, ast.Constant) else None for argument in call.args]


def typed_by(source: str, existing: set[Block]) -> Iterator[Block]:
    nodes = list(ast.walk(ast.parse(source)))
    used = {node.id for node in nodes if isinstance(node, ast.Name) and isinstance(node.ctx, ast.Load)} - {"_"}
    for node in nodes:
        if isinstance(node, ast.Call):
            yield from (block for block in existing if [block[0]] == literal_arguments(node, "Manual")[:1])
        if isinstance(node, ast.Assign) and isinstance(node.targets[0], (ast.Tuple, ast.List)):
            section = literal_arguments(node.value, "blocks")
            for position, name in enumerate(node.targets[0].elts, 1):
                if len(section) == 2 and isinstance(name, ast.Name) and name.id in used:
                    yield str(section[0]), str(section[1]), position


def listed(text: str) -> Iterator[Block]:
    for line in re.findall(r"(?m)^[^#\n].*", text):
        page, heading, position, reason = line.split(" | ")
        assert reason, line
        yield page, heading, int(position)


def problems(pages: Mapping[str, str], tests: Mapping[str, str], untyped: str) -> list[str]:
    existing, excused = shell_blocks(pages), set(listed(untyped))
    typed = {block for source in tests.values() if re.search(r"\b(blocks|Manual)\(", source)
             for block in typed_by(source, existing)}
    return sorted(f"{block}: {why}" for blocks, why in (
        (existing - typed - excused, "no test types it, and it is not listed"),
        ((typed | excused) - existing, "there is no such block"),
        (typed & excused, "it is listed, although a test types it")) for block in blocks)


def test_every_shell_block_is_typed_or_listed() -> None:
    found = problems(PAGES, TESTS, (SOURCE / "tests/style/untyped_blocks.txt").read_text("utf-8"))
    assert not found, "\n".join(found)


def test_no_command_hides_in_a_block_of_another_language() -> None:
    for page, text in PAGES.items():
        for heading, found in sections(text):
            for language, block in found:
                assert language in LANGUAGES, (page, heading, language)
                assert language or not re.search(r"(?m)^(\$ |sudo |\./dev |cairn[\w-]* [-\w])", block), (page, block)


def test_the_check_finds_a_new_an_unused_and_a_vanished_block() -> None:
    block = "```sh\n# a comment\nrm -r data\n```\n"
    page, test = {"a.md": "## Wipe\n" + block}, "wipe, = blocks('a.md', 'Wipe')\n"
    assert problems(page, {"t": test + "run(wipe)"}, "") == problems(page, {}, "a.md | Wipe | 1 | why") == []
    for pages, source, untyped in (({"a.md": page["a.md"] + block}, test + "run(wipe)", ""), (page, test, ""),
                                   ({}, test + "run(wipe)", ""), (page, test + "run(wipe)", "a.md | Wipe | 1 | why")):
        assert len(found := problems(pages, {"t": source}, untyped)) == 1, found


if __name__ == "__main__":
    main()
