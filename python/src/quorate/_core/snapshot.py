"""Loads the keys of a prefix for a live copy."""

from __future__ import annotations

from dataclasses import dataclass

from .._errors import UnavailableError
from .._values import Revision
from .contents import Contents
from .head import Head, read_head
from .pages import entries
from .scope import Scope
from .store import Store


@dataclass(frozen=True)
class Snapshot:
    """The entries reflect all writes through `revision`, and some through `head.last_version`, deletes included.

    So they are exact only once a watch has replayed the writes in between.
    """

    contents: Contents
    revision: Revision
    head: Head
    is_one_moment: bool  # whether the entries are from a single page


async def load(store: Store, prefix: str, before: Head, scope: Scope) -> Snapshot:
    cursor = entries(prefix, after=None, end=None, reverse=False, limit=None, values=True, min_version=None)
    listed = await cursor.fetch(store, scope)
    revision, is_one_moment = cursor.revision, cursor.finished
    while not cursor.finished:
        listed += await cursor.fetch(store, scope)
    head = await read_head(store, scope)
    if not head.continues(before) or not revision:
        raise UnavailableError("the leader has changed while the keys were listed")
    return Snapshot(Contents.of(listed), revision, head, is_one_moment)
