"""nginx and Caddy on loopback, with the files of configs/proxy/. Only addresses and paths are replaced. Each file is
included from a main configuration, as on a server, which keeps the proxy's data in its folder."""

import http.client
import os
import shutil
import ssl
from pathlib import Path

from bench.node import BenchNode
from harness import SOURCE, reserve_port
from integration.relay.servers import Server

PATIENCE_S = 120

NGINX_MAIN = """\
daemon off;
{user}
worker_processes 2;
worker_rlimit_nofile 8192;
pid {folder}/pid;
error_log stderr;
events {{ worker_connections 4096; }}
http {{
    access_log off;
    {temporary}
    include {folder}/cairn.conf;
}}
"""

# No ACME, OCSP or admin endpoint, so it contacts only the nodes.
CADDY_MAIN = """\
{{
\tadmin off
\tauto_https off
\tocsp_stapling off
\tdefault_bind 127.0.0.1
}}
import {folder}/cairn.caddy
"""


def find_program(name: str) -> str | None:
    return shutil.which(name, path=f"{os.environ['PATH']}:/usr/sbin:{SOURCE / 'build/tools'}")


class Proxy(Server):
    """A context manager. Like a Node, it has the `url` and `certificate` that the tools need."""

    def __init__(self, folder: Path, nodes: list[BenchNode], certificate: str, prefix: str) -> None:
        super().__init__(folder / (type(self).__name__ + prefix.replace("/", "-")))
        self.name = f"{type(self).__name__} at {prefix}/"
        self.nodes, self.certificate, self.prefix = nodes, certificate, prefix
        self.port, self.spare_port = reserve_port(self.resources), reserve_port(self.resources)
        self.url = f"https://127.0.0.1:{self.port}{prefix}"
        self.trust = ssl.create_default_context(cafile=certificate)
        self.configure()

    def configure(self) -> None:
        raise NotImplementedError

    def install(self, shipped: str, name: str, replacements: dict[str, str]) -> None:
        text = (SOURCE / "configs/proxy" / shipped).read_text()
        common = {f"10.0.0.{number}:7801": node.http for number, node in enumerate(self.nodes, 1)}
        common["/etc/ssl/cairn/fullchain.pem"] = self.certificate + ".cert"
        common["/etc/ssl/cairn/privkey.pem"] = self.certificate
        for old, new in {**common, **replacements}.items():
            assert old in text, f"{shipped} has no '{old}'"
            text = text.replace(old, new)
        (self.folder / name).write_text(text)

    def connect(self, source: str = "127.0.0.2") -> http.client.HTTPSConnection:
        """`source` is the visitor's address. The proxy's own is 127.0.0.1."""
        return http.client.HTTPSConnection("127.0.0.1", self.port, timeout=PATIENCE_S, context=self.trust,
                                           source_address=(source, 0))

    def is_ready(self) -> bool:
        connection = self.connect()
        try:
            connection.request("GET", self.prefix + "/readyz")
            return connection.getresponse().status == 200
        except OSError:
            return False
        finally:
            connection.close()


class Nginx(Proxy):
    def configure(self) -> None:
        self.install("nginx.conf", "cairn.conf", {
            "listen 443 ": f"listen 127.0.0.1:{self.port} ",
            "listen [::]:443 ": f"listen 127.0.0.1:{self.spare_port} ",
            "location / {": f"location {self.prefix}/ {{",
        })
        temporary = " ".join(f"{kind}_temp_path {self.folder}/{kind};"
                             for kind in ("client_body", "proxy", "fastcgi", "scgi", "uwsgi"))
        main = self.folder / "nginx.conf"
        main.write_text(NGINX_MAIN.format(folder=self.folder, temporary=temporary,
                                          user="user root;" if os.geteuid() == 0 else ""))
        self.words = [str(find_program("nginx")), "-e", "stderr", "-p", str(self.folder), "-c", str(main)]

    def kill(self) -> int:
        return self.stop()  # SIGKILL would leave its workers running


class Caddy(Proxy):
    def configure(self) -> None:
        root, below = (self.spare_port, self.port) if self.prefix else (self.port, self.spare_port)
        self.install("Caddyfile", "cairn.caddy", {
            "cairn.example.org": f"https://127.0.0.1:{root}",
            "www.example.org": f"https://127.0.0.1:{below}",
        })
        main = self.folder / "Caddyfile"
        main.write_text(CADDY_MAIN.format(folder=self.folder))
        homes = [f"{name}={self.folder}" for name in ("HOME", "XDG_CONFIG_HOME", "XDG_DATA_HOME")]
        self.words = ["env", "-i", *homes, str(find_program("caddy")), "run", "--config", str(main)]
