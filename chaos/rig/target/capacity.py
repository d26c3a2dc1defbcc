"""The check that the simulated players leave room for a target's real ones."""

from host import Failure
from target.service import Service

PERCENT_MAX = 80  # of `players_max`


def players_in_use(service: Service) -> int:
    """Including the erased. The usage has no figures while the node is not ready, so the latest epoch counts too. Its
    figures may name no hunt, if that was deleted."""
    answers = [service.insist(path) for path in ("/v1/usage", "/v1/epochs/latest")]
    return max((sum(one.get("players", 0) for one in answer.value["hunts"] if "hunt" in one)
                for answer in answers if answer.status == 200), default=0)


def check_capacity(service: Service, players: int) -> None:
    """Full ranges would reject the new players of every hunt."""
    settings = service.insist("/v1/cluster/settings")
    if settings.status != 200:
        service.say(f"warning: cannot read the cluster's players_max (status {settings.status}); make sure that it "
                    f"has room for {players} more players")
        return
    limit, in_use = settings.value["players_max"], players_in_use(service)
    room = limit * PERCENT_MAX // 100 - in_use
    if players > room:
        fewer = f"use --players {room} or fewer, or " if room > 0 else ""
        raise Failure(f"{players} simulated players and the cluster's {in_use} would exceed {PERCENT_MAX} % of its "
                      f"players_max of {limit}, and real players could be rejected; {fewer}raise the limit with "
                      "`cairnctl settings set players_max N`")
