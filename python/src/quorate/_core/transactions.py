"""Optimistic transactions: each read becomes a condition of one batch, which is repeated after a conflict."""

from __future__ import annotations

import math
from collections.abc import Awaitable, Iterable
from typing import Callable, TypeVar

from .._errors import ConditionFailedError, QuorateError, UnavailableError, UnknownOutcomeError
from .._operations import Op, Quorum, checked_key, to_bytes
from .._signals import reraise_if_from_handler
from .._values import Entry, Revision
from .backoff import Backoff
from .key_queues import Place
from .store import Store

T = TypeVar("T")


class _ConflictError(Exception):
    """A key has changed since it was read."""

    def __init__(self, key: str, is_written: bool) -> None:
        super().__init__(f"the key {key} has changed")
        self.key = key
        self.is_written = is_written  # whether the transaction also writes the key


class Attempt:
    """One run of a transaction's function. It remembers the reads, and holds the writes back until the commit."""

    def __init__(self, store: Store, w: Quorum) -> None:
        self._store = store
        self._w = w
        self._reads: dict[str, Entry | None] = {}
        self._writes: dict[str, Op] = {}
        self._read_requests = 0
        self._ended = False

    async def get(self, key: str) -> Entry | None:
        self._check_open()
        key = checked_key(key)
        if key not in self._reads and key not in self._writes:
            self._read_requests += 1
            self._reads.setdefault(key, await self._store.get(key))  # of concurrent reads, the first one counts
        return self._known(key)

    async def get_all(self, keys: Iterable[str]) -> dict[str, Entry]:
        self._check_open()
        if isinstance(keys, str):
            raise TypeError(f"{keys!r} is one key: give a list of keys, or call get")
        wanted = dict.fromkeys(map(checked_key, keys))
        if unread := [key for key in wanted if key not in self._reads and key not in self._writes]:
            self._read_requests += 1
            result = await self._store.batch([Op.get(key) for key in unread], None)
            for position, key in enumerate(unread):
                self._reads.setdefault(key, result.entry(position))
        return {key: entry for key in wanted if (entry := self._known(key))}

    def _known(self, key: str) -> Entry | None:
        if written := self._writes.get(key):
            return None if written._value is None else Entry(key, written._value, Revision(0, 0))
        return self._reads[key]

    def write(self, operation: Op) -> None:
        self._check_open()
        key = operation._fields["key"]
        earlier = self._writes.get(key)
        if earlier and operation._fields.get("ttl") == "keep":
            if earlier._value is None:
                raise ValueError(f"the transaction has deleted {key}, so there is no time to live to keep: give a ttl")
            operation = earlier._with(operation._value, op="put")  # keeps the expiry that the earlier write has set
        self._writes[key] = operation

    async def run(self, function: Callable[[Attempt], Awaitable[T]]) -> T:
        try:
            result = await function(self)
        except QuorateError:
            raise
        except Exception as error:
            reraise_if_from_handler(error)
            await self._validate_reads()  # they may have shown the function a state that never existed
            raise
        finally:
            self._ended = True
        await (self._commit(self._writes) if self._writes else self._validate_reads())
        return result

    def has_written(self, key: str) -> bool:
        return key in self._writes

    def _check_open(self) -> None:
        if self._ended:
            raise RuntimeError("the transaction has ended: use it only within its function")

    async def _validate_reads(self) -> None:
        if len(self._reads) > 1 and self._read_requests > 1:  # one key, or one request, shows one moment
            await self._commit({})

    async def _commit(self, writes: dict[str, Op]) -> None:
        batch = self._batch(writes)
        try:
            if len(batch) == 1 and writes:  # a single write may have a larger value than fits in JSON
                await self._store.write(batch[0], self._w)
            elif batch:
                await self._store.batch(batch, self._w)
        except ConditionFailedError as error:
            failed = batch[error.index]._fields
            key = failed["key"]
            has_nothing_to_keep = failed.get("ttl") == "keep" and not self._reads.get(key)
            if error.code != "no_such_lease" and not has_nothing_to_keep:
                raise _ConflictError(key, key in writes) from None
            await self._commit({})  # the function may have chosen the lifetime from a stale read
            if error.code == "no_such_lease":
                raise
            message = f"the key {key} is absent or has expired, so there is no time to live to keep: give a ttl"
            raise ConditionFailedError(message, error.problem) from None

    def _batch(self, writes: dict[str, Op]) -> list[Op]:
        batch = dict(writes)
        for key, entry in self._reads.items():
            item = writes.get(key) or Op.check(key)
            condition = {"if_match": str(entry.revision)} if entry else {"if_none_match": "*"}
            batch[key] = item._with(item._value, **condition)
        # A refusal names the first failed item, and only a changed revision settles a write that is in doubt.
        return sorted(batch.values(), key=lambda item: not item._needs_revision())


class _Transaction:
    """The timeout for conflicts starts with the first one, and stands still while those ahead in a queue are served."""

    def __init__(self, store: Store, w: Quorum) -> None:
        self._store = store
        self._w = w
        self._runtime = store.calls.runtime
        self._backoff = Backoff(self._runtime, math.inf)
        self._started = self._runtime.now()
        self._deadline = math.inf
        self._place: Place | None = None

    async def run(self, function: Callable[[Attempt], Awaitable[T]], key: str | None) -> T:
        """`key` is what the function will write, if that is known. It then joins a queue that conflicts have formed."""
        queues, task = self._store.queues, self._runtime.task()
        is_nested = task in queues.callers  # the outer transaction may have the turn, and would wait for this one
        if key is not None and not queues.is_contended(key):
            key = None
        is_written = True
        try:
            queues.callers.add(task)
            while True:
                if key is not None and not is_nested:
                    await (self._take_turn(key) if is_written else self._wait_for_writers(key))
                try:
                    return await self._attempt(function)
                except _ConflictError as conflict:
                    key, is_written = conflict.key, conflict.is_written
                await self._on_conflict(key)
        finally:
            if not is_nested:
                queues.callers.discard(task)
            if self._place:
                self._place.leave()

    async def _take_turn(self, key: str) -> None:
        if self._place and self._place.key != key:
            self._place.leave()
        if not self._place or self._place.has_left:
            earlier, self._place = self._place, self._store.queues.new_place(key)
            if not earlier:
                self._place.on_first_attempt(self._started)
            self._deadline += await self._place.wait(self._store.calls.timeout)

    async def _wait_for_writers(self, key: str) -> None:
        """For a key that the transaction only reads. Keeps no turn, because readers cannot conflict with each other."""
        place = self._place
        if place and not place.has_left and place.key != key:
            return  # a wait would stall the queue in which this transaction has the turn
        if self._store.queues.is_contended(key):
            await self._take_turn(key)
        if self._place:
            self._place.leave()

    async def _attempt(self, function: Callable[[Attempt], Awaitable[T]]) -> T:
        attempt, is_served = Attempt(self._store, self._w), True
        try:
            result = await attempt.run(function)
        except (_ConflictError, UnavailableError, UnknownOutcomeError, self._runtime.cancellation):
            is_served = False
            raise
        finally:
            if is_served and self._place:
                self._place.on_served()
        # A key that is created only once needs no further write, and those behind this turn will find the same.
        if self._place and not self._place.has_left and not attempt.has_written(self._place.key):
            self._place.dismiss_all()
        return result

    async def _on_conflict(self, key: str) -> None:
        now = self._runtime.now()
        if self._deadline == math.inf:
            self._deadline = now + self._store.calls.timeout
        is_advancing = self._place and self._place.key == key and self._place.is_advancing(self._store.calls.timeout)
        if now >= self._deadline and not is_advancing:
            raise ConditionFailedError(f"there were conflicts until the timeout, last on the key {key}")
        await self._backoff.pause()


async def transact(store: Store, function: Callable[[Attempt], Awaitable[T]], w: Quorum) -> T:
    return await _Transaction(store, w).run(function, None)


async def update(
    store: Store, key: str, function: Callable[[Entry | None], Awaitable[bytes | str]], w: Quorum
) -> bytes:
    async def replace(attempt: Attempt) -> bytes:
        entry = await attempt.get(key)
        value = to_bytes(await function(entry))
        attempt.write(Op.put(key, value, ttl="keep" if entry else None))
        return value

    return await _Transaction(store, w).run(replace, checked_key(key))
