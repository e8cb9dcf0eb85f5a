"""Responses that come from a proxy, and requests that such a server changes."""

from __future__ import annotations

import posixpath
from dataclasses import replace

from .. import responses
from ..checks import expect, expect_equal
from ..messages import Response
from ..rules import ALWAYS, DisconnectError, Exchange, is_read, is_status, is_write, lose_response, replace_response
from ..stage import Stage, scenario


@scenario
def proxy_page_replaces_a_value(s: Stage) -> None:
    """A 200 that is not a node's is retried, and never returned as the value."""
    s.store.put("k", "v")
    s.a.on(is_read, responses.proxy_page(200))
    s.a.on(is_read, responses.PROXY_JSON)
    expect_equal(s.client().value_of("k"), "v")


@scenario
def proxy_page_replaces_a_confirmation(s: Stage) -> None:
    """A 200 that is not a node's does not count as a successful write."""
    s.a.on(is_write, responses.proxy_page(200))
    s.a.on(is_write, responses.PROXY_JSON)
    s.client().put("k", "v").succeeds()
    expect_equal(s.store.get("k"), "v")


@scenario
def proxy_page_replaces_the_status(s: Stage) -> None:
    """Once a URL has worked, the search goes on after a proxy's page, whatever its status."""
    client = s.connected_client()
    s.a.on(is_write, responses.proxy_page(502))
    for node in s.cluster.nodes:  # a node that is merely down would be reason enough to search again
        for status in (502, 200, 404):
            node.on(is_status, responses.proxy_page(status))
    client.put("k", "v").succeeds()


@scenario
def proxy_finds_no_route(s: Stage) -> None:
    """A 404 that is not a node's never means an absent key."""
    s.store.put("k", "v")
    client = s.client()
    for not_found in (responses.proxy_page(404), responses.GATEWAY_NOT_FOUND):
        s.a.on(is_read, not_found)
        reply = client.get("k").reply()
        expect(
            reply.get("error") == "rejected" or reply.get("result", {}).get("value") == "v",
            f"the key is found, or the call is rejected: {reply}",
        )


@scenario
def proxy_forbids_a_read(s: Stage) -> None:
    """A proxy's 403 rejects the call without waiting for its timeout."""
    s.a.on(is_read, responses.proxy_page(403), ALWAYS)
    s.client().get("k").fails_with("rejected")


@scenario
def proxy_limits_the_size_of_a_write(s: Stage) -> None:
    """No node has received the write, so it is rejected. The error has no code, which only a node names."""
    client = s.client()
    for refusal in (*map(responses.proxy_page, (413, 414, 431)), responses.GATEWAY_TOO_LARGE):
        limit = s.a.on(is_write, refusal, ALWAYS)
        reply = client.put("k", "v").reply()
        expect_equal((reply.get("error"), reply.get("code")), ("rejected", None))
        limit.end()


@scenario
def proxy_limits_the_size_of_a_write_in_doubt(s: Stage) -> None:
    """A proxy's 413 for the retry says nothing about the first attempt, so the outcome is unknown."""
    s.a.on(is_write, lose_response)
    s.a.on(is_write, responses.proxy_page(413), ALWAYS)
    s.client().put("k", "v").fails_with("unknown_outcome")


@scenario
def proxy_forbids_a_confirmation(s: Stage) -> None:
    """A firewall may replace a node's response with 403, so the outcome is unknown."""
    s.a.on(is_write, replace_response(responses.proxy_page(403)), ALWAYS)
    s.client().put("k", "v").fails_with("unknown_outcome")


@scenario
def proxy_truncates_a_response(s: Stage) -> None:
    """A response that breaks off is retried."""

    def truncate(exchange: Exchange) -> Response:
        response = exchange.apply()
        raise DisconnectError(response.head() + response.body[:-5])

    s.store.put("k", "a long value")
    s.a.on(is_read, truncate)
    expect_equal(s.client().value_of("k"), "a long value")


@scenario
def proxy_normalizes_paths(s: Stage) -> None:
    """Keys with dots and double slashes arrive unchanged."""

    def normalize(exchange: Exchange) -> Response:
        return exchange.serve(replace(exchange.request, path=posixpath.normpath(exchange.request.path)))

    s.a.on(is_write, normalize, ALWAYS)
    client = s.client()
    for key in ("a/../b", "a/./b", "a//b", "a b+c%2F?#é"):
        client.put(key, "v").succeeds()
        expect_equal((key, s.store.get(key)), (key, "v"))
