"""What a call raises. The class says whether a write may have been applied."""

from __future__ import annotations

from typing import Any


class QuorateError(Exception):
    """A call has failed. `problem` is the node's problem document, or empty."""

    def __init__(self, message: str, problem: dict[str, Any] | None = None) -> None:
        super().__init__(message)
        self.problem = problem or {}


class UnknownOutcomeError(QuorateError):
    """The write may be applied, now or later."""


class NotAppliedError(QuorateError):
    """The write was not applied, and never will be."""


class ConditionFailedError(NotAppliedError):
    """A condition does not hold, or a lease has ended."""

    @property
    def index(self) -> int:
        """The first operation that has failed, counted from 0."""
        return int(self.problem.get("item", 1)) - 1


class RejectedError(NotAppliedError):
    """The request is invalid, forbidden or too large, or the nodes are too old for it."""


class UnavailableError(NotAppliedError):
    """No leader or no quorum was found in time."""


class LockLostError(NotAppliedError):
    """The lock is no longer held."""


class HistoryGoneError(RejectedError):
    """The node no longer has the writes that a watch needs."""
