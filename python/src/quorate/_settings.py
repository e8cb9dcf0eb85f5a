"""The part of a client that is the same in every process and event loop, and that is pickled."""

from __future__ import annotations

import os
from collections.abc import Sequence

from ._core.calls import Calls
from ._core.ports import Runtime
from ._core.session import Session
from ._core.urls import Endpoint
from ._core.watermark import Watermark
from ._credentials import Credentials
from ._operations import Duration, seconds
from ._reports import ClientListener


class Settings:
    def __init__(
        self, urls: Sequence[str], timeout: Duration, credentials: Credentials, listener: ClientListener | None
    ) -> None:
        if not all(isinstance(url, str) for url in urls):
            raise TypeError("each URL is a str: pass a list as Client(*urls)")
        given = ",".join(urls) if urls else os.environ.get("QUORATE_URL", "").strip() or "http://127.0.0.1:8080"
        self.closed = False
        self._endpoints = [Endpoint.parse(url.strip()) for url in given.split(",")]
        self._timeout = seconds("timeout", timeout)
        self._credentials = credentials
        self._listener = listener
        self._seen = Watermark()

    def new_session(self, runtime: Runtime) -> Session:
        calls = Calls(runtime, self._endpoints, self._credentials, self._timeout, self._listener)
        calls.closing = calls.closed = self.closed
        return Session(calls, self._seen)
