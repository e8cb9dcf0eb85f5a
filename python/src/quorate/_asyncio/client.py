"""The public calls of `AsyncClient`."""

from __future__ import annotations

import asyncio
import builtins
from collections.abc import AsyncIterator, Awaitable, Iterable, Mapping
from functools import partial
from ssl import SSLContext
from typing import TYPE_CHECKING, Callable, TypeVar

from .._core import pages, transactions
from .._core.claim_key import published_value
from .._core.groups import GroupWriter
from .._core.store import Store
from .._credentials import Credentials, File
from .._operations import AddOptions, Conditions, Duration, Op, PutOptions, Quorum
from .._reports import ClientListener
from .._settings import Settings
from .._values import BatchResult, Entry, Revision, WriteResult
from .cache import AsyncCache
from .functions import resolved
from .keepers import AsyncElection, AsyncRegistration, lead
from .listing import Listing
from .locks import AsyncLease, AsyncLock
from .opening import Opening
from .sessions import LoopSessions
from .transaction import AsyncTransaction
from .watch import AsyncWatch

if TYPE_CHECKING:
    from typing_extensions import Unpack

T = TypeVar("T")


class AsyncClient:
    """An asyncio client of a cluster, with the calls of `Client`. Share one between tasks.

    Any call may be cancelled. A cancelled write may still be applied, but a cancelled `lock` or `lease` is undone.

    Durations are seconds, or a timedelta. In every call, a wrong argument raises ValueError or TypeError.
    """

    def __init__(
        self,
        *urls: str,
        timeout: Duration = 10,
        ca: File = None,
        cert: File = None,
        key: File = None,
        token: str | None = None,
        token_file: File = None,
        ssl_context: SSLContext | None = None,
        listener: ClientListener | None = None,
    ) -> None:
        """Reads the given files. The first call connects.

        Args:
            *urls: Any nodes of the cluster. Default: QUORATE_URL, or http://127.0.0.1:8080.
            timeout: How long each request is retried.
            ca: A PEM file with the CAs to trust. Default: QUORATE_CA, or the system's CAs.
            cert: A PEM file with a client certificate. Default: QUORATE_CERT.
            key: A PEM file with its private key, unless `cert` has that. Default: QUORATE_KEY.
            token: The token for a secured cluster. Default: QUORATE_TOKEN.
            token_file: A file with the token, which is read again after a 401. Default: QUORATE_TOKEN_FILE.
            ssl_context: The TLS settings, in place of `ca`, `cert` and `key`.
            listener: Observes the requests, for metrics and traces.

        Raises:
            ValueError: A URL or the token is invalid, or a file cannot be used.
        """
        credentials = Credentials(ca, cert, key, token, token_file, ssl_context)
        self._sessions = LoopSessions(Settings(urls, timeout, credentials, listener))

    async def get(self, key: str) -> Entry | None:
        """Returns the newest confirmed value, or None if the key is absent. The read is linearizable.

        Args:
            key: The key.

        Raises:
            RejectedError: The request is invalid or forbidden.
            UnavailableError: No leader was found in time.
        """
        return await self._store().get(key)

    async def get_from_follower(self, key: str) -> Entry | None:
        """Returns a follower's value, or None if the key is absent. Reads the leader if no follower responds in time.

        The value may be stale, but is never older than what this client has written or read, including an absent key.

        Args:
            key: The key.

        Raises:
            RejectedError: The request is invalid or forbidden.
            UnavailableError: No leader was found in time.
        """
        return await self._store().get_from_follower(key)

    async def put(
        self, key: str, value: bytes | str, *, w: Quorum = None, **options: Unpack[PutOptions]
    ) -> WriteResult:
        """Stores a value.

        Args:
            key: The key.
            value: Bytes, or text to store as UTF-8.
            w: The quorum: a number of followers, "auto", "majority" or "all". Default: the cluster's.
            **options: `if_match`, `if_absent`, `if_value`, `ttl`, `grace` or `lease`; see `Op`.

        Raises:
            ConditionFailedError: A condition does not hold, or the lease has ended.
            NotAppliedError: The write was refused, or has found no leader or quorum in time.
            UnknownOutcomeError: The write may be applied, now or later.
        """
        return await self._store().write(Op.put(key, value, **options), w)

    async def delete(self, key: str, *, w: Quorum = None, **conditions: Unpack[Conditions]) -> WriteResult:
        """Deletes a key. Without a condition, this succeeds whether or not the key exists.

        Args:
            key: The key.
            w: The quorum: a number of followers, "auto", "majority" or "all". Default: the cluster's.
            **conditions: `if_match`, `if_absent` or `if_value`; see `Op`.

        Raises:
            ConditionFailedError: A condition does not hold.
            NotAppliedError: The write was refused, or has found no leader or quorum in time.
            UnknownOutcomeError: The write may be applied, now or later.
        """
        return await self._store().write(Op.delete(key, **conditions), w)

    async def increment(self, key: str, amount: int = 1, *, w: Quorum = None, **options: Unpack[AddOptions]) -> int:
        """Adds to a counter, and returns the sum.

        Args:
            key: The counter. An absent key counts as 0.
            amount: The number to add, which may be negative.
            w: The quorum: a number of followers, "auto", "majority" or "all". Default: the cluster's.
            **options: `ttl_if_new`, or those of `put`; see `Op`.

        Raises:
            ConditionFailedError: A condition does not hold, or the lease has ended.
            RejectedError: The value or the sum is not a 64-bit integer.
            NotAppliedError: The write was refused, or has found no leader or quorum in time.
            UnknownOutcomeError: The write may be applied, now or later.
        """
        return (await self.batch([Op.add(key, amount, **options)], w=w)).sum(0)

    async def batch(self, operations: Iterable[Op], *, w: Quorum = None) -> BatchResult:
        """Applies all operations at one moment, or none.

        Args:
            operations: From 1 to 1,000 items, which write each key at most once.
            w: The quorum: a number of followers, "auto", "majority" or "all". Default: the cluster's.

        Raises:
            ConditionFailedError: The condition of the operation at `index` does not hold.
            NotAppliedError: The write was refused, or has found no leader or quorum in time.
            UnknownOutcomeError: The write may be applied, now or later.
        """
        return await self._store().batch(tuple(operations), w)

    async def write_groups(self, groups: Iterable[Iterable[Op]], *, w: Quorum = None) -> builtins.list[WriteResult]:
        """Applies any number of groups in order, each atomically, and returns the result of each.

        The client packs the groups into requests that fit the limits. A group that is refused does not stop the
        others. Any other failure ends the call.

        Args:
            groups: Each is like a batch without gets, and writes at least one key.
            w: The quorum: a number of followers, "auto", "majority" or "all". Default: the cluster's.

        Raises:
            GroupsFailedError: Some groups have failed. It has the outcome of each group.
        """
        return await GroupWriter(self._store(), groups, w).run()

    async def update(
        self, key: str, function: Callable[[Entry | None], Awaitable[bytes | str] | bytes | str], *, w: Quorum = None
    ) -> bytes:
        """Replaces a value with a function of it, and returns the new value. Keeps the time to live.

        The calls of one client on one key take turns once they conflict.

        Args:
            key: The key.
            function: Gets the entry or None, and returns the new value. It runs again after a concurrent write.
                It may be async.
            w: The quorum: a number of followers, "auto", "majority" or "all". Default: the cluster's.

        Raises:
            ConditionFailedError: There were concurrent writes until the timeout.
            NotAppliedError: The write was refused, or has found no leader or quorum in time.
            UnknownOutcomeError: The write may be applied, now or later.
        """

        async def call(entry: Entry | None) -> bytes | str:
            return await resolved(function(entry))

        return await transactions.update(self._store(), key, call, w)

    async def transact(self, function: Callable[[AsyncTransaction], Awaitable[T]], *, w: Quorum = None) -> T:
        """Runs a function as a strictly serializable transaction of up to 1,000 keys, and returns its result.

        Args:
            function: Reads and writes through its argument. It runs again if a key that it has read has changed, so it
                should have no other effects. If it raises, nothing is written.
            w: The quorum: a number of followers, "auto", "majority" or "all". Default: the cluster's.

        Raises:
            ConditionFailedError: There were conflicts until the timeout, or the lease of a put has ended.
            NotAppliedError: The write was refused, or has found no leader or quorum in time.
            UnknownOutcomeError: The write may be applied, now or later.
        """

        async def call(attempt: transactions.Attempt) -> T:
            return await resolved(function(AsyncTransaction(attempt)))

        return await transactions.transact(self._store(), call, w)

    async def delete_prefix(self, prefix: str, *, w: Quorum = None) -> int:
        """Deletes keys, 1,000 at a time, and returns their number. After an error, earlier pages stay deleted.

        Args:
            prefix: The start of the keys, which must not be empty.
            w: The quorum: a number of followers, "auto", "majority" or "all". Default: the cluster's.

        Raises:
            NotAppliedError: A page was refused, or has found no leader or quorum in time.
            UnknownOutcomeError: A page may be deleted, now or later.
        """
        return await pages.delete_prefix(self._store(), prefix, w)

    def list(
        self,
        prefix: str = "",
        *,
        after: str | None = None,
        end: str | None = None,
        reverse: bool = False,
        limit: int | None = None,
        values: bool = True,
        min_version: Revision | None = None,
    ) -> AsyncIterator[Entry]:
        """Iterates over entries in the order of their keys. The iteration fetches the pages, and raises their errors.

        Args:
            prefix: The start of the keys.
            after: The key after which to start.
            end: The key before which to stop.
            reverse: Whether to go in descending order.
            limit: The most entries to return.
            values: With False, each value is empty.
            min_version: A revision that the node must have first.

        Raises:
            RejectedError: The request is invalid or forbidden.
            UnavailableError: No leader was found in time.
        """
        return Listing(self._sessions, pages.entries(prefix, after, end, reverse, limit, values, min_version))

    def children(self, prefix: str = "", delimiter: str = "/") -> AsyncIterator[str]:
        """Iterates over one level of a tree in order: its keys, and the prefixes of the deeper ones.

        Args:
            prefix: The level, which usually ends with the delimiter.
            delimiter: What separates the levels.

        Raises:
            RejectedError: The request is invalid or forbidden.
            UnavailableError: No leader was found in time.
        """
        return Listing(self._sessions, pages.children(prefix, delimiter))

    async def count(self, prefix: str = "", *, after: str | None = None, end: str | None = None) -> int:
        """Returns the number of keys that `list` would return.

        Args:
            prefix: The start of the keys.
            after: The key after which to start.
            end: The key before which to stop.

        Raises:
            RejectedError: The request is invalid or forbidden.
            UnavailableError: No leader was found in time.
        """
        return await pages.count(self._store(), prefix, after, end)

    def watch(
        self, prefix: str | None = None, *, key: str | None = None, after: Revision | None = None
    ) -> Opening[AsyncWatch]:
        """Opens a stream of confirmed writes, which resumes after a failover.

        Use the result with `async with`, or await it.

        Args:
            prefix: The start of the keys to watch. Default: all keys.
            key: The only key to watch, in place of `prefix`.
            after: The revision after which to start. Default: now.

        Raises:
            HistoryGoneError: The node no longer has the writes since `after`.
            RejectedError: The request is invalid or forbidden.
            UnavailableError: No leader was found in time, or no node has capacity for a watch.
        """

        async def open_watch() -> AsyncWatch:
            return AsyncWatch(self._sessions, await self._sessions.current().watch(prefix, key, after))

        return Opening(open_watch())

    def cache(self, prefix: str) -> Opening[AsyncCache]:
        """Loads all keys with a prefix into a local copy, and keeps that current until it is closed.

        Use the result with `async with`, or await it.

        Args:
            prefix: The start of the keys.

        Raises:
            RejectedError: The request is invalid or forbidden.
            UnavailableError: No leader was found in time, or no node has capacity for a watch.
        """

        async def open_cache() -> AsyncCache:
            return AsyncCache(self._sessions, await self._sessions.current().cache(prefix))

        return Opening(open_cache())

    def lease(self, key: str, ttl: Duration, *, grace: Duration | None = None, w: Quorum = None) -> Opening[AsyncLease]:
        """Creates a lease, and renews it until it is released.

        Use the result with `async with`, or await it.

        Args:
            key: The name of the lease.
            ttl: How long the lease outlives its last renewal: at least a second.
            grace: How much longer the lease may live through an outage of the cluster.
            w: The quorum: a number of followers, "auto", "majority" or "all". Default: the cluster's.

        Raises:
            ConditionFailedError: The key exists.
            NotAppliedError: The write was refused, no leader or quorum was found in time, or the client was closed.
            UnknownOutcomeError: The key may have been created. It is then deleted, or left to expire.
        """

        async def open_lease() -> AsyncLease:
            return AsyncLease(await self._sessions.current().lease(key, ttl, grace, w))

        return Opening(open_lease())

    def register(
        self,
        key: str,
        ttl: Duration,
        values: Mapping[str, bytes | str],
        *,
        grace: Duration | None = None,
        w: Quorum = None,
    ) -> Opening[AsyncRegistration]:
        """Stores values under a lease, and does so again whenever the lease is lost, until the result is closed.

        If the lease exists, as after a crash, this waits for it to expire.
        Use the result with `async with`, or await it.

        Args:
            key: The name of the lease.
            ttl: How long the lease outlives its last renewal: at least a second.
            values: From 1 to 1,000 keys with their values, which appear and disappear together.
            grace: How much longer the lease may live through an outage of the cluster.
            w: The quorum: a number of followers, "auto", "majority" or "all". Default: the cluster's.

        Raises:
            ConditionFailedError: The lease is being renewed, or outlasts `ttl`, `grace` and the client's timeout.
            NotAppliedError: A write was refused, no leader or quorum was found in time, or the client was closed.
            UnknownOutcomeError: The keys may have been created. They are then deleted, or left to expire.
        """

        async def open_registration() -> AsyncRegistration:
            keeper = await self._sessions.current().register(key, ttl, values, grace, w)
            return AsyncRegistration(keeper)

        return Opening(open_registration())

    def lock(
        self, key: str, ttl: Duration, *, wait: Duration | None = None, value: str = "", w: Quorum = None
    ) -> Opening[AsyncLock]:
        """Takes a lock in the order of arrival, and renews it until it is released. Locks are not reentrant.

        Use the result with `async with`, or await it. The end of the block raises LockLostError if the lock was lost.

        Args:
            key: The name of the lock.
            ttl: How long the lock outlives its last renewal: at least a second, and well above a failover.
            wait: How long to wait for other holders. 0 tries once, and None means no limit.
            value: Text to publish after the first line of the key's value.
            w: The quorum, as for `put`. 0 is refused unless the node is alone.

        Raises:
            ConditionFailedError: Others have held the lock for all of `wait`.
            NotAppliedError: The write was refused, no leader or quorum was found in time, or the client was closed.
            UnknownOutcomeError: The key may have been created. It is then deleted, or left to expire.
        """

        async def open_lock() -> AsyncLock:
            return AsyncLock(await self._sessions.current().lock(key, ttl, wait, value, w))

        return Opening(open_lock())

    def campaign(
        self,
        key: str,
        ttl: Duration,
        task: Callable[[AsyncLock], Awaitable[object]],
        *,
        value: str = "",
        w: Quorum = None,
    ) -> Opening[AsyncElection]:
        """Joins a leader election, and returns at once. The candidate waits for the cluster without a deadline.

        Use the result with `async with`, or await it.

        Args:
            key: The name of the lock that the leader holds.
            ttl: How long the lock outlives its last renewal: at least a second, and well above a failover.
            task: Runs for each term, and resigns by returning or raising. It is cancelled if its lock is lost, or the
                election is closed.
            value: Text to publish while leading, which `holder` returns.
            w: The quorum, as for `lock`.

        Raises:
            UnavailableError: The client is closed.
        """

        async def open_election() -> AsyncElection:
            keeper = self._sessions.current().campaign(key, ttl, partial(lead, task), value, w)
            return AsyncElection(keeper)

        return Opening(open_election())

    async def holder(self, key: str) -> str | None:
        """Returns the value that the holder of a lock has published, or None if the lock is free.

        Args:
            key: The name of the lock.

        Raises:
            RejectedError: The request is invalid or forbidden.
            UnavailableError: No leader was found in time.
        """
        return published_value(await self.get(key))

    async def close(self) -> None:
        """Ends watches, caches, elections and waits for locks, releases locks and leases, and disconnects.

        The tasks of elections and the blocks of locks have one timeout to end, in which their locks are renewed and
        calls still work. Then all releases share one timeout, and a failed one is only logged. A request in flight
        still gets its response, but no retry. Later calls raise UnavailableError.
        """
        await self._sessions.close()

    async def __aenter__(self) -> AsyncClient:
        return self

    async def __aexit__(self, _kind: object, error: BaseException | None, _traceback: object) -> None:
        await self._sessions.close(cancelled=isinstance(error, asyncio.CancelledError))

    def _store(self) -> Store:
        return self._sessions.current().store
