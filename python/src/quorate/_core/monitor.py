"""Tells a long queue from a failed node, for the attempts that wait on one route."""

from __future__ import annotations

import math
from collections.abc import Awaitable
from typing import Callable

from .._errors import QuorateError
from .http import Response
from .ports import Group, NetworkError, NetworkTimeoutError, Runtime
from .probe import Route
from .router import Router
from .scope import Scope

INTERVAL_SECONDS = 1.0
TIMEOUT_SECONDS = 2.0
POLL_SECONDS = 0.25


class RouteMonitor:
    """Has no thread or task of its own: the waiting attempts take turns at the checks."""

    def __init__(self, runtime: Runtime, router: Router, route: Route) -> None:
        self.route = route
        self._runtime = runtime
        self._router = router
        self._is_replaced = False
        self._next_check = -math.inf  # infinite during a check

    async def guard(self, send: Callable[[], Awaitable[Response]], scope: Scope | None) -> Response:
        """Returns the response, or raises NetworkError once there is a better route."""
        race: Group[Response | Exception] = self._runtime.group()
        try:
            race.start(_outcome_of(send))
            race.start(self._wait_until_replaced())
            outcome = await race.next(math.inf)
        finally:
            await race.close()
        if isinstance(outcome, Response):
            return outcome
        if scope:
            scope.disconnect()  # an interrupted grant leaves its connection half open
        raise outcome or NetworkTimeoutError()

    async def _wait_until_replaced(self) -> NetworkError:
        await self._runtime.sleep(INTERVAL_SECONDS)
        while not self._is_replaced:
            if self._runtime.now() < self._next_check:
                await self._runtime.sleep(POLL_SECONDS)
                continue
            self._next_check = math.inf
            try:
                self._is_replaced = await self._finds_better_route()
            finally:
                self._next_check = self._runtime.now() + INTERVAL_SECONDS
        return NetworkError("the node has stopped responding, or another node leads")

    async def _finds_better_route(self) -> bool:
        own = await self._router.probe_again(self.route, TIMEOUT_SECONDS)
        has_leader = bool(own and own.leader)
        if own and has_leader and self._is_unchanged(own):
            return False
        self._router.abandon_node(self.route.endpoint, f"{self.route.endpoint} does not serve a waiting write")
        try:
            found = await self._router.find(TIMEOUT_SECONDS)
        except QuorateError:
            return False  # another attempt would only lose the place in the queue
        bypasses_failure = not has_leader and bool(found.leader) and found.endpoint != self.route.endpoint
        return bypasses_failure or self._has_another_leader(found)

    def _is_unchanged(self, own: Route) -> bool:
        return (own.leads or own.status["role"] != "leader") and not self._has_another_leader(own)

    def _has_another_leader(self, found: Route) -> bool:
        """A leader keeps its queue when it begins a new epoch, as for a membership change."""
        return found.leader not in (None, self.route.leader) and found.epoch > self.route.epoch


async def _outcome_of(send: Callable[[], Awaitable[Response]]) -> Response | Exception:
    try:
        return await send()
    except (NetworkError, QuorateError) as error:
        return error
