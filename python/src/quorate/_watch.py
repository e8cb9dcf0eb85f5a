"""A stream of confirmed writes that resumes by itself."""

from __future__ import annotations

import json
import os
import time
from collections.abc import Generator, Iterator
from contextlib import closing, suppress
from http.client import HTTPResponse

from ._calls import Calls
from ._errors import UnavailableError
from ._transport import BROKEN, Request, Response
from ._values import MALFORMED, Entry, Event, Revision

RECONNECT_SECONDS = 0.1


class Watch(Iterator[Event]):
    """Iterates over writes, each once and in order. One thread iterates, and any thread may close.

    `position` is the `after` of a watch that continues this one. It never points into a batch.
    """

    def __init__(self, calls: Calls, query: dict[str, str | None], after: Revision | None) -> None:
        self._calls = calls
        self._query = {**query, "heartbeat": "1s"}
        self._closed = False
        # Connecting here fixes the start, so that the watch sees every write after this call.
        self._stream, start = self._connect(after)
        self.position = after or start
        self._events = self._read(os.getpid())

    def __next__(self) -> Event:
        try:
            return next(self._events)
        except BaseException:
            # An exception, such as KeyboardInterrupt, finishes a generator. The watch must not end silently.
            self._events = self._read(os.getpid())
            raise

    def close(self) -> None:
        """A thread that is waiting for an event stops with the next heartbeat."""
        self._closed = True
        with suppress(ValueError):  # such a thread closes the stream itself
            self._events.close()
            self._stream.close()

    def __enter__(self) -> Watch:
        return self

    def __exit__(self, *_: object) -> None:
        self.close()

    def _connect(self, after: Revision | None) -> tuple[HTTPResponse, Revision]:
        def parse(response: Response) -> tuple[HTTPResponse, Revision]:
            if not response.stream:
                raise ValueError("not an event stream")
            try:
                return response.stream, Revision.parse(_next_block(response.stream)["id"])
            except BaseException:
                response.stream.close()
                raise

        # Accept: text/event-stream is for browsers. It turns a 503, with its reason, into an empty stream.
        headers = {"Accept": "*/*", **({"Last-Event-ID": str(after)} if after else {})}
        return self._calls.run(Request("GET", "/v1/watch", self._query, headers), parse)

    def _is_open(self) -> bool:
        return not (self._closed or self._calls.closed)

    def _read(self, pid: int) -> Generator[Event, None, None]:
        while self._is_open():
            with closing(self._stream), suppress(*BROKEN, *MALFORMED):
                batch: list[Event] = []
                # After a fork, the stream stays the parent's.
                while self._is_open() and pid == os.getpid():
                    block = _next_block(self._stream)
                    kind = block.get("event")
                    if kind == "cut":
                        break
                    if kind in ("put", "delete"):
                        data = json.loads(block["data"])
                        entry = Entry.from_json(data, needs_value=kind == "put")
                        more = data.get("more", False)
                        batch.append(Event("put" if kind == "put" else "delete", entry, "expired" in data, more))
                    if "id" in block and not (batch and batch[-1].more):
                        position = max(self.position, Revision.parse(block["id"]))
                        yield from batch[:-1]
                        self.position = position
                        yield from batch[-1:]
                        batch = []
            while self._is_open() and self._stream.closed:
                self._calls.process.router.abandon()  # a node that is cut off would accept the watch again
                time.sleep(RECONNECT_SECONDS)
                with suppress(UnavailableError):
                    self._stream, pid = self._connect(self.position)[0], os.getpid()
        self._stream.close()


def _next_block(stream: HTTPResponse) -> dict[str, str]:
    """The fields of one server-sent event, which is valid only once its blank line has arrived."""
    fields: dict[str, str] = {}
    while (line := stream.readline()).endswith(b"\n"):
        if not line.strip():
            return fields
        name, _, value = line.decode().partition(":")
        fields[name] = value.strip()
    raise ConnectionError("the stream has ended")
