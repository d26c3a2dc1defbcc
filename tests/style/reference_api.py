#!/usr/bin/python3
"""Generator of docs/api.md, the API reference, from node/routes/openapi.yaml.

    reference_api.py ROOT             fail with a diff if the page is stale
    reference_api.py ROOT --update    rewrite the page
"""

import argparse
import difflib
import json
import re
import sys
import textwrap
from collections.abc import Callable, Iterable, Iterator, Sequence
from pathlib import Path
from typing import Any, NamedTuple

import yaml  # type: ignore[import]

Node = dict[str, Any]

SOURCE = "node/routes/openapi.yaml"
PAGE = "docs/api.md"
UPDATE = "tests/style/reference_api.py . --update"
LINE_MAX = 120
TOKENS = {"desk": "desk", "player": "player", "backend": "back end", "organiser": "organiser", "admin": "admin"}
# Any request can fail with these statuses, so the page lists them once instead of under every route.
GENERIC_STATUSES = {"400", "408", "411", "413", "417", "431"}
# Many routes have these parameters. The page describes them once, and a route only names those that its path does not.
COMMON_PARAMETERS = ["hunt", "player", "limit", "cursor", "accept_encoding", "if_none_match"]
# The most frequent response. A route lists it by name, like a shared one.
UNKNOWN_HUNT = "The hunt does not exist (`unknown_hunt`)."
BOUNDS = [("minimum", "maximum", ""), ("minLength", "maxLength", "length "), ("minItems", "maxItems", "items: ")]


class Operation(NamedTuple):
    title: str
    spec: Node


def name_of(reference: Node) -> str:
    return str(reference["$ref"]).rsplit("/", 1)[1]


def resolve(api: Node, node: Node) -> Node:
    if "$ref" not in node:
        return node
    _, _, section, name = node["$ref"].split("/")
    target: Node = api["components"][section][name]
    return target


def share_unknown_hunt(api: Node) -> None:
    for methods in api["paths"].values():
        for spec in methods.values():
            if spec["responses"].get("404", {}).get("description") == UNKNOWN_HUNT:
                api["components"]["responses"]["UnknownHunt"] = spec["responses"]["404"]
                spec["responses"]["404"] = {"$ref": "#/components/responses/UnknownHunt"}


def operations(api: Node) -> list[Operation]:
    """All operations, grouped by tag."""
    tags = [tag["name"] for tag in api["tags"]]
    found = [Operation(f"{method.upper()} {path}", spec)
             for path, methods in api["paths"].items() for method, spec in methods.items()]
    return sorted(found, key=lambda operation: tags.index(operation.spec["tags"][0]))


# Markdown. Each block is a string; the page joins the blocks with blank lines.

def link(heading: str, label: str = "") -> str:
    anchor = re.sub(r"[^\w\- ]", "", heading.lower()).replace(" ", "-")
    return f"[{label or heading}](#{anchor})"


def code(value: object) -> str:
    return f"`{value if isinstance(value, str) and value else json.dumps(value)}`"


def one_line(text: str) -> str:
    return " ".join(text.split())


def prose(text: str) -> Iterator[str]:
    """Rewraps paragraphs and list items. Never breaks inside a code span, a link or a spaced number."""
    def fill(item: str) -> str:
        item = re.sub(r"`[^`]*`( \+)?|\[[^]]*\]|\d \d", lambda match: match[0].replace(" ", "\0"), one_line(item))
        return textwrap.fill(item, LINE_MAX, subsequent_indent="  " if item.startswith("- ") else "",
                             break_long_words=False, break_on_hyphens=False).replace("\0", " ")

    for paragraph in text.split("\n\n"):
        if paragraph.strip():
            yield "\n".join(fill(item) for item in re.split(r"\n(?=- )", paragraph))


def table(head: Sequence[str], rows: Iterable[Sequence[str]]) -> Iterator[str]:
    """Yields nothing if there are no rows."""
    def line(cells: Sequence[str]) -> str:
        return "| " + " | ".join(one_line(cell).replace("|", "\\|") for cell in cells) + " |"

    lines = [line(row) for row in rows]
    if lines:
        yield "\n".join([line(head), "|---" * len(head) + "|", *lines])


def compact_table(head: Sequence[str], rows: Iterable[Sequence[str]]) -> Iterator[str]:
    """A table without its empty columns."""
    filled = [column for column in zip(head, *rows) if any(column[1:])]
    if filled:
        yield from table([column[0] for column in filled], zip(*(column[1:] for column in filled)))


# Schemas.

def limits(schema: Node) -> Iterator[str]:
    for low, high, prefix in BOUNDS:
        if low in schema and high in schema:
            yield f"{prefix}{schema[low]} to {schema[high]}"
        elif low in schema:
            yield f"{prefix}at least {schema[low]}"
        elif high in schema:
            yield f"{prefix}at most {schema[high]}"
    if "format" in schema:
        yield schema["format"]
    elif "pattern" in schema:
        yield code(schema["pattern"])
    if "default" in schema:
        yield f"default {code(schema['default'])}"


def base_type(schema: Node) -> str:
    if "$ref" in schema:
        return link(name_of(schema))
    if "const" in schema:
        return code(schema["const"])
    if "enum" in schema:
        return ", ".join(code(value) for value in schema["enum"])
    if "items" in schema:
        return f"array of {type_of(schema['items'])}{', or null' if 'null' in schema.get('type', []) else ''}"
    if isinstance(schema.get("additionalProperties"), dict):
        return f"map to {type_of(schema['additionalProperties'])}"
    if "type" in schema:
        return " or ".join(schema["type"]) if isinstance(schema["type"], list) else str(schema["type"])
    if "x-protobuf-message" in schema:
        return "protobuf message"
    if "allOf" in schema:
        return type_of(schema["allOf"][0])
    return " or ".join(dict.fromkeys(type_of(choice) for choice in schema.get("oneOf") or schema["anyOf"]))


def type_of(schema: Node) -> str:
    details = ", ".join(limits(schema))
    return f"{base_type(schema)} ({details})" if details else base_type(schema)


def member_rows(schema: Node, prefix: str = "", required_label: str = "yes") -> Iterator[list[str]]:
    """One row per member. Members of inline objects get dotted names."""
    for name, member in schema.get("properties", {}).items():
        # Skip entries that only permit, forbid or refine a member that is defined elsewhere.
        if isinstance(member, bool) or set(member) in ({"items"}, {"properties"}):
            continue
        required = required_label if name in schema.get("required", []) else ""
        yield [code(prefix + name), type_of(member), required, member.get("description", "")]
        yield from member_rows(member, f"{prefix}{name}.")
        yield from member_rows(member.get("items", {}), f"{prefix}{name}[].")
        for number, choice in enumerate(member.get("oneOf", []), 1):
            yield from member_rows(choice, f"{prefix}{name}.", f"in alternative {number}")


def schema_blocks(name: str, schema: Node) -> Iterator[str]:
    yield f"### {name}"
    yield from prose(schema.get("description", ""))
    bases = [link(name_of(part)) for part in schema.get("allOf", []) if "$ref" in part]
    if bases:
        inherited = [code(key) for key in schema.get("required", []) if key not in schema.get("properties", {})]
        always = f" Always includes {', '.join(inherited)}." if inherited else ""
        yield from prose(f"Has all fields of {', '.join(bases)}.{always}")
    elif name == "Code":
        yield f"One of the {link('Error codes', 'error codes')}."
    elif "properties" not in schema:
        yield from prose(f"{'Values' if 'enum' in schema else 'Type'}: {type_of(schema)}.")
    yield from compact_table(["Field", "Type", "Required", "Description"], member_rows(schema))


# Operations.

def access(spec: Node) -> str:
    """`x-access` names the callers who need no token on a route that also takes some."""
    callers = [spec["x-access"]] if "x-access" in spec else []
    return ", ".join(callers + [TOKENS[name] for option in spec.get("security", []) for name in option]) or "anyone"


def content_of(message: Node) -> str:
    """The body of a request or response: each schema with its media types."""
    media_types: dict[str, list[str]] = {}
    for media_type, media in message.get("content", {}).items():
        media_types.setdefault(type_of(media["schema"]) if "schema" in media else "bytes", []).append(media_type)
    return "; ".join(kind if len(media_types) == len(types) == 1 and types[0].endswith("json")
                     else f"{kind} as {', '.join(map(code, types))}" for kind, types in media_types.items())


def parameter_row(parameter: Node) -> list[str]:
    required = ", required" if parameter.get("required") and parameter["in"] != "path" else ""
    return [code(parameter["name"]), parameter["in"] + required, type_of(parameter["schema"]),
            parameter.get("description", "")]


def parameter_table(parameters: Iterable[Node]) -> Iterator[str]:
    return compact_table(["Parameter", "In", "Type", "Description"], map(parameter_row, parameters))


def parameter_blocks(api: Node, parameters: list[Node]) -> Iterator[str]:
    common = [parameter for parameter in parameters if "$ref" in parameter and name_of(parameter) in COMMON_PARAMETERS]
    yield from parameter_table(resolve(api, parameter) for parameter in parameters if parameter not in common)
    names = [code(parameter["name"]) for parameter in (resolve(api, reference) for reference in common)
             if parameter["in"] != "path"]
    if names:
        yield from prose(f"{link('Common parameters')}: {', '.join(names)}.")


def body_blocks(body: Node) -> Iterator[str]:
    optional = "" if body.get("required") else " (optional)"
    yield from prose(f"**Body{optional}:** {content_of(body)}. {body.get('description', '')}")


def operation_blocks(api: Node, operation: Operation) -> Iterator[str]:
    spec = operation.spec
    yield f"### {operation.title}"
    yield from prose(f"{spec['summary']}. **Access:** {access(spec)}.")
    yield from prose(spec.get("description", ""))
    yield from parameter_blocks(api, spec.get("parameters", []))
    if "requestBody" in spec:
        yield from body_blocks(spec["requestBody"])
    responses = spec["responses"].items()
    yield from table(["Status", "Body", "Description"],
                     ([status, content_of(response), response["description"]]
                      for status, response in responses if "$ref" not in response))
    shared = [link("Shared responses", f"{status} {name_of(response)}")
              for status, response in responses if "$ref" in response and status not in GENERIC_STATUSES]
    if shared:
        yield from prose(f"Also: {', '.join(shared)}.")


# Errors.

def shared_response_rows(api: Node) -> list[list[str]]:
    statuses = {name_of(response): status for operation in operations(api)
                for status, response in operation.spec["responses"].items() if "$ref" in response}
    statuses |= {"UnknownPath": "404", "MethodNotAllowed": "405"}  # returned when no operation matches
    return sorted([statuses[name], name, content_of(response), response["description"]]
                  for name, response in api["components"]["responses"].items())


def error_code_rows(api: Node) -> Iterator[list[str]]:
    """Each code with the statuses whose descriptions name it, and the responses or routes that they belong to."""
    uses = [(status, link("Shared responses", name), text) for status, name, _, text in shared_response_rows(api)]
    uses += [(status, link(operation.title, code(operation.title)), response["description"])
             for operation in operations(api) for status, response in operation.spec["responses"].items()
             if "$ref" not in response]
    for error in api["components"]["schemas"]["Code"]["enum"]:
        found = [(status, place) for status, place, text in uses if status >= "400" and code(error) in text]
        if not found:
            sys.exit(f"{SOURCE}: no error response names the code `{error}` in its description")
        places = list(dict.fromkeys(place for _, place in found))
        more = f" and {len(places) - 3} more" if len(places) > 3 else ""
        yield [code(error), ", ".join(sorted({status for status, _ in found})), ", ".join(places[:3]) + more]


def page_blocks(api: Node) -> Iterator[str]:
    share_unknown_hunt(api)
    components = api["components"]
    yield "# HTTP API reference"
    yield from prose(f"Generated from [{SOURCE}](../{SOURCE}), version {api['info']['version']}. Do not edit this "
                     f"page: change that file and run `{UPDATE}`. For a guide, see [Connecting an app](back-ends.md).")
    sections = ["Routes", "Conventions", "Access", "Common parameters", "Shared responses", "Error codes", "Schemas"]
    yield from prose(f"Contents: {', '.join(map(link, sections))}.")
    yield "## Routes"
    yield from table(["Route", "Access", "Summary"],
                     ([link(title, code(title)), access(spec), spec["summary"]] for title, spec in operations(api)))
    yield "## Conventions"
    yield from prose(api["info"]["description"])
    yield "## Access"
    yield from prose("Each route lists the tokens that it accepts in `Authorization: Bearer`. Whether one is required "
                     "depends on the node's configuration and on the hunt: see the route's 401 and 403 responses.")
    yield from table(["Token", "Description"],
                     ([TOKENS[name], scheme["description"]] for name, scheme in components["securitySchemes"].items()))
    yield "## Common parameters"
    yield from parameter_table(components["parameters"][name] for name in COMMON_PARAMETERS)
    for tag in api["tags"]:
        yield f"## Routes: {tag['name']}"
        for operation in operations(api):
            if operation.spec["tags"][0] == tag["name"]:
                yield from operation_blocks(api, operation)
    yield "## Shared responses"
    yield from prose(f"Routes refer to these by name. Any request can fail with {', '.join(sorted(GENERIC_STATUSES))}, "
                     "so the routes do not list those.")
    yield from table(["Status", "Name", "Body", "Description"], shared_response_rows(api))
    yield "## Error codes"
    yield from table(["Code", "Status", "Described in"], error_code_rows(api))
    yield "## Schemas"
    yield from prose("Bodies are JSON unless a route names another media type. Rules that span several fields, such "
                     f"as which fields each outcome has, are in [the OpenAPI description](../{SOURCE}). An object "
                     "with alternatives has the fields of exactly one of them.")
    for name, schema in sorted(components["schemas"].items()):
        yield from schema_blocks(name, schema)


def check_or_update(name: str, update: str, blocks: Callable[[Path], Iterable[str]]) -> int:
    """The main program of a generator. `blocks` yields the page, given the root of the source tree."""
    parser = argparse.ArgumentParser(description=f"Check or update {name}.")
    parser.add_argument("root", type=Path, help="the root of the source tree")
    parser.add_argument("--update", action="store_true", help="rewrite the page instead of checking it")
    arguments = parser.parse_args()
    page = arguments.root / name
    expected = "\n\n".join(blocks(arguments.root)) + "\n"
    if arguments.update:
        page.write_text(expected, encoding="utf-8")
        return 0
    actual = page.read_text(encoding="utf-8") if page.exists() else ""
    if actual == expected:
        return 0
    sys.stdout.writelines(difflib.unified_diff(actual.splitlines(True), expected.splitlines(True), name, "generated"))
    print(f"{name} is stale: run `{update}` in the root of the source tree")
    return 1


def main() -> int:
    return check_or_update(PAGE, UPDATE,
                           lambda root: page_blocks(yaml.load((root / SOURCE).read_bytes(), yaml.CSafeLoader)))


if __name__ == "__main__":
    sys.exit(main())
