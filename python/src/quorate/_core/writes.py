"""Applies a write at most once, and decides what is known about its outcome."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass
from typing import Any

from .._errors import ConditionFailedError, QuorateError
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

    def __init__(self, runtime: Runtime, slot: Slot, operations: Sequence[Op]) -> None:
        self.in_doubt = False  # whether an attempt has been applied, or may still be
        self._runtime = runtime
        self._slot = slot
        self._operations = operations
        self._key: str | None = None  # Invariant: never changes once in_doubt, or the write could be applied twice.
        self._sequences_refused = False

    def header(self, route: Route) -> str:
        """The header line for the next attempt. Raises ConditionFailedError if a lease of the write has ended."""
        for position, operation in enumerate(self._operations):
            operation._check_lease(position)
        if not self._key:
            if route.sequenced and not self._sequences_refused:
                self._key = self._slot.next_key(self._runtime.wall_clock_ms())
            else:
                self._key = self._runtime.random_bytes(16).hex()
        return f"Idempotency-Key: {self._key}\r\n"

    def correct_sequence(self, problem: dict[str, Any]) -> bool:
        """Returns whether the node has refused only the sequence, so that another attempt may succeed."""
        if "time_ms" in problem and "sequence" in problem:
            self._slot.clock_offset_ms = problem["time_ms"] - self._runtime.wall_clock_ms()
        elif problem.get("sequence") == "unsupported" or problem["detail"].startswith("Idempotency-Key:"):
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
        if not isinstance(error, ConditionFailedError) or error.problem.get("no_such_lease") or not self._operations:
            return False
        return self._operations[error.index]._needs_revision()
