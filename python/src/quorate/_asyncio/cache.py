"""The live copy of `AsyncClient`."""

from __future__ import annotations

import asyncio
from typing import Callable

from .._core.mirror import Mirror
from .._handles import CacheHandle
from .._values import Event
from .functions import resolved
from .sessions import LoopSessions, check_loop
from .tasks import is_cancelling


class AsyncCache(CacheHandle):
    """A local copy of all keys with a prefix, which a task keeps current. Any thread may read it."""

    def __init__(self, sessions: LoopSessions, mirror: Mirror) -> None:
        super().__init__(mirror)
        self._sessions = sessions  # keeps the session open if the application drops the client
        self._loop = asyncio.get_running_loop()

    async def add_listener(self, listener: Callable[[list[Event]], object]) -> None:
        """Calls a function with the current keys before it returns, and then after each change of the copy.

        Args:
            listener: Gets the events of one write or batch, or the differences after a reload. Each event has its
                key's `previous` entry. The listener may be async. The copy does not change during a call. An
                exception is logged.
        """

        async def notify(events: list[Event]) -> None:
            try:
                await resolved(listener(events))
            except asyncio.CancelledError as error:
                if is_cancelling():
                    raise
                raise RuntimeError("the listener has awaited something that was cancelled") from error

        check_loop(self._loop)
        await self._mirror.add_listener(notify)

    async def close(self) -> None:
        """Stops the updates, and cancels a listener that is running. The entries stay readable."""
        if not self._mirror.closed:
            check_loop(self._loop)
            self._mirror.close()
            await self._mirror.finish()

    async def __aenter__(self) -> AsyncCache:
        return self

    async def __aexit__(self, *_: object) -> None:
        await self.close()
