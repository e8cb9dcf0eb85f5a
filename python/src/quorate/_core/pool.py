"""Opens connections, and keeps the idle ones."""

from __future__ import annotations

from collections.abc import Sequence
from contextlib import suppress

from .ports import Address, Connection, Credentials, NetworkError, NetworkTimeoutError, Runtime
from .tls import TlsConnection
from .urls import Endpoint

MAX_IDLE_CONNECTIONS = 128  # for each node
REPEATED_LOOKUP_SECONDS = 0.5
RECENTLY_USED_SECONDS = 0.001  # a response this recent shows as well as a system call that a connection is open


class Pool:
    def __init__(self, runtime: Runtime, credentials: Credentials) -> None:
        self._runtime = runtime
        self._credentials = credentials
        self._idle: dict[str, list[tuple[Connection, float]]] = {}  # by URL, with the time of the last use
        self._addresses: dict[str, Sequence[Address]] = {}  # by URL, from the last lookup
        self._closed = False

    def take(self, endpoint: Endpoint) -> Connection | None:
        """Skips connections that the node has closed: a write on one would be in doubt for no reason."""
        while idle := self._pop(endpoint.url):
            connection, used = idle
            if self._runtime.now() - used < RECENTLY_USED_SECONDS or connection.is_idle():
                return connection
            connection.close()
        return None

    def put_back(self, endpoint: Endpoint, connection: Connection) -> None:
        idle = self._idle.setdefault(endpoint.url, [])
        if len(idle) >= MAX_IDLE_CONNECTIONS:
            connection.close()
            return
        idle.append((connection, self._runtime.now()))
        if self._closed:  # checked last, so that a concurrent `close` cannot miss the connection
            self.discard(endpoint.url)

    async def open(self, endpoint: Endpoint, deadline: float) -> Connection:
        try:
            plain = await self._connect(await self._resolve(endpoint, deadline), deadline)
        except NetworkError:
            self._addresses.pop(endpoint.url, None)  # the node may have moved, so the next lookup gets its full time
            raise
        if endpoint.scheme == "http":
            return plain
        try:
            context = self._credentials.tls
            if context is None:
                context = await self._runtime.offload(self._credentials.load_tls, deadline)
            secured = TlsConnection(plain, context, endpoint.host)
            await secured.handshake(deadline)
        except BaseException:
            plain.close()
            raise
        return secured

    def discard(self, url: str) -> None:
        """Closes the idle connections to a node."""
        while idle := self._pop(url):
            idle[0].close()

    def close(self) -> None:
        """Closes the idle connections now, and the others when they are put back."""
        self._closed = True
        for url in self._idle.copy():
            self.discard(url)

    async def _resolve(self, endpoint: Endpoint, deadline: float) -> Sequence[Address]:
        """Falls back on the last addresses, so that a silent resolver or a busy executor does not cost a lock."""
        known = self._addresses.get(endpoint.url)
        if known:
            deadline = min(deadline, self._runtime.now() + REPEATED_LOOKUP_SECONDS)
        try:
            found = self._addresses[endpoint.url] = await self._runtime.resolve(endpoint.host, endpoint.port, deadline)
        except NetworkTimeoutError:
            if not known:
                raise
            return known
        return found

    async def _connect(self, addresses: Sequence[Address], deadline: float) -> Connection:
        """Gives each address a share of the time, so that one that drops packets does not hide the others."""
        for tried, address in enumerate(addresses[:-1]):
            now = self._runtime.now()
            with suppress(NetworkError):
                return await self._runtime.connect(address, now + (deadline - now) / (len(addresses) - tried))
        return await self._runtime.connect(addresses[-1], deadline)

    def _pop(self, url: str) -> tuple[Connection, float] | None:
        try:
            return self._idle[url].pop()
        except LookupError:
            return None
