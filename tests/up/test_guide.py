"""docs/getting-started.md, typed from top to bottom, and the README's claim, in network and pid namespaces."""

import os
import re
import subprocess
from contextlib import ExitStack
from pathlib import Path

from harness import BIN, SOURCE, Endpoint
from harness.cases import main
from harness.manual import blocks, typed

START, = blocks("getting-started.md", "Start")
PUBLISH, = blocks("getting-started.md", "Publish a hunt")
CLAIM, = blocks("getting-started.md", "Claim a treasure")
WIN, = blocks("getting-started.md", "Win the prize")
KILL, GROW = blocks("getting-started.md", "Break it")
_, README_CLAIM = blocks("../README.md", "Cairn")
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
    assert "none of those was lost" in (shown := enter(START)), shown
    shown = enter(PUBLISH + CLAIM + WIN)
    assert re.search(r'(?s)"outcome":"found".*"score":"10".*"replayed":true.*"outcome":"pending"', shown), shown
    assert re.search(r"(?m)^ *1 .*4be0643f.*110|^ *1 .*110.*4be0643f", shown), shown
    assert README_CLAIM.rstrip().rpartition("# ... ")[2].removesuffix(" ...") in (shown := enter(README_CLAIM)), shown

    enter(KILL)
    assert Endpoint(7802).get("/v1/hunts/island/leaderboard")[0] == 200
    assert "n4" in (shown := enter(GROW)), shown

    subprocess.run(["ip", "-batch", "-"], check=True, text=True, input=(
        f"link add wifi type veth peer name air\naddress add {LAN}/24 dev wifi\nlink set wifi up\nlink set air up\n"))
    assert f"http://{LAN}:7801/" in (shown := enter(AT_HOME)), shown
    assert "Stopped n1, n2, n3, n4" in (shown := enter(STOP)) and Path(folder, "run/n4").is_dir(), shown


if __name__ == "__main__":
    main()
