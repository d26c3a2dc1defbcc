"""The Python client's wheel and its types."""

import inspect
import re
import subprocess
import typing
import zipfile
from pathlib import Path

import yaml

import cairn
from cairn.aio import AsyncCairn
from clients.python.project import install
from harness import SOURCE
from harness.cases import fixture, main

# With --strict, mypy also reports an `ignore` comment on a line that has no error.
CONSUMER = """
from typing import Any, List, Mapping, Sequence
from uuid import uuid4
from cairn import Cairn, Claim, Device, Queue, Result, outcome_of
from cairn.aio import AsyncCairn, AsyncDevice

class Logged(Cairn):
    def claim(self, hunt: str, claims: Sequence[Claim]) -> List[Result]:
        return super().claim(hunt, claims)

def blocking(cairn: Cairn, claim: Claim, queue: Queue) -> List[Result]:
    title: str = cairn.info("park")["title"]
    page = cairn.player("park", "id", neighbours=5)
    remaining: int = page["remaining"]
    x: int = page["open"][0]["x"] + page["open"][0]["display"]["area"]["at"]["x"]
    loose: Mapping[str, Any] = page
    Device(cairn, "park", "id", queue).add({"code": "K7QX", "time_ms": 1})
    cairn.claim_one("park", {"player": "id", "seq": 1, "time_ms": 1, "code": "K7QX", "lat": 1.5, "lon": 2.5})
    cairn.info("park")["titel"]  # type: ignore
    cairn.leaderboard("park", limit="ten")  # type: ignore
    cairn.claim_one("park", {"player": "id", "seq": 1, "x": 0, "y": 0})  # type: ignore
    return [cairn.claim_one("park", claim), cairn.submit("park", claim).result(), *cairn.claim("park", [claim])]

def outcomes(cairn: Cairn, text: str) -> Result:
    result = cairn.claim_next("park", uuid4(), {"x": 0, "y": 0, "time_ms": 1})
    cairn.claim_next("park", "id", {"x": 0, "y": 0, "time_ms": "now"})  # type: ignore
    flags = [outcome_of(result) == "found", result["outcome"] == "from_a_later_release"]
    flags.append(outcome_of(result) == "fuond")  # type: ignore
    label = result["outcome"]
    label = label.upper()
    return {"player": "id", "seq": "1", "outcome": text}

async def with_asyncio(claim: Claim) -> str:
    async with AsyncCairn(["http://127.0.0.1"]) as cairn:
        await AsyncDevice(cairn, "park", "id").send_next()
        async for page in cairn.events("park", types=["won"]):
            hlc: int = page["events"][0]["hlc"]  # type: ignore
        return (await cairn.claim_one("park", claim))["outcome"] + (await cairn.info("park"))["title"]
"""
SCHEMAS = yaml.load((SOURCE / "node/routes/openapi.yaml").read_bytes(), yaml.CSafeLoader)["components"]["schemas"]
SCALARS = {"string": str, "integer": int, "number": float, "boolean": bool}


@fixture
def project(folder):
    return install(Path(folder))


def test_the_wheel_has_the_version_the_licence_and_no_dependency(project):
    release, suffix = re.search(r'(?m)^  version: "?([0-9.]+)(-dev)?',
                                (SOURCE / "node/routes/openapi.yaml").read_text(encoding="utf-8")).groups()
    name = f"cairn_client-{release}{'.dev0' if suffix else ''}"
    with zipfile.ZipFile(project.folder / f"wheels/{name}-py3-none-any.whl") as wheel:
        [licence] = (path for path in wheel.namelist() if path.endswith("/LICENSE"))
        assert wheel.read(licence) == (SOURCE / "LICENSE").read_bytes()
        assert b"Requires-Dist" not in wheel.read(f"{name}.dist-info/METADATA")


def test_a_consumer_and_the_examples_pass_mypy(project):
    (project.folder / "consumer.py").write_text(CONSUMER, encoding="utf-8")
    subprocess.run(["mypy", "--strict", "--cache-dir=/dev/null", "--python-executable", project.drivers["sync"][0],
                    "consumer.py", *(example[-1] for example in project.examples)],
                   cwd=project.folder, env=project.env, check=True)


def resolve(schema):
    """Follows references, and merges the members of an object's parts and alternatives."""
    if "$ref" in schema:
        return resolve(SCHEMAS[schema["$ref"].rpartition("/")[2]])
    merged = {"properties": {}}
    for part in [*map(resolve, schema.get("allOf", []) + schema.get("oneOf", []) + schema.get("anyOf", [])), schema]:
        merged = {**merged, **part, "properties": {**merged["properties"], **part.get("properties", {})}}
    return merged


def check_type(hint, schema, path):
    schema = resolve(schema)
    if typing.is_typeddict(hint):
        members = typing.get_type_hints(hint)
        assert set(members) - {"cause"} == set(schema["properties"]), (path, set(members) ^ set(schema["properties"]))
        for name, member in schema["properties"].items():
            check_type(members[name], member, f"{path}.{name}")
    elif typing.get_origin(hint) is list:
        check_type(typing.get_args(hint)[0], schema["items"], path + "[]")
    elif typing.get_origin(hint) is dict:
        check_type(typing.get_args(hint)[1], schema["additionalProperties"], path + "{}")
    else:
        expected = SCALARS[schema["type"]] if "type" in schema else type(schema.get("enum", [schema.get("const")])[0])
        assert hint is expected, (path, hint, expected)


def test_the_types_have_the_members_that_the_api_describes():
    for name in ("Result", "Player", "HuntInfo", "Leaderboard", "Around", "Awards", "Joined", "Named", "Events"):
        check_type(getattr(cairn, name), SCHEMAS[name], name)


def test_the_outcomes_are_those_of_the_api():
    assert set(typing.get_args(cairn.Outcome)) == set(resolve(SCHEMAS["Result"]["properties"]["outcome"])["enum"])


def test_a_mock_of_the_blocking_client_returns_no_coroutine():
    """From Python 3.13, Mock unwraps a method to decide whether it is a coroutine function."""
    methods = [method for name, method in vars(cairn.Cairn).items() if name[0] != "_"]
    assert not [method for method in methods if inspect.iscoroutinefunction(inspect.unwrap(method))]
    assert list(inspect.signature(cairn.Cairn([], 0).info).parameters) == ["hunt"]


def test_both_clients_have_the_same_methods():
    blocking, with_asyncio = ({name for name in dir(one) if name[0] != "_"} for one in (cairn.Cairn, AsyncCairn))
    assert blocking - {"submit", "submit_reaction"} == with_asyncio


if __name__ == "__main__":
    main()
