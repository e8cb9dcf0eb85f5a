"""Runs a blocking function, such as a name lookup, on a short-lived thread.

An event loop's default executor will not do: the application may keep it busy for any length of time.
"""

from __future__ import annotations

import _thread
import math
import sys
import time
from collections.abc import Awaitable
from typing import Callable, Generic, TypeVar

from ._core.ports import NetworkTimeoutError

T = TypeVar("T")

FIRST_POLL_SECONDS = 0.0002
MAX_POLL_SECONDS = 0.01


class OffloadedCall(Generic[T]):
    _value: T

    def __init__(self, function: Callable[[], T]) -> None:
        """Starts the function, or calls it if the process cannot start a thread."""
        self.done = False
        self.ended = math.inf  # when the thread has finished
        self._function = function
        self._error: Exception | None = None
        if not self._start_thread():
            self._value, self.done = function(), True

    async def result(self, sleep: Callable[[float], Awaitable[None]], deadline: float) -> T:
        """Polls, because waiting for a lock would stall other coroutines. The function outlives a timeout."""
        pause = FIRST_POLL_SECONDS
        while not self.done:
            if time.monotonic() >= deadline:
                raise NetworkTimeoutError
            await sleep(pause)
            pause = min(2 * pause, MAX_POLL_SECONDS)
        if self._error:
            raise self._error
        return self._value

    def _start_thread(self) -> bool:
        if sys.is_finalizing():
            return False
        try:
            _thread.start_new_thread(self._run, ())  # `Thread.start` takes locks, and so is not reentrant
        except RuntimeError as error:
            if "thread" not in str(error):  # a signal handler's
                raise
            return False
        return True

    def _run(self) -> None:
        try:
            self._value = self._function()
        except Exception as error:
            self._error = error
        self.ended, self.done = time.monotonic(), True
