"""What a client tells its listener."""

from __future__ import annotations

from dataclasses import dataclass
from datetime import datetime
from typing import Literal

CallKind = Literal[
    "get", "put", "delete", "increment", "batch", "delete_prefix", "list", "lock", "renewal", "watch", "status"
]
CallOutcome = Literal["success", "condition_failed", "rejected", "unavailable", "unknown", "cancelled"]


@dataclass(frozen=True)
class CallReport:
    """One request with all of its attempts. Later releases may add kinds.

    Attributes:
        kind: What was requested. A "list" is one page, and a "lock" is one poll of a wait.
        outcome: The class of `error`. An absent key is a "success".
        start: When the call began.
        duration: The seconds until it ended, including pauses and the wait behind other calls.
        attempts: How many times the request was given to a node; 0 if none was found.
        error: What the request has raised, unless it has succeeded or was cancelled.
    """

    kind: CallKind
    outcome: CallOutcome
    start: datetime
    duration: float
    attempts: int
    error: Exception | None


class ClientListener:
    """Observes a client, for metrics and traces. Override what you need.

    `on_call` runs in the thread or task that has made the request, so it sees its context variables. Neither method
    may block, or call the client. An exception is logged, and has no effect on the call.
    """

    def on_call(self, report: CallReport) -> None:
        """A request has ended. A call that makes several, such as `update`, reports each."""

    def on_leader_change(self, url: str, epoch: int) -> None:
        """The client has found a leader in another epoch than the last one."""
