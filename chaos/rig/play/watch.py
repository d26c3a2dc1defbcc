"""What the nodes show while all this happens: views of the cluster, epochs, boards and awards, and
consistent reads of players."""

import json
import threading
import time
from pathlib import Path
from types import TracebackType
from typing import Any

from clock import Lateness, now_us
from stage.server import Server

EACH_S = 0.4
METRICS_S = 2.0
WAIT_S = 1.0
STALLED_S = 3.0
KEPT = 16  # epochs that nodes keep


class Metrics:
    """A node's metrics over time, in Prometheus' text format with times in ms: each line that is
    another one than before."""

    def __init__(self, node: Server, path: Path) -> None:
        self.node, self.path = node, path
        self.before: set[str] = set()
        self.due = 0.0

    def look(self) -> None:
        if time.monotonic() < self.due:
            return
        self.due = time.monotonic() + METRICS_S
        lines = self.node.metrics(WAIT_S)
        if not lines:
            return
        now_ms = now_us() // 1000
        with open(self.path, "a", encoding="utf-8") as file:
            file.writelines(f"{line} {now_ms}\n" for line in lines if line not in self.before)
        self.before = set(lines)


class Watch:
    """with Watch(nodes, hunt, folder) as watch: a thread for each node, and one for the rig."""

    def __init__(self, nodes: list[Server], hunt: str, folder: Path, visits: bool = False) -> None:
        """visits: boards are looked at without a token, too."""
        self.nodes, self.hunt, self.folder, self.visits = nodes, hunt, folder, visits
        self.file = open(folder / "pages.jsonl", "w", encoding="utf-8")
        self.orders: list[dict[str, Any]] = []  # the organiser's, as the judge will read them
        self.lock = threading.Lock()
        self.over = threading.Event()
        self.late = Lateness()
        self.threads = [threading.Thread(target=self._follow, args=(node,)) for node in nodes]
        self.threads.append(threading.Thread(target=self._be_late))

    def __enter__(self) -> "Watch":
        for thread in self.threads:
            thread.start()
        return self

    def __exit__(self, kind: type[BaseException] | None, value: BaseException | None,
                 trace: TracebackType | None) -> None:
        self.stop()
        self.file.close()

    def stop(self) -> None:
        self.over.set()
        for thread in self.threads:
            thread.join()

    def note(self, node: Server, page: str, body: Any, asked_us: int) -> None:
        seen = {"at_us": now_us(), "asked_us": asked_us, "node": node.name, "page": page, "body": body}
        line = json.dumps(seen, ensure_ascii=False)
        with self.lock:
            self.file.write(line + "\n")
            if page == "hand":
                self.orders.append(seen)

    def look(self, node: Server, page: str, path: str, wait_s: float = WAIT_S) -> Any:
        asked = now_us()
        body = node.page(path, wait_s)
        if body is not None:
            self.note(node, page, body, asked)
        return body

    def prove(self, node: Server, wait_s: float = WAIT_S) -> None:
        """Who has won, as it is signed: lines, then a checkpoint that begins with the list's name."""
        asked = now_us()
        text = node.text(f"/v1/hunts/{self.hunt}/proof", wait_s)
        if text is not None:
            above, checkpoint, _ = ("\n" + text).rsplit("\n\n", 2)
            self.note(node, "proof", {"name": checkpoint.partition("\n")[0], "lines": above.split("\n")[1:]}, asked)

    def _be_late(self) -> None:
        while not self.over.is_set():
            self.late.tick()

    def _follow(self, node: Server) -> None:
        seen, looked = 0, time.monotonic()
        metrics = Metrics(node, self.folder / f"{node.name}.metrics")
        while not self.over.wait(EACH_S):
            if node.runs:
                metrics.look()
            if not node.runs or self.look(node, "cluster", "/v1/cluster") is None:
                continue
            latest = node.page("/v1/epochs/latest", WAIT_S)
            if latest is None or int(latest["epoch"]) <= seen:
                if time.monotonic() > looked + STALLED_S:
                    self._look_partial(node)
                    looked = time.monotonic()
                continue
            looked = time.monotonic()
            self.look(node, "awards", f"/v1/hunts/{self.hunt}/awards?limit=1000")
            self.prove(node)
            seen = self.epochs(node, max(seen + 1, int(latest["epoch"]) - 1), int(latest["epoch"]))
            self._read_somebody(node)
            if self.visits:
                self.visit(node, int(latest["epoch"]), latest["state"] == "complete")

    def _look_partial(self, node: Server) -> None:
        """No epoch completes while a range is lost, but boards go on."""
        self.look(node, "awards", f"/v1/hunts/{self.hunt}/awards?limit=1000")
        asked = now_us()
        board = self.look(node, "latest", f"/v1/hunts/{self.hunt}/leaderboard?limit=1000")
        if board is not None and board["state"] == "partial":
            self.note(node, "board", board, asked)
            if self.visits:
                self.visit(node, int(board["epoch"]), complete=False)

    def visit(self, node: Server, latest: int, complete: bool) -> None:
        """As anybody does, who may not see everything: the board, and that of an epoch."""
        for epoch in ("", f"&epoch={latest}"):
            asked = now_us()
            answer = node.request("GET", f"/v1/hunts/{self.hunt}/leaderboard?limit=10{epoch}", token="", wait_s=WAIT_S)
            if answer is not None:
                self.note(node, "visit", {"epoch": latest if epoch else None, "status": answer.status,
                                          "known": latest if complete else None, "answer": answer.value}, asked)

    def _read_somebody(self, node: Server) -> None:
        """The first of the board, who has been answered often."""
        board = self.look(node, "latest", f"/v1/hunts/{self.hunt}/leaderboard?limit=1")
        if board is not None and board["entries"]:
            self.look(node, "read", f"/v1/hunts/{self.hunt}/players/{board['entries'][0]['player']}"
                      "?consistent=true")

    def epochs(self, node: Server, first: int, last: int) -> int:
        """Their digests and boards; returns the last one."""
        for epoch in range(first, last + 1):
            self.look(node, "epoch", f"/v1/epochs/{epoch}")
            self.look(node, "board", f"/v1/hunts/{self.hunt}/leaderboard?limit=1000&epoch={epoch}")
        return last

    def collect(self, players: list[str], last: int) -> None:
        """At the end: all that nodes keep."""
        for at, node in enumerate(self.nodes):
            if not node.runs:
                continue
            self.look(node, "cluster", "/v1/cluster", 5)
            self.look(node, "awards", f"/v1/hunts/{self.hunt}/awards?limit=1000", 5)
            self.prove(node, 5)
            self.epochs(node, last - KEPT + 2, last)
            for player in players[at::len(self.nodes)]:
                self.look(node, "player", f"/v1/hunts/{self.hunt}/players/{player}?consistent=true", 5)
