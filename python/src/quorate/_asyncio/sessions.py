"""Gives each event loop its own session, because transports and futures work only in the loop that has made them."""

from __future__ import annotations

import asyncio
from collections.abc import AsyncGenerator
from contextlib import suppress
from weakref import WeakKeyDictionary, WeakValueDictionary

from .._core.session import Session
from .._settings import Settings
from .runtime import AsyncioRuntime


class LoopSessions:
    """A session lasts while both its client and its loop are reachable.

    A session refers to its loop. If the client owned it, a loop that the application has dropped would never be
    collected, and its files never closed. So each loop has its sessions in an attribute.
    """

    def __init__(self, settings: Settings) -> None:
        self._settings = settings
        self._by_loop_id: WeakValueDictionary[int, _LoopSession] = WeakValueDictionary()

    def current(self) -> Session:
        loop = asyncio.get_running_loop()
        known = self._by_loop_id.get(id(loop))
        return known.session if known and not known.runtime.is_inherited() else self._open(loop)

    async def close(self, cancelled: bool = False) -> None:
        """Waits only for the current loop's session. Other loops close theirs as soon as they run."""
        self._settings.closed = True
        own = None
        for known in self._all():
            known.session.begin_closing()
            if known.runtime.is_inherited():
                continue
            if known.loop is asyncio.get_running_loop():
                own = known
            else:
                with suppress(RuntimeError):  # the loop is closed
                    known.loop.call_soon_threadsafe(known.start_closing)
        if own:
            await own.close(cancelled)

    def _open(self, loop: asyncio.AbstractEventLoop) -> Session:
        for other in self._all():
            if other.loop.is_closed():
                _sessions_of(other.loop).pop(self, None)
        opened = _LoopSession(self._settings, loop)
        _sessions_of(loop)[self] = self._by_loop_id[id(loop)] = opened
        return opened.session

    def _all(self) -> list[_LoopSession]:
        """A copy, because other threads may add sessions."""
        return [known for reference in self._by_loop_id.valuerefs() if (known := reference())]

    def __reduce__(self) -> tuple[type[LoopSessions], tuple[Settings]]:
        return LoopSessions, (self._settings,)


class _LoopSession:
    def __init__(self, settings: Settings, loop: asyncio.AbstractEventLoop) -> None:
        self.loop = loop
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
            if not cancelled and not self.session.is_in_task():  # a lock ends only after its task
                await self.runtime.join()
        finally:
            await self._finalizer.aclose()


def _sessions_of(loop: asyncio.AbstractEventLoop) -> WeakKeyDictionary[LoopSessions, _LoopSession]:
    sessions: WeakKeyDictionary[LoopSessions, _LoopSession]
    sessions = vars(loop).setdefault("_quorate_sessions", WeakKeyDictionary())
    return sessions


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
