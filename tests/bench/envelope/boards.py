"""Boards that all nodes must agree on, checked by the chaos rig's judge."""

from bench.envelope.fleet import PATIENCE_S, Fleet, Json
from bench.envelope.run import require
from bench.node import HUNT
from judge import views
from judge.findings import Findings

TOP = 1000


def require_nothing_found(findings: Findings) -> None:
    require(findings.total == 0, f"{findings.total} violations, such as {findings.examples[:2]}")


def _on_all_nodes(fleet: Fleet, path: str) -> list[Json] | None:
    """None unless it is complete everywhere."""
    pages = []
    for node in fleet.live:
        body = node.page(path)
        if body is None or body["state"] != "complete":
            return None
        pages.append({"node": node.name, "body": body})
    return pages


def agreed_board(fleet: Fleet, hunt: str = HUNT, since: int | None = None, seconds: float = PATIENCE_S) -> Json:
    """Waits until all live nodes have a complete board of one epoch, `since` or later, and returns it. By default that
    is the current epoch, whose board has every claim so far. The digests of all other hunts must agree too."""
    least = fleet.epoch() if since is None else since

    def compare() -> Json | None:
        latest = fleet.first.page(f"/v1/hunts/{hunt}/leaderboard?limit=1")
        if latest is None or latest["state"] != "complete" or int(latest["epoch"]) < least:
            return None
        boards = _on_all_nodes(fleet, f"/v1/hunts/{hunt}/leaderboard?epoch={latest['epoch']}&limit={TOP}")
        epochs = boards and _on_all_nodes(fleet, f"/v1/epochs/{latest['epoch']}")
        if not epochs:
            return None
        findings = Findings()
        views.check_epochs(epochs, findings)
        (board,) = views.complete_boards(boards, findings).values()
        require_nothing_found(findings)
        return board

    return fleet.wait(f"a board of epoch {least} or later on all nodes", compare, seconds)


def require_scores(board: Json, scores: list[int]) -> None:
    """scores: those of all players of the hunt."""
    require(board["players"] == len(scores), f"{board['hunt']} has {board['players']} players, not {len(scores)}")
    require([int(entry["score"]) for entry in board["entries"]] == sorted(scores, reverse=True)[:TOP],
            f"the board of {board['hunt']} does not have the scores that its players earned")
