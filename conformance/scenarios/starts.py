"""Long-lived objects start with wrong settings, during an outage, or after a crash of their process."""

from __future__ import annotations

from .. import responses
from ..checks import expect, expect_equal
from ..handles import Client, Handle
from ..messages import Response
from ..rules import ALWAYS, Exchange, is_call, is_write
from ..stage import SHORT_TIMEOUT_MS, Stage, scenario
from .locks import LONG_TTL_MS, SHORT_TTL_MS


def start_claims(client: Client) -> list[Handle]:
    return [
        client.lock("lock", LONG_TTL_MS),
        client.lease("lease", LONG_TTL_MS),
        client.register("instance", LONG_TTL_MS, "service", "address"),
    ]


def start_objects(client: Client) -> list[Handle]:
    """Starts one object of each kind whose caller waits for the start."""
    return [*start_claims(client), client.cache("data/"), client.watch("data/")]


@scenario
def objects_start_with_a_wrong_token(s: Stage) -> None:
    """Each start is rejected without waiting for the timeout."""
    s.cluster.token = "secret"
    for each in start_objects(s.client(token="wrong")):
        each.opening.fails_with("rejected")


@scenario
def candidate_starts_with_a_wrong_token(s: Stage) -> None:
    """A candidate whose token cannot change warns, and ends."""
    s.cluster.token = "secret"
    s.client(token="wrong").campaign("leader", LONG_TTL_MS).opened().ends()
    s.expect_warning("leader")


@scenario
def candidate_starts_at_another_server(s: Stage) -> None:
    """The candidate warns, and leads once a node responds at that URL."""
    pages = s.a.on(lambda _: True, responses.proxy_page(404), ALWAYS)
    election = s.client(timeout_ms=SHORT_TIMEOUT_MS).campaign("leader", LONG_TTL_MS).opened()
    s.expect_warning("leader")
    pages.end()
    election.reports(True)


@scenario
def objects_start_during_a_short_outage(s: Stage) -> None:
    """Each start succeeds once the cluster is back."""
    refusals = s.a.on(is_call, responses.not_applied(responses.NO_LEADER), ALWAYS)
    objects = start_objects(s.client())
    s.wait_for(lambda: len(refusals.requests) > 2 * len(objects), "the client tries again")
    refusals.end()
    for each in objects:
        each.opened()


@scenario
def objects_start_during_a_long_outage(s: Stage) -> None:
    """Each start fails after the timeout. A start that writes also fails if the cluster still serves reads."""
    read_only = s.new_cluster(1).nodes[0]
    read_only.on(is_write, responses.QUEUE_TIMEOUT, ALWAYS)
    claims = start_claims(s.connected_client(read_only, timeout_ms=SHORT_TIMEOUT_MS))
    s.a.stop()
    for each in claims + start_objects(s.client(timeout_ms=SHORT_TIMEOUT_MS)):
        each.opening.fails_with("unavailable")


@scenario
def lease_expires_during_its_creation(s: Stage) -> None:
    """The client creates the lease again, and does not report its name as taken."""

    def respond_after_expiry(exchange: Exchange) -> Response:
        created = exchange.apply()
        s.wait_for(lambda: s.store.get("lease") is None, "the lease expires")
        return created

    s.a.on(is_write, respond_after_expiry)
    s.client().lease("lease", SHORT_TTL_MS).opened().put("k", "v").succeeds()


@scenario
def holders_restart_after_a_crash(s: Stage) -> None:
    """A lock, a candidate and a registration wait for the keys of the dead process. A lease is refused."""
    keys = ("lock", "leader", "instance", "lease")
    for key in keys:
        s.store.put_expiring(key, "dead", LONG_TTL_MS)
    client = s.client()
    lock = client.lock("lock", LONG_TTL_MS)
    election = client.campaign("leader", LONG_TTL_MS).opened()
    registration = client.register("instance", LONG_TTL_MS, "service", "address")
    client.lease("lease", LONG_TTL_MS).opening.fails_with("condition_failed")
    s.expect_warning("instance")
    for key in keys:
        expect_equal(s.store.get(key), "dead")
    s.store.write(dict.fromkeys(keys))
    lock.opened()
    election.reports(True)
    expect(registration.opened().is_held(), "the registration is held")
    expect_equal(s.store.get("service"), "address")


@scenario
def registration_finds_its_name_in_use(s: Stage) -> None:
    """The start fails once the key has outlasted a time to live and a timeout."""
    s.store.put_expiring("instance", "rival", LONG_TTL_MS)
    client = s.connected_client(timeout_ms=SHORT_TIMEOUT_MS)
    client.register("instance", 1_000, "service", "address").opening.fails_with("condition_failed")
    expect_equal([s.store.get("instance"), s.store.get("service")], ["rival", None])


@scenario
def registration_finds_its_name_renewed(s: Stage) -> None:
    """The start fails once the key has been renewed, and does not wait for its time to live."""
    s.store.put_expiring("instance", "rival", LONG_TTL_MS)
    registration = s.client().register("instance", LONG_TTL_MS, "service", "address")
    s.expect_warning("instance")

    def ends_after_a_renewal() -> bool:
        s.store.put_expiring("instance", "rival", LONG_TTL_MS)
        return registration.opening.ends_within(1)

    s.wait_for(ends_after_a_renewal, "the start ends")
    registration.opening.fails_with("condition_failed")
    expect_equal([s.store.get("instance"), s.store.get("service")], ["rival", None])


@scenario
def registration_finds_a_key_that_never_expires(s: Stage) -> None:
    """The start fails without waiting for a time to live."""
    s.store.put("instance", "data")
    s.client().register("instance", LONG_TTL_MS, "service", "address").opening.fails_with("condition_failed")
    expect_equal(s.store.get("instance"), "data")


@scenario
def readers_restart_after_a_crash(s: Stage) -> None:
    """A new cache has all keys, and a new watch continues after the revision that the dead process has saved."""
    saved = s.store.put("seen", "1")
    s.store.put("missed", "2")
    client = s.client()
    client.watch("", after=saved).opened().delivers(("missed", "2"))
    client.cache("").opened().becomes({"seen": "1", "missed": "2"})
