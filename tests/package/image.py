"""The Dockerfile's last stage without a container engine: its steps run in a bare Debian tree, with checkout.py's
files as the context. The packages of the test's own build stand in for the first stage."""

import json
import re
import shlex
import shutil
import subprocess
from pathlib import Path

from checkout import check_out
from machine import Machine

PACKAGES = "/src/build/release/package/"
CACHE = "var/cache/apt/archives"
PATH = "PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin"  # Docker's default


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
        self.environment = [PATH]
        self.archives = archives
        machine = Machine("image", folder, [bare])
        context = check_out(source, ["Dockerfile", "configs", "packaging/image"], folder / "context")
        for instruction, argument in last_stage(context / "Dockerfile"):
            if instruction == "RUN":
                assert self.user == "root"
                if "apt-get" in argument:
                    self.install(machine, argument)
                else:
                    machine.run("sh", "-c", argument)
            elif instruction == "COPY":
                *origin, target = argument.split()
                copied = packages if origin == ["--from=build", PACKAGES] else context.joinpath(*origin)
                shutil.copytree(copied, machine.root / target.lstrip("/"), dirs_exist_ok=True)
            elif instruction == "ENV":
                self.environment += shlex.split(argument)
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

    def install(self, machine: Machine, command: str) -> None:
        """Runs the step that installs the packages."""
        subprocess.run(["mount", "--bind", self.archives, machine.root / CACHE], check=True)
        machine.run("sh", "-c", command)

    def command_with(self, *arguments: str) -> list[str]:
        """Returns what `docker run IMAGE ARGUMENT...` executes."""
        return [*self.entrypoint, *(arguments or self.command)]

    def inside(self, machine: Machine, *command: str) -> list[str]:
        """Returns a command line that runs `command` with the image's user, working directory and environment."""
        return ["chroot", "--userspec=" + self.user, str(machine.root), "env", "-i", "-C", self.workdir,
                *self.environment, *command]
