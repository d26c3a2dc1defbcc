"""The verdict as text for a terminal. It ends with the headline, which is what stays on the screen."""

from collections.abc import Iterator
from itertools import groupby
from string import ascii_uppercase

from judge.checks import FAILED, by_status
from judge.evidence import Json
from report.violations import numbered


def printable(text: str) -> str:
    """Names and error details come from users and nodes, and must not control the terminal."""
    return "".join(one if one.isprintable() else ascii(one)[1:-1] for one in text)


def fault_line(fault: Json, path: str) -> str:
    """An error or a warning of a hunt file, as compilers print them."""
    place = f"{path}:{fault['line']}" if "line" in fault else path
    return printable(": ".join(part for part in (place, fault.get("field"), fault.get("detail")) if part))


def hunt_lines(hunt: Json) -> Iterator[str]:
    missed = [one["id"] for one in hunt["stations"] if not one["players"]]
    total = len(hunt["stations"])
    yield (f"{hunt['name']}: players found {total - len(missed)} of {total} stations"
           + (f"; nobody found {', '.join(missed)}" if missed else ""))
    yield from (f"  warning: {fault_line(one, hunt['name'])}" for one in hunt["warnings"])
    yield from (f"  not found: {one['id']}: {one['why']}" for one in hunt["stations"] if one["why"])
    yield from (f"  not judged: {one['key']}: {one['why']}" for one in hunt["unjudged"])


def violation_lines(verdict: Json) -> Iterator[str]:
    """The first example of each check."""
    for _, examples in groupby(numbered(verdict), key=lambda one: str(one[1]["promise"])):
        number, finding = next(examples)
        yield f"V{number} {finding['promise']}: {finding['sentence']}"
        for letter, one in zip(ascii_uppercase, finding["operations"]):
            yield (f"  {letter} {one['node'] + ': ' if one['node'] else ''}{one['request']}"
                   + (f" -> {one['result']}" if one["result"] else ""))


def lines(verdict: Json) -> Iterator[str]:
    for one in by_status(verdict["promises"]):
        yield f"{'FAILED' if one['status'] == FAILED else one['status']:15}{one['promise']}: {one['detail']}"
    yield ""
    if "hunt_file" in verdict:
        yield from hunt_lines(verdict["hunt_file"])
    yield from dict.fromkeys(f"skipped {one.get('line', one['kind'])}: {one['reason']}" for one in verdict["skipped"])
    yield from (f"inconclusive: {reason}" for reason in verdict["proves_little"]
                if reason not in verdict["sentence"])
    yield from violation_lines(verdict)
    figures = verdict["figures"]
    yield from filter(None, (figures["failover"], figures["silence"]))
    yield (f"{figures['accepted']} finds acknowledged, {figures['lost']} of them lost; "
           f"{figures['forgotten']} answers forgotten")
    yield verdict["sentence"]


def text(verdict: Json) -> str:
    return "\n".join(map(printable, lines(verdict)))
