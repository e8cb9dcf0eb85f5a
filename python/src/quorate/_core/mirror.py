"""The state of a live copy: a listing that a watch keeps current.

Each connection starts with the leader's head. If that leader may lack writes that the copy has, the keys are loaded
again. They stay in a draft until the watch has reached the head, and then replace the copy as one batch.
"""

from __future__ import annotations

import math
from collections.abc import Awaitable
from dataclasses import replace
from typing import Callable, NamedTuple

from .._errors import HistoryGoneError, QuorateError, RejectedError, UnavailableError
from .._signals import reraise_if_from_handler
from .._values import Event, Revision
from .contents import Contents, differences
from .events import Step
from .failures import REFUSED_PAUSE_SECONDS, FailureLog
from .head import Head, read_head
from .lag import Lag
from .poller import LeaderPoller
from .ports import Background, NetworkError
from .scope import Scope, closed_error
from .snapshot import load
from .store import Store
from .stream import MAX_SILENCE_SECONDS, Filter, Stream, open_stream

Listener = Callable[[list[Event]], Awaitable[None]]

RECONNECT_PAUSE_SECONDS = 0.1


class Moment(NamedTuple):
    monotonic: float
    wall_clock_ms: int


class Mirror:
    """Only `open`, and after it the background coroutine, changes the copy."""

    def __init__(self, store: Store, poller: LeaderPoller, prefix: str, unregister: Callable[[Mirror], None]) -> None:
        self.prefix = prefix
        self.contents = Contents()
        self.error: QuorateError | None = None  # why the latest connection has failed, until the copy is current again
        self.runtime = store.calls.runtime
        self._store = store
        self._poller = poller
        self._unregister = unregister
        self._failures = FailureLog(store.calls, f"update the cache of {prefix!r}")
        self._listeners: list[Listener] = []
        self._turn = self.runtime.turn()  # held while the copy changes, and while a listener runs
        self._scope = Scope()
        self._poll_scope = Scope()  # for requests while the stream is open
        self._lag = Lag(self.runtime.now())
        self._closing = self.runtime.latch()
        self._background: Background | None = None
        self._stream: Stream | None = None
        self._is_drained = False  # whether the last read of the stream has found nothing
        self._head: Head | None = None  # None if the keys have to be loaded
        self._position = Revision(0, 0)  # of the draft if there is one, and otherwise of the copy
        self._advanced = -math.inf  # when the watch has last advanced
        self._first_goal: int | None = None  # the leader's version after the first load
        self._neared_goal = -math.inf  # when the watch has last advanced towards that version
        self._draft: Contents | None = None
        self._batch: list[Event] = []  # the events that wait for the last one of their batch
        self._fresh = self._moment(self.runtime.now())  # when the copy was last known to be up to date
        self._is_unbroken = False  # whether no connection has failed since then

    @property
    def closed(self) -> bool:
        return self._scope.aborted or self._store.calls.closed

    def stale_since_ms(self) -> int | None:
        """Checks the clock itself, because the background coroutine may not have had a chance to run."""
        is_unbroken, fresh = self._is_unbroken, self._fresh
        is_recent = self.runtime.now() - fresh.monotonic <= MAX_SILENCE_SECONDS
        return None if is_unbroken and is_recent and not self.closed else fresh.wall_clock_ms

    async def open(self) -> None:
        """Returns once the copy is current. A load may take any time, as long as it makes progress."""
        deadline = self.runtime.now() + self._store.calls.timeout
        while not self._is_unbroken:
            if self.closed or self._store.calls.closing:
                raise closed_error()
            try:
                await self._connect()
                await self._catch_up()
            except (UnavailableError, HistoryGoneError, NetworkError) as error:
                self._on_failure(error)
                # A watch that can resume, as on another follower, keeps its progress. Each new connection has a later
                # goal, so only progress towards the first one extends the deadline.
                limit = max(deadline, self._stall_deadline(self._neared_goal)) if self._head else deadline
                if self.error and self.runtime.now() + RECONNECT_PAUSE_SECONDS >= limit:
                    raise self.error from None
                await self.runtime.sleep(RECONNECT_PAUSE_SECONDS)
        self.start()

    def start(self) -> None:
        self._background = self.runtime.spawn(self._keep_current(), "quorate-cache")

    def successor(self, store: Store, poller: LeaderPoller, unregister: Callable[[Mirror], None]) -> Mirror:
        """For a forked child, which has neither the thread nor the connection. The copy is stale until it is loaded."""
        mirror = Mirror(store, poller, self.prefix, unregister)
        mirror.contents, mirror._listeners, mirror._fresh = self.contents, self._listeners, self._fresh
        return mirror

    async def add_listener(self, listener: Listener) -> None:
        async with self._turn:
            await self._notify(listener, differences({}, self.contents.copy(), self._position))
            self._listeners.append(listener)

    def close(self) -> None:
        self._scope.abort()
        self._poll_scope.abort()
        self._closing.set()
        self._unregister(self)

    async def finish(self) -> None:
        if self._background:
            await self._background.stop()

    async def _keep_current(self) -> None:
        try:
            while not self.closed and not self.runtime.is_inherited():
                try:
                    await (self._receive() if self._stream else self._connect())
                except (QuorateError, NetworkError) as error:
                    self._on_failure(error)
                    await self._pause_or_end(error)
        finally:
            if not self.closed and not self.runtime.is_inherited():  # a forked child continues with a successor
                self.error = UnavailableError("the task that updates the cache was cancelled, or has failed")
                self.close()

    async def _catch_up(self) -> None:
        connected = self.runtime.now()
        while not self._is_unbroken and not self.closed:
            if self.runtime.now() > self._stall_deadline(max(connected, self._advanced)):
                raise UnavailableError(
                    "the watch has not passed the writes made during the load in time:"
                    " its node lags, or an unconfirmed write holds it back"
                )
            await self._receive()

    def _stall_deadline(self, advanced: float) -> float:
        """The first load fails once the watch has not advanced for the timeout, plus the time for a heartbeat."""
        return advanced + self._store.calls.timeout + MAX_SILENCE_SECONDS

    async def _connect(self) -> None:
        head, loaded = await read_head(self._store, self._scope), None
        if not self._can_resume_under(head):
            self._head = None
            snapshot = await load(self._store, self.prefix, head, self._scope)
            head, self._position, self._draft = snapshot.head, snapshot.revision, snapshot.contents
            loaded = self.runtime.now() if snapshot.is_one_moment else None
        self._head, self._lag = head, Lag(self.runtime.now())
        self._stream = await open_stream(self._store.calls, Filter(self.prefix), self._position, self._scope)
        if self._first_goal is None:
            self._first_goal, self._neared_goal = head.last_version, self.runtime.now()
        if loaded is not None and self._draft:  # a single page need not wait for the watch to reach the head
            await self._replace(self._draft, self._position)
            self._mark_fresh(loaded)

    def _can_resume_under(self, head: Head) -> bool:
        """A draft may reflect writes after its position, so it needs the same leader."""
        if not self._head:
            return False
        return head.continues(self._head) or (not self._draft and head.inherits(self._head, self._position.version))

    async def _receive(self) -> None:
        stream, head = self._stream, self._head
        assert stream and head
        position, started = self._position, self.runtime.now()
        steps = await stream.read(math.inf if self._is_drained else started)
        if self._is_drained:
            self._lag.on_wait(self.runtime.now() - started)
        self._is_drained = steps is None
        for step in steps or ():
            await self._on_step(step, head)
        if self._position != position:
            self._advanced = stream.last_heard
            if self._first_goal is not None and position.version < self._first_goal:
                self._neared_goal = stream.last_heard
        has_caught_up = not self._draft and self._position.version >= head.last_version and not stream.held_back
        # A stream with a backlog would keep a copy current whose listeners fall further and further behind.
        if has_caught_up and (self._is_drained or not self._is_unbroken):
            self._mark_fresh(self._lag.fresh_at(self._position.version, stream.last_heard))
        if steps and not stream.held_back:
            self._leave_if_lagging(stream)
        if self.runtime.now() >= self._lag.next_poll:
            await self._poll_leader(head)

    def _leave_if_lagging(self, stream: Stream) -> None:
        """Only between batches, so that a narrow link cannot make the copy fetch the same one for ever."""
        if not stream.is_on_leader and not self._batch and self._lag.is_excessive(self._position.version):
            stream.report_lag()
            raise NetworkError("the node lags behind the leader")

    async def _poll_leader(self, head: Head) -> None:
        if latest := await self._poller.poll(self._poll_scope):
            if not latest.head.continues(head):
                raise NetworkError("the leader has changed")
            self._lag.on_poll(latest.head.last_version, latest.requested, self._position.version)

    async def _on_step(self, step: Step, head: Head) -> None:
        if step.event:
            self._batch.append(step.event)
        if not step.position:
            return
        batch, self._batch = self._batch, []
        if step.position < self._position:
            return
        if step.position.epoch > head.epoch:
            raise NetworkError("the leader has changed")
        if batch and head.may_lack(step.position):  # a node that has missed the failover serves lost writes
            raise HistoryGoneError(f"the leader may lack the write {step.position}")
        if self._draft and step.position.version <= head.last_version:
            self._draft = self._draft.after(batch)
            batch = []
        if self._draft and step.position.version >= head.last_version:
            draft, self._draft = self._draft, None
            await self._replace(draft, step.position)
        await self._publish(batch)
        self._position = step.position

    async def _publish(self, events: list[Event]) -> None:
        if events:
            old = self.contents
            await self._show(
                old.after(events), lambda: [replace(each, previous=old.get(each.entry.key)) for each in events]
            )

    async def _replace(self, new: Contents, position: Revision) -> None:
        old = self.contents
        await self._show(new, lambda: differences(old.copy(), new.copy(), position))

    async def _show(self, new: Contents, describe: Callable[[], list[Event]]) -> None:
        """Calls `describe` only if there is a listener for the events."""
        async with self._turn:
            events = describe() if self._listeners else []
            if not self.closed:
                self.contents = new
            for listener in self._listeners.copy():
                if events and not self.closed:
                    await self._notify_in_background(listener, events.copy())

    async def _notify(self, listener: Listener, events: list[Event]) -> None:
        try:
            await listener(events)
        except Exception as error:
            reraise_if_from_handler(error)
            self.runtime.log.exception("a listener of the cache of %r has failed", self.prefix)

    async def _notify_in_background(self, listener: Listener, events: list[Event]) -> None:
        """No caller is there to get an exception such as SystemExit, which would only freeze the copy."""
        try:
            await self._notify(listener, events)
        except (self.runtime.cancellation, GeneratorExit):
            if not self.closed:
                self.runtime.log.warning("the cache of %r has ended, because a listener was cancelled", self.prefix)
            raise
        except BaseException:
            self.runtime.log.exception("a listener of the cache of %r has failed", self.prefix)

    def _mark_fresh(self, monotonic: float) -> None:
        if monotonic > self._fresh.monotonic:  # `stale_since` must not jitter with the two clocks
            self._fresh = self._moment(monotonic)
        self.error = None
        self._is_unbroken = True
        self._failures.on_success()

    def _moment(self, monotonic: float) -> Moment:
        return Moment(monotonic, self.runtime.wall_clock_ms() - round(1000 * (self.runtime.now() - monotonic)))

    def _on_failure(self, error: QuorateError | NetworkError) -> None:
        self._is_unbroken = False
        self._scope.disconnect()
        stream, self._stream, self._batch = self._stream, None, []
        if self.closed or self.runtime.is_inherited():
            return
        self.error = error if isinstance(error, QuorateError) else UnavailableError(f"the watch has failed: {error}")
        if isinstance(error, NetworkError) and stream:
            stream.abandon_node(error)
        # While the nodes with the history are full, a reload lets the others serve the watch.
        if isinstance(error, HistoryGoneError) or isinstance(error.__cause__, HistoryGoneError):
            self._head = None

    async def _pause_or_end(self, error: QuorateError | NetworkError) -> None:
        if self.closed or self.runtime.is_inherited():
            return
        if isinstance(error, (NetworkError, HistoryGoneError)):
            self._failures.on_break(error)
            await self._closing.wait(self.runtime.now() + RECONNECT_PAUSE_SECONDS)
        elif error.problem.get("status") in (401, 403) and not self._store.calls.credentials.has_token_file:
            self.runtime.log.warning("the cache of %r has ended: %s", self.prefix, str(error))
            self.close()
        else:
            self._failures.on_failure(error)
            pause = REFUSED_PAUSE_SECONDS if isinstance(error, RejectedError) else RECONNECT_PAUSE_SECONDS
            await self._closing.wait(self.runtime.now() + pause)
