"""What a hunt proves stays true: through later wins, a void, an erased winner, a dead node and ranges that
move, all nodes give the same list, and whatever somebody kept of an earlier one agrees with it. After a
restore it can be told how far."""

import itertools
import json
import os
import re
import subprocess
import sys
import time
import uuid

from harness import Cluster, Node, cairnctl, insist, run, send, wait_until
from harness.cases import main
from harness.programs import Result
from stored.directory import stored_node

HUNT = b"""
hunt: fair
plane: flat
treasures:
  - { id: gate, at: { x: 0, y: 0 }, radius: 10, points: 10 }
  - { id: frog, at: { x: 1000, y: 0 }, radius: 10, points: 100, supply: 2 }
"""
JSON = [("Content-Type", "application/json")]


def player(number: int) -> str:
    return str(uuid.UUID(int=number))


def succeed(node: Node, method: str, target: str, headers: list[tuple[str, str]], body: bytes | None) -> bytes:
    """Leaders change while nodes come and go: then the same is asked again."""
    return insist(node, method, target, body, headers=headers, status=200,
                  retry=lambda answer: answer.status in (409, 503, 504)).body


def claim(node: Node, number: int, x: int = 1000, seq: int = 1) -> str:
    body = {"hunt": "fair", "claims": [{"player": player(number), "seq": seq, "x": x, "y": 0,
                                        "time_ms": int(time.time() * 1000)}]}
    return str(json.loads(succeed(node, "POST", "/hunt", JSON, json.dumps(body).encode()))["results"][0]["outcome"])


def outcome(node: Node, number: int) -> str:
    answer = send(node, "GET", "/v1/hunts/fair/players/%s/actions/1" % player(number))
    return str(json.loads(answer.body).get("outcome"))


def settle(node: Node, number: int, wanted: str) -> None:
    wait_until("claim %d to be %s" % (number, wanted), lambda: outcome(node, number) == wanted)


def proof(node: Node) -> str:
    answer = send(node, "GET", "/v1/hunts/fair/proof")
    return answer.body.decode() if answer.status == 200 else "%d" % answer.status


def wait_for_lines(node: Node, lines: int) -> str:
    """Until every winner of a settled epoch stands in it."""
    wait_until("%d lines" % lines, lambda: proof(node).count("\n") == lines + 6)
    return proof(node)


def keep(folder: str, name: str, text: str) -> str:
    path = os.path.join(folder, name)
    with open(path, "w", encoding="utf-8", newline="") as file:
        file.write(text)
    return path


def verify(key: str, *files: str) -> Result:
    return run("cairnctl", "verify", *files, "--key", key)


def second_opinion(key: str, *lists: str) -> int:
    """The short program of the docs."""
    script = os.path.join(os.path.dirname(os.path.abspath(__file__)), "..", "..", "docs", "clients", "verify.py")
    return subprocess.run([sys.executable, "-B", script, key, *lists], capture_output=True, check=False).returncode


def receipt(node: Node, number: int, seq: int = 1) -> str:
    answer = send(node, "GET", "/v1/hunts/fair/players/%s/actions/%d/proof" % (player(number), seq))
    assert answer.status == 200, answer.body
    return answer.body.decode()


def play(nodes: list[Node], folder: str) -> tuple[str, list[str]]:
    """Returns the key, and what people have kept meanwhile."""
    first, second = nodes[0], nodes[1]
    assert claim(first, 1) == "pending"
    kept = [keep(folder, "at once", receipt(second, 1))]
    settle(first, 1, "won")
    kept.append(keep(folder, "one", wait_for_lines(second, 1)))
    key = send(first, "GET", "/v1/hunts/fair/proof/key").body.decode().strip()
    assert claim(second, 2) == "pending"
    settle(second, 2, "won")
    assert claim(first, 3) == "sold_out"
    assert claim(first, 3, x=0, seq=2) == "found"
    kept.append(keep(folder, "found", receipt(first, 3, 2)))
    kept.append(keep(folder, "second", receipt(first, 2)))
    return key, kept


def correct(node: Node) -> int:
    """The first winner's prize goes to somebody else, and nobody knows any more who the second was. Returns the seq
    with which player 4 got it."""
    succeed(node, "PUT", "/v1/hunts/fair/players/%s/actions/1/void" % player(1), JSON, b"{}")
    seqs = itertools.count(1)
    wait_until("the prize to come back", lambda: claim(node, 4, seq=next(seqs)) == "pending")
    succeed(node, "DELETE", "/v1/hunts/fair/players/" + player(2), [], None)
    return next(seqs) - 1


def ranges(node: Node) -> list[dict[str, object]]:
    return list(json.loads(send(node, "GET", "/v1/cluster").body)["ranges"])


def replace_first(nodes: list[Node], last: str) -> None:
    """By a new node, which has never seen any of it."""
    with Node(name="n4", join=nodes[0].peer) as new:
        wait_until("the dead one to be removed", lambda: send(
            nodes[0], "DELETE", "/v1/cluster/nodes/n1").status == 200)
        wait_until("the new one to lead a range", lambda: any(one.get("leader") == "n4" for one in ranges(new)))
        assert proof(new) == last
        wait_until("all to say the same", lambda: all(proof(node) == last for node in nodes))


def restore(folder: str, backup: str, old_key: str, two: str, last: str, second: str, lost: str) -> None:
    """A new cluster of a backup that was made when two had won: its list is signed with the same key, under
    another name. So would be one that somebody has rewritten: what people have kept counts, whichever key they
    have. `lost`: the receipt of who won later."""
    stored_node(folder).run_once("--restore", backup)
    with stored_node(folder) as node:
        restored = keep(folder, "restored", wait_for_lines(node, 2))
        key = send(node, "GET", "/v1/hunts/fair/proof/key").body.decode().strip()
    unclear = "restored from an earlier backup, or rewritten"
    for file, others in ((two, 0), (last, 2)):
        done = verify(key, restored, file)
        assert done.returncode == (others > 0) == second_opinion(key, restored, file), done.stdout + done.stderr
        assert re.search("this is from .*: its first 2 lines match the list, which has 2, and %s%s\n"
                         % ("1 other follows" if others == 1 else f"{others} others follow",
                            ": " + unclear if others else ""), done.stdout), done.stdout
    with open(last, encoding="utf-8") as text:
        checkpoint = keep(folder, "checkpoint", text.read().split("\n\n", 1)[1])
    for some_key in (key, old_key):
        done = verify(some_key, restored, second)
        assert done.returncode == 0, done.stdout + done.stderr
        for kept in (lost, checkpoint):
            done = verify(some_key, restored, kept)
            assert done.returncode == 1 and unclear in done.stdout, done.stdout + done.stderr


def test_what_was_proved_stays_true(folder: str) -> None:
    with Cluster(3, {"ranges": 3, "epoch_ms": 300}) as cluster:
        first, second, third = nodes = cluster.nodes
        succeed(first, "PUT", "/v1/hunts/fair", [("Content-Type", "application/yaml")], HUNT)
        wait_until("the hunt to begin", lambda: claim(first, 9, x=0) == "found")
        key, kept = play(nodes, folder)
        before = keep(folder, "two", wait_for_lines(third, 2))
        cairnctl(third, "backup", folder + "/backup")
        seq = correct(third)
        last = wait_for_lines(third, 4)
        lost = keep(folder, "lost", receipt(third, 4, seq))
        wait_until("all nodes to say the same", lambda: proof(first) == proof(second) == last)
        assert [line.split()[0:3] for line in last.splitlines()[:4]] == [
            ["won", "frog", "1"], ["won", "frog", "2"], ["void", "frog", "1"], ["won", "frog", "3"]], last
        wait_until("three copies of everything", lambda: all(len(one["voters"]) == 3 for one in ranges(third)))
        first.kill()
        wait_until("the others to go on", lambda: proof(second) == proof(third) == last)

        done = verify(key, keep(folder, "last", last), before, *kept)
        assert done.returncode == 0, done.stdout + done.stderr
        assert second_opinion(key, folder + "/last", before, folder + "/one") == 0
        forged = keep(folder, "forged", last.replace("won frog 1", "won frog 2", 1))
        done = verify(key, forged, *kept)
        assert second_opinion(key, forged) == 1
        assert done.returncode == 1 and "forged: the lines do not match the signature" in done.stdout, done
        restore(folder, folder + "/backup", key, before, folder + "/last", kept[-1], lost)
        replace_first([second, third], last)


if __name__ == "__main__":
    main()
