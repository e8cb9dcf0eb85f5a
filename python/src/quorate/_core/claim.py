"""The life of a lock or a lease.

ACQUIRING ──> HELD ──────> RELEASING ──> RELEASED
    │           └──> LOST ───^
    └──> ABANDONED
"""

from __future__ import annotations

import math
from collections.abc import Awaitable, Sequence
from enum import Enum, auto
from functools import partial
from typing import Callable

from .._errors import ConditionFailedError, LockLostError, QuorateError, UnavailableError
from .._operations import Op
from .._values import BatchResult, WriteResult
from .acquisition import RETRY_SECONDS, WITHDRAWAL_SECONDS, Acquisition
from .claim_key import ClaimKey, Grant
from .ports import Background
from .scope import Scope, closed_error

RENEWAL_SHARE = 0.6  # a renewal starts when this share of the time to live is left of the validity
UNDO_IN_OUTAGE_SECONDS = 1.0


class State(Enum):
    ACQUIRING = auto()
    ABANDONED = auto()  # the acquisition has failed, or was cancelled
    HELD = auto()
    LOST = auto()
    RELEASING = auto()  # an interrupted release stays here, so that `close` finishes it
    RELEASED = auto()


class Claim:
    """A claim belongs to the process that has made it: in a forked child, it has ended."""

    def __init__(self, key: ClaimKey, wait: float, unregister: Callable[[Claim], None]) -> None:
        self.key = key
        self.token = 0
        self.has_keeper = False  # whether the client itself will release it
        self._unregister = unregister  # called once closing the client has nothing left to do for this claim
        self._calls = key.store.calls
        self._runtime = self._calls.runtime
        self._state = State.ACQUIRING
        self._mutex = self._runtime.mutex()
        self._acquisition = Acquisition(key, wait)
        self._acquirer = self._runtime.caller()
        self._valid_until = -math.inf
        self._renewals = Scope()
        self._loss_logged = False
        self._deletions = 0  # how many releases have begun to delete the key
        self._renewer: Background | None = None
        self._ended = self._runtime.latch()  # set when the renewals stop, or when an acquisition is undone

    @property
    def is_renewed(self) -> bool:
        return self._state is State.HELD and not self._runtime.is_inherited()

    def is_held(self) -> bool:
        valid = self._runtime.now() < self._valid_until
        return not self.has_ended() and (valid or not self.key.grace)

    def has_ended(self) -> bool:
        """Checks the clock itself, because the renewer may not have had a chance to run."""
        if self.is_renewed and self._runtime.now() >= self._ends_at():
            self._lose("it was not renewed in time")
        return not self.is_renewed

    async def wait_ended(self, timeout: float | None) -> bool:
        deadline = math.inf if timeout is None else self._runtime.now() + timeout
        while not self.has_ended():
            if self._runtime.now() >= deadline:
                return False
            await self._ended.wait(min(deadline, self._ends_at()))
        return True

    async def acquire(self) -> None:
        try:
            if self._calls.closed:
                raise closed_error()
            self._hold(await self._acquisition.run())
        except GeneratorExit:  # the coroutine is being destroyed, and cannot await
            raise
        except BaseException as error:
            self._move(State.ABANDONED, State.ACQUIRING, State.HELD)
            await self._runtime.clean_up(
                partial(self._undo, error), cancelled=isinstance(error, self._runtime.cancellation)
            )
            raise

    async def attach(self, put: Op) -> WriteResult:
        """Sends a put that names this lease."""
        put._check_lease(0)  # before any request: in a forked child, the connections are the parent's
        return await self.key.store.write(put, self.key.w)

    async def write(self, operations: Sequence[Op]) -> BatchResult:
        """Applies a batch with a condition on the key."""
        while self.is_held():
            fence = Op.check(self.key.name, if_match=self.key.revision)
            try:
                return await self.key.store.batch([*operations, fence], self.key.w)
            except ConditionFailedError as error:
                if error.index < len(operations):
                    raise
            await self._verify(None)  # a renewal also changes the revision
        raise LockLostError(f"{self.key} is no longer held: take it again")

    async def release(self, cancelled: bool = False) -> None:
        if not self._runtime.is_inherited():
            self.resign()
            deadline = self._runtime.now() + self._calls.timeout
            await self._runtime.clean_up(partial(self.finish, deadline), cancelled=cancelled)

    def resign(self) -> None:
        """The first half of a release, which does not wait: stops the acquisition or the renewals."""
        if self._move(State.ABANDONED, State.ACQUIRING):
            self._acquisition.scope.abort()
            return
        self.has_ended()  # reports a loss that nobody has noticed yet
        if self._move(State.RELEASING, State.HELD, State.LOST):
            self._stop_renewals()

    async def finish(self, deadline: float) -> None:
        """The second half of a release. Concurrent callers each send the delete, so that none waits for another."""
        if self._state is State.RELEASING:
            if self._renewer:
                await self._renewer.stop()
            await self._delete_or_warn(self._delete(deadline))
            self._move(State.RELEASED, State.RELEASING)
            self._unregister(self)

    async def wait_undone(self, deadline: float, caller: object) -> None:
        """Waits for an abandoned acquisition to be undone, unless the caller has interrupted that very thread."""
        if self._state is State.ABANDONED and caller != self._acquirer:
            await self._ended.wait(deadline + WITHDRAWAL_SECONDS)

    def _move(self, target: State, *sources: State) -> bool:
        with self._mutex:
            allowed = self._state in sources
            if allowed:
                self._state = target
            return allowed

    def _ends_at(self) -> float:
        return math.inf if self.key.grace else self._valid_until

    def _hold(self, grant: Grant) -> None:
        self.token, self._valid_until = grant.write.revision.version, grant.valid_until
        if not self._move(State.HELD, State.ACQUIRING):
            raise closed_error()
        self._renewer = self._runtime.spawn(self._keep_renewing(), "quorate-renew")

    async def _undo(self, cause: BaseException) -> None:
        in_outage = isinstance(cause, UnavailableError) and not self._calls.closed  # has taken one timeout already
        try:
            if self._acquisition.may_have_created_key(cause) and not self._runtime.is_inherited():
                await self._delete_or_warn(
                    self._acquisition.undo(UNDO_IN_OUTAGE_SECONDS if in_outage else self._calls.timeout)
                )
        finally:
            self._unregister(self)
            self._ended.set()

    async def _delete(self, deadline: float) -> None:
        """Reports a loss since the last renewal, unless another release of this claim may have deleted the key."""
        self._deletions += 1
        if not await self.key.delete(Scope(deadline)) and self._deletions == 1:
            self._log_loss("its key was deleted or replaced before the release")

    async def _delete_or_warn(self, deletion: Awaitable[None]) -> None:
        try:
            await deletion
        except QuorateError as error:
            self._runtime.log.warning("cannot release %s, so it is left to expire: %s", str(self.key), str(error))

    async def _keep_renewing(self) -> None:
        while not await self.wait_ended(self._time_to_renewal()):
            try:
                await self._renew()
            except QuorateError as error:
                # With a grace period, a client that has lost its access would never learn of the end.
                if error.problem.get("status") in (401, 403) and not self.is_held():
                    self._lose(str(error))
        self._ended.set()

    def _time_to_renewal(self) -> float:
        return max(self._valid_until - RENEWAL_SHARE * self.key.ttl - self._runtime.now(), RETRY_SECONDS)

    async def _renew(self) -> None:
        self._renewals.deadline = self._ends_at()
        try:
            grant = await self.key.renew(self._renewals)
        except ConditionFailedError:
            await self._verify(self._renewals)
        else:
            if not self.has_ended():
                self._valid_until = grant.valid_until

    async def _verify(self, scope: Scope | None) -> None:
        if not await self.key.refresh(scope):
            self._lose("its key was deleted or replaced")
            self._stop_renewals()

    def _lose(self, reason: str) -> None:
        """Touches no latch or connection, so that a worker thread may check a claim of an event loop."""
        if self._move(State.LOST, State.HELD):
            self._log_loss(reason)
            self._unregister(self)

    def _log_loss(self, reason: str) -> None:
        if not self._loss_logged:
            self._loss_logged = True
            self._runtime.log.warning("%s is lost: %s", str(self.key), reason)

    def _stop_renewals(self) -> None:
        self._renewals.abort()
        self._ended.set()
