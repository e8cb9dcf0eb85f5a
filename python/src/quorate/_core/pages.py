"""Calls that go through a range of keys page by page."""

from __future__ import annotations

from operator import index
from typing import Any, Callable, Generic, TypeVar

from .._operations import Quorum, checked_key, checked_limit
from .._values import Entry, Revision
from .http import Request, Response
from .scope import Scope
from .store import Store
from .urls import encode_query

T = TypeVar("T")

MAX_PAGE_KEYS = 1000


class Pages(Generic[T]):
    """A cursor. It holds no connection, and a failed or cancelled `fetch` does not move it."""

    def __init__(
        self, method: str, query: dict[str, Any], items: Callable[[Any], list[T]], limit: int | None = None
    ) -> None:
        self.finished = limit == 0
        self.revision: Revision | None = None  # of the latest page of a listing
        self._method = method
        self._query = query
        self._items = items
        self._left = limit
        if method == "GET":
            query["consistency"] = "confirmed"

    async def fetch(self, store: Store, scope: Scope | None = None) -> list[T]:
        request = Request(self._method, "/v1/kv", encode_query(self._query))
        if self._method == "GET":
            items, after = await store.calls.read(request, self._parse, scope)
            revisions = [item.revision for item in items if isinstance(item, Entry)]  # may be newer than their page
            store.seen.observe(max([self.revision or Revision(0, 0), *revisions]))
        else:
            items, after = await store.calls.write(request, [], self._parse)
        if self._left is not None:
            items = items[: self._left]
            self._left -= len(items)
        self._query["after"] = after
        self.finished = after is None or self._left == 0
        return items

    def _parse(self, response: Response) -> tuple[list[T], str | None]:
        page = response.json()
        self.revision = Revision.parse(page["revision"]) if "revision" in page else None
        return self._items(page), page.get("next") if "count" in self._query else page["next"]


def entries(
    prefix: str,
    after: str | None,
    end: str | None,
    reverse: bool,
    limit: int | None,
    values: bool,
    min_version: Revision | None,
) -> Pages[Entry]:
    limit = checked_limit(limit)
    query = {
        "prefix": prefix,
        "after": after,
        "end": end,
        "reverse": "true" if reverse else None,
        "limit": min(index(limit or MAX_PAGE_KEYS), MAX_PAGE_KEYS),
        "values": "true" if values else None,
        "min_version": min_version,
    }
    return Pages("GET", query, lambda page: [Entry.from_json(entry, values) for entry in page["keys"]], limit)


def children(prefix: str, delimiter: str) -> Pages[str]:
    if not delimiter:
        raise ValueError("the delimiter is empty: give one such as /, or call list")
    query = {"prefix": prefix, "delimiter": delimiter, "limit": MAX_PAGE_KEYS}
    return Pages("GET", query, lambda page: sorted([entry["key"] for entry in page["keys"]] + page["prefixes"]))


async def count(store: Store, prefix: str, after: str | None, end: str | None) -> int:
    query = {"prefix": prefix, "after": after, "end": end, "count": "true"}
    return await _total(store, Pages("GET", query, lambda page: [index(page["count"])]))


async def delete_prefix(store: Store, prefix: str, w: Quorum) -> int:
    def deleted(page: dict[str, Any]) -> list[int]:
        if page.get("version"):
            store.seen.observe(Revision.from_json(page))
        return [index(page["deleted"])]

    return await _total(store, Pages("DELETE", {"prefix": checked_key(prefix), "w": w}, deleted))


async def _total(store: Store, pages: Pages[int]) -> int:
    total = 0
    while not pages.finished:
        total += sum(await pages.fetch(store))
    return total
