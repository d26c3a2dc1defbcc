"""The rig finds the bugs that are planted in the collector of photos. The runs mostly wait, so they run together."""

import json
import subprocess
import sys
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

from harness import BIN, SOURCE
from harness.cases import main

SCENARIO = "photos 1\ndeletions 1\nnodes 3\naged 0\nranges 4\nseconds 20\nplayers 10\nrate 10\n"
BUGS = {"overlook": "did not read back", "hurry": "while it could still be claimed"}


def test_a_skipped_range_and_a_missing_wait_are_found(folder):
    def run(bug):
        Path(folder, bug).write_text(SCENARIO)
        return subprocess.run([sys.executable, SOURCE / "chaos/rig/cairn-chaos", "run", Path(folder, bug), f"--{bug}=2",
                               "--bin", BIN, "--out", folder, "--seed=1", "--json"], capture_output=True, text=True)

    with ThreadPoolExecutor() as pool:
        for (bug, expected), done in zip(BUGS.items(), pool.map(run, BUGS)):
            assert done.returncode == 1, (bug, done.returncode, done.stderr)
            verdict = json.loads(done.stdout)
            print(f"--{bug}: {verdict['sentence']}")
            assert {one["promise"] for one in verdict["findings"]} == {"photos"}, verdict["findings"]
            assert any(expected in one["sentence"] for one in verdict["findings"]), verdict["findings"]


if __name__ == "__main__":
    main()
