"""The outside world of test_deploy.py: a bridge, a DNS server, and Pebble as the ACME certificate authority.

They run in a network namespace that has no other interface, so no test can reach a real authority."""

import json
import os
import ssl
import subprocess
import urllib.request
from contextlib import ExitStack
from pathlib import Path

from harness import wait_until
from machine import leave_network

BRIDGE = "internet"
ADDRESS = "10.0.0.254"
DIRECTORY = f"https://{ADDRESS}:14000/dir"
PATIENCE_S = 60


class Internet:
    def __init__(self, programs: Path, folder: Path, stack: ExitStack) -> None:
        """`programs` is a folder with the programs of the Debian package pebble."""
        leave_network()
        subprocess.run(["ip", "-batch", "-"], check=True, text=True, input=(
            f"link add {BRIDGE} address 02:00:00:00:00:01 type bridge\n"
            f"address add {ADDRESS}/24 dev {BRIDGE}\nlink set {BRIDGE} up\n"))
        self.acme_certificate, key = folder / "acme.pem", folder / "acme.key"
        subprocess.run(["openssl", "req", "-x509", "-newkey", "ec", "-pkeyopt", "ec_paramgen_curve:prime256v1",
                        "-nodes", "-subj", "/CN=pebble", "-addext", f"subjectAltName=IP:{ADDRESS}", "-keyout", key,
                        "-out", self.acme_certificate], check=True, capture_output=True)
        (folder / "pebble.json").write_text(json.dumps({"pebble": {
            "listenAddress": f"{ADDRESS}:14000", "managementListenAddress": f"{ADDRESS}:15000", "httpPort": 80,
            "tlsPort": 443, "certificate": str(self.acme_certificate), "privateKey": str(key)}}))
        commands = [
            [f"{programs}/pebble-challtestsrv", f"-dns01={ADDRESS}:53", f"-management={ADDRESS}:8055", "-defaultIPv4=",
             "-defaultIPv6=", "-http01=", "-https01=", "-tlsalpn01="],
            [f"{programs}/pebble", f"-config={folder}/pebble.json", f"-dnsserver={ADDRESS}:53"]]
        # Every order is validated anew, and nothing is delayed or rejected at random.
        settings = {"PEBBLE_AUTHZREUSE": "0", "PEBBLE_VA_NOSLEEP": "1", "PEBBLE_WFE_NONCEREJECT": "0"}
        for command in commands:
            process = stack.enter_context(subprocess.Popen(
                command, env=os.environ | settings, stdout=subprocess.DEVNULL))
            stack.callback(process.kill)
        self.root_certificate = wait_until("Pebble", self._root_certificate, PATIENCE_S)
        self.trust = ssl.create_default_context(cadata=self.root_certificate)
        self.addresses: dict[str, str] = {}

    def _root_certificate(self) -> str:
        try:
            return request(f"https://{ADDRESS}:15000/roots/0",
                           trust=ssl.create_default_context(cafile=self.acme_certificate))
        except OSError:
            return ""

    def point(self, host: str, address: str) -> None:
        request(f"http://{ADDRESS}:8055/clear-a", {"host": host})
        request(f"http://{ADDRESS}:8055/add-a", {"host": host, "addresses": [address]})
        self.addresses[host] = address

    def forward(self, public: str, private: str) -> None:
        """NAT without hairpinning: `public` leads to `private` from outside, but not from the machines."""
        subprocess.run(["ip", "route", "add", public, "dev", BRIDGE], check=True)
        subprocess.run(["nft", "-f", "-"], check=True, text=True, input=f"""
            add table ip router
            add chain ip router out {{ type nat hook output priority -100; }}
            add rule ip router out ip daddr {public} tcp dport {{ 80, 443 }} dnat to {private}
            """)


def request(url: str, body: object = None, trust: ssl.SSLContext | None = None) -> str:
    opener = urllib.request.build_opener(urllib.request.ProxyHandler({}), urllib.request.HTTPSHandler(context=trust))
    with opener.open(url, None if body is None else json.dumps(body).encode(), PATIENCE_S) as response:
        return str(response.read().decode())
