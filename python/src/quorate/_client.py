"""The public calls."""

from __future__ import annotations

import math
import os
from collections.abc import Iterable, Iterator
from itertools import islice
from operator import index
from typing import TYPE_CHECKING, Any, Callable, TypeVar

from ._calls import Calls
from ._errors import RejectedError, UnavailableError
from ._locks import Lease, Lock
from ._operations import AddOptions, Conditions, Duration, Op, PutOptions, Quorum, checked_key, seconds
from ._transport import Credentials, File, Request, Response, checked_url
from ._values import BatchResult, Entry, Revision, WriteResult
from ._watch import Watch

if TYPE_CHECKING:
    from typing_extensions import Unpack

T = TypeVar("T")

MAX_PAGE_KEYS = 1000


class Client:
    """A connection to a cluster. Share one between threads; it also works in a child after `fork`.

    Without arguments, the client reads QUORATE_URL and the other variables of the command line. Each request is
    retried for `timeout` seconds. `w` is the quorum of a write, by default the cluster's.
    """

    def __init__(
        self,
        *urls: str,
        timeout: Duration = 10,
        ca: File = None,
        cert: File = None,
        key: File = None,
        token: str | None = None,
        token_file: File = None,
    ) -> None:
        if not all(isinstance(url, str) for url in urls):
            raise TypeError("each URL is a str: pass a list as Client(*urls)")
        given = ",".join(urls) if urls else os.environ.get("QUORATE_URL", "").strip() or "http://127.0.0.1:8080"
        checked = [checked_url(url.strip()) for url in given.split(",")]
        self._calls = Calls(checked, Credentials(ca, cert, key, token, token_file), seconds("timeout", timeout))

    def get(self, key: str) -> Entry | None:
        """A linearizable read. Returns None if the key is absent."""
        return self._calls.get(checked_key(key))

    def put(self, key: str, value: bytes | str, *, w: Quorum = None, **options: Unpack[PutOptions]) -> WriteResult:
        """Stores a value, text as UTF-8."""
        return self._calls.single(Op.put(key, value, **options), w)

    def delete(self, key: str, *, w: Quorum = None, **conditions: Unpack[Conditions]) -> WriteResult:
        """Without a condition, this succeeds whether or not the key exists."""
        return self._calls.single(Op.delete(key, **conditions), w)

    def increment(self, key: str, amount: int = 1, *, w: Quorum = None, **options: Unpack[AddOptions]) -> int:
        """Adds to a counter, and returns the sum. An absent key counts as 0."""
        return self.batch([Op.add(key, amount, **options)], w=w).sum(0)

    def batch(self, operations: Iterable[Op], *, w: Quorum = None) -> BatchResult:
        """Applies all operations at one moment, or none."""
        return self._calls.batch(tuple(operations), w)

    def delete_prefix(self, prefix: str, *, w: Quorum = None) -> int:
        """Deletes the keys with a prefix, 1,000 at a time, and returns their number. An error concerns one page."""
        query = {"prefix": checked_key(prefix), "w": w}
        return sum(self._pages("DELETE", query, lambda page: [index(page["deleted"])]))

    def list(
        self,
        prefix: str = "",
        *,
        after: str | None = None,
        end: str | None = None,
        reverse: bool = False,
        limit: int | None = None,
        values: bool = True,
        min_version: Revision | None = None,
    ) -> Iterator[Entry]:
        """Iterates over the keys with a prefix in order, and fetches pages as needed. The bounds are exclusive."""
        if limit is not None and limit < 0:
            raise ValueError(f"limit={limit}: give 0 or more, or None for all keys")
        query = {
            "prefix": prefix,
            "after": after,
            "end": end,
            "reverse": "true" if reverse else None,
            "limit": min(limit or MAX_PAGE_KEYS, MAX_PAGE_KEYS),
            "values": "true" if values else None,
            "min_version": min_version and str(min_version),
        }
        return islice(self._pages("GET", query, lambda page: [Entry.from_json(e, values) for e in page["keys"]]), limit)

    def children(self, prefix: str = "", delimiter: str = "/") -> Iterator[str]:
        """Iterates over one level of a tree in order: its keys, and the prefixes of the deeper ones."""
        if not delimiter:
            raise ValueError("the delimiter is empty: give one such as /, or call list")
        query = {"prefix": prefix, "delimiter": delimiter, "limit": MAX_PAGE_KEYS}
        return self._pages("GET", query, lambda page: sorted([e["key"] for e in page["keys"]] + page["prefixes"]))

    def count(self, prefix: str = "", *, after: str | None = None, end: str | None = None) -> int:
        """The number of keys that `list` would return."""
        query = {"prefix": prefix, "after": after, "end": end, "count": "true"}
        return sum(self._pages("GET", query, lambda page: [index(page["count"])]))

    def _pages(self, method: str, query: dict[str, Any], items: Callable[[Any], Iterable[T]]) -> Iterator[T]:
        def parse(response: Response) -> tuple[Iterable[T], str | None]:
            return items(response.json), response.json.get("next") if "count" in query else response.json["next"]

        # A node that would ignore one of these parameters refuses such a limit.
        if any(query.get(name) for name in ("end", "reverse", "min_version", "delimiter", "count")):
            query["limit"] = f"ranged:{query.get('limit', MAX_PAGE_KEYS)}"
        while True:
            if method == "GET":
                request = Request(method, "/v1/kv", {**query, "consistency": "confirmed"})
                found, query["after"] = self._calls.run(request, parse)
            else:
                found, query["after"] = self._calls.write(Request(method, "/v1/kv", query), [], parse)
            yield from found
            if query["after"] is None:
                return

    def watch(self, prefix: str | None = None, *, key: str | None = None, after: Revision | None = None) -> Watch:
        """Watches the keys with a prefix, or one key, from now on or after a revision."""
        return Watch(self._calls, {"prefix": prefix, "key": key}, after and Revision.parse(str(after)))

    def lease(self, key: str, ttl: Duration, *, grace: Duration | None = None, w: Quorum = None) -> Lease:
        """Creates a lease, and renews it until it is released. Raises ConditionFailedError if the key exists."""
        lease = Lease(self._calls, key, "", ttl, grace, w)
        lease._create()
        return lease

    def lock(self, key: str, ttl: Duration, *, wait: Duration | None = None, value: str = "", w: Quorum = None) -> Lock:
        """Takes a lock in the order of arrival, and renews it until it is released.

        Raises ConditionFailedError if others hold the lock for `wait` seconds. With None, the wait has no limit.
        """
        limit = math.inf if wait is None else seconds("wait", wait) if wait else 0
        lock = Lock(self._calls, key, value, ttl, None, w)
        try:
            lock._acquire(limit)
        except (RejectedError, UnavailableError):
            raise
        except BaseException:
            lock.release()  # the lock may have been granted just as the wait was interrupted
            raise
        return lock

    def close(self) -> None:
        """Releases locks and leases, ends watches, and closes the connections."""
        for release in self._calls.process.releases.copy():
            release()
        self._calls.closed = True
        self._calls.process.transport.discard()

    def __enter__(self) -> Client:
        return self

    def __exit__(self, *_: object) -> None:
        self.close()
