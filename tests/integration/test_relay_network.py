"""cairn-relay with peers that fall silent without closing their connections. The test drops packets in a network
namespace of its own, which needs root."""

import contextlib
import json
import os
import socket
import subprocess
import sys
import threading
from pathlib import Path
from typing import Iterator

from harness import Process, wait_until
from harness.cases import SKIPPED, main
from integration.relay.cases import Case
from integration.relay.servers import PASSWORD, SECRET, Nats, Postgres, Receiver
from integration.relay.ways import STREAM, start_cluster

RULES = """table inet test {
    set silent { type inet_service . inet_service; }
    chain input { type filter hook input priority 0; tcp sport . tcp dport @silent drop; }
}"""
RESERVED = Path("/proc/sys/net/ipv4/ip_local_reserved_ports")  # of the namespace
RESERVING = threading.Lock()
PLAYER = "d8d61fe0-83d7-4e14-b4d0-000000000001"


def connections(relay: Process, port: int) -> dict[int, str]:
    """Returns the relay's connections to `port`: the line of `ss` for each local port."""
    lines = subprocess.check_output(["ss", "-Htnpo", "state", "established", "dport = :%d" % port], text=True)
    return {int(line.split()[2].rsplit(":", 1)[1]): line for line in lines.splitlines()
            if "pid=%d," % relay.process.pid in line}


@contextlib.contextmanager
def silent(relay: Process, port: int) -> Iterator[set[int]]:
    """Drops the packets of the relay's present connections to `port`, and yields their local ports. These are reserved,
    or a later connection could get one and be silent too."""
    local = set(connections(relay, port))
    with RESERVING:
        RESERVED.write_text(",".join([*RESERVED.read_text().split(), *map(str, local)]))
    elements = "element inet test silent { %s }" % ", ".join(f"{one} . {port}, {port} . {one}" for one in local)
    subprocess.run(["nft", "add " + elements], check=True)
    yield local
    subprocess.run(["nft", "delete " + elements], check=True)


def start_postgres(case: Case, address: str) -> tuple[Postgres, str]:
    postgres = case.server(Postgres(case.folder / "postgres", "fsync=off", "listen_addresses=" + address))
    return postgres, "postgresql://cairn@%s/postgres" % address


def test_a_database_falls_silent_during_a_statement(case: Case) -> None:
    postgres, url = start_postgres(case, "127.0.0.2")
    relay = case.relay(url, PASSWORD)
    relay.wait_logged(" relaying")
    with subprocess.Popen(["psql", "-XAtq", postgres.url], stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True,
                          env=dict(os.environ, PGPASSWORD=PASSWORD)) as holder:
        print("begin; lock hunt_cursors; select 1;", file=holder.stdin, flush=True)
        holder.stdout.readline()
        case.feed.happen(5)
        wait_until("the statement", lambda: postgres.ask("select 1 from pg_locks where not granted"))
        # Unacknowledged data would time out without any probe.
        wait_until("its acknowledgement", lambda: all(
            line.split()[1] == "0" for line in connections(relay, 5432).values()))
        with silent(relay, 5432):
            relay.wait_logged("waiting for the database")
    case.wait_for_events(postgres.events)


def test_the_users_keepalive_settings_win(case: Case) -> None:
    _, url = start_postgres(case, "127.0.0.3")
    services = case.folder / "services"
    services.write_text("[patient]\nkeepalives_idle=3000\n")
    for query, service in (("?keepalives_idle=3000", None), ("?service=patient", None), ("", "patient")):
        relay = case.relay(url + query, PASSWORD, PGSERVICEFILE=str(services), PGSERVICE=service)
        relay.wait_logged(" relaying")
        wait_until("the timer", lambda: any("keepalive,4" in line and "min" in line
                                            for line in connections(relay, 5432).values()))


def test_a_node_falls_silent(case: Case) -> None:
    (node,) = start_cluster(case, 1)
    nats = case.server(Nats(case.folder / "nats"))
    relay = case.relay(nats.url, "relay:" + PASSWORD, CAIRN_NODE=node.url)
    wait_until("the connection", lambda: connections(relay, node.port))
    with silent(relay, node.port):
        relay.wait_logged("timed out waiting for data")
        relay.wait_logged("event feed resumed")


def test_nats_falls_silent_while_the_hunt_is_idle(case: Case) -> None:
    (node,) = start_cluster(case, 1)
    nats = case.server(Nats(case.folder / "nats"))
    relay = case.relay(nats.url, "relay:" + PASSWORD, CAIRN_NODE=node.url)
    relay.wait_logged(" relaying")
    with silent(relay, nats.port):
        relay.wait_logged("stopped answering pings")
        relay.wait_logged("the sink is available again")


def test_nats_falls_silent_before_a_message(case: Case) -> None:
    nats = case.server(Nats(case.folder / "nats"))
    relay = case.relay(nats.url, "relay:" + PASSWORD)
    relay.wait_logged(" relaying")
    with silent(relay, nats.port):
        case.feed.happen(5)
        case.wait_for_events(lambda: nats.events(STREAM))
    assert "no acknowledgement" in relay.whole_log()


def test_nats_falls_silent_during_the_tls_handshake(case: Case) -> None:
    """A real server cannot be stopped at that moment, so the test sends the greeting."""
    listener = case.enter_context(socket.create_server(("127.0.0.1", 0)))
    relay = case.relay("tls://127.0.0.1:%d" % listener.getsockname()[1], None)
    connection = case.enter_context(listener.accept()[0])
    connection.sendall(b"INFO %s\r\n" % json.dumps({"tls_required": True, "max_payload": 1 << 20}).encode())
    assert connection.recv(1) == b"\x16", "no TLS handshake"
    relay.wait_logged("waiting for the stream")


def test_a_webhook_retry_avoids_the_other_dead_connections(case: Case) -> None:
    receiver = case.enter_context(Receiver(seed=1))
    receiver.flaky = False
    for number in range(len(case.feed.events)):
        case.feed.add(number, type="found", player=PLAYER)
    relay = case.relay(receiver.url, SECRET, "--state", str(case.folder / "state"))
    case.wait_for_events(receiver.events)
    wait_until("the responses", (case.folder / "state").exists)
    with silent(relay, receiver.server.server_port) as dead:
        assert len(dead) > 1
        case.feed.happen(1)
        case.wait_for_events(receiver.events)
        assert dead & set(connections(relay, receiver.server.server_port)), "it timed out on each of them"
    assert "timed out" in relay.whole_log()


if __name__ == "__main__":
    if "CAIRN_APART" not in os.environ:
        if os.getuid() != 0:
            print("skipped: a network namespace needs root")
            sys.exit(SKIPPED)
        os.execvpe("unshare", ["unshare", "--net", sys.executable, *sys.argv], dict(os.environ, CAIRN_APART="1"))
    subprocess.run(["ip", "link", "set", "lo", "up"], check=True)
    subprocess.run(["nft", RULES], check=True)
    main(parallel=True)
