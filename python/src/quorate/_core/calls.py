"""Runs a request through its attempts, until it has a result or its time is up."""

from __future__ import annotations

from collections.abc import Awaitable, Sequence
from functools import partial
from typing import Callable, Generic, TypeVar

from .._errors import ConditionFailedError, QuorateError, RejectedError, UnavailableError, UnknownOutcomeError
from .._operations import Op
from .._reports import CallKind, ClientListener
from .._signals import reraise_if_from_handler
from .._values import MALFORMED
from .admission import Admission
from .backoff import Backoff
from .http import Request, Response
from .monitor import RouteMonitor
from .ports import Credentials, NetworkError, Runtime
from .probe import Route
from .refusals import is_queue_full, refusal
from .reporter import Reporter, kind_of
from .router import FOLLOWER_SECONDS, Router
from .scope import Scope, closed_error
from .transport import NotSentError, Transport
from .urls import Endpoint
from .writes import Slot, Write

T = TypeVar("T")
Parser = Callable[[Response], T]  # converts a 200, and raises one of MALFORMED unless a node has sent it

FIRST_ATTEMPT_SECONDS = 2.0  # short, to get away from a frozen node
MAX_ATTEMPT_SECONDS = 60.0
MAX_LONG_ATTEMPT_SECONDS = 3600.0  # the longest timeout that a node takes
RESPONSE_GRACE_SECONDS = 1.0  # how long after a node's own timeout its response may arrive


class Calls:
    """What the calls of a session share. A call with a scope, such as a renewal, never queues behind others."""

    def __init__(
        self,
        runtime: Runtime,
        endpoints: Sequence[Endpoint],
        credentials: Credentials,
        timeout: float,
        listener: ClientListener | None,
    ) -> None:
        self.runtime = runtime
        self.credentials = credentials
        self.timeout = timeout
        self.transport = Transport(runtime, credentials)
        self._reporter = Reporter(runtime, listener) if listener else None
        self.router = Router(runtime, self.transport, endpoints, self._reporter)
        self.closing = False  # nothing new is opened, but tasks under a lock may still make calls
        self.closed = False  # Invariant: implies `closing`.
        self._free_slots: list[Slot] = []
        self._monitor: RouteMonitor | None = None  # of the latest route with a long attempt
        self._reads = Admission(runtime, runtime.max_calls) if runtime.max_calls else None
        self._writes = Admission(runtime, runtime.max_calls) if runtime.max_calls else None

    def read(self, request: Request, parse: Parser[T], scope: Scope | None = None) -> Awaitable[T]:
        call = Call(self, request, parse, scope)
        result = self._admit(None if scope else self._reads, call.run)
        return self.observed(call, result) if self._reporter else result

    def read_from(self, follower: Route, request: Request, parse: Parser[T]) -> Awaitable[T]:
        """Makes a single attempt at a follower."""
        call = Call(self, request, parse)
        return self.observed(call, self._admit(self._reads, lambda _: call.attempt(follower, FOLLOWER_SECONDS)))

    def write(
        self, request: Request, operations: Sequence[Op], parse: Parser[T], scope: Scope | None = None
    ) -> Awaitable[T]:
        """Raises UnknownOutcomeError in place of any error that does not prove that the write was not applied."""
        write = Write(self.runtime, self._free_slots, operations)
        call = Call(self, request, parse, scope, write)

        async def run(start: float) -> T:
            try:
                return await call.run(start)
            except QuorateError as error:
                if write.is_settled_by(error):
                    raise
                raise UnknownOutcomeError(f"the write may or may not be applied: {error}", error.problem) from None
            finally:
                write.end()

        result = self._admit(None if scope else self._writes, run)
        return self.observed(call, result) if self._reporter else result

    def observed(self, call: Call[T], result: Awaitable[T]) -> Awaitable[T]:
        return self._reporter.observe(call.kind(), lambda: call.attempts, result) if self._reporter else result

    def monitor(self, route: Route) -> RouteMonitor:
        """The monitor that the long attempts on this route share."""
        monitor = self._monitor
        if not monitor or monitor.route is not route:
            monitor = self._monitor = RouteMonitor(self.runtime, self.router, route)
        return monitor

    def _admit(self, admission: Admission | None, run: Callable[[float], Awaitable[T]]) -> Awaitable[T]:
        return self._run_in_turn(admission, run) if admission else run(self.runtime.now())

    async def _run_in_turn(self, admission: Admission, run: Callable[[float], Awaitable[T]]) -> T:
        start = await admission.enter()
        try:
            if self.runtime.now() >= start + self.timeout:
                raise UnavailableError("the cluster has served none of the earlier calls in time")
            result = await run(start)
        except (ConditionFailedError, RejectedError):
            admission.last_response = self.runtime.now()
            raise
        finally:
            admission.leave()
        admission.last_response = self.runtime.now()
        return result


class Call(Generic[T]):
    """One request with its retries.

    Attempts are short, but each one joins the end of the leader's queue. So once a write has timed out there, its
    further attempts are long: they get all the remaining time, and a `RouteMonitor` ends them if the node fails.
    """

    def __init__(
        self, calls: Calls, request: Request, parse: Parser[T], scope: Scope | None = None, write: Write | None = None
    ) -> None:
        self.route: Route | None = None  # of the latest attempt, unless its search has failed
        self.attempts = 0
        self._calls = calls
        self._request = request
        self._parse = parse
        self._scope = scope
        self._write = write
        self._attempt_limit = FIRST_ATTEMPT_SECONDS
        self._timed_out_in_queue = False
        self._redirected = False
        self._failure: QuorateError | None = None

    def kind(self) -> CallKind:
        return kind_of(self._request, self._write.operations if self._write else (), self._scope is not None)

    async def run(self, start: float) -> T:
        calls, runtime = self._calls, self._calls.runtime
        deadline = start + calls.timeout + self._request.hold
        if self._scope:
            deadline = min(deadline, self._scope.deadline)
        backoff: Backoff | None = None  # most calls never need one
        while not self._is_aborted():
            token, started = calls.credentials.token, runtime.now()
            try:
                self.route = calls.router.current(started)
                if self.route:
                    return await self.attempt(self.route, self._attempt_timeout(deadline - started))
                self.route = await calls.router.find(self._timeout(deadline - started))
                return await self.attempt(self.route, self._attempt_timeout(deadline - runtime.now()))
            except UnavailableError as error:
                self._failure = self._on_unavailable(error, started, deadline)
                if not self._may_repeat(error):
                    raise
            except RejectedError as error:
                if error.problem.get("status") != 401 or not await self._has_new_token(token, deadline):
                    raise
                self._failure = error
            if backoff is None:
                backoff = Backoff(runtime, deadline)
            if not self._is_aborted() and not await backoff.pause():
                raise self._failure
        raise closed_error()

    async def attempt(self, route: Route, timeout: float) -> T:
        """Sends the request once. Raises UnavailableError if another attempt may succeed."""
        if self._is_aborted():
            raise closed_error()
        request = self._request.for_attempt(timeout, self._headers(route), route.is_direct)
        self.attempts += 1
        try:
            response = await self._send(route, request, timeout + RESPONSE_GRACE_SECONDS)
        except NetworkError as error:
            if self._write and not isinstance(error, NotSentError):
                self._write.in_doubt = True
            raise UnavailableError(f"{route.endpoint}: {error}") from None
        except self._calls.runtime.cancellation:
            self._calls.router.doubt(route)
            raise
        if response.status == 200:
            response.takes_plain = request.takes_plain
            try:
                return self._parse(response)
            except MALFORMED as error:
                reraise_if_from_handler(error)
        raise refusal(route.endpoint, response, self._write)

    def _send(self, route: Route, request: Request, timeout: float) -> Awaitable[Response]:
        send = partial(self._calls.transport.send, route.endpoint, request, timeout, self._scope)
        return self._calls.monitor(route).guard(send, self._scope) if self._timed_out_in_queue else send()

    def _may_repeat(self, error: UnavailableError) -> bool:
        if self._calls.runtime.is_inherited():
            return False
        if self._request.hold and is_queue_full(error):
            return False  # the waiter has a better way
        return not self._write or self._write.is_repeatable

    def _is_aborted(self) -> bool:
        return self._scope.aborted if self._scope else self._calls.closed

    def _timeout(self, left: float) -> float:
        return self._attempt_limit if left > self._attempt_limit else max(left, 0.001)

    def _attempt_timeout(self, left: float) -> float:
        return min(max(left, 0.001), MAX_LONG_ATTEMPT_SECONDS) if self._timed_out_in_queue else self._timeout(left)

    def _headers(self, route: Route) -> str:
        headers = self._write.header(route) if self._write else ""
        if self._redirected or not route.leads:
            headers += "Follower-Writes: forward\r\n"
        return headers

    def _on_unavailable(self, error: UnavailableError, started: float, deadline: float) -> QuorateError:
        """Prepares the next attempt. Returns the error to raise if there is no time for one."""
        now, status = self._calls.runtime.now(), error.problem.get("status")
        self._redirected |= status == 307
        was_queued = error.code == "queue_timeout"
        self._timed_out_in_queue |= was_queued
        if self.route and status != 429 and not was_queued and not self._is_aborted():
            self._calls.router.abandon(self.route, error)
        if now - started >= self._attempt_limit:  # the node or the link may only be slow
            self._attempt_limit = min(2 * self._attempt_limit, MAX_ATTEMPT_SECONDS)
        if self._failure and not status and now >= deadline:
            return self._failure  # says more than an attempt that the deadline has cut short
        return error

    async def _has_new_token(self, refused: str, deadline: float) -> bool:
        await self._calls.transport.reload_token(deadline)
        return self._calls.credentials.token != refused
