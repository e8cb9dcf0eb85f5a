"""Runs the core's coroutines on the calling thread.

A coroutine suspends by yielding a `Wait`, and resumes with the descriptors that are ready. The driver has no state
outside its stack frame, so a signal handler or a finalizer may run another call in the middle of one.
"""

from __future__ import annotations

import select
import time
import types
from collections import deque
from collections.abc import Collection, Coroutine, Generator
from contextlib import closing, suppress
from typing import Any, Generic, TypeVar

T = TypeVar("T")
Wait = tuple[Collection[int], Collection[int], float]  # descriptors to read, descriptors to write, and a deadline

MAX_BLOCK_SECONDS = 3600.0


class Interrupted(BaseException):
    """Unwinds a coroutine in place of a signal handler's exception, which the core might take for one of its own."""


@types.coroutine
def wait(
    readers: Collection[int], writers: Collection[int], deadline: float
) -> Generator[Wait, Collection[int], Collection[int]]:
    """Returns the descriptors that are ready, or none at the deadline."""
    while True:
        ready = yield readers, writers, deadline
        if ready or time.monotonic() >= deadline:
            return ready


def run(coroutine: Coroutine[Any, Any, T]) -> T:
    result: T
    try:
        request = coroutine.send(None)
        while True:
            request = coroutine.send(_poll(*request))
    except StopIteration as stop:
        result = stop.value
        return result
    except BaseException:
        if getattr(coroutine, "cr_frame", None):  # still suspended, so the exception is not the coroutine's own
            _unwind(coroutine)
        raise


def _unwind(coroutine: Coroutine[Any, Any, object]) -> None:
    """Lets the coroutine clean up, unless a second signal cuts that short."""
    with closing(coroutine), suppress(Interrupted, StopIteration):
        request = coroutine.throw(Interrupted())
        while True:
            request = coroutine.send(_poll(*request))


def _poll(readers: Collection[int], writers: Collection[int], deadline: float) -> Collection[int]:
    timeout = deadline - time.monotonic()
    if timeout < 0:
        timeout = 0
    elif timeout > MAX_BLOCK_SECONDS:
        timeout = MAX_BLOCK_SECONDS
    if not readers and not writers:
        time.sleep(timeout)
        return ()
    if not hasattr(select, "poll"):  # on Windows, and once eventlet has patched the module
        readable, writable, failed = select.select(list(readers), list(writers), list(writers), timeout)
        return readable + writable + failed
    poller = select.poll()
    for descriptor in readers:
        poller.register(descriptor, select.POLLIN)
    for descriptor in writers:
        poller.register(descriptor, select.POLLOUT)
    return dict(poller.poll(timeout * 1000))


class PollingGroup(Generic[T]):
    """A `Group` without threads, which waits for the sockets of all its coroutines at once."""

    def __init__(self) -> None:
        self._waits: dict[Coroutine[Any, Any, T], Wait] = {}
        self._results: deque[T] = deque()

    def __len__(self) -> int:
        return len(self._waits) + len(self._results)

    def start(self, coroutine: Coroutine[Any, Any, T]) -> None:
        self._step(coroutine, None)

    async def next(self, deadline: float) -> T | None:
        while not self._results:
            self._resume(await wait(*self._combined_wait(deadline)))
            if not self._results and time.monotonic() >= deadline:
                return None
        return self._results.popleft()

    async def close(self) -> None:
        while self._waits:
            self._waits.popitem()[0].close()

    def _combined_wait(self, deadline: float) -> Wait:
        readers, writers, deadlines = zip(*self._waits.values())
        return set().union(*readers), set().union(*writers), min(deadline, *deadlines)

    def _resume(self, ready: Collection[int]) -> None:
        now = time.monotonic()
        for coroutine, (readers, writers, deadline) in list(self._waits.items()):
            own = [descriptor for descriptor in (*readers, *writers) if descriptor in ready]
            if own or now >= deadline:
                self._step(coroutine, own)

    def _step(self, coroutine: Coroutine[Any, Any, T], ready: Collection[int] | None) -> None:
        try:
            self._waits[coroutine] = coroutine.send(ready)
        except StopIteration as stop:
            self._waits.pop(coroutine, None)
            self._results.append(stop.value)
