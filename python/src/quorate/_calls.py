"""Runs a request through its attempts, and decides what is known about a write."""

from __future__ import annotations

import json
import os
import random
import re
import secrets
import time
from collections.abc import Sequence
from contextlib import suppress
from dataclasses import dataclass, field, replace
from typing import Callable, TypeVar

from ._errors import (
    ConditionFailedError,
    HistoryGoneError,
    QuorateError,
    RejectedError,
    UnavailableError,
    UnknownOutcomeError,
)
from ._operations import Op, Quorum, millis
from ._router import Route, Router
from ._transport import BROKEN, Credentials, NotSentError, Request, Response, Transport, key_path
from ._values import MALFORMED, BatchResult, Entry, WriteResult

T = TypeVar("T")

FIRST_ATTEMPT_SECONDS = 2.0  # short, to get away from a frozen node
RESPONSE_GRACE_SECONDS = 1.0  # how long after a node's own timeout its response may arrive
TRANSIENT = (307, 408, 429, 500, 502, 503, 504)
PROXY_REFUSALS = (400, 401, 403, 407, 413, 414, 431)
FROM_OLDER_RELEASE = re.compile(
    r"^limit=ranged:|^ttl=lease:|^ttl=graced:\d{1,12}ms|op takes put or delete"
    r"|: (if_value\w*|ttl_if_new|grace|lease|amount) is not a field of an item"
)


@dataclass
class Slot:
    """Has one open write at a time. Each slot has its own client ID, so threads share no counter."""

    client: str = field(default_factory=lambda: secrets.token_hex(16))
    seq: int = 0
    clock_offset_ms: int = 0

    def next_key(self) -> str:
        self.seq += 1
        return f"client={self.client} slot=0 seq={self.seq} time={time.time_ns() // 10**6 + self.clock_offset_ms}"


@dataclass
class Write:
    slot: Slot
    operations: Sequence[Op]
    key: str | None = None  # Invariant: never changes once in_doubt
    in_doubt: bool = False  # whether an attempt has been applied, or may still be
    sequences_refused: bool = False

    def header(self, route: Route) -> dict[str, str]:
        for position, operation in enumerate(self.operations):
            operation._check_lease(position)
        if not self.key:
            self.key = self.slot.next_key() if route.sequenced and not self.sequences_refused else secrets.token_hex(16)
        return {"Idempotency-Key": self.key}

    def on_sequence_refused(self, response: Response) -> bool:
        """Returns whether the node has refused only the sequence, so that another attempt may succeed."""
        problem = response.json
        if "time_ms" in problem and "sequence" in problem:
            self.slot.clock_offset_ms = problem["time_ms"] - time.time_ns() // 10**6
        elif problem.get("sequence") == "unsupported" or problem["detail"].startswith("Idempotency-Key:"):
            self.sequences_refused = True
        else:
            return False
        if not self.in_doubt:
            self.key = None
        return True

    def is_settled_by(self, error: QuorateError) -> bool:
        """A late copy could still be applied, unless it needs a revision that has passed for good."""
        if not self.in_doubt:
            return True
        if not isinstance(error, ConditionFailedError) or error.problem.get("no_such_lease") or not self.operations:
            return False
        return bool(self.operations[error.index]._fields.get("if_match", "*") != "*")


class Process:
    """Everything that a child must not share with its parent after `fork`."""

    def __init__(self, urls: list[str], credentials: Credentials) -> None:
        self.pid = os.getpid()
        self.transport = Transport(credentials)
        self.router = Router(urls, self.transport)
        self.free_slots: list[Slot] = []
        self.releases: set[Callable[[], None]] = set()  # of the locks and leases that are held


class Calls:
    """Thread-safe."""

    def __init__(self, urls: list[str], credentials: Credentials, timeout: float) -> None:
        self.timeout = timeout
        self.closed = False
        self._urls = urls
        self._credentials = credentials
        self._process = Process(urls, credentials)

    @property
    def process(self) -> Process:
        if self._process.pid != os.getpid():
            self._process.transport.discard()  # closes only the child's descriptors
            self._process = Process(self._urls, self._credentials)
        return self._process

    def get(self, key: str) -> Entry | None:
        try:
            request = Request("GET", key_path(key), {"consistency": "confirmed"})
            return self.run(request, lambda response: Entry.from_json(response.json))
        except RejectedError as error:
            # A gateway or an unknown path also gives 404.
            if error.problem.get("status") == 404 and "no such key" in str(error):
                return None
            raise

    def single(self, operation: Op, w: Quorum, hold: float = 0, **query: str | None) -> WriteResult:
        """Sends a put or delete in a form that an older node either honours or refuses."""
        fields = dict(operation._fields)
        if fields.keys() & {"if_value", "if_value_base64", "ttl_if_new"}:
            return self.write(_batch([operation], w), [operation], _written)
        method, path = fields.pop("op").upper(), key_path(fields.pop("key"))
        tags = {name: fields.pop(name) for name in ("if_match", "if_none_match") if name in fields}
        headers = {name.replace("_", "-"): tag if tag == "*" else f'"{tag}"' for name, tag in tags.items()}
        if "lease" in fields:
            fields.setdefault("ttl", "lease")
        elif "grace" in fields:
            fields["ttl"] = "graced:" + fields.get("ttl", "")
        request = Request(method, path, {**fields, **query, "w": w}, headers, operation._value, hold)
        return self.write(request, [operation], _written)

    def batch(self, operations: Sequence[Op], w: Quorum) -> BatchResult:
        kinds = {operation._fields["op"] for operation in operations}
        writes = bool(kinds - {"get", "check"})

        def parse(response: Response) -> BatchResult:
            results = response.json["results"] if kinds - {"put", "delete"} else []
            return BatchResult(_written(response) if writes else None, results)

        request = _batch(operations, w)
        return self.write(request, operations, parse) if writes else self.run(request, parse)

    def write(self, request: Request, operations: Sequence[Op], parse: Callable[[Response], T]) -> T:
        free = self.process.free_slots
        try:
            write = Write(free.pop(), operations)
        except IndexError:
            write = Write(Slot(), operations)
        try:
            return self.run(request, parse, write)
        except QuorateError as error:
            if write.is_settled_by(error):
                raise
            raise UnknownOutcomeError(f"the write may or may not be applied: {error}", error.problem) from None
        finally:
            free.append(write.slot)

    def run(self, request: Request, parse: Callable[[Response], T], write: Write | None = None) -> T:
        """`parse` converts a 200, and raises one of MALFORMED unless a node has sent it."""
        process = self.process
        deadline = time.monotonic() + self.timeout + request.hold
        limit, pause, redirected = FIRST_ATTEMPT_SECONDS, 0.01, False
        failure: QuorateError | None = None
        while not self.closed:
            token, route, started = self._credentials.token, None, time.monotonic()
            try:
                route = process.router.route(max(min(limit, deadline - started), 0.001))
                timeout = max(min(limit, deadline - time.monotonic()), 0.001)
                headers = {**request.headers, **(write.header(route) if write else {})}
                if redirected or not route.leads:
                    headers["Follower-Writes"] = "forward"
                query = {**request.query, "timeout": millis("timeout", timeout)}
                return self._attempt(route, replace(request, query=query, headers=headers), timeout, parse, write)
            except UnavailableError as error:
                # A search that the deadline has cut short says less than the attempt before.
                failure = failure if failure and not route and time.monotonic() >= deadline else error
                redirected |= error.problem.get("status") == 307
                if route and error.problem.get("status") != 429:
                    process.router.abandon(route)
            except RejectedError as error:
                if error.problem.get("status") != 401 or self._credentials.reload_token() == token:
                    raise
                failure = error
            if time.monotonic() - started >= limit:
                limit = min(2 * limit, 60)  # the node or the link may only be slow
            if time.monotonic() + pause >= deadline:
                raise failure
            time.sleep(random.SystemRandom().uniform(pause / 2, pause))
            pause = min(2 * pause, 0.25)
        raise UnavailableError("the client is closed: create a new one")

    def _attempt(
        self, route: Route, request: Request, timeout: float, parse: Callable[[Response], T], write: Write | None
    ) -> T:
        """Raises UnavailableError if another attempt may succeed."""
        transport = self.process.transport
        try:
            response = transport.send(route.url, request, timeout + request.hold + RESPONSE_GRACE_SECONDS)
        except BROKEN as error:
            transport.discard(route.url)
            if write and not isinstance(error, NotSentError):
                write.in_doubt = True
            raise UnavailableError(f"{route.url}: {error!r}") from None
        status, problem = response.status, response.json
        if status == 200:
            with suppress(*MALFORMED, *BROKEN):
                return parse(response)
        from_node = (
            response.headers.get_content_type() == "application/problem+json"
            and problem.get("status") == status != 200
            and isinstance(problem.get("detail"), str)
            and (not write or problem.get("outcome") in ("not_applied", "unconfirmed", "unknown"))
        )
        if write and not (from_node and problem["outcome"] == "not_applied"):
            write.in_doubt = True
        if not from_node:
            message = f"{route.url}: status {status} is not a node's response: check the proxy"
            raise (RejectedError if status in PROXY_REFUSALS else UnavailableError)(message)
        if status in TRANSIENT or (write and write.on_sequence_refused(response)):
            raise UnavailableError(f"{route.url}: {problem['detail']}", problem)
        if status == 400 and FROM_OLDER_RELEASE.search(problem["detail"]):
            raise RejectedError("the node's release is too old for this call: upgrade all nodes", problem)
        raise {410: HistoryGoneError, 412: ConditionFailedError}.get(status, RejectedError)(problem["detail"], problem)


def _batch(operations: Sequence[Op], w: Quorum) -> Request:
    body = json.dumps([operation._json() for operation in operations], ensure_ascii=False, separators=(",", ":"))
    return Request("POST", "/v1/batch", {"w": w}, {"Content-Type": "application/json"}, body.encode())


def _written(response: Response) -> WriteResult:
    return WriteResult.from_json(response.json)
