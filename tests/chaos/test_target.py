"""`cairn-chaos run --target` on a real cluster with both tokens and HTTPS, which the test breaks."""

import codecs
import json
import os
import shlex
import subprocess
from pathlib import Path
from signal import SIGINT

from chaos.rehearsal import assert_finds_planted_loss
from chaos.target_cluster import ADMIN, BACKEND, PREFIX, RIG, Balancer, UserCluster
from harness import Failure, Node, reserve_port, run, wait_until
from harness.cases import fixture, main
from play.hunt import make_plain
from play.hunt_file import HuntFile
from target.capacity import check_capacity
from target.connect import check_tokens, connect
from target.hunt import TemporaryHunt
from target.inputs import Credentials, parse_locations

NEIGHBOUR = "a-secret-neighbour"
PLAYERS_MAX = 5000


@fixture
def cluster(stack, folder):
    made = stack.enter_context(UserCluster(folder, secure=True, players_max=PLAYERS_MAX))
    assert made.ask("PUT", f"/v1/hunts/{NEIGHBOUR}", {**make_plain(NEIGHBOUR, 3), "listed": False}).status == 200
    claim = {"player": "11111111-1111-4111-8111-111111111111", "seq": 1, "x": 0, "y": 0, "time_ms": 1}
    wait_until("a find", lambda: "found" in str(made.ask("POST", "/hunt", {"hunt": NEIGHBOUR, "claims": [claim]})))
    return made


def saved(folder, name, data):
    Path(folder, name).write_bytes(data)
    return f"{folder}/{name}"


def service_of(addresses, ca=None, admin=None, backend=None):
    credentials = Credentials(*(name and Path(name) for name in (admin, backend, ca)), lambda warning: None)
    return connect(parse_locations(addresses), credentials, print)


def refusal(action):
    try:
        action()
    except Failure as failure:
        return str(failure)
    return "no failure"


def refused_run(folder, *words):
    done = subprocess.run([*RIG, "--out", f"{folder}/out", *words], capture_output=True, text=True)
    assert done.returncode == 3 and not Path(folder, "out").exists(), done
    return done.stderr


def observed(rig):
    return {(one["kind"], *one["nodes"]) for one in rig.read("run.json")["observed"]}


def own_hunt(folder, **more):
    """The options for a small hunt of the user's, which gets a verdict after a moment of play."""
    hunt = {**make_plain("park", 30), **more}
    hunt["treasures"][0]["supply"] = 2
    return ["--hunt-file", saved(folder, "park.json", json.dumps(hunt).encode()), "--players", "20", "--rate", "60"]


def wait_only_neighbour(cluster):
    wait_until("the rig's hunt to be gone", lambda: cluster.hunts() == [NEIGHBOUR])


def test_a_wrong_token_certificate_or_address_is_named_and_nothing_is_created(cluster, stack, folder):
    url, (ca, admin, backend) = cluster.urls[0], cluster.credentials[1::2]
    wrong = saved(folder, "wrong", b"a-wrong-token\n")
    stranger = stack.enter_context(Node())
    cases = {
        "needs the admin token": [url, ca],
        "rejects the admin token in --token-file (status 401": [url, ca, wrong],
        "a back-end or player token is not enough": [url, ca, backend],
        "rejects the token in --backend-token-file": [url, ca, admin, wrong],
        "is not trusted": [url.removeprefix("https://")],
        "speaks HTTPS; use https://": [url.replace("https", "http")],
        "does not speak HTTPS": [stranger.url.replace("http", "https")],
        "check the scheme, the port and the path prefix": [url + "/admin", ca],
        "does not respond: Connection refused": [f"127.0.0.1:{reserve_port(stack)}"],
        "2 different clusters": [f"{url},{stranger.url}", ca],
    }
    for message, (addresses, *files) in cases.items():
        assert message in (text := refusal(lambda: check_tokens(service_of(addresses, *files)))), (message, text)
        assert "a-wrong-token" not in text
    told = refused_run(folder, "--target", url, *cluster.credentials, "--hunt", NEIGHBOUR)
    assert f"the hunt {NEIGHBOUR} already exists" in told and cluster.hunts() == [NEIGHBOUR], told


def test_players_that_would_crowd_out_real_ones_are_refused(cluster, folder):
    room = PLAYERS_MAX * 4 // 5 - 1  # the neighbour has one
    told = refused_run(folder, "--target", cluster.urls[0], *cluster.credentials, "--players", str(room + 1))
    assert f"80 % of its players_max of {PLAYERS_MAX}" in told and f"--players {room} or fewer" in told, told
    assert cluster.hunts() == [NEIGHBOUR]
    check_capacity(service_of(cluster.urls[0], *cluster.credentials[1::2]), room)


def test_no_dry_run_is_sent_through_a_proxy_that_drops_query_strings(cluster, stack, folder):
    balancer = Balancer(stack, cluster)
    balancer.drops_queries = True
    assert "does not pass query strings" in refused_run(folder, "--target", balancer.url, *cluster.tokens)
    file = HuntFile(Path(saved(folder, "real.json", json.dumps(make_plain(NEIGHBOUR, 1)).encode())), keeps_rate=False)
    unchecked = service_of(balancer.url, None, cluster.tokens[1])  # like an address that was down at the start
    assert "does not pass query strings" in refusal(lambda: file.parse(unchecked, "chaos", print))
    assert {method for method, _, _ in balancer.requests} == {"GET"}


def test_it_passes_while_the_first_node_dies_for_good_and_leaves_no_trace(cluster, folder):
    first, second, third = cluster.nodes
    before = cluster.ask("GET", f"/v1/hunts/{NEIGHBOUR}").value
    words = ["--target", f"{cluster.urls[0]}/,", f"{second.http},", third.http, "--ca", cluster.ca,
             "--token-file", saved(folder, "admin", codecs.BOM_UTF8 + ADMIN.encode() + b"\r\n"),
             "--backend-token-file", saved(folder, "backend", BACKEND.encode("utf-16"))]
    with cluster.rig(*words, *own_hunt(folder, join={"code": "PARK2031"})) as rig:
        assert len(cluster.hunts()) == 2
        assert cluster.hunts(token="") == [], "the hunt is listed"
        [load] = Path(f"/proc/{rig.process.pid}/task/{rig.process.pid}/children").read_text().split()
        command_line = Path(f"/proc/{load}/cmdline").read_bytes()
        rig.wait_for_finds()
        first.kill()
        rig.wait_logged("cairn-0 has failed")
        rig.wait_for_finds()
        verdict = rig.finish(code=0)
    assert verdict["verdict"] == "held", verdict["sentence"]
    assert "short_join_code" in [one["code"] for one in verdict["hunt_file"]["warnings"]], verdict["hunt_file"]
    assert "park.json:1: join.code: can be guessed" in rig.whole_log().partition("created the hunt")[0], rig.whole_log()
    assert {("unreachable", "cairn-0"), ("failed", "cairn-0")} <= observed(rig), observed(rig)
    assert "faults are not injected" in rig.whole_log() and "reading back 20 players" in rig.whole_log()
    for data in (command_line, rig.log.read_bytes(), *(path.read_bytes() for path in rig.folder.iterdir())):
        assert not any(secret.encode() in data for secret in (ADMIN, BACKEND, NEIGHBOUR, '"p1.'))
    wait_only_neighbour(cluster)
    assert cluster.ask("GET", f"/v1/hunts/{NEIGHBOUR}").value == before
    first.restart()


def test_it_passes_behind_a_load_balancer_that_loses_responses(cluster, stack, folder):
    balancer = Balancer(stack, cluster)
    balancer.lose = {"PUT", "DELETE"}
    with cluster.rig("--target", balancer.url.removeprefix("http://") + "/", "--hunt", "trial", *own_hunt(folder),
                     *cluster.tokens) as rig:
        cluster.nodes[1].stop()
        rig.wait_logged("cairn-1 was stopped")
        cluster.nodes[1].restart()
        rig.wait_logged("cairn-1 has restarted")
        rig.wait_for_finds()
        rig.finish(code=0)
    assert {("stopped", "cairn-1"), ("restarted", "cairn-1")} <= observed(rig), observed(rig)
    assert not balancer.lose and rig.read("run.json")["deleted"]
    assert {token for method, _, token in balancer.requests if method == "POST"} == {BACKEND}
    assert {path for method, path, token in balancer.requests if not token} == {"/v1/cluster"}
    assert {path for method, path, _ in balancer.requests if method != "GET" and "dry_run" not in path} == {
        "/hunt", "/v1/hunts/trial"}
    wait_only_neighbour(cluster)


def test_an_interrupt_before_play_deletes_the_hunt(cluster, stack):
    rig = cluster.rig("--target", cluster.urls[0], *cluster.credentials)
    stack.callback(rig.close)
    rig.start()
    rig.wait("the hunt", lambda: "created the hunt" in rig.recent_log(), pause_s=0.002)
    rig.stop(SIGINT)
    assert "deleted the hunt" in rig.whole_log() and "Traceback" not in rig.whole_log(), rig.whole_log()
    wait_only_neighbour(cluster)


def test_a_hunt_that_is_kept_or_cannot_be_deleted_comes_with_a_command_that_works(cluster, stack):
    balancer = Balancer(stack, cluster)
    for words, message in ((["--keep"], "kept the hunt"), ([], "could not delete the hunt")):
        balancer.forbids = lambda method: 405 if method == "DELETE" else 0
        rig = cluster.rig("--target", balancer.url, *cluster.tokens, *words)
        stack.callback(rig.close)
        rig.start()
        rig.wait_logged("created the hunt")
        rig.stop()
        [line] = [line for line in rig.whole_log().splitlines() if message in line]
        assert len(cluster.hunts()) == 2 and PREFIX in line
        balancer.forbids = lambda method: 0
        command = shlex.split(line.partition("run: ")[2])
        run(*command, stdin=command[-1] + "\n", code=0)  # cairnctl asks for the id again
        wait_only_neighbour(cluster)


def test_a_hunt_of_somebody_else_is_never_deleted(cluster):
    service = service_of(cluster.urls[0], *cluster.credentials[1::2])
    late = TemporaryHunt(service, NEIGHBOUR)  # as if the other had appeared after the check
    assert "already exists" in refusal(lambda: late.publish(make_plain(NEIGHBOUR, 1)))
    assert not late.may_exist
    replaced = TemporaryHunt(service, "twin")
    replaced.publish({**make_plain("twin", 1), "title": "é" * 100})
    assert cluster.ask("DELETE", "/v1/hunts/twin").status == 200
    wait_until("the twin", lambda: cluster.ask("PUT", "/v1/hunts/twin", make_plain("twin", 1)).status == 200)
    wait_until("it to be shown", lambda: service.page("/v1/hunts/twin/info"))
    assert not replaced.delete()
    assert cluster.ask("DELETE", "/v1/hunts/twin").status == 200


def test_it_finds_a_planted_loss_on_a_cluster_that_the_system_trusts(cluster):
    with cluster.rig("--target", ",".join(cluster.urls), *cluster.tokens, "--players", "20", "--rate", "35",
                     env={**os.environ, "SSL_CERT_FILE": cluster.ca}) as rig:
        assert_finds_planted_loss(rig, {node: Path(node.data) for node in cluster.nodes})


if __name__ == "__main__":
    main()
