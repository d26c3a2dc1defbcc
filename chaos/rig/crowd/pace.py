"""A rate limit for simulated clients."""

import asyncio
import time

CATCH_UP_S = 0.2


class Pace:
    """Spaces turns evenly. After a stall it makes up for at most CATCH_UP_S, so that a busy machine does not turn a
    steady load into a burst."""

    def __init__(self, per_s: float) -> None:
        self.gap_s = 1 / per_s
        self.due = time.monotonic()
        self.queue = asyncio.Lock()

    async def turn(self) -> None:
        async with self.queue:
            now = time.monotonic()
            self.due = max(self.due + self.gap_s, now - CATCH_UP_S)
            await asyncio.sleep(self.due - now)
