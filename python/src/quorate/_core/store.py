"""Reads and writes of keys."""

from __future__ import annotations

from collections.abc import Awaitable, Sequence
from functools import partial
from typing import Any

from .._errors import QuorateError, RejectedError
from .._operations import Op, Quorum, checked_key
from .._values import BatchResult, Entry, Revision, WriteResult
from .calls import Calls
from .claim_limits import ClaimLimits
from .http import Request, Response
from .key_queues import KeyQueues
from .refusals import is_absent_key
from .requests import batch_request, single_request
from .scope import Scope
from .urls import encode_query, key_path
from .watermark import Watermark


class Store:
    def __init__(self, calls: Calls, seen: Watermark) -> None:
        self.calls = calls
        self.seen = seen
        self.queues = KeyQueues(calls.runtime)
        self.claim_limits = ClaimLimits(calls.runtime) if calls.runtime.max_calls else None

    async def get(self, key: str, scope: Scope | None = None) -> Entry | None:
        key = checked_key(key)
        request = Request("GET", key_path(key), "consistency=confirmed", takes_plain=True)
        try:
            return await self.calls.read(request, partial(self._parse_entry, key), scope)
        except RejectedError as error:
            if is_absent_key(error):
                self.seen.observe_absent(error.problem.get("revision"))
                return None
            raise

    async def get_from_follower(self, key: str) -> Entry | None:
        key = checked_key(key)
        path, minimum = key_path(key), self.seen.revision
        if not self.calls.closed and (follower := await self.calls.router.find_follower()):
            query = {"consistency": "local", "min_version": minimum if any(minimum) else None}
            request = Request("GET", path, encode_query(query), takes_plain=True)
            try:
                return await self.calls.read_from(follower, request, partial(self._parse_entry, key))
            except QuorateError as error:
                if is_absent_key(error):
                    self.seen.observe_absent(error.problem.get("revision"))
                    return None
                if error.problem.get("status") not in (400, 403, 414):  # these concern the key, not the node
                    self.calls.router.abandon(follower, error)
        return await self.get(key)

    async def write(self, operation: Op, w: Quorum, scope: Scope | None = None) -> WriteResult:
        """Sends a put or a delete."""
        return await self.calls.write(single_request(operation, {"w": w}), [operation], self.parse_write, scope)

    def send(self, request: Request, operation: Op, scope: Scope | None) -> Awaitable[WriteResult]:
        return self.calls.write(request, [operation], self.parse_write, scope)

    async def batch(self, operations: Sequence[Op], w: Quorum) -> BatchResult:
        kinds = {operation._fields["op"] for operation in operations}
        writes = bool(kinds - {"get", "check"})

        def parse(response: Response) -> BatchResult:
            body = response.json() if kinds - {"put", "delete"} else {"results": []}
            if writes:
                return BatchResult(self.parse_write(response), body["results"])
            return BatchResult(None, body["results"], self._observe_reads(body))

        request = batch_request(operations, {"w": w})
        return await (self.calls.write(request, operations, parse) if writes else self.calls.read(request, parse))

    def _observe_reads(self, body: dict[str, Any]) -> list[Revision | None]:
        """Returns the revision of each result."""
        revisions = [Revision.parse(result["revision"]) if "revision" in result else None for result in body["results"]]
        if newest := max(filter(None, revisions), default=None):
            self.seen.observe(newest)
        if not all(revisions):
            self.seen.observe_absent(body.get("revision"))
        return revisions

    def _parse_entry(self, key: str, response: Response) -> Entry:
        if response.takes_plain and response.content_type == "application/octet-stream":
            entry = Entry(key, bytes(response.take_body()), Revision.parse(response.headers["etag"][1:-1]))
        else:
            entry = Entry.from_json(response.json())
        self._observe(entry.revision)
        return entry

    def parse_write(self, response: Response) -> WriteResult:
        written = WriteResult.from_json(response.json())
        self._observe(written.revision)
        return written

    def _observe(self, revision: Revision) -> None:
        self.seen.observe(revision)
        self.calls.router.on_epoch(revision.epoch)
