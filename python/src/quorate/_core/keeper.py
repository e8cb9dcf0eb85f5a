"""Takes a lock or a lease again whenever it is lost: for leader election, and for a registration."""

from __future__ import annotations

import math
from abc import ABC, abstractmethod
from collections.abc import Awaitable, Sequence
from typing import Callable

from .._errors import ConditionFailedError, LockLostError, QuorateError
from .._operations import Op, seconds
from .._values import Entry
from .claim import Claim
from .claim_key import ClaimKey
from .failures import FailureLog, may_pass
from .ports import Background, Runtime
from .scope import closed_error

PAUSE_AFTER_FAILURE_SECONDS = 1.0
NAME_POLL_SECONDS = 0.5


class Term:
    """The time for which a keeper has one claim."""

    def __init__(self, runtime: Runtime, claim: Claim, runner: object) -> None:
        self.claim = claim
        self.runner = runner  # the thread or task of the application's code
        self._runtime = runtime
        self._is_stopped_by_runner = False
        self._stopped_by_other = runtime.latch()

    def on_stop(self) -> None:
        if self._runtime.task() == self.runner:
            self._is_stopped_by_runner = True
        else:
            self._stopped_by_other.set()

    async def wait_for_interruption(self) -> None:
        """Returns when the task should stop, unless only the runner has stopped it, which needs no telling."""
        await self.claim.wait_ended(None)
        if self._is_stopped_by_runner:
            await self._stopped_by_other.wait(math.inf)


class Keeper(ABC):
    """Runs one term after another. The session does not know its claims: a release must wait for the term's end."""

    def __init__(self, new_key: Callable[[], ClaimKey], unregister: Callable[[Keeper], None]) -> None:
        self.key = new_key()  # of the latest term
        self.failure: Exception | None = None  # why the keeper has ended by itself
        self._new_key = new_key
        self._unregister = unregister
        self._calls = self.key.store.calls
        self._runtime = self._calls.runtime
        self._failures = FailureLog(self._calls, f"take {self.key}")
        self._claim: Claim | None = None
        self._term: Term | None = None
        self._stopped = False
        self._deadline = math.inf  # one timeout after the latest `stop`, or after the term that has ended since
        self._stopping = self._runtime.latch()
        self._ended = self._runtime.latch()
        self._background: Background | None = None
        self._runner: object = None  # the thread or task, once it has started

    @property
    def has_task(self) -> bool:
        claim = self._claim
        return claim is not None and claim.has_task

    def is_held(self) -> bool:
        term = self._term
        return term is not None and term.claim.is_held()

    def is_run_by(self, task: object) -> bool:
        """Whether the keeper can end only after this thread or task has gone on."""
        term = self._term
        return task == self._runner or (term is not None and task == term.runner)

    def start(self, first: Claim | None = None) -> None:
        self._background = self._runtime.spawn(self._run(first), f"quorate-{self.key.kind}")

    async def wait_ended(self, timeout: float | None) -> bool:
        deadline = math.inf if timeout is None else self._runtime.now() + timeout
        ended = self._runtime.is_inherited() or await self._ended.wait(deadline)
        if self.failure:
            raise self.failure
        return ended

    async def close(self, cancelled: bool = False) -> None:
        if not self._runtime.is_inherited():
            self.stop()
            deadline, caller = self._runtime.now() + self._calls.timeout, self._runtime.task()
            await self._runtime.clean_up(lambda: self.finish(deadline, caller), cancelled=cancelled)

    def stop(self) -> None:
        """The first half of `close`, which does not wait: ends the wait for the key, or tells the task to stop."""
        self._stopped = True
        self._deadline = self._runtime.now() + self._calls.timeout
        self._stopping.set()
        if term := self._term:
            term.on_stop()
        if claim := self._claim:
            claim.resign()

    def on_client_closing(self) -> None:
        self.stop()

    def on_tasks_ended(self) -> None:
        if not self._stopped:
            self.stop()

    async def wait_for_task(self, caller: object) -> None:
        if (claim := self._claim) and not self.is_run_by(caller):
            await claim.wait_for_task(caller)

    async def wait_for_overdue_task(self, deadline: float, caller: object) -> None:
        if (claim := self._claim) and not self.is_run_by(caller):
            await claim.wait_for_overdue_task(deadline, caller)

    async def finish(self, deadline: float, caller: object) -> None:
        """Waits for the release. If the term has not ended by the deadline, its key is left to expire."""
        if not self._background or self.is_run_by(caller):
            return
        await self.wait_for_task(caller)
        if self._runner is not None and not await self._ended.wait(min(deadline, self._deadline)):
            self._claim = None
            await self._background.stop()
            return
        if claim := self._claim:  # not released yet if the shutdown of an event loop has cancelled the runner
            await claim.finish(deadline)
        self._end()

    @abstractmethod
    async def _acquire(self) -> Claim: ...

    @abstractmethod
    async def _serve(self, term: Term) -> None:
        """Runs one term."""

    @abstractmethod
    def _is_final(self, error: QuorateError) -> bool:
        """Whether another attempt is pointless."""

    async def _take(self, wait: float) -> Claim:
        self.key = self._new_key()
        claim = self._claim = Claim(self.key, wait, lambda _: None, self._failures)
        claim.has_keeper = True
        if self._stopped:  # checked last, so that a concurrent `stop` cannot miss the claim
            raise closed_error()
        await claim.acquire()
        return claim

    async def _run(self, first: Claim | None) -> None:
        self._runner = self._runtime.task()
        try:
            if first:
                await self._run_term(first)
            while not self._stopped and not self._calls.closing and not self._runtime.is_inherited():
                try:
                    await self._run_term(await self._acquire())
                except QuorateError as error:
                    if self._is_final(error):
                        raise
                    await self._on_failure(error)
                except RuntimeError as error:
                    if "thread" not in str(error):  # otherwise there was none for the renewals, which may pass
                        raise
                    await self._on_failure(error)
        except Exception as error:
            self.failure = error
            self._runtime.log.warning("%s is no longer requested: %s", str(self.key), str(error))
        finally:
            if not self._runtime.is_inherited():
                self.stop()
            self._end()

    def _end(self) -> None:
        self._unregister(self)
        self._ended.set()

    async def _on_failure(self, error: Exception) -> None:
        if not self._stopped and not self._calls.closing:
            self._failures.on_failure(error)
            await self._pause()

    async def _run_term(self, claim: Claim) -> None:
        self._failures.on_success()
        failed = False
        try:
            self._term = Term(self._runtime, claim, self._runner)
            await self._serve(self._term)
        except (self._runtime.cancellation, GeneratorExit):
            raise
        except BaseException as error:
            failed = claim.is_held()
            if failed or not isinstance(error, LockLostError):
                self._runtime.log.exception("the task of %s has failed, which ends its term", str(self.key))
        finally:
            if self._stopped:  # the task may have left no time for the release
                self._deadline = self._runtime.now() + self._calls.timeout
            self._term = claim.runner = None
        await claim.release()
        if failed:
            await self._pause()

    async def _pause(self) -> None:
        await self._stopping.wait(self._runtime.now() + PAUSE_AFTER_FAILURE_SECONDS)


class Candidate(Keeper):
    """Waits for a lock, runs the application's task, and joins the end of the queue again."""

    def __init__(
        self,
        new_key: Callable[[], ClaimKey],
        lead: Callable[[Term], Awaitable[None]],
        unregister: Callable[[Keeper], None],
    ) -> None:
        super().__init__(new_key, unregister)
        self._lead = lead

    async def _acquire(self) -> Claim:
        return await self._take(math.inf)

    async def _serve(self, term: Term) -> None:
        term.claim.begin_task()
        if term.claim.is_held():  # checked last, so that a concurrent `stop` cannot miss the task
            await self._lead(term)

    def _is_final(self, error: QuorateError) -> bool:
        return not may_pass(error, self._calls.credentials)


class Registrant(Keeper):
    """Creates a lease with its keys, and waits for its end."""

    def __init__(
        self, new_key: Callable[[], ClaimKey], puts: Sequence[Op], unregister: Callable[[Keeper], None]
    ) -> None:
        super().__init__(new_key, unregister)
        self._puts = puts

    def on_client_closing(self) -> None:
        """The keys stay while the client's tasks finish their steps."""
        if not self.is_held():
            self.stop()

    async def open(self) -> None:
        """The first registration, whose errors are the caller's."""
        claim = await self._wait_for_name()
        self._term = Term(self._runtime, claim, runner=None)  # held already, before the background task starts
        try:
            self.start(claim)
        except BaseException:
            await claim.release()
            raise

    async def _acquire(self) -> Claim:
        claim = await self._take(0)
        try:
            await self.key.store.batch(self._puts, self.key.w)
            if self._stopped:
                raise closed_error()
        except GeneratorExit:  # the coroutine is being destroyed, and cannot await
            raise
        except BaseException as error:
            await claim.release(cancelled=isinstance(error, self._runtime.cancellation))
            raise
        return claim

    async def _serve(self, term: Term) -> None:
        await term.claim.wait_ended(None)

    def _is_final(self, error: QuorateError) -> bool:
        return False

    async def _wait_for_name(self) -> Claim:
        """Outlasts the lease of a process that has crashed. A lease that is renewed or lasts longer has an owner."""
        grace = seconds("grace", self.key.grace) if self.key.grace else 0
        deadline = self._runtime.now() + self.key.ttl + grace + self._calls.timeout
        first: Entry | None = None
        has_warned = False
        while True:
            try:
                return await self._acquire()
            except ConditionFailedError as error:
                latest = await self.key.store.get(self.key.name)
                if first is None:
                    first = latest
                if self._runtime.now() >= deadline or (first and latest and _stays_in_use(first, latest)):
                    message = f"{self.key} is still in use: give each process its own name"
                    raise ConditionFailedError(message, error.problem) from None
                if not has_warned:
                    has_warned = True
                    self._runtime.log.warning("%s is in use, so the client waits for it to expire", str(self.key))
            await self._stopping.wait(self._runtime.now() + NAME_POLL_SECONDS)


def _stays_in_use(first: Entry, latest: Entry) -> bool:
    """Whether a key has been written between two reads, or will never expire."""
    return latest.expires_at_ms is None or latest.revision != first.revision
