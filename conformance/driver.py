"""The runner's end of the driver's protocol."""

from __future__ import annotations

import itertools
import json
import subprocess
import threading
from collections.abc import Sequence
from concurrent.futures import Future
from contextlib import suppress
from typing import Any, Callable

Message = dict[str, Any]

EXIT_SECONDS = 10


class DriverError(Exception):
    """The driver has ended or has broken the protocol, which says nothing about the client."""


class Driver:
    """One process, which all scenarios share."""

    def __init__(self, command: Sequence[str]) -> None:
        self.cancellable = threading.Lock()  # held while a cancellable call is open
        self._process = subprocess.Popen(command, stdin=subprocess.PIPE, stdout=subprocess.PIPE, encoding="utf-8")
        self._numbers = itertools.count(1)
        self._subscribers: dict[str, Callable[[Message], None]] = {}
        self._mutex = threading.Lock()  # guards the two fields below
        self._open: dict[int, Future[Message]] = {}
        self._failure: DriverError | None = None
        self._writing = threading.Lock()
        threading.Thread(target=self._read, daemon=True).start()

    def next_number(self) -> int:
        """For the `id` of a command, or the name of a handle."""
        return next(self._numbers)

    def subscribe(self, handle: str, subscriber: Callable[[Message], None]) -> None:
        self._subscribers[handle] = subscriber

    def send(self, command: Message) -> Future[Message]:
        reply: Future[Message] = Future()
        with self._mutex:
            if self._failure:
                raise self._failure
            self._open[command["id"]] = reply
        assert self._process.stdin
        with self._writing, suppress(OSError):  # the reader reports the driver's end
            self._process.stdin.write(json.dumps(command) + "\n")
            self._process.stdin.flush()
        return reply

    def close(self) -> None:
        assert self._process.stdin
        with suppress(OSError):
            self._process.stdin.close()
        try:
            self._process.wait(EXIT_SECONDS)
        except subprocess.TimeoutExpired:
            self._process.kill()
            self._process.wait()

    def _read(self) -> None:
        assert self._process.stdout
        with self._process.stdout as lines:
            for line in lines:
                try:
                    self._dispatch(json.loads(line))
                except (LookupError, TypeError, ValueError):
                    return self._fail(f"the driver has printed neither a reply nor a notification: {line!r}")
        self._fail("the driver has ended")

    def _dispatch(self, message: Message) -> None:
        if "from" in message:
            self._subscribers[message["from"]](message)
            return
        with self._mutex:
            self._open.pop(message["id"]).set_result(message)

    def _fail(self, reason: str) -> None:
        with self._mutex:
            self._failure = DriverError(reason)
            for reply in self._open.values():
                reply.set_exception(self._failure)
