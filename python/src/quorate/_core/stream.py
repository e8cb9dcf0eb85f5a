"""One connection of a watch, on whichever node can serve it."""

from __future__ import annotations

from dataclasses import replace
from typing import NamedTuple

from .._errors import HistoryGoneError, QuorateError, UnavailableError
from .._values import Revision
from .calls import Call, Calls
from .events import EventParser, Step
from .http import Request, Response
from .ports import Connection, NetworkError, NetworkTimeoutError
from .probe import Route
from .scope import Scope, closed_error
from .urls import encode_query

MAX_SILENCE_SECONDS = 3.0  # three heartbeats
UNDECIDED_SECONDS = 2.0  # how long a 410 waits for a node that fails. Some clients never reach the followers


class Filter(NamedTuple):
    prefix: str | None
    key: str | None = None


class Stream:
    def __init__(self, calls: Calls, route: Route, connection: Connection, response: Response) -> None:
        self.last_heard = calls.runtime.now()
        self._calls = calls
        self._route = route
        self._connection = connection
        self._response = response
        self._parser = EventParser()

    @property
    def held_back(self) -> bool:
        """Whether the node has last reported that an unconfirmed write delays the events."""
        return self._parser.held_back

    @property
    def is_on_leader(self) -> bool:
        return self._route.leads

    async def read(self, deadline: float) -> list[Step] | None:
        """Returns None if no data has arrived by the deadline. Raises NetworkError if the stream has failed."""
        body = self._response.take_body()  # may have arrived with the head
        if not body:
            if self._parser.cut or self._response.complete:
                raise NetworkError("the node has ended the watch")
            silent_at = self.last_heard + MAX_SILENCE_SECONDS
            try:
                self._response.feed(await self._connection.receive(min(deadline, silent_at)))
            except NetworkTimeoutError:
                if deadline < silent_at:
                    return None
                raise
            body, self.last_heard = self._response.take_body(), self._calls.runtime.now()
        steps = self._parser.feed(body)
        if steps and (position := steps[-1].position):
            self._calls.router.on_epoch(position.epoch)
        return steps

    def report_lag(self) -> None:
        """Makes the next streams prefer other nodes."""
        self._calls.router.on_lag(self._route)

    def abandon_node(self, error: NetworkError) -> None:
        """Starts a search, because a node that is cut off would accept the watch again."""
        self._calls.router.abandon_node(self._route.endpoint, f"{self._route.endpoint}: {error}")


async def open_stream(
    calls: Calls, keys: Filter, after: Revision | None, scope: Scope, others_first: bool = False
) -> Stream:
    """The connection stays in the scope, whose owner closes it."""
    call = _StreamCall(calls, keys, after, scope, others_first)
    response = await calls.observed(call, call.run(calls.runtime.now()))
    if not call.route or not scope.connection:  # the scope was aborted meanwhile
        raise closed_error()
    return Stream(calls, call.route, scope.connection, response)


class _StreamCall(Call[Response]):
    """Prefers the leader, whose events are the earliest. Tries the others if it lacks capacity or history."""

    def __init__(self, calls: Calls, keys: Filter, after: Revision | None, scope: Scope, others_first: bool) -> None:
        query = encode_query({"prefix": keys.prefix, "key": keys.key, "heartbeat": "1s"})
        super().__init__(calls, Request("GET", "/v1/watch", query, streams=True), _checked, scope)
        self._keys = keys
        self._others_first = others_first
        self._has_start = False
        self._limit: QuorateError | None = None  # the latest refusal of a node that is full
        self._gone: QuorateError | None = None  # the latest refusal of a node that lacks the history
        self._leaders_gone: QuorateError | None = None  # the leader's latest refusal, if that is a 410
        self._is_leader_full = False  # as of its latest refusal
        self._is_undecided = False  # whether one of the other nodes has neither accepted nor refused
        self._undecided_since: float | None = None  # when that has first delayed the leader's 410
        if after:
            self._start_after(after)

    async def run(self, start: float) -> Response:
        try:
            return await super().run(start)
        except UnavailableError:
            if self._leaders_gone and not self._is_aborted():
                raise self._leaders_gone from None
            if self._limit and not self._is_aborted():
                advice = "no node has capacity for the watch: close others, add nodes, or raise MAX_WATCHES"
                raise UnavailableError(f"{advice} ({self._limit})", self._limit.problem) from self._gone
            raise

    async def attempt(self, route: Route, timeout: float) -> Response:
        others_first, self._others_first = self._others_first or self._calls.router.has_lagged(route), False
        if others_first and (response := await self._attempt_others(route, timeout)):
            return response
        try:
            return await super().attempt(route, timeout)
        except QuorateError as refusal:
            if not self._note(refusal, route):
                raise
            first = refusal
        # A follower stands in for a leader that has not responded in time, but cannot speak for a full one.
        self._leaders_gone = first if isinstance(first, HistoryGoneError) and not self._is_leader_full else None
        if self._leaders_gone:
            self._limit = None  # only a node that is still full delays the 410
        if response := await self._attempt_others(route, timeout):
            return response
        if not self._limit and self._is_undecided and self._may_wait():
            raise UnavailableError(f"{route.endpoint} lacks the watch's history, and another node has failed")
        raise self._limit or first  # a node that is full may have the history

    def _may_wait(self) -> bool:
        now = self._calls.runtime.now()
        if self._undecided_since is None:
            self._undecided_since = now
        return now - self._undecided_since < UNDECIDED_SECONDS

    async def _attempt_others(self, preferred: Route, timeout: float) -> Response | None:
        others, is_complete = await self._calls.router.find_others(preferred)
        self._is_undecided = not is_complete
        for other in others:
            if not self._has_start:  # a follower that lags would start with writes from before this call
                self._start_after(await self._leaders_position())
            try:
                response = await super().attempt(other, timeout)
            except QuorateError as refusal:
                self._is_undecided |= not self._note(refusal, other)
            else:
                self.route = other
                return response
        return None

    def _note(self, refusal: QuorateError, route: Route) -> bool:
        """Returns whether the refusal concerns only that node's watches."""
        if isinstance(refusal, HistoryGoneError):
            self._gone = refusal
        elif refusal.code == "too_many_watches":
            self._limit = refusal
        else:
            return False
        if route.leads:
            self._is_leader_full = refusal is self._limit
            if self._is_leader_full:
                self._leaders_gone = None
        return True

    def _start_after(self, revision: Revision) -> None:
        self._request, self._has_start = replace(self._request, headers=f"Last-Event-ID: {revision}\r\n"), True

    async def _leaders_position(self) -> Revision:
        query = encode_query({"prefix": self._keys.key or self._keys.prefix, "limit": 1, "consistency": "confirmed"})
        listing = Request("GET", "/v1/kv", query)
        return await self._calls.read(listing, lambda page: Revision.parse(page.json()["revision"]), self._scope)


def _checked(response: Response) -> Response:
    if response.content_type != "text/event-stream":
        raise ValueError("not an event stream")
    return response
