"""Client for Quorate, a replicated key-value store. Start at `Client` or `AsyncClient`."""

from ._asyncio.cache import AsyncCache
from ._asyncio.client import AsyncClient
from ._asyncio.keepers import AsyncElection, AsyncRegistration
from ._asyncio.locks import AsyncLease, AsyncLock
from ._asyncio.transaction import AsyncTransaction
from ._asyncio.watch import AsyncWatch
from ._blocking.cache import Cache
from ._blocking.client import Client
from ._blocking.keepers import Election, Registration
from ._blocking.locks import Lease, Lock
from ._blocking.transaction import Transaction
from ._blocking.watch import Watch
from ._errors import (
    ConditionFailedError,
    GroupsFailedError,
    HistoryGoneError,
    LockLostError,
    NotAppliedError,
    QuorateError,
    RejectedError,
    UnavailableError,
    UnknownOutcomeError,
)
from ._operations import Op
from ._reports import CallReport, ClientListener
from ._values import BatchResult, Entry, Event, Revision, WriteResult

__all__ = [
    "AsyncCache",
    "AsyncClient",
    "AsyncElection",
    "AsyncLease",
    "AsyncLock",
    "AsyncRegistration",
    "AsyncTransaction",
    "AsyncWatch",
    "BatchResult",
    "Cache",
    "CallReport",
    "Client",
    "ClientListener",
    "ConditionFailedError",
    "Election",
    "Entry",
    "Event",
    "GroupsFailedError",
    "HistoryGoneError",
    "Lease",
    "Lock",
    "LockLostError",
    "NotAppliedError",
    "Op",
    "QuorateError",
    "Registration",
    "RejectedError",
    "Revision",
    "Transaction",
    "UnavailableError",
    "UnknownOutcomeError",
    "Watch",
    "WriteResult",
]
