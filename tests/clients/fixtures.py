"""The fixtures of the conformance cases, and their shared checks."""

import tempfile
from pathlib import Path
from typing import Any

from clients.driver import Driver
from clients.hunts import ADMIN, BACKEND, HUNTS, publish
from clients.project import VARIANTS, install
from clients.proxy import Proxy
from harness import Cluster
from harness.cases import ARGUMENTS, fixture, unshared_fixture

VARIANT = ARGUMENTS[0] if ARGUMENTS else ""
# A browser hides why a request failed, and opens at most six connections to one origin.
IN_BROWSER = VARIANT == "browser"


@fixture
def project(folder):
    assert VARIANT in VARIANTS, f"name one of these variants: {', '.join(VARIANTS)}"
    return install(VARIANTS[VARIANT], Path(folder))


@fixture
def driver(project, stack):
    return stack.enter_context(Driver(project, VARIANT))


@fixture
def cluster(stack):
    """It has one node until a case needs more."""
    config = {"http.cors": ["*"], "photos.store": stack.enter_context(tempfile.TemporaryDirectory())}
    made = stack.enter_context(Cluster(1, token=ADMIN, backend=BACKEND, players_max=100_000, config=config))
    publish(made.nodes, {hunt["hunt"]: hunt for hunt in HUNTS})
    return made


@fixture
def node(cluster):
    return cluster.nodes[0]


@unshared_fixture
def proxy(node, stack):
    return stack.enter_context(Proxy(node))


def expect(value: Any, expected: Any, path: str = "the value") -> None:
    """Requires equality, except that objects may have further members."""
    if isinstance(expected, dict):
        assert isinstance(value, dict), f"{path} is {value!r}, not an object"
        for name, member in expected.items():
            assert name in value, f"{path} has no {name}: {value}"
            expect(value[name], member, f"{path}.{name}")
    elif isinstance(expected, list):
        assert isinstance(value, list) and len(value) == len(expected), f"{path} is {value!r}, not {expected!r}"
        for at, item in enumerate(expected):
            expect(value[at], item, f"{path}[{at}]")
    else:
        assert value == expected, f"{path} is {value!r}, not {expected!r}"


def problem(status: int, code: str, **more: Any) -> dict[str, Any]:
    return {"kind": "problem", "status": status, "code": code, **more}
