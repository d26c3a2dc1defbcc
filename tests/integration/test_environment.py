#!/usr/bin/python3
"""A real node that is configured by environment variables alone, and cairnctl in the same environment."""

import base64
import os
import socket
import subprocess
import sys
import tempfile

sys.dont_write_bytecode = True

from test_backup import BIN, contract  # noqa: E402

ADMIN, SECOND, BACKEND = "admin-sesame", "second-sesame", "backend-sesame"
KEY = base64.b64encode(os.urandom(32)).decode()


def run(environment, program, *words, code=0):
    done = subprocess.run([os.path.join(BIN, program), *words], env={**os.environ, **environment},
                          stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True, check=False, timeout=60)
    assert done.returncode == code, (words, done.returncode, done.stdout)
    assert_has_no_secret(done.stdout)
    return done.stdout


def assert_has_no_secret(text):
    assert "sesame" not in text and KEY not in text and "PRIVATE KEY" not in text, text


class Node(contract.Node):
    """Starts without arguments."""

    def __init__(self, environment):
        self.environment = environment
        super().__init__()

    def launch(self):
        self.process = subprocess.Popen([os.path.join(BIN, "cairnd")], env={**os.environ, **self.environment},
                                        stdout=subprocess.PIPE, stderr=self.said)

    def __enter__(self):
        words = self.process.stdout.readline().decode().split()
        assert words[:1] == ["ready"], self.log()
        self.http, self.peer = (word.split("=")[1] for word in words[2:4])
        self.port = int(self.http.rsplit(":", 1)[1])
        return self

    def log(self):
        with open(self.folder + "/err", encoding="utf-8") as file:
            return file.read()


def make_environment(folder):
    subprocess.run(["openssl", "req", "-x509", "-newkey", "ec", "-pkeyopt", "ec_paramgen_curve:prime256v1", "-nodes",
                    "-days", "90", "-subj", "/CN=n1", "-addext", "subjectAltName=IP:127.0.0.1",
                    "-keyout", folder + "/key.pem", "-out", folder + "/cert.pem"], check=True, capture_output=True)
    with open(folder + "/cert.pem", encoding="ascii") as cert, open(folder + "/key.pem", encoding="ascii") as key:
        return {"CAIRN_NODE_NAME": "n1", "CAIRN_NODE_DATA": folder + "/data", "CAIRN_NODE_ZONE": "US_Ashburn.1",
                "CAIRN_HTTP_LISTEN": "localhost:0", "CAIRN_PEER_LISTEN": "tcp://localhost:0",
                "CAIRN_CLUSTER_FOUND": "true", "CAIRN_CLUSTER_RANGES": "2", "CAIRN_CLUSTER_EPOCH_MS": "100",
                "CAIRN_DISK_RESERVE_BYTES": "0", "CAIRN_ADMIN_TOKEN": f"{ADMIN},{SECOND}",
                "CAIRN_BACKEND_TOKEN": BACKEND, "CAIRN_CLUSTER_KEY": KEY, "CAIRN_TLS_CERT": cert.read(),
                "CAIRN_TLS_KEY": key.read(), "CAIRN_CA": folder + "/cert.pem", "CAIRN_PORT": "tcp://127.0.0.1:1",
                "CAIRN_LOG_LEVL": "debug"}


def cairnctl_prefers_a_file_to_its_variable_and_that_to_the_nodes(environment, folder):
    def change(more, *options, code=0):
        return run({**environment, **more}, "cairnctl", *options, "settings", "set", "round_trip_ms", "1", code=code)

    path = folder + "/token"
    with open(path, "w", encoding="ascii") as file:
        file.write(ADMIN + "\n")
    os.chmod(path, 0o444)
    change({})
    change({"CAIRN_TOKEN": SECOND, "CAIRN_ADMIN_TOKEN": "wrong"})
    assert "requires the admin token" in change({"CAIRN_TOKEN": BACKEND}, code=1)
    assert "CAIRN_TOKEN: does not begin" in change({"CAIRN_TOKEN": "open sesame"}, code=1)
    assert "CAIRN_SECRETS_WORLD_READABLE=true" in change({"CAIRN_TOKEN_FILE": path}, code=1)
    allowed = {"CAIRN_TOKEN": BACKEND, "CAIRN_SECRETS_WORLD_READABLE": "true"}
    change({**allowed, "CAIRN_TOKEN_FILE": path})
    change(allowed, "--token-file", path)


def has_dual_stack():
    if not socket.has_dualstack_ipv6():
        return False
    with socket.socket(socket.AF_INET6) as probe:
        return not probe.getsockopt(socket.IPPROTO_IPV6, socket.IPV6_V6ONLY)


def an_exposed_port_without_a_back_end_token_is_warned_of(environment, folder):
    warning = "whoever reaches it can claim as any player"
    exposed = {**environment, "CAIRN_HTTP_LISTEN": "0.0.0.0:0", "CAIRN_NODE_DATA": folder + "/exposed"}
    assert warning not in run(exposed, "cairnd", "--check")
    del exposed["CAIRN_BACKEND_TOKEN"]
    assert warning not in run({**exposed, "CAIRN_HTTP_LISTEN": "localhost:0"}, "cairnd", "--check")
    assert warning in run(exposed, "cairnd", "--check")
    with Node(exposed) as node:
        assert node.log().count(warning) == 1, node.log()


def main():
    assert "node.name (CAIRN_NODE_NAME): is required" in run({}, "cairnd", code=78)
    assert "did you mean `CAIRN_NODE_NAME`?" in run({"CAIRN_NODE_NAM": "n1"}, "cairnd", code=78)
    with tempfile.TemporaryDirectory(prefix="cairn-environment-") as folder:
        environment = make_environment(folder)
        assert "the configuration is valid" in run(environment, "cairnd", "--check")
        an_exposed_port_without_a_back_end_token_is_warned_of(environment, folder)
        assert "CAIRN_TLS_KEY is used instead" in run(environment, "cairnd", "--print-config")
        with Node(environment) as node:
            environment["CAIRN_NODE"] = "https://" + node.http
            assert node.peer.startswith("tcp://127.0.0.1:"), node.peer
            assert '"us-ashburn-1"' in run(environment, "cairnctl", "--json", "status")
            cairnctl_prefers_a_file_to_its_variable_and_that_to_the_nodes(environment, folder)
            run(environment, "cairnctl", "backup", folder + "/backup")
            assert node.log().count("an environment variable is ignored") == 1, node.log()
            assert_has_no_secret(node.log())

        environment["CAIRN_NODE_DATA"] = folder + "/restored"
        assert "restored as cluster" in run(environment, "cairnd", "--restore", folder + "/backup")
        if has_dual_stack():
            environment["CAIRN_HTTP_LISTEN"] = "[::]:0"
        with Node(environment) as node:
            environment["CAIRN_NODE"] = f"https://127.0.0.1:{node.port}"
            assert "round_trip_ms     1" in run(environment, "cairnctl", "settings")
        assert "Nothing to recover" in run(environment, "cairnd", "--recover")


if __name__ == "__main__":
    main()
