"""The watch of `Client`."""

from __future__ import annotations

import sys
from collections.abc import Iterator

from .._core.subscription import Subscription
from .._operations import Duration, time_limit
from .._values import Event, Revision
from .driver import run
from .sessions import ProcessSessions


class Watch(Iterator[Event]):
    """Iterates over writes, each once and in order. One thread iterates, and any thread may close."""

    def __init__(self, sessions: ProcessSessions, subscription: Subscription) -> None:
        self._sessions = sessions
        self._subscription = subscription

    @property
    def position(self) -> Revision:
        """The `after` of a watch that continues this one. It never points into a batch."""
        return self._subscription.position

    @position.setter
    def position(self, position: Revision) -> None:
        """Sets where the watch resumes when it next reconnects."""
        self._subscription.position = position

    def next(self, timeout: Duration | None = None) -> Event | None:
        """Returns the next event, or None if the watch is closed.

        Args:
            timeout: How long to wait; None means no limit. A watch that must reconnect can take a second longer.

        Raises:
            TimeoutError: No event has arrived in time. The watch stays open.
            HistoryGoneError: The watch has fallen further behind than the node's history.
            RejectedError: A node has refused to resume the watch.
            RuntimeError: Another thread is waiting for this watch.
        """
        self._sessions.current().adopt(self._subscription)
        return run(self._subscription.next(time_limit(timeout)))

    def close(self) -> None:
        """Closes the connection, and ends the iteration, also of a thread that is waiting."""
        self._subscription.close()

    def __next__(self) -> Event:
        if event := self.next():
            return event
        raise StopIteration

    def __enter__(self) -> Watch:
        return self

    def __exit__(self, *_: object) -> None:
        self.close()

    def __del__(self) -> None:
        if sys is not None and not sys.is_finalizing():
            self.close()
