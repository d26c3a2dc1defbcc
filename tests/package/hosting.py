"""Rented machines with a real systemd, certbot and ssh, on which the package has been installed as docs/deploy.md says.

The arguments are FOLDER, which tests/package/tree made, and PACKAGES, which ./dev package made. The kernel's clock is
shared, so timedatectl's answer is simulated."""

import http.client
import json
import shutil
import socket
import subprocess
from collections.abc import Mapping
from contextlib import ExitStack
from dataclasses import dataclass, field
from pathlib import Path

from harness import Endpoint, wait_until
from harness.cases import ARGUMENTS, fixture
from harness.manual import blocks
from internet import ADDRESS, DIRECTORY, Internet
from machine import Machine
from server import PATIENCE_S, Server

FOLDER, PACKAGES = (Path(word).resolve() for word in ARGUMENTS[:2])
HOST = "hunt.example.org"

_, INSTALL, _ = blocks("deploy.md", "One server")


@dataclass
class Site:
    internet: Internet
    folder: Path
    layers: list[Path]
    stack: ExitStack
    cluster: list[Server] = field(default_factory=list)

    def boot(self, name: str, address: str, stack: ExitStack | None = None,
             mounts: Mapping[Path, str] = {}) -> Server:
        server = Server(name, self.folder, self.layers, address)
        (stack or self.stack).callback(server.halt, kill=True)
        server.share_archives(FOLDER / "archives")
        for shared, path in mounts.items():
            (server.root / path).mkdir()
            subprocess.run(["mount", "--bind", shared, server.root / path], check=True)
        server.boot()
        return server


def rented_machine(folder: Path) -> Path:
    """Returns a layer like a provider's image. Its cache has what the package recommends, so apt needs no network."""
    machine = Machine("rented", folder, [FOLDER / "bare"])
    no_services = machine.root / "usr/sbin/policy-rc.d"
    no_services.write_text("#!/bin/sh\nexit 101\n")
    no_services.chmod(0o755)
    machine.apt_install(FOLDER / "archives", "systemd-sysv", "dbus", "openssh-server", "ca-certificates", "pebble",
                        "curl")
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
        systemctl --quiet is-active cairnd || find /var/lib -path '/var/lib/cairn*' -printf '%p %s\n'""").splitlines())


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
    before = set(server.type("ls /var/backups/cairn/*.cairn").split())
    server.type("systemctl start cairn-backup || { journalctl -u cairn-backup; false; }")
    [new] = set(server.type("ls /var/backups/cairn/*.cairn").split()) - before
    server.type(f"cairnctl backup --verify {new}")


class Public(Endpoint):
    """A host name, as a phone reaches it."""

    def __init__(self, site: Site, host: str) -> None:
        super().__init__(443)
        self.site, self.host = site, host

    def connect(self) -> socket.socket:
        plain = socket.create_connection((self.site.internet.addresses[self.host], self.port), PATIENCE_S)
        return self.site.internet.trust.wrap_socket(plain, server_hostname=self.host)
