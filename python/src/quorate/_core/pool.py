"""Opens connections, and keeps the idle ones."""

from __future__ import annotations

from collections.abc import Sequence
from contextlib import suppress
from weakref import WeakKeyDictionary

from .ports import Address, Connection, Credentials, NetworkError, Runtime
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
        self._addresses: dict[str, Sequence[Address]] = {}  # by URL, from the last lookup, the most promising first
        self._peers: WeakKeyDictionary[Connection, Address] = WeakKeyDictionary()
        self._closed = False

    def take(self, endpoint: Endpoint) -> Connection | None:
        """Skips connections that the node has closed: a write on one would be in doubt for no reason."""
        while True:
            try:
                connection, used = self._idle[endpoint.url].pop()
            except LookupError:
                return None
            if self._runtime.now() - used < RECENTLY_USED_SECONDS or connection.is_idle():
                return connection
            connection.close()

    def put_back(self, endpoint: Endpoint, connection: Connection) -> None:
        idle = self._idle.setdefault(endpoint.url, [])
        if len(idle) >= MAX_IDLE_CONNECTIONS:
            connection.close()
            return
        idle.append((connection, self._runtime.now()))
        if self._closed:  # checked last, so that a concurrent `close` cannot miss the connection
            self.discard(endpoint.url)

    async def open(self, endpoint: Endpoint, deadline: float) -> Connection:
        plain, address = await self._connect(endpoint.url, await self._resolve(endpoint, deadline), deadline)
        if endpoint.scheme == "http":
            self._peers[plain] = address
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
        self._peers[secured] = address
        return secured

    def on_failure(self, url: str, connection: Connection) -> None:
        """A request has got no response. So its address is tried last, and the idle connections may be dead too."""
        self._demote(url, self._peers[connection])
        self.discard(url)

    def discard(self, url: str) -> None:
        """Closes the idle connections to a node."""
        with suppress(LookupError):
            while True:
                self._idle[url].pop()[0].close()

    def close(self) -> None:
        """Closes the idle connections now, and the others when they are put back."""
        self._closed = True
        for url in self._idle.copy():
            self.discard(url)

    async def _resolve(self, endpoint: Endpoint, deadline: float) -> Sequence[Address]:
        """Falls back on the last addresses, so that a silent or failing resolver does not cost a lock."""
        known = self._addresses.get(endpoint.url, ())
        if known:
            deadline = min(deadline, self._runtime.now() + REPEATED_LOOKUP_SECONDS)
        try:
            found = await self._runtime.resolve(endpoint.host, endpoint.port, deadline)
        except NetworkError as error:
            if known:
                return known
            raise NetworkError(f"the lookup of {endpoint.host} has failed: {error}") from None
        ordered = [address for address in known if address in found] + [new for new in found if new not in known]
        self._addresses[endpoint.url] = ordered
        return ordered

    async def _connect(self, url: str, addresses: Sequence[Address], deadline: float) -> tuple[Connection, Address]:
        """Gives each address a share of the time, so that one that drops packets does not hide the others."""
        for tried, address in enumerate(addresses[:-1]):
            now = self._runtime.now()
            try:
                return await self._runtime.connect(address, now + (deadline - now) / (len(addresses) - tried)), address
            except NetworkError:
                self._demote(url, address)
        return await self._runtime.connect(addresses[-1], deadline), addresses[-1]

    def _demote(self, url: str, failed: Address) -> None:
        self._addresses[url] = sorted(self._addresses[url], key=lambda address: address == failed)
