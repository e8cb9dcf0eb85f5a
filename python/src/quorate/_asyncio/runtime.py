"""The port `Runtime` for one event loop."""

from __future__ import annotations

import asyncio
import contextvars
from collections.abc import Coroutine
from typing import Any, TypeVar

from .._core.ports import Address, Cleanup, Work
from .._system import SystemRuntime
from .awaiters import find_awaiters
from .connection import RECEIVE_BYTES, TransportConnection, connect
from .tasks import BackgroundTask, FutureLatch, TaskGroup, TaskTurn, TimerRoutine, discard_outcome

T = TypeVar("T")

CANCELLED_CLEANUP_SECONDS = 1.0  # how long a cancelled task waits for its cleanup, which then goes on without it


class AsyncioRuntime(SystemRuntime):
    cancellation: type[BaseException] = asyncio.CancelledError
    max_calls: int | None = 64

    def __init__(self, loop: asyncio.AbstractEventLoop) -> None:
        super().__init__()
        self._loop = loop
        self._buffer = memoryview(bytearray(RECEIVE_BYTES))
        self._tasks: set[asyncio.Task[Any]] = set()  # the loop refers to tasks only weakly

    def caller(self) -> object:
        return object()  # a task that is suspended in one call cannot make another, so it never waits for itself

    def task(self) -> object:
        return asyncio.current_task()

    def awaiters(self) -> set[object]:
        return find_awaiters()

    def latch(self) -> FutureLatch:
        return FutureLatch(self._loop)

    def turn(self) -> TaskTurn:
        return TaskTurn()

    def group(self) -> TaskGroup[Any]:
        return TaskGroup()

    def spawn(self, coroutine: Coroutine[Any, Any, None], name: str) -> BackgroundTask:
        # The task outlives its caller, and must not keep that caller's context variables alive.
        return BackgroundTask(contextvars.Context().run(self._start, coroutine, name))

    def routine(self, work: Work, pause: float, name: str) -> TimerRoutine:
        return TimerRoutine(self._loop, work, pause, lambda coroutine: self._start(coroutine, name))

    async def clean_up(self, cleanup: Cleanup, *, cancelled: bool = False) -> None:
        task = self._start(cleanup(), "quorate-clean-up")
        try:
            await self._wait_for_cleanup(task, cleanup, CANCELLED_CLEANUP_SECONDS if cancelled else None)
        except asyncio.CancelledError:
            await self._wait_for_cleanup(task, cleanup, CANCELLED_CLEANUP_SECONDS)
            raise

    async def shield(self, coroutine: Coroutine[Any, Any, T]) -> T:
        task = self._start(coroutine, "quorate-search")
        task.add_done_callback(discard_outcome)
        return await asyncio.shield(task)

    async def sleep(self, seconds: float) -> None:
        await asyncio.sleep(seconds)

    async def connect(self, address: Address, deadline: float) -> TransportConnection:
        return await connect(address, self._buffer, deadline)

    async def join(self) -> None:
        """Waits for the cleanups and searches that have outlived their callers, and for the renewers of lost locks."""
        if others := self._tasks - {asyncio.current_task()}:
            await asyncio.wait(others)

    async def _wait_for_cleanup(self, task: asyncio.Task[None], cleanup: Cleanup, timeout: float | None) -> None:
        await asyncio.wait([task], timeout=timeout)
        if task.cancelled():  # a shutdown cancels all tasks, as the end of `asyncio.run` does
            await asyncio.wait([self._start(cleanup(), task.get_name())], timeout=timeout)
        elif task.done():
            task.result()

    def _start(self, coroutine: Coroutine[Any, Any, T], name: str) -> asyncio.Task[T]:
        task = self._loop.create_task(coroutine, name=name)
        self._tasks.add(task)
        task.add_done_callback(self._tasks.discard)
        return task
