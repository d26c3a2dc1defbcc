"""An old engine in Lua, whose deadlines overflow, beside claims that people made at a real node: exactly those where
they do are named."""

import csv
import json
import os
import random
import shutil
import subprocess
import time
import uuid
from pathlib import Path
from typing import Any

from harness import BIN, Node, run, send, wait_until
from harness.cases import main, skip
from integration.backups import back_up
from integration.crowd_hunt import get

PLAYERS, TREASURES = 250, 8
OLD = "lua5.1 docs/clients/against.lua tests/unit/node/replay/against/old.lua judge"


Claim = tuple[str, int, int, int]  # player, seq, and in milliseconds: when it was made, and when it was stamped


def play(node: Node) -> list[Claim]:
    """Everybody is at each place once, and sends it up to two seconds later."""
    chance = random.Random(7)
    played: list[Claim] = []
    players = [str(uuid.UUID(int=chance.getrandbits(128))) for _ in range(PLAYERS)]
    for seq in range(1, TREASURES + 1):
        claims: list[dict[str, Any]] = [
            {"player": player, "seq": seq, "x": 100 * (seq - 1), "y": chance.choice((0, 0, 70)),
             "time_ms": int(time.time() * 1000) - chance.randrange(2000)} for player in players]
        body = json.dumps({"hunt": "old", "claims": claims}).encode()
        answer = send(node, "POST", "/hunt", [("Content-Type", "application/json")], body)
        assert answer.status == 200, answer.body
        played += [(claim["player"], claim["seq"], claim["time_ms"], (int(result["hlc"]) >> 12) // 1000)
                   for claim, result in zip(claims, json.loads(answer.body)["results"])]
    return played


def put(node: Node, hunt: dict[str, Any]) -> None:
    """Until it is played."""
    answer = send(node, "PUT", "/v1/hunts/old", [("Content-Type", "application/json")], json.dumps(hunt).encode())
    active = int(json.loads(answer.body)["active_from_epoch"])
    wait_until("the hunt", lambda: int(get(node, "/v1/cluster")["epoch"]) >= active)


def rehearse(node: Node, hunt: dict[str, Any]) -> None:
    """The same players at the same places, of which nothing is left. The hunt is run again, and then deleted."""
    put(node, hunt)
    play(node)
    get(node, "/v1/backup")  # defers the purge, which would discard the log
    assert send(node, "POST", "/v1/hunts/old/runs", [("If-Match", "*")], b"").status == 200
    put(node, hunt)
    play(node)
    assert send(node, "DELETE", "/v1/hunts/old").status in (200, 204)


def overflow(played: list[Claim]) -> list[tuple[str, int]]:
    """The 32 bits end where half of the deadlines do, which are five seconds behind each claim."""
    end_ms = sorted(time_ms for _, _, time_ms, _ in played)[len(played) // 2] + 5000
    os.environ["HUNT_BEGAN_MS"] = str(end_ms - 2**31)
    return [(player, seq) for player, seq, time_ms, stamp_ms in played if stamp_ms < end_ms <= time_ms + 5000]


def the_file_is_whole_without_a_reader(backup: str, folder: str) -> None:
    """As in `cairn-replay ... | head -1`."""
    reader, writer = os.pipe()
    os.close(reader)
    command = [os.path.join(BIN, "cairn-replay"), backup, "--against", OLD, "--differences", folder + "/again"]
    assert subprocess.run(command, stdout=writer, check=False).returncode == 1
    os.close(writer)
    assert Path(folder, "again").read_bytes() == Path(folder, "differences").read_bytes()


def the_program_ends_with_us(backup: str, folder: str) -> None:
    """Whatever ends us."""
    note = folder + "/pid"
    with subprocess.Popen([os.path.join(BIN, "cairn-replay"), backup, "--against",
                           "echo $$ >%s.new && mv %s.new %s && exec sleep 600" % (note, note, note)]) as replay:
        wait_until("the program", lambda: os.path.exists(note))
        replay.kill()
    command = Path("/proc", Path(note).read_text(encoding="ascii").strip(), "cmdline")
    wait_until("the program's end", lambda: not command.exists() or not command.read_bytes())


def what_it_says_stays_text(backup: str, folder: str) -> None:
    """And a run that fails leaves no file, in which others could read, and which the next one would refuse."""
    code, _, complaint = run("cairn-replay", backup, "--against", r"printf '\033[2J\n'",
                             "--differences", folder + "/differences")
    assert code == 1 and r"The line is: \u001b[2J" in complaint and "\x1b" not in complaint, complaint
    assert not os.path.exists(folder + "/differences")


def test_exactly_the_overflowing_claims_are_named(folder: str) -> None:
    if shutil.which("lua5.1") is None:
        skip("lua5.1 is missing; ./dev install brings it")
    hunt = {"hunt": "old", "plane": "flat",
            "treasures": [{"id": "t%d" % i, "at": {"x": 100 * i, "y": 0}, "radius": 10, "points": 10 + i}
                          for i in range(TREASURES)]}
    with Node() as node:
        rehearse(node, hunt)
        put(node, hunt)
        played = play(node)
        back_up(node, folder + "/end.cairn", "--now")
    what_it_says_stays_text(folder + "/end.cairn", folder)
    overflowing = overflow(played)
    assert 0 < len(overflowing) < len(played), len(overflowing)
    code, said, complaint = run("cairn-replay", folder + "/end.cairn", "--json", "--against", OLD,
                                "--differences", folder + "/differences")
    assert code == 1, said + complaint
    told = json.loads(said)
    assert told["deleted_hunts_left_out"] == 2 * [{"hunt": "old", "claims": len(played)}], told
    assert told["claims"] == len(played) and told["different"] == len(overflowing), (len(overflowing), told)
    assert os.stat(folder + "/differences").st_mode & 0o777 == 0o600
    with open(folder + "/differences", encoding="utf-8-sig", newline="") as file:
        named = [(row["player"], int(row["seq"])) for row in csv.DictReader(file, delimiter="\t")]
    assert sorted(named) == sorted(overflowing)
    the_file_is_whole_without_a_reader(folder + "/end.cairn", folder)
    the_program_ends_with_us(folder + "/end.cairn", folder)


if __name__ == "__main__":
    main()
