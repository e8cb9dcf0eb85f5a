"""The items of a batch, and the checks of their arguments."""

from __future__ import annotations

import math
from base64 import b64encode
from datetime import timedelta
from typing import TYPE_CHECKING, Any, Literal, Protocol, TypedDict, Union

from ._errors import ConditionFailedError
from ._values import Revision

if TYPE_CHECKING:
    from typing_extensions import Unpack

Duration = Union[float, timedelta]
Quorum = Union[int, Literal["auto", "majority", "all"], None]


class LeaseLike(Protocol):
    """A `Lease` or an `AsyncLease`."""

    key: str

    def _has_ended(self) -> bool: ...


class Conditions(TypedDict, total=False):
    if_match: Revision | str | None
    if_absent: bool
    if_value: bytes | str | None


class PutOptions(Conditions, total=False):
    ttl: Duration | Literal["keep"] | None
    grace: Duration | None
    lease: LeaseLike | str | None


class AddOptions(PutOptions, total=False):
    ttl_if_new: Duration | None


def seconds(name: str, duration: Duration) -> float:
    number = duration.total_seconds() if isinstance(duration, timedelta) else duration
    if not isinstance(number, (int, float)) or not 0 < number < math.inf:
        raise ValueError(f"{name}={duration!r}: give a positive number of seconds, or a timedelta")
    return number


def time_limit(timeout: Duration | None) -> float | None:
    """The seconds to wait for an event. With zero or less, a caller does not wait."""
    number = timeout.total_seconds() if isinstance(timeout, timedelta) else timeout
    if number is not None and math.isnan(number):
        raise ValueError(f"timeout={timeout!r}: give a number of seconds, a timedelta or None")
    return number


def millis(name: str, duration: Duration) -> str:
    """A duration as the value of a query parameter."""
    return f"{max(1, round(seconds(name, duration) * 1000))}ms"


def checked_key(key: str) -> str:
    if not isinstance(key, str) or not key:
        raise ValueError(f"{key!r} is not a key: give a str that is not empty")
    return str.__str__(key)  # a subclass, such as an enumeration, may format and hash itself by another text


def checked_limit(limit: int | None) -> int | None:
    if limit is not None and limit < 0:
        raise ValueError(f"limit={limit}: give 0 or more, or None for all keys")
    return limit


def checked_revision(revision: Revision | str) -> Revision:
    return Revision.parse(revision if isinstance(revision, str) else str(revision))


def to_bytes(value: bytes | str) -> bytes:
    if not isinstance(value, (str, bytes, bytearray, memoryview)):
        raise TypeError(f"a value is bytes or str, not {type(value).__name__}: convert it with str or json.dumps")
    return value.encode() if isinstance(value, str) else bytes(value)


def value_field(name: str, value: bytes) -> dict[str, str]:
    try:
        return {name: value.decode()}
    except UnicodeDecodeError:
        return {name + "_base64": b64encode(value).decode()}


class Op:
    """One item of a batch. Create it with `put`, `delete`, `add`, `check` or `get`.

    A wrong argument raises ValueError or TypeError. An option that is None is left out.

    Conditions:
        if_match: The key must have this revision; with "*", any.
        if_absent: The key must not exist.
        if_value: The key must have this value.

    Further options:
        ttl: The time to live, or "keep" for that of the old value, which must then exist.
        grace: How much longer the value may live through an outage of the cluster.
        lease: The lease with which the value is deleted, or its key.
        ttl_if_new: A time to live that applies only if an `add` creates the key.
    """

    def __init__(
        self,
        op: str,
        key: str,
        value: bytes | None = None,
        amount: int | None = None,
        /,
        *,
        if_match: Revision | str | None = None,
        if_absent: bool = False,
        if_value: bytes | str | None = None,
        ttl: Duration | Literal["keep"] | None = None,
        ttl_if_new: Duration | None = None,
        grace: Duration | None = None,
        lease: LeaseLike | str | None = None,
    ) -> None:
        self._value = value
        self._lease = None if isinstance(lease, str) else lease
        fields: dict[str, Any] = {"op": op, "key": checked_key(key)}
        if amount is not None:
            fields["amount"] = amount
        if if_match is not None:
            fields["if_match"] = "*" if if_match == "*" else str(checked_revision(if_match))
        if if_absent:
            fields["if_none_match"] = "*"
        if ttl is not None:
            fields["ttl"] = ttl if ttl == "keep" else millis("ttl", ttl)
        if ttl_if_new is not None:
            fields["ttl_if_new"] = millis("ttl_if_new", ttl_if_new)
        if grace is not None:
            fields["grace"] = millis("grace", grace)
        if lease is not None:
            fields["lease"] = self._lease.key if self._lease else lease
        if if_value is not None:
            fields.update(value_field("if_value", to_bytes(if_value)))
        self._fields = fields

    @staticmethod
    def put(key: str, value: bytes | str, **options: Unpack[PutOptions]) -> Op:
        """Stores `value` under `key`, text as UTF-8. The class lists the `options`."""
        return Op("put", key, to_bytes(value), **options)

    @staticmethod
    def delete(key: str, **conditions: Unpack[Conditions]) -> Op:
        """Deletes `key`. The class lists the `conditions`."""
        return Op("delete", key, **conditions)

    @staticmethod
    def add(key: str, amount: int = 1, **options: Unpack[AddOptions]) -> Op:
        """Adds `amount` to the counter `key`, for `BatchResult.sum`. The class lists the `options`."""
        return Op("add", key, None, amount, **options)

    @staticmethod
    def check(key: str, **conditions: Unpack[Conditions]) -> Op:
        """Fails the batch unless the `conditions` hold for `key`."""
        return Op("check", key, **conditions)

    @staticmethod
    def get(key: str) -> Op:
        """Reads `key` as it was before the batch, for `BatchResult.entry`."""
        return Op("get", key)

    def _with(self, value: bytes | None, **fields: str) -> Op:
        changed = Op.__new__(Op)
        changed._value, changed._lease, changed._fields = value, self._lease, {**self._fields, **fields}
        return changed

    def _needs_revision(self) -> bool:
        return bool(self._fields.get("if_match", "*") != "*")

    def _json(self) -> dict[str, Any]:
        return self._fields if self._value is None else {**self._fields, **value_field("value", self._value)}

    def _check_lease(self, position: int) -> None:
        """The cluster knows a lease only by its name, which another lease may have taken."""
        if self._lease and self._lease._has_ended():
            message = f"the lease {self._lease.key} has ended: create a new one"
            raise ConditionFailedError(message, {"item": position + 1, "code": "no_such_lease", "no_such_lease": True})
