"""Finds the node that gets the requests: the leader, or else a follower that forwards them."""

from __future__ import annotations

import queue
import ssl
import threading
import time
from contextlib import suppress
from dataclasses import dataclass
from typing import Any

from ._errors import QuorateError, RejectedError, UnavailableError
from ._transport import BROKEN, Request, Transport, checked_url

AFTER_FIRST_RESPONSE_SECONDS = 0.75
PROVISIONAL_SECONDS = 10.0


@dataclass
class Route:
    url: str
    status: dict[str, Any]
    found: float

    @property
    def leads(self) -> bool:
        return bool(self.status["role"] == "leader" and self.status.get("serving", True))

    @property
    def sequenced(self) -> bool:
        return bool(self.status.get("sequenced_writes"))

    def is_current(self) -> bool:
        return (self.leads and self.sequenced) or time.monotonic() < self.found + PROVISIONAL_SECONDS

    def peers(self) -> dict[str, tuple[str, str | None]]:
        """The URLs that this node reports, each with the node ID and cluster ID to expect there."""
        status, peers = self.status, {}
        scheme, leader = self.url.split("://")[0], status.get("leader")
        named = [(status.get("leader_url"), leader)]
        if leader and ":" in leader:  # an ID is a host and port, unless the operator has chosen another
            named.append((f"{scheme}://{leader}", leader))
        named += [(f.get(name), f["id"]) for f in status.get("followers", []) for name in ("advertise_url", "url")]
        for url, node_id in named:
            with suppress(ValueError):
                # A client that uses TLS never falls back to plain HTTP.
                url = checked_url(str(url).replace("http://", scheme + "://", 1))
                peers[url] = (str(node_id), status.get("cluster_id"))
        return peers


class Router:
    """Thread-safe. One thread searches at a time, and the others use its result."""

    def __init__(self, urls: list[str], transport: Transport) -> None:
        self._given = urls
        self._transport = transport
        self._searching = threading.Lock()
        self._peers: dict[str, tuple[str, str | None]] = {}
        self._route: Route | None = None

    def route(self, timeout: float) -> Route:
        """Raises RejectedError if no URL can work with the client's settings, and otherwise UnavailableError."""
        route = self._route
        if route and route.is_current():
            return route
        deadline = time.monotonic() + timeout
        if not self._searching.acquire(timeout=timeout):
            raise UnavailableError("no node has responded in time")
        try:
            route = self._route
            if not route or not route.is_current():
                route = self._route = self._search(deadline)
            return route
        finally:
            self._searching.release()

    def abandon(self, route: Route | None = None) -> None:
        """Makes the next call search, unless another thread has already replaced this route."""
        if route is None or self._route is route:
            self._route = None

    def _search(self, deadline: float) -> Route:
        """Probes all URLs at once, so that a frozen node delays nothing."""
        outcomes: queue.SimpleQueue[Route | QuorateError] = queue.SimpleQueue()
        probed: set[str] = set()
        others: list[Route] = []
        failures: list[QuorateError] = []
        timeout = max(deadline - time.monotonic(), 0.001)
        while True:
            for url in {*self._given, *self._peers} - probed:
                probed.add(url)
                expected = None if url in self._given else self._peers[url]
                probe = (url, expected, timeout)
                threading.Thread(target=lambda p: outcomes.put(self._probe(*p)), args=[probe], daemon=True).start()
            if len(others) + len(failures) == len(probed):
                break
            try:
                outcome = outcomes.get(timeout=max(deadline - time.monotonic(), 0))
            except queue.Empty:
                failures.append(UnavailableError("no response in time from " + " or ".join(sorted(probed))))
                break
            if isinstance(outcome, QuorateError):
                failures.append(outcome)
            elif outcome.leads:
                self._peers = outcome.peers()
                return outcome
            else:
                others.append(outcome)
                self._peers.update(outcome.peers())
                deadline = min(deadline, time.monotonic() + AFTER_FIRST_RESPONSE_SECONDS)
        if others:
            return max(others, key=lambda other: bool(other.status.get("leader")))
        rejected = all(isinstance(failure, RejectedError) for failure in failures)
        message = "; ".join(sorted(map(str, failures)))
        raise RejectedError(message, failures[0].problem) if rejected else UnavailableError(message)

    def _probe(self, url: str, expected: tuple[str, str | None] | None, timeout: float) -> Route | QuorateError:
        request = Request("GET", "/v1/status")
        try:
            response = self._transport.send(url, request, timeout, anonymous=expected is not None)
            # A reported URL gets the token only if a secured node listens there.
            if expected and 'realm="quorate"' in response.headers.get("WWW-Authenticate", ""):
                response = self._transport.send(url, request, timeout)
        except BROKEN as error:
            if isinstance(error.__cause__, ssl.SSLCertVerificationError):
                return RejectedError(f"{url}: {error.__cause__.verify_message}: check the URL, and ca or QUORATE_CA")
            return UnavailableError(f"cannot reach {url}: {error}; check the URL, and that the node runs")
        status = response.json
        if response.status == 200 and "role" in status and "incarnation" in status:
            if expected and (status.get("id") != expected[0] or expected[1] not in (None, status.get("cluster_id"))):
                return UnavailableError(f"{url} belongs to another cluster")
            return Route(url, status, time.monotonic())
        detail = status.get("detail", f"status {response.status} is not a node's response: check the URL and the proxy")
        return (RejectedError if response.status in (401, 403, 426) else UnavailableError)(f"{url}: {detail}", status)
