"""Lets the transactions of one client take turns on a key, so that a burst does not conflict with itself.

A turn only saves attempts: the conditions of the commit keep a transaction correct without one. There is no mutex,
which the exception of a signal handler could leave locked.
"""

from __future__ import annotations

import math
from collections import deque
from contextlib import suppress
from weakref import WeakValueDictionary

from .._signals import reraise_if_from_handler
from .ports import Runtime


class KeyQueue:
    def __init__(self) -> None:
        self.places: deque[Place] = deque()  # the first one has the turn
        self.advanced = -math.inf  # when the cluster has last served one of them
        self.turn_started = -math.inf


class KeyQueues:
    def __init__(self, runtime: Runtime) -> None:
        self._runtime = runtime
        self._by_key: WeakValueDictionary[str, KeyQueue] = WeakValueDictionary()
        self.callers: set[object] = set()  # the threads or tasks that are within a transaction

    def is_contended(self, key: str) -> bool:
        queue = self._by_key.get(key)
        return bool(queue and queue.places)

    def new_place(self, key: str) -> Place:
        return Place(self._runtime, key, self._by_key.setdefault(key, KeyQueue()))


class Place:
    """Is in its queue from `wait` until `leave`."""

    def __init__(self, runtime: Runtime, key: str, queue: KeyQueue) -> None:
        self.key = key
        self.has_left = False
        self._runtime = runtime
        self._queue = queue
        self._woken = runtime.latch()

    async def wait(self, timeout: float) -> float:
        """Waits for the turn, and returns the time spent behind others that were served.

        If the queue stands still for the timeout, those ahead lose their turns: the cluster is down, or a function
        hangs or waits for this very transaction.
        """
        arrived = self._runtime.now()
        self._queue.places.append(self)
        while (first := self._first()) and first is not self and not self.has_left:
            deadline = max(arrived, self._queue.advanced) + timeout
            if self._runtime.now() >= deadline:
                first._remove()
            else:
                await self._woken.wait(deadline)
        self._queue.turn_started = self._runtime.now()
        return max(self._queue.advanced - arrived, 0)

    def is_advancing(self, timeout: float) -> bool:
        return not self.has_left and self._runtime.now() < self._queue.advanced + timeout

    def on_first_attempt(self, started: float) -> None:
        """The requests of the turn may be queued behind the first attempts of a burst, so those count as progress."""
        if started < self._queue.turn_started:
            self.on_served()

    def on_served(self) -> None:
        self._queue.advanced = self._runtime.now()

    def dismiss_all(self) -> None:
        """Lets all in the queue go ahead without a turn."""
        while first := self._first():
            first._remove()  # wakes the next one

    def leave(self) -> None:
        if not self.has_left:
            self._remove()

    def _remove(self) -> None:
        self.has_left = True
        try:
            self._queue.places.remove(self)
        except ValueError as error:  # another thread was faster
            reraise_if_from_handler(error)
        if first := self._first():
            first._woken.set()

    def _first(self) -> Place | None:
        with suppress(IndexError):
            return self._queue.places[0]
        return None
