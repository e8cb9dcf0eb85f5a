"""The members of locks, leases, caches and transactions that never wait, and so are the same in both clients."""

from __future__ import annotations

import sys
import warnings
from datetime import datetime, timezone
from typing import Literal, NoReturn

from ._core.claim import Claim
from ._core.mirror import Mirror
from ._core.transactions import Attempt
from ._errors import QuorateError
from ._operations import Duration, LeaseLike, Op, checked_key, checked_limit
from ._values import Entry


class ClaimHandle:
    """The application's reference to a claim. The client refers only to the claim, which outlives its handle."""

    def __init__(self, claim: Claim) -> None:
        self._claim = claim
        self.key = claim.key.name

    @property
    def held(self) -> bool:
        """Whether the key cannot have expired yet, and is not known to be deleted. Closing also makes this false."""
        self._claim.is_checked = True
        return self._claim.is_held()

    def _has_ended(self) -> bool:
        return self._claim.has_ended()

    def __reduce__(self) -> NoReturn:
        raise TypeError(f"cannot pickle {self._claim.key}, which belongs to this process: pass its key instead")

    def __del__(self) -> None:
        if sys is not None and not sys.is_finalizing() and self._claim.is_renewed and not self._claim.has_keeper:
            message = f"{self._claim.key} is unreachable, and is renewed until its client is closed"
            warnings.warn(message, ResourceWarning, stacklevel=2, source=self)


class CacheHandle:
    """Reads never wait, show only whole batches, and still work once the cache is stale or closed."""

    def __init__(self, mirror: Mirror) -> None:
        self._mirror = mirror
        self.prefix = mirror.prefix

    def get(self, key: str) -> Entry | None:
        """Returns the local entry of a whole key, or None if the key is absent or lacks the prefix."""
        return self._current().contents.get(checked_key(key))

    def entries(self) -> dict[str, Entry]:
        """Returns all entries at one moment, in the order of their keys."""
        return self._current().contents.copy()

    def list(
        self,
        prefix: str = "",
        *,
        after: str | None = None,
        end: str | None = None,
        reverse: bool = False,
        limit: int | None = None,
    ) -> list[Entry]:
        """Returns the local entries of a range at one moment, in the order of their keys. Copies only those.

        Args:
            prefix: The beginning of the whole keys.
            after: Only keys that follow this one in the listing's order, such as the last key of the previous page.
            end: Only keys below this one, in either order.
            reverse: Whether the order is descending.
            limit: The largest number of entries.
        """
        return self._current().contents.select(prefix, after, end, reverse, checked_limit(limit))

    @property
    def is_current(self) -> bool:
        """Whether the copy has caught up with the leader, and has heard from its node within three seconds."""
        return self._current().stale_since_ms() is None

    @property
    def stale_since(self) -> datetime | None:
        """When the copy was last known to be up to date, or None while it is current."""
        millis = self._current().stale_since_ms()
        return None if millis is None else datetime.fromtimestamp(millis / 1000, timezone.utc)

    @property
    def error(self) -> QuorateError | None:
        """The latest failure since the copy was last current, if there was one."""
        return self._current().error

    def _current(self) -> Mirror:
        return self._mirror

    def __reduce__(self) -> NoReturn:
        raise TypeError("cannot pickle a cache, which belongs to this process: pass its entries instead")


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
            ttl: The time to live, or "keep" for that of the old value, which must then exist.
            grace: The grace period of the time to live.
            lease: The lease with which the value is deleted, or its key.

        Raises:
            RuntimeError: The transaction's function has returned.
            ValueError: `ttl` is "keep", but the transaction has deleted the key.
        """
        self._attempt.write(Op.put(key, value, ttl=ttl, grace=grace, lease=lease))

    def delete(self, key: str) -> None:
        """Deletes `key` at the commit. Raises RuntimeError if the transaction's function has returned."""
        self._attempt.write(Op.delete(key))
