"""Requests to the real node: those that scripted nodes pass on, and a scenario's own reads and writes."""

from __future__ import annotations

from collections.abc import Generator
from contextlib import closing
from http.client import HTTPConnection, HTTPResponse
from typing import Any
from urllib.parse import urlsplit

from .messages import Request, Response, encode_json

TIMEOUT_SECONDS = 120
HOP_HEADERS = ("host", "connection", "keep-alive", "accept-encoding")


class RealNode:
    def __init__(self, url: str) -> None:
        self._authority = urlsplit(url).netloc

    def send(self, request: Request) -> Response:
        """The caller closes the `events` of the response."""
        connection = HTTPConnection(self._authority, timeout=TIMEOUT_SECONDS)
        headers = {name: value for name, value in request.headers.items() if name not in HOP_HEADERS}
        connection.request(request.method, request.target, request.body or None, headers)
        response = connection.getresponse()
        headers = {name.lower(): value for name, value in response.getheaders()}
        if headers.get("content-type", "").startswith("text/event-stream"):
            return Response(response.status, headers, events=_blocks(response))
        with closing(connection):
            return Response(response.status, headers, response.read())

    def json(self, request: Request) -> Any:
        response = self.send(request)
        if response.status != 200:
            raise OSError(f"the real node has refused {request}: {response.body.decode()}")
        return response.json()


class Store:
    """The keys of one scenario in the real node, which the scenario names without their prefix."""

    def __init__(self, node: RealNode, prefix: str) -> None:
        self._node = node
        self._prefix = prefix

    def whole_key(self, key: str) -> str:
        return self._prefix + key

    def get(self, key: str) -> str | None:
        value: str | None = self._batch([{"op": "get", "key": self._prefix + key}])["results"][0].get("value")
        return value

    def put(self, key: str, value: str) -> str:
        return self.write({key: value})

    def put_expiring(self, key: str, value: str, ttl_ms: int) -> None:
        self._batch([{**self._item(key, value), "ttl": f"{ttl_ms}ms"}])

    def write(self, values: dict[str, str | None]) -> str:
        """Applies a batch, in which None deletes a key. Returns the revision of its last item."""
        written = self._batch([self._item(key, value) for key, value in values.items()])
        return f"{written['epoch']}.{written['version']}"

    def _item(self, key: str, value: str | None) -> dict[str, str]:
        if value is None:
            return {"op": "delete", "key": self._prefix + key}
        return {"op": "put", "key": self._prefix + key, "value": value}

    def _batch(self, items: list[dict[str, str]]) -> Any:
        return self._node.json(Request("POST", "/v1/batch", body=encode_json(items)))


def _blocks(response: HTTPResponse) -> Generator[str, None, None]:
    with response:
        block = ""
        for line in response:
            block += line.decode()
            if line == b"\n":
                yield block
                block = ""
