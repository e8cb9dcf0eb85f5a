"""Gives an `AsyncClient` the interface of `Client`, so that one test covers both."""

from __future__ import annotations

import asyncio
import inspect
import threading
from collections.abc import AsyncIterator, Awaitable, Coroutine
from concurrent.futures import Future
from typing import Any, Callable, cast

import quorate

WRAPPED = (
    *(quorate.AsyncClient, quorate.AsyncLease, quorate.AsyncLock, quorate.AsyncTransaction, AsyncIterator),
    *(quorate.AsyncCache, quorate.AsyncElection, quorate.AsyncRegistration),
)


class Bridge:
    """An event loop on its own thread."""

    def __init__(self) -> None:
        self._loop = asyncio.new_event_loop()
        self._thread = threading.Thread(target=self._loop.run_forever, daemon=True)
        self._thread.start()

    def client(self, *urls: str, **options: Any) -> quorate.Client:
        return cast(quorate.Client, self._wrap(quorate.AsyncClient(*urls, **options)))

    def start(self, coroutine: Coroutine[Any, Any, object]) -> Future[object]:
        return asyncio.run_coroutine_threadsafe(coroutine, self._loop)

    def call(self, function: Callable[..., object], *arguments: object, **options: object) -> object:
        async def on_loop() -> object:
            result = function(*map(self._to_async, arguments), **options)
            return await result if isinstance(result, Awaitable) else result

        outcome = self.start(on_loop())
        try:
            return self._wrap(outcome.result())
        finally:
            outcome.cancel()  # cancels the task if a signal handler has ended the wait

    def close(self) -> None:
        self.call(self._loop.shutdown_asyncgens)
        self._loop.call_soon_threadsafe(self._loop.stop)
        self._thread.join()
        self._loop.close()

    def _wrap(self, value: object) -> object:
        return _Blocking(self, value) if isinstance(value, WRAPPED) else value

    def _to_async(self, argument: object) -> object:
        """A plain function, such as that of a transaction, makes blocking calls, so it needs another thread."""
        if callable(argument) and not inspect.iscoroutinefunction(argument):
            return lambda value: asyncio.to_thread(argument, self._wrap(value))
        return argument


class _Blocking:
    def __init__(self, bridge: Bridge, target: Any) -> None:
        self._bridge = bridge
        self._target = target

    def __getattr__(self, name: str) -> object:
        member = getattr(self._target, name)
        if callable(member):
            return lambda *arguments, **options: self._bridge.call(member, *arguments, **options)
        return member

    def __enter__(self) -> object:
        return self._bridge.call(self._target.__aenter__)

    def __exit__(self, *exception: object) -> None:
        self._bridge.call(lambda: self._target.__aexit__(*exception))

    def __iter__(self) -> _Blocking:
        return self

    def __next__(self) -> object:
        try:
            if getattr(self._target, "_page", None):
                return _without_loop(self._target.__anext__())
            return self._bridge.call(self._target.__anext__)
        except StopAsyncIteration:
            raise StopIteration from None


def unwrap(value: object) -> object:
    return value._target if isinstance(value, _Blocking) else value


def _without_loop(ready: Awaitable[object]) -> object:
    """Saves two thread switches for each entry of a page."""
    try:
        next(ready.__await__())
    except StopIteration as stop:
        return stop.value
    raise AssertionError("the call has suspended")
