"""The npm package's contents and types, and the cases of cases.js."""

import json
import os
import shutil
from pathlib import Path

import yaml

from clients.js.project import COMPILER, HERE, copy_package, install
from clients.project import run_step
from harness import SOURCE
from harness.cases import fixture, main

API = yaml.load((SOURCE / "node/routes/openapi.yaml").read_bytes(), yaml.CSafeLoader)
NEWEST_TSC = ["node", COMPILER / "bin/tsc"]
# Each type by the name of its schema. The others are reached through their members.
TYPES = {"Result": 'Omit<cairn.Result<cairn.ActionOutcome>, "cause">', "Player": "cairn.Player", "Events": "cairn.Page",
         "Joined": "cairn.Joined", "Leaderboard": "cairn.Leaderboard", "Awards": "cairn.Awards"}
SCALARS = {"string": "string", "integer": "number", "number": "number", "boolean": "boolean"}


@fixture
def project(folder):
    return install(Path(folder))


def resolve(schema):
    """Merges references and allOf into one schema. Of alternative references, it takes the one with most members."""
    parts = [API["components"]["schemas"][schema["$ref"].rpartition("/")[2]]] if "$ref" in schema else []
    parts = [resolve(part) for part in parts + schema.get("allOf", [])]
    choices = [resolve(one) for one in schema.get("oneOf", []) + schema.get("anyOf", []) if "$ref" in one]
    parts += sorted(choices, key=lambda choice: len(choice["properties"]))[-1:] + [schema]
    merged = {key: value for part in parts for key, value in part.items() if key in ("type", "items", "enum", "const")}
    return {**merged, "properties": {name: one for part in parts for name, one in part.get("properties", {}).items()}}


def assertions(schema, name):
    """Statements that compile only if the type has exactly the schema's members, and takes its values."""
    schema = resolve(schema)
    if schema["properties"]:
        yield f"accept<Record<keyof {name}, 0>>({json.dumps(dict.fromkeys(schema['properties'], 0))});"
        for member, inner in schema["properties"].items():
            yield from assertions(inner, f'NonNullable<{name}["{member}"]>')
    elif "items" in schema:
        yield from assertions(schema["items"], name + "[number]")
    elif "enum" in schema or "const" in schema:
        yield f"accept<{name}[]>({json.dumps(schema.get('enum', [schema.get('const')]))});"
    elif schema["type"] != "object":
        yield f"accept<{name}>(anything as {SCALARS[schema['type']]});"


def test_the_package_has_its_licence_and_no_dependency(project):
    installed = project.folder / "node_modules/cairn-client"
    manifest = json.loads((installed / "package.json").read_bytes())
    assert "dependencies" not in manifest, manifest
    assert (installed / "LICENSE").read_bytes() == (SOURCE / "LICENSE").read_bytes()


def test_a_new_typescript_project_compiles_the_package_and_a_copy_of_its_source(project):
    shutil.copy(HERE / "consumer.ts", project.folder)
    shutil.copy(SOURCE / "docs/clients/cairn.ts", project.folder)
    run_step([*NEWEST_TSC, "--init"], project.folder, project.env)
    run_step([*NEWEST_TSC, "--noEmit", "--erasableSyntaxOnly"], project.folder, project.env)


def test_the_types_have_the_members_of_the_api(project):
    """The system's compiler also shows that the declarations suit earlier versions of TypeScript."""
    lines = ['import type * as cairn from "cairn-client";', "declare function accept<T>(value: T): void;",
             "declare const anything: unknown;"]
    for schema, name in TYPES.items():
        lines += assertions(API["components"]["schemas"][schema], name)
    assert any('["area"]' in line for line in lines), "the check does not reach nested members"
    (project.folder / "members.ts").write_text("\n".join(lines))
    shutil.copy(HERE / "consumer.ts", project.folder)
    run_step(["tsc", "--noEmit", "--strict", "--target", "es2022", "--lib", "es2022,dom", "--moduleResolution", "node",
              "--typeRoots", project.folder / "none", "--skipDefaultLibCheck", "members.ts", "consumer.ts"],
             project.folder, project.env)


def test_commonjs_loads_the_package_and_the_examples_have_correct_types(project):
    (project.folder / "process.d.ts").write_text("declare const process: { env: Record<string, string | undefined> };")
    shutil.copy(HERE / "consumer.ts", project.folder / "consumer.cts")
    run_step([*NEWEST_TSC, "--ignoreConfig", "--strict", "--target", "es2022", "--module", "node16", "--checkJs",
              "--outDir", "out", "process.d.ts", "consumer.cts", *(example[-1] for example in project.examples)],
             project.folder, project.env)
    # Where Node.js can require an ES module, both ways give the same classes, so `instanceof` works across them.
    program = """const { Logged } = require("./out/consumer.cjs");
        import("cairn-client").then(({ Cairn }) => console.log(
            new Logged("http://127.0.0.1") instanceof Cairn === Boolean(process.features.require_module)))"""
    knows_the_flag = "require-module" in run_step(["node", "--help"], project.folder, project.env)
    for flags in ([], ["--no-experimental-require-module"] * knows_the_flag):
        output = run_step(["node", *flags, "--input-type=commonjs", "-e", program], project.folder, project.env)
        assert output == "true\n", (flags, output)


def test_the_folder_of_a_fresh_checkout_can_be_installed(project, folder):
    """Its compiler comes from another folder, instead of the registry."""
    package = copy_package(Path(folder, "checkout"))
    manifest = json.loads((package / "package.json").read_bytes())
    manifest["devDependencies"]["typescript"] = f"file:{COMPILER}"
    (package / "package.json").write_text(json.dumps(manifest))
    (package / ".npmrc").write_text("install-links=false\n")  # npm 9 would copy the compiler, without its binary
    Path(folder, "package.json").write_text("{}")
    run_step(["npm", "install", package], Path(folder), project.env)
    run_step(["node", "-e", 'require("cairn-client").Cairn.name, import("cairn-client")'], Path(folder), project.env)


def test_the_cases_in_javascript(project):
    shutil.copy(HERE / "cases.js", project.folder)
    run_step(["node", "cases.js"], project.folder, {**project.env, "CAIRN_SEED": os.environ.get("CAIRN_SEED", "1")})


if __name__ == "__main__":
    main()
