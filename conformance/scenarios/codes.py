"""A client decides by an error's code, and passes that code on to its caller."""

from __future__ import annotations

import re

from .. import responses
from ..calls import Call
from ..checks import expect_equal
from ..messages import Response
from ..rules import ALWAYS, is_read, is_watch, is_write, lose_response
from ..stage import SHORT_TIMEOUT_MS, Stage, scenario
from .caches import edit_streams
from .locks import LONG_TTL_MS

NEW_CODE = "of_a_later_release"


def expect_failure(call: Call, error: str, code: str) -> None:
    call.fails_with(error)
    expect_equal(call.reply().get("code"), code)


def reworded(refusal: Response) -> Response:
    return refusal.with_fields(detail="a later release has other words for this")


def expect_absent_key(s: Stage, refusal: Response) -> None:
    s.a.on(is_read, refusal, ALWAYS)
    expect_equal(s.client().get("k").succeeds()["value"], None)


def expect_watch_on_another_node(s: Stage, refusal: Response) -> None:
    s.a.on(is_watch, refusal, ALWAYS)
    watch = s.client().watch("").opened()
    s.store.put("k", "v")
    watch.delivers(("k", "v"))


@scenario
def error_has_a_code(s: Stage) -> None:
    """The caller can tell a full disk from a full store, also if an earlier attempt is in doubt."""
    client = s.client()
    for code in ("store_full", "disk_full"):
        s.a.on(is_write, responses.STORE_FULL.with_fields(code=code))
        expect_failure(client.put("k", "v"), "rejected", code)
    s.a.on(is_write, lose_response)
    s.a.on(is_write, responses.STORE_FULL, ALWAYS)
    expect_failure(client.put("k", "v"), "unknown_outcome", "store_full")


@scenario
def error_has_a_code_until_the_timeout(s: Stage) -> None:
    """If the client gives up, its error has the code of the refusal that it has waited out."""
    client = s.connected_client(timeout_ms=SHORT_TIMEOUT_MS)
    for node in s.cluster.nodes:
        node.on(is_read, responses.NO_LEADER, ALWAYS)

    def has_code() -> bool:
        call = client.get("k")
        call.fails_with("unavailable")
        return call.reply().get("code") == "not_leading"

    # The timeout can also end within an attempt, which then has no response.
    s.wait_for(has_code, "an error has the code not_leading")


@scenario
def error_of_a_registration_has_a_code(s: Stage) -> None:
    """The client keeps the code of the refusal when it gives up on a name."""
    s.store.put("instance", "data")
    registration = s.client().register("instance", LONG_TTL_MS, "service", "address")
    expect_failure(registration.opening, "condition_failed", "condition_unmet")


@scenario
def error_of_an_ended_lease_has_a_code(s: Stage) -> None:
    """A client that refuses a write by itself, because the lease has ended, gives the code that a node would."""
    lease = s.client().lease("lease", LONG_TTL_MS).opened()
    lease.close().succeeds()
    expect_failure(lease.put("k", "v"), "condition_failed", "no_such_lease")


@scenario
def error_has_an_unknown_code(s: Stage) -> None:
    """The status decides whether to retry, and the caller gets the code as it is."""
    client = s.client()
    s.a.on(is_write, responses.not_applied(responses.NO_LEADER).with_fields(code=NEW_CODE))
    client.put("k", "v").succeeds()
    s.a.on(is_write, responses.STORE_FULL.with_fields(code=NEW_CODE))
    expect_failure(client.put("k", "v"), "rejected", NEW_CODE)


@scenario
def error_has_other_words(s: Stage) -> None:
    """An absent key and a full node are known by their codes alone."""
    expect_watch_on_another_node(s, reworded(responses.WATCH_LIMIT))
    expect_absent_key(s, reworded(responses.NO_SUCH_KEY))


@scenario
def error_has_misleading_words(s: Stage) -> None:
    """A 404 with another code is no absent key, whatever its detail says."""
    s.store.put("k", "v")
    s.a.on(is_read, responses.NO_SUCH_KEY.with_fields(code="not_found"))
    reply = s.client().get("k").reply()
    expect_equal(reply["result"]["value"] if "result" in reply else "v", "v")


@scenario
def heartbeat_has_other_words(s: Stage) -> None:
    """Heartbeats with the code `held_back` do not keep a copy current, whatever their comments say."""
    cache = s.client().cache("").opened()
    edit_streams(s, lambda block: re.sub("^:.*", ": waiting\ncode: held_back", block))
    cache.becomes_stale()
