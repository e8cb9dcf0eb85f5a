"""The key of a lock or a lease in the cluster, and the requests that create, renew and delete it."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from contextlib import suppress
from typing import Literal, NamedTuple
from uuid import UUID

from .._errors import ConditionFailedError
from .._operations import Duration, Op, Quorum, checked_key, seconds
from .._values import BatchResult, Entry, Revision, WriteResult
from .requests import single_request
from .scope import Scope
from .store import Store

VALID_SHARE = 0.9  # the rest of the time to live is for the holder to stop, and for clocks that drift


def published_value(entry: Entry | None) -> str | None:
    """What the holder of a lock has published after the first line of its key."""
    return entry.value.decode(errors="replace").partition("\n")[2] if entry else None


class Grant(NamedTuple):
    """A successful write of the key, which cannot expire before `valid_until`."""

    write: WriteResult
    valid_until: float


class ClaimKey:
    def __init__(
        self,
        store: Store,
        kind: Literal["lock", "lease"],
        name: str,
        ttl: Duration,
        w: Quorum,
        *,
        grace: Duration | None = None,
        value: str = "",
    ) -> None:
        self.store = store
        self.kind = kind
        self.name = checked_key(name)
        self.ttl = seconds("ttl", ttl)
        if self.ttl < 1:
            raise ValueError(f"ttl={ttl!r} leaves no time to renew: give at least a second")
        self.w = w
        self.grace = grace
        self.revision: Revision | None = None  # the latest known one with this claim's content
        self._runtime = store.calls.runtime
        # The first line is unique to this claim, and has the form that the Java client reads.
        owner = f"{kind} {UUID(bytes=self._runtime.random_bytes(16), version=4)} of process {self._runtime.pid}"
        self._content = (owner + "\n" + value if value else owner).encode()

    def __str__(self) -> str:
        return f"the {self.kind} {self.name}"

    async def create(self, scope: Scope, queue: Mapping[str, object], hold: float = 0) -> Grant:
        """`queue` has the parameters with which the write waits at the leader, for up to `hold` seconds."""
        return await self._put(None, scope, queue, hold)

    async def renew(self, scope: Scope) -> Grant:
        return await self._put(self.revision, scope, {}, 0)

    async def write(self, operations: Sequence[Op]) -> BatchResult | None:
        """Applies a batch if the key is this claim's. A renewal would outdate a revision while the batch is queued."""
        fence = Op.check(self.name, if_value=self._content)
        try:
            return await self.store.batch([*operations, fence], self.w)
        except ConditionFailedError as error:
            if error.index < len(operations):
                raise
            return None

    async def refresh(self, scope: Scope | None) -> bool:
        """Catches up with a write of unknown outcome. Returns whether the key is this claim's."""
        entry = await self.store.get(self.name, scope)
        if not entry or entry.value != self._content:
            return False
        self._observe(entry.revision)
        return True

    async def delete(self, scope: Scope) -> bool:
        """Deletes the key if it is this claim's, and returns whether it was."""
        owned = self.revision is not None or await self.refresh(scope)
        while owned:
            with suppress(ConditionFailedError):
                await self.store.write(Op.delete(self.name, if_match=self.revision), self.w, scope)
                return True
            owned = await self.refresh(scope)
        return False

    async def delete_unconfirmed(self, scope: Scope) -> None:
        """Undoes a `create` of unknown outcome. A read would miss an unconfirmed write, but a condition sees it."""
        with suppress(ConditionFailedError):
            await self.store.write(Op.delete(self.name, if_value=self._content), self.w, scope)

    async def _put(self, revision: Revision | None, scope: Scope, queue: Mapping[str, object], hold: float) -> Grant:
        # Counted from before the first attempt, because any attempt may be the one that was applied.
        valid_until = self._runtime.now() + VALID_SHARE * self.ttl
        put = Op.put(
            self.name, self._content, ttl=self.ttl, grace=self.grace, if_match=revision, if_absent=not revision
        )
        written = await self.store.send(single_request(put, {**queue, "w": self.w}, hold), put, scope)
        self._observe(written.revision)
        return Grant(written, valid_until)

    def _observe(self, revision: Revision) -> None:
        self.revision = max(self.revision or revision, revision)
