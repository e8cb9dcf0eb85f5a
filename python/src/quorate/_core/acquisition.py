"""Creates the key of a lock or a lease, and undoes that if the caller gives up."""

from __future__ import annotations

from contextlib import suppress

from .._errors import ConditionFailedError, NotAppliedError, RejectedError, UnavailableError, UnknownOutcomeError
from .._operations import millis
from .calls import RESPONSE_GRACE_SECONDS
from .claim_key import ClaimKey, Grant
from .claim_limits import Permits
from .failures import FailureLog
from .head import read_head
from .ports import NetworkError
from .refusals import is_queue_full
from .scope import GrantScope, Scope, closed_error

POLL_SECONDS = 2.0
CROWDED_POLL_SECONDS = 0.001
MAX_WAIT_SECONDS = 3600  # the longest that a node accepts
RETRY_SECONDS = 0.1
OUTSIDE_QUEUE_SECONDS = 0.5  # the pause before each attempt while the leader's queue is full
WITHDRAWAL_SECONDS = POLL_SECONDS + RESPONSE_GRACE_SECONDS  # behind a proxy, a poll may have to run out


class Acquisition:
    def __init__(self, key: ClaimKey, wait: float, failures: FailureLog | None) -> None:
        self._failures = failures  # gets those that do not end the wait
        self.scope = GrantScope()
        self._key = key
        self._calls = key.store.calls
        self._runtime = self._calls.runtime
        self._deadline = self._runtime.now() + wait
        self._permits = Permits(key.store.claim_limits, self._runtime, self._calls.timeout + POLL_SECONDS)
        self._ticket: str | None = None  # the place in the leader's queue
        self._in_doubt = False  # whether a write of unknown outcome may have created the key

    async def run(self, has_keeper: bool) -> Grant:
        """A keeper does not queue behind the client's other waiters, where only a cancellation could end its wait."""
        try:
            if not has_keeper and self._runtime.now() < self._deadline:
                await self._permits.join_waiters(self._key.name, self._deadline)
            await self._permits.start()
            grant = await (self._wait_for_lock() if self._key.kind == "lock" else self._create_lease())
            self._permits.on_response()
            return grant
        except (ConditionFailedError, RejectedError):
            self._permits.on_response()
            raise
        finally:
            self._permits.leave()

    def may_have_created_key(self, error: BaseException) -> bool:
        if isinstance(error, NotAppliedError):
            return self._in_doubt or self._key.revision is not None
        return self.scope.has_sent

    async def undo(self, timeout: float) -> None:
        """Waits until the node is done with an interrupted request, and then deletes the key if it was created."""
        try:
            if connection := self.scope.connection:
                with suppress(NetworkError):
                    await connection.receive(self._runtime.now() + WITHDRAWAL_SECONDS)
        finally:
            self.scope.disconnect()
        scope = Scope(self._runtime.now() + timeout)
        await (self._key.delete(scope) if self._key.revision else self._key.delete_unconfirmed(scope))

    async def _create_lease(self) -> Grant:
        try:
            grant = await self._key.create(self.scope, {})
        except UnknownOutcomeError:
            self._in_doubt = True
            if not await self._key.refresh(self.scope):
                raise
            grant = await self._renew_or_create()
        return await self._top_up(grant)

    async def _wait_for_lock(self) -> Grant:
        while True:
            left = min(self._deadline - self._runtime.now(), MAX_WAIT_SECONDS)
            try:
                grant = await self._poll(left)
                await self._check_quorum(grant)
                return await self._top_up(grant)
            except (ConditionFailedError, UnknownOutcomeError) as error:
                self._on_not_granted(error, left)
                if error.code != "still_queued":
                    await self._runtime.sleep(RETRY_SECONDS)

    async def _poll(self, left: float) -> Grant:
        if self._in_doubt and await self._key.refresh(self.scope):
            return await self._renew_or_create()
        if left <= 0:
            return await self._key.create(self.scope, {})
        poll = min(left, CROWDED_POLL_SECONDS if self._permits.is_crowded else POLL_SECONDS)
        queue = {"wait": millis("wait", left), "poll": millis("poll", poll), "ticket": self._ticket}
        try:
            return await self._key.create(self.scope, queue, poll)
        except UnavailableError as error:
            if not is_queue_full(error):
                raise
        await self._runtime.sleep(min(left, OUTSIDE_QUEUE_SECONDS))
        return await self._key.create(self.scope, {})

    def _on_not_granted(self, error: ConditionFailedError | UnknownOutcomeError, left: float) -> None:
        """Raises if the wait is over."""
        self._in_doubt |= isinstance(error, UnknownOutcomeError)
        self._ticket = error.problem.get("ticket", self._ticket)
        if self.scope.aborted or self._runtime.is_inherited():
            raise closed_error() from None
        if left <= 0 and isinstance(error, UnknownOutcomeError):
            raise error
        if left <= 0:
            raise ConditionFailedError(f"{self._key} is held: wait longer", error.problem) from None
        if isinstance(error, ConditionFailedError):
            self._permits.on_response()
        self._permits.end_start()
        if self._failures and isinstance(error, UnknownOutcomeError):
            self._failures.on_failure(error)
        elif self._failures:
            self._failures.on_success()

    async def _check_quorum(self, grant: Grant) -> None:
        """Requests the leader's status anew, because that of the route may be from before the node served."""
        if grant.write.required == 0 and (await read_head(self._key.store, self.scope)).has_followers:
            raise ValueError("a lock with w=0 can get a second holder in a failover: give w=1 or more")

    async def _top_up(self, grant: Grant) -> Grant:
        """Renews the key if a wait or a failover has used up much of its validity."""
        deadline = self._runtime.now() + self._calls.timeout
        while grant.valid_until - self._runtime.now() < self._key.ttl / 2:
            if self._runtime.now() > deadline:
                raise UnavailableError(f"writes are too slow to keep {self._key.name}: give a longer ttl")
            grant = await self._renew_or_create()
        return grant

    async def _renew_or_create(self) -> Grant:
        """The key may have expired while its write was held up, which does not mean that another client has it."""
        is_own = True
        while is_own:
            with suppress(ConditionFailedError):
                return await self._key.renew(self.scope)
            is_own = await self._key.refresh(self.scope)
        self._key.revision = None  # `undo` must allow for an unconfirmed creation again
        return await self._key.create(self.scope, {})
