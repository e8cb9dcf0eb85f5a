"""What a call raises. The class says whether a write may have been applied."""

from __future__ import annotations

from typing import Any

from ._values import WriteResult


def code_of(problem: dict[str, Any]) -> str | None:
    code = problem.get("code")
    return code if isinstance(code, str) else None


class QuorateError(Exception):
    """A call has failed. `problem` is the node's problem document, or empty.

    `code` is the cause that the node has named, such as "disk_full", or None. Later nodes may send new codes. A code
    describes one attempt, so only the class says whether the call may have been applied.
    """

    def __init__(self, message: str, problem: dict[str, Any] | None = None) -> None:
        super().__init__(message)
        self.problem = problem or {}
        self.code = code_of(self.problem)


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
    """The request is invalid, forbidden or too large."""

    _exceeds_proxy_limit = False  # only a node names a `code`


class UnavailableError(NotAppliedError):
    """No leader or no quorum was found in time."""


class LockLostError(NotAppliedError):
    """The lock is no longer held."""


class HistoryGoneError(RejectedError):
    """The node no longer has the writes that a watch needs."""


class GroupsFailedError(QuorateError):
    """Some groups of `write_groups` have failed. Each group's index is either in `applied` or in `failures`.

    A group with an UnknownOutcomeError may be applied. One that was never sent has an UnavailableError.
    """

    def __init__(self, applied: dict[int, WriteResult], failures: dict[int, QuorateError]) -> None:
        index, first = next(iter(failures.items()))
        total = len(applied) + len(failures)
        super().__init__(f"{len(failures)} of {total} groups have failed, first the one at index {index}: {first}")
        self.applied = applied
        self.failures = failures

    def __reduce__(self) -> tuple[Any, ...]:
        return type(self), (self.applied, self.failures)
