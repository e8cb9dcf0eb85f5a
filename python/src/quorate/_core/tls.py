"""TLS in memory, on top of any connection. It avoids `ssl.SSLSocket`, which gevent and eventlet replace."""

from __future__ import annotations

import ssl

from .ports import Connection, NetworkError

MAX_RECORD_BYTES = 16 * 1024


class CertificateError(NetworkError):
    """The node's certificate is not trusted, so no retry can help."""


class TlsConnection:
    """A `Connection` that encrypts another one."""

    def __init__(self, plain: Connection, context: ssl.SSLContext, host: str) -> None:
        self._plain = plain
        self._incoming, self._outgoing = ssl.MemoryBIO(), ssl.MemoryBIO()
        self._tls = context.wrap_bio(self._incoming, self._outgoing, server_hostname=host)

    async def handshake(self, deadline: float) -> None:
        """Leaves the last message of the handshake to be sent with the first request."""
        while not self._advance_handshake():
            await self._plain.send(self._outgoing.read(), deadline)
            if not self._incoming.write(await self._plain.receive(deadline)):
                raise NetworkError("the connection was closed during the TLS handshake")

    def _advance_handshake(self) -> bool:
        try:
            self._tls.do_handshake()
        except ssl.SSLWantReadError:
            return False
        except ssl.SSLCertVerificationError as error:
            raise CertificateError(getattr(error, "verify_message", str(error))) from None
        except ssl.SSLError as error:
            raise NetworkError(str(error)) from None
        return True

    async def send(self, data: bytes, deadline: float) -> None:
        unsent = memoryview(data)
        try:
            while unsent:
                unsent = unsent[self._tls.write(unsent) :]
        except ssl.SSLError as error:
            raise NetworkError(str(error)) from None
        await self._plain.send(self._outgoing.read(), deadline)

    async def receive(self, deadline: float) -> bytes:
        while (data := self._decrypt()) is None:
            if self._outgoing.pending:
                await self._plain.send(self._outgoing.read(), deadline)
            if not self._incoming.write(await self._plain.receive(deadline)):
                return b""
        return data

    def _decrypt(self) -> bytes | None:
        try:
            return self._tls.read(MAX_RECORD_BYTES)
        except ssl.SSLWantReadError:
            return None
        except ssl.SSLError as error:
            raise NetworkError(str(error)) from None

    def is_idle(self) -> bool:
        return not self._incoming.pending and self._plain.is_idle()

    def half_close(self) -> None:
        self._plain.half_close()

    def close(self) -> None:
        self._plain.close()
