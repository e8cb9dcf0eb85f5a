"""HTTP/1.1 requests and responses, as scripted nodes read and write them. Names of headers are in lower case."""

from __future__ import annotations

import json
from collections.abc import Generator
from dataclasses import dataclass, field, replace
from http import HTTPStatus
from io import BufferedIOBase
from typing import Any
from urllib.parse import parse_qsl, urlencode

FRAMING_HEADERS = ("content-length", "transfer-encoding")


@dataclass(frozen=True)
class Request:
    method: str
    path: str
    query: dict[str, str] = field(default_factory=dict)
    headers: dict[str, str] = field(default_factory=dict)
    body: bytes = b""

    @staticmethod
    def read(source: BufferedIOBase) -> Request | None:
        """Returns None at the end of the connection."""
        line = source.readline().decode()
        if not line:
            return None
        method, target, _version = line.split()
        path, _, query = target.partition("?")
        headers = {}
        while header := source.readline().decode().strip():
            name, _, value = header.partition(":")
            headers[name.lower()] = value.strip()
        if "transfer-encoding" in headers:
            body = _read_chunks(source)
        else:
            body = source.read(int(headers.get("content-length", 0)))
        return Request(method, path, dict(parse_qsl(query, keep_blank_values=True)), _without_framing(headers), body)

    @property
    def target(self) -> str:
        return f"{self.path}?{urlencode(self.query)}" if self.query else self.path

    def with_query(self, **parameters: str | None) -> Request:
        """None removes a parameter."""
        query = {**self.query, **parameters}
        return replace(self, query={name: value for name, value in query.items() if value is not None})

    def __str__(self) -> str:
        return f"{self.method} {self.target}"


@dataclass(frozen=True)
class Response:
    status: int
    headers: dict[str, str]
    body: bytes = b""
    events: Generator[str, None, None] | None = None  # in place of a body: the blocks of a watch

    def json(self) -> Any:
        return json.loads(self.body)

    def with_fields(self, **fields: object) -> Response:
        return replace(self, body=encode_json({**self.json(), **fields}))

    def head(self) -> bytes:
        headers = {"connection": "keep-alive", "keep-alive": "timeout=54", **_without_framing(self.headers)}
        if self.events:
            headers["transfer-encoding"] = "chunked"
        else:
            headers["content-length"] = str(len(self.body))
        lines = [f"HTTP/1.1 {self.status} {HTTPStatus(self.status).phrase}"]
        lines += [f"{name}: {value}" for name, value in headers.items()]
        return "\r\n".join([*lines, "", ""]).encode()


def encode_json(document: object) -> bytes:
    return json.dumps(document, separators=(",", ":"), ensure_ascii=False).encode()


def chunk(text: str) -> bytes:
    data = text.encode()
    return b"%x\r\n%s\r\n" % (len(data), data)


def _read_chunks(source: BufferedIOBase) -> bytes:
    body = b""
    while size := int(source.readline(), 16):
        body += source.read(size)
        source.readline()
    source.readline()
    return body


def _without_framing(headers: dict[str, str]) -> dict[str, str]:
    return {name: value for name, value in headers.items() if name not in FRAMING_HEADERS}
