"""The port `Runtime` for threads. It looks up library functions on each use, because gevent may patch them late."""

from __future__ import annotations

import sys
import threading
import time
from collections.abc import Coroutine
from contextlib import suppress
from typing import Any, TypeVar
from weakref import WeakMethod

from .._core.ports import Address, Cleanup, Work
from .._signals import reraise_if_from_handler
from .._system import SystemRuntime
from .connection import SocketConnection, connect
from .driver import MAX_BLOCK_SECONDS, Interrupted, PollingGroup, run, wait

T = TypeVar("T")


class BlockingRuntime(SystemRuntime):
    cancellation: type[BaseException] = Interrupted
    max_calls: int | None = None  # the application's threads are the limit

    def caller(self) -> object:
        return threading.get_ident()

    def task(self) -> object:
        return threading.get_ident()

    def awaiters(self) -> set[object]:
        return {self.task()}

    def latch(self) -> ThreadLatch:
        return ThreadLatch()

    def turn(self) -> ThreadTurn:
        return ThreadTurn()

    def group(self) -> PollingGroup[Any]:
        return PollingGroup()

    def spawn(self, coroutine: Coroutine[Any, Any, None], name: str) -> BackgroundThread:
        return BackgroundThread(coroutine, name)

    def routine(self, work: Work, pause: float, name: str) -> ThreadRoutine:
        return ThreadRoutine(work, pause, name)

    async def clean_up(self, cleanup: Cleanup, *, cancelled: bool = False) -> None:
        await cleanup()  # a further signal, such as a second Ctrl-C, is meant to cut this short

    async def shield(self, coroutine: Coroutine[Any, Any, T]) -> T:
        return await coroutine

    async def sleep(self, seconds: float) -> None:
        await wait((), (), self.now() + seconds)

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


class ThreadRoutine:
    """Takes no lock. If two callers start it at once, it has two threads, which both end after `stop`."""

    def __init__(self, work: Work, pause: float, name: str) -> None:
        self._work = WeakMethod(work, lambda _: self.stop())
        self._pause = pause
        self._name = name
        self._wake = ThreadLatch()
        self._is_started = False
        self._is_stopped = False

    def start(self) -> bool:
        try:
            if not self._is_started and not self._is_stopped:
                BackgroundThread(self._repeat(), self._name)
                self._is_started = True
        except RuntimeError as error:
            reraise_if_from_handler(error)
        return self._is_started

    def hurry(self) -> None:
        self._wake.set()

    def stop(self) -> None:
        self._is_stopped = True
        self._wake.set()

    async def _repeat(self) -> None:
        while not self._is_stopped:
            await self._wake.wait(time.monotonic() + self._pause)
            self._wake = ThreadLatch()  # before the check, so that a concurrent `stop` is seen or sets this latch
            await self._run()

    async def _run(self) -> None:
        if not self._is_stopped and (work := self._work()):
            await work()


class ThreadTurn:
    """Blocks the thread, which is harmless: the holder runs on another one."""

    def __init__(self) -> None:
        self._mutex = threading.RLock()

    async def __aenter__(self) -> None:
        self._mutex.acquire()

    async def __aexit__(self, *_: object) -> None:
        self._mutex.release()
