"""Client for Quorate, a replicated key-value store. Start at `Client`."""

from ._client import Client
from ._errors import (
    ConditionFailedError,
    HistoryGoneError,
    LockLostError,
    NotAppliedError,
    QuorateError,
    RejectedError,
    UnavailableError,
    UnknownOutcomeError,
)
from ._locks import Lease, Lock
from ._operations import Op
from ._values import BatchResult, Entry, Event, Revision, WriteResult
from ._watch import Watch

__all__ = [
    "BatchResult",
    "Client",
    "ConditionFailedError",
    "Entry",
    "Event",
    "HistoryGoneError",
    "Lease",
    "Lock",
    "LockLostError",
    "NotAppliedError",
    "Op",
    "QuorateError",
    "RejectedError",
    "Revision",
    "UnavailableError",
    "UnknownOutcomeError",
    "Watch",
    "WriteResult",
]
