"""The Dockerfile's last stage without a container engine: its steps run in a bare Debian tree. The packages of the
test's own build stand in for the first stage."""

import json
import re
import shutil
import subprocess
from pathlib import Path

from machine import Machine

PACKAGES = "/src/build/release/package/"
CACHE = "var/cache/apt/archives"


def last_stage(dockerfile: Path) -> list[tuple[str, str]]:
    """Returns the instructions after the last FROM, each with its argument."""
    text = re.sub(r"(?m)^#.*\n", "", dockerfile.read_text()).replace("\\\n", "")
    steps = re.findall(r"(?m)^(\S+) (.*)$", text)
    return steps[max(at for at, step in enumerate(steps) if step[0] == "FROM") + 1:]


class Image:
    """Builds on construction, which needs the network. `layers` are for Machine."""

    def __init__(self, source: Path, folder: Path, bare: Path, packages: Path, archives: Path) -> None:
        self.user = "root"
        self.workdir = "/"
        self.entrypoint: list[str] = []
        self.command: list[str] = []
        machine = Machine("image", folder, [bare])
        subprocess.run(["mount", "--bind", archives, machine.root / CACHE], check=True)
        for instruction, argument in last_stage(source / "Dockerfile"):
            if instruction == "RUN":
                assert self.user == "root"
                machine.run("sh", "-c", argument)
            elif instruction == "COPY":
                *origin, target = argument.split()
                copied = packages if origin == ["--from=build", PACKAGES] else source.joinpath(*origin)
                shutil.copytree(copied, machine.root / target.lstrip("/"), dirs_exist_ok=True)
            elif instruction == "USER":
                self.user = argument
            elif instruction == "WORKDIR":
                self.workdir = argument
            elif instruction == "ENTRYPOINT":
                self.entrypoint = json.loads(argument)
            elif instruction == "CMD":
                self.command = json.loads(argument)
            else:
                assert instruction in ("VOLUME", "EXPOSE"), "unsupported instruction " + instruction
        machine.close()
        self.layers = [machine.changes, bare]

    def inside(self, machine: Machine, *command: str) -> list[str]:
        """Returns a command line that runs `command` as the image's user, in its working directory."""
        return ["chroot", "--userspec=" + self.user, str(machine.root), "env", "-C", self.workdir, *command]
