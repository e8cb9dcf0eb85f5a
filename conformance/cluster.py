"""The roles of a scenario's nodes, and what a node in each role does with a request."""

from __future__ import annotations

import secrets
from dataclasses import replace
from typing import Callable

from . import responses
from .epochs import Epochs
from .messages import Request, Response, encode_json
from .node import Node
from .real_node import RealNode
from .rules import is_status, is_watch, is_write

STATUS = Request("GET", "/v1/status")
SHARED_STATUS_FIELDS = (
    *("incarnation", "last_version", "applied_version", "confirmed_version", "watchers", "write_quorum"),
    *("sequenced_writes", "transactions", "write_lists"),
)


class Cluster:
    """Starts with its first node as the leader. All nodes have the data of the real node."""

    def __init__(self, real: RealNode, log: Callable[[str], None], size: int, tls: bool) -> None:
        self.nodes: list[Node] = []
        self.token: str | None = None  # what every request needs
        self.forwards = False  # whether followers also forward requests that lack the header Follower-Writes
        self.acks = 1  # how many followers each write has, and needs
        self.id = secrets.token_hex(8)
        self._real = real
        self._log = log
        self._epochs = Epochs(real.json(STATUS)["epoch"])
        self.lineage: list[dict[str, object]] = [{"id": secrets.token_hex(8), "epoch": self.epoch}]
        for _ in range(size):
            self.add_node(tls)
        self.leader: Node | None = self.nodes[0]

    @property
    def epoch(self) -> int:
        return self._epochs.current

    def add_node(self, tls: bool = False) -> Node:
        self.nodes.append(Node(self, self._log, tls))
        return self.nodes[-1]

    def elect(self, node: Node, inherits: bool = False) -> None:
        """Begins a new epoch. With `inherits`, its leader reports that it has all writes of the earlier ones."""
        self._epochs.end(self._real.json(STATUS)["last_version"])
        # Read again, because a stream may have shown a later version in the old epoch meanwhile.
        ended = {**self.lineage[0], "through": self._real.json(STATUS)["last_version"]}
        earlier = [ended, *self.lineage[1:]] if inherits else []
        self.lineage = [{"id": secrets.token_hex(8), "epoch": self.epoch}, *earlier]
        self.leader = node

    def requests(self, matches: Callable[[Request], bool]) -> list[Request]:
        return [request for node in self.nodes for request in node.requests(matches)]

    def close(self) -> None:
        for node in self.nodes:
            node.close()

    def forwarding_target(self, node: Node, request: Request) -> Node | None:
        wants_leader = request.query.get("leader") == "true" or request.headers.get("follower-writes") == "forward"
        if (
            (wants_leader or (self.forwards and not is_status(request)))
            and node is not self.leader
            and not _is_served_by_followers(request)
        ):
            return self.leader
        return None

    def serve(self, node: Node, request: Request) -> Response:
        leader = self.leader
        if self.token and request.headers.get("authorization") != f"Bearer {self.token}":
            return (
                responses.unauthorized_status(self.id)
                if is_status(request)
                else _refuse(request, responses.UNAUTHORIZED)
            )
        if is_status(request) and request.query.get("leader") != "true":
            return self._status(node)
        if node is leader or _is_served_by_followers(request):
            return self._status(node) if is_status(request) else self._pass_on(request)
        if not leader:
            return _refuse(request, responses.NO_LEADER)
        if self.forwarding_target(node, request):
            return self.serve(leader, request)
        return _refuse(request, responses.redirect(leader.url + request.target))

    def _status(self, node: Node) -> Response:
        real, leader = self._real.json(STATUS), self.leader
        status = {
            "id": node.id,
            "role": "leader" if node is leader else "follower",
            "epoch": self.epoch,
            "leader": leader.id if leader else None,
            "leader_url": leader.url if leader else None,
            "cluster_id": self.id,
            **{name: real[name] for name in SHARED_STATUS_FIELDS},
        }
        if node is leader:
            status.update(serving=True, held_back_by=real["held_back_by"], followers=self.followers_of(node))
            status["lineage"] = [{"through": real["last_version"], **each} for each in self.lineage]
        return Response(200, {"content-type": "application/json"}, encode_json({**status, **node.status}))

    def followers_of(self, leader: Node) -> list[dict[str, object]]:
        followers = [node for node in self.nodes if node is not leader]
        return [{"id": node.id, "url": node.url, "learner": False, "state": "streaming"} for node in followers]

    def _pass_on(self, request: Request) -> Response:
        """The real node need not have followers, so it never sees `w`."""
        response = self._epochs.to_scripted(self._real.send(self._epochs.to_real(request).with_query(w=None)))
        if response.events:
            return replace(response, events=(self._epochs.show(block) for block in response.events))
        if is_write(request) and response.status == 200 and "acks" in response.json():
            return response.with_fields(acks=self.acks, required=self.acks)
        return response


def _is_served_by_followers(request: Request) -> bool:
    consistency = request.query.get("consistency", "local" if "min_version" in request.query else "confirmed")
    is_local_read = request.method == "GET" and consistency == "local"
    return is_watch(request) or (is_local_read and not is_status(request))


def _refuse(request: Request, refusal: Response) -> Response:
    return responses.not_applied(refusal) if is_write(request) else refusal
