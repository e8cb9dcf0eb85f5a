"""Chooses the node that gets a request: the leader, or else a follower that forwards it."""

from __future__ import annotations

import math
from collections.abc import Sequence
from dataclasses import dataclass

from .._errors import QuorateError, UnavailableError
from .ports import Latch, Runtime
from .probe import Identity, Route
from .search import Search
from .transport import Transport
from .urls import Endpoint

PROVISIONAL_SECONDS = 10.0  # how long a choice stands if a better one may turn up
FOLLOWER_SECONDS = 1.0  # how long a read waits for a follower before it turns to the leader
WARNING_INTERVAL_SECONDS = 5.0


@dataclass
class _SharedSearch:
    owner: object
    deadline: float
    done: Latch
    failure: QuorateError | None = None


class Router:
    def __init__(self, runtime: Runtime, transport: Transport, given: Sequence[Endpoint]) -> None:
        self._runtime = runtime
        self._transport = transport
        self._given = dict.fromkeys(given)
        self._peers: dict[Endpoint, Identity] = {}
        self._search: _SharedSearch | None = None
        self._route: Route | None = None
        self._route_until = -math.inf
        self._follower: Route | None = None
        self._follower_until = -math.inf
        self._logged_leader: Endpoint | None = None
        self._next_warning = -math.inf

    def current(self, now: float) -> Route | None:
        return self._route if now < self._route_until else None

    async def find(self, timeout: float) -> Route:
        """Raises RejectedError if no URL can work with the client's settings, and otherwise UnavailableError."""
        deadline = self._runtime.now() + timeout
        while not (route := self.current(now := self._runtime.now())):
            if now >= deadline:
                raise UnavailableError("no node has responded in time")
            shared = self._search
            # A search makes no progress while a signal handler or a finalizer runs on its thread.
            if not shared or shared.owner == self._runtime.caller() or now >= shared.deadline:
                return await self._lead_search(deadline)
            await shared.done.wait(min(deadline, shared.deadline))
            if shared.failure:
                raise type(shared.failure)(str(shared.failure), shared.failure.problem)
        return route

    async def find_follower(self) -> Route | None:
        """Returns the follower that has responded first. During a search, other callers get the previous one."""
        if self._runtime.now() >= self._follower_until:
            self._follower_until = self._runtime.now() + PROVISIONAL_SECONDS
            search = Search(self._runtime, self._transport, FOLLOWER_SECONDS)
            self._follower = await search.find({**self._peers, **self._given}, _follows)
        return self._follower

    def abandon(self, route: Route, reason: object) -> None:
        """Stops using a route, unless another caller has already replaced it."""
        if self._route is route:
            self._route = None
        elif self._follower is route:
            self._follower = None
        else:
            return
        if self._runtime.now() >= self._next_warning:
            self._next_warning = self._runtime.now() + WARNING_INTERVAL_SECONDS
            self._runtime.log.warning("a request to Quorate has failed, searching for another node: %s", str(reason))

    async def _lead_search(self, deadline: float) -> Route:
        shared = _SharedSearch(self._runtime.caller(), deadline, self._runtime.latch())
        try:
            self._search = shared
            search = Search(self._runtime, self._transport, deadline - self._runtime.now())
            route = await search.find({**self._peers, **self._given}, lambda node: node.leads) or search.fallback()
            self._adopt(route)
            return route
        except QuorateError as error:
            shared.failure = error
            raise
        finally:
            if self._search is shared:
                self._search = None
            shared.done.set()

    def _adopt(self, route: Route) -> None:
        self._peers = route.peers() if route.leads else {**self._peers, **route.peers()}
        self._route_until = math.inf if route.leads and route.sequenced else self._runtime.now() + PROVISIONAL_SECONDS
        self._route = route
        if route.leads and route.endpoint != self._logged_leader:
            self._logged_leader = route.endpoint
            self._runtime.log.info("the leader is %s, in epoch %s", route.endpoint.url, route.status.get("epoch"))


def _follows(route: Route) -> bool:
    return bool(route.status["role"] == "follower" and route.status.get("leader"))
