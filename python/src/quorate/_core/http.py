"""HTTP/1.1 messages (RFC 9112): encodes requests, and parses responses incrementally."""

from __future__ import annotations

import json
import re
from dataclasses import dataclass
from typing import Any, Protocol

from .ports import NetworkError
from .urls import Endpoint

MAX_HEAD_BYTES = 64 * 1024

_match_status_line = re.compile(r"http/1\.([01]) ([0-9]{3})\b").match
_match_chunk_size = re.compile(rb"([0-9a-fA-F]{1,15})[ \t]*(;.*)?").fullmatch
_find_fields = re.compile(
    r"\n(content-length|content-type|connection|etag|keep-alive|server|via|transfer-encoding):[ \t]*([^\r]*)"
).findall
_decode_json = json.JSONDecoder().decode


@dataclass
class Request:
    method: str
    path: str
    query: str = ""  # encoded
    headers: str = ""  # lines that end in CRLF
    body: bytes | None = None
    hold: float = 0  # how long the node may hold the request, besides its timeout
    streams: bool = False  # whether the response is an event stream
    takes_plain: bool = False  # whether a value without an expiry may come as plain bytes, which is faster than JSON

    def for_attempt(self, timeout: float, headers: str = "", is_direct: bool = False) -> Request:
        """A proxy may alter the entity tag of a plain value, and its own page could be taken for one."""
        query = f"{self.query}{'&' if self.query else ''}timeout={round(timeout * 1000) or 1}ms"
        headers, takes_plain = self.headers + headers, self.takes_plain and is_direct
        return Request(self.method, self.path, query, headers, self.body, self.hold, self.streams, takes_plain)

    def encode(self, endpoint: Endpoint, token: str) -> bytes:
        # Accept: text/event-stream is for browsers. It turns a 503, with its reason, into an empty stream.
        accept = "application/json;if=expiring" if self.takes_plain else "application/json"
        head = (
            f"{self.method} {endpoint.path}{self.path}{'?' if self.query else ''}{self.query} HTTP/1.1\r\n"
            f"Host: {endpoint.authority}\r\nAccept: {'*/*' if self.streams else accept}\r\n"
            f"Accept-Encoding: identity\r\n{self.headers}"
        )
        if token:
            head += f"Authorization: Bearer {token}\r\n"
        if self.body is None:
            return f"{head}\r\n".encode()
        return f"{head}Content-Length: {len(self.body)}\r\n\r\n".encode() + self.body


class Response:
    """A response that is built up from the bytes of a connection."""

    def __init__(self) -> None:
        self.status = 0  # until the head is complete
        self.headers: dict[str, str] = {}  # only those that the client uses, all in lower case
        self.complete = False
        self.keep_alive = False
        self.takes_plain = False  # whether the request has allowed a plain value
        self._buffer = bytearray()
        self._framing: _Framing | None = None
        self._body = bytearray()

    @property
    def content_type(self) -> str:
        return self.headers.get("content-type", "").partition(";")[0].strip()

    @property
    def is_direct(self) -> bool:
        """Whether a node is at the other end. A proxy either names itself, or drops the node's hop-by-hop headers."""
        headers = self.headers
        names_proxy = "server" in headers or "via" in headers
        return headers.get("connection") == "keep-alive" and "keep-alive" in headers and not names_proxy

    def feed(self, data: bytes) -> None:
        """Takes the next bytes, or b"" at the end of the connection. Raises NetworkError if they are invalid."""
        if not data:
            if not isinstance(self._framing, _UntilClose):
                raise NetworkError("the connection was closed")
            self.complete, self.keep_alive = True, False
            return
        self._buffer += data
        while not self._framing:
            head = _take_until(self._buffer, b"\r\n\r\n")
            if head is None:
                return
            self._parse_head(head.decode("latin-1").lower())
        self.complete = self._framing.decode(self._buffer, self._body)
        if self.complete and self._buffer:
            self.keep_alive = False  # the surplus would be taken for the next response

    def take_body(self) -> bytearray:
        """Removes and returns the part of the body that has arrived."""
        body, self._body = self._body, bytearray()
        return body

    def json(self) -> dict[str, Any]:
        """Returns the body if it is a JSON object, and otherwise an empty one."""
        try:
            document = _decode_json(self._body.decode())
        except (json.JSONDecodeError, UnicodeDecodeError):
            return {}
        return document if isinstance(document, dict) else {}

    def _parse_head(self, head: str) -> None:
        line = _match_status_line(head)
        if not line:
            raise NetworkError("the response is not HTTP/1.1")
        status = int(line[2])
        if status >= 200:  # otherwise the final response follows
            self.status, self.headers = status, dict(_find_fields(head))
            self.keep_alive = line[1] == "1" and "close" not in self.headers.get("connection", "")
            self._framing = self._choose_framing()

    def _choose_framing(self) -> _Framing:
        if self.status in (204, 304):
            return _FixedLength(0)
        if "chunked" in self.headers.get("transfer-encoding", ""):
            return _Chunked()
        length = self.headers.get("content-length")
        if length is None:
            return _UntilClose()
        if not length.rstrip().isdecimal() or len(length) > 18:
            raise NetworkError("the response has an invalid Content-Length")
        return _FixedLength(int(length))


class _Framing(Protocol):
    def decode(self, buffer: bytearray, body: bytearray) -> bool:
        """Moves content from the buffer to the body. Returns whether the body is complete."""


class _FixedLength:
    def __init__(self, length: int) -> None:
        self._left = length

    def decode(self, buffer: bytearray, body: bytearray) -> bool:
        length = min(self._left, len(buffer))
        body += buffer if length == len(buffer) else buffer[:length]  # a slice is one more copy
        del buffer[:length]
        self._left -= length
        return not self._left


class _UntilClose:
    def decode(self, buffer: bytearray, body: bytearray) -> bool:
        body += buffer
        buffer.clear()
        return False


class _Chunked:
    def __init__(self) -> None:
        self._chunk = _FixedLength(0)
        self._on_line = self._on_size  # the state: handles the next line, and returns whether it was the last

    def decode(self, buffer: bytearray, body: bytearray) -> bool:
        while self._chunk.decode(buffer, body) and (line := _take_until(buffer, b"\r\n")) is not None:
            if self._on_line(line):
                return True
        return False

    def _on_size(self, line: bytearray) -> bool:
        match = _match_chunk_size(line)
        if not match:
            raise NetworkError("the response has an invalid chunk size")
        size = int(match[1], 16)
        self._chunk = _FixedLength(size)
        self._on_line = self._on_chunk_end if size else self._on_trailer
        return False

    def _on_chunk_end(self, line: bytearray) -> bool:
        if line:
            raise NetworkError("the response has a chunk that exceeds its size")
        self._on_line = self._on_size
        return False

    def _on_trailer(self, line: bytearray) -> bool:
        return not line


def _take_until(buffer: bytearray, separator: bytes) -> bytearray | None:
    end = buffer.find(separator)
    if end < 0:
        if len(buffer) > MAX_HEAD_BYTES:
            raise NetworkError("the response has an oversized head or chunk header")
        return None
    taken = buffer[:end]
    del buffer[: end + len(separator)]
    return taken
