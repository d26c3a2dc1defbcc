"""`cairn-replay --hunt`: a hunt is played on a real node, and judged by other files from its backup."""

import concurrent.futures
import json
import time
import uuid
from typing import Any

from clients.proxy import Exchange, Proxy, Response
from harness import Cluster, Node, run, send, wait_until
from harness.cases import main
from integration.backups import back_up
from integration.prizes import Prize
from integration.what_if import backup_of, judge, write
from stored import make

HUNT = """hunt: fair
plane: flat
treasures:
  - { id: gate, at: { x: 0, y: 0 }, radius: 10, points: 10 }
  - { id: frog, at: { x: 1000, y: 0 }, radius: 30, points: 100, supply: 1 }
"""
JSON = [("Content-Type", "application/json")]
ADA, BEA, CID = (str(uuid.UUID(int=number)) for number in (1, 2, 3))


def claim(node: Node, player: str, seq: int, x: int) -> str:
    body = {"hunt": "fair", "claims": [{"player": player, "seq": seq, "x": x, "y": 0,
                                        "time_ms": int(time.time() * 1000)}]}
    answer = send(node, "POST", "/hunt", JSON, json.dumps(body).encode())
    assert answer.status == 200, answer.body
    return str(json.loads(answer.body)["results"][0]["outcome"])


def outcome(node: Node, player: str) -> str:
    answer = send(node, "GET", "/v1/hunts/fair/players/%s/actions/1" % player)
    return str(json.loads(answer.body).get("outcome"))


def play(node: Node, first: str, second: str) -> None:
    """The first one claims the frog from the edge of its circle, and the other, a little later, from its middle."""
    answer = send(node, "PUT", "/v1/hunts/fair", [("Content-Type", "application/yaml")], HUNT.encode())
    assert answer.status in (200, 201), answer.body
    wait_until("the hunt", lambda: claim(node, CID, 1, 0) != "not_open")
    assert claim(node, first, 1, 1025) == "pending"
    assert claim(node, second, 1, 1000) in ("pending", "sold_out")
    wait_until("a winner", lambda: outcome(node, first) == "won")
    assert claim(node, first, 2, 0) == "found"
    name = send(node, "PUT", "/v1/hunts/fair/players/%s/name" % ADA, JSON, b'{"name": "Ada"}')
    assert name.status == 200, name.body


def delete(node: Node) -> None:
    answer = send(node, "DELETE", "/v1/hunts/fair")
    assert answer.status in (200, 202, 204), answer.body
    wait_until("no hunt", lambda: send(node, "GET", "/v1/hunts/fair").status == 404)


def of_two_deleted_ones_the_last_is_judged(node: Node, text: str, rehearsal: Any, archive: str) -> None:
    """They are purged from the backup, so only the archive has them."""
    delete(node)
    play(node, BEA, ADA)
    delete(node)
    told = judge(backup_of(node, "deleted.cairn"), text, archive)
    assert [winner["player"] for winner in told["winners"][0]["was"]] == [BEA], told
    assert told["began"] != rehearsal["began"], told


def put(node: Node, hunt: str) -> int:
    text = HUNT.replace("hunt: fair", "hunt: " + hunt).encode()
    return int(send(node, "PUT", "/v1/hunts/" + hunt, [("Content-Type", "application/yaml")], text).status)


def a_hunt_with_the_number_of_a_deleted_one_is_judged_alone(node: Node, text: str, archive: str) -> None:
    """There are 64 numbers, and two hunts were deleted."""
    with concurrent.futures.ThreadPoolExecutor(8) as pool:
        assert set(pool.map(lambda i: put(node, "other-%d" % i), range(62))) <= {200, 201}
    wait_until("a number", lambda: put(node, "fair") in (200, 201))
    play(node, BEA, ADA)
    told = judge(backup_of(node, "again.cairn"), text, archive)
    assert [winner["player"] for winner in told["winners"][0]["was"]] == [BEA], told
    assert [winner["player"] for winner in told["winners"][0]["would_be"]] == [ADA], told


def test_a_hunt_is_judged_by_other_files(node: Node, archive: str) -> None:
    play(node, ADA, BEA)
    backup = backup_of(node, "fair.cairn")
    told = judge(backup, write(node, "same.yaml", HUNT))
    assert (told["changed"], told["winners"], told["players"]) == (0, [], []), told
    assert told["claims"] >= 4 and told["claims_after_first_change"] == 0, told

    smaller = write(node, "smaller.yaml", HUNT.replace("radius: 30", "radius: 20"))
    told = judge(backup, smaller)
    frog = told["winners"][0]
    assert [winner["player"] for winner in frog["was"]] == [ADA], told
    assert [winner["player"] for winner in frog["would_be"]] == [BEA], told
    assert frog["was"][0]["name"] == "Ada", told
    assert told["claims_after_first_change"] == 1, told  # Ada's second one

    shown = run("cairn-replay", backup, "--hunt", smaller)
    assert shown.returncode == 0, shown.stderr
    rows = [line.split() for line in shown.stdout.splitlines()]
    assert ["frog", "1", "-", ADA, "Ada"] in rows and ["frog", "-", "1", BEA] in rows, shown.stdout
    assert "1 of %d claims came after" % told["claims"] in shown.stdout, shown.stdout
    assert shown.stdout.startswith("fair, which began at %s: " % told["began"]), shown.stdout

    for text, complaint in ((HUNT.replace("radius: 30", "radius: 0"), "treasures[1].radius"),
                            (HUNT.replace("hunt: fair", "hunt: other"), "no hunt other"),
                            (HUNT.replace("plane: flat", "plane: geo").replace("x: ", "lon: ")
                             .replace(", y: ", ", lat: ").replace("1000", "10"), "a different plane")):
        refused = run("cairn-replay", backup, "--hunt", write(node, "bad.yaml", text))
        assert refused.returncode == 1 and complaint in refused.stderr, refused.stderr

    of_two_deleted_ones_the_last_is_judged(node, smaller, told, archive)
    a_hunt_with_the_number_of_a_deleted_one_is_judged_alone(node, smaller, archive)


def test_a_backup_whose_logs_end_in_different_epochs_is_judged(folder: str) -> None:
    """Claims are settled between the moments at which the nodes list their logs."""
    text, frog = HUNT.replace("supply: 1", "supply: 1000"), Prize("fair", "frog", 1000)

    def after_a_settlement(exchange: Exchange) -> Response:
        if exchange.target.startswith("/v1/backup?node="):
            frog.claim([node])
            assert {frog.outcome(node, one) for one in frog.accepted} == {"won"}
        return proxy.forward(exchange)

    with Cluster(3) as cluster, Proxy(node := cluster.wait_replicated()[0]) as proxy:
        wait_until("a leader on each node", lambda: all(one["leads"] for one in node.get("/v1/cluster")[1]["members"]))
        make.put(node, "fair", text)
        proxy.handler = after_a_settlement
        back_up(proxy, folder + "/backup.cairn")
        told = judge(folder + "/backup.cairn", write(node, "same.yaml", text))
    assert 0 < told["claims"] < len(frog.accepted) and told["changed"] == 0, told


if __name__ == "__main__":
    main()
