"""A server on loopback that plays back responses, and records requests."""

from __future__ import annotations

import json
import socket
import ssl
import threading
import unittest
from contextlib import suppress
from email.message import Message
from http.server import BaseHTTPRequestHandler
from typing import Any, Callable, NamedTuple, Optional, Union
from urllib.parse import parse_qsl, urlsplit


class Seen(NamedTuple):
    method: str
    path: str
    headers: Message
    body: bytes
    port: int
    connection: socket.socket

    @property
    def query(self) -> dict[str, str]:
        return dict(parse_qsl(urlsplit(self.path).query))

    def wait_for_hang_up(self) -> None:
        self.connection.recv(1)


Reply = Optional[tuple[int, dict[str, str], bytes]]
Script = Union[Reply, Callable[[Seen], Reply]]


def ok(**fields: object) -> Reply:
    return 200, {"Content-Type": "application/json"}, json.dumps(fields).encode()


def written(version: int = 1, **fields: object) -> Reply:
    return ok(**{"epoch": 1, "version": version, "acks": 1, "required": 1, **fields})


def entry(value: str, version: int = 1) -> Reply:
    return ok(key="k", value=value, epoch=1, version=version)


def problem(
    status: int, outcome: str | None = "not_applied", headers: dict[str, str] | None = None, **fields: object
) -> Reply:
    body = {"status": status, "detail": "refused", "outcome": outcome, **fields}
    return status, {"Content-Type": "application/problem+json", **(headers or {})}, json.dumps(body).encode()


def stream(text: str, ends: bool = True) -> Reply:
    framing = {"Connection": "close"} if ends else {"Content-Length": str(1 << 30)}
    return 200, {"Content-Type": "text/event-stream", **framing}, text.encode()


def event(version: int, **fields: object) -> str:
    data = json.dumps({"key": "k", "value": "v", "epoch": 1, "version": version, **fields})
    return f"id: 1.{version}\nevent: put\ndata: {data}\n\n"


DROP: Reply = None
PAGE: Reply = (200, {"Content-Type": "text/html"}, b"<h1>Down for maintenance</h1>")
ABSENT = problem(404, code="no_such_key")


class FakeNode:
    """Repeats its last response. A response may be a function of the request."""

    def __init__(
        self, test: unittest.TestCase, *responses: Script, tls: ssl.SSLContext | None = None, **status: Any
    ) -> None:
        self.responses = list(responses)
        self.requests: list[Seen] = []
        self.probes: list[Seen] = []
        self.connections: set[int] = set()  # the client ports of those that are open
        self.status = {"id": "a", "role": "leader", "incarnation": "1", "sequenced_writes": True, **status}
        self._tls = tls
        self._listener = socket.create_server(("127.0.0.1", 0))
        self._stopped = False
        self.url = f"{'https' if tls else 'http'}://127.0.0.1:{self._listener.getsockname()[1]}"
        self._acceptor = threading.Thread(target=self._accept, daemon=True)
        self._acceptor.start()
        test.addCleanup(self._stop)

    def respond(self, request: Seen) -> Reply:
        if request.path.startswith("/v1/status"):
            self.probes.append(request)
            return ok(**self.status)
        response = self.responses.pop(0) if len(self.responses) > 1 else self.responses[0]
        self.requests.append(request)
        return response(request) if callable(response) else response

    def sent(self, header: str) -> list[Any]:
        return [request.headers[header] for request in self.requests]

    def _accept(self) -> None:
        while not self._stopped:
            threading.Thread(target=self._serve, args=self._listener.accept(), daemon=True).start()

    def _serve(self, plain: socket.socket, address: tuple[str, int]) -> None:
        self.connections.add(address[1])
        with suppress(OSError), plain, self._tls.wrap_socket(plain, server_side=True) if self._tls else plain as sock:
            _Handler(sock, address, self)  # type: ignore[arg-type]
        self.connections.discard(address[1])

    def _stop(self) -> None:
        self._stopped = True
        with self._listener, socket.create_connection(self._listener.getsockname()):  # wakes the acceptor
            self._acceptor.join()


class _Handler(BaseHTTPRequestHandler):
    protocol_version = "HTTP/1.1"
    disable_nagle_algorithm = True
    wbufsize = -1
    server: Any

    def respond(self) -> None:
        body = self.rfile.read(int(self.headers.get("Content-Length", 0)))
        reply = self.server.respond(
            Seen(self.command, self.path, self.headers, body, self.client_address[1], self.connection)
        )
        if reply is DROP:
            self.close_connection = True
            return
        status, headers, content = reply
        self.send_response_only(status)
        for name, value in {"Content-Length": str(len(content)), **headers}.items():
            self.send_header(name, value)
        self.end_headers()
        self.wfile.write(content)

    do_GET = do_PUT = do_POST = do_DELETE = respond
