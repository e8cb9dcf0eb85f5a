"""The driver of the conformance suite: `conformance_driver.py blocking|asyncio`. See docs/build/conformance.md."""

from __future__ import annotations

import asyncio
import json
import logging
import queue
import signal
import sys
import threading
import time
from collections.abc import Sequence
from concurrent.futures import CancelledError
from contextlib import suppress
from datetime import datetime, timezone
from typing import Any, Callable

from support.bridge import Bridge, unwrap

import quorate

Message = dict[str, Any]

ERRORS = {
    quorate.UnknownOutcomeError: "unknown_outcome",
    quorate.ConditionFailedError: "condition_failed",
    quorate.RejectedError: "rejected",
    quorate.UnavailableError: "unavailable",
    quorate.HistoryGoneError: "history_gone",
    quorate.LockLostError: "lock_lost",
    CancelledError: "cancelled",
}

POLL_SECONDS = 0.05
WRITE_PAUSE_SECONDS = 0.2

printing = threading.Lock()


def emit(message: Message) -> None:
    with printing:
        print(json.dumps(message), flush=True)


def describe(error: BaseException) -> Message:
    code = {"code": error.code} if isinstance(error, quorate.QuorateError) and error.code else {}
    return {"error": ERRORS.get(type(error), "other"), "message": f"{type(error).__name__}: {error}", **code}


def changes(events: list[quorate.Event]) -> list[Message]:
    return [
        {
            "type": event.type,
            "key": event.entry.key,
            "value": event.entry.text,
            "revision": str(event.entry.revision),
            "previous": event.previous and event.previous.text,
        }
        for event in events
    ]


def operation(key: str, if_absent: bool, value: str | None = None) -> quorate.Op:
    if value is None:
        return quorate.Op.check(key, if_absent=if_absent)
    return quorate.Op.put(key, value, if_absent=if_absent)


class Warnings(logging.Handler):
    def __init__(self) -> None:
        super().__init__(logging.WARNING)
        self.texts: list[str] = []

    def emit(self, record: logging.LogRecord) -> None:
        self.texts.append(self.format(record))


class Task:
    """What runs under the lock of `campaign` or `with_lock`, in a form for each client."""

    election: quorate.Election
    close: Callable[[], object]

    def __init__(
        self,
        client: Any,
        handle: str,
        linger: bool = False,
        closes_client: bool = False,
        awaits_close: bool = False,
        writes: str | None = None,
        unaware: bool = False,
    ) -> None:
        self.lock: Any = None
        self.aborted = threading.Event()
        self.finished = threading.Event()
        self.block_ended = threading.Event()
        self.failure: Message = {}  # what the block has raised
        self._client = client
        self._handle = handle
        self._linger = linger
        self._closes_client = closes_client or awaits_close
        self._writes = writes
        self._unaware = unaware

    def run(self, lock: quorate.Lock) -> None:
        self.lock = lock
        self._notify(leading=True)
        if self._closes_client:
            self._client.close()
        while self._writes:
            lock.write(quorate.Op.put(self._writes, "v"))
            time.sleep(WRITE_PAUSE_SECONDS)
        if self._unaware:
            self.finished.wait()
        else:
            while not lock.wait_ended(POLL_SECONDS) and not self.aborted.is_set():
                pass
        if self._linger:
            self._notify(stopping=True)
            self.finished.wait()
        self._notify(leading=False)

    async def run_async(self, lock: quorate.AsyncLock, is_block: bool = False) -> None:
        """An election cancels its task, but a block has to watch its lock."""
        self.lock = lock
        self._notify(leading=True)
        while self._writes:
            await lock.write(quorate.Op.put(self._writes, "v"))
            await asyncio.sleep(WRITE_PAUSE_SECONDS)
        with suppress(asyncio.CancelledError):
            if self._closes_client:
                await self._client.close()
            elif self._unaware:
                await self._wait_for_finish()
            else:
                await (lock.wait_ended() if is_block else asyncio.Event().wait())
        if self._linger:
            self._notify(stopping=True)
            await self._wait_for_finish()
        self._notify(leading=False)

    async def _wait_for_finish(self) -> None:
        while not self.finished.is_set():
            with suppress(asyncio.CancelledError):
                await asyncio.sleep(POLL_SECONDS)

    def run_block(self, key: str, ttl: float) -> None:
        try:
            with self._client.lock(key, ttl) as lock:
                self.run(lock)
        except quorate.QuorateError as error:
            self.failure = describe(error)
        self.block_ended.set()

    async def run_async_block(self, key: str, ttl: float) -> None:
        try:
            async with self._client.lock(key, ttl) as lock:
                await self.run_async(lock, is_block=True)
        except quorate.QuorateError as error:
            self.failure = describe(error)
        self.block_ended.set()

    def _notify(self, **state: bool) -> None:
        emit({"from": self._handle, **state})


class Commands:
    """One method for each `op`. The bridge gives `AsyncClient` the interface of `Client`."""

    def __init__(self, bridge: Bridge | None) -> None:
        self._bridge = bridge
        self._objects: dict[str, Any] = {}
        self._kinds: dict[str, str] = {}  # the op that has created each object
        self._warnings = Warnings()
        logging.getLogger("quorate").addHandler(self._warnings)

    def execute(self, command: Message) -> Message:
        fields = {name: value for name, value in command.items() if name not in ("id", "op", "on", "cancellable")}
        targets = [self._objects[command["on"]]] if "on" in command else []
        kind = self._kinds.get(command.get("on", ""))
        method = getattr(self, f"{command['op']}_of_{kind}", None) or getattr(self, command["op"])
        result = method(*targets, **fields)
        if "handle" in command:
            self._objects[command["handle"]], self._kinds[command["handle"]] = result, command["op"]
            return {}
        return result or {}

    def open(self, handle: str, urls: list[str], timeout_ms: int, **settings: str) -> quorate.Client:
        new_client = self._bridge.client if self._bridge else quorate.Client
        return new_client(*urls, timeout=timeout_ms / 1000, **settings)

    def warnings(self, containing: str) -> Message:
        return {"warnings": [text for text in self._warnings.texts if containing in text]}

    def close(self, target: Any) -> None:
        target.close()

    def close_of_lock(self, claim: quorate.Lock | quorate.Lease) -> None:
        claim.release()

    close_of_lease = close_of_lock

    def end_block(self, claim: quorate.Lock | quorate.Lease) -> None:
        with claim:
            pass

    def get(self, client: quorate.Client, key: str, from_follower: bool = False) -> Message:
        entry = client.get_from_follower(key) if from_follower else client.get(key)
        return {"value": entry and entry.text, "revision": entry and str(entry.revision)}

    def put(self, target: quorate.Client | quorate.Lease, key: str, value: str, **conditions: Any) -> Message:
        return {"revision": str(target.put(key, value, **conditions).revision)}

    def put_of_lock(self, lock: quorate.Lock, key: str, value: str, if_absent: bool = False) -> Message:
        return {"revision": str(lock.write(quorate.Op.put(key, value, if_absent=if_absent)).write.revision)}

    def put_of_campaign(self, task: Task, **write: Any) -> Message:
        return self.put_of_lock(self._bridge.call(lambda: task.lock) if self._bridge else task.lock, **write)

    put_of_with_lock = put_of_campaign

    def get_all(self, client: quorate.Client, key: str) -> Message:
        entry = client.batch([quorate.Op.get(key)]).entry(0)
        return {"value": entry and entry.text}

    def update(self, client: quorate.Client, key: str, value: str) -> None:
        client.update(key, lambda entry: (entry.text if entry else "") + value)

    def increment(self, client: quorate.Client, key: str, amount: str) -> Message:
        return {"sum": str(client.increment(key, int(amount)))}

    def append(self, client: quorate.Client, key: str, value: str) -> None:
        client.transact(lambda transaction: transaction.put(key, transaction.get(key).text + value))

    def copy(self, client: quorate.Client, source: str, key: str) -> None:
        def copy(transaction: quorate.Transaction) -> None:
            if not transaction.get(source):
                transaction.put(source, "default")
            transaction.put(key, transaction.get(source).text)

        client.transact(copy)

    def join(self, client: quorate.Client, sources: Sequence[str], key: str) -> None:
        def join(transaction: quorate.Transaction) -> None:
            transaction.put(key, "".join(entry.text for entry in transaction.get_all(sources).values()))

        client.transact(join)

    def write_groups(self, client: quorate.Client, groups: Sequence[Sequence[Message]]) -> Message:
        failures: dict[int, quorate.QuorateError] = {}
        try:
            applied = dict(enumerate(client.write_groups([[operation(**item) for item in group] for group in groups])))
        except quorate.GroupsFailedError as error:
            applied, failures = error.applied, error.failures
        results = {index: {"revision": str(write.revision)} for index, write in applied.items()}
        return {"results": [results.get(index) or describe(failures[index]) for index in range(len(groups))]}

    def take(self, client: quorate.Client, key: str) -> Message:
        result = client.batch([quorate.Op.get(key), quorate.Op.delete(key)])
        if result.reads_lost:
            return {"lost": True}
        entry = result.entry(0)
        return {"value": entry and entry.text}

    def list(self, client: quorate.Client, prefix: str, reverse: bool = False) -> Message:
        return {"keys": [entry.key for entry in client.list(prefix, reverse=reverse)]}

    def watch(self, client: quorate.Client, handle: str, prefix: str, after: str | None = None) -> quorate.Watch:
        watch = client.watch(prefix, after=quorate.Revision.parse(after) if after else None)

        def relay() -> None:
            try:
                for event in watch:
                    emit({"from": handle, "changes": changes([event])})
            except Exception as error:
                emit({"from": handle, **describe(error)})

        threading.Thread(target=relay, daemon=True).start()
        return watch

    def cache(self, client: quorate.Client, handle: str, prefix: str) -> quorate.Cache:
        cache = client.cache(prefix)
        cache.add_listener(lambda events: emit({"from": handle, "changes": changes(events), "entries": texts(cache)}))
        return cache

    def list_of_cache(self, cache: quorate.Cache, prefix: str, **options: Any) -> Message:
        return {"keys": [entry.key for entry in cache.list(prefix, **options)]}

    def state_of_cache(self, cache: quorate.Cache) -> Message:
        since = cache.stale_since
        stale_ms = since and round((datetime.now(timezone.utc) - since).total_seconds() * 1000)
        return {"entries": texts(cache), "current": cache.is_current, "stale_ms": stale_ms}

    def lock(self, client: quorate.Client, handle: str, key: str, ttl_ms: int) -> quorate.Lock:
        return client.lock(key, ttl_ms / 1000)

    def lease(self, client: quorate.Client, handle: str, key: str, ttl_ms: int, grace_ms: int = 0) -> quorate.Lease:
        return client.lease(key, ttl_ms / 1000, grace=grace_ms / 1000 or None)

    def state(self, claim: quorate.Lock | quorate.Lease) -> Message:
        return {"held": claim.held, "ended": claim.wait_ended(0)}

    def register(
        self, client: quorate.Client, handle: str, key: str, ttl_ms: int, attach: str, value: str
    ) -> quorate.Registration:
        return client.register(key, ttl_ms / 1000, {attach: value})

    def state_of_register(self, registration: quorate.Registration) -> Message:
        return {"held": registration.held}

    def campaign(self, client: quorate.Client, handle: str, key: str, ttl_ms: int, **options: Any) -> Task:
        task = Task(unwrap(client), handle, **options)
        task.election = client.campaign(key, ttl_ms / 1000, task.run_async if self._bridge else task.run)
        task.close = task.election.close
        return task

    def state_of_campaign(self, task: Task) -> Message:
        try:
            ended = task.election.wait_ended(0)
        except (quorate.RejectedError, ValueError):
            ended = True
        return {"held": task.election.is_leader, "ended": ended}

    def with_lock(self, client: quorate.Client, handle: str, key: str, ttl_ms: int, **options: Any) -> Task:
        task = Task(unwrap(client), handle, **options)
        if self._bridge:
            task.close = self._bridge.start(task.run_async_block(key, ttl_ms / 1000)).cancel
        else:
            threading.Thread(target=task.run_block, args=[key, ttl_ms / 1000], daemon=True).start()
            task.close = task.aborted.set
        return task

    def finish(self, task: Task) -> None:
        task.finished.set()

    def outcome(self, task: Task) -> Message:
        """A `with` block has no result."""
        task.block_ended.wait()
        return {"succeeded": False, **task.failure}


def texts(cache: quorate.Cache) -> dict[str, str]:
    return {key: entry.text for key, entry in cache.entries().items()}


class Driver:
    """Runs each command on a thread. Cancellable ones get the main thread, where a signal can interrupt them."""

    def __init__(self, bridge: Bridge | None) -> None:
        self._commands = Commands(bridge)
        self._for_main_thread: queue.SimpleQueue[Message | None] = queue.SimpleQueue()
        self._cancelled: int | None = None
        self._running: int | None = None  # the cancellable command

    def run(self) -> None:
        signal.signal(signal.SIGUSR1, self._on_signal)
        threading.Thread(target=self._read, daemon=True).start()
        while command := self._for_main_thread.get():
            self._reply(command, self._execute_cancellably)

    def _read(self) -> None:
        for line in sys.stdin:
            command = json.loads(line)
            if command["op"] == "cancel":
                self._reply(command, self._cancel)
            elif command.get("cancellable"):
                self._for_main_thread.put(command)
            else:
                threading.Thread(target=self._reply, args=[command, self._commands.execute], daemon=True).start()
        self._for_main_thread.put(None)

    def _reply(self, command: Message, execute: Callable[[Message], Message]) -> None:
        try:
            outcome = {"result": execute(command)}
        except Exception as error:
            outcome = describe(error)
        emit({"id": command["id"], **outcome})

    def _execute_cancellably(self, command: Message) -> Message:
        try:
            self._running = command["id"]
            self._on_signal()  # the cancellation may have come first
            return self._commands.execute(command)
        finally:
            self._running = None

    def _cancel(self, command: Message) -> Message:
        self._cancelled = command["call"]
        signal.pthread_kill(threading.main_thread().ident, signal.SIGUSR1)
        return {}

    def _on_signal(self, *_: object) -> None:
        if self._running is not None and self._running == self._cancelled:
            self._running = None
            raise CancelledError


if __name__ == "__main__":
    Driver(Bridge() if {"blocking": False, "asyncio": True}[sys.argv[1]] else None).run()
