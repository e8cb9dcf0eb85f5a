"""The entries of a live copy, which any thread may read while one writer changes them."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import replace

from .._values import Entry, Event, Revision


class Contents:
    """Has no mutex, which a forked child could inherit in the locked state."""

    def __init__(self, entries: Mapping[str, Entry] | None = None) -> None:
        # None marks a deleted key for a moment, so that one `update` makes a whole batch visible.
        self._entries: dict[str, Entry | None] = dict(entries or {})

    def get(self, key: str) -> Entry | None:
        return self._entries.get(key)

    def copy(self) -> dict[str, Entry]:
        """In the order of the keys."""
        return {key: entry for key, entry in sorted(self._entries.copy().items()) if entry}

    def apply(self, events: Sequence[Event]) -> None:
        changed = {event.entry.key: event.entry if event.type == "put" else None for event in events}
        self._entries.update(changed)
        for key, entry in changed.items():
            if not entry:
                del self._entries[key]


def differences(old: Mapping[str, Entry], new: Mapping[str, Entry], position: Revision) -> list[Event]:
    """The batch that turns one state into another, in the order of the keys. Its deletes have the given position."""
    events = [
        Event("put", new[key], False, True) if key in new else Event("delete", Entry(key, b"", position), False, True)
        for key in sorted(old.keys() | new.keys())
        if not _is_same_write(old.get(key), new.get(key))
    ]
    return [*events[:-1], replace(events[-1], more=False)] if events else []


def _is_same_write(old: Entry | None, new: Entry | None) -> bool:
    """Also compares the values, because a leader without a disk reuses revisions after a restart."""
    return bool(old and new and old.revision == new.revision and old.value == new.value)
