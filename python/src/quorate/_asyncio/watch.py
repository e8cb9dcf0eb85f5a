"""The watch of `AsyncClient`."""

from __future__ import annotations

import asyncio
from collections.abc import AsyncIterator

from .._core.subscription import Subscription
from .._operations import Duration, time_limit
from .._values import Event, Revision
from .sessions import LoopSessions, check_loop


class AsyncWatch(AsyncIterator[Event]):
    """Iterates over writes, each once and in order. One task iterates, and any task of its loop may close."""

    def __init__(self, sessions: LoopSessions, subscription: Subscription) -> None:
        self._sessions = sessions  # keeps the session open if the application drops the client
        self._subscription = subscription
        self._loop = asyncio.get_running_loop()

    @property
    def position(self) -> Revision:
        """The `after` of a watch that continues this one. It never points into a batch."""
        return self._subscription.position

    @position.setter
    def position(self, position: Revision) -> None:
        """Sets where the watch resumes when it next reconnects."""
        self._subscription.position = position

    async def next(self, timeout: Duration | None = None) -> Event | None:
        """Returns the next event, or None if the watch is closed. Cancellation loses no event.

        Args:
            timeout: How long to wait; None means no limit. A watch that must reconnect can take a second longer.

        Raises:
            TimeoutError: No event has arrived in time. The watch stays open.
            HistoryGoneError: The watch has fallen further behind than the node's history.
            RejectedError: A node has refused to resume the watch.
            RuntimeError: Another task is waiting for this watch.
        """
        check_loop(self._loop)
        return await self._subscription.next(time_limit(timeout))

    async def close(self) -> None:
        """Closes the connection, and ends the iteration, also of a task that is waiting."""
        if not self._subscription.closed:
            check_loop(self._loop)
            self._subscription.close()
            await asyncio.sleep(0)  # a transport closes its socket in a callback

    async def __anext__(self) -> Event:
        if event := await self.next():
            return event
        raise StopAsyncIteration

    async def __aenter__(self) -> AsyncWatch:
        return self

    async def __aexit__(self, *_: object) -> None:
        await self.close()

    def __del__(self) -> None:
        if not self._subscription.closed and not self._loop.is_closed():
            self._loop.call_soon_threadsafe(self._subscription.close)  # the garbage collector may run on any thread
