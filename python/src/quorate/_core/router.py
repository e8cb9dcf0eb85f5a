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

REFRESH_SECONDS = 10.0  # the pause between refreshes: nodes may join, and a better one may turn up
DOUBTED_SECONDS = 1.0  # the shortest pause if callers give up on their responses
REFRESH_TIMEOUT_SECONDS = 5.0
MAX_REPORTED_SECONDS = 20.0  # how long a reported URL gets the token without a check, or without a call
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
    """Refreshes its nodes and routes in the background, from the first route until `close`, also without calls."""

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
        self._route_until = -math.inf
        self._route_max_idle = math.inf
        self._route_used = -math.inf
        self._follower: Route | None = None
        self._follower_until = -math.inf
        self._follower_due = -math.inf  # after this time, a read from a follower triggers a refresh
        self._wants_follower = False  # whether the next refresh also searches for a follower
        self._refresher = runtime.routine(self._refresh, REFRESH_SECONDS, "quorate-refresh")
        self._refreshed = -math.inf  # when the latest search or refresh has ended; infinite during a refresh
        self._lagged_until: dict[Endpoint, float] = {}
        self._last_leader: Route | None = None
        self._newest_epoch = 0  # of all responses
        self._next_warning = -math.inf

    def current(self, now: float) -> Route | None:
        """Returns the route that needs no search at this time, if there is one."""
        if now >= self._route_until or now - self._route_used > self._route_max_idle:
            return None
        self._route_used = now
        return self._route

    def close(self) -> None:
        self._refresher.stop()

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
        """Returns the fastest follower. Waits only for the first search, or for a check of its URL."""
        now = self._runtime.now()
        if now >= self._follower_until:
            self._follower, self._follower_until = None, now + REFRESH_SECONDS
            await self._search_follower()
        elif now >= self._follower_due:
            self._wants_follower, self._follower_due = True, now + REFRESH_SECONDS
            self._refresher.hurry()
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

    async def probe_again(self, old: Route, timeout: float) -> Route | None:
        """Returns None unless the route's node responds."""
        expected = None if old.endpoint in self._given else old.identity()
        new = await probe(self._transport, old.endpoint, expected, timeout)
        return new if isinstance(new, Route) else None

    def on_lag(self, follower: Route) -> None:
        """A live copy is leaving this node, because it is too far behind the leader."""
        self._lagged_until[follower.endpoint] = self._runtime.now() + LAGGED_SECONDS

    def has_lagged(self, node: Route) -> bool:
        return not node.leads and self._runtime.now() < self._lagged_until.get(node.endpoint, -math.inf)

    def _lag_rank(self, node: Route) -> float:
        return self._lagged_until[node.endpoint] if self.has_lagged(node) else -math.inf

    def doubt(self, route: Route) -> None:
        """A caller has given up on a response. If all do so before their attempts time out, the node may be frozen."""
        if self._route is route and self._runtime.now() >= self._refreshed + DOUBTED_SECONDS:
            self._refresher.hurry()

    def on_epoch(self, epoch: int) -> None:
        """A response or a stream has shown this epoch. No failure need reveal a new leader, or new members."""
        if epoch > self._newest_epoch:
            self._newest_epoch = epoch
            if (route := self._route) and 0 < route.epoch < epoch:
                self._refresher.hurry()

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
            old, self._route = self._route, None  # if the search is cancelled, the route is gone
            route = await self._confirm_leader(old, shared.deadline) or await self._search_all(shared.deadline)
            self._route_used = self._runtime.now()
            self._adopt(route)
            return route
        except QuorateError as error:
            shared.failure = error
            raise
        finally:
            if self._search is shared:
                self._search = None
            shared.done.set()

    async def _refresh(self) -> None:
        """Calls keep their route meanwhile, and also if no node responds: a busy node may still serve them."""
        if self._runtime.is_inherited():
            return
        old, deadline = self._route, self._runtime.now() + REFRESH_TIMEOUT_SECONDS
        try:
            self._refreshed = math.inf
            try:
                route = await self._confirm_leader(old, deadline) or await self._search_all(deadline)
            except QuorateError:
                # An idle client gets no other sign that its token was replaced.
                await self._transport.reload_token(self._runtime.now() + CONFIRMATION_SECONDS)
            else:
                if self._route is old:  # otherwise, a call has learned something newer
                    self._adopt(route)
            if self._wants_follower:
                await self._search_follower()
        except Exception as error:  # such as a name lookup without a thread; later refreshes must still run
            self._runtime.log.warning("cannot refresh the list of nodes, and will keep trying: %r", error)
        finally:
            self._refreshed = self._runtime.now()

    async def _search_follower(self) -> None:
        self._wants_follower = False
        self._follower_due = self._runtime.now() + REFRESH_SECONDS
        search = Search(self._runtime, self._transport, FOLLOWER_SECONDS)
        follower = await search.find({**self._peers, **self._given}, _follows)
        self._follower_until = self._runtime.now() + self._start_refreshes(follower)
        self._follower = follower

    async def _confirm_leader(self, old: Route | None, deadline: float) -> Route | None:
        """Requests the status of the last leader alone, usually on an open connection."""
        if not old or not old.leads:
            return None
        new = await self.probe_again(old, min(CONFIRMATION_SECONDS, (deadline - self._runtime.now()) / 2))
        if new and new.leads and new.status.get("cluster_id") == old.status.get("cluster_id"):
            return new
        return None

    async def _search_all(self, deadline: float) -> Route:
        search = Search(self._runtime, self._transport, deadline - self._runtime.now())
        try:
            return await search.find({**self._peers, **self._given}, lambda node: node.leads) or search.fallback()
        except self._runtime.cancellation:
            if search.others:  # impatient callers might never wait out a leader that is out of reach
                self._route_used = self._runtime.now()
                self._adopt(search.fallback())
            raise

    def _adopt(self, route: Route) -> None:
        self._peers = route.peers() if route.leads else {**self._peers, **route.peers()}
        self._route_max_idle = self._start_refreshes(route)
        self._refreshed = self._runtime.now()
        self._route_until = self._refreshed + self._route_max_idle
        self._route = route
        if route.leads:
            self._on_leader(route)

    def _start_refreshes(self, route: Route | None) -> float:
        """Returns how long this new route lasts. After that time, a call waits for a search."""
        if not self._refresher.start():
            return REFRESH_SECONDS
        if route and self._transport.has_token and route.endpoint not in self._given:
            return MAX_REPORTED_SECONDS  # another cluster may take over the address
        return math.inf

    def _on_leader(self, leader: Route) -> None:
        last, self._last_leader = self._last_leader, leader
        if not last or last.endpoint != leader.endpoint:
            self._runtime.log.info("the leader is %s, in epoch %s", leader.endpoint.url, leader.epoch)
        if self._reporter and last and last.epoch != leader.epoch:
            self._reporter.on_leader_change(leader.endpoint.url, leader.epoch)


def _follows(route: Route) -> bool:
    return bool(route.status["role"] == "follower" and route.status.get("leader"))
