"""Loads the keys of a prefix for a live copy."""

from __future__ import annotations

from dataclasses import dataclass
from operator import index
from typing import NamedTuple

from .._errors import UnavailableError
from .._values import Entry, Revision
from .http import Request, Response
from .pages import entries
from .scope import Scope
from .store import Store


class Head(NamedTuple):
    """What the leader has at one moment."""

    epoch: int
    incarnation: str
    last_version: int  # no earlier response reflects a later write

    def continues(self, earlier: Head) -> bool:
        """Otherwise, writes may be gone: those with w=0 after a failover, and any after a restore."""
        return (self.epoch, self.incarnation) == (earlier.epoch, earlier.incarnation)


@dataclass(frozen=True)
class Snapshot:
    """The entries reflect all writes through `revision`, and some through `head.last_version`, deletes included.

    So they are exact only once a watch has replayed the writes in between.
    """

    entries: dict[str, Entry]
    revision: Revision
    head: Head
    is_one_moment: bool  # whether the entries are from a single page


async def read_head(store: Store, scope: Scope) -> Head:
    return await store.calls.read(Request("GET", "/v1/status", "leader=true"), _parse_head, scope)


async def load(store: Store, prefix: str, before: Head, scope: Scope) -> Snapshot:
    cursor = entries(prefix, after=None, end=None, reverse=False, limit=None, values=True, min_version=None)
    listed = await cursor.fetch(store, scope)
    revision, is_one_moment = cursor.revision, cursor.finished
    while not cursor.finished:
        listed += await cursor.fetch(store, scope)
    head = await read_head(store, scope)
    if not head.continues(before) or not revision:
        raise UnavailableError("the leader has changed while the keys were listed")
    return Snapshot({entry.key: entry for entry in listed}, revision, head, is_one_moment)


def _parse_head(response: Response) -> Head:
    status = response.json()
    head = Head(index(status["epoch"]), status["incarnation"], index(status["last_version"]))
    if status["role"] != "leader" or not status["serving"]:
        raise UnavailableError(f"{status['id']} is not a serving leader")
    return head
