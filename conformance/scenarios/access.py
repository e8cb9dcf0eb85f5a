"""Tokens and TLS, and the URLs that a client may trust with them."""

from __future__ import annotations

from .. import responses
from ..checks import expect, expect_equal
from ..listener import CERTIFICATE
from ..rules import ALWAYS, is_call, is_write
from ..stage import Stage, scenario
from .routing import expect_calls_to_reach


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
    expect(not any("authorization" in request.headers for request in stranger.requests()), "it gets no token")


@scenario
def reported_url_is_secured(s: Stage) -> None:
    """A reported URL gets the token once it has responded like a secured node."""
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
def token_file_is_empty_for_a_moment(s: Stage) -> None:
    """While the file is rewritten, the last token stays in use."""
    s.cluster.token = "secret"
    file = s.file("secret")
    client = s.connected_client(token_file=str(file))
    file.write_text("", encoding="utf-8")
    s.a.on(is_write, responses.not_applied(responses.UNAUTHORIZED))
    client.put("k", "v").reply()
    client.put("k", "v").succeeds()
