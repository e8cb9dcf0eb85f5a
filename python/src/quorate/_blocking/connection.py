"""The port `Connection` on a non-blocking socket."""

from __future__ import annotations

import errno
import os
import socket
import sys

from .._core.ports import Address, NetworkError, NetworkTimeoutError
from .._system import reraise_if_foreign
from .driver import wait

RECEIVE_BYTES = 64 * 1024
CONNECTING = (errno.EINPROGRESS, errno.EWOULDBLOCK, errno.EINTR)
INHERITED = "the connection belongs to the parent process"
# A greenlet, unlike a thread, goes on in a forked child. Without this module, no request pays for checking the PID.
GREENLET = "greenlet"


async def connect(address: Address, deadline: float) -> SocketConnection:
    try:
        sock = socket.socket(address.family, socket.SOCK_STREAM)
        try:
            await _establish(sock, address, deadline)
            return SocketConnection(sock)
        except BaseException:
            sock.close()
            raise
    except OSError as error:
        reraise_if_foreign(error)
        raise NetworkError(str(error)) from None


async def _establish(sock: socket.socket, address: Address, deadline: float) -> None:
    sock.setblocking(False)
    sock.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
    code = sock.connect_ex(address.sockaddr)
    if code in CONNECTING:
        if not await wait((), (sock.fileno(),), deadline):
            raise NetworkTimeoutError
        code = sock.getsockopt(socket.SOL_SOCKET, socket.SO_ERROR)
    if code:
        raise OSError(code, os.strerror(code))


class SocketConnection:
    def __init__(self, sock: socket.socket) -> None:
        self._socket = sock
        self._descriptor = (sock.fileno(),)
        self._pid = os.getpid()
        self._closed = False
        # While in use, the descriptor is closed by its user: otherwise its number could be reused during a wait.
        self._in_use = False

    async def send(self, data: bytes, deadline: float) -> None:
        if GREENLET in sys.modules and self._pid != os.getpid():
            raise NetworkError(INHERITED)
        unsent = memoryview(data)
        try:
            self._in_use = True
            while unsent and not self._closed:
                unsent = unsent[self._send_some(unsent) :]
                if unsent and not await wait((), self._descriptor, deadline):
                    raise NetworkTimeoutError
        except OSError as error:
            reraise_if_foreign(error)  # otherwise, `receive` finds either a response or the failure
        finally:
            self._end_use()

    async def receive(self, deadline: float) -> bytes:
        try:
            self._in_use = True
            while not self._closed:
                if not await wait(self._descriptor, (), deadline):
                    raise NetworkTimeoutError
                if GREENLET in sys.modules and self._pid != os.getpid():
                    raise NetworkError(INHERITED)
                if (data := self._receive_some()) is not None:
                    return data
            return b""
        finally:
            self._end_use()

    def is_idle(self) -> bool:
        try:
            return self._receive_some() is None
        except NetworkError:
            return False

    def half_close(self) -> None:
        self._shut_down(socket.SHUT_WR)

    def close(self) -> None:
        self._closed = True
        if self._pid != os.getpid():
            self._socket.close()  # a shutdown would also end the parent's connection
            return
        self._shut_down(socket.SHUT_RDWR)
        if not self._in_use:
            self._socket.close()

    def _send_some(self, data: memoryview) -> int:
        try:
            return self._socket.send(data)
        except BlockingIOError:
            return 0

    def _receive_some(self) -> bytes | None:
        try:
            return self._socket.recv(RECEIVE_BYTES)
        except BlockingIOError:
            return None
        except OSError as error:
            reraise_if_foreign(error)
            raise NetworkError(str(error)) from None

    def _shut_down(self, how: int) -> None:
        try:
            self._socket.shutdown(how)
        except OSError as error:
            reraise_if_foreign(error)

    def _end_use(self) -> None:
        self._in_use = False
        if self._closed:
            self._socket.close()
