"""The fixture `case` of relay tests that run in parallel, each with its own folder and feed."""

import contextlib
import os
import tempfile
from pathlib import Path
from typing import Any, Callable, Optional, TypeVar

from harness import BIN, Process, wait_until
from harness.cases import skip, unshared_fixture
from integration.relay.played_feed import HUNT, TOKEN, Event, Feed
from integration.relay.servers import Server, missing

PATIENCE_S = 300

AnyServer = TypeVar("AnyServer", bound=Server)


class Case(contextlib.ExitStack):
    def __init__(self, folder: Path) -> None:
        super().__init__()
        self.folder = folder
        self.feed = Feed(seed=1, whole=True)
        self.relays: list[Process] = []

    def server(self, server: AnyServer) -> AnyServer:
        self.callback(server.close)
        return server

    def relay(self, to: str, secret: Optional[str], *arguments: str, **variables: Optional[str]) -> Process:
        """Starts a relay that is configured by its environment alone. None unsets a variable."""
        sanitizers = {name: value for name, value in os.environ.items() if name.endswith("SAN_OPTIONS")}
        variables = {"CAIRN_NODE": self.feed.url, "CAIRN_TOKEN": TOKEN, "CAIRN_RELAY_TO": to,
                     "CAIRN_RELAY_SECRET": secret, **sanitizers, **variables}
        relay = Process("the relay", self.folder / ("relay-%d.log" % len(self.relays)),
                        [BIN + "/cairn-relay", "--hunt", HUNT, *arguments],
                        env={name: value for name, value in variables.items() if value is not None})
        relay.patience_s = PATIENCE_S
        self.relays.append(relay)
        return self.enter_context(relay)

    def __exit__(self, *failure: Any) -> bool:
        if failure[0] is not None:
            print(*(relay.whole_log()[-2000:] for relay in self.relays), sep="\n", flush=True)
        return super().__exit__(*failure)

    def wait_for_events(self, stored: Callable[[], list[Event]]) -> None:
        """Waits until `stored` has each of the feed's events exactly once."""
        wanted = sorted(event["id"] for event in self.feed.all())
        wait_until("all events", lambda: sorted(event["id"] for event in stored()) == wanted, PATIENCE_S)


def server_folder(stack: contextlib.ExitStack) -> Path:
    if missing() is not None:
        skip("%s is missing; ./dev install fetches it" % missing())
    folder = Path(stack.enter_context(tempfile.TemporaryDirectory(prefix="cairn-test-relay-")))
    folder.chmod(0o755)  # the database has another user
    return folder


@unshared_fixture
def case(stack: contextlib.ExitStack) -> Case:
    made = stack.enter_context(Case(server_folder(stack)))
    made.enter_context(made.feed)
    return made
