"""A port on loopback, with a thread for each connection."""

from __future__ import annotations

import socket
import ssl
import sys
import threading
from contextlib import suppress
from pathlib import Path
from typing import Callable

CERTIFICATE = Path(__file__).with_name("loopback.pem")  # self-signed, for 127.0.0.1
PRIVATE_KEY = Path(__file__).with_name("loopback-key.pem")
ACCEPT_SECONDS = 0.2  # on some systems, closing a socket does not wake a thread in `accept`
TLS_HANDSHAKE = b"\x16"


class Listener:
    def __init__(self, serve: Callable[[socket.socket], None], tls: bool) -> None:
        self._serve = serve
        self._tls = _server_context() if tls else None
        self._socket = _bind(0)
        self.port: int = self._socket.getsockname()[1]
        self._reservation = _reserve(self.port)
        self._acceptor: threading.Thread | None = None
        self._connections: set[socket.socket] = set()

    def start(self) -> None:
        self._socket.listen(128)
        self._acceptor = threading.Thread(target=self._accept, daemon=True)
        self._acceptor.start()

    def stop(self) -> None:
        """Refuses connections, but keeps the port from other scenarios."""
        self._stop_accepting()
        self._socket = _bind(self.port)

    def close(self) -> None:
        self._stop_accepting()
        if self._reservation:
            self._reservation.close()

    def _stop_accepting(self) -> None:
        acceptor, self._acceptor = self._acceptor, None
        _shut_down(self._socket)
        if acceptor:
            acceptor.join()
        self._socket.close()
        self.drop_connections()

    def drop_connections(self) -> None:
        for connection in self._connections.copy():
            _shut_down(connection)

    def _accept(self) -> None:
        while self._acceptor:
            with suppress(OSError):
                connection, _ = self._socket.accept()
                self._connections.add(connection)
                threading.Thread(target=self._run, args=[connection], daemon=True).start()

    def _run(self, connection: socket.socket) -> None:
        with suppress(OSError), connection:
            connection.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
            if self._tls:
                with self._tls.wrap_socket(connection.dup(), server_side=True) as secured:
                    self._serve(secured)
            elif connection.recv(1, socket.MSG_PEEK) != TLS_HANDSHAKE:
                self._serve(connection)
        self._connections.discard(connection)


def _bind(port: int) -> socket.socket:
    bound = socket.socket()
    bound.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR, 1)
    bound.settimeout(ACCEPT_SECONDS)
    bound.bind(("127.0.0.1", port))
    return bound


def _reserve(port: int) -> socket.socket | None:
    """A second socket holds the port while `stop` replaces the first. Only Linux lets the two share it."""
    return _bind(port) if sys.platform == "linux" else None


def _shut_down(sock: socket.socket) -> None:
    with suppress(OSError):
        sock.shutdown(socket.SHUT_RDWR)


def _server_context() -> ssl.SSLContext:
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
    context.load_cert_chain(CERTIFICATE, PRIVATE_KEY)
    return context
