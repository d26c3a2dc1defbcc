"""docs/getting-started.md, typed from top to bottom. It runs in network and pid namespaces of its own."""

import os
import re
import shlex
import subprocess
from contextlib import ExitStack
from pathlib import Path

from harness import BIN, SOURCE, Endpoint
from harness.cases import main
from harness.manual import blocks, typed

PLAY, = blocks("getting-started.md", "Play")
KILL, GROW = blocks("getting-started.md", "Break it")
PUBLISH, CLAIM, RESULT = blocks("getting-started.md", "Publish a hunt")
AT_HOME, = blocks("getting-started.md", "Play at home")
STOP, = blocks("getting-started.md", "Stop")
LAN = "192.168.100.100"


def test_the_guide_does_what_it_says(stack: ExitStack, folder: str) -> None:
    assert os.environ.get("CAIRN_ISOLATED"), "the ports are fixed, so run this with tests/browser/journey/isolate"
    for name in ("dev", "scripts", "configs", "tests", "chaos", "clients", "docs"):
        Path(folder, name).symlink_to(SOURCE / name)

    def enter(commands: str) -> str:
        return typed(commands, folder=folder, CAIRN_BIN=BIN, PATH=os.environ["PATH"], no_proxy="*")

    stack.callback(enter, STOP)
    assert "none of those was lost" in (shown := enter(PLAY)), shown
    enter(KILL)
    assert Endpoint(7802).get("/v1/hunts/island/leaderboard")[0] == 200
    before, inside = re.split(r"(?m)^\./dev shell.*\n", GROW)
    shown = enter(before + "./dev shell bash -ec " + shlex.quote(inside + PUBLISH + CLAIM + RESULT))
    assert "n4" in shown and re.search(r'(?s)"outcome":"pending".*"replayed":true', shown), shown
    assert re.search(r"(?m)^ *1 .*4be0643f.*100|^ *1 .*100.*4be0643f", shown), shown

    subprocess.run(["ip", "-batch", "-"], check=True, text=True, input=(
        f"link add wifi type veth peer name air\naddress add {LAN}/24 dev wifi\nlink set wifi up\nlink set air up\n"))
    assert f"http://{LAN}:7801/" in (shown := enter(AT_HOME)), shown
    assert "Stopped n1, n2, n3, n4" in (shown := enter(STOP)) and Path(folder, "run/n4").is_dir(), shown


if __name__ == "__main__":
    main()
