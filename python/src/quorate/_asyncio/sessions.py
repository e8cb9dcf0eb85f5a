"""Gives each event loop its own session, because transports and futures work only in the loop that has made them."""

from __future__ import annotations

import asyncio
from collections.abc import AsyncGenerator
from contextlib import suppress

from .._core.session import Session
from .._settings import Settings
from .runtime import AsyncioRuntime


class LoopSessions:
    def __init__(self, settings: Settings) -> None:
        self._settings = settings
        self._by_loop: dict[asyncio.AbstractEventLoop, _LoopSession] = {}

    def current(self) -> Session:
        loop = asyncio.get_running_loop()
        known = self._by_loop.get(loop)
        return known.session if known and not known.runtime.is_inherited() else self._open(loop)

    async def close(self, cancelled: bool = False) -> None:
        """Waits only for the current loop's session. Other loops close theirs as soon as they run."""
        self._settings.closed = True
        own = None
        for loop, known in self._by_loop.copy().items():
            known.session.calls.closed = True
            if known.runtime.is_inherited():
                continue
            if loop is asyncio.get_running_loop():
                own = known
            else:
                with suppress(RuntimeError):  # the loop is closed
                    loop.call_soon_threadsafe(known.start_closing)
        if own:
            await own.close(cancelled)

    def _open(self, loop: asyncio.AbstractEventLoop) -> Session:
        for other in self._by_loop.copy():
            if other.is_closed():
                self._by_loop.pop(other, None)
        opened = self._by_loop[loop] = _LoopSession(self._settings, loop)
        return opened.session

    def __reduce__(self) -> tuple[type[LoopSessions], tuple[Settings]]:
        return LoopSessions, (self._settings,)


class _LoopSession:
    def __init__(self, settings: Settings, loop: asyncio.AbstractEventLoop) -> None:
        self.runtime = AsyncioRuntime(loop)
        self.session = settings.new_session(self.runtime)
        self._finalizer = _disconnect_finally(self.session)
        with suppress(StopIteration):
            self._finalizer.asend(None).send(None)

    def start_closing(self) -> None:
        self._closing = asyncio.create_task(self.close(cancelled=False))  # the loop refers to tasks only weakly

    async def close(self, cancelled: bool) -> None:
        try:
            await self.session.close(cancelled)
            if not cancelled and not self.session.is_in_term():  # an election ends only after its task
                await self.runtime.join()
        finally:
            await self._finalizer.aclose()


async def _disconnect_finally(session: Session) -> AsyncGenerator[None, None]:
    """Closes the connections of a client that was not closed.

    A loop finalizes a suspended generator when that becomes unreachable, and at the end of `asyncio.run`. It has no
    other hook for its shutdown, after which a transport can no longer be closed.
    """
    try:
        yield
    finally:
        if not session.calls.runtime.is_inherited():
            session.disconnect()


def check_loop(owner: asyncio.AbstractEventLoop) -> None:
    if asyncio.get_running_loop() is not owner:
        raise RuntimeError("a lock, lease, watch, cache or election works only in the event loop that has created it")
