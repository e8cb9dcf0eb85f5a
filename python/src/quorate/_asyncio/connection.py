"""The port `Connection` on an asyncio transport."""

from __future__ import annotations

import asyncio
import math
import select
import time
from collections import deque
from contextlib import suppress
from typing import cast

from .._core.ports import Address, NetworkError, NetworkTimeoutError
from .tasks import cancel_all, wait_for_any

RECEIVE_BYTES = 64 * 1024  # also bounds what the core parses without yielding to the loop
MAX_BUFFERED_BYTES = 256 * 1024


async def connect(address: Address, buffer: memoryview, deadline: float) -> TransportConnection:
    loop = asyncio.get_running_loop()
    connection = TransportConnection(loop, buffer)
    host, port, *ipv6 = address.sockaddr
    if ipv6 and ipv6[1]:
        host = f"{host}%{ipv6[1]}"
    opening = loop.create_task(loop.create_connection(lambda: connection, host, port), name="quorate-connect")
    try:
        if not await wait_for_any([opening], deadline):
            raise NetworkTimeoutError
        opening.result()
    except OSError as error:
        raise NetworkError(str(error)) from None
    except BaseException:
        connection.close()
        await cancel_all([opening])
        raise
    return connection


class TransportConnection(asyncio.BufferedProtocol):
    """`buffer` is shared by the connections of a loop: it is filled and copied within one callback."""

    def __init__(self, loop: asyncio.AbstractEventLoop, buffer: memoryview) -> None:
        self._loop = loop
        self._buffer = buffer
        self._transport: asyncio.Transport | None = None  # while the connection is open
        self._failure: Exception | None = None
        self._received: deque[bytes] = deque()
        self._received_bytes = 0  # Invariant: reading is paused while this exceeds MAX_BUFFERED_BYTES.
        self._reader: asyncio.Future[None] | None = None
        # The timer outlives a request, because a new one for each would cost more than an early wake-up.
        self._timer: asyncio.TimerHandle | None = None
        self._timer_deadline = math.inf

    def connection_made(self, transport: asyncio.BaseTransport) -> None:
        self._transport = cast(asyncio.Transport, transport)

    def get_buffer(self, sizehint: int) -> memoryview:
        return self._buffer

    def buffer_updated(self, nbytes: int) -> None:
        self._received.append(self._buffer[:nbytes].tobytes())
        self._received_bytes += nbytes
        if self._received_bytes > MAX_BUFFERED_BYTES and self._transport:
            self._transport.pause_reading()
        self._wake()

    def eof_received(self) -> None:
        self.close()

    def connection_lost(self, exc: Exception | None) -> None:
        self._transport, self._failure = None, exc
        if self._timer:
            self._timer.cancel()
        self._wake()

    async def send(self, data: bytes, deadline: float) -> None:
        if self._transport and not self._transport.is_closing():
            self._transport.write(data)

    async def receive(self, deadline: float) -> bytes:
        if self._received:
            await asyncio.sleep(0)  # a busy stream must not starve other tasks
        while self._transport and not self._received:
            if deadline < self._timer_deadline:
                self._set_timer(deadline)
            self._reader = self._loop.create_future()
            await self._reader
            if not self._received and time.monotonic() >= deadline:
                await self._time_out()
        if self._failure and not self._received:
            raise NetworkError(str(self._failure))
        return self._take() if self._received else b""

    def is_idle(self) -> bool:
        """Checks the socket too: a loop that was blocked or stopped has not yet seen that the node has closed it."""
        if not self._transport or self._transport.is_closing() or self._received:
            return False
        return not _is_readable(self._transport.get_extra_info("socket").fileno())

    def half_close(self) -> None:
        if self._transport and not self._transport.is_closing():
            with suppress(OSError):
                self._transport.write_eof()

    def close(self) -> None:
        transport, self._transport = self._transport, None
        if transport and not self._loop.is_closed():
            transport.abort()

    async def _time_out(self) -> None:
        """Lets the loop poll once more: another task may have blocked it while the response was arriving."""
        await asyncio.sleep(0)
        await asyncio.sleep(0)
        if self._transport and not self._received:
            raise NetworkTimeoutError

    def _take(self) -> bytes:
        data, paused = self._received.popleft(), self._received_bytes > MAX_BUFFERED_BYTES
        self._received_bytes -= len(data)
        if paused and self._received_bytes <= MAX_BUFFERED_BYTES and self._transport:
            self._transport.resume_reading()
        return data

    def _set_timer(self, deadline: float) -> None:
        if self._timer:
            self._timer.cancel()
        self._timer = self._loop.call_later(max(deadline - time.monotonic(), 0), self._on_timer)
        self._timer_deadline = deadline

    def _on_timer(self) -> None:
        self._timer, self._timer_deadline = None, math.inf
        self._wake()

    def _wake(self) -> None:
        if self._reader and not self._reader.done():
            self._reader.set_result(None)


def _is_readable(descriptor: int) -> bool:
    if not hasattr(select, "poll"):  # on Windows
        return bool(select.select([descriptor], [], [], 0)[0])
    poller = select.poll()
    poller.register(descriptor, select.POLLIN)
    return bool(poller.poll(0))
