"""Single HTTP requests: credentials and connections. Never follows a redirect, and never retries."""

from __future__ import annotations

import json
import os
import re
import socket
import ssl
from contextlib import suppress
from dataclasses import dataclass, field
from http.client import HTTPConnection, HTTPException, HTTPMessage, HTTPResponse, HTTPSConnection
from pathlib import Path
from typing import Any, Union
from urllib.parse import quote, urlencode, urlsplit

File = Union[str, "os.PathLike[str]", None]
BROKEN = (OSError, HTTPException)
MAX_IDLE_CONNECTIONS = 64


class NotSentError(OSError):
    """No connection was made, so the request has had no effect."""


@dataclass
class Request:
    method: str
    path: str
    query: dict[str, Any] = field(default_factory=dict)
    headers: dict[str, str] = field(default_factory=dict)
    body: bytes | None = None
    hold: float = 0  # how long the node may hold the request, besides its timeout


@dataclass
class Response:
    status: int
    headers: HTTPMessage
    json: dict[str, Any]  # empty unless the body is a JSON object
    stream: HTTPResponse | None = None  # the open body of a watch


def checked_url(url: str) -> str:
    with suppress(ValueError):
        if re.fullmatch(r"https?://[^/?#@]+(/[^?#]*)?", url) and re.fullmatch("[!-~]+", url):
            parts = urlsplit(url)
            if parts.hostname and parts.hostname.encode("idna") and parts.port != 0:
                return url.rstrip("/")
    shown = re.sub("[^/]*@", "***@", str(url))
    raise ValueError(f"{shown!r} is not a node's URL: give one such as http://127.0.0.1:8080, without a password")


def key_path(key: str) -> str:
    """Slashes stay, because Apache refuses %2F, unless a proxy would normalize the path to another key."""
    if key in (".", ".."):
        return "/v1/kv/" + "%2E" * len(key)
    plain = not {"", ".", ".."} & set(key.removesuffix("/").split("/"))
    return "/v1/kv/" + quote(key, safe="/" if plain else "")


class Credentials:
    """An argument wins over its variable, and QUORATE_TOKEN over QUORATE_TOKEN_FILE, as on the command line."""

    def __init__(self, ca: File, cert: File, key: File, token: str | None, token_file: File) -> None:
        def setting(given: File, name: str) -> File:
            return (os.environ.get("QUORATE_" + name, "").strip() if given is None else given) or None

        ca, cert, key = setting(ca, "CA"), setting(cert, "CERT"), setting(key, "KEY")
        try:
            self._tls = ssl.create_default_context(cafile=ca) if ca or cert else None
            if self._tls and cert:
                self._tls.load_cert_chain(cert, key, password="")
        except OSError as error:
            files = ", ".join(str(file) for file in (ca, cert, key) if file)
            raise ValueError(f"cannot use {files}: {error}; ca, cert and key take unencrypted PEM files") from None
        if token is None and token_file is None:
            token = os.environ.get("QUORATE_TOKEN", "").strip() or None
        self._file = setting(token_file, "TOKEN_FILE") if token is None else None
        self.token = self._read(self._file) if self._file else self._checked(token or "")

    @property
    def tls(self) -> ssl.SSLContext:
        self._tls = self._tls or ssl.create_default_context()
        return self._tls

    def reload_token(self) -> str:
        """Reads the token file again, unless it is a pipe."""
        with suppress(ValueError):
            if self._file and os.path.isfile(self._file):
                self.token = self._read(self._file)
        return self.token

    def _read(self, file: str | os.PathLike[str]) -> str:
        try:
            return self._checked(Path(file).read_text("utf-8-sig", "replace"))
        except OSError as error:
            raise ValueError(f"cannot read the token file {file}: {error.strerror}; check its path") from None

    @staticmethod
    def _checked(token: str) -> str:
        if not re.fullmatch("[!-~]*", token.strip()):
            raise ValueError("got something other than a token: give one line of visible ASCII characters")
        return token.strip()


class Transport:
    """The connections of one process. Thread-safe, because a list's `append` and `pop` are atomic."""

    def __init__(self, credentials: Credentials) -> None:
        self._credentials = credentials
        self._idle: dict[str, list[HTTPConnection]] = {}

    def send(self, url: str, request: Request, timeout: float, anonymous: bool = False) -> Response:
        """Raises one of BROKEN unless a response arrives."""
        query = urlencode({name: value for name, value in request.query.items() if value is not None})
        headers = {"Accept": "application/json", **request.headers}
        if self._credentials.token and not anonymous:
            headers["Authorization"] = "Bearer " + self._credentials.token
        target = urlsplit(url).path + request.path + ("?" + query if query else "")
        connection = self._connect(url, timeout)
        try:
            # A node may refuse a request and close the connection before it has read the body.
            with suppress(ConnectionError, ssl.SSLEOFError):
                connection.request(request.method, target, request.body, headers)
            raw = connection.getresponse()
            is_stream = raw.headers.get_content_type() == "text/event-stream"
            if raw.status == 200 and is_stream and request.path == "/v1/watch":
                if connection.sock:
                    connection.sock.close()  # takes effect when the stream is closed
                return Response(raw.status, raw.headers, {}, raw)
            with raw:
                body = raw.read()
        except BaseException:
            connection.close()
            raise
        idle = self._idle.setdefault(url, [])
        if connection.sock and len(idle) < MAX_IDLE_CONNECTIONS:
            idle.append(connection)
        else:
            connection.close()
        try:
            document = json.loads(body)
        except ValueError:
            document = None
        return Response(raw.status, raw.headers, document if isinstance(document, dict) else {})

    def _connect(self, url: str, timeout: float) -> HTTPConnection:
        while connection := self._take(url):
            if _is_open(connection.sock):
                connection.sock.settimeout(timeout)
                return connection
            connection.close()
        parts = urlsplit(url)
        if parts.scheme == "https":
            connection = HTTPSConnection(parts.netloc, timeout=timeout, context=self._credentials.tls)
        else:
            connection = HTTPConnection(parts.netloc, timeout=timeout)
        try:
            connection.connect()
        except OSError as error:
            connection.close()
            raise NotSentError(str(error)) from error
        return connection

    def _take(self, url: str) -> HTTPConnection | None:
        with suppress(LookupError):
            return self._idle[url].pop()
        return None

    def discard(self, *urls: str) -> None:
        """Closes the idle connections to these URLs, or else all."""
        for url in urls or list(self._idle):
            while connection := self._take(url):
                connection.close()


def _is_open(idle: socket.socket) -> bool:
    """A write on a connection that the node has already closed would be in doubt for no reason."""
    try:
        idle.setblocking(False)
        idle.recv(1)
    except OSError as error:
        return isinstance(error, (BlockingIOError, ssl.SSLWantReadError))
    return False
