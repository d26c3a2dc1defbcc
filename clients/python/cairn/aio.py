"""The asyncio client for Cairn. It has the methods of cairn.Cairn, as coroutines.

    async with AsyncCairn(["http://127.0.0.1:7801"]) as cairn:
        result = await cairn.claim_next("harbour", PLAYER, {"x": 0, "y": 0})

Requests run on the client's own threads, never on the event loop or its default executor. A coroutine that waits for
a batch, a retry or its next poll holds no thread.
"""

from __future__ import annotations

import asyncio
import inspect
import time
import uuid
from contextlib import suppress
from typing import Any, AsyncIterator, Callable, Dict, List, Optional, Sequence, Union

from . import (_T, Attempt, Claim, Events, NextReaction, Queue, Reaction, Result, _AttemptFailed, _Device, _Feed,
               _in_thread, _Routes, _Self)

_REQUESTS_MAX = 32  # apart from batches and long polls; further ones wait for their turn


class AsyncCairn(_Routes):
    """Cancelling a claim or a reaction withdraws it if it has not been sent. Otherwise it may still be judged."""

    # A semaphore belongs to one loop, and a client may be created before its loop or outlive it.
    _turns: tuple[asyncio.AbstractEventLoop, asyncio.Semaphore] | None = None

    def __getstate__(self) -> dict[str, Any]:
        return {**super().__getstate__(), "_turns": None}

    async def claim_next(self, hunt: str, player: Union[str, uuid.UUID], attempt: Attempt) -> Result:
        """See Cairn.claim_next()."""
        return await asyncio.wrap_future(self._submit_next(hunt, "claims", player, attempt))

    async def react_next(self, hunt: str, player: Union[str, uuid.UUID], reaction: NextReaction) -> Result:
        """See Cairn.react_next()."""
        return await asyncio.wrap_future(self._submit_next(hunt, "reactions", player, reaction))

    async def claim(self, hunt: str, claims: Sequence[Claim]) -> List[Result]:
        """See Cairn.claim(). A player's calls keep the order in which their coroutines start to run."""
        return await asyncio.wrap_future(self._submit_list(hunt, claims))

    async def claim_one(self, hunt: str, claim: Claim) -> Result:
        """Like claim(), for a single claim."""
        return (await self.claim(hunt, [claim]))[0]

    async def react(self, hunt: str, reaction: Reaction) -> Result:
        """See Cairn.react()."""
        return await asyncio.wrap_future(self._submit(hunt, "reactions", reaction))

    async def events(self, hunt: str, cursor: str = "", *, types: Sequence[str] = (),
                     progress: bool = False) -> AsyncIterator[Events]:
        """See Cairn.events(). To stop it, leave the loop or cancel the task."""
        feed = _Feed(self, hunt, cursor, types, progress)
        while page := await feed.next_page():
            yield page

    async def close(self) -> None:
        """Closes the idle connections. A later call opens new ones."""
        self._batcher().transport.close()

    async def __aenter__(self: _Self) -> _Self:
        return self

    async def __aexit__(self, *_: object) -> None:
        await self.close()

    async def _sleep(self, seconds: float) -> None:
        await asyncio.sleep(seconds)

    async def _perform(self, attempt: Callable[[], _T], until: float, is_long_poll: bool) -> _T:
        if is_long_poll:
            return await asyncio.wrap_future(_in_thread(attempt))
        try:  # later calls may hold all turns for longer than this one has left
            return await asyncio.wait_for(self._in_turn(attempt), until - time.monotonic())
        except asyncio.TimeoutError:
            raise _AttemptFailed from None

    async def _in_turn(self, attempt: Callable[[], _T]) -> _T:
        loop, turns = asyncio.get_running_loop(), self._turns
        if turns is None or turns[0] is not loop:
            turns = self._turns = loop, asyncio.Semaphore(_REQUESTS_MAX)
        semaphore = turns[1]

        def release(_: object) -> None:
            with suppress(RuntimeError):  # the loop has closed
                loop.call_soon_threadsafe(semaphore.release)

        await semaphore.acquire()
        future = _in_thread(attempt)
        future.add_done_callback(release)  # a cancelled caller's turn lasts as long as its thread is busy
        return await asyncio.wrap_future(future)


class AsyncDevice(_Device):
    """See cairn.Device. Only one task at a time may be in send_next()."""

    def __init__(self, cairn: AsyncCairn, hunt: str, player: str, queue: Optional[Queue] = None,
                 save: Callable[[Queue], object] = lambda queue: None) -> None:
        """`save` stores the queue durably, and may be a coroutine function."""
        super().__init__(cairn, hunt, player, queue, save)

    async def add(self, attempt: Dict[str, Any]) -> None:
        """Queues a claim without `player` and `seq`."""
        await self._add(attempt)

    async def send_next(self) -> Optional[Result]:
        """See Device.send_next()."""
        return await self._send_next()

    async def _result(self, value: Any) -> Any:
        return await value if inspect.isawaitable(value) else value

    async def _sleep(self, seconds: float) -> None:
        await asyncio.sleep(seconds)
