"""The locks and leases of `AsyncClient`."""

from __future__ import annotations

import asyncio
from typing import TYPE_CHECKING, TypeVar

from .._core.claim import Claim
from .._handles import ClaimHandle
from .._operations import Conditions, Duration, Op, time_limit
from .._values import BatchResult, WriteResult
from .sessions import check_loop

if TYPE_CHECKING:
    from typing_extensions import Unpack

C = TypeVar("C", bound="AsyncClaim")


class AsyncClaim(ClaimHandle):
    def __init__(self, claim: Claim) -> None:
        super().__init__(claim)
        self._loop = asyncio.get_running_loop()

    async def wait_ended(self, timeout: Duration | None = None) -> bool:
        """Waits until this is lost, released or being closed, which is final, and returns whether it is.

        Args:
            timeout: How long to wait; None means no limit.
        """
        check_loop(self._loop)
        self._claim.is_checked = True
        return await self._claim.wait_ended(time_limit(timeout))

    async def release(self) -> None:
        """Deletes the key. If that fails within the client's timeout, it logs a warning, and the key expires.

        Cancellation does not stop the release.
        """
        check_loop(self._loop)
        await self._claim.release()

    async def __aenter__(self: C) -> C:
        return self

    async def __aexit__(self, _kind: object, error: BaseException | None, _traceback: object) -> None:
        check_loop(self._loop)
        await self._claim.release(cancelled=isinstance(error, asyncio.CancelledError))


class AsyncLease(AsyncClaim):
    """The cluster deletes the keys that are attached to a lease when it is released or expires."""

    async def put(self, key: str, value: bytes | str, **conditions: Unpack[Conditions]) -> WriteResult:
        """Stores a value that is attached to this lease.

        Args:
            key: The key.
            value: Bytes, or text to store as UTF-8.
            **conditions: `if_match`, `if_absent` or `if_value`; see `Op`.

        Raises:
            ConditionFailedError: The lease has ended, or a condition does not hold.
            NotAppliedError: The write was refused, or has found no leader or quorum in time.
            UnknownOutcomeError: The write may be applied, now or later.
        """
        check_loop(self._loop)
        return await self._claim.attach(Op.put(key, value, lease=self, **conditions))


class AsyncLock(AsyncClaim):
    """A lock that this process has taken. `token` is larger than that of every earlier holder."""

    token: int

    def __init__(self, claim: Claim) -> None:
        super().__init__(claim)
        self.token = claim.token

    async def __aenter__(self) -> AsyncLock:
        self._claim.begin_task()
        return self

    async def __aexit__(self, _kind: object, error: BaseException | None, _traceback: object) -> None:
        """Releases the lock. Raises LockLostError if it was lost, unless the block has raised an exception itself."""
        await super().__aexit__(_kind, error, _traceback)
        if error is None:
            self._claim.raise_if_lost()

    async def write(self, *operations: Op) -> BatchResult:
        """Applies a batch only if the cluster still has this lock.

        Args:
            *operations: Up to 999 items.

        Raises:
            LockLostError: The lock is no longer held.
            ConditionFailedError: The condition of the operation at `index` does not hold.
            NotAppliedError: The write was refused, or has found no leader or quorum in time.
            UnknownOutcomeError: The write may be applied, now or later.
        """
        check_loop(self._loop)
        return await self._claim.write(operations)
