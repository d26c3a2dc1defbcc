#!/usr/bin/python3
"""How long after a claim's answer its event is elsewhere: as a row of PostgreSQL that others can read,
and at a reader of a JetStream stream.

    relay.py --bin DIR --out DIR [--short]

Three nodes, both servers and two cairn-relays on this machine, and 2000 claims a second, of which one
in ten finds something. PostgreSQL itself says when it committed a row. --short is a smoke test,
whose figures mean nothing. DIR/relay-table.md gets the table."""

import argparse
import contextlib
import json
import os
import signal
import statistics
import subprocess
import sys
import tempfile
import threading
import time
from pathlib import Path
from typing import Any

from bench.node import HUNT, load_command, run_json
from bench.running import BenchCluster, read_record
from harness import Failure, wait_until
from integration.relay.servers import PASSWORD, Nats, Postgres, missing, secret_file

STREAM = "cairn-" + HUNT

FULL = {"players": 20000, "rate": 2000, "seconds": 30}
SHORT = {"players": 500, "rate": 200, "seconds": 2}


class Reader:
    """Of the stream; when each event came, in seconds of the wall clock."""

    def __init__(self, nats: Nats) -> None:
        self.came: dict[str, float] = {}
        self.nats, self.ready = nats, threading.Event()
        threading.Thread(target=self.read, daemon=True).start()
        assert self.ready.wait(60), "the stream has no reader"

    def read(self) -> None:
        with contextlib.suppress(ConnectionError), self.nats.client() as client:
            client.connection.settimeout(None)
            client.send("SUB news 2\r\n")
            made = client.ask("$JS.API.CONSUMER.CREATE." + STREAM, {"stream_name": STREAM, "config": {
                "deliver_subject": "news", "deliver_policy": "all", "ack_policy": "none"}})
            assert "error" not in made, made
            self.ready.set()
            while True:
                words = client.line().split()
                if words[0] == "PING":
                    client.send("PONG\r\n")
                if words[0] == "MSG":
                    event = json.loads(client.stream.read(int(words[-1]) + 2))
                    self.came[event["id"]] = time.time()


def rows(postgres: Postgres) -> dict[str, float]:
    """When each was committed."""
    text = postgres.ask("select coalesce(json_object_agg(event->>'id', extract(epoch from "
                        "pg_xact_commit_timestamp(xmin))), '{}') from hunt_events")
    found: dict[str, float] = json.loads(text)
    return found


def finds(record: str) -> dict[str, float]:
    """When the claim of each event was answered."""
    return {"%s-%s" % (claim["result"]["range"], claim["result"]["hlc"]): claim["returned_us"] / 1e6
            for claim in read_record(record) if claim.get("result", {}).get("outcome") == "found"}


def line(what: str, answered: dict[str, float], came: dict[str, float]) -> str:
    waits = [1000 * (came[name] - at) for name, at in answered.items()]
    cuts = statistics.quantiles(waits, n=100, method="inclusive")
    return "| %s | %.0f | %.0f |" % (what, cuts[49], cuts[98])


def measure(arguments: argparse.Namespace, folder: Path, stack: contextlib.ExitStack) -> None:
    postgres = Postgres(folder / "postgres", "track_commit_timestamp=on")
    stack.callback(postgres.stop, signal.SIGQUIT)
    nats = Nats(folder / "nats")
    stack.callback(nats.stop, signal.SIGTERM)
    cluster: Any = stack.enter_context(BenchCluster(arguments.bin, str(folder), 10000))
    urls = ",".join(node.url for node in cluster.nodes)
    for to, secret in ((postgres.url, PASSWORD), (nats.url, "relay:" + PASSWORD)):
        with open(folder / "relay.log", "ab") as log:
            relay = subprocess.Popen(
                [os.path.join(arguments.bin, "cairn-relay"), "--from", urls, "--hunt", HUNT, "--to", to,
                 "--secret-file", secret_file(folder, "secret-" + to.split(":")[0], secret)], stderr=log)
        stack.callback(relay.wait)
        stack.callback(relay.terminate)

    def stream_is_there() -> bool:
        with nats.client() as client:
            return "error" not in client.ask("$JS.API.STREAM.INFO." + STREAM)

    wait_until("the stream: %s" % (folder / "relay.log"), stream_is_there)
    reader = Reader(nats)
    record = str(folder / "record")
    load = SHORT if arguments.short else FULL
    run_json(load_command(arguments.bin, cluster.nodes, {**load, "record": record}), load["seconds"] + 60)
    answered = finds(record)
    if not answered:
        raise Failure("nobody found anything")
    wait_until("all rows", lambda: answered.keys() <= rows(postgres).keys())
    wait_until("all messages", lambda: answered.keys() <= reader.came.keys())
    table = "\n".join(["| from a claim's answer to | p50, ms | p99, ms |", "| --- | --: | --: |",
                       line("its row in PostgreSQL", answered, rows(postgres)),
                       line("a reader of the JetStream stream", answered, reader.came)])
    (arguments.out / "relay-table.md").write_text(table + "\n", encoding="utf-8")
    print("%d events\n\n%s" % (len(answered), table))


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--bin", required=True)
    parser.add_argument("--out", required=True, type=Path)
    parser.add_argument("--short", action="store_true")
    arguments = parser.parse_args()
    if missing():
        sys.exit("%s is missing: ./dev install brings it" % missing())
    arguments.out.mkdir(parents=True, exist_ok=True)
    with tempfile.TemporaryDirectory(prefix="cairn-relay-") as folder, contextlib.ExitStack() as stack:
        os.chmod(folder, 0o755)  # the database has another user
        measure(arguments, Path(folder), stack)


if __name__ == "__main__":
    main()
