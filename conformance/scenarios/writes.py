"""A write is applied at most once, and its caller learns what is known about it."""

from __future__ import annotations

import time

from .. import responses
from ..calls import Call
from ..checks import expect, expect_equal
from ..handles import Client
from ..messages import Request, Response
from ..rules import ALWAYS, Exchange, Rule, before, is_read, is_write, lose_request, lose_response, replace_response
from ..stage import SHORT_TIMEOUT_MS, Stage, scenario

CLUSTER_CLOCK_LAG_MS = 30_000


def expect_one_increment(s: Stage, client: Client) -> None:
    expect_equal(client.increment("n").succeeds()["sum"], "1")
    expect_equal(s.store.get("n"), "1")


def put_until_sent(s: Stage, client: Client, rule: Rule) -> Call:
    """On a busy machine, a short timeout can end before the first attempt."""

    def put() -> Call | None:
        call = client.put("k", "v")
        call.reply()
        return call if rule.requests else None

    return s.wait_for(put, "the client sends the write")


def turn_sequences_off(s: Stage) -> None:
    for node in s.cluster.nodes:
        node.status = {"sequenced_writes": False}


def has_key(request: Request) -> bool:
    return "idempotency-key" in request.headers


def has_sequence(request: Request) -> bool:
    return request.headers.get("idempotency-key", "").startswith("client=")


def with_slow_clock(exchange: Exchange) -> Response:
    now_ms = time.time_ns() // 10**6 - CLUSTER_CLOCK_LAG_MS
    sent_ms = int(exchange.request.headers["idempotency-key"].rpartition("time=")[2])
    return responses.clock_ahead(now_ms) if sent_ms > now_ms + 10_000 else exchange.apply()


@scenario
def write_loses_its_response(s: Stage) -> None:
    """The retry gets the first result, and the next write is applied as a new one."""
    client = s.client()
    s.a.on(is_write, lose_response)
    expect_one_increment(s, client)
    expect_equal(client.increment("n").succeeds()["sum"], "2")


@scenario
def write_loses_its_leader(s: Stage) -> None:
    """A write that the old leader has applied is not applied again by the new one."""

    def apply_and_fail_over(exchange: Exchange) -> Response:
        exchange.apply()
        s.cluster.elect(s.b)
        return lose_request(exchange)

    s.a.on(is_write, apply_and_fail_over)
    expect_one_increment(s, s.client())


@scenario
def write_arrives_after_its_retry(s: Stage) -> None:
    """A first attempt that a proxy delivers late has no effect."""
    delayed: list[Exchange] = []

    def delay(exchange: Exchange) -> Response:
        delayed.append(exchange)
        return responses.proxy_page(504)

    s.a.on(is_write, delay)
    expect_one_increment(s, s.client())
    delayed[0].apply()
    expect_equal(s.store.get("n"), "1")


@scenario
def write_is_unconfirmed_at_first(s: Stage) -> None:
    """After a 504, the retry waits for the same write."""
    s.a.on(is_write, lambda exchange: responses.unconfirmed(exchange.apply()))
    expect_one_increment(s, s.client())


@scenario
def writes_lose_their_responses_together(s: Stage) -> None:
    """Each of many concurrent writes is applied once."""
    client = s.connected_client()
    s.a.on(is_write, lose_response, times=5)
    calls = [client.increment("n") for _ in range(20)]
    expect_equal(sorted(int(call.succeeds()["sum"]) for call in calls), list(range(1, 21)))
    expect_equal(s.store.get("n"), "20")


@scenario
def write_never_gets_a_response(s: Stage) -> None:
    """At the timeout, the outcome is unknown."""
    client = s.connected_client(timeout_ms=SHORT_TIMEOUT_MS)
    put_until_sent(s, client, s.a.on(is_write, lose_request, ALWAYS)).fails_with("unknown_outcome")


@scenario
def write_is_never_sent(s: Stage) -> None:
    """If every connection is refused, the write is reported as not applied."""
    client = s.connected_client(timeout_ms=SHORT_TIMEOUT_MS)
    for node in s.cluster.nodes:
        node.stop()
    time.sleep(1)  # for the client to see that its connections are closed
    client.put("k", "v").fails_with("unavailable")


@scenario
def write_is_refused_twice(s: Stage) -> None:
    """Refusals with `not_applied` put no write in doubt."""
    s.a.on(is_write, responses.not_applied(responses.NO_LEADER))
    s.a.on(is_write, responses.STORE_FULL)
    s.client().put("k", "v").fails_with("rejected")


@scenario
def write_in_doubt_is_refused(s: Stage) -> None:
    """A refusal of the retry says nothing about the first attempt, so the outcome is unknown."""
    s.a.on(is_write, lose_response)
    s.a.on(is_write, responses.STORE_FULL, ALWAYS)
    s.client().put("k", "v").fails_with("unknown_outcome")


@scenario
def write_gets_a_gateways_error(s: Stage) -> None:
    """An error without `outcome` puts a write in doubt, even if it is a problem document."""
    s.a.on(is_write, replace_response(responses.GATEWAY_UNAVAILABLE))
    s.a.on(is_write, responses.STORE_FULL, ALWAYS)
    s.client().put("k", "v").fails_with("unknown_outcome")


@scenario
def write_in_doubt_finds_its_key_taken(s: Stage) -> None:
    """The key may be absent again when the first attempt arrives, so the outcome is unknown."""
    s.store.put("k", "taken")
    s.a.on(is_write, lose_request)
    s.client().put("k", "v", if_absent=True).fails_with("unknown_outcome")


@scenario
def write_in_doubt_finds_a_newer_revision(s: Stage) -> None:
    """A revision never returns, so the condition has failed for good."""
    revision = s.store.put("k", "old")
    s.store.put("k", "newer")
    s.a.on(is_write, lose_request)
    s.client().put("k", "v", if_match=revision).fails_with("condition_failed")


@scenario
def clock_is_ahead(s: Stage) -> None:
    """The client takes the time of its sequences from the refusal."""
    s.a.on(has_sequence, with_slow_clock, ALWAYS)
    expect_one_increment(s, s.client())


@scenario
def clock_is_ahead_for_a_write_in_doubt(s: Stage) -> None:
    """The client does not correct the header, because the write would be applied twice."""
    client = s.client()
    s.a.on(is_write, lose_response)
    s.a.on(has_sequence, with_slow_clock)
    expect(client.increment("n").reply().get("error") in (None, "unknown_outcome"), "it succeeds, or is unknown")
    expect_equal(s.store.get("n"), "1")


@scenario
def sequences_are_not_offered(s: Stage) -> None:
    """If the status lacks `sequenced_writes`, a write has a random key."""
    turn_sequences_off(s)
    s.client().put("k", "v").succeeds()
    expect_equal({(has_key(write), has_sequence(write)) for write in s.cluster.requests(is_write)}, {(True, False)})


@scenario
def sequences_are_refused(s: Stage) -> None:
    """The write is sent again with a random key."""
    s.a.on(has_sequence, responses.NO_SEQUENCES, ALWAYS)
    s.client().put("k", "v").succeeds()
    expect(all(map(has_key, s.cluster.requests(is_write))), "each attempt has an Idempotency-Key")


@scenario
def random_keys_are_exhausted(s: Stage) -> None:
    """The write is sent again without a key."""
    turn_sequences_off(s)
    s.a.on(has_key, responses.KEYS_EXHAUSTED, ALWAYS)
    s.client().put("k", "v").succeeds()


@scenario
def write_without_a_key_loses_its_response(s: Stage) -> None:
    """The write is not repeated, and its outcome is unknown."""
    turn_sequences_off(s)
    s.a.on(has_key, responses.KEYS_EXHAUSTED, ALWAYS)
    s.a.on(is_write, lose_response)
    s.client().put("k", "v").fails_with("unknown_outcome")


@scenario
def batch_loses_what_it_has_read(s: Stage) -> None:
    """The client reports that the read is lost, not that the key was absent."""
    s.store.put("k", "v")
    s.a.on(is_write, lose_response)
    expect_equal(s.client().take("k").succeeds().get("lost"), True)


@scenario
def transaction_has_a_conflict(s: Stage) -> None:
    """The transaction runs again, and keeps the concurrent write."""
    s.store.put("k", "a")
    s.a.on(is_write, before(lambda: s.store.put("k", "b")))
    s.client().append("k", "c").succeeds()
    expect_equal(s.store.get("k"), "bc")


@scenario
def counter_exceeds_a_double(s: Stage) -> None:
    """A sum above 2^53 is exact."""
    s.store.put("n", str(2**53))
    expect_equal(s.client().increment("n").succeeds()["sum"], str(2**53 + 1))


@scenario
def transaction_reads_many_keys(s: Stage) -> None:
    """Each attempt reads them in one request, and a key that was absent must stay absent."""
    s.store.write({"a": "1", "c": "3"})
    s.a.on(is_write, before(lambda: s.store.put("b", "2")))
    s.client().join(["c", "b", "a"], "joined").succeeds()
    expect_equal(s.store.get("joined"), "321")
    expect_equal(len(s.a.requests(is_read)), 2)
