"""Reads and listings."""

from __future__ import annotations

from dataclasses import replace

from .. import responses
from ..checks import expect_equal
from ..handles import Client
from ..messages import Request, Response
from ..rules import ALWAYS, Exchange, is_listing, is_read, lose_request
from ..stage import Stage, scenario


def stale_read(exchange: Exchange) -> Response:
    """Responds to a read of the key `k` with the value of the key `k-before`."""
    local = exchange.request.with_query(consistency="local")
    return exchange.serve(replace(local, path=local.path + "-before"))


def parse_revision(revision: str) -> tuple[int, ...]:
    return tuple(map(int, revision.split(".")))


def let_followers_lag(s: Stage) -> None:
    """The followers keep the value "old" of the key `k`, and get no later write."""
    known = parse_revision(s.store.write({"k-before": "old", "k": "old"}))

    def lag(exchange: Exchange) -> Response:
        needed = parse_revision(exchange.request.query.get("min_version", "0.0"))
        return responses.BEHIND if needed > known else stale_read(exchange)

    for follower in (s.b, s.c):
        follower.on(is_read, lag, ALWAYS)


def expect_deleted_key_to_stay_absent(s: Stage) -> None:
    let_followers_lag(s)
    s.store.write({"k": None})
    for read in (Client.get, Client.get_all):
        client = s.client()
        expect_equal(read(client, "k").succeeds()["value"], None)
        expect_equal(client.value_of("k", from_follower=True), None)


def one_key_per_page(exchange: Exchange) -> Response:
    return exchange.serve(exchange.request.with_query(limit="1"))


def is_later_page(request: Request) -> bool:
    return is_listing(request) and bool(request.query.get("after"))


@scenario
def read_reaches_a_former_leader(s: Stage) -> None:
    """A read never gets the local value of a node that has become a follower."""
    s.store.write({"k-before": "old", "k": "new"})
    client = s.connected_client()
    s.cluster.elect(s.b)
    s.a.on(lambda request: is_read(request) and request.query.get("consistency") != "confirmed", stale_read, ALWAYS)
    expect_equal(client.value_of("k"), "new")


@scenario
def read_is_served_by_a_follower(s: Stage) -> None:
    """A read from a follower names `consistency=local`, and so gets that follower's value, not the leader's."""
    s.cluster.forwards = True
    s.store.write({"k-before": "old", "k": "new"})
    for follower in (s.b, s.c):
        follower.on(
            lambda request: is_read(request) and request.query.get("consistency") == "local", stale_read, ALWAYS
        )
    client = s.client()
    s.wait_for(lambda: client.value_of("k", from_follower=True) == "old", "a follower serves its own value")


@scenario
def read_reaches_a_lagging_follower(s: Stage) -> None:
    """A read from a follower is never older than the client's own write."""
    let_followers_lag(s)
    client = s.client()
    client.put("k", "new").succeeds()
    expect_equal(client.value_of("k", from_follower=True), "new")


@scenario
def absent_key_is_on_a_lagging_follower(s: Stage) -> None:
    """A key that a get or a batch has found absent does not come back from a follower."""
    expect_deleted_key_to_stay_absent(s)


@scenario
def absent_key_is_of_a_new_epoch(s: Stage) -> None:
    """A revision with the version 0 still keeps a follower of an earlier epoch from serving a read."""
    let_followers_lag(s)
    client = s.client()
    client.put("k", "new").succeeds()
    s.a.on(is_read, lambda exchange: exchange.apply().with_fields(revision=f"{s.cluster.epoch + 1}.0"))
    expect_equal(client.value_of("absent"), None)
    expect_equal(client.value_of("k", from_follower=True), "new")


@scenario
def read_reaches_a_failing_follower(s: Stage) -> None:
    """A read from a follower turns to the leader."""
    s.store.put("k", "v")
    for follower in (s.b, s.c):
        follower.on(is_read, lose_request, ALWAYS)
    expect_equal(s.connected_client().value_of("k", from_follower=True), "v")


@scenario
def listing_has_an_empty_page(s: Stage) -> None:
    """A listing goes on until `next` is null, also past a page without keys."""

    def only_deleted_keys(exchange: Exchange) -> Response:
        return exchange.apply().with_fields(keys=[], next=exchange.request.query["after"] + "-deleted")

    s.store.write({"a": "1", "b": "2", "c": "3"})
    s.a.on(is_later_page, only_deleted_keys)
    s.a.on(is_listing, one_key_per_page, ALWAYS)
    expect_equal(s.client().list("").succeeds()["keys"], ["a", "b", "c"])


@scenario
def listing_spans_a_failover(s: Stage) -> None:
    """A listing continues at the new leader, and has each key once."""

    def fail_over(exchange: Exchange) -> Response:
        s.cluster.elect(s.b)
        return lose_request(exchange)

    s.store.write({"a": "1", "b": "2", "c": "3"})
    s.a.on(is_later_page, fail_over)
    s.a.on(is_listing, one_key_per_page, ALWAYS)
    expect_equal(s.client().list("").succeeds()["keys"], ["a", "b", "c"])
