"""A team with two devices, played with the client in docs/clients/ for test_clients.py. team.ts does the same."""

import json
import secrets
import sys
import time
from typing import Any, List

from cairn import Cairn, Device, Problem


def drain(device: Device) -> List[Any]:
    """Returns the outcomes, or a problem's status and how many claims are left."""
    try:
        return [result["outcome"] for result in iter(device.send_next, None)]
    except Problem as problem:
        return [problem.status, len(device.queue["waiting"])]


def add_chain(device: Device, length: int, time_ms: int) -> None:
    for at in range(length):
        device.add({"treasure": "q%d" % at, "answer": "ÉLÉPHANT !", "time_ms": time_ms})


def play(admin: Cairn, nodes: List[str], hunt: str) -> List[Any]:
    now_ms = int(time.time() * 1000)
    team = admin.create_team(hunt, secrets.token_urlsafe(16), "Foxes")
    player = team["player"]
    said: List[Any] = [[team["name"], admin.player_token(hunt, player) == team["token"]]]
    stored: List[str] = []
    offline = Device(Cairn([], patience_s=0), hunt, player, save=lambda queue: stored.append(json.dumps(queue)))
    add_chain(offline, 5, now_ms)
    assert offline.send_next() is None

    online = Device(Cairn(nodes, token=team["token"]), hunt, player, {"last_seq": 1000, "waiting": []})
    online.add({"treasure": "gate", "answer": "?!", "time_ms": now_ms})
    said.append(drain(online))
    online.add({"treasure": "gate", "answer": "42", "x": 0, "y": 0, "time_ms": now_ms})
    said.append(drain(online))
    # These fill the player's window, so the offline device's next number is stale.
    Cairn(nodes, token=team["token"]).claim(
        hunt, [{"player": player, "seq": 10**9 + at, "time_ms": now_ms, "x": 99, "y": 99} for at in range(16)])

    for token in (team["token"], admin.player_token(hunt, player, renew=True)):
        restarted = Device(Cairn(nodes, token=token), hunt, player, json.loads(stored[-1]))
        said.append(drain(restarted))
    return said + [admin.player(hunt, player)["score"]]


def play_late(admin: Cairn, nodes: List[str]) -> List[Any]:
    team = admin.create_team("late", "the-late-team-of-python", "Owls")
    device = Device(Cairn(nodes, token=team["token"]), "late", team["player"])
    add_chain(device, 4, admin.info("late")["closes_at_ms"] - 60)
    return [drain(device)]


def main(token: str, nodes: List[str]) -> None:
    admin = Cairn(nodes, token=token)
    print(json.dumps(play(admin, nodes, "server") + play(admin, nodes, "player") + play_late(admin, nodes)))


if __name__ == "__main__":
    main(sys.argv[1], sys.argv[2:])
