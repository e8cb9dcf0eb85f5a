"""The items of a batch, and the checks of their arguments."""

from __future__ import annotations

import math
from base64 import b64encode
from datetime import timedelta
from typing import TYPE_CHECKING, Any, Literal, TypedDict, Union

from ._errors import ConditionFailedError
from ._values import Revision

if TYPE_CHECKING:
    from typing_extensions import Unpack

    from ._locks import Lease

Duration = Union[float, timedelta]
Quorum = Union[int, Literal["auto", "majority", "all"], None]


class Conditions(TypedDict, total=False):
    if_match: Revision | str | None
    if_absent: bool
    if_value: bytes | str | None


class PutOptions(Conditions, total=False):
    ttl: Duration | Literal["keep"] | None
    grace: Duration | None
    lease: Lease | str | None


class AddOptions(PutOptions, total=False):
    ttl_if_new: Duration | None


def seconds(name: str, duration: Duration) -> float:
    number = duration.total_seconds() if isinstance(duration, timedelta) else duration
    if not isinstance(number, (int, float)) or not 0 < number < math.inf:
        raise ValueError(f"{name}={duration!r}: give a positive number of seconds, or a timedelta")
    return number


def millis(name: str, duration: Duration) -> str:
    """A duration in the form that every release accepts."""
    return f"{max(1, round(seconds(name, duration) * 1000))}ms"


def checked_key(key: str) -> str:
    if not isinstance(key, str) or not key:
        raise ValueError(f"{key!r} is not a key: give a str that is not empty")
    return key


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
    """One item of a batch. Create it with `put`, `delete`, `add`, `check` or `get`."""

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
        lease: Lease | str | None = None,
    ) -> None:
        self._value = value
        self._lease = None if isinstance(lease, str) else lease
        fields = {
            "op": op,
            "key": checked_key(key),
            "amount": amount,
            "if_match": if_match if if_match in (None, "*") else str(Revision.parse(str(if_match))),
            "if_none_match": "*" if if_absent else None,
            "ttl": ttl if ttl is None or ttl == "keep" else millis("ttl", ttl),
            "ttl_if_new": None if ttl_if_new is None else millis("ttl_if_new", ttl_if_new),
            "grace": None if grace is None else millis("grace", grace),
            "lease": self._lease.key if self._lease else lease,
            **({} if if_value is None else value_field("if_value", to_bytes(if_value))),
        }
        self._fields: dict[str, Any] = {name: field for name, field in fields.items() if field is not None}

    @staticmethod
    def put(key: str, value: bytes | str, **options: Unpack[PutOptions]) -> Op:
        return Op("put", key, to_bytes(value), **options)

    @staticmethod
    def delete(key: str, **conditions: Unpack[Conditions]) -> Op:
        return Op("delete", key, **conditions)

    @staticmethod
    def add(key: str, amount: int = 1, **options: Unpack[AddOptions]) -> Op:
        return Op("add", key, None, amount, **options)

    @staticmethod
    def check(key: str, **conditions: Unpack[Conditions]) -> Op:
        return Op("check", key, **conditions)

    @staticmethod
    def get(key: str) -> Op:
        return Op("get", key)

    def _json(self) -> dict[str, Any]:
        return self._fields if self._value is None else {**self._fields, **value_field("value", self._value)}

    def _check_lease(self, position: int) -> None:
        """The cluster knows a lease only by its name, which another lease may have taken."""
        if self._lease and self._lease.wait_ended(0):
            message = f"the lease {self._lease.key} has ended: create a new one"
            raise ConditionFailedError(message, {"item": position + 1, "no_such_lease": True})
