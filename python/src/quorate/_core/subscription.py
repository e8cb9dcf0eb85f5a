"""The state of a watch: a stream of confirmed writes that resumes by itself."""

from __future__ import annotations

import math
from collections import deque
from typing import Callable

from .._errors import QuorateError, RejectedError, UnavailableError
from .._values import Event, Revision
from .backoff import Backoff
from .calls import Calls
from .events import Step
from .failures import REFUSED_PAUSE_SECONDS, FailureLog, may_pass
from .ports import NetworkError
from .scope import Scope, closed_error
from .stream import Filter, Stream, open_stream

RECONNECT_PAUSE_SECONDS = 0.1
MIN_RECONNECT_SECONDS = 1.0  # with less, a caller that polls with short timeouts might never get a new connection


class Subscription:
    """Has one reader at a time. Anyone may close it."""

    def __init__(
        self,
        calls: Calls,
        prefix: str | None,
        key: str | None,
        after: Revision | None,
        unregister: Callable[[Subscription], None],
    ) -> None:
        self.position = after or Revision(0, 0)  # of the last whole batch that the reader has got
        self._has_position = after is not None
        self._name = key or prefix or ""
        self._keys = Filter(prefix, key)
        self._scope = Scope()
        # Invariant: empty whenever a stream is opened, because that resumes after `position`.
        self._steps: deque[Step] = deque()
        self._stream: Stream | None = None
        self._reconnect_at = -math.inf
        self._others_first = False  # whether the next connection avoids the leader
        self.bind(calls, unregister)

    def bind(self, calls: Calls, unregister: Callable[[Subscription], None]) -> None:
        """Continues in a session, on a new connection."""
        self.calls = calls
        self._runtime = calls.runtime
        self._unregister = unregister
        self._failures = FailureLog(calls, f"resume the watch of {self._name!r}")
        self._reading = False
        self._disconnect()

    @property
    def closed(self) -> bool:
        return self._scope.aborted or self.calls.closing

    async def open(self) -> None:
        """Waits for the stream's first position, so that the watch sees every write after this call."""
        deadline = self._runtime.now() + self.calls.timeout
        backoff = Backoff(self._runtime, deadline)
        await self._connect(deadline)
        while not self._steps:
            if self._stream:
                await self._receive(self._stream, math.inf)
            elif await backoff.pause():
                await self._connect(deadline)
            else:
                raise UnavailableError("the watch has received no data: check that the proxy does not buffer it")
        if not self._has_position:
            self.position, self._has_position = self._steps[0].position or self.position, True

    async def next(self, timeout: float | None) -> Event | None:
        """Returns None once the watch is closed."""
        if self._reading:
            raise RuntimeError("another caller is already waiting for this watch: give each one its own")
        try:
            self._reading = True
            return await self._next(math.inf if timeout is None else self._runtime.now() + timeout)
        finally:
            self._reading = False

    def close(self) -> None:
        self._scope.abort()
        self._unregister(self)

    async def _next(self, deadline: float) -> Event | None:
        while not self.closed:
            if event := self._take_event():
                return event
            if not self._stream:
                await self._reconnect(deadline)
            if self._stream and await self._receive(self._stream, deadline):
                continue  # even after the deadline, because an event may be right behind a heartbeat
            if self._runtime.now() >= deadline and not self.closed:
                raise TimeoutError("the watch has had no event in time")
        return None

    def _take_event(self) -> Event | None:
        while self._steps:
            event, position = self._steps.popleft()
            if position and position > self.position:
                self.position = position
            if event:
                return event
        return None

    async def _receive(self, stream: Stream, deadline: float) -> bool:
        """Returns whether data has arrived. Drops the stream if it has failed."""
        try:
            steps = await stream.read(deadline)
            self._steps.extend(steps or ())
            if steps:
                self._failures.on_success()
            return steps is not None
        except NetworkError as error:
            self._disconnect()
            self._reconnect_at = self._runtime.now() + RECONNECT_PAUSE_SECONDS
            if not self.closed:
                stream.abandon_node(error)
                self._failures.on_break(error)
            return False
        except self._runtime.cancellation:
            raise
        except BaseException:
            self._disconnect()  # a signal handler has raised between two waits, so data may be lost
            raise

    async def _reconnect(self, deadline: float) -> None:
        await self._runtime.sleep(max(min(self._reconnect_at, deadline) - self._runtime.now(), 0))
        if self._runtime.now() >= self._reconnect_at:
            self._reconnect_at = self._runtime.now() + RECONNECT_PAUSE_SECONDS
            try:
                await self._connect(max(deadline, self._runtime.now() + MIN_RECONNECT_SECONDS))
            except QuorateError as error:
                if not may_pass(error, self.calls.credentials):
                    raise
                if not self.closed:
                    self._failures.on_failure(error)
                if isinstance(error, RejectedError):
                    self._reconnect_at = self._runtime.now() + REFUSED_PAUSE_SECONDS

    async def _connect(self, deadline: float) -> None:
        if self.closed:
            raise closed_error()
        self._disconnect()
        self._scope.deadline = deadline
        after = self.position if self._has_position else None
        # A full leader takes a second to refuse, which a caller with short timeouts might never wait for.
        others_first, self._others_first = self._others_first, not self._others_first
        self._stream = await open_stream(self.calls, self._keys, after, self._scope, others_first)
        self._others_first = False

    def _disconnect(self) -> None:
        self._stream = None
        self._scope.disconnect()
