"""Builds the npm package, and installs it into an empty project."""

import shutil
from pathlib import Path

from clients.project import Project, clean_environment, readme_examples, run_step
from harness import SOURCE
from harness.cases import skip

HERE = Path(__file__).resolve().parent
PACKAGE = SOURCE / "clients/js"
TOOLS = SOURCE / "build/browser/node_modules"
# The linter needs an earlier TypeScript, which has the plain name.
COMPILER = TOOLS / "typescript-7"


def copy_package(checkout: Path) -> Path:
    package = checkout / "clients/js"
    shutil.copytree(PACKAGE, package, ignore=shutil.ignore_patterns("node_modules", "dist", "LICENSE", "*.tgz"))
    shutil.copy(SOURCE / "LICENSE", checkout)
    return package


def pack(checkout: Path, env: dict[str, str]) -> Path:
    """Runs `npm pack` in a copy of the package. A link to the compiler keeps the build from fetching it."""
    package = copy_package(checkout)
    (package / "node_modules/.bin").mkdir(parents=True)
    (package / "node_modules/.bin/tsc").symlink_to(COMPILER / "bin/tsc")
    run_step(["npm", "pack"], package, env)
    (archive,) = package.glob("cairn-client-*.tgz")
    return archive


def install(folder: Path) -> Project:
    if not (shutil.which("npm") and COMPILER.exists()):
        skip("npm or TypeScript is missing; ./dev install fetches them")
    env = {**clean_environment(), "npm_config_cache": str(folder / "npm-cache"), "npm_config_offline": "true",
           "npm_config_audit": "false", "npm_config_update_notifier": "false"}
    archive, project = pack(folder / "checkout", env), folder / "project"
    project.mkdir()
    (project / "package.json").write_text('{"private": true, "type": "module"}\n')
    run_step(["npm", "install", archive], project, env)
    for name in ("driver.js", "operations.js"):
        shutil.copy(HERE / name, project)
    examples = []
    pages = PACKAGE / "README.md", SOURCE / "docs/back-ends.md"
    for number, example in enumerate(example for page in pages for example in readme_examples(page, "js")):
        (project / f"example-{number}.mjs").write_text(example, encoding="utf-8")
        examples.append(["node", f"example-{number}.mjs"])
    drivers = {"node": ["node", "driver.js"], "browser": ["node", "driver.js", str(TOOLS)]}
    return Project(project, env, drivers, examples)
