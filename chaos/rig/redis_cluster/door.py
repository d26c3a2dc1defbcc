"""A door to a Redis Cluster that speaks as much of Cairn's HTTP as players need, so that the same load
and the same judge do for both. There are no epochs behind it: what was answered is settled.

    door.py PORT RANGES EPOCH_MS HOST,HOST,..."""

import json
import sys
import time
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path
from typing import Any

from redis_cluster.client import Client

Json = dict[str, Any]
SCRIPT = Path(__file__).with_name("claim.lua").read_text(encoding="utf-8")


def script_for(hunt: Json) -> str:
    rows = ", ".join(f"{{'{one['id']}', {one['at']['x']}, {one['at']['y']}, {one['radius']}, "
                     f"{one['points']}}}" for one in hunt["treasures"])
    return f"local TREASURES = {{{rows}}}\n{SCRIPT}"


class Hunt:
    """The one that is played, and its players."""

    def __init__(self, client: Client, ranges: int, epoch_ms: int) -> None:
        self.client, self.ranges, self.epoch_ms = client, ranges, epoch_ms
        self.page: Json | None = None
        self.script = ""

    def epoch(self) -> str:
        return str(time.time_ns() // 1_000_000 // self.epoch_ms)

    def put(self, hunt: Json) -> None:
        self.script = script_for(hunt)
        self.page = {"active_from_epoch": self.epoch(), "ties": "first", "claim_ttl_ms": 0,
                     "clock_tolerance_ms": 0, "max_speed": 0, "reactions": [], "version": 1, **hunt}

    def range_of(self, player: str) -> int:
        return int(player[:8], 16) % self.ranges

    def claim(self, claim: Json) -> Json:
        player, seq = claim["player"], str(claim["seq"])
        number = self.range_of(player)
        tag = f"r{number}"
        told = self.client.call(tag, "EVAL", self.script, 3, f"{{{tag}}}:{player}", f"{{{tag}}}:clock",
                                f"{{{tag}}}:board", player, seq, claim["x"], claim["y"])
        if told is None:
            return {"player": player, "seq": seq, "outcome": "unavailable"}
        outcome, treasure, points, score, micros, counter, place, replayed = told
        result = {"player": player, "seq": seq, "outcome": outcome, "points": points,
                  "score": str(score), "state": "final", "range": number, "log_index": str(place),
                  "epoch": str(int(micros) // 1000 // self.epoch_ms),
                  "hlc": str((int(micros) << 12) + counter), "replayed": bool(replayed)}
        return {**result, "treasure": treasure} if treasure else result

    def player(self, player: str) -> Json | None:
        tag = f"r{self.range_of(player)}"
        told = self.client.call(tag, "HGETALL", f"{{{tag}}}:{player}")
        if told is None:
            return None
        kept = dict(zip(told[::2], told[1::2]))
        return {"player": player, "score": kept.get("score", "0"),
                "last_seq": str(max((int(key[1:]) for key in kept if key[1:].isdigit()), default=0)),
                "found": [key[1:] for key in kept if key[0] == "t"], "pending": [], "won": [],
                "lost": [], "reactions": {}, "settled_through_epoch": self.epoch()}


class Door(BaseHTTPRequestHandler):
    protocol_version = "HTTP/1.1"
    disable_nagle_algorithm = True
    hunt: Hunt

    def log_message(self, format: str, *args: Any) -> None:  # pylint: disable=redefined-builtin
        """Nobody reads it."""

    def _answer(self, page: Any) -> None:
        body = json.dumps(page if page is not None else {"detail": "not found or unavailable"}).encode()
        self.send_response(200 if page is not None else 503)
        self.send_header("Content-Type", "application/json")
        self.send_header("Content-Length", str(len(body)))
        self.end_headers()
        self.wfile.write(body)

    def _body(self) -> Json:
        given: Json = json.loads(self.rfile.read(int(self.headers["Content-Length"])))
        return given

    def do_PUT(self) -> None:  # pylint: disable=invalid-name
        self.hunt.put(self._body())
        self._answer(self.hunt.page)

    def do_POST(self) -> None:  # pylint: disable=invalid-name
        self._answer({"results": [self.hunt.claim(one) for one in self._body()["claims"]]})

    def do_GET(self) -> None:  # pylint: disable=invalid-name
        parts = self.path.partition("?")[0].split("/")[2:] or [""]
        if parts[0] == "hunts" and len(parts) == 2:
            self._answer(self.hunt.page)
        elif parts[0] == "hunts" and parts[2] == "players":
            self._answer(self.hunt.player(parts[3]))
        elif parts[0] == "epochs" and parts[1].isdigit() and int(parts[1]) < int(self.hunt.epoch()):
            self._answer({"state": "complete", "settled_through_epoch": parts[1], "hunts": [],
                          "summaries": [], "epoch": parts[1]})
        else:
            self._answer(None)


class Server(ThreadingHTTPServer):
    request_queue_size = 1024
    daemon_threads = True

    def handle_error(self, request: Any, client_address: Any) -> None:
        """Players who did not wait for their answer are no error."""
        if not isinstance(sys.exc_info()[1], OSError):
            super().handle_error(request, client_address)


def main() -> None:
    port, ranges, epoch_ms = (int(word) for word in sys.argv[1:4])
    Door.hunt = Hunt(Client(sys.argv[4].split(",")), ranges, epoch_ms)
    Server(("127.0.0.1", port), Door).serve_forever()


if __name__ == "__main__":
    main()
