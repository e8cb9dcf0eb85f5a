"""Parses the server-sent events of a watch. A block of `name: value` lines counts once its blank line has arrived."""

from __future__ import annotations

import json
from typing import Literal, NamedTuple

from .._signals import reraise_if_from_handler
from .._values import MALFORMED, Entry, Event, Revision
from .ports import NetworkError


class Step(NamedTuple):
    """An event, a new position, or both. Of a batch, only the last event has a position."""

    event: Event | None
    position: Revision | None


class EventParser:
    """Parses one stream. Holds the events of a batch back until it is whole."""

    def __init__(self) -> None:
        self.cut = False  # whether the node has ended the stream
        self.held_back = False  # whether the last block has named an unconfirmed write that delays the events
        self._line = bytearray()
        self._block: dict[str, str] = {}
        self._batch: list[Event] = []

    def feed(self, data: bytearray) -> list[Step]:
        """Raises NetworkError for data that no node would send."""
        self._line += data
        if b"\n" not in data:
            return []
        *lines, self._line = self._line.split(b"\n")
        try:
            return [step for line in lines for step in self._on_line(line.decode())]
        except MALFORMED as error:
            reraise_if_from_handler(error)
            raise NetworkError(f"the stream has an invalid event: {error!r}") from None

    def _on_line(self, line: str) -> list[Step]:
        if line.strip():
            name, _, value = line.partition(":")
            self._block[name] = value.strip()
            return []
        block, self._block = self._block, {}
        self.cut |= block.get("event") == "cut"
        self.held_back = block.get("code") == "held_back"
        return [] if self.cut else self._on_block(block)

    def _on_block(self, block: dict[str, str]) -> list[Step]:
        if block.get("event") in ("put", "delete"):
            self._batch.append(_event("put" if block["event"] == "put" else "delete", block["data"]))
        if "id" not in block or (self._batch and self._batch[-1].more):
            return []
        batch, self._batch = self._batch, []
        last = Step(batch.pop() if batch else None, Revision.parse(block["id"]))
        return [*(Step(event, None) for event in batch), last]


def _event(kind: Literal["put", "delete"], text: str) -> Event:
    data = json.loads(text)
    return Event(kind, Entry.from_json(data, needs_value=kind == "put"), "expired" in data, data.get("more", False))
