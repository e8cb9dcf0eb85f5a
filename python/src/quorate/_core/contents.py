"""The entries of a live copy at one moment."""

from __future__ import annotations

from bisect import bisect_right
from collections.abc import Iterable, Iterator, Mapping, Sequence
from itertools import dropwhile, islice, takewhile
from operator import attrgetter

from .._values import Entry, Event, Revision

CHUNK_KEYS = 256

Chunk = dict[str, Entry]


class Contents:
    """Immutable, so readers need no mutex, which a forked child could inherit in the locked state.

    The entries are in sorted chunks. A change copies only its own chunks and the list of all.
    """

    def __init__(self, chunks: Sequence[Chunk] = ({},), starts: Sequence[str] = ("",)) -> None:
        # Invariant: a chunk has the keys from its start to the next one, in order. The first start is "".
        self._chunks = chunks
        self._starts = starts

    @staticmethod
    def of(entries: Iterable[Entry]) -> Contents:
        return Contents(*_split("", entries))

    def get(self, key: str) -> Entry | None:
        return self._chunks[self._index(key)].get(key)

    def copy(self) -> dict[str, Entry]:
        """In the order of the keys."""
        entries: dict[str, Entry] = {}
        for chunk in self._chunks:
            entries.update(chunk)
        return entries

    def select(self, prefix: str, after: str | None, end: str | None, reverse: bool, limit: int | None) -> list[Entry]:
        """What a listing with these options returns."""
        # No character sorts between a key and that key with U+0000, so both bounds can be half-open.
        low = max(prefix, after + "\0") if after and not reverse else prefix
        high = min(filter(None, (_end_of(prefix), end, after if reverse else None)), default=None)
        if reverse:
            found = takewhile(lambda entry: entry.key >= low, self._descending(high))
        else:
            found = takewhile(lambda entry: high is None or entry.key < high, self._ascending(low))
        return list(islice(found, limit))

    def after(self, events: Sequence[Event]) -> Contents:
        """The entries once these events are applied."""
        if not events:
            return self
        changed: dict[int, Chunk] = {}
        unsorted: set[int] = set()
        for event in events:
            index = self._index(event.entry.key)
            if index not in changed:
                changed[index] = self._chunks[index].copy()
            if event.type == "delete":
                changed[index].pop(event.entry.key, None)
                continue
            if event.entry.key not in changed[index]:
                unsorted.add(index)
            changed[index][event.entry.key] = event.entry
        chunks, starts = list(self._chunks), list(self._starts)
        for index in sorted(changed, reverse=True):
            chunk = changed[index]
            if not chunk and index > 0:
                del chunks[index], starts[index]
            elif index in unsorted:
                chunks[index : index + 1], starts[index : index + 1] = _split(starts[index], chunk.values())
            else:
                chunks[index] = chunk
        return Contents(chunks, starts)

    def _index(self, key: str) -> int:
        return bisect_right(self._starts, key) - 1

    def _ascending(self, low: str) -> Iterator[Entry]:
        indexes = range(self._index(low), len(self._chunks))
        entries = (entry for index in indexes for entry in self._chunks[index].values())
        return dropwhile(lambda entry: entry.key < low, entries)

    def _descending(self, high: str | None) -> Iterator[Entry]:
        indexes = range(len(self._chunks) if high is None else self._index(high) + 1)
        entries = (entry for index in reversed(indexes) for entry in reversed(self._chunks[index].values()))
        return dropwhile(lambda entry: high is not None and entry.key >= high, entries)


def _split(start: str, entries: Iterable[Entry]) -> tuple[list[Chunk], list[str]]:
    """Sorts the entries into one or more chunks of about equal size. Also returns their starts."""
    ordered = sorted(entries, key=attrgetter("key"))
    count = max(1, len(ordered) // CHUNK_KEYS)
    parts = [ordered[len(ordered) * part // count : len(ordered) * (part + 1) // count] for part in range(count)]
    return [{entry.key: entry for entry in part} for part in parts], [start, *(part[0].key for part in parts[1:])]


def _end_of(prefix: str) -> str | None:
    """The first text after all that have this prefix, if there is one."""
    stem = prefix.rstrip("\U0010ffff")
    return stem[:-1] + chr(ord(stem[-1]) + 1) if stem else None


def differences(old: Mapping[str, Entry], new: Mapping[str, Entry], position: Revision) -> list[Event]:
    """The batch that turns one state into another, in the order of the keys. Its deletes have the given position."""
    keys = sorted(key for key in {**old, **new} if not _is_same_write(old.get(key), new.get(key)))
    return [
        Event(
            "put" if key in new else "delete",
            new.get(key) or Entry(key, b"", position),
            False,
            key != keys[-1],
            old.get(key),
        )
        for key in keys
    ]


def _is_same_write(old: Entry | None, new: Entry | None) -> bool:
    """Also compares the values, because a leader without a disk reuses revisions after a restart."""
    return bool(old and new and old.revision == new.revision and old.value == new.value)
