"""Many calls at once. A slow node makes a few hundred wait as long as many thousands do at a real one."""

from __future__ import annotations

import threading
import time
from typing import Callable

from .. import responses
from ..calls import Call
from ..checks import expect, expect_equal
from ..handles import Client
from ..messages import Request, Response
from ..rules import ALWAYS, Exchange, Rule, before, is_read, is_write
from ..stage import SHORT_TIMEOUT_MS, Stage, scenario
from .locks import TTL_MS
from .recoveries import is_write_of

BURST = 200
SECONDS_PER_WRITE = 0.03
CONTENDERS = 40
MAX_WRITES_PER_CONTENDER = 3


def is_row(request: Request) -> bool:
    return is_write(request) and ("row-" in request.path or b"row-" in request.body)


def limit_rate_of_rows(s: Stage) -> list[Request]:
    """The list has the writes in the order of their turns, because a whole burst may arrive before one renewal."""
    served: list[Request] = []
    mutex, due = threading.Lock(), time.monotonic()

    def wait_for_turn() -> None:
        nonlocal due
        with mutex:
            time.sleep(max(0, due - time.monotonic()))
            due = time.monotonic() + SECONDS_PER_WRITE

    def serve(exchange: Exchange) -> Response:
        if is_row(exchange.request):
            wait_for_turn()
        served.append(exchange.request)
        return exchange.apply()

    s.a.on(is_write, serve, ALWAYS)
    return served


def expect_renewals_during_burst(requests: list[Request], *keys: str) -> None:
    rows = [index for index, request in enumerate(requests) if is_row(request)]
    for key in keys:
        expect(any(map(is_write_of(key), requests[rows[0] : rows[-1]])), f"{key} is renewed during the burst")


def confirm_slowly(exchange: Exchange) -> Response:
    response = exchange.apply()
    if response.status == 200:
        time.sleep(0.5)
    return response


def warm_up(s: Stage, client: Client, count: int) -> None:
    """A client may load code for its first concurrent calls, which takes seconds on a busy machine."""
    overlap = s.a.on(is_read, before(lambda: time.sleep(0.1)), ALWAYS)

    def are_served() -> bool:
        calls = [client.get("absent") for _ in range(count)]
        replies = [call.reply() for call in calls]
        return all("result" in reply for reply in replies)

    s.wait_for(are_served, "concurrent reads succeed")
    overlap.end()


def expect_turns(s: Stage, append: Callable[[Client, str, str], Call]) -> None:
    s.store.put("k", "")
    client = s.connected_client()
    writes = s.a.on(is_write, before(lambda: time.sleep(SECONDS_PER_WRITE)), ALWAYS)
    for call in [append(client, "k", "x") for _ in range(CONTENDERS)]:
        call.succeeds()
    expect_equal(s.store.get("k"), "x" * CONTENDERS)
    # An attempt that has timed out is repeated with the same key.
    count = len({write.headers.get("idempotency-key", number) for number, write in enumerate(writes.requests)})
    expect(count <= MAX_WRITES_PER_CONTENDER * CONTENDERS, f"{CONTENDERS} calls need far fewer than {count} writes")


@scenario
def fenced_writes_come_in_a_burst(s: Stage) -> None:
    """All writes succeed. The leader, a lease and a registration stay, and a watch and a cache miss nothing."""
    client = s.client()
    watch, cache = client.watch("row-").opened(), client.cache("row-").opened()
    lease = client.lease("lease", TTL_MS).opened()
    registration = client.register("instance", TTL_MS, "service", "address").opened()
    election = client.campaign("leader", TTL_MS).opened()
    election.reports(True)
    writes = limit_rate_of_rows(s)
    for call in [election.put("row-0", "v") for _ in range(BURST)]:
        call.succeeds()
    election.reports(True)
    expect_renewals_during_burst(writes, "lease", "instance")
    expect(lease.is_held() and registration.is_held(), "the lease and the registration are held")
    watch.delivers(*[("row-0", "v")] * BURST)
    cache.becomes({"row-0": "v"})


@scenario
def fenced_writes_fail_in_a_burst(s: Stage) -> None:
    """A renewal does not wait behind writes whose own conditions fail."""
    s.store.put("row-0", "taken")
    lock = s.client().lock("lock", TTL_MS).opened()
    writes = limit_rate_of_rows(s)
    for call in [lock.put("row-0", "v", if_absent=True) for _ in range(BURST)]:
        call.fails_with("condition_failed", "unknown_outcome")  # the latter after a slow attempt was repeated
    expect_renewals_during_burst(writes, "lock")
    expect(lock.is_held(), "the lock is held")


@scenario
def updates_come_in_a_burst(s: Stage) -> None:
    """A client's updates of one key take turns, and all succeed."""
    expect_turns(s, Client.update)


@scenario
def transactions_come_in_a_burst(s: Stage) -> None:
    """A client's transactions take turns once they have had a conflict, and all succeed."""
    expect_turns(s, Client.append)


@scenario
def transactions_share_a_key_that_they_only_read(s: Stage) -> None:
    """After conflicts on that key, each transaction is repeated without waiting for the others."""
    s.store.put("rate", "1")
    client, rows = s.connected_client(), [f"row-{number}" for number in range(4)]
    conflicts = s.a.on(is_write, before(lambda: s.store.put("rate", "1")), ALWAYS)
    calls = [client.copy("rate", row) for row in rows]

    def count_commits(row: str) -> int:
        return sum(row.encode() in commit.body for commit in conflicts.requests)

    s.wait_for(lambda: min(map(count_commits, rows)) > 3, "each transaction is repeated")
    conflicts.end()
    for call in calls:
        call.succeeds()
    expect_equal([s.store.get(row) for row in rows], ["1"] * len(rows))


@scenario
def transactions_create_a_key_that_they_then_only_read(s: Stage) -> None:
    """Once a transaction has had its turn without writing the key, those behind it are repeated together."""
    client, rows = s.connected_client(), [f"row-{number}" for number in range(4)]
    refusal = responses.not_applied(responses.NO_LEADER)

    def is_creation(request: Request) -> bool:
        return is_write(request) and b"if_none_match" in request.body

    def count_rows(rule: Rule) -> int:
        return sum(any(row.encode() in commit.body for commit in rule.requests) for row in rows)

    creations = s.a.on(is_creation, refusal, ALWAYS)
    conflicts = s.a.on(is_creation, Exchange.apply, ALWAYS)
    first_turn = s.a.on(is_write, refusal, ALWAYS)
    s.a.on(is_write, Exchange.apply)
    others = s.a.on(is_write, refusal, ALWAYS)
    calls = [client.copy("rate", row) for row in rows]
    s.wait_for(lambda: count_rows(creations) == len(rows), "each transaction finds the key absent")
    s.store.put("rate", "1")
    creations.end()
    s.wait_for(lambda: count_rows(conflicts) == len(rows), "each transaction has a conflict")
    earlier = len(first_turn.requests)
    s.wait_for(lambda: len(first_turn.requests) > earlier + 10, "one transaction is repeated")
    first_turn.end()
    s.wait_for(lambda: count_rows(others) == len(rows) - 1, "the other transactions are repeated together")
    others.end()
    for call in calls:
        call.succeeds()
    expect_equal([s.store.get(row) for row in rows], ["1"] * len(rows))


@scenario
def transaction_reads_a_key_on_which_updates_queue(s: Stage) -> None:
    """After a conflict on that key, the transaction waits for the updates that are ahead of it."""

    def is_update(request: Request) -> bool:
        return is_write(request) and not is_row(request)

    s.store.put("k", "stale")
    client, has_conflict = s.connected_client(), threading.Event()

    def conflict_with_copy(exchange: Exchange) -> Response:
        s.store.put("k", "fresh")
        has_conflict.set()
        return exchange.apply()

    s.a.on(
        lambda request: is_update(request) and b"stale" in request.body,
        before(lambda: s.store.put("k", "fresh")),
        ALWAYS,
    )
    refusals = s.a.on(is_update, responses.not_applied(responses.NO_LEADER), ALWAYS)
    s.a.on(is_row, conflict_with_copy)
    update = client.update("k", "x")
    s.wait_for(lambda: refusals.requests, "the update has its turn")
    copy = client.copy("k", "row-0")
    s.wait_for(has_conflict.is_set, "the transaction has a conflict")
    earlier = len(refusals.requests)
    s.wait_for(lambda: len(refusals.requests) > earlier + 8, "the update keeps its turn")
    refusals.end()
    update.succeeds()
    copy.succeeds()
    expect_equal(s.store.get("row-0"), "freshx")


@scenario
def updates_queue_for_longer_than_the_timeout(s: Stage) -> None:
    """Time behind updates that are served does not count, so the last one can still repeat after a conflict."""
    count = 12
    s.store.put("k", "")
    client = s.connected_client(timeout_ms=2 * SHORT_TIMEOUT_MS)
    warm_up(s, client, count)
    rival = before(lambda: s.store.put("k", s.store.get("k") or ""))
    s.a.on(lambda request: is_write(request) and b"x" * count in request.body, rival)
    s.a.on(is_write, confirm_slowly, ALWAYS)
    for call in [client.update("k", "x") for _ in range(count)]:
        call.succeeds()
    expect_equal(s.store.get("k"), "x" * count)


@scenario
def updates_queue_during_an_outage(s: Stage) -> None:
    """The updates fail together, and do not take one timeout each."""
    client = s.connected_client(timeout_ms=SHORT_TIMEOUT_MS)
    s.a.on(is_write, confirm_slowly, ALWAYS)
    calls = [client.update("k", "x") for _ in range(CONTENDERS)]
    s.wait_for(lambda: any(call.ends_within(0) for call in calls), "the first update ends")
    for node in s.cluster.nodes:
        node.stop()
    s.wait_for(lambda: all(call.ends_within(0) for call in calls), "all updates end")
