"""Applies a write at most once, and decides what is known about its outcome."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass
from typing import Any

from .._errors import ConditionFailedError, QuorateError, code_of
from .._operations import Op
from .ports import Runtime
from .probe import Route


@dataclass
class Slot:
    """Has one open write at a time. Each slot has its own client ID, so callers share no counter."""

    client: str
    seq: int = 0
    clock_offset_ms: int = 0

    def next_key(self, wall_clock_ms: int) -> str:
        self.seq += 1
        return f"client={self.client} slot=0 seq={self.seq} time={wall_clock_ms + self.clock_offset_ms}"


class Write:
    """What the attempts of one write share."""

    def __init__(self, runtime: Runtime, free_slots: list[Slot], operations: Sequence[Op]) -> None:
        self.in_doubt = False  # whether an attempt has been applied, or may still be
        self.operations = operations
        self._runtime = runtime
        self._free_slots = free_slots
        self._slot: Slot | None = None  # taken when a sequence is first needed
        self._key: str | None = None  # Invariant: never changes once in_doubt, or the write could be applied twice.
        self._sequences_refused = False
        self._keys_refused = False

    @property
    def is_repeatable(self) -> bool:
        return not (self.in_doubt and self._keys_refused)

    def header(self, route: Route) -> str:
        """The header line for the next attempt. Raises ConditionFailedError if a lease of the write has ended."""
        for position, operation in enumerate(self.operations):
            operation._check_lease(position)
        if self._keys_refused:
            return ""
        if not self._key:
            if route.sequenced and not self._sequences_refused:
                self._key = self._take_slot().next_key(self._runtime.wall_clock_ms())
            else:
                self._key = self._runtime.random_bytes(16).hex()
        return f"Idempotency-Key: {self._key}\r\n"

    def correct_key(self, problem: dict[str, Any]) -> bool:
        """Returns whether the node has refused only the idempotency key, so that another attempt may succeed."""
        code = code_of(problem)
        if code == "too_many_idempotency_keys":
            self._keys_refused = not self.in_doubt
        elif code in ("sequence_ahead", "sequence_expired") and "time_ms" in problem:
            self._take_slot().clock_offset_ms = problem["time_ms"] - self._runtime.wall_clock_ms()
        elif code == "sequence_unsupported":
            self._sequences_refused = True
        else:
            return False
        if not self.in_doubt:
            self._key = None
        return True

    def is_settled_by(self, error: QuorateError) -> bool:
        """A late copy could still be applied, unless it needs a revision that has passed for good."""
        if not self.in_doubt:
            return True
        if not isinstance(error, ConditionFailedError) or error.code == "no_such_lease" or not self.operations:
            return False
        return self.operations[error.index]._needs_revision()

    def end(self) -> None:
        if self._slot:
            self._free_slots.append(self._slot)

    def _take_slot(self) -> Slot:
        if not self._slot:
            try:
                self._slot = self._free_slots.pop()
            except IndexError:
                self._slot = Slot(self._runtime.random_bytes(16).hex())
        return self._slot
