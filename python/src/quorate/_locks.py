"""Locks and leases: keys with a time to live, which a thread renews."""

from __future__ import annotations

import math
import os
import threading
import time
import uuid
from contextlib import suppress
from typing import TYPE_CHECKING, TypeVar

from ._calls import Calls
from ._errors import ConditionFailedError, LockLostError, QuorateError, UnavailableError, UnknownOutcomeError
from ._operations import Conditions, Duration, Op, Quorum, checked_key, millis, seconds
from ._values import BatchResult, Revision, WriteResult

if TYPE_CHECKING:
    from typing_extensions import Unpack

C = TypeVar("C", bound="Claim")

VALID_SHARE = 0.9  # the rest of the time to live is for the holder to stop, and for clocks that drift
POLL_SECONDS = 2.0
MAX_WAIT_SECONDS = 3600
RETRY_SECONDS = 0.1


class Claim:
    """Thread-safe. A claim belongs to the process that has made it: in a child, it has ended."""

    def __init__(self, calls: Calls, key: str, value: str, ttl: Duration, grace: Duration | None, w: Quorum) -> None:
        self.key = checked_key(key)
        self._calls, self._grace, self._w, self._pid = calls, grace, w, os.getpid()
        self._ttl = seconds("ttl", ttl)
        if self._ttl < 1:
            raise ValueError(f"ttl={ttl!r} leaves no time to renew: give at least a second")
        # The first line is unique to this claim, and has the form that the Java client reads.
        owner = f"{type(self).__name__.lower()} {uuid.uuid4()} of process {self._pid}"
        self._content = (owner + "\n" + value if value else owner).encode()
        self._revision = Revision(0, 0)  # the latest known revision of the key with that content
        self._valid_until = -math.inf
        self._ended = threading.Event()
        # Both are reentrant, because a signal handler may use the claim in the middle of another call.
        self._state = threading.RLock()  # makes the check and the extension of the validity one step
        self._releasing = threading.RLock()
        self._release_wanted = self._released = False  # `close` finishes a release that was interrupted

    @property
    def held(self) -> bool:
        """Whether the key cannot have expired yet, and is not known to be deleted."""
        return not self.wait_ended(0) and time.monotonic() < self._valid_until

    def wait_ended(self, timeout: float | None = None) -> bool:
        """Waits for up to `timeout` seconds. Returns whether this is lost or released, which is final."""
        deadline = math.inf if timeout is None else time.monotonic() + timeout
        while self._pid == os.getpid() and not self._ended.is_set():
            with self._state:
                now, end = time.monotonic(), math.inf if self._grace else self._valid_until
                if now >= end:
                    self._ended.set()
                elif now >= deadline:
                    return False
            self._ended.wait(min(deadline, end, now + MAX_WAIT_SECONDS) - now)
        return True

    def release(self) -> None:
        """Deletes the key. If the cluster cannot be reached, the key expires by itself."""
        if self._pid != os.getpid():
            return
        self._release_wanted = True
        self._ended.set()
        with self._releasing:
            with suppress(QuorateError):
                own = not self._released and (self._revision.epoch > 0 or self._refresh())
                while own:
                    with suppress(ConditionFailedError):
                        self._calls.single(Op.delete(self.key, if_match=self._revision), self._w)
                        break
                    own = self._refresh()
            self._released = True
            self._calls.process.releases.discard(self.release)

    def __enter__(self: C) -> C:
        return self

    def __exit__(self, *_: object) -> None:
        self.release()

    def _put(self, revision: Revision | None, hold: float = 0, **query: str | None) -> tuple[WriteResult, float]:
        """Creates or renews the key. The validity counts from the first attempt, and its end is returned."""
        valid_until = time.monotonic() + VALID_SHARE * self._ttl
        put = Op.put(
            self.key, self._content, ttl=self._ttl, grace=self._grace, if_match=revision, if_absent=not revision
        )
        written = self._calls.single(put, self._w, hold, **query)
        self._revision = max(self._revision, written.revision)
        return written, valid_until

    def _refresh(self) -> bool:
        """Catches up with a write of unknown outcome. Returns whether the key is this claim's."""
        entry = self._calls.get(self.key)
        if not entry or entry.value != self._content:
            return False
        self._revision = max(self._revision, entry.revision)
        return True

    def _start(self, written: WriteResult, valid_until: float) -> WriteResult:
        """Starts the renewals. After a wait or a failover, too little validity may be left to begin with."""
        deadline = time.monotonic() + self._calls.timeout
        while valid_until - time.monotonic() < self._ttl / 2:
            if time.monotonic() > deadline:
                raise UnavailableError(f"writes are too slow to keep {self.key}: give a longer ttl")
            written, valid_until = self._put(self._revision)
        self._valid_until = valid_until
        self._calls.process.releases.add(self.release)
        threading.Thread(target=self._renew, name="quorate-renew", daemon=True).start()
        return written

    def _renew(self) -> None:
        while not self.wait_ended(max(self._valid_until - time.monotonic() - 0.6 * self._ttl, RETRY_SECONDS)):
            try:
                try:
                    valid_until = self._put(self._revision)[1]
                    with self._state:
                        if self._grace or time.monotonic() < self._valid_until:
                            self._valid_until = valid_until
                except ConditionFailedError:
                    if not self._refresh():
                        self._ended.set()
            except QuorateError as error:
                # With a grace period, a client that has lost its access would never learn of the end.
                if self._calls.closed or (error.problem.get("status") in (401, 403) and not self.held):
                    self._ended.set()
        if not self._release_wanted:
            self._calls.process.releases.discard(self.release)


class Lease(Claim):
    """The cluster deletes the keys that are attached to a lease when it is released or expires."""

    def _create(self) -> None:
        try:
            created = self._put(None)
        except UnknownOutcomeError:
            if not self._refresh():
                raise
            created = self._put(self._revision)
        self._start(*created)

    def put(self, key: str, value: bytes | str, **conditions: Unpack[Conditions]) -> WriteResult:
        return self._calls.single(Op.put(key, value, lease=self, **conditions), self._w)


class Lock(Claim):
    """A lock that this process has taken. `token` is larger than that of every earlier holder."""

    token: int

    def write(self, *operations: Op) -> BatchResult:
        """Applies a batch only if the cluster still has this lock, and otherwise raises LockLostError."""
        while self.held:
            try:
                return self._calls.batch([*operations, Op.check(self.key, if_match=self._revision)], self._w)
            except ConditionFailedError as error:
                if error.index < len(operations):
                    raise
            # A renewal also changes the revision.
            if not self._refresh():
                self._ended.set()
        raise LockLostError(f"the lock {self.key} is no longer held: take it again")

    def _acquire(self, wait: float) -> None:
        deadline = time.monotonic() + wait
        ticket, in_doubt = None, False
        while True:
            left = min(deadline - time.monotonic(), MAX_WAIT_SECONDS)
            poll = max(min(left, POLL_SECONDS), 0)
            queue = {"wait": millis("wait", left), "poll": millis("poll", poll), "ticket": ticket} if poll else {}
            try:
                taken = self._put(self._revision) if in_doubt and self._refresh() else self._put(None, poll, **queue)
                if taken[0].required == 0 and self._has_followers():
                    raise ValueError("a lock with w=0 can get a second holder in a failover: give w=1 or more")
                self.token = self._start(*taken).revision.version
                return
            except (ConditionFailedError, UnknownOutcomeError) as error:
                in_doubt |= isinstance(error, UnknownOutcomeError)
                ticket = error.problem.get("ticket", ticket)
                if left <= 0 and isinstance(error, UnknownOutcomeError):
                    raise
                if left <= 0:
                    raise ConditionFailedError(f"the lock {self.key} is held: wait longer", error.problem) from None
                if not error.problem.get("queued"):
                    time.sleep(RETRY_SECONDS)

    def _has_followers(self) -> bool:
        route = self._calls.process.router.route(self._calls.timeout)
        return not route.leads or bool(route.status.get("followers"))
