"""Tells the application's listener about requests and leaders."""

from __future__ import annotations

from collections.abc import Awaitable, Sequence
from datetime import datetime, timezone
from typing import Callable, TypeVar

from .._errors import ConditionFailedError, NotAppliedError, QuorateError, UnavailableError
from .._operations import Op
from .._reports import CallKind, CallOutcome, CallReport, ClientListener
from .._signals import reraise_if_from_handler
from .http import Request
from .ports import Runtime
from .refusals import is_absent_key

T = TypeVar("T")

KINDS_OF_OPERATIONS: dict[str, CallKind] = {"put": "put", "delete": "delete", "add": "increment"}
KINDS_OF_PATHS: dict[str, CallKind] = {"/v1/batch": "batch", "/v1/status": "status", "/v1/watch": "watch"}


class Reporter:
    def __init__(self, runtime: Runtime, listener: ClientListener) -> None:
        self._runtime = runtime
        self._listener = listener

    async def observe(self, kind: CallKind, attempts: Callable[[], int], call: Awaitable[T]) -> T:
        start, started = datetime.fromtimestamp(self._runtime.wall_clock_ms() / 1000, timezone.utc), self._runtime.now()

        def report(outcome: CallOutcome, error: Exception | None = None) -> None:
            duration = self._runtime.now() - started
            self._tell(lambda: self._listener.on_call(CallReport(kind, outcome, start, duration, attempts(), error)))

        try:
            result = await call
        except QuorateError as error:
            outcome = _outcome_of(error)
            report(outcome, None if outcome == "success" else error)
            raise
        except self._runtime.cancellation:
            report("cancelled")
            raise
        report("success")
        return result

    def on_leader_change(self, url: str, epoch: int) -> None:
        self._tell(lambda: self._listener.on_leader_change(url, epoch))

    def _tell(self, notify: Callable[[], None]) -> None:
        try:
            notify()
        except Exception as error:
            reraise_if_from_handler(error)
            self._runtime.log.exception("the client's listener has failed")


def kind_of(request: Request, operations: Sequence[Op], of_claim: bool) -> CallKind:
    if request.path == "/v1/kv":
        return "list" if request.method == "GET" else "delete_prefix"
    if request.hold:
        return "lock"
    if of_claim and request.method == "PUT" and operations[0]._needs_revision():
        return "renewal"
    if len(operations) == 1:
        return KINDS_OF_OPERATIONS[operations[0]._fields["op"]]
    return KINDS_OF_PATHS.get(request.path, "get")


def _outcome_of(error: QuorateError) -> CallOutcome:
    if is_absent_key(error):
        return "success"
    if isinstance(error, ConditionFailedError):
        return "condition_failed"
    if isinstance(error, UnavailableError):
        return "unavailable"
    return "rejected" if isinstance(error, NotAppliedError) else "unknown"
