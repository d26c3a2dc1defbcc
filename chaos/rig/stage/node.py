"""A real node: its configuration, its process, its log."""

import json
import os
import signal
import subprocess
import time
from pathlib import Path
from typing import Any

from failure import Failure
from stage.disk import Disk
from stage.network import Place
from stage.server import Server

READY_S = 60.0
ENDS_S = 30.0
LOOK_S = 0.02


class Node(Server):
    def __init__(self, name: str, place: Place, folder: Path, program: Path) -> None:
        self.place, self.program = place, program
        self.folder = folder / name
        super().__init__(name, place.http, self.folder / "token")
        self.folder.mkdir(parents=True)
        self.data = self.folder / "data"
        self.log = self.folder / "log"
        self.log.touch()
        (self.folder / "token").write_text("chaos\n", encoding="utf-8")
        (self.folder / "token").chmod(0o600)
        self.process: subprocess.Popen[bytes] | None = None
        self._awaited = False
        self._said = 0  # bytes of its log before this start
        self.disk: Disk | None = None
        self.environment: dict[str, str] = {}
        self.zone = ""
        self.settings: dict[str, Any] = {}  # for --set
        self.earlier: Path | None = None  # a program that does not know them,
        self.earlier_keys: tuple[str, ...] = ()  # except for these

    def configure(self, cluster: dict[str, Any], key: Path, name: str = "") -> None:
        """YAML takes JSON."""
        (self.folder / "config.yaml").write_text(json.dumps({
            "node": {"name": name or self.name, "data": str(self.data)},
            "http": {"listen": self.place.http, "admin_token_file": str(self.token_file)},
            "peer": {"listen": self.place.peer, "keys": [str(key)]},
            "cluster": cluster,
            "disk": {"snapshot_bytes": 8192, "reserve_bytes": 16777216},
        }, indent=1) + "\n", encoding="utf-8")

    def command(self) -> list[str]:
        settings = {key: value for key, value in self.settings.items()
                    if self.program != self.earlier or key in self.earlier_keys}
        return [str(self.program), "--config", str(self.folder / "config.yaml"),
                *(f"--set={key}={value}" for key, value in settings.items())]

    # --- Its process ------------------------------------------------------------------------------

    @property
    def runs(self) -> bool:
        return self.process is not None and self.process.poll() is None

    @property
    def fell(self) -> int | None:
        """The exit code, if it has ended and nobody waited for that."""
        return None if self.process is None or self._awaited else self.process.poll()

    def start(self) -> None:
        if self.runs:
            raise Failure(f"{self.name} is already running")
        self._said = self.log.stat().st_size
        self._awaited = False
        with open(self.log, "ab") as log:
            self.process = subprocess.Popen(
                [*self.place.prefix, *self.command()], stdin=subprocess.DEVNULL, stdout=log, stderr=log,
                env={**os.environ, **self.environment})

    def read_proc(self, name: str) -> str:
        """A file in the process's /proc directory. Empty if the process or thread has exited meanwhile."""
        assert self.process is not None
        try:
            return Path(f"/proc/{self.process.pid}/{name}").read_text(encoding="utf-8")
        except (FileNotFoundError, ProcessLookupError):
            return ""

    def signal(self, number: int) -> None:
        if self.process is not None and self.runs:
            self.process.send_signal(number)

    def wait_end(self) -> int:
        """The exit code; negative: the signal that ended it."""
        assert self.process is not None
        try:
            code = self.process.wait(ENDS_S)
        except subprocess.TimeoutExpired as late:
            raise Failure(f"{self.name} did not exit; {self.last_words()}") from late
        self._awaited = True
        return code

    def ends_within(self, seconds: float) -> bool:
        assert self.process is not None
        try:
            self.process.wait(seconds)
        except subprocess.TimeoutExpired:
            return False
        return True

    def kill(self) -> int:
        self.signal(signal.SIGKILL)
        return self.wait_end()

    def stop(self) -> int:
        self.signal(signal.SIGTERM)
        return self.wait_end()

    def recover(self, others: list[Path], lost: list[str]) -> str:
        """Makes a new cluster of this directory and others; the last line that it says."""
        done = subprocess.run(
            [*self.place.prefix, str(self.program), "--config", str(self.folder / "config.yaml"),
             "--recover", *[f"--with={data}" for data in others], f"--lost={','.join(lost)}"],
            stdin=subprocess.DEVNULL, capture_output=True, text=True, timeout=ENDS_S, check=False)
        with open(self.log, "a", encoding="utf-8") as log:
            log.write(done.stderr + done.stdout)
        if done.returncode != 0:
            raise Failure(f"{self.name} cannot recover: {done.returncode}; {self.last_words()}")
        return done.stdout.strip().rpartition("\n")[2]

    def says_ready(self) -> bool:
        with open(self.log, "rb") as log:
            log.seek(self._said)
            return any(line.startswith(b"ready ") for line in log)

    def wait_ready(self) -> None:
        until = time.monotonic() + READY_S
        while not self.says_ready():
            if not self.runs:
                raise Failure(f"{self.name} stopped; {self.last_words()}")
            if time.monotonic() > until:
                raise Failure(f"{self.name} is not ready after {READY_S:.0f} s; {self.last_words()}")
            time.sleep(LOOK_S)

    def said(self, words: str) -> list[str]:
        """Lines of its log since this start that have these words, without time and level."""
        with open(self.log, encoding="utf-8", errors="replace") as log:
            log.seek(self._said)
            return [line.split(" ", 2)[-1].strip() for line in log if words in line]

    def wait_said(self, words: str, seconds: float) -> str:
        """The last such line; "": there was none in time, or before it ended."""
        until = time.monotonic() + seconds
        while self.runs and not self.said(words) and time.monotonic() < until:
            time.sleep(LOOK_S)
        told = self.said(words)
        return told[-1] if told else ""

    def last_words(self) -> str:
        lines = self.log.read_text(encoding="utf-8", errors="replace").splitlines()
        return f"{self.log} ends with: " + " / ".join(lines[-3:])
