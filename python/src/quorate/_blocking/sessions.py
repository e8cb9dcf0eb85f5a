"""Gives each process its own session, so that a child shares no connection, sequence or lock with its parent."""

from __future__ import annotations

import os

from .._core.session import Session
from .._settings import Settings
from .driver import run
from .runtime import BlockingRuntime


class ProcessSessions:
    def __init__(self, settings: Settings) -> None:
        self._settings = settings
        self._by_pid = {os.getpid(): settings.new_session(BlockingRuntime())}

    def current(self) -> Session:
        return self._by_pid.get(os.getpid()) or self._after_fork()

    def close(self) -> None:
        self._settings.closed = True
        run(self.current().close())

    def _after_fork(self) -> Session:
        session = self._by_pid.setdefault(os.getpid(), self._settings.new_session(BlockingRuntime()))
        for pid in self._by_pid.copy().keys() - {os.getpid()}:
            if inherited := self._by_pid.pop(pid, None):
                inherited.calls.transport.pool.close()  # closes only the child's descriptors
        return session

    def __reduce__(self) -> tuple[type[ProcessSessions], tuple[Settings]]:
        return ProcessSessions, (self._settings,)
