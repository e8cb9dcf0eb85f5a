"""The elections and registrations of `AsyncClient`."""

from __future__ import annotations

import asyncio
import math
from collections.abc import Awaitable
from typing import Any, Callable, TypeVar

from .._core.keeper import Keeper, Term
from .._operations import Duration, time_limit
from .locks import AsyncLock
from .sessions import check_loop
from .tasks import cancel_all, wait_for_any

K = TypeVar("K", bound="AsyncKeeper")


class AsyncKeeper:
    def __init__(self, keeper: Keeper) -> None:
        self._keeper = keeper
        self._loop = asyncio.get_running_loop()
        self.key = keeper.key.name

    async def wait_ended(self, timeout: Duration | None = None) -> bool:
        """Waits until this is closed and its key is released, and returns whether it is.

        Args:
            timeout: How long to wait; None means no limit.

        Raises:
            RejectedError: The cluster has refused an election's lock for good.
            ValueError: The lock had w=0.
        """
        check_loop(self._loop)
        return await self._keeper.wait_ended(time_limit(timeout))

    async def close(self) -> None:
        """Stops, and waits up to the client's timeout for the release of the key, which otherwise expires.

        Cancellation does not stop the release.
        """
        check_loop(self._loop)
        await self._keeper.close()

    async def __aenter__(self: K) -> K:
        return self

    async def __aexit__(self, _kind: object, error: BaseException | None, _traceback: object) -> None:
        check_loop(self._loop)
        await self._keeper.close(cancelled=isinstance(error, asyncio.CancelledError))


class AsyncElection(AsyncKeeper):
    """One candidate. `close` cancels its task, unless that is the caller. The lock is released after the task."""

    @property
    def is_leader(self) -> bool:
        """Whether the task is running, and its lock is held."""
        return self._keeper.is_held()


class AsyncRegistration(AsyncKeeper):
    """A lease with its keys, which a task creates again whenever the lease is lost."""

    @property
    def held(self) -> bool:
        """Whether the keys have been stored, and their lease cannot have expired yet."""
        return self._keeper.is_held()


async def lead(task: Callable[[AsyncLock], Awaitable[object]], term: Term) -> None:
    """Runs the task, and cancels it if the lock ends first."""
    running = term.runner = asyncio.ensure_future(task(AsyncLock(term.claim)))
    interruption = asyncio.create_task(term.wait_for_interruption(), name="quorate-term")
    both: list[asyncio.Future[Any]] = [running, interruption]
    try:
        await wait_for_any(both, math.inf)
    finally:
        term.claim.is_checked = True
        await cancel_all(both)
    if not running.cancelled():
        running.result()
    elif term.claim.is_held():
        raise RuntimeError("the task was cancelled during its term")
