#!/usr/bin/python3
"""cairn-relay between a feed that does what it may and real servers: PostgreSQL, NATS JetStream and a
receiver of webhooks. It is killed again and again, and each event must be there once, whatever it was
doing. tests/integration/relay/ has both sides.

    test_relay.py [cluster]    then with three real nodes, of which one dies beside its relays, too
"""

import contextlib
import json
import os
import random
import shutil
import signal
import subprocess
import sys
import tempfile
import threading
import time
from pathlib import Path
from typing import Any, Callable, Iterator

HERE = os.path.dirname(os.path.abspath(__file__))
sys.dont_write_bytecode = True
sys.path[:0] = [os.path.join(HERE, "contract"), os.path.join(HERE, "relay")]

# pylint: disable=wrong-import-position
from node import Node, send
from played_feed import HUNT, TOKEN, Event, Feed
from servers import PASSWORD, SECRET, Nats, Postgres, Receiver, missing, secret_file
from waiting import wait_until

SKIPPED = 77
RELAY = os.path.join(os.environ.get("CAIRN_BIN", "build/dev/bin"), "cairn-relay")
KILLS = 12
STREAM = "cairn-" + HUNT


class Relay:
    """A way to somewhere, on which relays come and go."""

    def __init__(self, folder: Path, nodes: list[str], to: str, secret: str, *more: str) -> None:
        self.log = folder / ("relay-%s.log" % to.split(":")[0])
        self.command = [RELAY, "--from", ",".join(nodes), "--hunt", HUNT, "--to", to,
                        "--token-file", secret_file(folder, "token", TOKEN),
                        "--secret-file", secret_file(folder, "secret-" + to.split(":")[0], secret), *more]

    def start(self, *more: str) -> "subprocess.Popen[bytes]":
        environment = {name: value for name, value in os.environ.items() if "proxy" not in name.lower()}
        with open(self.log, "ab") as log:
            return subprocess.Popen([*self.command, *more], stdin=subprocess.DEVNULL, stdout=log, stderr=log,
                                    env=environment)

    @contextlib.contextmanager
    def running(self, *more: str) -> Iterator["subprocess.Popen[bytes]"]:
        """It is asked to end, and ends well."""
        process = self.start(*more)
        try:
            yield process
        except BaseException:
            print(self.log.read_text()[-5000:], flush=True)
            process.kill()
            process.wait()
            raise
        process.terminate()
        assert process.wait(60) == 0, self.log.read_text()[-5000:]

    def die(self, feed: Feed, seed: int) -> None:
        """Many times, at any moment after it has come as far as the feed."""
        moments = random.Random(seed)
        for _ in range(KILLS):
            is_asked = feed.will_be_asked()
            process = self.start()
            wait_until("the relay to read", is_asked)
            time.sleep(moments.random() * 0.04)  # not a wait: the moment of its death
            process.kill()
            process.wait()


class Ways:
    """All three, each with what has arrived there."""

    def __init__(self, folder: Path, nodes: list[str], postgres: Postgres, nats: Nats, receiver: Receiver) -> None:
        self.postgres, self.nats, self.receiver = postgres, nats, receiver
        self.dead = folder / "state.dead"
        self.dead.touch(0o600)
        self.rows = Relay(folder, nodes, postgres.url, PASSWORD)
        self.stream = Relay(folder, nodes, nats.url, "relay:" + PASSWORD)
        self.webhooks = Relay(folder, nodes, receiver.url, SECRET, "--state", str(folder / "state"), "--attempts", "2")
        self.all = [self.rows, self.stream, self.webhooks]

    def in_postgres(self) -> list[Event]:
        return self.postgres.events()

    def in_stream(self) -> list[Event]:
        return self.nats.events(STREAM)

    def received(self) -> list[Event]:
        """What came twice is the same, and counts as the first, unless all was to be forgotten."""
        found: dict[str, Any] = {}
        with self.receiver.lock:
            taken = list(self.receiver.taken)
        for name, body in taken:
            if body["type"] == "restored" and name not in found:
                found = {}
            assert found.setdefault(name, body) == body, (found[name], body)
            assert body["data"]["hunt"] == HUNT, body
        return [{key: value for key, value in body["data"].items() if key != "hunt"} for body in found.values()]


def by_range(events: list[Event]) -> dict[int, list[Event]]:
    """In the order in which they are given."""
    found: dict[int, list[Event]] = {}
    for event in events:
        found.setdefault(event["range"], []).append(event)
    return found


def arrives(what: str, feed: Feed, look: Callable[[], list[Event]]) -> None:
    """All that has happened, once, and that of each range in its order."""
    expected = by_range(feed.all())
    wait_until("all events: " + what, lambda: by_range(look()) == expected, look_s=0.2)


def nothing_is_left_out_behind_the_latest(feed: Feed, ways: Ways) -> None:
    """Events that a relay begins with are the newest 50. Another one goes on from there, not from those
    that are the newest then; and a receiver that is broken meanwhile loses none."""
    feed.happen(20)
    ways.receiver.broken = True
    with contextlib.ExitStack() as stack:
        for way in (ways.stream, ways.webhooks):
            process = way.start("--cursor", "latest")
            stack.callback(process.wait)
            stack.callback(process.kill)
        wait_until("its first messages", lambda: len(ways.in_stream()) == 20)
        wait_until("more refusals than --attempts", lambda: ways.dead.read_text() or
                   max(list(ways.receiver.failures.values()), default=0) > 3)
        assert ways.dead.read_text() == ""
    feed.happen(100)
    ways.receiver.drain()  # or the killed relay's last probe could be accepted ahead of earlier events
    ways.receiver.broken = False
    with ways.stream.running("--cursor", "latest"), ways.webhooks.running("--cursor", "latest"):
        arrives("messages", feed, ways.in_stream)
        arrives("webhooks", feed, ways.received)


def each_event_is_there_once_however_often_it_dies(feed: Feed, ways: Ways) -> None:
    flowing = threading.Event()

    def flow() -> None:
        while not flowing.wait(0.01):
            feed.happen(2)

    threads = [threading.Thread(target=way.die, args=(feed, seed)) for seed, way in enumerate(ways.all)]
    source = threading.Thread(target=flow)
    for thread in [source, *threads]:
        thread.start()
    for thread in threads:
        thread.join()
    flowing.set()
    source.join()
    with contextlib.ExitStack() as stack:
        for way in ways.all:
            stack.enter_context(way.running())
        arrives("rows", feed, ways.in_postgres)
        arrives("messages", feed, ways.in_stream)
        arrives("webhooks", feed, ways.received)


def servers_may_die_too(feed: Feed, ways: Ways) -> None:
    with ways.rows.running(), ways.stream.running():
        for server in (ways.postgres, ways.nats):
            server.end(signal.SIGKILL)
            feed.happen(30)
            server.start()
        arrives("rows", feed, ways.in_postgres)
        arrives("messages", feed, ways.in_stream)


def two_at_once_do_no_harm(feed: Feed, ways: Ways) -> None:
    with contextlib.ExitStack() as stack:
        for way in (ways.rows, ways.rows, ways.stream, ways.stream):
            stack.enter_context(way.running())
        for _ in range(20):
            feed.happen(5)
            time.sleep(0.01)  # not a wait: events that come one after the other
        arrives("rows", feed, ways.in_postgres)
        arrives("messages", feed, ways.in_stream)


def events_without_players_are_not_passed_over(feed: Feed, ways: Ways) -> None:
    feed.public = True
    feed.happen(20)
    process = ways.rows.start("--token-file", ways.rows.command[ways.rows.command.index("--secret-file") + 1])
    wait_until("its question", lambda: "is --token-file missing?" in ways.rows.log.read_text())
    process.terminate()
    assert process.wait(60) == 0
    with ways.rows.running():
        arrives("rows", feed, ways.in_postgres)


def what_a_receiver_never_takes_holds_nobody_up(feed: Feed, ways: Ways) -> None:
    """What he refuses is put aside, and can be sent again; what he does not answer goes on as it was."""
    before = {event["id"] for event in feed.all()}
    feed.happen(2)
    refused, silent = [event for event in feed.all() if event["id"] not in before]
    ways.receiver.refused = {refused["id"]: 400, silent["id"]: 502}
    with ways.webhooks.running("--attempts", "1"):
        while not (ways.dead.read_text().endswith("\n") and "will overtake it" in ways.webhooks.log.read_text()):
            feed.happen(1)
            time.sleep(0.1)  # not a wait: events that come one after the other
        wait_until("the others", lambda: len(ways.received()) == len(feed.all()) - 2)
    (line,) = ways.dead.read_text().splitlines()
    dead = json.loads(line)
    assert (dead["id"], dead["why"]) == (refused["id"], "HTTP 400"), dead
    assert dict(refused, hunt=HUNT) == dead["body"]["data"], dead
    ways.receiver.drain()
    ways.receiver.refused = {}
    ways.receiver.flaky = False  # a dead letter is sent once per start
    with ways.webhooks.running("--again"):
        wait_until("all of them", lambda: len(ways.received()) == len(feed.all()))
    ways.receiver.flaky = True
    assert ways.dead.read_text() == ""


def anew(events: list[Event]) -> list[Event]:
    """What counts of messages: those behind the last that said so. Rows are not told."""
    places = [at for at, event in enumerate(events) if event["type"] == "restored"]
    return events[places[-1] + 1:] if places else events


def after_a_restore_all_is_told_again(feed: Feed, ways: Ways) -> None:
    """Of two relays for the same rows one deletes them, and none what the other has read again."""
    with ways.rows.running(), ways.rows.running(), ways.stream.running(), ways.webhooks.running():
        arrives("rows", feed, ways.in_postgres)
        feed.restore(forget=20)
        feed.happen(10)
        arrives("rows", feed, ways.in_postgres)
        assert ways.rows.log.read_text().count("deleted events") == 1
        arrives("messages", feed, lambda: anew(ways.in_stream()))
        arrives("webhooks", feed, lambda: anew(ways.received()))
    feed.happen(1)
    with ways.stream.running():
        arrives("one more", feed, lambda: anew(ways.in_stream()))


def a_receiver_may_have_had_enough(feed: Feed, ways: Ways) -> None:
    ways.receiver.gone = True
    feed.happen(1)
    assert ways.webhooks.start().wait(60) == 1
    assert "410 Gone" in ways.webhooks.log.read_text()


def secrets_stay_secret(folder: Path, feed: Feed, ways: Ways) -> None:
    for way in ways.all:
        assert PASSWORD not in " ".join(way.command) and PASSWORD not in way.log.read_text(), way.log
        assert SECRET not in way.log.read_text() and TOKEN not in way.log.read_text(), way.log
    wrong = Relay(folder, [feed.url], "postgresql://cairn:%s@[/x" % PASSWORD, PASSWORD)
    assert wrong.start().wait(60) == 2
    assert PASSWORD not in wrong.log.read_text()
    os.chmod(folder / "token", 0o644)
    assert ways.rows.start().wait(60) == 1
    assert "may be read by everybody" in ways.rows.log.read_text()


def told_by(node: Any) -> list[Event]:
    """All events of the hunt, page by page."""
    events: list[Event] = []
    page: dict[str, Any] = {"more": True}
    cursor = ""
    while page.get("more") or page["events"]:
        answer = send(node, "GET", "/v1/hunts/%s/events?limit=1000%s" % (HUNT, cursor))
        page = json.loads(answer.body)
        events += page["events"]
        cursor = "&cursor=" + page["next_cursor"]
    return events


def board_of(node: Any) -> dict[str, int]:
    page = json.loads(send(node, "GET", "/v1/hunts/%s/leaderboard?limit=1000" % HUNT).body)
    return {entry["player"]: int(entry["score"]) for entry in page["entries"]}


def start_cluster(stack: contextlib.ExitStack, count: int, level: int) -> list[Any]:
    """Returns nodes that all replicate every range, once the hunt is active."""
    nodes: list[Any] = [stack.enter_context(Node(epoch_ms=500, level=level))]
    nodes += [stack.enter_context(Node(name="n%d" % number, join=nodes[0].peer, level=level))
              for number in range(2, count + 1)]
    wait_until("all replicas of each range", lambda: all(
        len(one["voters"]) == count and "leader" in one
        for one in json.loads(send(nodes[0], "GET", "/v1/cluster").body)["ranges"]))
    with open(os.path.join(HERE, "../../configs/hunts/harbour.yaml"), "rb") as file:
        hunt = file.read().replace(b"hunt: harbour", b"hunt: " + HUNT.encode())
    answer = send(nodes[0], "PUT", "/v1/hunts/" + HUNT, [("Content-Type", "application/yaml")], hunt)
    epoch = int(json.loads(answer.body)["active_from_epoch"])
    wait_until("the hunt", lambda: int(json.loads(send(nodes[0], "GET", "/v1/cluster").body)["epoch"]) >= epoch)
    return nodes


def a_node_may_die_beside_its_relays(folder: Path, postgres: Postgres, nats: Nats, receiver: Receiver) -> None:
    """The other side knows cursors of the cluster that was played: all of that goes first."""
    with contextlib.ExitStack() as stack:
        nodes = start_cluster(stack, 3, level=4)
        urls = ["http://127.0.0.1:%d" % node.port for node in nodes]
        receiver.gone = False
        secret_file(folder, "token", TOKEN)
        ways = Ways(folder, [urls[2], *urls[:2]], postgres, nats, receiver)
        relays = [way.start() for way in ways.all]
        load = subprocess.Popen([os.path.join(os.path.dirname(RELAY), "cairn-load"), "--target", ",".join(urls[:2]),
                                 "--hunt", HUNT, "--players", "60", "--rate", "200", "--seconds", "4"],
                                stdout=subprocess.DEVNULL)
        wait_until("rows", lambda: any(event["treasure"] != "gate" for event in ways.in_postgres()), look_s=0.1)
        for process in [nodes[2].process, *relays]:
            process.kill()
            process.wait()
        assert load.wait(60) == 0
        with contextlib.ExitStack() as running:
            for way in ways.all:
                running.enter_context(way.running())
            wait_until("what the cluster tells", lambda: all(
                by_range(anew(look())) == by_range(told_by(nodes[0]))
                for look in (ways.in_postgres, ways.in_stream, ways.received)), look_s=0.5)
        wait_until("the table to be the board", lambda: board_of(nodes[0]) == json.loads(postgres.ask(
            "select json_object_agg(player, score) from (select player, greatest(0, sum(points)) as score "
            "from hunt_events group by player) scores where score > 0")), look_s=0.2)


def main() -> int:
    package = missing()
    if package is not None:
        print("skipped: %s is missing (./dev install brings it)" % package)
        return SKIPPED
    folder = Path(tempfile.mkdtemp(prefix="cairn-test-relay-"))
    folder.chmod(0o755)  # the database has another user
    began = time.monotonic()

    def say(what: str) -> None:
        print("%5.1f s  %s" % (time.monotonic() - began, what), flush=True)

    with contextlib.ExitStack() as stack:
        stack.callback(shutil.rmtree, folder)
        feed = stack.enter_context(Feed(seed=1))
        receiver = stack.enter_context(Receiver(seed=2))
        postgres = Postgres(folder / "postgres", "fsync=off", "autovacuum=off")
        stack.callback(postgres.end, signal.SIGQUIT)
        nats = Nats(folder / "nats")
        stack.callback(nats.end, signal.SIGTERM)
        with nats.client() as client:  # it remembers ids for two minutes, as it does by itself
            made = client.ask("$JS.API.STREAM.CREATE." + STREAM, {
                "name": STREAM, "subjects": ["cairn.%s.*" % HUNT], "retention": "limits", "storage": "file",
                "discard": "old", "num_replicas": 1, "duplicate_window": 120_000_000_000})
            assert "error" not in made, made
        ways = Ways(folder, [feed.dead_node, feed.url, feed.url + "/"], postgres, nats, receiver)
        say("the servers are there")
        for test in (nothing_is_left_out_behind_the_latest, each_event_is_there_once_however_often_it_dies,
                     servers_may_die_too, two_at_once_do_no_harm, events_without_players_are_not_passed_over,
                     what_a_receiver_never_takes_holds_nobody_up, after_a_restore_all_is_told_again,
                     a_receiver_may_have_had_enough):
            test(feed, ways)
            say(test.__name__.replace("_", " "))
        secrets_stay_secret(folder, feed, ways)
        say("secrets stay secret")
        if "cluster" in sys.argv:
            a_node_may_die_beside_its_relays(folder, postgres, nats, receiver)
            say("a node may die beside its relays")
    return 0


if __name__ == "__main__":
    sys.exit(main())
