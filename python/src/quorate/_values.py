"""What calls return. Each `from_json` raises one of MALFORMED for a document that no node would send."""

from __future__ import annotations

import re
from base64 import b64decode
from dataclasses import dataclass
from operator import index
from typing import Any, Literal, NamedTuple

MALFORMED = (AttributeError, LookupError, TypeError, ValueError)


class Revision(NamedTuple):
    """Identifies a write. A later write has a larger revision."""

    epoch: int
    version: int

    @staticmethod
    def parse(text: str) -> Revision:
        """Parses `text` such as "1.42", or raises ValueError."""
        match = re.fullmatch(r"([0-9]+)\.([0-9]+)", text)
        if not match:
            raise ValueError(f"{text!r} is not a revision: give epoch.version, such as 1.42")
        return Revision(int(match[1]), int(match[2]))

    @staticmethod
    def from_json(json: dict[str, Any]) -> Revision:
        return Revision(index(json["epoch"]), index(json["version"]))

    def __str__(self) -> str:
        return f"{self.epoch}.{self.version}"


@dataclass(frozen=True)
class Entry:
    """A key with its value. The value is empty in a listing without values."""

    key: str
    value: bytes
    revision: Revision
    expires_at_ms: int | None = None
    lease: str | None = None

    @property
    def text(self) -> str:
        """The value as UTF-8. Raises UnicodeDecodeError if it is not."""
        return self.value.decode()

    @staticmethod
    def from_json(json: dict[str, Any], needs_value: bool = True) -> Entry:
        if "value_base64" in json:
            value = b64decode(json["value_base64"], validate=True)
        else:
            value = (json["value"] if needs_value else json.get("value", "")).encode()
        revision = Revision.parse(json["revision"]) if "revision" in json else Revision.from_json(json)
        return Entry(json["key"], value, revision, json.get("expires_at_ms"), json.get("lease"))


@dataclass(frozen=True)
class Event:
    """A confirmed write. The entry of a delete has an empty value. `more`: the next event is of the same batch."""

    type: Literal["put", "delete"]
    entry: Entry
    expired: bool
    more: bool


@dataclass(frozen=True)
class WriteResult:
    """A confirmed write, which `acks` followers have and `required` had to have."""

    revision: Revision
    acks: int
    required: int

    @staticmethod
    def from_json(json: dict[str, Any]) -> WriteResult:
        return WriteResult(Revision.from_json(json), index(json["acks"]), index(json["required"]))


@dataclass(frozen=True)
class BatchResult:
    """The results of a batch, by the position of each operation. `write` is None if the batch only reads."""

    write: WriteResult | None
    _results: list[dict[str, Any]]

    @property
    def reads_lost(self) -> bool:
        """Whether the batch was retried after a lost response, and the cluster no longer knows what it has read."""
        return any(result.get("unknown") for result in self._results)

    def entry(self, position: int) -> Entry | None:
        """What the `Op.get` at `position` has found. Raises LookupError if `reads_lost`."""
        if self.reads_lost:
            raise LookupError("the batch is applied, but what it has read was lost with a response: get the key again")
        result = self._results[position]
        return Entry.from_json(result) if "revision" in result else None

    def sum(self, position: int) -> int:
        """The new count of the `Op.add` at `position`. Raises LookupError for another operation."""
        return index(self._results[position]["sum"])
