"""Phones that poll a node as the play page does: a load for crowd.process."""

import asyncio
from collections import Counter
from dataclasses import dataclass

from crowd.link import Client, Path, request
from crowd.pace import Pace

POLLING = 32  # phones at a time; if the node stalls, the others wait instead of piling up


@dataclass
class Phones:
    """Each phone keeps one connection, on which it reads its player's page with the hunt's description and the
    neighbours. Counts `polls`, and the label of each response."""

    path: Path
    hunt: str
    players: list[str]
    period_s: float
    rounds: int
    addresses: int = 1  # consecutive ones, from the path's source

    async def _poll(self, player: str, client: Client, counts: Counter[str]) -> None:
        response = await client.ask(request("GET", f"/v1/hunts/{self.hunt}/players/{player}?info=true&neighbours=5"))
        counts.update(["polls", response.label])

    async def run(self, counts: Counter[str]) -> None:
        pace, polling = Pace(len(self.players) / self.period_s), asyncio.Semaphore(POLLING)

        async def phone(number: int, player: str) -> None:
            path = self.path.neighbour(number % self.addresses)
            client = Client(path)
            self.open.append(client)
            for _ in range(self.rounds):
                async with polling:
                    await pace.turn()
                    await self._poll(player, client, counts)

        self.open: list[Client] = []  # they stay connected after the last round
        await asyncio.gather(*(phone(number, player) for number, player in enumerate(self.players)))
