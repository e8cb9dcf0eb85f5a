"""The live copy of `Client`."""

from __future__ import annotations

from typing import Callable

from .._core.mirror import Mirror
from .._handles import CacheHandle
from .._values import Event
from .driver import run
from .functions import not_a_coroutine
from .sessions import ProcessSessions


class Cache(CacheHandle):
    """A local copy of all keys with a prefix, which a thread keeps current. Any thread may use it."""

    def __init__(self, sessions: ProcessSessions, mirror: Mirror) -> None:
        super().__init__(mirror)
        self._sessions = sessions

    def add_listener(self, listener: Callable[[list[Event]], object]) -> None:
        """Calls a function with the current keys before it returns, and then after each change of the copy.

        Args:
            listener: Gets the events of one write or batch, or the differences after a reload. Each event has its
                key's `previous` entry. The later calls come from the cache's thread, and the copy does not change
                during one. An exception is logged.
        """

        async def notify(events: list[Event]) -> None:
            not_a_coroutine(listener(events))

        run(self._current().add_listener(notify))

    def close(self) -> None:
        """Stops the updates. The entries stay readable, and a listener that is running is not interrupted."""
        self._current().close()

    def __enter__(self) -> Cache:
        return self

    def __exit__(self, *_: object) -> None:
        self.close()

    def _current(self) -> Mirror:
        if self._mirror.runtime.is_inherited() and not self._mirror.closed:
            self._mirror = self._sessions.current().inherit(self._mirror)
        return self._mirror
