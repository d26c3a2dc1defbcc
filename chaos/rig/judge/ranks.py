"""The tie rules of a board, overall and within a division."""

from collections.abc import Sequence

from judge.evidence import Json


def stamp_of(entry: Json) -> int:
    """What breaks a tie: the seconds of a timed finish, which come before every stamp, or else the last find's."""
    return int(entry["elapsed_ms"] // 1000 if "elapsed_ms" in entry else entry["hlc"])


def ranks_of(entries: Sequence[Json], ties_first: bool) -> list[int]:
    """entries: the best first. Equal times share a rank, but equal stamps do not."""
    def are_tied(one: Json, other: Json) -> bool:
        return bool(one["score"] == other["score"] and (
            not ties_first or one.get("elapsed_ms", 0) == other.get("elapsed_ms")))

    ranks: list[int] = []
    for at, entry in enumerate(entries):
        ranks.append(ranks[-1] if at > 0 and are_tied(entries[at - 1], entry) else at + 1)
    return ranks


def division_ranks_of(entries: Sequence[Json], ties_first: bool) -> dict[str, int]:
    """By player, for those with a division."""
    ranks: dict[str, int] = {}
    for division in {entry["division"] for entry in entries if "division" in entry}:
        members = [entry for entry in entries if entry.get("division") == division]
        ranks |= zip((entry["player"] for entry in members), ranks_of(members, ties_first))
    return ranks


def allowed_ranks(board: Json, player: str, ties_first: bool) -> range:
    """The ranks that a player's page may show for a complete board. An unlisted player follows all listed ones, except
    that shared ties may give them the rank of the last."""
    entries = board["entries"]
    for entry in entries:
        if entry["player"] == player:
            return range(entry["rank"], entry["rank"] + 1)
    best = entries[-1]["rank"] if entries and not ties_first else len(entries) + 1
    return range(best, board["players"] + 1)
