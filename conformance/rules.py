"""What a scenario tells a node: which requests to treat specially, and how."""

from __future__ import annotations

import json
import math
import socket
from contextlib import suppress
from dataclasses import dataclass, field
from typing import Callable, Union

from .messages import Request, Response

ALWAYS = math.inf


class DisconnectError(Exception):
    """Makes a node close the connection, after it has sent `last`."""

    def __init__(self, last: bytes = b"") -> None:
        self.last = last


@dataclass(frozen=True)
class Exchange:
    request: Request
    serve: Callable[[Request], Response]  # what the node does without a rule
    connection: socket.socket

    def apply(self) -> Response:
        return self.serve(self.request)

    def wait_for_hang_up(self) -> None:
        with suppress(OSError):
            while self.connection.recv(4096):
                pass


Matcher = Callable[[Request], bool]
Action = Union[Response, Callable[[Exchange], Response]]


@dataclass
class Rule:
    matches: Matcher
    action: Action
    times: float
    requests: list[Request] = field(default_factory=list)  # those that the rule has taken

    def end(self) -> None:
        self.times = 0


def is_status(request: Request) -> bool:
    return request.path == "/v1/status"


def is_call(request: Request) -> bool:
    return not is_status(request)


def is_watch(request: Request) -> bool:
    """Includes a dry run."""
    return request.path == "/v1/watch"


def is_listing(request: Request) -> bool:
    return request.method == "GET" and request.path == "/v1/kv"


def is_read(request: Request) -> bool:
    return is_call(request) and not (is_write(request) or is_watch(request) or is_listing(request))


def is_write(request: Request) -> bool:
    if request.path == "/v1/batch":
        return any(item["op"] not in ("get", "check") for item in json.loads(request.body))
    return request.method != "GET" and not is_watch(request)


def lose_request(_: Exchange) -> Response:
    raise DisconnectError


def lose_response(exchange: Exchange) -> Response:
    exchange.apply()
    raise DisconnectError


def replace_response(response: Response) -> Action:
    """As a proxy that has passed the request on, and then given up."""

    def action(exchange: Exchange) -> Response:
        exchange.apply()
        return response

    return action


def before(step: Callable[[], object]) -> Action:
    """Takes a step while the request is on its way."""

    def action(exchange: Exchange) -> Response:
        step()
        return exchange.apply()

    return action


def start_of(watch: Request) -> str | None:
    """The revision from which a watch continues."""
    return watch.headers.get("last-event-id") or watch.query.get("after") or watch.query.get("from")


def version_of(revision: str) -> int:
    return int(revision.partition(".")[2])
