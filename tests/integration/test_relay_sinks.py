"""cairn-relay with sinks in unusual states: a purged or full stream, a standby, a database that is not UTF-8."""

import base64
import json
import re
import shutil
import signal
import subprocess
import time
from typing import Callable

from harness import Process, wait_until
from harness.cases import ARGUMENTS, main, only_if
from integration.relay.cases import Case
from integration.relay.played_feed import HUNT, Event
from integration.relay.servers import PASSWORD, SECRET, Nats, Postgres, Receiver

STREAM = "cairn-" + HUNT
PLAYER = "d8d61fe0-83d7-4e14-b4d0-000000000001"


# --- NATS ---

class Stream:
    def __init__(self, case: Case, **limits: object) -> None:
        self.case, self.nats = case, case.server(Nats(case.folder / "nats"))
        self.configure("CREATE", **limits)

    def ask(self, verb: str, question: dict[str, object]) -> None:
        with self.nats.client() as client:
            answer = client.ask("$JS.API.STREAM.%s.%s" % (verb, STREAM), question)
        assert "error" not in answer, answer

    def configure(self, verb: str, **limits: object) -> None:
        self.ask(verb, {"name": STREAM, "subjects": ["cairn.%s.*" % HUNT], **limits})

    def relay(self) -> Process:
        return self.case.relay(self.nats.url, "relay:" + PASSWORD)

    def events(self) -> list[Event]:
        return self.nats.events(STREAM)


def test_a_purged_stream_gets_every_event_again(case: Case) -> None:
    """The server remembers message ids for the whole test."""
    stream = Stream(case, duplicate_window=3600 * 10**9)
    case.feed.happen(20)
    for _ in range(3):
        stream.ask("PURGE", {})
        relay = stream.relay()
        case.wait_for_events(stream.events)
        case.feed.happen(5)
        case.wait_for_events(stream.events)
        assert relay.stop() == 0
        assert "waiting" not in relay.whole_log()
    for message in stream.nats.messages(STREAM):
        event = json.loads(base64.b64decode(message["data"]))
        assert re.search(r"\nNats-Msg-Id: [0-9a-f]*\.%s\r" % event["id"], base64.b64decode(message["hdrs"]).decode())
    relay = stream.relay()  # resumes from the new ids
    case.feed.happen(5)
    case.wait_for_events(stream.events)


def test_expired_messages_are_not_blamed_on_another_relay(case: Case) -> None:
    stream = Stream(case)
    relay = stream.relay()
    case.feed.add(0, type="found", player=PLAYER)
    case.wait_for_events(stream.events)
    stream.configure("UPDATE", max_age=10**8, duplicate_window=10**8)
    wait_until("the message to expire", lambda: not stream.events())
    stream.configure("UPDATE")
    case.feed.add(0, type="found", player=PLAYER)
    case.wait_for_events(stream.events)
    assert "messages have expired" in relay.whole_log() and "another relay" not in relay.whole_log()


def test_a_second_relay_is_reported_and_duplicates_nothing(case: Case) -> None:
    stream = Stream(case)
    relays = [stream.relay(), stream.relay()]
    for relay in relays:
        relay.wait_logged(" relaying")
    case.feed.add(0, type="found", player=PLAYER)
    wait_until("the conflict", lambda: any("another relay" in relay.whole_log() for relay in relays))
    case.wait_for_events(stream.events)


# --- Backoff ---

def check_backoff(case: Case, start: Callable[[], Process], repair: Callable[[], object]) -> None:
    """The relay reads the feed again each time that it has opened the sink. A busy machine only lengthens the
    pauses, which add up to 250 + 500 + 1000 ms."""
    case.feed.happen(1)
    began = time.monotonic()
    relay = start()
    wait_until("four attempts", lambda: case.feed.asked >= 4)
    assert time.monotonic() - began >= 1.75, "it does not back off"
    assert "available again" not in relay.whole_log()
    assert relay.whole_log().count("waiting for") <= 1 + (time.monotonic() - began) // 60
    repair()
    relay.wait_logged("the sink is available again")


def test_a_full_stream_is_retried_with_backoff(case: Case) -> None:
    stream = Stream(case, max_bytes=10, discard="new")
    check_backoff(case, stream.relay, lambda: stream.configure("UPDATE"))
    case.wait_for_events(stream.events)


@only_if("--long" in ARGUMENTS)
def test_a_table_that_rejects_rows_is_retried_with_backoff(case: Case) -> None:
    postgres = case.server(Postgres(case.folder / "postgres", "fsync=off"))
    first = case.relay(postgres.url, PASSWORD)
    wait_until("the tables", lambda: case.feed.asked)
    assert first.stop() == 0
    case.feed.asked = 0
    postgres.ask("alter table hunt_events add constraint closed check (false)")
    check_backoff(case, lambda: case.relay(postgres.url, PASSWORD),
                  lambda: postgres.ask("alter table hunt_events drop constraint closed"))
    case.wait_for_events(postgres.events)


@only_if("--long" in ARGUMENTS)
def test_an_unwritable_state_file_is_retried_with_backoff(case: Case) -> None:
    receiver, obstacle = case.enter_context(Receiver(seed=1)), case.folder / "state.new"
    obstacle.mkdir()
    check_backoff(case, lambda: case.relay(receiver.url, SECRET, "--state", str(case.folder / "state")), obstacle.rmdir)


@only_if("--long" in ARGUMENTS)
def test_an_idle_sink_is_reported_as_available_again(case: Case) -> None:
    stream = Stream(case)
    stream.nats.stop(signal.SIGTERM)
    relay = stream.relay()
    relay.wait_logged("waiting for the stream")
    stream.nats.restart()
    relay.wait_logged("the sink is available again")


# --- PostgreSQL ---

@only_if("--long" in ARGUMENTS)
def test_after_a_failover_the_new_primary_gets_the_events(case: Case) -> None:
    old, new = (case.server(Postgres(case.folder / name, "fsync=off")) for name in ("old", "new"))
    new.stop(signal.SIGQUIT)
    shutil.rmtree(new.folder / "data")
    subprocess.run([new.bin + "/pg_basebackup", "-d", old.url, "-D", "data", "-R", "-N", "-c", "fast"], check=True,
                   cwd=new.folder, user=new.user, env={"PGPASSWORD": PASSWORD})
    new.restart()
    both = "%s,%s" % (old.url, new.folder)
    relay = case.relay(both, PASSWORD)
    case.feed.happen(5)
    case.wait_for_events(new.events)
    old.stop(signal.SIGINT)
    (old.folder / "data/standby.signal").touch()
    old.restart()
    new.ask("select pg_promote()")
    case.feed.happen(5)
    case.wait_for_events(new.events)
    assert "read-only transaction" not in relay.whole_log()

    # The user's own choice wins, wherever it is made.
    services = case.folder / "services"
    services.write_text("[any]\ntarget_session_attrs=any\n")
    for url, variables in ((both + "&target_session_attrs=any", {}), (both, {"PGTARGETSESSIONATTRS": "any"}),
                           (both + "&service=any", {"PGSERVICEFILE": str(services)})):
        case.relay(url, PASSWORD, **variables).wait_logged("read-only transaction")


@only_if("--long" in ARGUMENTS)
def test_text_is_converted_to_the_encoding_of_the_database(case: Case) -> None:
    postgres = case.server(Postgres(case.folder / "postgres", "fsync=off"))
    name = "J\u00fcrgen \u20ac\U0001f600\u00fc\U0001f600"
    case.feed.add(0, type="found", player=PLAYER, name=name)
    for encoding, stored in (("latin1", "J\u00fcrgen ??\u00fc?"), ("win1252", "J\u00fcrgen \u20ac?\u00fc?"),
                             ("sql_ascii", name), ("utf8", name)):
        postgres.ask("create database %s encoding %s template template0" % (encoding, encoding))
        url = postgres.url.replace("/postgres?", "/%s?" % encoding)
        # No other client encoding can be right.
        relay = case.relay(url + "&client_encoding=latin1", PASSWORD, PGCLIENTENCODING="latin1")
        wait_until("the row", lambda: postgres.events(url))
        assert postgres.events(url)[0]["name"] == stored, (encoding, postgres.events(url))
        assert relay.whole_log().count("lacks some characters") == (stored != name)


@only_if("--long" in ARGUMENTS)
def test_the_users_application_name_wins(case: Case) -> None:
    postgres = case.server(Postgres(case.folder / "postgres", "fsync=off"))
    for name in (None, "own"):
        case.relay(postgres.url, PASSWORD, PGAPPNAME=name).wait_logged(" relaying")
    names = postgres.ask("select application_name from pg_stat_activity where client_port = -1 order by 1")
    assert names.split() == ["cairn-relay", "own", "psql"], names


if __name__ == "__main__":
    main(parallel=True)
