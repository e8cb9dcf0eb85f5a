"""Nothing in the background fails in silence, or gives up on a failure that can pass."""

from __future__ import annotations

from .. import responses
from ..checks import expect, expect_equal
from ..handles import Client
from ..messages import Request, Response
from ..rules import ALWAYS, Action, Exchange, Matcher, is_watch, is_write, lose_request
from ..stage import SHORT_TIMEOUT_MS, Stage, scenario
from .leases import prevent_expiry
from .locks import LONG_TTL_MS, SHORT_TTL_MS, TTL_MS

PASSING_FAILURES: tuple[Action, ...] = (
    lose_request,
    responses.STORE_FULL,
    responses.not_applied(responses.NO_LEADER),
    responses.UNSUPPORTED,
    responses.proxy_page(502),
)


def is_write_of(key: str) -> Matcher:
    """Matches the creation and the renewals of a lock or a lease."""

    def matches(request: Request) -> bool:
        return request.method in ("PUT", "PATCH") and request.path.endswith(key)

    return matches


def fail_in_each_way(s: Stage, matches: Matcher) -> None:
    for failure in PASSING_FAILURES:
        s.a.on(matches, failure)


def record_statuses(s: Stage, matches: Matcher) -> list[int]:
    """The list grows with each matching request that no earlier rule takes."""
    statuses: list[int] = []

    def record(exchange: Exchange) -> Response:
        response = exchange.apply()
        statuses.append(response.status)
        return response

    s.a.on(matches, record, ALWAYS)
    return statuses


@scenario
def renewals_fail_in_each_way(s: Stage) -> None:
    """Locks and leases are renewed after each kind of failure that can pass."""
    client, claims = s.client(), {}
    for number, failure in enumerate(PASSING_FAILURES):
        for key, create in ((f"lock-{number}", client.lock), (f"lease-{number}", client.lease)):
            claims[key] = create(key, TTL_MS).opened()
            s.a.on(is_write_of(key), failure)
    renewals = [record_statuses(s, is_write_of(key)) for key in claims]
    s.wait_for(lambda: all(200 in statuses for statuses in renewals), "all are renewed")
    expect(all(claim.is_held() for claim in claims.values()), "all are held")


@scenario
def lease_with_grace_waits_for_a_new_token(s: Stage) -> None:
    """The client warns, and the lease is held again once the token file is replaced."""
    prevent_expiry(s)
    s.cluster.token = "old"
    file = s.file("old")
    lease = s.client(token_file=str(file)).lease("lease", SHORT_TTL_MS, grace_ms=LONG_TTL_MS).opened()
    s.cluster.token = "new"
    s.wait_for(lambda: not lease.is_held(), "the lease is in doubt")
    s.expect_warning("lease")
    refused = len(s.a.requests())
    s.wait_for(lambda: len(s.a.requests()) > refused + 10, "the client keeps trying")
    file.write_text("new", encoding="utf-8")
    s.wait_for(lease.is_held, "the lease is held again")


@scenario
def registration_loses_its_lease(s: Stage) -> None:
    """The client warns, and registers again, also if that is refused at first."""
    registration = s.client().register("instance", TTL_MS, "service", "address").opened()
    refusal = s.a.on(lambda request: is_write(request) and request.path == "/v1/batch", responses.STORE_FULL)
    s.store.write({"instance": None})
    s.wait_for(lambda: refusal.requests, "the client registers again")
    s.wait_for(registration.is_held, "the registration is held again")
    expect_equal(s.store.get("service"), "address")
    s.expect_warning("instance")


@scenario
def streams_fail_in_each_way(s: Stage) -> None:
    """A watch and a cache resume once the failures have passed."""
    watch = s.client().watch("watched").opened()
    cache = s.client().cache("cached").opened()
    fail_in_each_way(s, lambda request: is_watch(request) and request.query.get("prefix", "").endswith("watched"))
    fail_in_each_way(s, lambda request: is_watch(request) and request.query.get("prefix", "").endswith("cached"))
    s.a.drop_connections()
    s.store.write({"watched": "1", "cached": "2"})
    watch.delivers(("watched", "1"))
    cache.becomes({"cached": "2"})


@scenario
def streams_wait_for_a_new_token(s: Stage) -> None:
    """A watch and a cache warn, and resume once the token file is replaced."""
    s.cluster.token = "old"
    file = s.file("old")
    watch = s.connected_client(token_file=str(file), timeout_ms=SHORT_TIMEOUT_MS).watch("watched").opened()
    cache = s.connected_client(token_file=str(file), timeout_ms=SHORT_TIMEOUT_MS).cache("cached").opened()
    s.cluster.token = "new"
    for node in s.cluster.nodes:  # a follower has the stream if the leader has responded late
        node.drop_connections()
    s.store.write({"watched": "1", "cached": "2"})
    s.expect_warning("watched")
    s.expect_warning("cached")
    file.write_text("new", encoding="utf-8")
    watch.delivers(("watched", "1"))
    cache.becomes({"cached": "2"})


@scenario
def streams_lose_their_cluster(s: Stage) -> None:
    """A watch and a cache warn while they wait."""
    for key, open_stream in (("watched", Client.watch), ("cached", Client.cache)):
        node = s.new_cluster(1).nodes[0]
        with s.expecting_warning(key, node):
            open_stream(s.connected_client(node, timeout_ms=SHORT_TIMEOUT_MS), key).opened()
            node.stop()
