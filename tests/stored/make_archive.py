#!/usr/bin/env tests/python
"""Makes an archive with a bit of everything, a backup behind it, and notes what cairn-replay says of them.

    make_archive.py CAIRND OUT [LEVEL]      writes OUT/archive.tar.xz

It is run once for a release, with that release's cairnd, and its cairnctl and cairn-replay beside it;
tests/integration/test_replay.py replays it with every later build."""

import json
import os
import subprocess
import sys
import tempfile

from stored.directory import stored_node, wait_for_boards
from stored.make import play_everything

NOTED = ("equal", "from", "until", "ranges", "claims", "snapshots_compared", "boards_compared", "missing")


def make(program, out, level="4"):
    os.makedirs(out, exist_ok=True)
    programs = os.path.dirname(program)
    with tempfile.TemporaryDirectory(prefix="cairn-stored-") as folder:
        archive, backup = folder + "/archive", folder + "/backup.cairn"
        os.mkdir(archive)
        with stored_node(folder, program=program, config={"archive.directory": archive}) as node:
            play_everything(node, int(level))
            wait_for_boards(node)
            subprocess.run([os.path.join(programs, "cairnctl"), "--node", "127.0.0.1:%d" % node.port,
                            "backup", backup], check=True)
        told = json.loads(subprocess.run([os.path.join(programs, "cairn-replay"), "--json", backup, archive],
                                         stdout=subprocess.PIPE, check=True).stdout)
        assert told["equal"] and told["boards_compared"] == told["ranges"] and not told["missing"], told
        with open(folder + "/replayed.json", "w", encoding="utf-8") as file:
            json.dump({name: told[name] for name in NOTED}, file, indent=1)
            file.write("\n")
        subprocess.run(["tar", "-C", folder, "--owner=0", "--group=0", "--numeric-owner", "-cJf",
                        os.path.join(out, "archive.tar.xz"), "archive", "backup.cairn", "replayed.json"],
                       check=True)


if __name__ == "__main__":
    if len(sys.argv) not in (3, 4):
        sys.exit(__doc__)
    make(*sys.argv[1:])
