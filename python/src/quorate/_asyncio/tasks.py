"""The ports `Latch`, `Turn`, `Group`, `Background` and `Routine` on futures and tasks."""

from __future__ import annotations

import asyncio
import contextvars
import math
import time
from collections.abc import Collection, Coroutine
from typing import Any, Callable, Generic, TypeVar
from weakref import WeakMethod

from .._core.ports import Work

T = TypeVar("T")


async def wait_for_any(futures: Collection[asyncio.Future[T]], deadline: float) -> asyncio.Future[T] | None:
    """Returns a future that is done, or None at the deadline. Never cancels one."""
    timeout = None if deadline == math.inf else max(deadline - time.monotonic(), 0)
    done, _ = await asyncio.wait(futures, timeout=timeout, return_when=asyncio.FIRST_COMPLETED)
    return next(iter(done), None)


def is_cancelling() -> bool:
    """Whether the current task itself was cancelled. Before Python 3.11, that cannot be ruled out."""
    return bool(getattr(asyncio.current_task(), "cancelling", lambda: True)())


def discard_outcome(task: asyncio.Future[Any]) -> None:
    """Keeps the loop from logging an exception that nobody has retrieved."""
    if not task.cancelled():
        task.exception()


async def cancel_all(tasks: Collection[asyncio.Future[Any]]) -> None:
    """Waits until the tasks have ended, and discards their outcomes."""
    for task in tasks:
        task.add_done_callback(discard_outcome)
    if running := [task for task in tasks if task.cancel()]:
        await asyncio.wait(running)


class FutureLatch:
    def __init__(self, loop: asyncio.AbstractEventLoop) -> None:
        self._future: asyncio.Future[None] = loop.create_future()

    def set(self) -> None:
        if not self._future.done():
            self._future.set_result(None)

    async def wait(self, deadline: float) -> bool:
        return await wait_for_any([self._future], deadline) is not None


class TaskTurn:
    def __init__(self) -> None:
        self._lock = asyncio.Lock()
        self._holder: asyncio.Task[Any] | None = None
        self._depth = 0

    async def __aenter__(self) -> None:
        if self._holder is not asyncio.current_task():
            await self._lock.acquire()
            self._holder = asyncio.current_task()
        self._depth += 1

    async def __aexit__(self, *_: object) -> None:
        self._depth -= 1
        if not self._depth:
            self._holder = None
            self._lock.release()


class TaskGroup(Generic[T]):
    def __init__(self) -> None:
        self._tasks: set[asyncio.Future[T]] = set()

    def __len__(self) -> int:
        return len(self._tasks)

    def start(self, coroutine: Coroutine[Any, Any, T]) -> None:
        self._tasks.add(asyncio.create_task(coroutine, name="quorate-request"))

    async def next(self, deadline: float) -> T | None:
        task = await wait_for_any(self._tasks, deadline)
        if task is None:
            return None
        self._tasks.remove(task)
        return task.result()

    async def close(self) -> None:
        await cancel_all(self._tasks)


class TimerRoutine:
    """Pauses on a timer. A task that never ends would hold up a program that waits for all of its tasks."""

    def __init__(
        self,
        loop: asyncio.AbstractEventLoop,
        work: Work,
        pause: float,
        start_task: Callable[[Coroutine[Any, Any, None]], asyncio.Task[None]],
    ) -> None:
        self._loop = loop
        self._work = WeakMethod(work)
        self._pause = pause
        self._start_task = start_task
        self._step: asyncio.TimerHandle | asyncio.Task[None] | None = None  # the current pause or run
        self._is_hurried = False
        self._is_stopped = False

    def start(self) -> bool:
        if not self._step:
            self._begin_pause()
        return True

    def hurry(self) -> None:
        self._is_hurried = True
        if isinstance(self._step, asyncio.TimerHandle):
            self._step.cancel()
            self._begin_pause()

    def stop(self) -> None:
        self._is_stopped = True
        if self._step:
            self._step.cancel()

    def _begin_pause(self) -> None:
        if not self._is_stopped:
            # The timer outlives its caller, and must not keep that caller's context variables alive.
            pause = 0 if self._is_hurried else self._pause
            self._step = self._loop.call_later(pause, self._run, context=contextvars.Context())

    def _run(self) -> None:
        self._is_hurried = False
        if work := self._work():
            self._step = task = self._start_task(work())
            task.add_done_callback(lambda _: self._begin_pause())


class BackgroundTask:
    def __init__(self, task: asyncio.Task[None]) -> None:
        self._task = task

    async def stop(self) -> None:
        if self._task is not asyncio.current_task():
            await cancel_all([self._task])
