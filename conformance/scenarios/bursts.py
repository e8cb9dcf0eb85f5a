"""Many calls at once. A slow node makes a few hundred wait as long as many thousands do at a real one."""

from __future__ import annotations

import threading
import time
from typing import Callable

from ..calls import Call
from ..checks import expect, expect_equal
from ..handles import Client
from ..messages import Request
from ..rules import ALWAYS, Matcher, before, is_write
from ..stage import Stage, scenario
from .locks import TTL_MS
from .recoveries import is_write_of

BURST = 200
SECONDS_PER_WRITE = 0.03
CONTENDERS = 40
MAX_WRITES_PER_CONTENDER = 3


def is_row(request: Request) -> bool:
    return is_write(request) and ("row-" in request.path or b"row-" in request.body)


def limit_rate(s: Stage, matches: Matcher) -> None:
    mutex, due = threading.Lock(), time.monotonic()

    def wait_for_turn() -> None:
        nonlocal due
        with mutex:
            time.sleep(max(0, due - time.monotonic()))
            due = time.monotonic() + SECONDS_PER_WRITE

    s.a.on(matches, before(wait_for_turn), ALWAYS)


def expect_turns(s: Stage, append: Callable[[Client, str, str], Call]) -> None:
    s.store.put("k", "")
    client = s.connected_client()
    writes = s.a.on(is_write, before(lambda: time.sleep(SECONDS_PER_WRITE)), ALWAYS)
    for call in [append(client, "k", "x") for _ in range(CONTENDERS)]:
        call.succeeds()
    expect_equal(s.store.get("k"), "x" * CONTENDERS)
    count = len(writes.requests)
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
    limit_rate(s, is_row)
    for call in [election.put("row-0", "v") for _ in range(BURST)]:
        call.succeeds()
    election.reports(True)
    expect(lease.is_held() and registration.is_held(), "the lease and the registration are held")
    watch.delivers(*[("row-0", "v")] * BURST)
    cache.becomes({"row-0": "v"})


@scenario
def fenced_writes_fail_in_a_burst(s: Stage) -> None:
    """A renewal does not wait behind writes whose own conditions fail."""
    s.store.put("row-0", "taken")
    lock = s.client().lock("lock", TTL_MS).opened()
    earlier = len(s.a.requests())
    limit_rate(s, is_row)
    for call in [lock.put("row-0", "v", if_absent=True) for _ in range(BURST)]:
        call.fails_with("condition_failed", "unknown_outcome")  # the latter after a slow attempt was repeated
    requests = s.a.requests()[earlier:]
    last_row = max(index for index, request in enumerate(requests) if is_row(request))
    expect(any(map(is_write_of("lock"), requests[:last_row])), "the lock is renewed during the burst")
    expect(lock.is_held(), "the lock is held")


@scenario
def updates_come_in_a_burst(s: Stage) -> None:
    """A client's updates of one key take turns, and all succeed."""
    expect_turns(s, Client.update)


@scenario
def transactions_come_in_a_burst(s: Stage) -> None:
    """A client's transactions take turns once they have had a conflict, and all succeed."""
    expect_turns(s, Client.append)
