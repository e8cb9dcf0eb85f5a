"""Everything that a client has open in one process, or in one event loop."""

from __future__ import annotations

import math
from collections.abc import Awaitable, Mapping
from functools import partial
from typing import Callable

from .._operations import Duration, Op, Quorum, checked_key, checked_revision, seconds
from .._values import Revision
from .calls import Calls
from .claim import Claim
from .claim_key import ClaimKey
from .keeper import Candidate, Keeper, Registrant, Term
from .mirror import Mirror
from .poller import LeaderPoller
from .ports import Group
from .scope import closed_error
from .store import Store
from .subscription import Subscription
from .watermark import Watermark

MAX_CONCURRENT_RELEASES = 32


class Session:
    """Whatever stays open is registered before it checks `closing`, so `close` cannot miss it."""

    def __init__(self, calls: Calls, seen: Watermark) -> None:
        self.calls = calls
        self.store = Store(calls, seen)
        self._runtime = calls.runtime
        self._claims: set[Claim] = set()
        self._subscriptions: set[Subscription] = set()
        self._mirrors: set[Mirror] = set()
        self._poller = LeaderPoller(self.store)
        self._successors: dict[Mirror, Mirror] = {}  # by the mirror of the parent process
        self._keepers: set[Keeper] = set()

    async def lock(self, key: str, ttl: Duration, wait: Duration | None, value: str, w: Quorum) -> Claim:
        limit = math.inf if wait is None else seconds("wait", wait) if wait else 0
        return await self._claim(ClaimKey(self.store, "lock", key, ttl, w, value=value), limit)

    async def lease(self, key: str, ttl: Duration, grace: Duration | None, w: Quorum) -> Claim:
        return await self._claim(ClaimKey(self.store, "lease", key, ttl, w, grace=grace), 0)

    async def watch(self, prefix: str | None, key: str | None, after: Revision | None) -> Subscription:
        start = checked_revision(after) if after else None
        subscription = Subscription(self.calls, prefix, key, start, self._subscriptions.discard)
        try:
            self._subscriptions.add(subscription)
            await subscription.open()
        except BaseException:
            subscription.close()
            raise
        return subscription

    async def cache(self, prefix: str) -> Mirror:
        mirror = Mirror(self.store, self._poller, prefix, self._mirrors.discard)
        try:
            self._mirrors.add(mirror)
            await mirror.open()
        except BaseException:
            mirror.close()
            raise
        return mirror

    def campaign(
        self, key: str, ttl: Duration, lead: Callable[[Term], Awaitable[None]], value: str, w: Quorum
    ) -> Keeper:
        new_key = partial(ClaimKey, self.store, "lock", key, ttl, w, value=value)
        candidate = Candidate(new_key, lead, self._forget)
        try:
            self._keepers.add(candidate)
            if self.calls.closing:
                raise closed_error()
            candidate.start()
        except BaseException:
            self._keepers.discard(candidate)
            raise
        return candidate

    async def register(
        self, key: str, ttl: Duration, values: Mapping[str, bytes | str], grace: Duration | None, w: Quorum
    ) -> Keeper:
        if not values:
            raise ValueError("values is empty: give the keys to register, or call lease")
        new_key = partial(ClaimKey, self.store, "lease", key, ttl, w, grace=grace)
        puts = [Op.put(name, value, lease=checked_key(key)) for name, value in values.items()]
        registrant = Registrant(new_key, puts, self._keepers.discard)
        try:
            self._keepers.add(registrant)
            await registrant.open()
        except BaseException:
            self._keepers.discard(registrant)
            raise
        return registrant

    def inherit(self, parents: Mirror) -> Mirror:
        """Continues a live copy in a forked child."""
        created = parents.successor(self.store, self._poller, self._mirrors.discard)
        mirror = self._successors.setdefault(parents, created)
        if mirror is created:
            try:
                self._mirrors.add(mirror)
                mirror.start()
            except BaseException:
                del self._successors[parents]
                mirror.close()
                raise
        return mirror

    def adopt(self, subscription: Subscription) -> None:
        """Takes over a watch that a forked child has inherited."""
        if subscription.calls is not self.calls:
            self._subscriptions.add(subscription)
            subscription.bind(self.calls, self._subscriptions.discard)

    def begin_closing(self) -> None:
        """Refuses to open anything, and refuses all calls once no task runs under a lock. Any thread may call this."""
        self.calls.closing = True
        self._refuse_calls_after_tasks()

    async def close(self, cancelled: bool = False) -> None:
        """All tasks share one timeout, and then all releases share another. Waits for no task that awaits this."""
        self.begin_closing()
        mirrors, claims, keepers = self._mirrors.copy(), self._claims.copy(), self._keepers.copy()
        self._close_watches()
        for claim in claims:
            claim.stop()
        for keeper in keepers:
            keeper.on_client_closing()
        awaiters = self._runtime.awaiters()
        holders = keepers | {claim for claim in claims if claim.runner not in awaiters}
        finish = partial(self._finish, claims, keepers, holders, self._runtime.caller(), self._runtime.task())
        try:
            await self._runtime.clean_up(finish, cancelled=cancelled)
        finally:
            for mirror in mirrors:
                await mirror.finish()

    def is_in_task(self) -> bool:
        """Whether the caller or one of its awaiters runs under a lock, or the caller is the task of an election."""
        task, awaiters = self._runtime.task(), self._runtime.awaiters()
        is_in_block = any(claim.runner in awaiters for claim in self._claims.copy())
        return is_in_block or any(keeper.is_run_by(task) for keeper in self._keepers.copy())

    def disconnect(self) -> None:
        """Closes the connections without a request, so claims are left to expire."""
        self._close_watches()
        self._close_caches()
        self.calls.router.close()
        self.calls.transport.pool.close()

    def _forget(self, ended: Claim | Keeper) -> None:
        self._claims.discard(ended)
        self._keepers.discard(ended)
        self._refuse_calls_after_tasks()

    def _refuse_calls_after_tasks(self) -> None:
        is_draining = self.calls.closing and not self.calls.closed
        if is_draining and not any(holder.has_task for holder in self._claims | self._keepers):
            self.calls.closed = True

    def _close_watches(self) -> None:
        for subscription in self._subscriptions.copy():
            subscription.close()

    def _close_caches(self) -> None:
        for mirror in self._mirrors.copy():
            mirror.close()

    async def _claim(self, key: ClaimKey, wait: float) -> Claim:
        claim = Claim(key, wait, self._forget)
        self._claims.add(claim)
        await claim.acquire()
        return claim

    async def _finish(
        self, claims: set[Claim], keepers: set[Keeper], holders: set[Claim | Keeper], caller: object, task: object
    ) -> None:
        """`holders` are those whose tasks can end before the close does."""
        try:
            for holder in holders:
                await holder.wait_for_task(task)
            self._refuse_calls_after_tasks()
            self._close_caches()
            for claim in claims:
                claim.resign()
            for keeper in keepers:
                keeper.on_tasks_ended()
            deadline = self._runtime.now() + self.calls.timeout
            await self._release_all(list(claims), deadline)
            for claim in claims:
                await claim.wait_undone(deadline, caller)
            for holder in holders:
                await holder.wait_for_overdue_task(deadline, task)
            for keeper in keepers:
                await keeper.finish(deadline, task)
        finally:
            self.disconnect()

    async def _release_all(self, claims: list[Claim], deadline: float) -> None:
        """Runs releases concurrently, so that one that lacks its quorum does not hold up the others."""
        releases: Group[None] = self._runtime.group()
        try:
            while claims or releases:
                if claims and len(releases) < MAX_CONCURRENT_RELEASES:
                    releases.start(claims.pop().finish(deadline))
                else:
                    await releases.next(math.inf)
        finally:
            await releases.close()
