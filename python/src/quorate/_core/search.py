"""Probes all known nodes at once, so that a frozen node delays nothing."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Callable

from .._errors import QuorateError, RejectedError, UnavailableError
from .ports import Group, Runtime
from .probe import Identity, Route, probe
from .transport import Transport
from .urls import Endpoint

AFTER_FIRST_RESPONSE_SECONDS = 0.75
PROBE_GRACE_SECONDS = 0.05  # lets a probe time out by itself, because it knows which step has taken too long


class Search:
    """One search, which also probes the nodes that the responses name."""

    def __init__(self, runtime: Runtime, transport: Transport, timeout: float) -> None:
        self.others: list[Route] = []  # the nodes that have responded, but were not wanted
        self._runtime = runtime
        self._transport = transport
        self._timeout = timeout
        self._deadline = runtime.now() + timeout + PROBE_GRACE_SECONDS
        self._probes: Group[Route | QuorateError] = runtime.group()
        self._probed: set[Endpoint] = set()
        self._failures: list[QuorateError] = []

    async def find(self, nodes: Mapping[Endpoint, Identity | None], wanted: Callable[[Route], bool]) -> Route | None:
        """Returns the first wanted node that responds."""
        try:
            self._start(nodes)
            while self._probes and (outcome := await self._probes.next(self._deadline)):
                if isinstance(outcome, QuorateError):
                    self._failures.append(outcome)
                elif wanted(outcome):
                    return outcome
                else:
                    self._on_other_node(outcome)
            return None
        finally:
            await self._probes.close()

    def fallback(self) -> Route:
        """Returns any node that has responded, preferably one that knows the newest leader, or raises the reason."""
        if self.others:
            return max(self.others, key=lambda other: (bool(other.status.get("leader")), other.epoch))
        reasons = sorted(map(str, self._failures))
        if len(self._failures) < len(self._probed):
            reasons.append("no response in time from " + " or ".join(sorted(map(str, self._probed))))
        elif all(isinstance(failure, RejectedError) for failure in self._failures):
            problem = next((failure.problem for failure in self._failures if failure.problem), None)
            raise RejectedError("; ".join(reasons), problem)
        raise UnavailableError("; ".join(reasons))

    def _start(self, nodes: Mapping[Endpoint, Identity | None]) -> None:
        for endpoint in nodes.keys() - self._probed:
            self._probed.add(endpoint)
            self._probes.start(probe(self._transport, endpoint, nodes[endpoint], self._timeout))

    def _on_other_node(self, route: Route) -> None:
        self.others.append(route)
        self._deadline = min(self._deadline, self._runtime.now() + AFTER_FIRST_RESPONSE_SECONDS)
        self._start(route.peers())
