"""The part of the port `Runtime` that both front ends share: clocks, randomness, mutexes and name lookup."""

from __future__ import annotations

import logging
import os
import socket
import threading
import time
from abc import ABC, abstractmethod
from collections.abc import Sequence
from contextlib import AbstractContextManager
from typing import Callable, TypeVar

from ._core.ports import Address, NetworkError
from ._offload import OffloadedCall
from ._signals import reraise_if_from_handler

T = TypeVar("T")

LATE_LOOKUP_SECONDS = 60.0  # how long the result of a lookup that has timed out waits for the next attempt


class SystemRuntime(ABC):
    def __init__(self) -> None:
        self.log = logging.getLogger("quorate")
        self.pid = os.getpid()
        self._lookups: dict[tuple[str, int], OffloadedCall[list[Address]]] = {}  # until a caller has got the result

    def now(self) -> float:
        return time.monotonic()

    def wall_clock_ms(self) -> int:
        return time.time_ns() // 10**6

    def random_bytes(self, count: int) -> bytes:
        return os.urandom(count)

    def is_inherited(self) -> bool:
        return self.pid != os.getpid()

    def mutex(self) -> AbstractContextManager[object]:
        return threading.RLock()

    async def resolve(self, host: str, port: int, deadline: float) -> Sequence[Address]:
        if family := _family_of_literal(host):
            return [Address(family, (host, port))]
        lookup = self._lookups.get((host, port))
        if not lookup or self.now() - lookup.ended > LATE_LOOKUP_SECONDS:
            lookup = self._lookups[host, port] = OffloadedCall(lambda: _look_up(host, port))
        try:
            return await lookup.result(self.sleep, deadline)
        finally:
            if lookup.done:
                self._lookups.pop((host, port), None)

    async def offload(self, function: Callable[[], T], deadline: float) -> T:
        return await OffloadedCall(function).result(self.sleep, deadline)

    @abstractmethod
    async def sleep(self, seconds: float) -> None: ...


def reraise_if_foreign(error: OSError) -> None:
    """A failed system call has an errno. An error without one, such as a TimeoutError, is a signal handler's."""
    if error.errno is None:
        raise error
    reraise_if_from_handler(error)


def _family_of_literal(host: str) -> int | None:
    if ":" in host and "%" not in host:  # only a lookup turns a zone into a scope ID
        return socket.AF_INET6
    return socket.AF_INET if host.count(".") == 3 and host.replace(".", "").isdecimal() else None


def _look_up(host: str, port: int) -> list[Address]:
    try:
        return [Address(info[0], info[4]) for info in socket.getaddrinfo(host, port, 0, socket.SOCK_STREAM)]
    except OSError as error:
        reraise_if_foreign(error)
        raise NetworkError(str(error)) from None
