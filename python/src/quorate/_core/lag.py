"""Compares a live copy with the leader's recent positions, because events also keep arriving from a node that lags."""

from __future__ import annotations

from collections import deque
from typing import NamedTuple

POLL_SECONDS = 4.0
TRUST_SECONDS = POLL_SECONDS + 3.0  # the next poll follows a heartbeat, and its position arrives with another
MAX_LAG_SECONDS = 6.0  # a node that keeps the copy waiting longer for a position leaves it stale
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
        self._goal = 0  # the leader's version by which the node is judged, until the copy has reached it
        self._waited = 0.0  # for the node, since the goal was set

    def on_poll(self, last_version: int, requested: float, version: int) -> None:
        """Takes the leader's position, while the copy is at `version`."""
        if version >= self._goal:
            self._goal, self._waited = last_version, 0.0
        self._awaited.append(_Position(last_version, requested))
        self.next_poll = requested + POLL_SECONDS

    def on_wait(self, seconds: float) -> None:
        """Only time with an empty stream counts against the node, unlike that in a listener or in a poll."""
        self._waited += seconds

    def fresh_at(self, version: int, arrival: float) -> float:
        """When a copy at this version was last up to date, given the arrival of its last event."""
        while self._awaited and self._awaited[0].last_version <= version:
            self._trusted_until = self._awaited.popleft().requested + TRUST_SECONDS
        return min(arrival, self._trusted_until)

    def is_excessive(self, version: int) -> bool:
        """Whether a node that has sent this version is too far behind the leader to stay with."""
        return version < self._goal and self._waited > MAX_LAG_SECONDS
