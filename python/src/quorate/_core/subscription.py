"""The state of a watch: a stream of confirmed writes that resumes by itself."""

from __future__ import annotations

import math
from collections import deque
from contextlib import suppress
from dataclasses import dataclass, field
from typing import Callable

from .._errors import UnavailableError
from .._values import Event, Revision
from .backoff import Backoff
from .calls import Call, Calls
from .events import EventParser, Step
from .http import Request, Response
from .ports import Connection, NetworkError, NetworkTimeoutError
from .probe import Route
from .scope import Scope, closed_error
from .urls import encode_query

MAX_SILENCE_SECONDS = 3.0  # three heartbeats
RECONNECT_PAUSE_SECONDS = 0.1
MIN_RECONNECT_SECONDS = 1.0  # with less, a caller that polls with short timeouts might never get a new connection


@dataclass
class _Stream:
    route: Route
    connection: Connection
    response: Response
    last_heard: float
    parser: EventParser = field(default_factory=EventParser)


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
        self._query = encode_query({"prefix": prefix, "key": key, "heartbeat": "1s"})
        self._scope = Scope()
        # Invariant: empty whenever a stream is opened, because that resumes after `position`.
        self._steps: deque[Step] = deque()
        self._stream: _Stream | None = None
        self._reconnect_at = -math.inf
        self.bind(calls, unregister)

    def bind(self, calls: Calls, unregister: Callable[[Subscription], None]) -> None:
        """Continues in a session, on a new connection."""
        self.calls = calls
        self._runtime = calls.runtime
        self._unregister = unregister
        self._reading = False
        self._disconnect()

    @property
    def closed(self) -> bool:
        return self._scope.aborted or self.calls.closed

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

    async def _receive(self, stream: _Stream, deadline: float) -> bool:
        """Returns whether data has arrived. Drops the stream if it has failed."""
        try:
            return await self._read(stream, deadline)
        except NetworkError as error:
            self._disconnect()
            self._reconnect_at = self._runtime.now() + RECONNECT_PAUSE_SECONDS
            if not self.closed:  # a node that is cut off would accept the watch again
                self.calls.router.abandon(stream.route, f"{stream.route.endpoint}: {error}")
            return False
        except self._runtime.cancellation:
            raise
        except BaseException:
            self._disconnect()  # a signal handler has raised between two waits, so data may be lost
            raise

    async def _read(self, stream: _Stream, deadline: float) -> bool:
        body = stream.response.take_body()  # may have arrived with the head
        if not body:
            if stream.parser.cut or stream.response.complete:
                raise NetworkError("the node has ended the watch")
            silent_at = stream.last_heard + MAX_SILENCE_SECONDS
            try:
                stream.response.feed(await stream.connection.receive(min(deadline, silent_at)))
            except NetworkTimeoutError:
                if deadline < silent_at:
                    return False
                raise
            body, stream.last_heard = stream.response.take_body(), self._runtime.now()
        self._steps.extend(stream.parser.feed(body))
        return True

    async def _reconnect(self, deadline: float) -> None:
        await self._runtime.sleep(max(min(self._reconnect_at, deadline) - self._runtime.now(), 0))
        if self._runtime.now() >= self._reconnect_at:
            self._reconnect_at = self._runtime.now() + RECONNECT_PAUSE_SECONDS
            with suppress(UnavailableError):
                await self._connect(max(deadline, self._runtime.now() + MIN_RECONNECT_SECONDS))

    async def _connect(self, deadline: float) -> None:
        if self.closed:
            raise closed_error()
        self._disconnect()
        self._scope.deadline = deadline
        headers = f"Last-Event-ID: {self.position}\r\n" if self._has_position else ""
        call = Call(self.calls, Request("GET", "/v1/watch", self._query, headers, streams=True), _checked, self._scope)
        response = await call.run(self._runtime.now())
        if call.route and (connection := self._scope.connection):  # unless closed meanwhile
            self._stream = _Stream(call.route, connection, response, self._runtime.now())

    def _disconnect(self) -> None:
        self._stream = None
        self._scope.disconnect()


def _checked(response: Response) -> Response:
    if response.content_type != "text/event-stream":
        raise ValueError("not an event stream")
    return response
