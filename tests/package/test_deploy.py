"""The commands of docs/deploy.md and docs/maintain.md, typed as they stand there, on machines with a real systemd,
certbot and ssh: one server behind NAT, its growth to three, and what cairn-setup refuses.

    test_deploy.py FOLDER PACKAGES    FOLDER: what tests/package/tree made; PACKAGES: what ./dev package made

Only the build is not repeated on the server. The kernel's clock is shared, so timedatectl's answer is simulated."""

import http.client
import json
import re
import shlex
import shutil
import socket
import subprocess
from collections.abc import Iterator
from contextlib import ExitStack, closing, contextmanager
from dataclasses import dataclass, field
from pathlib import Path

import yaml  # type: ignore[import]

from harness import SOURCE, wait_until
from harness.cases import ARGUMENTS, fixture, main, needs, skip
from harness.manual import blocks
from internet import ADDRESS, DIRECTORY, Internet
from machine import CONFIGURATION, Machine, enter_namespaces
from server import PATIENCE_S, Server

FOLDER, PACKAGES = (Path(word).resolve() for word in ARGUMENTS)
HOST = "hunt.example.org"
TILES = "https://tiles.example.org/{z}/{x}/{y}.png?key=1&style=2"
OSM = ("https://tile.openstreetmap.org/{z}/{x}/{y}.png",
       "© OpenStreetMap contributors https://www.openstreetmap.org/copyright")
ROUTER = "192.0.2.1"
RALLY = """{ hunt: rally, plane: geo, join: { code: TENT },
  treasures: [{ id: fountain, at: { lat: 52.5, lon: 13.4 }, radius: 30, points: 10, shown: true }] }"""

BUILD, INSTALL, SET_UP = blocks("deploy.md", "One server")
INSTALL_COPY, ACCEPT_PEERS, JOIN = blocks("deploy.md", "Three machines")


@dataclass
class Site:
    internet: Internet
    folder: Path
    layers: list[Path]
    stack: ExitStack
    cluster: list[Server] = field(default_factory=list)

    def boot(self, name: str, address: str, stack: ExitStack | None = None) -> Server:
        server = Server(name, self.folder, self.layers, address)
        (stack or self.stack).callback(server.halt, kill=True)
        server.share_archives(FOLDER / "archives")
        server.boot()
        return server


def rented_machine(folder: Path) -> Path:
    """Returns a layer like a provider's image. Its cache has what the package recommends, so apt needs no network."""
    machine = Machine("rented", folder, [FOLDER / "bare"])
    no_services = machine.root / "usr/sbin/policy-rc.d"
    no_services.write_text("#!/bin/sh\nexit 101\n")
    no_services.chmod(0o755)
    machine.apt_install(FOLDER / "archives", "systemd-sysv", "dbus", "openssh-server", "ca-certificates", "pebble")
    no_services.unlink()
    (machine.root / "etc/apt/apt.conf.d/test").write_text(
        'APT::Get::Assume-Yes "true";\nBinary::apt::APT::Keep-Downloaded-Packages "true";\n')
    [package] = PACKAGES.glob("cairn_*.deb")
    shutil.copy(package, machine.root / "srv/cairn.deb")
    machine.run("apt-get", "install", "--download-only", "/srv/cairn.deb")
    machine.run("sh", "-ec", """
        mkdir -p ~root/.ssh && cd ~root/.ssh
        ssh-keygen -q -t ed25519 -N '' -f id_ed25519 && cp id_ed25519.pub authorized_keys
        echo "* $(cat /etc/ssh/ssh_host_ed25519_key.pub)" >known_hosts""")
    machine.close()
    return machine.changes


@fixture
def site(folder: str, stack: ExitStack) -> Site:
    """Its machines have been through steps 2 and 3 of "One server"."""
    work = Path(folder)
    subprocess.run(["mount", "-t", "tmpfs", "-o", "size=6g", "machines", work], check=True)
    stack.callback(subprocess.check_call, ["umount", "--lazy", work])
    rented = rented_machine(work)
    internet = Internet(rented / "usr/bin", work, stack)
    # `stack` takes no more callbacks once this function has returned.
    made = Site(internet, work, [rented, FOLDER / "bare"], stack.enter_context(ExitStack()))
    server = made.boot("installed", "10.0.0.1")
    (server.root / "etc/resolv.conf").write_text(f"nameserver {ADDRESS}\n")
    authorities = server.root / "usr/local/share/ca-certificates"
    shutil.copy(made.internet.acme_certificate, authorities / "acme.crt")
    (authorities / "pebble.crt").write_text(made.internet.root_certificate)
    server.type("update-ca-certificates")

    assert BUILD == "./dev package\n", BUILD
    shutil.copytree(PACKAGES, server.root / "root/build/release/package", ignore=shutil.ignore_patterns("_CPack*"))
    output = server.type(INSTALL)
    assert "run: cairn-setup HOST" in output, output
    server.type(f"echo 'server = {DIRECTORY}' >>/etc/letsencrypt/cli.ini; cp build/release/package/cairn_*.deb .")
    set_clock(server, synchronised=True)
    server.halt()
    server.close()
    made.layers.insert(0, server.changes)
    return made


def set_clock(server: Server, synchronised: bool) -> None:
    """Only NTPSynchronized is replaced, and only if the real program knows it."""
    program = server.root / "usr/sbin/timedatectl"
    answer = "yes" if synchronised else "no"
    program.write_text(f"""#!/bin/sh
        case "$*" in *NTPSynchronized*) edit='s/^\\(yes\\|no\\)$/{answer}/' ;; esac
        /usr/bin/timedatectl "$@" | sed "$edit"
        """)
    program.chmod(0o755)


def state(server: Server) -> set[str]:
    """Everything of Cairn's that a run could change, except for the data of a running node."""
    return set(server.type("""
        find /etc/cairn /etc/systemd/system /run/systemd/system /var/backups ! -type d -printf '%p %u:%g %m %l\n'
        find /etc/cairn /etc/systemd/system -type f -exec sha256sum {} +
        systemctl show --property MainPID cairnd
        systemctl --quiet is-active cairnd || find /var/lib/cairn -printf '%p %s\n'""").splitlines())


def refuses(server: Server, command: str, *messages: str, code: int = 1) -> str:
    before = state(server)
    output = server.type(command, code=code)
    assert all(message in output for message in messages), output
    assert state(server) == before, state(server) ^ before
    return output


def wait_healthy(server: Server, members: int) -> None:
    def is_healthy() -> bool:
        status = json.loads(server.type("cairnctl --json status || true").splitlines()[-1])
        # The node reads the state of the real clock.
        warnings = [one for one in status.get("warnings", []) if "clock is not synchronised" not in one]
        return bool(status.get("ready") and status["members_alive"] == members and not warnings and all(
            len(one["voters"]) == members and "leader" in one for one in status["range_list"]))

    try:
        wait_until(f"{server.name} to be healthy", is_healthy, PATIENCE_S, pause_s=0.5)
    except Exception:
        print(server.type("cairnctl status || true"))
        raise


def wait_for_score(server: Server) -> None:
    wait_until("Anna's score", lambda: re.search(r"(?m)^(?=.*\bAnna\b).*\b10\b", server.type(
        "cairnctl board rally || true")), PATIENCE_S, pause_s=0.5)


def wait_for_photo_store(server: Server, store: str) -> None:
    """The node writes its marker from inside the unit's sandbox."""
    wait_until("the marker", lambda: "/nodes/" in server.type(f"find {store} || true"), PATIENCE_S, pause_s=0.5)


def street_map(server: Server) -> tuple[str | None, str | None]:
    keys = yaml.safe_load((server.root / CONFIGURATION).read_text(encoding="utf-8"))["http"]
    return keys.get("map_tiles"), keys.get("map_attribution")


@dataclass
class Response:
    status: int
    text: str
    certificate: bytes | None


def visit(site: Site, host: str, path: str, body: str | None = None) -> Response:
    """A request from outside, without a token, that verifies the name and trusts only the authority."""
    connection = http.client.HTTPConnection(host, 443)
    with site.internet.trust.wrap_socket(socket.create_connection((site.internet.addresses[host], 443), PATIENCE_S),
                                         server_hostname=host) as connection.sock:
        certificate = connection.sock.getpeercert(binary_form=True)
        connection.request("POST" if body else "GET", path, body, {"Content-Type": "application/json"})
        response = connection.getresponse()
        return Response(response.status, response.read().decode(), certificate)


def back_up_at_night(server: Server) -> None:
    assert "cairn-backup.service" in server.type("systemctl list-timers cairn-backup.timer")
    before = set(server.type("ls /var/backups/cairn").split())
    server.type("systemctl start cairn-backup || { journalctl -u cairn-backup; false; }")
    [new] = set(server.type("ls /var/backups/cairn").split()) - before
    server.type(f"cairnctl backup --verify /var/backups/cairn/{new}")


def renew(site: Site, server: Server, host: str) -> None:
    assert "certbot.service" in server.type("systemctl list-timers certbot.timer")
    before, process = visit(site, host, "/healthz").certificate, server.type("systemctl show -p MainPID cairnd")
    server.type("sed -i '1i renew_before_expiry = 10 years' /etc/letsencrypt/renewal/cairn.conf\n"
                "systemctl start certbot || { journalctl -u certbot; false; }")
    wait_until("the new certificate", lambda: visit(site, host, "/healthz").certificate != before, PATIENCE_S)
    assert server.type("systemctl show -p MainPID cairnd") == process, "the node was restarted"


@contextmanager
def hang_up(server: Server, commands: str) -> Iterator[str]:
    """Yields the commands, changed so that cairn-setup gets SIGHUP once the node serves HTTP."""
    override = "/run/systemd/system/cairnd.service.d/hang-up.conf"
    server.type(f"""install -D -m 644 /dev/stdin {override} <<<'[Service]
        ExecStartPost=+sh -c "kill -HUP `cat /run/setup.pid`"'""")
    yield re.sub(r"cairn-setup .*", r"sh -c 'echo $$ >/run/setup.pid; exec \g<0>' || exit 1", commands)
    server.type(f"rm {override}; systemctl daemon-reload")


def join(site: Site, name: str, host: str, address: str, interrupted: bool = False) -> Server:
    server = site.boot(name, address)
    site.internet.point(host, address)
    server.type(INSTALL_COPY)
    commands = JOIN.replace("n2.example.org", host)
    if interrupted:
        with hang_up(server, commands) as first_attempt:
            output = server.type(first_attempt, code=1)
        assert "were kept" in output and "undone" not in output, output
        server.type("systemctl is-active cairnd; test -d /var/lib/cairn/log")
    else:
        fetch_secrets = commands.splitlines()[0]
        server.type(fetch_secrets)
        refuses(server, f"cairn-setup --join 10.0.0.1 --map-tiles none {host}", "the same street map")
    server.type(commands)
    assert street_map(server) == OSM, street_map(server)
    server.type("for unit in cairnd cairn-backup.timer chrony-wait; do systemctl is-enabled $unit; done\n"
                "ls /var/backups/cairn/*.cairn")
    return server


def restore(servers: list[Server]) -> None:
    [back_up] = blocks("maintain.md", "Backups")
    clear, put_back = blocks("maintain.md", "Restore a backup")
    servers[0].type(back_up)
    for server in servers:
        server.type(clear)
    refuses(servers[0], SET_UP, "/var/lib/cairn is empty")
    servers[0].type(put_back)
    for server in servers[1:]:
        server.type("systemctl start cairnd")
    for server in servers:
        wait_for_score(server)
        server.type("rm -rf /var/lib/cairn-old /var/backups/cairn/monday.cairn")


def test_a_refusal_says_what_to_do_and_changes_nothing(site: Site, stack: ExitStack) -> None:
    server = site.boot("refusing", "10.0.0.9", stack)
    for words in ("", "a.example b.example", "localhost", "10.0.0.9", "a.example:443", "a.example/admin", "'a.b|c'",
                  "schüler.example", "-- -a.example", "a" * 64 + ".example", "--join n1 a.example",
                  "--photos photos a.example", "--photos '/a|b' a.example", "--photos https://s3.example a.example",
                  "--photos /srv --region eu a.example", "--map-tiles osm a.example",
                  f"--map-tiles '{TILES}' a.example", "--map-attribution Us a.example"):
        refuses(server, "cairn-setup " + words, "--help", code=2)
    refuses(server, "runuser -u nobody " + SET_UP, "needs root")
    refuses(server, "flock /run/cairn-setup.lock " + SET_UP, "another cairn-setup")
    refuses(server, f"echo '127.0.1.1 {HOST}' >>/etc/hosts; {SET_UP}", "has no address in DNS")

    site.internet.point(HOST, ADDRESS)
    for port in (80, 443):
        server.type(f"systemd-run --unit web{port} --socket-property ListenStream={port} true")
        refuses(server, SET_UP, f"port {port} is in use by systemd (process 1)")
        server.type(f"systemctl stop web{port}.socket")
    set_clock(server, synchronised=False)
    refuses(server, SET_UP, "not synchronised")
    refuses(server, f"cairn-setup --skip-clock-check {HOST}", f"leads to: {ADDRESS}", "This machine has: 10.0.0.9")
    set_clock(server, synchronised=True)

    for store, message in (("/srv", "chown cairn /srv"), ("/var/tmp", "sandbox hides"),
                           ("https://s3.example.org/bucket", "photos.key is missing")):
        refuses(server, f"cairn-setup --photos {store} {HOST}", message)
    refuses(server, f"cairn-setup --map-tiles https://a.example/ --map-attribution Us {HOST}", "must contain {z}")
    refuses(server, f"cairn-setup --join {ADDRESS} {HOST}", "admin.token is missing")
    server.type(blocks("deploy.md", "By hand")[0])
    refuses(server, f"cairn-setup --join {ADDRESS} {HOST}", f"no node answers at {ADDRESS}:7901")


def test_a_node_that_was_configured_by_hand_is_kept_until_it_is_moved_aside(site: Site, stack: ExitStack) -> None:
    server = site.boot("by-hand", "10.0.0.1", stack)
    site.internet.point("old.example.org", server.address)
    server.type(blocks("deploy.md", "By hand")[0])
    [configuration] = blocks("deploy.md", "By hand", "yaml")
    (server.root / CONFIGURATION).write_text(configuration)
    server.type("systemctl enable --now cairnd")
    refuses(server, SET_UP, "cairnd.yaml has been edited")
    server.type("cp /usr/share/cairn/cairnd.yaml /etc/cairn/")
    advice = refuses(server, "cairn-setup --map-tiles none old.example.org", "contains a node's data")
    server.type("\n".join(re.findall(r"(?m)^    (.*)", advice)))
    assert visit(site, "old.example.org", "/readyz").status == 200
    server.type("test -d /var/lib/cairn.old/log && test -s /etc/cairn.old/cluster.key")
    assert street_map(server) == (None, None), street_map(server)

    site.internet.point("new.example.org", server.address)
    server.type("install -d -o cairn -m 700 /srv/photos")
    credit = "Tom's \\ maps | A & B"
    options = shlex.join(["--photos", "/srv/photos", "--map-tiles", TILES, "--map-attribution", credit])
    advice = refuses(server, f"cairn-setup {options} new.example.org", "already set up as old.example.org")
    server.type("\n".join(re.findall(r"(?m)^    (.*)", advice)))
    assert visit(site, "new.example.org", "/readyz").status == 200
    wait_for_photo_store(server, "/srv/photos")
    assert street_map(server) == (TILES, credit), street_map(server)


def test_the_keys_for_a_proxy_reject_claims_without_a_token(site: Site, stack: ExitStack) -> None:
    server = site.boot("proxied", "10.0.0.9", stack)
    server.type(blocks("deploy.md", "By hand")[0])
    keys = yaml.safe_load(blocks("proxy.md", "Behind a proxy", "yaml")[0])["http"]
    (server.root / CONFIGURATION).write_text(yaml.safe_dump({
        "node": {"name": "n1", "data": "/var/lib/cairn"}, "http": keys | {"listen": "10.0.0.9:7801"}}))
    server.type("systemctl start cairnd")
    connection = stack.enter_context(closing(http.client.HTTPConnection(server.address, 7801, PATIENCE_S)))
    connection.request("POST", "/hunt", "{}", {"Content-Type": "application/json"})
    status = connection.getresponse().status
    assert status == 401, status


def test_one_server_behind_nat(site: Site) -> None:
    server = site.boot("first", "10.0.0.1")
    site.cluster.append(server)
    site.internet.forward(ROUTER, server.address)
    site.internet.point(HOST, ROUTER)

    # A failure after all the changes: they are undone, and the next run reuses the certificate.
    server.type("systemctl mask cairnd")
    refuses(server, SET_UP, "did not become ready", "undone")
    server.type("systemctl unmask cairnd")
    # So are they if the terminal hangs up once the node has written data.
    with hang_up(server, SET_UP) as command:
        refuses(server, command, "undone")

    output = server.type(SET_UP)
    assert f"Sign in at https://{HOST}/admin" in output, output
    assert street_map(server) == OSM and "roughly where they are" in output, (street_map(server), output)
    assert server.type("ls /etc/letsencrypt/archive/cairn/cert*").count("\n") == 1
    wait_healthy(server, 1)
    wait_for_photo_store(server, "/var/lib/cairn/photos")
    assert "backup   as of" in server.type("cairnctl status")
    server.type("for unit in cairnd cairn-backup.timer certbot.timer chrony-wait; do systemctl is-enabled $unit; done")
    exposed = server.type("find /etc/cairn /var/backups/cairn -type f -perm /007")
    assert not exposed, exposed
    assert visit(site, HOST, "/hunt", "{}").status == 401
    armed = server.type("systemctl show -p Environment cairnd; cairnd --config /etc/cairn/cairnd.yaml --print-config")
    assert "FOUND" not in armed and "found: false" in armed, armed


@needs(test_one_server_behind_nat)
def test_a_second_run_changes_nothing(site: Site) -> None:
    [server] = site.cluster
    server.type("sed -i 's/#level: info/level: warning/' /etc/cairn/cairnd.yaml")
    for command in (SET_UP, "CAIRN_NODE=http://127.0.0.1:1 cairn-setup HTTPS://Hunt.Example.org./"):
        refuses(server, command, "already set up.", f"https://{HOST}/admin", code=0)
    refuses(server, f"cairn-setup --join 10.0.0.2 {HOST}", "a cluster of its own")
    refuses(server, f"cairn-setup --photos /srv {HOST}", "another photo store")
    refuses(server, f"cairn-setup --map-tiles none {HOST}", "another street map")


@needs(test_one_server_behind_nat)
def test_a_hunt_is_played_in_a_browser(site: Site) -> None:
    if not (SOURCE / "build/browser/node_modules/playwright-core").exists():
        skip("playwright-core is missing; ./dev install provides it")
    [server] = site.cluster
    server.type(f"cairnctl hunts put - <<<'{RALLY}'")
    wait_until("the hunt", lambda: visit(site, HOST, "/v1/hunts/rally/leaderboard").status == 200, PATIENCE_S, 0.5)
    token = server.type("head -n 1 /etc/cairn/admin.token").strip()
    subprocess.run(["node", Path(__file__).with_name("hunt.mjs"), f"https://{HOST}/admin", ROUTER, token,
                    server.root / "etc/cairn/certbot/fullchain.pem"], check=True, timeout=PATIENCE_S)
    wait_for_score(server)


@needs(test_a_hunt_is_played_in_a_browser)
def test_backups_work_after_a_reboot_and_a_renewal(site: Site) -> None:
    [server] = site.cluster
    server.type("systemctl disable chrony-wait")  # there is no time server
    server.halt()
    server.boot()
    wait_healthy(server, 1)
    renew(site, server, HOST)
    server.type("""cd /var/backups/cairn; first=$(echo *); chmod 500 .
        ! systemctl start cairn-backup && systemctl is-failed cairn-backup || exit
        chmod 700 .; for day in 1 2 3 4 5 6 7 8; do cp -p $first cairn-2020010${day}T000000Z.cairn; done""")
    back_up_at_night(server)
    kept = server.type("ls /var/backups/cairn").split()
    assert len(kept) == 7, kept


@needs(test_a_hunt_is_played_in_a_browser)
def test_one_server_is_restored(site: Site) -> None:
    restore(site.cluster)


@needs(test_a_hunt_is_played_in_a_browser)
def test_it_grows_to_three_machines_with_metrics_and_backups(site: Site) -> None:
    site.cluster[0].type(ACCEPT_PEERS)
    site.cluster.append(join(site, "n2", "n2.example.org", "10.0.0.2"))
    site.cluster.append(join(site, "n3", "n3.example.org", "10.0.0.3", interrupted=True))
    for server in site.cluster:
        wait_healthy(server, 3)
        wait_for_score(server)
    renew(site, site.cluster[1], "n2.example.org")
    back_up_at_night(site.cluster[1])
    [job] = yaml.safe_load(blocks("deploy.md", "Three machines", "yaml")[0])["scrape_configs"]
    [targets] = [entry["targets"] for entry in job["static_configs"]]
    assert job["scheme"] == "https" and len(set(targets)) == 3, job
    for target in targets:
        metrics = visit(site, target, "/metrics").text
        assert re.search(r"(?m)^cairn_last_backup_seconds [1-9]", metrics), metrics


@needs(test_it_grows_to_three_machines_with_metrics_and_backups)
def test_three_machines_survive_a_loss_an_upgrade_and_a_restore(site: Site) -> None:
    site.cluster.pop().halt(kill=True)
    site.cluster.append(join(site, "replacement", "n3.example.org", "10.0.0.3"))
    wait_healthy(site.cluster[2], 3)

    [upgrade] = blocks("maintain.md", "Upgrades")
    second = site.cluster[1]
    second.type("""dpkg-deb -R cairn_*.deb next; rm cairn_*.deb
        sed -i 's/^Version: .*/Version: 9/' next/DEBIAN/control; dpkg-deb -Znone -b next cairn_9.deb""")
    second.type(upgrade.replace("cairnctl status", "cairnctl status || true"))
    wait_healthy(second, 3)
    second.type("dpkg -s cairn | grep -x 'Version: 9'; systemctl is-active cairn-backup.timer")

    restore(site.cluster)
    wait_healthy(second, 3)


@needs(test_one_server_behind_nat)
def test_a_purge_keeps_only_data_secrets_and_backups(site: Site) -> None:
    server = site.cluster[0]
    output = server.type("dpkg --purge cairn")
    assert "certbot delete --cert-name cairn" in output, output
    server.type("certbot delete --non-interactive --cert-name cairn")
    active = server.type("systemctl list-units --no-legend --state active 'cairn*'")
    assert not active, active
    left = server.type("ls /etc/cairn; find /etc/systemd -name 'cairn*'").split()
    assert left == ["admin.token", "backend.token", "cluster.key"], left
    server.type("test -d /var/lib/cairn/log; ls /var/backups/cairn/*.cairn")


if __name__ == "__main__":
    enter_namespaces(FOLDER)
    main()
