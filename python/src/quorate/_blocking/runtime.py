"""The port `Runtime` for threads. It looks up library functions on each use, because gevent may patch them late."""

from __future__ import annotations

import _thread
import sys
import threading
import time
from collections.abc import Coroutine
from contextlib import suppress
from typing import Any, Callable, Generic, TypeVar

from .._core.ports import Address, Cleanup, NetworkTimeoutError
from .._system import SystemRuntime
from .connection import SocketConnection, connect
from .driver import MAX_BLOCK_SECONDS, Interrupted, PollingGroup, run, wait

T = TypeVar("T")

FIRST_POLL_SECONDS = 0.0002
MAX_POLL_SECONDS = 0.01


class BlockingRuntime(SystemRuntime):
    cancellation: type[BaseException] = Interrupted
    max_calls: int | None = None  # the application's threads are the limit

    def caller(self) -> object:
        return threading.get_ident()

    def latch(self) -> ThreadLatch:
        return ThreadLatch()

    def group(self) -> PollingGroup[Any]:
        return PollingGroup()

    def spawn(self, coroutine: Coroutine[Any, Any, None], name: str) -> BackgroundThread:
        return BackgroundThread(coroutine, name)

    async def clean_up(self, cleanup: Cleanup, *, cancelled: bool = False) -> None:
        await cleanup()  # a further signal, such as a second Ctrl-C, is meant to cut this short

    async def sleep(self, seconds: float) -> None:
        await wait((), (), self.now() + seconds)

    async def offload(self, function: Callable[[], T], deadline: float) -> T:
        call = OffloadedCall(function)
        return await call.result(deadline) if call.start() else function()

    async def connect(self, address: Address, deadline: float) -> SocketConnection:
        return await connect(address, deadline)


class ThreadLatch:
    """Unlike with `threading.Event`, `set` takes no lock, so a signal handler cannot deadlock with its own thread."""

    def __init__(self) -> None:
        self._is_set = False
        self._waiters: set[threading.Lock] = set()

    def set(self) -> None:
        self._is_set = True
        with suppress(KeyError):
            while True:
                self._waiters.pop().release()

    async def wait(self, deadline: float) -> bool:
        waiter = threading.Lock()
        waiter.acquire()
        try:
            self._waiters.add(waiter)
            while not self._is_set and (left := deadline - time.monotonic()) > 0:
                waiter.acquire(timeout=min(left, MAX_BLOCK_SECONDS))
            return self._is_set
        finally:
            self._waiters.discard(waiter)


class BackgroundThread:
    """An interpreter that is exiting starts no thread. A lock that is taken then lasts for one time to live."""

    def __init__(self, coroutine: Coroutine[Any, Any, None], name: str) -> None:
        if sys.is_finalizing():  # `start` would hang up to Python 3.11
            coroutine.close()
            return
        try:
            threading.Thread(target=run, args=[coroutine], name=name, daemon=True).start()
        except RuntimeError as error:
            coroutine.close()
            if "shutdown" not in str(error):  # Python 3.12 has no class for this error
                raise

    async def stop(self) -> None:
        """Does not join: the caller may be a finalizer on this thread, or hold a lock that the thread needs to log."""


class OffloadedCall(Generic[T]):
    """A blocking function, such as a name lookup, on a short-lived thread."""

    _value: T

    def __init__(self, function: Callable[[], T]) -> None:
        self._function = function
        self._error: Exception | None = None
        self._done = False

    def start(self) -> bool:
        """Returns False if the process cannot start a thread."""
        if sys.is_finalizing():
            return False
        try:
            _thread.start_new_thread(self._run, ())  # `Thread.start` takes locks, and so is not reentrant
        except RuntimeError as error:
            if "thread" not in str(error):  # a signal handler's
                raise
            return False
        return True

    async def result(self, deadline: float) -> T:
        """Polls, because waiting for a lock would stall the other coroutines of a group."""
        pause = FIRST_POLL_SECONDS
        while not self._done:
            if time.monotonic() >= deadline:
                raise NetworkTimeoutError
            await wait((), (), time.monotonic() + pause)
            pause = min(2 * pause, MAX_POLL_SECONDS)
        if self._error:
            raise self._error
        return self._value

    def _run(self) -> None:
        try:
            self._value = self._function()
        except Exception as error:
            self._error = error
        self._done = True
