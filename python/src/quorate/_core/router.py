"""Chooses the node that gets a request: the leader, or else a follower that forwards it."""

from __future__ import annotations

import math
from collections.abc import Sequence
from dataclasses import dataclass

from .._errors import QuorateError, UnavailableError
from .ports import Latch, Runtime
from .probe import Identity, Route, probe
from .reporter import Reporter
from .search import Search
from .transport import Transport
from .urls import Endpoint

REFRESH_SECONDS = 10.0  # how long a choice stands: nodes may join, and a better one may turn up
DOUBTED_SECONDS = 1.0  # how long it stands if a caller has given up on a response
CONFIRMATION_SECONDS = 1.0  # how long the leader has to confirm its role before all nodes are probed
FOLLOWER_SECONDS = 1.0  # how long a read waits for a follower before it turns to the leader
LAGGED_SECONDS = 60.0  # how long a follower that has lagged is the last choice for a watch
WARNING_INTERVAL_SECONDS = 5.0


@dataclass
class _SharedSearch:
    owner: object
    deadline: float
    done: Latch
    failure: QuorateError | None = None


class Router:
    def __init__(
        self, runtime: Runtime, transport: Transport, given: Sequence[Endpoint], reporter: Reporter | None
    ) -> None:
        self._runtime = runtime
        self._transport = transport
        self._reporter = reporter
        self._given = dict.fromkeys(given)
        self._peers: dict[Endpoint, Identity] = {}
        self._search: _SharedSearch | None = None
        self._route: Route | None = None
        self._route_since = -math.inf
        self._route_until = -math.inf
        self._follower: Route | None = None
        self._follower_until = -math.inf
        self._lagged_until: dict[Endpoint, float] = {}
        self._last_leader: Route | None = None
        self._newest_epoch = 0  # of all responses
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
                shared = self._search = _SharedSearch(self._runtime.caller(), deadline, self._runtime.latch())
                return await self._runtime.shield(self._lead_search(shared))
            await shared.done.wait(min(deadline, shared.deadline))
            if shared.failure:
                raise type(shared.failure)(str(shared.failure), shared.failure.problem)
        return route

    async def find_follower(self) -> Route | None:
        """Returns the follower that has responded first. During a search, other callers get the previous one."""
        if self._runtime.now() >= self._follower_until:
            self._follower_until = self._runtime.now() + REFRESH_SECONDS
            search = Search(self._runtime, self._transport, FOLLOWER_SECONDS)
            self._follower = await search.find({**self._peers, **self._given}, _follows)
        return self._follower

    async def find_others(self, known: Route) -> tuple[list[Route], bool]:
        """Returns the other nodes that respond and know a leader, those with the fewest watches first.

        Nodes that have lagged come last, and the latest of them at the very end.
        Also returns whether they include every follower that the leader has not lost.
        """
        search = Search(self._runtime, self._transport, FOLLOWER_SECONDS)
        await search.find({**self._peers, **self._given}, lambda _: False)
        by_id = {node.status.get("id"): node for node in reversed(search.others) if node.status.get("leader")}
        leader = next((node for node in search.others if node.leads), known)
        reached = {follower["id"] for follower in leader.status.get("followers", ()) if "down_ms" not in follower}
        is_complete = reached <= by_id.keys()
        by_id.pop(known.status.get("id"), None)
        others = sorted(by_id.values(), key=lambda node: (self._lag_rank(node), node.status.get("watchers", 0)))
        return others, is_complete

    def on_lag(self, follower: Route) -> None:
        """A live copy is leaving this node, because it is too far behind the leader."""
        self._lagged_until[follower.endpoint] = self._runtime.now() + LAGGED_SECONDS

    def has_lagged(self, node: Route) -> bool:
        return not node.leads and self._runtime.now() < self._lagged_until.get(node.endpoint, -math.inf)

    def _lag_rank(self, node: Route) -> float:
        return self._lagged_until[node.endpoint] if self.has_lagged(node) else -math.inf

    def doubt(self, route: Route) -> None:
        """A caller has given up on a response. If all do so before their attempts time out, the node may be frozen."""
        if self._route is route:
            self._route_until = self._route_since + DOUBTED_SECONDS

    def on_epoch(self, epoch: int) -> None:
        """A response has shown this epoch. A former leader forwards requests, so no failure would reveal it."""
        if epoch > self._newest_epoch:
            self._newest_epoch = epoch
            if (route := self._route) and 0 < route.epoch < epoch:
                self._route_until = -math.inf

    def abandon_node(self, endpoint: Endpoint, reason: object) -> None:
        """For a stream, whose route may have been refreshed many times."""
        if (route := self._route) and route.endpoint == endpoint:
            self.abandon(route, reason)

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

    async def _lead_search(self, shared: _SharedSearch) -> Route:
        try:
            route = await self._confirm_leader(shared.deadline) or await self._search_all(shared.deadline)
            self._adopt(route)
            return route
        except QuorateError as error:
            shared.failure = error
            raise
        finally:
            if self._search is shared:
                self._search = None
            shared.done.set()

    async def _confirm_leader(self, deadline: float) -> Route | None:
        """Refreshes a route on an open connection. If that is cancelled, the route is gone."""
        old, self._route = self._route, None
        if not old or not old.leads:
            return None
        timeout = min(CONFIRMATION_SECONDS, (deadline - self._runtime.now()) / 2)
        expected = None if old.endpoint in self._given else old.identity()
        new = await probe(self._transport, old.endpoint, expected, timeout)
        if isinstance(new, Route) and new.leads and new.status.get("cluster_id") == old.status.get("cluster_id"):
            return new
        return None

    async def _search_all(self, deadline: float) -> Route:
        search = Search(self._runtime, self._transport, deadline - self._runtime.now())
        try:
            return await search.find({**self._peers, **self._given}, lambda node: node.leads) or search.fallback()
        except self._runtime.cancellation:
            if search.others:  # impatient callers might never wait out a leader that is out of reach
                self._adopt(search.fallback())
            raise

    def _adopt(self, route: Route) -> None:
        self._peers = route.peers() if route.leads else {**self._peers, **route.peers()}
        self._route_since = self._runtime.now()
        self._route_until = self._route_since + REFRESH_SECONDS
        self._route = route
        if route.leads:
            self._on_leader(route)

    def _on_leader(self, leader: Route) -> None:
        last, self._last_leader = self._last_leader, leader
        if not last or last.endpoint != leader.endpoint:
            self._runtime.log.info("the leader is %s, in epoch %s", leader.endpoint.url, leader.epoch)
        if self._reporter and last and last.epoch != leader.epoch:
            self._reporter.on_leader_change(leader.endpoint.url, leader.epoch)


def _follows(route: Route) -> bool:
    return bool(route.status["role"] == "follower" and route.status.get("leader"))
