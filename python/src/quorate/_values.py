"""What calls return. Each `from_json` raises one of MALFORMED for a document that no node would send."""

from __future__ import annotations

import re
from base64 import b64decode
from collections.abc import Sequence
from dataclasses import dataclass, field
from operator import index
from typing import Any, Literal, NamedTuple

MALFORMED = (AttributeError, LookupError, TypeError, ValueError)

_match_revision = re.compile(r"([0-9]+)\.([0-9]+)").fullmatch

# The parsers bypass the generated constructors, which would take a quarter of the time of a large listing.
_new_tuple = tuple.__new__
_set_field = object.__setattr__


class Revision(NamedTuple):
    """Identifies a write. A later write has a larger revision."""

    epoch: int
    version: int

    @staticmethod
    def parse(text: str) -> Revision:
        """Parses `text` such as "1.42", or raises ValueError."""
        match = _match_revision(text)
        if not match:
            raise ValueError(f"{text!r} is not a revision: give epoch.version, such as 1.42")
        return _new_tuple(Revision, (int(match[1]), int(match[2])))

    @staticmethod
    def from_json(json: dict[str, Any]) -> Revision:
        return _new_tuple(Revision, (index(json["epoch"]), index(json["version"])))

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
    def from_json(json: dict[str, Any], needs_value: bool = True, revision: Revision | None = None) -> Entry:
        if "value_base64" in json:
            value = b64decode(json["value_base64"], validate=True)
        else:
            value = (json["value"] if needs_value else json.get("value", "")).encode()
        if revision is None:
            revision = Revision.parse(json["revision"]) if "revision" in json else Revision.from_json(json)
        entry = object.__new__(Entry)
        _set_field(entry, "key", json["key"])
        _set_field(entry, "value", value)
        _set_field(entry, "revision", revision)
        _set_field(entry, "expires_at_ms", json.get("expires_at_ms"))
        _set_field(entry, "lease", json.get("lease"))
        return entry


@dataclass(frozen=True)
class Event:
    """A confirmed write. The entry of a delete has an empty value. `more`: the next event is of the same batch.

    In a cache's listener, `previous` is the entry that the key had before, if any. In a watch, it is always None.
    """

    type: Literal["put", "delete"]
    entry: Entry
    expired: bool
    more: bool
    previous: Entry | None = field(default=None, compare=False)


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
    _revisions: Sequence[Revision | None] = field(default=(), repr=False)  # of the results, if already parsed

    @property
    def reads_lost(self) -> bool:
        """Whether the batch was retried after a lost response, and the cluster no longer knows what it has read."""
        return any(result.get("unknown") for result in self._results)

    def entry(self, position: int) -> Entry | None:
        """What the `Op.get` at `position` has found. Raises LookupError if `reads_lost`."""
        result = self._results[position]
        if result.get("unknown"):
            raise LookupError("the batch is applied, but what it has read was lost with a response: get the key again")
        revision = self._revisions[position] if self._revisions else None
        return Entry.from_json(result, True, revision) if "revision" in result else None

    def sum(self, position: int) -> int:
        """The new count of the `Op.add` at `position`. Raises LookupError for another operation."""
        return index(self._results[position]["sum"])
