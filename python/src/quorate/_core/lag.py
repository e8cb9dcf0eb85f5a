"""Compares a live copy with the leader's recent positions, because events also keep arriving from a node that lags."""

from __future__ import annotations

from collections import deque
from typing import NamedTuple

POLL_SECONDS = 4.0
TRUST_SECONDS = POLL_SECONDS + 3.0  # the next poll follows a heartbeat, and its position arrives with another
MAX_LAG_SECONDS = 6.0  # a node that takes longer to reach a position leaves the copy stale
MAX_AWAITED = 3  # an older position than these could not make the copy current


class _Position(NamedTuple):
    last_version: int
    requested: float


class Lag:
    """Starts when the leader has reported a position that the copy must reach before any event counts."""

    def __init__(self, start: float) -> None:
        self.next_poll = start + POLL_SECONDS
        self._trusted_until = start + TRUST_SECONDS
        self._awaited: deque[_Position] = deque(maxlen=MAX_AWAITED)

    def on_poll(self, last_version: int, requested: float) -> None:
        self._awaited.append(_Position(last_version, requested))
        self.next_poll = requested + POLL_SECONDS

    def fresh_at(self, version: int, arrival: float) -> float:
        """When a copy at this version was last up to date, given the arrival of its last event."""
        while self._awaited and self._awaited[0].last_version <= version:
            self._trusted_until = self._awaited.popleft().requested + TRUST_SECONDS
        return min(arrival, self._trusted_until)

    def is_excessive(self, version: int, arrival: float) -> bool:
        """Whether a node that has sent this version is too far behind the leader to stay with."""
        return any(each.last_version > version and arrival - each.requested > MAX_LAG_SECONDS for each in self._awaited)
