"""Tokens and TLS, and the URLs that a client may trust with them."""

from __future__ import annotations

import time

from .. import responses
from ..checks import expect, expect_equal
from ..listener import CERTIFICATE
from ..node import Node
from ..rules import ALWAYS, is_call, is_status, is_watch, is_write
from ..stage import Stage, scenario
from .routing import expect_calls_to_reach

IDLE_SECONDS = 25  # between two refreshes, whose check of the URL might just precede its takeover


def expect_no_token(stranger: Node) -> None:
    expect(not any("authorization" in request.headers for request in stranger.requests()), "it gets no token")


def expect_token_to_stay_with_a_follower(s: Stage, stranger: Node) -> None:
    """The follower b names the stranger as its leader, and the stranger has the ID that b names."""
    s.cluster.token = "secret"
    s.b.status.update(leader=stranger.id, leader_url=stranger.url)
    client = s.client(s.b, token="secret")
    client.put("k", "v").succeeds()
    expect_equal(client.value_of("k", from_follower=True), "v")
    client.watch("k").opened()
    expect_no_token(stranger)


@scenario
def redirect_leads_elsewhere(s: Stage) -> None:
    """The client never follows `Location`."""
    stranger = s.new_cluster(1).nodes[0]
    s.a.on(is_write, responses.not_applied(responses.redirect(stranger.url + "/v1/kv/k")))
    s.client().put("k", "v").succeeds()
    expect_equal(stranger.requests(), [])


@scenario
def reported_url_is_of_another_cluster(s: Stage) -> None:
    """A reported URL at which another cluster's leader responds gets no call."""
    stranger = s.new_cluster(1).nodes[0]
    s.b.status = {"leader": stranger.id, "leader_url": stranger.url}
    s.client(s.b).put("k", "v").succeeds()
    expect_equal(stranger.requests(is_call), [])


@scenario
def reported_url_is_not_a_node(s: Stage) -> None:
    """A reported URL at which another server responds never gets the token."""
    s.cluster.token = "secret"
    stranger = s.new_cluster(1).nodes[0]
    stranger.on(lambda _: True, responses.proxy_page(401), ALWAYS)
    s.b.status = {"leader": stranger.id, "leader_url": stranger.url}
    s.client(s.b, token="secret").put("k", "v").succeeds()
    expect_no_token(stranger)


@scenario
def reported_url_is_of_another_secured_cluster(s: Stage) -> None:
    """A reported URL whose 401 names another cluster never gets the token."""
    other = s.new_cluster(1)
    other.token = "another secret"
    expect_token_to_stay_with_a_follower(s, other.nodes[0])


@scenario
def reported_url_names_no_cluster(s: Stage) -> None:
    """A 401 without a cluster's ID earns no token, even while the client's own cluster has no ID."""
    stranger = s.new_cluster(1).nodes[0]
    stranger.on(is_status, responses.UNAUTHORIZED, ALWAYS)
    expect_token_to_stay_with_a_follower(s, stranger)
    s.b.status["cluster_id"] = None
    expect_token_to_stay_with_a_follower(s, stranger)


@scenario
def reported_url_is_unauthenticated_before_the_cluster_has_an_id(s: Stage) -> None:
    """The expected `id` of a node earns no token, because it is often just a host and port."""
    s.b.status["cluster_id"] = None
    expect_token_to_stay_with_a_follower(s, s.new_cluster(1).nodes[0])


@scenario
def reported_follower_is_of_another_secured_cluster(s: Stage) -> None:
    """Neither a read from a follower nor a watch that the leader refuses takes the token to that follower's URL."""
    other = s.new_cluster(2)
    s.cluster.token, other.token = "secret", "another secret"
    stranger = other.nodes[1]
    s.a.status["followers"] = other.followers_of(other.nodes[0])
    s.a.on(is_watch, responses.WATCH_LIMIT)
    client = s.client(s.a, token="secret")
    client.put("k", "v").succeeds()
    expect_equal(client.value_of("k", from_follower=True), "v")
    client.watch("k").opening.reply()
    s.wait_for(stranger.requests, "the client probes the URL")
    expect_no_token(stranger)


@scenario
def reported_url_passes_to_another_cluster(s: Stage) -> None:
    """A client that has been idle for 20 s checks its leader's reported URL again before it sends the token."""
    s.cluster.token = "secret"
    client = s.client(s.b, token="secret")
    expect_calls_to_reach(s, client, s.a)
    time.sleep(IDLE_SECONDS)
    earlier = len(s.a.requests())
    s.cluster.elect(s.b)
    s.a.on(lambda _: True, responses.unauthorized_status("another cluster"), ALWAYS)
    client.put("k", "v").succeeds()
    expect(not any("authorization" in request.headers for request in s.a.requests()[earlier:]), "it gets no token")


@scenario
def reported_url_is_secured(s: Stage) -> None:
    """A reported URL gets the token once its 401 has named the client's cluster."""
    s.cluster.token = "secret"
    expect_calls_to_reach(s, s.client(s.b, token="secret"), s.a)


@scenario
def reported_url_lacks_tls(s: Stage) -> None:
    """A client that was given an HTTPS URL sends nothing in plain text."""
    secured = s.cluster.add_node(tls=True)
    s.client(secured, ca=str(CERTIFICATE)).put("k", "v").succeeds()
    expect_equal(s.a.requests(), [])


@scenario
def certificate_is_not_trusted(s: Stage) -> None:
    """A call fails without waiting for its timeout, and sends nothing."""
    node = s.new_cluster(1, tls=True).nodes[0]
    s.client(node).put("k", "v").fails_with("rejected", "unavailable")
    expect_equal(node.requests(), [])


@scenario
def token_is_wrong(s: Stage) -> None:
    """A call is rejected without waiting for its timeout."""
    s.cluster.token = "secret"
    s.client(token="wrong").put("k", "v").fails_with("rejected")


@scenario
def token_is_replaced(s: Stage) -> None:
    """After a 401, the client reads its token file again, and the call succeeds."""
    s.cluster.token = "old"
    file = s.file("old\n")
    client = s.connected_client(token_file=str(file))
    file.write_text("new\n", encoding="utf-8")
    s.cluster.token = "new"
    client.put("k", "v").succeeds()


@scenario
def token_is_replaced_under_an_idle_client(s: Stage) -> None:
    """The requests for the status get the new token, so the client goes on learning of new nodes."""
    s.cluster.token = "old"
    file = s.file("old\n")
    s.connected_client(token_file=str(file))
    file.write_text("new\n", encoding="utf-8")
    s.cluster.token = "new"
    s.wait_for(
        lambda: any(request.headers.get("authorization") == "Bearer new" for request in s.a.requests(is_status)),
        "the client requests the status with the new token",
    )


@scenario
def token_file_is_empty_for_a_moment(s: Stage) -> None:
    """While the file is rewritten, the last token stays in use."""
    s.cluster.token = "secret"
    file = s.file("secret")
    client = s.connected_client(token_file=str(file))
    file.write_text("", encoding="utf-8")
    s.a.on(is_write, responses.not_applied(responses.UNAUTHORIZED))
    client.put("k", "v").reply()
    client.put("k", "v").succeeds()
