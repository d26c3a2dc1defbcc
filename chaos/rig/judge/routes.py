"""Personal routes and `one_of` groups (docs/hunts.md): which station or member is whose."""

import hashlib
import uuid
from dataclasses import dataclass
from typing import Any, Iterable

MASK = (1 << 64) - 1


def mix(z: int) -> int:
    z = (z ^ z >> 30) * 0xbf58476d1ce4e5b9 & MASK
    z = (z ^ z >> 27) * 0x94d049bb133111eb & MASK
    return z ^ z >> 31


def key(player: str, name: str) -> int:
    high, low = divmod(uuid.UUID(player).int, 1 << 64)
    value = mix(mix(high) ^ low)
    for byte in name.encode():
        value = mix(value ^ byte)
    return value


def by_key(player: str, names: Iterable[str]) -> list[str]:
    """The sort is stable, so a tie goes to the earlier name."""
    return sorted(names, key=lambda name: key(player, name))


def hashed_id(player: str) -> str:
    """Returns the id as `route.starts` stores it."""
    return str(uuid.UUID("a11a50000000" + hashlib.sha256(player.encode()).hexdigest()[:20]))


@dataclass(frozen=True)
class Route:
    order: str
    stations: tuple[str, ...]
    ahead: int = 1
    last: str = ""
    starts: tuple[tuple[str, str], ...] = ()  # player, station

    @staticmethod
    def read(page: dict[str, Any]) -> "Route":
        return Route(page["order"], tuple(page["stations"]), page.get("ahead", 1), page.get("last", ""),
                     tuple(sorted(page.get("starts", {}).items())))

    def of(self, player: str) -> list[str]:
        """Returns the stations in the player's order."""
        shuffled = by_key(player, self.stations)
        if self.order == "shuffle":
            return shuffled
        starts = dict(self.starts)
        first = self.stations.index(starts.get(player) or starts.get(hashed_id(player), shuffled[0]))
        return [*self.stations[first:], *self.stations[:first]]

    def bars(self, player: str, name: str, held: set[str]) -> str:
        """Returns why the treasure or group is closed to a player who holds these others, or ""."""
        left = [station for station in self.of(player) if station not in held]
        if name in left[self.ahead:]:
            return "off_route"
        return "last_too_early" if name == self.last and left else ""
