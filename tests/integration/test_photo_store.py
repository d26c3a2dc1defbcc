"""The photo store on real nodes, and its contract on a real S3 service.

    test_photo_store.py CONTRACT_PROGRAM [--long]"""

import os
import shutil
import socket
import subprocess
import time
from contextlib import ExitStack
from pathlib import Path

from harness import Cluster, Node, cairnctl, cases, reserve_port, wait_until
from harness.certificate import self_signed
from harness.s3 import start_s3
from host.seaweedfs import SeaweedFS


@cases.fixture
def https(stack: ExitStack, folder: str) -> tuple[int, str, str]:
    """The service's second port, its certificate and the key."""
    return reserve_port(stack), *self_signed(folder)


@cases.fixture
def s3(stack: ExitStack, https: tuple[int, str, str]) -> SeaweedFS:
    port, certificate, key = https
    return start_s3(stack, "-s3.domainName=localhost", f"-s3.port.https={port}", "-s3.cert.file=" + certificate,
                    "-s3.key.file=" + key)


def markers(store: str) -> set[str]:
    return {name for parent, _, names in os.walk(store) if parent.endswith("/nodes") for name in names}


def await_markers(store: str, node: Node, count: int) -> set[str]:
    """Waits until each member has exactly one, and nobody else."""
    def are_current() -> bool:
        members = sorted(member["id"] for member in node.get("/v1/cluster")[1]["members"])
        return len(members) == count and sorted(name[:16] for name in markers(store)) == members

    node.wait(f"the markers of {count} members", are_current)
    return markers(store)


def test_markers_follow_restarts_and_replacements(stack: ExitStack, folder: str) -> None:
    cluster = stack.enter_context(Cluster(3, replace_after_ms=1000, config={"photos.store": folder}))
    n1, n2, n3 = cluster.wait_replicated()
    before = await_markers(folder, n1, 3)
    n2.restart()
    wait_until("a new marker", lambda: markers(folder) - before)
    restarted = await_markers(folder, n1, 3)
    assert len(restarted - before) == 1, (before, restarted)
    n3.stop()
    shutil.rmtree(n3.data)
    n3.restart()
    assert len(await_markers(folder, n1, 3) - restarted) == 1, (restarted, markers(folder))
    assert not any(Path(node.data, "photos").exists() for node in cluster.nodes)


def test_a_store_that_hangs_delays_nothing_and_logs_nothing(stack: ExitStack) -> None:
    server = stack.enter_context(socket.create_server(("127.0.0.1", 0)))
    server.settimeout(30)
    node = Node(config={"photos.store": f"http://127.0.0.1:{server.getsockname()[1]}/bucket", "log.level": "debug"})
    node.environment["CAIRN_PHOTOS_KEY"] = "id:sesame"
    stack.enter_context(node)
    stack.enter_context(server.accept()[0])
    assert node.get("/readyz")[0] == 200
    assert "photo" not in cairnctl(node, "status", code=None).stdout
    began = time.monotonic()
    assert node.stop() == 0
    assert time.monotonic() - began < 8, node.recent_log()
    assert "photo" not in node.recent_log() and "sesame" not in node.recent_log(), node.recent_log()


def check_contract(s3: SeaweedFS, url: str, first_cluster: int, **variables: str) -> None:
    environment = {name: value for name, value in os.environ.items() if name != "CAIRN_ONLY"} | variables
    subprocess.run([cases.ARGUMENTS[0], url, s3.key, str(first_cluster)], check=True, env=environment)


def test_s3_keeps_the_contract_over_https(s3: SeaweedFS, https: tuple[int, str, str]) -> None:
    check_contract(s3, f"https://127.0.0.1:{https[0]}/photos", 0, SSL_CERT_FILE=https[1])


def test_s3_keeps_the_contract_with_the_bucket_in_the_host(s3: SeaweedFS) -> None:
    """libcurl resolves every name below localhost to loopback. Without --long, only the cases run that together make
    each kind of request."""
    for number, only in enumerate([""] if "--long" in cases.ARGUMENTS else ["reads_back", "is_ordered"], 1):
        check_contract(s3, f"http://photos.localhost:{s3.port}", 1000 * number, CAIRN_ONLY=only)


def await_warning(node: Node, text: str) -> None:
    node.wait(text, lambda: text in cairnctl(node, "status", code=None).stdout, 0.2)


def test_an_untrusted_certificate_is_rejected(stack: ExitStack, s3: SeaweedFS, https: tuple[int, str, str]) -> None:
    await_warning(stack.enter_context(Node(config={
        "photos.store": f"https://127.0.0.1:{https[0]}/photos", "photos.key_file": str(s3.key_file)})), "SSL peer cert")


def test_a_node_writes_its_marker_to_s3(stack: ExitStack, s3: SeaweedFS) -> None:
    node = stack.enter_context(Node(config={"photos.store": s3.url + "/live/", "photos.key_file": str(s3.key_file)}))
    [key] = node.wait("its marker", lambda: s3.keys("live/"))
    assert key.split("/")[2:3] == ["nodes"] and node.get("/v1/cluster")[1]["members"][0]["id"] in key, key


def test_a_versioned_bucket_raises_a_warning(stack: ExitStack, s3: SeaweedFS) -> None:
    subprocess.run(["curl", "--silent", "--fail", "--noproxy", "*", "--aws-sigv4", "aws:amz:us-east-1:s3", "--user",
                    s3.key, "-H", "x-amz-content-sha256: UNSIGNED-PAYLOAD", "-X", "PUT", s3.url + "?versioning=", "-d",
                    "<VersioningConfiguration><Status>Enabled</Status></VersioningConfiguration>"], check=True)
    node = stack.enter_context(Node(config={"photos.store": s3.url + "/kept", "photos.key_file": str(s3.key_file)}))
    node.wait("its marker", lambda: s3.keys("kept/"))
    node.restart()  # which deletes that marker
    await_warning(node, "the bucket keeps deleted photos as old versions")


if __name__ == "__main__":
    cases.main()
