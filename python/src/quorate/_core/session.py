"""Everything that a client has open in one process, or in one event loop."""

from __future__ import annotations

import math
from functools import partial

from .._operations import Duration, Quorum, checked_revision, seconds
from .._values import Revision
from .calls import Calls
from .claim import Claim
from .claim_key import ClaimKey
from .ports import Group
from .store import Store
from .subscription import Subscription
from .watermark import Watermark

MAX_CONCURRENT_RELEASES = 32


class Session:
    """A claim or a subscription is registered before it checks `closed`, so `close` cannot miss it."""

    def __init__(self, calls: Calls, seen: Watermark) -> None:
        self.calls = calls
        self.store = Store(calls, seen)
        self._runtime = calls.runtime
        self._claims: set[Claim] = set()
        self._subscriptions: set[Subscription] = set()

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

    def adopt(self, subscription: Subscription) -> None:
        """Takes over a watch that a forked child has inherited."""
        if subscription.calls is not self.calls:
            self._subscriptions.add(subscription)
            subscription.bind(self.calls, self._subscriptions.discard)

    async def close(self, cancelled: bool = False) -> None:
        """Refuses new calls at once. All releases share one timeout."""
        self.calls.closed = True
        self._close_subscriptions()
        claims = self._claims.copy()
        for claim in claims:
            claim.resign()
        await self._runtime.clean_up(partial(self._finish, claims, self._runtime.caller()), cancelled=cancelled)

    def disconnect(self) -> None:
        """Closes the connections without a request, so claims are left to expire."""
        self._close_subscriptions()
        self.calls.transport.pool.close()

    def _close_subscriptions(self) -> None:
        for subscription in self._subscriptions.copy():
            subscription.close()

    async def _claim(self, key: ClaimKey, wait: float) -> Claim:
        claim = Claim(key, wait, self._claims.discard)
        self._claims.add(claim)
        await claim.acquire()
        return claim

    async def _finish(self, claims: set[Claim], caller: object) -> None:
        deadline = self._runtime.now() + self.calls.timeout
        try:
            await self._release_all(list(claims), deadline)
            for claim in claims:
                await claim.wait_undone(deadline, caller)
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
