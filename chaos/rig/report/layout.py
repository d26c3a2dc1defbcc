"""Helpers that the parts of the report share."""

import re
from html import escape

from judge.evidence import Json


def run_time(run: Json, at_us: int, decimals: int = 1) -> str:
    """Since the players began."""
    return f"{(at_us - run['begun_us']) / 1e6:.{decimals}f} s"


def duration(us: float) -> str:
    return f"{us / 1000:.0f} ms" if us < 1e6 else f"{us / 1e6:.1f} s" if us < 1e7 else f"{us / 1e6:.0f} s"


def sentence(text: str) -> str:
    """As HTML, with a capital and a full stop."""
    return escape(f"{text[:1].upper()}{text[1:].removesuffix('.')}.") if text else ""


def with_code(text: str) -> str:
    """As HTML, with what is between backticks as code."""
    return re.sub("`([^`]+)`", r"<code>\1</code>", escape(text))


def failure_name(failure: Json) -> str:
    """Of an injected fault, or of an observed failure."""
    return f"{failure['kind']} {', '.join(failure['nodes'])}".rstrip()


def ended_us(run: Json, failure: Json) -> int:
    """An observed failure may last to the end of the run."""
    return int(failure.get("ended_us") or run["ended_us"])


def placed(left: float, right: float, content: str, kind: str) -> str:
    """A block of HTML beside a span of a time axis, given in per cent. It flows towards the side with more room, and
    wraps there, so that it neither overlaps nor overflows."""
    style = f"margin-left:{left:.1f}%" if left <= 100 - right else f"margin-right:{100 - right:.1f}%;text-align:right"
    return f'<div class="{kind}" style="{style}">{content}</div>'


def table(headings: tuple[str, ...], rows: list[tuple[str, tuple[str, ...]]]) -> str:
    """rows: the attributes of each, and its cells as HTML. On a narrow screen a row becomes a paragraph."""
    body = "".join(f"<tr {attributes}>" + "".join(f'<td data-name="{name}">{cell}</td>'
                                                  for name, cell in zip(headings, cells)) for attributes, cells in rows)
    return f"<table class=list><thead><tr>{''.join(f'<th>{name}' for name in headings)}<tbody>{body}</table>"
