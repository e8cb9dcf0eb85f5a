"""A lock has one holder, who learns of its loss before anyone else can take it."""

from __future__ import annotations

from .. import responses
from ..checks import expect, expect_equal
from ..messages import Request, Response
from ..rules import ALWAYS, Exchange, before, is_call, is_status, is_write, lose_request, lose_response
from ..stage import Stage, scenario

SHORT_TTL_MS = 3_000  # for a lock that is meant to expire
TTL_MS = 10_000  # for one that must be renewed during the scenario, even on a busy machine
LONG_TTL_MS = 600_000  # for one that is neither renewed nor expires


def is_waiting(request: Request) -> bool:
    return "wait" in request.query


def is_creation(request: Request) -> bool:
    return "if-none-match" in request.headers


def is_fenced_write(request: Request) -> bool:
    return request.path == "/v1/batch" and b'"check"' in request.body


@scenario
def lock_is_granted_but_the_response_is_lost(s: Stage) -> None:
    """After an unknown outcome, the client finds that the key is its own, and does not wait for itself."""
    s.a.on(is_write, lose_response)
    s.a.on(is_creation, responses.STORE_FULL)  # a retry, if the client makes one
    lock = s.client().lock("lock", LONG_TTL_MS).opened()
    lock.put("k", "v").succeeds()


@scenario
def lock_is_granted_but_the_response_is_late(s: Stage) -> None:
    """The time to live counts from the request, so a lock that has expired meanwhile is not reported as held."""

    def expire_and_lose_to_a_rival(exchange: Exchange) -> Response:
        granted = exchange.apply()
        s.wait_for(lambda: s.store.get("lock") is None, "the lock expires")
        s.store.put("lock", "rival")
        return granted

    s.a.on(is_write, expire_and_lose_to_a_rival)
    lock = s.client().lock("lock", 2_000)
    s.wait_for(lambda: s.store.get("lock") == "rival", "the rival takes the lock")
    if lock.opening.ends_within(1):
        expect(not lock.opened().is_held(), "the lock is not held while the rival has it")


@scenario
def lock_is_granted_as_its_waiter_is_cancelled(s: Stage) -> None:
    """The client deletes the key, which would otherwise block others for its time to live."""

    def respond_too_late(exchange: Exchange) -> Response:
        granted = exchange.apply()
        exchange.wait_for_hang_up()
        return granted

    client = s.connected_client()
    s.a.on(lambda request: request.method == "PUT", respond_too_late, ALWAYS)
    with s.one_cancellable_call:
        lock = client.lock("lock", LONG_TTL_MS, cancellable=True)
        s.wait_for(lambda: s.store.get("lock"), "the lock is granted")
        lock.opening.cancel()
        lock.opening.fails_with("cancelled")
    s.wait_for(lambda: s.store.get("lock") is None, "the key is deleted")


@scenario
def lock_is_granted_without_a_quorum(s: Stage) -> None:
    """A lock that no follower had to acknowledge is refused, and its key is deleted."""
    s.cluster.acks = 0
    s.client().lock("lock", LONG_TTL_MS).opening.fails_with("other", "rejected")
    s.wait_for(lambda: s.store.get("lock") is None, "the key is deleted")


@scenario
def lock_is_granted_by_a_single_node_that_was_starting(s: Stage) -> None:
    """A node without followers needs no quorum, even if it did not serve yet when the client found it."""
    cluster = s.new_cluster(1)
    cluster.acks = 0
    node = cluster.nodes[0]
    node.on(is_status, lambda exchange: exchange.apply().with_fields(serving=False))
    expect(s.client(node).lock("lock", LONG_TTL_MS).opened().is_held(), "the lock is held")


@scenario
def lock_waiter_outlasts_a_failover(s: Stage) -> None:
    """The waiter brings its ticket to the new leader, and gets the lock."""
    s.store.put("lock", "rival")
    lock = s.client().lock("lock", LONG_TTL_MS)
    s.wait_for(lambda: len(s.a.requests(is_waiting)) > 1, "the waiter polls again")
    s.cluster.elect(s.b)
    s.a.stop()
    s.wait_for(lambda: s.b.requests(lambda request: "ticket" in request.query), "the new leader gets the ticket")
    s.store.write({"lock": None})
    expect(lock.opened().is_held(), "the lock is held")


@scenario
def lock_queue_is_full(s: Stage) -> None:
    """The waiter tries outside the queue until the lock is free."""
    s.store.put("lock", "rival")
    refusals = s.a.on(is_waiting, responses.QUEUE_FULL, ALWAYS)
    lock = s.client().lock("lock", LONG_TTL_MS)
    s.wait_for(lambda: refusals.requests, "the client waits")
    s.store.write({"lock": None})
    expect(lock.opened().is_held(), "the lock is held")


@scenario
def lock_holder_outlasts_a_failover(s: Stage) -> None:
    """The renewals go to the new leader."""
    lock = s.client().lock("lock", TTL_MS).opened()
    s.a.stop()
    s.cluster.elect(s.b)
    s.wait_for(lambda: s.b.requests(is_write), "the lock is renewed")
    lock.put("k", "v").succeeds()


@scenario
def lock_renewal_has_an_unknown_outcome(s: Stage) -> None:
    """The holder catches up with the key's revision, and keeps the lock."""
    lock = s.client().lock("lock", TTL_MS).opened()
    s.a.on(is_write, lose_response)
    s.a.on(is_write, responses.STORE_FULL)
    statuses: list[int] = []

    def note_status(exchange: Exchange) -> Response:
        response = exchange.apply()
        statuses.append(response.status)
        return response

    s.a.on(is_write, note_status, ALWAYS)
    s.wait_for(lambda: 200 in statuses, "a later renewal succeeds")
    expect(lock.is_held(), "the lock is held")


@scenario
def lock_holder_is_cut_off(s: Stage) -> None:
    """By the time the key expires, the lock is no longer reported as held."""
    lock = s.client().lock("lock", SHORT_TTL_MS).opened()
    for node in s.cluster.nodes:
        node.on(is_call, lose_request, ALWAYS)
    s.wait_for(lambda: s.store.get("lock") is None, "the lock expires")
    expect(not lock.is_held(), "the lock is not held")
    lock.ends()
    s.expect_warning("lock")


@scenario
def lock_is_taken_over(s: Stage) -> None:
    """The next renewal reports the loss, and leaves the new holder's key alone."""
    lock = s.client().lock("lock", TTL_MS).opened()
    s.store.put("lock", "rival")
    lock.ends()
    expect_equal(s.store.get("lock"), "rival")


@scenario
def lock_is_taken_over_before_a_fenced_write(s: Stage) -> None:
    """The write is not applied, although the holder has not noticed the loss."""
    lock = s.client().lock("lock", LONG_TTL_MS).opened()
    s.store.put("lock", "rival")
    lock.put("k", "v").fails_with("lock_lost")
    expect_equal(s.store.get("k"), None)


@scenario
def lock_is_taken_over_before_its_release(s: Stage) -> None:
    """The release leaves the new holder's key alone."""
    lock = s.client().lock("lock", LONG_TTL_MS).opened()
    s.store.put("lock", "rival")
    lock.close().succeeds()
    expect_equal(s.store.get("lock"), "rival")


@scenario
def task_loses_its_lock(s: Stage) -> None:
    """A task ends normally after its lock has expired, and its call fails."""
    task = s.client().with_lock("lock", TTL_MS, unaware=True).opened()
    task.reports(True)
    outage = s.a.on(is_write, lose_request, ALWAYS)
    s.wait_for(lambda: not s.store.get("lock"), "the lock expires")
    outage.end()
    task.finish()
    expect_equal(task.outcome().get("error"), "lock_lost")


@scenario
def task_loses_its_lock_after_the_last_renewal(s: Stage) -> None:
    """Only the release finds that the lock was taken over, and the call still fails."""
    task = s.client().with_lock("lock", LONG_TTL_MS, unaware=True).opened()
    task.reports(True)
    s.store.put("lock", "rival")
    task.finish()
    expect_equal(task.outcome().get("error"), "lock_lost")
    expect_equal(s.store.get("lock"), "rival")


@scenario
def block_loses_its_lock(s: Stage) -> None:
    """The end of the block fails, once. The end of a lease's block does not."""
    client = s.client()
    lock, lease = client.lock("lock", TTL_MS).opened(), client.lease("lease", TTL_MS).opened()
    s.store.write({"lock": "rival", "lease": None})
    lock.ends()
    lease.ends()
    lock.end_block().fails_with("lock_lost")
    lock.end_block().succeeds()
    lease.end_block().succeeds()


@scenario
def block_loses_its_lock_after_the_last_renewal(s: Stage) -> None:
    """Only a release finds the loss. The end of the block fails, also after a release or a close within it."""
    client = s.client()
    locks = {key: client.lock(key, LONG_TTL_MS).opened() for key in ("ended", "released", "closed")}
    s.store.write(dict.fromkeys(locks, "rival"))
    locks["ended"].end_block().fails_with("lock_lost")
    locks["released"].close().succeeds()
    locks["released"].end_block().fails_with("lock_lost")
    client.close().succeeds()
    locks["closed"].end_block().fails_with("lock_lost")
    expect_equal([s.store.get(key) for key in locks], ["rival"] * 3)


@scenario
def block_keeps_its_lock(s: Stage) -> None:
    """The block ends normally, also after the holder or the closing client has released the lock."""
    client = s.client()
    locks = {key: client.lock(key, LONG_TTL_MS).opened() for key in ("ended", "released", "closed")}
    locks["ended"].end_block().succeeds()
    expect_equal(s.store.get("ended"), None)
    locks["released"].close().succeeds()
    locks["released"].end_block().succeeds()
    client.close().succeeds()
    locks["closed"].end_block().succeeds()


@scenario
def lock_is_renewed_during_a_fenced_write(s: Stage) -> None:
    """A new revision of the holder's own key does not fail the write."""
    lock = s.client().lock("lock", LONG_TTL_MS).opened()
    s.a.on(is_fenced_write, before(lambda: s.store.put("lock", s.store.get("lock") or "")))
    lock.put("k", "v").succeeds()


@scenario
def lock_is_held_when_the_client_closes(s: Stage) -> None:
    """Closing the client releases the lock."""
    client = s.client()
    client.lock("lock", LONG_TTL_MS).opened()
    client.close().succeeds()
    expect_equal(s.store.get("lock"), None)
