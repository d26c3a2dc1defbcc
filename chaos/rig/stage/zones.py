"""The layout of a scenario with `zones 1`: three zones in different regions, of which one is preferred."""

ZONES = ("a", "b", "c")
PREFERRED = "a"
ROUND_TRIPS_MS = {"ab": 40, "ac": 80, "bc": 150}


def zone_of(index: int) -> str:
    """Nodes are assigned in turn: n1 to a, n2 to b, and so on."""
    return ZONES[index % len(ZONES)]


def round_trip_ms(one: str, other: str) -> int:
    return ROUND_TRIPS_MS["".join(sorted((one, other)))]


def node_settings(zone: str) -> dict[str, int | str]:
    return {"node.zone": zone, "cluster.preferred_zone": PREFERRED,
            "cluster.round_trip_ms": max(ROUND_TRIPS_MS.values())}
