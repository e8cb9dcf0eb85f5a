"""Keeps a burst of calls for locks and leases from taking a connection each, which would leave none for renewals."""

from __future__ import annotations

import math
from contextlib import suppress
from weakref import WeakValueDictionary

from .._errors import UnavailableError
from .admission import Admission
from .ports import Runtime

MAX_WAITERS_PER_LOCK = 16  # at the leader. Further ones queue in the client
MAX_REQUESTS = 64  # first requests of acquisitions, and as many releases


class ClaimLimits:
    """For the tasks of one event loop."""

    def __init__(self, runtime: Runtime) -> None:
        self.starts = Admission(runtime, MAX_REQUESTS)
        self.releases = Admission(runtime, MAX_REQUESTS)
        self._runtime = runtime
        self._waiters: WeakValueDictionary[str, Admission] = WeakValueDictionary()

    def waiters(self, lock: str) -> Admission:
        return self._waiters.setdefault(lock, Admission(self._runtime, MAX_WAITERS_PER_LOCK))


class Permits:
    """Those of one acquisition. Without limits, the application's threads are the limit."""

    def __init__(self, limits: ClaimLimits | None, runtime: Runtime, timeout: float) -> None:
        self._limits = limits
        self._runtime = runtime
        self._timeout = timeout
        self._held: list[Admission] = []

    @property
    def is_crowded(self) -> bool:
        """Whether the next request must not wait at the leader, where it would hold up the calls for free locks."""
        limits = self._limits
        return limits is not None and limits.starts in self._held and limits.starts.free < MAX_REQUESTS / 2

    async def join_waiters(self, lock: str, deadline: float) -> None:
        """Returns without a permit at the deadline, when only a last attempt is left."""
        if self._limits:
            with suppress(TimeoutError):
                await self._enter(self._limits.waiters(lock), deadline)

    async def start(self) -> None:
        if self._limits:
            await self._enter(self._limits.starts, math.inf)

    def on_response(self) -> None:
        for admission in self._held:
            admission.last_response = self._runtime.now()

    def end_start(self) -> None:
        if self._limits and self._limits.starts in self._held:
            self._held.remove(self._limits.starts)
            self._limits.starts.leave()

    def leave(self) -> None:
        while self._held:
            self._held.pop().leave()

    async def _enter(self, admission: Admission, deadline: float) -> None:
        start = await admission.enter(deadline)
        self._held.append(admission)
        if self._runtime.now() >= start + self._timeout:
            raise UnavailableError("the cluster has served none of the earlier calls in time")
