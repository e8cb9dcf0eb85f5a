"""The iterator of a listing."""

from __future__ import annotations

from collections import deque
from collections.abc import AsyncIterator
from typing import TypeVar

from .._core.pages import Pages
from .sessions import LoopSessions

T = TypeVar("T")


class Listing(AsyncIterator[T]):
    """Not a generator, which would need closing after a `break`, and would end silently after a cancellation."""

    def __init__(self, sessions: LoopSessions, cursor: Pages[T]) -> None:
        self._sessions = sessions
        self._cursor = cursor
        self._page: deque[T] = deque()
        self._fetching = False

    async def __anext__(self) -> T:
        while not self._page:
            if self._cursor.finished:
                raise StopAsyncIteration
            await self._fetch()
        return self._page.popleft()

    async def _fetch(self) -> None:
        if self._fetching:
            raise RuntimeError("another task is already waiting for this listing: give each one its own")
        self._fetching = True
        try:
            self._page.extend(await self._cursor.fetch(self._sessions.current().store))
        finally:
            self._fetching = False
