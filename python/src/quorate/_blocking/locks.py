"""The locks and leases of `Client`."""

from __future__ import annotations

from typing import TYPE_CHECKING, TypeVar

from .._core.claim import Claim
from .._handles import ClaimHandle
from .._operations import Conditions, Duration, Op, time_limit
from .._values import BatchResult, WriteResult
from .driver import run

if TYPE_CHECKING:
    from typing_extensions import Unpack

C = TypeVar("C", bound="BlockingClaim")


class BlockingClaim(ClaimHandle):
    def wait_ended(self, timeout: Duration | None = None) -> bool:
        """Waits until this is lost, released or being closed, which is final, and returns whether it is.

        Args:
            timeout: How long to wait; None means no limit.
        """
        self._claim.is_checked = True
        return run(self._claim.wait_ended(time_limit(timeout)))

    def release(self) -> None:
        """Deletes the key. If that fails within the client's timeout, it logs a warning, and the key expires."""
        run(self._claim.release())

    def __enter__(self: C) -> C:
        return self

    def __exit__(self, _kind: object, error: BaseException | None, _traceback: object) -> None:
        self.release()


class Lease(BlockingClaim):
    """The cluster deletes the keys that are attached to a lease when it is released or expires."""

    def put(self, key: str, value: bytes | str, **conditions: Unpack[Conditions]) -> WriteResult:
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
        return run(self._claim.attach(Op.put(key, value, lease=self, **conditions)))


class Lock(BlockingClaim):
    """A lock that this process has taken. `token` is larger than that of every earlier holder."""

    token: int

    def __init__(self, claim: Claim) -> None:
        super().__init__(claim)
        self.token = claim.token

    def __enter__(self) -> Lock:
        self._claim.begin_task()
        return self

    def __exit__(self, _kind: object, error: BaseException | None, _traceback: object) -> None:
        """Releases the lock. Raises LockLostError if it was lost, unless the block has raised an exception itself."""
        self.release()
        if error is None:
            self._claim.raise_if_lost()

    def write(self, *operations: Op) -> BatchResult:
        """Applies a batch only if the cluster still has this lock.

        Args:
            *operations: Up to 999 items.

        Raises:
            LockLostError: The lock is no longer held.
            ConditionFailedError: The condition of the operation at `index` does not hold.
            NotAppliedError: The write was refused, or has found no leader or quorum in time.
            UnknownOutcomeError: The write may be applied, now or later.
        """
        return run(self._claim.write(operations))
