"""The elections and registrations of `Client`."""

from __future__ import annotations

from typing import TypeVar

from .._core.keeper import Keeper
from .._operations import Duration, time_limit
from .driver import run

K = TypeVar("K", bound="BlockingKeeper")


class BlockingKeeper:
    def __init__(self, keeper: Keeper) -> None:
        self._keeper = keeper
        self.key = keeper.key.name

    def wait_ended(self, timeout: Duration | None = None) -> bool:
        """Waits until this is closed and its key is released, and returns whether it is.

        Args:
            timeout: How long to wait; None means no limit.

        Raises:
            RejectedError: The cluster has refused an election's lock for good.
            ValueError: The lock had w=0.
        """
        return run(self._keeper.wait_ended(time_limit(timeout)))

    def close(self) -> None:
        """Stops, and waits up to the client's timeout for the release of the key, which otherwise expires."""
        run(self._keeper.close())

    def __enter__(self: K) -> K:
        return self

    def __exit__(self, *_: object) -> None:
        self.close()


class Election(BlockingKeeper):
    """One candidate, on a thread of its own. `close` tells the task to stop, and releases the lock after it."""

    @property
    def is_leader(self) -> bool:
        """Whether the task is running, and its lock is held."""
        return self._keeper.is_held()


class Registration(BlockingKeeper):
    """A lease with its keys, which a thread creates again whenever the lease is lost."""

    @property
    def held(self) -> bool:
        """Whether the keys have been stored, and their lease cannot have expired yet."""
        return self._keeper.is_held()
