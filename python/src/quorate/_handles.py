"""The members of locks, leases and transactions that never wait, and so are the same in both clients."""

from __future__ import annotations

import sys
import warnings
from typing import Literal, NoReturn

from ._core.claim import Claim
from ._core.transactions import Attempt
from ._operations import Duration, LeaseLike, Op


class ClaimHandle:
    """The application's reference to a claim. The client refers only to the claim, which outlives its handle."""

    def __init__(self, claim: Claim) -> None:
        self._claim = claim
        self.key = claim.key.name

    @property
    def held(self) -> bool:
        """Whether the key cannot have expired yet, and is not known to be deleted."""
        return self._claim.is_held()

    def _has_ended(self) -> bool:
        return self._claim.has_ended()

    def __reduce__(self) -> NoReturn:
        raise TypeError(f"cannot pickle {self._claim.key}, which belongs to this process: pass its key instead")

    def __del__(self) -> None:
        if sys is not None and not sys.is_finalizing() and self._claim.is_renewed:
            message = f"{self._claim.key} is unreachable, and is renewed until its client is closed"
            warnings.warn(message, ResourceWarning, stacklevel=2, source=self)


class TransactionHandle:
    def __init__(self, attempt: Attempt) -> None:
        self._attempt = attempt

    def put(
        self,
        key: str,
        value: bytes | str,
        *,
        ttl: Duration | Literal["keep"] | None = None,
        grace: Duration | None = None,
        lease: LeaseLike | str | None = None,
    ) -> None:
        """Stores a value at the commit, in place of any earlier write of the key in this transaction.

        Args:
            key: The key.
            value: Bytes, or text to store as UTF-8.
            ttl: The time to live, or "keep".
            grace: The grace period of the time to live.
            lease: The lease with which the value is deleted, or its key.

        Raises:
            RuntimeError: The transaction's function has returned.
        """
        self._attempt.write(Op.put(key, value, ttl=ttl, grace=grace, lease=lease))

    def delete(self, key: str) -> None:
        """Deletes `key` at the commit. Raises RuntimeError if the transaction's function has returned."""
        self._attempt.write(Op.delete(key))
