"""Requests a node's status, which says whether the node leads and which other nodes exist."""

from __future__ import annotations

from typing import Any, NamedTuple

from .._errors import QuorateError, RejectedError, UnavailableError
from .._signals import reraise_if_from_handler
from .http import Request, Response
from .ports import NetworkError
from .tls import CertificateError
from .transport import Transport
from .urls import Endpoint


class Identity(NamedTuple):
    """The node to expect at a URL that another node has reported."""

    node_id: str
    cluster_id: str | None

    def matches(self, status: dict[str, Any]) -> bool:
        return status.get("id") == self.node_id and self.cluster_id in (None, status.get("cluster_id"))

    def is_cluster_of(self, response: Response) -> bool:
        """Whether a status, or the 401 in its place, names this cluster."""
        return self.cluster_id is not None and self.cluster_id == response.json().get("cluster_id")


class Route:
    """A node that has responded, with its status at that time."""

    def __init__(self, endpoint: Endpoint, status: dict[str, Any], is_direct: bool) -> None:
        self.endpoint = endpoint
        self.is_direct = is_direct  # whether the status has passed no proxy
        self.status = status
        self.leads = bool(status["role"] == "leader" and status.get("serving", True))
        self.sequenced = bool(status.get("sequenced_writes"))
        self.epoch: int = status.get("epoch", 0)
        self.leader: str | None = status.get("leader")  # the ID of the leader that this node knows

    def identity(self) -> Identity:
        return Identity(str(self.status.get("id")), self.status.get("cluster_id"))

    def peers(self) -> dict[Endpoint, Identity]:
        """The other nodes that this one reports."""
        peers = {}
        for url, node_id in self._reported_urls():
            try:
                # A client that uses TLS never falls back to plain HTTP.
                endpoint = Endpoint.parse(str(url).replace("http://", self.endpoint.scheme + "://", 1))
                peers[endpoint] = Identity(str(node_id), self.status.get("cluster_id"))
            except ValueError as error:
                reraise_if_from_handler(error)
        return peers

    def _reported_urls(self) -> list[tuple[object, object]]:
        leader = self.status.get("leader")
        urls: list[tuple[object, object]] = [(self.status.get("leader_url"), leader)]
        if leader and ":" in leader:  # an ID is a host and port, unless the operator has chosen another
            urls.append((f"http://{leader}", leader))
        for follower in self.status.get("followers", []):
            urls += [(follower.get(name), follower["id"]) for name in ("advertise_url", "url")]
        return [(url, node_id) for url, node_id in urls if url]


async def probe(
    transport: Transport, endpoint: Endpoint, expected: Identity | None, timeout: float
) -> Route | QuorateError:
    """`expected` is None for a URL that the application has given. A RejectedError means that no retry can help."""
    request = Request("GET", "/v1/status")
    try:
        response = await transport.send(endpoint, request, timeout, anonymous=expected is not None)
        # Seen from the client, as through a tunnel, a reported URL can lead to another cluster.
        if expected and transport.has_token and response.status in (200, 401):
            if not expected.is_cluster_of(response):
                return RejectedError(f"{endpoint} is not known to be a node of this cluster, so it gets no token")
            if response.status == 401:
                response = await transport.send(endpoint, request, timeout)
    except NetworkError as error:
        if isinstance(error.__cause__, CertificateError):
            return RejectedError(f"{endpoint}: {error}: check the URL, and ca or QUORATE_CA")
        return UnavailableError(f"cannot reach {endpoint}: {error}; check the URL, and that the node runs")
    return _interpret(response, endpoint, expected)


def _interpret(response: Response, endpoint: Endpoint, expected: Identity | None) -> Route | QuorateError:
    status = response.json()
    if response.status == 200 and "role" in status and "incarnation" in status:
        if expected and not expected.matches(status):
            return UnavailableError(f"{endpoint} belongs to another cluster")
        return Route(endpoint, status, response.is_direct)
    detail = status.get("detail", f"status {response.status} is not a node's response: check the URL and the proxy")
    kind = RejectedError if response.status in (401, 403, 426) else UnavailableError
    return kind(f"{endpoint}: {detail}", status)
