"""The port `Runtime` for one event loop."""

from __future__ import annotations

import asyncio
import contextvars
from collections.abc import Coroutine
from typing import Any, Callable, TypeVar

from .._core.ports import Address, Cleanup, NetworkTimeoutError
from .._system import SystemRuntime
from .connection import RECEIVE_BYTES, TransportConnection, connect
from .tasks import BackgroundTask, FutureLatch, TaskGroup, wait_for_any

T = TypeVar("T")

CANCELLED_CLEANUP_SECONDS = 1.0  # how long a cancelled task waits for its cleanup, which then goes on without it


class AsyncioRuntime(SystemRuntime):
    cancellation: type[BaseException] = asyncio.CancelledError
    max_calls: int | None = 64

    def __init__(self, loop: asyncio.AbstractEventLoop) -> None:
        super().__init__()
        self._loop = loop
        self._buffer = memoryview(bytearray(RECEIVE_BYTES))
        self._tasks: set[asyncio.Task[None]] = set()  # the loop refers to tasks only weakly

    def caller(self) -> object:
        return object()  # a task that is suspended in one call cannot make another, so it never waits for itself

    def latch(self) -> FutureLatch:
        return FutureLatch(self._loop)

    def group(self) -> TaskGroup[Any]:
        return TaskGroup()

    def spawn(self, coroutine: Coroutine[Any, Any, None], name: str) -> BackgroundTask:
        # The task outlives its caller, and must not keep that caller's context variables alive.
        return BackgroundTask(contextvars.Context().run(self._start, coroutine, name))

    async def clean_up(self, cleanup: Cleanup, *, cancelled: bool = False) -> None:
        task = self._start(cleanup(), "quorate-clean-up")
        try:
            await self._wait_for_cleanup(task, cleanup, CANCELLED_CLEANUP_SECONDS if cancelled else None)
        except asyncio.CancelledError:
            await self._wait_for_cleanup(task, cleanup, CANCELLED_CLEANUP_SECONDS)
            raise

    async def sleep(self, seconds: float) -> None:
        await asyncio.sleep(seconds)

    async def offload(self, function: Callable[[], T], deadline: float) -> T:
        future = self._loop.run_in_executor(None, function)
        try:
            if not await wait_for_any([future], deadline):
                raise NetworkTimeoutError
            return future.result()
        finally:
            future.cancel()

    async def connect(self, address: Address, deadline: float) -> TransportConnection:
        return await connect(address, self._buffer, deadline)

    async def join(self) -> None:
        """Waits for the cleanups that have outlived their callers, and for the renewers of lost locks."""
        if self._tasks:
            await asyncio.wait(self._tasks)

    async def _wait_for_cleanup(self, task: asyncio.Task[None], cleanup: Cleanup, timeout: float | None) -> None:
        await asyncio.wait([task], timeout=timeout)
        if task.cancelled():  # a shutdown cancels all tasks, as the end of `asyncio.run` does
            await asyncio.wait([self._start(cleanup(), task.get_name())], timeout=timeout)
        elif task.done():
            task.result()

    def _start(self, coroutine: Coroutine[Any, Any, None], name: str) -> asyncio.Task[None]:
        task = self._loop.create_task(coroutine, name=name)
        self._tasks.add(task)
        task.add_done_callback(self._tasks.discard)
        return task
