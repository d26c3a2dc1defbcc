"""Helpers for relay tests whose cases each have their own folder and feed."""

import concurrent.futures
import contextlib
import os
import signal
import subprocess
import sys
import tempfile
import time
from pathlib import Path
from typing import Callable, Iterator, Optional, TypeVar

from played_feed import HUNT, TOKEN, Event, Feed
from servers import Server, missing
from waiting import wait_until

RELAY = os.path.join(os.environ.get("CAIRN_BIN", "build/dev/bin"), "cairn-relay")
SKIPPED = 77

AnyServer = TypeVar("AnyServer", bound=Server)


class Process:
    """A relay that is configured by its environment alone. None unsets a variable."""

    def __init__(self, log: Path, arguments: tuple[str, ...], variables: dict[str, Optional[str]]) -> None:
        self.path = log
        with open(log, "wb") as file:
            self.process = subprocess.Popen(
                [RELAY, "--hunt", HUNT, *arguments], stdin=subprocess.DEVNULL, stdout=file, stderr=file,
                env={name: value for name, value in variables.items() if value is not None})

    def log(self) -> str:
        return self.path.read_text()

    def wait_logged(self, text: str, times: int = 1) -> None:
        wait_until("the relay to log %r" % text, lambda: self.log().count(text) >= times)

    def stop(self) -> None:
        self.process.terminate()
        assert self.process.wait(60) == 0


class Case(contextlib.ExitStack):
    def __init__(self, folder: Path) -> None:
        super().__init__()
        folder.mkdir()
        self.folder = folder
        self.feed = Feed(seed=1, whole=True)
        self.relays: list[Process] = []

    def server(self, server: AnyServer) -> AnyServer:
        self.callback(server.end, signal.SIGQUIT)
        return server

    def relay(self, to: str, secret: Optional[str], *arguments: str, **variables: Optional[str]) -> Process:
        sanitizers = {name: value for name, value in os.environ.items() if name.endswith("SAN_OPTIONS")}
        relay = Process(self.folder / ("relay-%d.log" % len(self.relays)), arguments, {
            "CAIRN_NODE": self.feed.url, "CAIRN_TOKEN": TOKEN, "CAIRN_RELAY_TO": to, "CAIRN_RELAY_SECRET": secret,
            **sanitizers, **variables})
        self.relays.append(relay)
        self.callback(relay.process.wait)
        self.callback(relay.process.kill)
        return relay

    def wait_for_events(self, stored: Callable[[], list[Event]]) -> None:
        """Waits until `stored` has each of the feed's events exactly once."""
        wanted = sorted(event["id"] for event in self.feed.all())
        wait_until("all events", lambda: sorted(event["id"] for event in stored()) == wanted)


@contextlib.contextmanager
def temporary_folder() -> Iterator[Path]:
    """Exits as skipped if a server is not installed."""
    if missing() is not None:
        print("skipped: %s is missing (./dev install fetches it)" % missing())
        sys.exit(SKIPPED)
    with tempfile.TemporaryDirectory(prefix="cairn-test-relay-") as name:
        os.chmod(name, 0o755)  # the database has another user
        yield Path(name)


def run(folder: Path, tests: list[Callable[..., None]], *shared: object) -> int:
    """Runs the tests concurrently, because they mostly wait. Returns the exit code."""
    def one(number: int, test: Callable[..., None]) -> None:
        began = time.monotonic()
        with Case(folder / str(number)) as case:
            case.enter_context(case.feed)
            try:
                test(case, *shared)
            except Exception:
                print("FAILED  " + test.__name__, *(relay.log()[-2000:] for relay in case.relays), sep="\n", flush=True)
                raise
        print("%5.1f s  %s" % (time.monotonic() - began, test.__name__.replace("_", " ")), flush=True)

    with concurrent.futures.ThreadPoolExecutor(len(tests)) as pool:
        list(pool.map(one, range(len(tests)), tests))
    return 0
