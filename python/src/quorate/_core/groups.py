"""Writes many atomic groups: packs consecutive ones into batches, and sends one batch at a time."""

from __future__ import annotations

from collections.abc import Iterable
from typing import NamedTuple

from .._errors import ConditionFailedError, GroupsFailedError, QuorateError, RejectedError, UnavailableError
from .._operations import Op, Quorum
from .._values import Revision, WriteResult
from .refusals import is_too_large
from .requests import encode_items, encoded_batch_request
from .store import Store

MAX_ITEMS = 1000
MAX_BYTES = 512 * 1024  # half of what a node, or nginx, accepts by default

# The refusals that one group can cause, besides its size and its conditions.
GROUP_CODES = ("bad_request", "lease_conflict", "not_a_number", "overflow", "too_many_leased_keys", "uri_too_long")


class _Group(NamedTuple):
    operations: tuple[Op, ...]
    encoded: bytes
    writes: int  # how many versions the group takes


def _checked(index: int, group: Iterable[Op]) -> _Group:
    operations = tuple(group) if isinstance(group, Iterable) else None
    if operations is None or not all(isinstance(operation, Op) for operation in operations):
        raise TypeError(
            f"the group at index {index} is not a list of operations: give one such as [Op.put(key, value)]"
        )
    kinds = [operation._fields["op"] for operation in operations]
    writes = len(kinds) - kinds.count("check")
    if "get" in kinds or not writes:
        raise ValueError(f"the group at index {index} has a get, or writes nothing: leave it out, or pass it to batch")
    return _Group(operations, encode_items(operations), writes)


class GroupWriter:
    """One call of `write_groups`. A refused batch is halved, so a group fails only by its own fault."""

    def __init__(self, store: Store, groups: Iterable[Iterable[Op]], w: Quorum) -> None:
        """Checks all groups, so that a wrong argument writes nothing."""
        self._store = store
        self._groups = [_checked(index, group) for index, group in enumerate(groups)]
        self._w = w
        self._applied: dict[int, WriteResult] = {}
        self._failures: dict[int, QuorateError] = {}
        self._max_groups = MAX_ITEMS  # halved by a refusal and doubled by a success, so many refusals cost linear time
        self._max_bytes = MAX_BYTES

    @property
    def _next(self) -> int:
        """The first group without a result."""
        return len(self._applied) + len(self._failures)

    async def run(self) -> list[WriteResult]:
        while batch := self._next_batch():
            try:
                self._on_applied(batch, await self._send(batch))
            except QuorateError as error:
                self._on_failure(batch, error)
        if self._failures:
            raise GroupsFailedError(self._applied, self._failures)
        return list(self._applied.values())

    def _next_batch(self) -> list[_Group]:
        """A batch writes each key once, and its conditions see the state before it.

        So it ends before a group that names a key which an earlier group writes, or uses as a lease.
        """
        batch: list[_Group] = []
        taken: set[str | None] = set()
        items = size = 0
        for group in self._groups[self._next : self._next + self._max_groups]:
            items += len(group.operations)
            size += len(group.encoded) + 1
            overlaps = any(operation._fields["key"] in taken for operation in group.operations)
            if batch and (items > MAX_ITEMS or size > self._max_bytes or overlaps):
                break
            batch.append(group)
            for operation in group.operations:
                if operation._fields["op"] != "check":
                    taken.update((operation._fields["key"], operation._fields.get("lease")))
        return batch

    async def _send(self, batch: list[_Group]) -> WriteResult:
        operations = [operation for group in batch for operation in group.operations]
        if len(operations) == 1 and operations[0]._fields["op"] == "put":  # takes a larger value than fits in JSON
            return await self._store.write(operations[0], self._w)
        request = encoded_batch_request([group.encoded for group in batch], {"w": self._w})
        return await self._store.calls.write(request, operations, self._store.parse_write)

    def _on_applied(self, batch: list[_Group], result: WriteResult) -> None:
        """The writes of a batch have consecutive versions, which end with that of its result."""
        version = result.revision.version - sum(group.writes for group in batch)
        for index, group in enumerate(batch, self._next):
            version += group.writes
            self._applied[index] = WriteResult(Revision(result.revision.epoch, version), result.acks, result.required)
        self._max_groups = min(2 * self._max_groups, MAX_ITEMS)

    def _on_failure(self, batch: list[_Group], error: QuorateError) -> None:
        is_refusal = is_too_large(error) or (isinstance(error, RejectedError) and error.code in GROUP_CODES)
        if not is_refusal and not isinstance(error, ConditionFailedError):
            self._stop(batch, error)
        elif len(batch) == 1:
            self._failures[self._next] = error.with_traceback(None)  # its frames would keep the request in memory
        else:
            self._max_groups = len(batch) // 2
            if is_too_large(error):
                self._max_bytes = sum(len(group.encoded) for group in batch) // 2

    def _stop(self, batch: list[_Group], error: QuorateError) -> None:
        """A later group would fail likewise, or could be overtaken by a batch that is in doubt."""
        unsent = UnavailableError("the group was not sent, because an earlier request has failed")
        end = self._next + len(batch)
        for index in range(self._next, len(self._groups)):
            self._failures[index] = error if index < end else unsent
