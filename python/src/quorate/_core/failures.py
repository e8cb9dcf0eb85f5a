"""Failures in the background, which no call can raise: which ones to wait out, and when to warn of them."""

from __future__ import annotations

import math

from .._errors import QuorateError, RejectedError
from .calls import Calls
from .ports import Credentials

REFUSED_PAUSE_SECONDS = 1.0


def may_pass(error: QuorateError, credentials: Credentials) -> bool:
    """Whether the same request may succeed later. Only a node can refuse for good: a proxy or a certificate cannot."""
    status = error.problem.get("status")
    if not isinstance(error, RejectedError) or not isinstance(status, int):
        return True
    return status >= 500 or (status == 401 and credentials.has_token_file)


class FailureLog:
    """Warns once of each kind of failure between two successes. `action` is a text such as "renew the lock job"."""

    def __init__(self, calls: Calls, action: str) -> None:
        self._calls = calls
        self._action = action
        self._reported: set[str] = set()
        self._first_break = math.inf

    def on_failure(self, error: Exception) -> None:
        status = error.problem.get("status") if isinstance(error, QuorateError) else None
        kind = f"{type(error).__name__} {status}"
        if kind not in self._reported:
            self._reported.add(kind)
            self._calls.runtime.log.warning("cannot %s, and will keep trying: %s", self._action, str(error))

    def on_break(self, error: Exception) -> None:
        """A broken stream is routine, unless none has worked for the client's timeout."""
        now = self._calls.runtime.now()
        self._first_break = min(self._first_break, now)
        if now - self._first_break >= self._calls.timeout:
            self.on_failure(error)

    def on_success(self) -> None:
        self._reported.clear()
        self._first_break = math.inf
