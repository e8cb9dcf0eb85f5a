"""The life of a lock or a lease.

ACQUIRING ──> HELD ──────> RELEASING ──> RELEASED
    │           └──> LOST ───^
    └──> ABANDONED

`stop` leaves a claim HELD: a task keeps its lock until it has ended, or the client's timeout has passed.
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
from .failures import FailureLog, may_pass
from .ports import Background
from .scope import Scope, closed_error

RENEWAL_SHARE = 0.6  # a renewal starts when this share of the time to live is left of the validity
UNDO_IN_OUTAGE_SECONDS = 1.0
UNAWARE_SHARE = 0.25  # of the timeout: how long a leader that never checks its lock may write once it is stopped
OVERDUE_SHARE = 0.5  # of the timeout: how long a close waits for a task whose calls have begun to fail


class State(Enum):
    ACQUIRING = auto()
    ABANDONED = auto()  # the acquisition has failed, or was cancelled
    HELD = auto()
    LOST = auto()
    RELEASING = auto()  # an interrupted release stays here, so that `close` finishes it
    RELEASED = auto()


class Claim:
    """A claim belongs to the process that has made it: in a forked child, it has ended."""

    def __init__(
        self, key: ClaimKey, wait: float, unregister: Callable[[Claim], None], failures: FailureLog | None = None
    ) -> None:
        self.key = key
        self.token = 0
        self.has_keeper = False  # whether the client itself will release it
        self.runner: object = None  # the thread or task that runs under the lock, and will release it
        self.is_checked = False  # whether the holder can learn of a stop: it has checked the lock, or is cancelled
        self._has_written = False  # whether the holder has begun a fenced write
        self._unregister = unregister  # called once closing the client has nothing left to do for this claim
        self._calls = key.store.calls
        self._runtime = self._calls.runtime
        self._state = State.ACQUIRING
        self._mutex = self._runtime.mutex()
        self._acquisition = Acquisition(key, wait, failures)
        self._acquirer = self._runtime.caller()
        self._valid_until = -math.inf
        self._task_deadline = math.inf  # finite once the holder is told to stop
        self._stopped = self._runtime.latch()  # set then, or when the renewals stop
        self._failures = FailureLog(self._calls, f"renew {key}")
        self._renewals = Scope()
        self._loss: str | None = None  # why the key was lost before its release
        self._is_loss_raised = False
        self._deletions = 0  # how many releases have begun to delete the key
        self._renewer: Background | None = None
        self._ended = self._runtime.latch()  # set when the renewals stop, or when an acquisition is undone
        self._is_overdue = False  # whether the task has outlasted its deadline
        self._release_begun = self._runtime.latch()
        self._released = self._runtime.latch()

    @property
    def is_renewed(self) -> bool:
        return self._state is State.HELD and not self._runtime.is_inherited()

    @property
    def has_task(self) -> bool:
        return self.runner is not None and self.is_renewed

    def is_held(self) -> bool:
        """Also false once the holder is told to stop, because a thread has no other way to learn of that."""
        return self._is_valid() and not self._should_stop()

    def has_ended(self) -> bool:
        """Checks the clock itself, because the renewer may not have had a chance to run."""
        if self.is_renewed and (now := self._runtime.now()) >= self._ends_at():
            self._is_overdue = is_overdue = self.runner is not None and now >= self._task_deadline
            self._lose(
                "its task has not stopped within the client's timeout" if is_overdue else "it was not renewed in time"
            )
        return not self.is_renewed

    async def wait_ended(self, timeout: float | None) -> bool:
        """Also returns once the holder is told to stop."""
        return await self._wait_until(self._should_stop, math.inf if timeout is None else timeout)

    async def wait_for_task(self, caller: object) -> None:
        """After `stop`, waits until no task but the caller runs under the lock."""
        if self.runner not in (None, caller):
            await self._wait_until(self.has_ended, math.inf)

    async def wait_for_overdue_task(self, deadline: float, caller: object) -> None:
        """Waits a little longer for a task and its release, because a loop may end only at its first refused call."""
        limit = self._task_deadline + OVERDUE_SHARE * self._calls.timeout
        if self._is_overdue and self.runner != caller and await self._release_begun.wait(limit):
            await self._released.wait(deadline)

    async def acquire(self) -> None:
        try:
            if self._calls.closing:
                raise closed_error()
            self._hold(await self._acquisition.run(self.has_keeper))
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
        if self._is_valid() and not self._refuses_writes():
            self._has_written = True
            if result := await self.key.write(operations):
                return result
            self._on_replaced()
        raise LockLostError(f"{self.key} is no longer held: take it again")

    async def release(self, cancelled: bool = False) -> None:
        if not self._runtime.is_inherited():
            self.runner = None
            self.resign()
            self._release_begun.set()
            await self._runtime.clean_up(self._finish_in_turn, cancelled=cancelled)

    def raise_if_lost(self) -> None:
        """For the end of a task, after its release. Another holder may have run beside that task. Raises once."""
        if self._loss and not self._is_loss_raised:
            self._is_loss_raised = True
            raise LockLostError(f"{self.key} was lost before its block ended: {self._loss}")

    def begin_task(self) -> None:
        """The caller runs under the lock from now until its `release`."""
        self.runner = self._runtime.task()

    def stop(self) -> None:
        """Ends the acquisition, or tells the holder to stop. The renewals go on."""
        if self._move(State.ABANDONED, State.ACQUIRING):
            self._acquisition.scope.abort()
        self._task_deadline = min(self._task_deadline, self._runtime.now() + self._calls.timeout)
        self._stopped.set()

    def resign(self) -> None:
        """The first half of a release, which does not wait. Under a running task, it would admit a second holder."""
        self.stop()
        self.has_ended()  # reports a loss that nobody has noticed yet
        if self.runner is None and self._move(State.RELEASING, State.HELD, State.LOST):
            self._stop_renewals()

    async def finish(self, deadline: float) -> None:
        """The second half of a release. Concurrent callers each send the delete, so that none waits for another."""
        if self._state is State.RELEASING:
            if self._renewer:
                await self._renewer.stop()
            await self._delete_or_warn(self._delete(deadline))
            self._move(State.RELEASED, State.RELEASING)
            self._unregister(self)
            self._released.set()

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

    def _is_valid(self) -> bool:
        valid = self._runtime.now() < self._valid_until
        return not self.has_ended() and (valid or not self.key.grace)

    def _refuses_writes(self) -> bool:
        """Only a refusal ends the loop of a leader that never checks its lock. A first write is no sign of a loop."""
        is_unaware_loop = self.has_keeper and not self.is_checked and self._has_written
        time_left = self._task_deadline - self._runtime.now()
        return is_unaware_loop and time_left <= (1 - UNAWARE_SHARE) * self._calls.timeout

    def _should_stop(self) -> bool:
        return self.has_ended() or self._task_deadline < math.inf

    def _ends_at(self) -> float:
        if self.runner is not None:
            return min(self._valid_until, self._task_deadline)
        return math.inf if self.key.grace else self._valid_until

    async def _wait_until(self, condition: Callable[[], bool], timeout: float) -> bool:
        deadline = self._runtime.now() + timeout
        while True:
            change = self._ended if self._should_stop() else self._stopped  # chosen first, so that none is missed
            if condition():
                return True
            if self._runtime.now() >= deadline:
                return False
            await change.wait(min(deadline, self._ends_at()))

    def _hold(self, grant: Grant) -> None:
        self.token, self._valid_until = grant.write.revision.version, grant.valid_until
        if not self._move(State.HELD, State.ACQUIRING):
            raise closed_error()
        self._start_renewer()

    def _start_renewer(self) -> None:
        self._renewer = self._runtime.spawn(self._keep_renewing(), "quorate-renew")

    async def _undo(self, cause: BaseException) -> None:
        in_outage = isinstance(cause, UnavailableError) and not self._calls.closing  # has taken one timeout already
        try:
            if self._acquisition.may_have_created_key(cause) and not self._runtime.is_inherited():
                await self._delete_or_warn(
                    self._acquisition.undo(UNDO_IN_OUTAGE_SECONDS if in_outage else self._calls.timeout)
                )
        finally:
            self._unregister(self)
            self._ended.set()

    async def _finish_in_turn(self) -> None:
        if not (limits := self.key.store.claim_limits):
            await self.finish(self._runtime.now() + self._calls.timeout)
            return
        start = await limits.releases.enter()
        try:
            await self.finish(start + self._calls.timeout)
        finally:
            limits.releases.leave()

    async def _delete(self, deadline: float) -> None:
        """Reports a loss since the last renewal, unless another release of this claim may have deleted the key."""
        self._deletions += 1
        if not await self.key.delete(Scope(deadline)) and self._deletions == 1:
            self._record_loss("its key was deleted or replaced before the release")
        if limits := self.key.store.claim_limits:
            limits.releases.last_response = self._runtime.now()

    async def _delete_or_warn(self, deletion: Awaitable[None]) -> None:
        try:
            await deletion
        except QuorateError as error:
            self._runtime.log.warning("cannot release %s, so it is left to expire: %s", str(self.key), str(error))

    async def _keep_renewing(self) -> None:
        try:
            while not await self._wait_until(self.has_ended, self._time_to_renewal()):
                try:
                    await self._renew()
                except QuorateError as error:
                    self._on_failed_renewal(error)
        except self._runtime.cancellation:
            if self.has_task:  # a shutdown cancels all tasks, and the holder may take a while to stop
                self.stop()
                self._start_renewer()
            raise
        self._stop_renewals()

    def _on_failed_renewal(self, error: QuorateError) -> None:
        """With a grace period, a client that has lost its access would never learn of the end."""
        is_denied = error.problem.get("status") in (401, 403) and not may_pass(error, self._calls.credentials)
        if is_denied and not self._is_valid():
            self._lose(str(error))
        elif not self._renewals.aborted:
            self._failures.on_failure(error)

    def _time_to_renewal(self) -> float:
        return max(self._valid_until - RENEWAL_SHARE * self.key.ttl - self._runtime.now(), RETRY_SECONDS)

    async def _renew(self) -> None:
        self._renewals.deadline = self._ends_at()
        try:
            grant = await self.key.renew(self._renewals)
        except ConditionFailedError:
            if not await self.key.refresh(self._renewals):
                self._on_replaced()
        else:
            self._failures.on_success()
            if not self.has_ended():
                self._valid_until = grant.valid_until

    def _on_replaced(self) -> None:
        self._lose("its key was deleted or replaced")
        self._stop_renewals()

    def _lose(self, reason: str) -> None:
        """Touches no latch or connection, so that a worker thread may check a claim of an event loop."""
        if self._move(State.LOST, State.HELD):
            self._record_loss(reason)
            self._unregister(self)

    def _record_loss(self, reason: str) -> None:
        if not self._loss:
            self._loss = reason
            self._runtime.log.warning("%s is lost: %s", str(self.key), reason)

    def _stop_renewals(self) -> None:
        self._renewals.abort()
        self._stopped.set()
        self._ended.set()
