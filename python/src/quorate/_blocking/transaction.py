"""The transaction of `Client`."""

from __future__ import annotations

from collections.abc import Iterable

from .._handles import TransactionHandle
from .._values import Entry
from .driver import run


class Transaction(TransactionHandle):
    """The reads and writes of one run of the function of `transact`."""

    def get(self, key: str) -> Entry | None:
        """Reads a key, which must then stay unchanged, or absent, for the transaction to commit.

        Args:
            key: The key. If this transaction has written it, the entry has that value, and the revision 0.0.

        Raises:
            RejectedError: The request is invalid or forbidden.
            UnavailableError: No leader was found in time.
            RuntimeError: The transaction's function has returned.
        """
        return run(self._attempt.get(key))

    def get_all(self, keys: Iterable[str]) -> dict[str, Entry]:
        """Like `get` for up to 1,000 `keys`, in one request. The result has the given order, and omits absent keys."""
        return run(self._attempt.get_all(keys))
