"""What the core needs from a front end. Each `deadline` is a time of `Runtime.now`."""

from __future__ import annotations

from collections.abc import Coroutine, Sequence
from contextlib import AbstractContextManager
from logging import Logger
from ssl import SSLContext
from typing import Any, Callable, NamedTuple, Protocol, TypeVar

T = TypeVar("T")
Cleanup = Callable[[], Coroutine[Any, Any, None]]  # may be run more than once
Work = Callable[[], Coroutine[Any, Any, None]]


class NetworkError(Exception):
    """No valid response has arrived. Not an OSError, so that it is never confused with one of the application."""


class NetworkTimeoutError(NetworkError):
    """The deadline has passed. The connection is still intact."""

    def __init__(self) -> None:
        super().__init__("timed out")


class Address(NamedTuple):
    family: int
    sockaddr: tuple[Any, ...]


class Connection(Protocol):
    """A byte stream with one user at a time, whose coroutines raise NetworkError. Anyone may close it."""

    async def send(self, data: bytes, deadline: float) -> None:
        """Does not fail if the peer has closed: a node may refuse a request before it has read the body."""

    async def receive(self, deadline: float) -> bytes:
        """Returns what has arrived, even after the deadline, or b"" at the end. Cancellation loses no data."""

    def is_idle(self) -> bool:
        """Whether the connection is open, and has nothing to read."""

    def half_close(self) -> None:
        """Closes the sending half."""

    def close(self) -> None:
        """Closes the connection, and wakes its user."""


class Latch(Protocol):
    """An event that happens once."""

    def set(self) -> None: ...

    async def wait(self, deadline: float) -> bool:
        """Returns whether the latch is set. The deadline may be infinite."""


class Turn(Protocol):
    """Reentrant mutual exclusion that, unlike a mutex, may be held across an `await`."""

    async def __aenter__(self) -> None: ...

    async def __aexit__(self, *_: object) -> None: ...


class Group(Protocol[T]):
    """Coroutines that run concurrently while their owner awaits `next`."""

    def __len__(self) -> int:
        """The number of results that `next` has yet to return."""

    def start(self, coroutine: Coroutine[Any, Any, T]) -> None: ...

    async def next(self, deadline: float) -> T | None:
        """Returns the result of a finished coroutine, or None at the deadline."""

    async def close(self) -> None:
        """Cancels the remaining coroutines."""


class Background(Protocol):
    """A coroutine that runs independently of any caller."""

    async def stop(self) -> None:
        """Disposes of the coroutine, which has already been told to end."""


class Routine(Protocol):
    """Repeats some work in the background, with a pause before each run. Keeps no process or loop alive."""

    def start(self) -> bool:
        """Begins the first pause, unless that has happened. Returns False if there is no thread to be had."""

    def hurry(self) -> None:
        """Ends the current pause. During a run, skips the next one."""

    def stop(self) -> None:
        """Starts no further run."""


class Credentials(Protocol):
    """The methods read files, so the core calls them through `Runtime.offload`."""

    token: str
    tls: SSLContext | None

    @property
    def has_token_file(self) -> bool: ...

    def reload_token(self) -> None: ...

    def load_tls(self) -> SSLContext: ...


class Runtime(Protocol):
    """The clock, the network and concurrency."""

    log: Logger
    pid: int
    cancellation: type[BaseException]
    max_calls: int | None  # limits concurrent reads, and concurrent writes

    def now(self) -> float:
        """Seconds on a monotonic clock."""

    def wall_clock_ms(self) -> int: ...

    def random_bytes(self, count: int) -> bytes: ...

    def is_inherited(self) -> bool:
        """Whether this runtime belongs to the parent of a forked process."""

    def caller(self) -> object:
        """Identifies the current thread or task, which must never wait for itself."""

    def task(self) -> object:
        """The current thread or task itself, which stays the same from call to call."""

    def awaiters(self) -> set[object]:
        """The current thread or task, and those that are known to wait for it."""

    def mutex(self) -> AbstractContextManager[object]:
        """Creates a reentrant mutex."""

    def latch(self) -> Latch: ...

    def turn(self) -> Turn: ...

    def group(self) -> Group[Any]: ...

    def spawn(self, coroutine: Coroutine[Any, Any, None], name: str) -> Background: ...

    def routine(self, work: Work, pause: float, name: str) -> Routine:
        """`work` is a bound method. The routine ends by itself once the method's object is unreachable."""

    async def clean_up(self, cleanup: Cleanup, *, cancelled: bool = False) -> None:
        """Runs a cleanup, which should finish even if its caller is cancelled, or has been `cancelled` already."""

    async def shield(self, coroutine: Coroutine[Any, Any, T]) -> T:
        """Runs a coroutine that others wait for. If the runtime can, it goes on after its caller is cancelled."""

    async def sleep(self, seconds: float) -> None: ...

    async def offload(self, function: Callable[[], T], deadline: float) -> T:
        """Calls a blocking function without holding up other coroutines. Raises NetworkTimeoutError."""

    async def resolve(self, host: str, port: int, deadline: float) -> Sequence[Address]:
        """Returns at least one address, or raises NetworkError. A lookup that times out serves the next call."""

    async def connect(self, address: Address, deadline: float) -> Connection: ...
