"""Leases, and the election of a leader among applications."""

from __future__ import annotations

from .. import responses
from ..checks import expect_equal
from ..rules import ALWAYS, is_write, lose_response
from ..stage import SHORT_TIMEOUT_MS, Stage, scenario
from .locks import LONG_TTL_MS, SHORT_TTL_MS, TTL_MS


def prevent_expiry(s: Stage) -> None:
    """The real node has no outage that would start a grace period, so it gets a long time to live instead."""
    ttl = f"{LONG_TTL_MS}ms"
    s.a.on(is_write, lambda exchange: exchange.serve(exchange.request.with_query(ttl=ttl, grace=None)), ALWAYS)


@scenario
def lease_loses_the_response_to_its_creation(s: Stage) -> None:
    """The lease is created, and takes its keys with it when it is released."""
    s.a.on(is_write, lose_response)
    lease = s.client().lease("lease", LONG_TTL_MS).opened()
    lease.put("k", "v").succeeds()
    lease.close().succeeds()
    expect_equal(s.store.get("k"), None)


@scenario
def lease_name_is_reused(s: Stage) -> None:
    """A lease that has ended attaches nothing to a new lease of the same name."""
    client = s.client()
    lease = client.lease("lease", LONG_TTL_MS).opened()
    lease.close().succeeds()
    client.lease("lease", LONG_TTL_MS).opened()
    lease.put("k", "v").fails_with("condition_failed")


@scenario
def lease_with_grace_outlasts_an_outage(s: Stage) -> None:
    """The lease is not held while renewals fail, and is held again once one succeeds."""
    prevent_expiry(s)
    lease = s.client().lease("lease", SHORT_TTL_MS, grace_ms=LONG_TTL_MS).opened()
    for node in s.cluster.nodes:
        node.stop()
    s.wait_for(lambda: not lease.is_held(), "the lease is in doubt")
    s.a.start()
    s.wait_for(lease.is_held, "the lease is held again")


@scenario
def lease_with_grace_loses_its_token(s: Stage) -> None:
    """The lease ends, because the client could never learn of its expiry."""
    s.cluster.token = "old"
    lease = s.client(token="old").lease("lease", SHORT_TTL_MS, grace_ms=LONG_TTL_MS).opened()
    s.cluster.token = "new"
    lease.ends()


@scenario
def candidate_loses_its_lock(s: Stage) -> None:
    """The task ends, and runs again once the candidate has the lock back."""
    election = s.client().campaign("leader", TTL_MS).opened()
    election.reports(True)
    s.store.put("leader", "rival")
    election.reports(True, False)
    s.store.write({"leader": None})
    election.reports(True, False, True)
    election.close().succeeds()
    s.wait_for(lambda: s.store.get("leader") is None, "the lock is released")


@scenario
def candidate_outlasts_an_outage(s: Stage) -> None:
    """A candidate warns, and waits for the cluster for longer than the client's timeout."""
    client = s.client(timeout_ms=SHORT_TIMEOUT_MS)
    s.a.stop()
    election = client.campaign("leader", LONG_TTL_MS).opened()
    s.expect_warning("leader")
    s.a.start()
    election.reports(True)


@scenario
def candidate_outlasts_a_refusal(s: Stage) -> None:
    """A candidate warns and tries again after any 5xx, also one that ends a single call."""
    s.a.on(is_write, responses.STORE_FULL)
    s.a.on(is_write, responses.UNSUPPORTED)
    s.client().campaign("leader", LONG_TTL_MS).opened().reports(True)
    s.expect_warning("leader")


@scenario
def candidate_waits_for_a_new_token(s: Stage) -> None:
    """A candidate whose token is refused warns, and goes on once the token file is replaced."""
    s.cluster.token = "old"
    file = s.file("old")
    client = s.client(token_file=str(file))
    client.put("k", "v").succeeds()
    s.cluster.token = "new"
    candidate = client.campaign("leader", LONG_TTL_MS).opened()
    s.expect_warning("leader")
    file.write_text("new", encoding="utf-8")
    candidate.reports(True)
