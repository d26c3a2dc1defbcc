"""The photo store on real nodes, and its contract on a real S3 service.

    test_photo_store.py CONTRACT_PROGRAM"""

import os
import shutil
import socket
import subprocess
import time
from contextlib import ExitStack
from pathlib import Path

from harness import Cluster, Node, cairnctl, cases, wait_until
from harness.s3 import start_s3
from host.seaweedfs import SeaweedFS


@cases.fixture
def s3(stack: ExitStack) -> SeaweedFS:
    return start_s3(stack)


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


def test_s3_keeps_the_contract(s3: SeaweedFS) -> None:
    environment = {name: value for name, value in os.environ.items() if name != "CAIRN_ONLY"}
    subprocess.run([cases.ARGUMENTS[0], s3.url, s3.key], check=True, env=environment)


def test_a_node_writes_its_marker_to_s3(stack: ExitStack, s3: SeaweedFS) -> None:
    node = stack.enter_context(Node(config={"photos.store": s3.url + "/live/", "photos.key_file": str(s3.key_file)}))
    [key] = node.wait("its marker", lambda: s3.keys("live/"))
    assert key.split("/")[2:3] == ["nodes"] and node.get("/v1/cluster")[1]["members"][0]["id"] in key, key


if __name__ == "__main__":
    cases.main()
