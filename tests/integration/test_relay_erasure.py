"""Erasure through cairn-relay: PostgreSQL rows lose the player's id and name, and the other sinks pass the event on.

    test_relay_erasure.py [cluster]    a scripted feed, then one real node or a cluster of three
"""

import contextlib
import hashlib
import json
import random
import time
import uuid
from contextlib import ExitStack
from pathlib import Path
from typing import Any, Iterator

from harness import SOURCE, insist, wait_until
from harness.cases import ARGUMENTS, main, unshared_fixture
from integration.relay.played_feed import HUNT, Event, Feed
from integration.relay.servers import PASSWORD, Nats, Postgres, Receiver
from integration.relay.ways import STREAM, Relay, Ways, board_of, by_range, start_cluster, told_by

# As every release creates them, before the index.
TABLES = """
create table hunt_events (hunt text, range int, hlc numeric(20), epoch numeric(20), type text, player uuid,
                          points int, event jsonb, primary key (hunt, range, hlc));
create table hunt_cursors (hunt text primary key, cursor text not null, moved_at timestamptz not null);
"""
RANGES = 4


def was_hash(player: str) -> str:
    return hashlib.sha256(player.encode()).hexdigest()[:32]


def after_erasures(events: list[Event]) -> list[Event]:
    """The rule of the manual, applied one event at a time."""
    rows: list[Event] = []
    rows_by_hash: dict[str, list[Event]] = {}
    for event in sorted(events, key=lambda one: (one["range"], int(one["hlc"]))):
        rows.append(dict(event))
        moved = rows_by_hash.pop(event["was_hash"], []) if event["type"] == "erased" else []
        for row in moved:
            row["player"] = event["player"]
            row.pop("name", None)
        rows_by_hash.setdefault(was_hash(event["player"]), []).extend([*moved, rows[-1]])
    return rows


class Table:
    """The relay's tables, which each test starts without."""

    def __init__(self, folder: Path, postgres: Postgres) -> None:
        self.folder, self.postgres, self.ask = folder, postgres, postgres.ask
        self.ask("drop table if exists hunt_events, hunt_cursors")

    def relay(self, url: str, role: str = "cairn") -> Relay:
        relay = Relay(self.folder, [url], self.postgres.url.replace("cairn@", role + "@"), PASSWORD)
        relay.log.write_text("")
        return relay

    def create_for(self, role: str, privileges: str) -> None:
        """The role does not own the tables."""
        self.ask(f"{TABLES} create role {role} login password '{PASSWORD}';"
                 f"grant select, insert, update on hunt_cursors to {role}; grant {privileges} on hunt_events to {role}")

    def events(self, hunt: str = HUNT) -> list[Event]:
        if self.ask("select to_regclass('hunt_events')") == "":
            return []
        rows = json.loads(self.ask("select coalesce(json_agg(e order by range, hlc), '[]') from hunt_events e "
                                   f"where hunt = '{hunt}'"))
        assert all(row["player"] == row["event"]["player"] for row in rows), rows
        return [row["event"] for row in rows]

    def wait_for(self, events: list[Event]) -> None:
        wait_until("the expected rows", lambda: by_range(self.events()) == by_range(events), pause_s=0.1)

    def mentions(self, text: str) -> bool:
        """Searches every column of both tables."""
        return text in self.ask("select e::text from hunt_events e union all select c::text from hunt_cursors c")

    def scores(self) -> dict[str, int]:
        return json.loads(self.ask("select json_object_agg(player, score) from (select player, sum(points) as score "
                                   "from hunt_events group by player) scores where score > 0"))

    def count(self, counters: str) -> int:
        return int(self.ask(f"select {counters} from pg_stat_user_tables where relname = 'hunt_events'"))


class Script:
    """Writes to a feed that never rewrites its past, as seen by a reader that was always up to date."""

    def __init__(self, feed: Feed) -> None:
        self.feed = feed
        self.random = random.Random(1)

    def new_id(self, at: int) -> str:
        return str(uuid.UUID(int=self.random.getrandbits(120) * RANGES + at))

    def find(self, player: str, name: str = "Anna") -> None:
        self.feed.add(uuid.UUID(player).int % RANGES, type="found", player=player, name=name, points=10)

    def erase(self, player: str) -> str:
        at = uuid.UUID(player).int % RANGES
        return self.feed.add(at, type="erased", player=self.new_id(at), was_hash=was_hash(player))["player"]

    def play(self, steps: int) -> None:
        """Erases ids repeatedly, lets them play again, and erases their replacements too."""
        players = [self.new_id(at % RANGES) for at in range(6)]
        for _ in range(steps):
            player = self.random.choice(players[:6] + players[-3:])
            if self.random.random() < 0.3:
                players.append(self.erase(player))
            else:
                self.find(player)


# --- With a scripted feed ---

def test_rows_follow_erasures_in_any_batches(table: Table, script: Script) -> None:
    feed, relay = script.feed, table.relay(script.feed.url)
    script.play(200)
    with relay.running():
        for _ in range(5):
            script.play(10)
            table.wait_for(after_erasures(feed.all()))


def test_applying_erasures_again_changes_no_row(table: Table, script: Script) -> None:
    feed, relay = script.feed, table.relay(script.feed.url)
    script.play(100)
    with relay.running():
        table.wait_for(after_erasures(feed.all()))
    last_write = table.ask("select max(xmin::text::bigint) from hunt_events")
    table.ask("update hunt_cursors set cursor = ''")
    for at in range(RANGES):
        script.find(script.new_id(at))
    with relay.running():
        table.wait_for(after_erasures(feed.all()))
    assert table.ask("select count(*) from hunt_events where xmin::text::bigint > " + last_write) == str(RANGES)


def test_an_erasure_leaves_other_hunts_alone(table: Table, script: Script) -> None:
    anna = script.new_id(0)
    script.find(anna)
    before = script.feed.all()
    with table.relay(script.feed.url).running():
        table.wait_for(before)
        table.ask("insert into hunt_events select 'other', range, hlc, epoch, type, player, points, event "
                  "from hunt_events")
        script.erase(anna)
        table.wait_for(after_erasures(script.feed.all()))
    assert table.events("other") == before


def test_a_table_that_keeps_only_finds_is_rewritten(table: Table, script: Script) -> None:
    table.ask(TABLES + """
        create function only_finds() returns trigger language plpgsql
            as $$ begin return case when new.type = 'found' then new end; end $$;
        create trigger only_finds before insert on hunt_events for each row execute function only_finds()""")
    script.play(50)
    with table.relay(script.feed.url).running():
        table.wait_for([row for row in after_erasures(script.feed.all()) if row["type"] == "found"])


def test_the_cursor_does_not_pass_a_failed_erasure(table: Table, script: Script) -> None:
    anna, relay = script.new_id(0), table.relay(script.feed.url)
    script.find(anna)
    before = script.feed.all()
    with relay.running():
        table.wait_for(before)
        table.ask("alter table hunt_events add constraint named check (type = 'erased' or event ? 'name')")
        script.erase(anna)
        wait_until("the failure", lambda: "violates check constraint" in relay.log.read_text())
        assert table.events() == before
        assert int(table.ask("select cursor from hunt_cursors").split(".")[1]) < script.feed.newest
        table.ask("alter table hunt_events drop constraint named")
        table.wait_for(after_erasures(script.feed.all()))


def test_a_role_without_update_relays_on_and_erases_once_granted(table: Table, script: Script) -> None:
    feed, relay = script.feed, table.relay(script.feed.url, "appender")
    table.create_for("appender", "insert")
    grant = "grant select, update on hunt_events to appender"
    with relay.running():
        wait_until("the warning, before any erasure", lambda: grant in relay.log.read_text())
        script.play(100)
        table.wait_for(feed.all())
        table.ask(grant)
        wait_until("the erasures", lambda: feed.happen(1) or "removed erased players" in relay.log.read_text(),
                   pause_s=0.2)
        table.wait_for(after_erasures(feed.all()))

        table.ask("revoke update on hunt_events from appender")
        script.play(50)
        wait_until("all events", lambda: len(table.events()) == len(feed.all()), pause_s=0.1)
    assert by_range(table.events()) != by_range(after_erasures(feed.all()))
    assert relay.log.read_text().count("create index hunt_events_player_hash on") == 1
    table.ask(grant)
    with relay.running():
        table.wait_for(after_erasures(feed.all()))


def test_the_manuals_statement_gives_the_same_rows(table: Table, script: Script) -> None:
    manual = (SOURCE / "docs/events.md").read_text()
    statement = next(block for block in manual.split("```sql")[1:] if "was_hash" in block.split("```")[0])
    script.play(30)
    events = script.feed.all()
    text = TABLES + f"""insert into hunt_events (hunt, range, hlc, player, event)
        select '{HUNT}', (e->>'range')::int, (e->>'hlc')::numeric, (e->>'player')::uuid, e
        from jsonb_array_elements('{json.dumps(events)}') e;"""
    for event in events:
        if event["type"] == "erased":
            text += "".join(f"\n\\set {name} {value}" for name, value in dict(event, hunt=HUNT).items())
            text += statement.split("```")[0]
    (table.folder / "manual.sql").write_text(text)
    table.ask("\\i %s" % (table.folder / "manual.sql"))
    assert table.events() == after_erasures(events) != events


def fill(table: Table, players: int, rows: int) -> list[str]:
    """Adds old rows. The statistics predate them, as those of a new hunt in a large table do."""
    table.ask(f"""
        insert into hunt_events (hunt, range, hlc, player)
        select 'other', 0, n, md5(n::text)::uuid from generate_series(1, 1000) n;
        analyze hunt_events;
        insert into hunt_events select '{HUNT}', n % {RANGES}, n, 7, 'found', id, 10,
            jsonb_build_object('player', id, 'name', 'Anna')
        from generate_series(1, {rows}) n, cast(lpad(to_hex(n % {players}), 32, '0') as uuid) id""")
    return [str(uuid.UUID(int=number)) for number in range(players)]


@contextlib.contextmanager
def reading_at_most(table: Table, relay: Relay, reads: int, updates: int) -> Iterator[None]:
    """Runs the relay, and limits the rows that it reads. A session reports its counters when it ends."""
    def counters() -> tuple[int, int]:
        wait_until("other sessions to end", lambda: table.ask(
            "select count(*) from pg_stat_activity where backend_type = 'client backend'") == "1")
        return table.count("seq_tup_read + idx_tup_fetch"), table.count("n_tup_upd")

    before = counters()
    with relay.running():
        yield
    wait_until("the relay's counters", lambda: counters()[1] == before[1] + updates)
    assert counters()[0] - before[0] <= reads, (counters(), before, reads)


def wait_for_erasure(table: Table, feed: Feed) -> None:
    """Waits for the newest event of each range, by lookups that read one row each."""
    keys = ", ".join("(%d, %s)" % (events[-1]["range"], events[-1]["hlc"]) for events in feed.events if events)
    wait_until("the erasures", lambda: table.ask(
        f"select bool_and(exists (select from hunt_events where (hunt, range, hlc) = ('{HUNT}', r, h) offset 0)) "
        f"from (values {keys}) keys (r, h)") == "t", pause_s=0.1)


def test_an_erasure_reads_only_the_players_rows(table: Table, script: Script) -> None:
    relay = table.relay(script.feed.url)
    with relay.running():
        wait_until("the tables", lambda: " relaying" in relay.log.read_text())
    players = fill(table, players=2000, rows=20_000)
    # One pass looks for stored erasures.
    with reading_at_most(table, relay, reads=21_000 + 2000, updates=20 * 10):
        for player in players[:20]:
            script.erase(player)
            wait_for_erasure(table, script.feed)


def test_stored_erasures_share_scans_without_the_index(table: Table, script: Script) -> None:
    table.create_for("guest", "insert")
    players, relay = fill(table, players=4000, rows=20_000), table.relay(script.feed.url, "guest")
    for player in players[:2500]:
        script.erase(player)
    with relay.running():
        wait_for_erasure(table, script.feed)
    table.ask("grant select, update on hunt_events to guest")
    # One pass finds them, three apply them, and the feed may repeat the last ones.
    with reading_at_most(table, relay, reads=6 * 23_500, updates=2500 * 5):
        wait_until("the start", lambda: relay.log.read_text().count(" relaying") == 2)
    assert table.ask("select count(*) from hunt_events where event ? 'name'") == str(1500 * 5)


# --- With real nodes ---

def call(node: Any, method: str, path: str, body: object = None) -> Any:
    """Retries while a range has no leader or has not received the hunt."""
    return insist(node, method, f"/v1/hunts/{HUNT}/{path}", body, status=200,
                  retry=lambda answer: answer.status == 503 or b'"unavailable"' in answer.body).value


def find_two(node: Any, player: str, name: str) -> None:
    call(node, "PUT", "players/%s/name" % player, {"name": name})
    claims = [{"player": player, "seq": seq, "x": x, "y": y, "time_ms": int(time.time() * 1000)}
              for seq, x, y in ((1, 0, 0), (2, -900, 450))]
    results = call(node, "POST", "claims", {"claims": claims})["results"]
    assert [result["outcome"] for result in results] == ["found", "found"], results


def wait_for_count(what: str, look: Any, count: int) -> list[Event]:
    wait_until(what, lambda: len(look()) == count, pause_s=0.1)
    return look()


def erase_and_void(node: Any, player: str) -> None:
    """The correction names the replacement id, so it adds up only if the earlier rows do too."""
    call(node, "DELETE", "players/" + player)

    def erasures() -> list[Event]:
        return [event for event in told_by(node) if event.get("was_hash") == was_hash(player)]

    wait_until("the event", erasures, pause_s=0.1)
    call(node, "PUT", "players/%s/actions/1/void" % erasures()[-1]["player"], {"reason": "a test"})


def assert_table_is_the_hunt(table: Table, node: Any, count: int) -> None:
    table.wait_for(wait_for_count("the node's events", lambda: told_by(node), count))
    wait_until("the table to equal the board", lambda: board_of(node) == table.scores(), pause_s=0.2)


def test_an_erased_player_leaves_the_table(stack: ExitStack, table: Table, nats: Nats, receiver: Receiver) -> None:
    nodes = start_cluster(stack, 3 if "cluster" in ARGUMENTS else 1)
    node, anna, ben = nodes[0], str(uuid.uuid4()), str(uuid.uuid4())
    ways = Ways(table.folder, [nodes[-1].url], table.postgres, nats, receiver)
    with ways.rows.running(), ways.stream.running(), ways.webhooks.running():
        find_two(node, anna, "Annabel")
        find_two(node, ben, "Benedict")
        for look in (table.events, ways.received, ways.in_stream):
            wait_for_count("the finds", look, 4)
        assert table.mentions(anna) and table.mentions("Annabel")
        erase_and_void(node, anna)
        assert_table_is_the_hunt(table, node, 6)
        assert not table.mentions(anna) and not table.mentions("Annabel") and table.mentions("Benedict")

        find_two(node, anna, "Annika")
        assert_table_is_the_hunt(table, node, 8)
        assert table.scores()[anna] == table.scores()[ben]
        call(node, "DELETE", "players/" + anna)
        assert_table_is_the_hunt(table, node, 9)
        assert not table.mentions(anna) and not table.mentions("Annika")

        for look in (ways.received, ways.in_stream):
            assert after_erasures(wait_for_count("all events", look, 9)) == table.events()
    with nats.client() as client:
        assert client.ask("$JS.API.STREAM.DELETE." + STREAM)["success"]
    with ways.stream.running():
        assert by_range(wait_for_count("a new stream", ways.in_stream, 9)) == by_range(table.events())


@unshared_fixture
def table(top: Path, postgres: Postgres) -> Table:
    return Table(top, postgres)


@unshared_fixture
def script(stack: ExitStack) -> Script:
    return Script(stack.enter_context(Feed(seed=1, ranges=RANGES, whole=True)))


if __name__ == "__main__":
    main()
