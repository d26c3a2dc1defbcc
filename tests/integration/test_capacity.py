"""A cluster fills up and warns, on the node that has the range and on one that has not. After a raise of
`players_max` it takes more players, also after a restart."""

import json
import time
import uuid
from collections import Counter

from harness import Node, cairnctl, send, wait_until
from harness.cases import main

TREASURES = 50
HUNT = {"hunt": "fair", "plane": "flat", "treasures": [
    {"id": f"t{i}", "at": {"x": 100 * i, "y": 0}, "radius": 10, "points": 1} for i in range(TREASURES)]}
JSON = [("Content-Type", "application/json")]


def claim(node: Node, players: range, treasure: int = 0) -> Counter[str]:
    """Counts the outcomes. Repeats the request while the hunt or the range is not ready."""
    claims = [{"player": str(uuid.UUID(int=number + 1)), "seq": treasure + 1, "x": 100 * treasure, "y": 0,
               "time_ms": int(time.time() * 1000)} for number in players]

    def judged() -> Counter[str] | None:
        answer = send(node, "POST", "/hunt", JSON, json.dumps({"hunt": "fair", "claims": claims}).encode())
        if answer.status != 200:
            return None
        outcomes = Counter(result["outcome"] for result in json.loads(answer.body)["results"])
        return None if outcomes["not_open"] or outcomes["unavailable"] else outcomes
    return wait_until("the claims to be judged", judged)


def await_status(nodes: list[Node], text: str, present: bool = True) -> None:
    for node in nodes:
        wait_until(f"{text!r} to be {'in' if present else 'gone from'} the status",
                   lambda: (text in cairnctl(node, "status", code=None).stdout) == present)


def await_metric(node: Node, line: str) -> None:
    wait_until(line, lambda: line in send(node, "GET", "/metrics").body.decode().splitlines())


def test_a_full_cluster_warns_and_takes_more_after_a_raise() -> None:
    with Node(ranges=1, replicas=1, players_max=160) as first, Node(name="n2", join=first.peer) as second:
        both = [first, second]
        wait_until("the hunt", lambda: send(first, "PUT", "/v1/hunts/fair", JSON, json.dumps(HUNT).encode()).status
                   in (200, 201))
        await_status(both, "nodes outnumber the ranges' replicas (2 to 1)")

        for treasure in range(TREASURES):
            assert claim(first, range(136), treasure) == {"found": 136}
        await_status(both, "80% or more of its capacity for players: raise players_max, now 160, with "
                           "`cairnctl settings set players_max 320`")
        await_metric(first, 'cairn_range_used{resource="finds"} 6800')
        await_metric(first, 'cairn_range_capacity{resource="finds"} 17000')

        assert claim(first, range(136, 200)) == {"found": 34, "full": 30}
        await_status(both, "a range is full and rejects new players")
        await_metric(second, 'cairn_warning{cause="capacity_full"} 1')
        await_metric(second, "cairn_ranges_held 0")
        assert send(second, "GET", "/readyz").status == 200

        cairnctl(second, "settings", "set", "players_max", "320")
        await_status(both, "players_max, now", present=False)
        await_metric(first, 'cairn_range_capacity{resource="players"} 340')
        assert claim(second, range(170, 260)) == {"found": 90}

        first.restart()
        assert claim(first, range(260, 350)) == {"found": 80, "full": 10}
        await_status([first], "`cairnctl settings set players_max 640`")


if __name__ == "__main__":
    main()
