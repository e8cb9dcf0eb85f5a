"""Tells the live copies of a session the leader's position every few seconds, with one request for all."""

from __future__ import annotations

from typing import NamedTuple

from .head import Head, read_head
from .lag import POLL_SECONDS
from .scope import Scope
from .store import Store


class Poll(NamedTuple):
    head: Head
    requested: float


class LeaderPoller:
    """The first copy that is due makes the request. A race between threads costs only a second request."""

    def __init__(self, store: Store) -> None:
        self._store = store
        self._latest: Poll | None = None
        self._in_flight = False

    async def poll(self, scope: Scope) -> Poll | None:
        """Returns a result younger than POLL_SECONDS, or None while another copy waits for one."""
        now, latest = self._store.calls.runtime.now(), self._latest
        if latest and now < latest.requested + POLL_SECONDS:
            return latest
        if self._in_flight:
            return None
        try:
            self._in_flight = True
            latest = self._latest = Poll(await read_head(self._store, scope), now)
            return latest
        finally:
            self._in_flight = False
