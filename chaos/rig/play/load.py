"""The players while things break: cairn-load, an open loop over all nodes."""

import json
import signal
import subprocess
from collections.abc import Sequence
from pathlib import Path
from typing import Any

from host import Failure
from stage.server import Server

GRACE_S = 30.0
CONNECTIONS_MAX = 900


class Load:
    """Each player has a connection, up to CONNECTIONS_MAX: those who wait for a slow node take none from the others."""

    def __init__(self, program: Path, folder: Path, servers: list[Server],
                 options: dict[str, int | str], flags: Sequence[str] = (), name: str = "play") -> None:
        self.record = folder / f"{name}.record"
        self.log = folder / f"{name}.log"
        self.seconds = int(options["seconds"])
        self.stopped = False
        chosen = [f"--{key}={value}" for key, value in options.items()]
        with open(self.log, "wb") as log:
            self.process = subprocess.Popen(
                [str(program), "--target", ",".join(server.url for server in servers),
                 "--json", "--connections", str(min(int(options["players"]), CONNECTIONS_MAX)),
                 "--record", str(self.record), *flags,
                 *(["--token-file", str(servers[0].token_file)] if servers[0].token_file else []),
                 *chosen],
                stdin=subprocess.DEVNULL, stdout=log, stderr=log)

    @property
    def runs(self) -> bool:
        return self.process.poll() is None

    def stop(self) -> None:
        """Ends play early. Actions in flight still get their responses."""
        self.stopped = True
        self.process.terminate()

    def end(self) -> list[dict[str, Any]]:
        """Waits for it; a line for each action."""
        try:
            code = self.process.wait(self.seconds + GRACE_S)
        except subprocess.TimeoutExpired as late:
            raise Failure("cairn-load did not exit") from late
        # A terminal's Ctrl-C reaches it too, so our signal may find it exiting, with its record complete.
        if code != 0 and not (self.stopped and -code in (signal.SIGINT, signal.SIGTERM)):
            raise Failure(f"cairn-load exited with code {code}: "
                          + self.log.read_text(encoding="utf-8", errors="replace")[-500:])
        with open(self.record, encoding="utf-8") as file:
            return [json.loads(line) for line in file]

    def close(self) -> None:
        if self.runs:
            self.process.kill()
            self.process.wait()
