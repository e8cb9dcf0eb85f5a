"""A live copy shows only states that the cluster has had, in order, and knows when it is not current."""

from __future__ import annotations

import threading
import time

from ..checks import expect, expect_equal
from ..handles import Cache
from ..messages import Request, Response
from ..rules import ALWAYS, Exchange, is_listing
from ..stage import Stage, scenario
from .reads import is_later_page, one_key_per_page
from .watches import break_once, miss_writes


def is_load(request: Request) -> bool:
    return is_listing(request) and request.query.get("values") == "true"


def write_between_pages(s: Stage, values: dict[str, str | None]) -> None:
    def write_first(exchange: Exchange) -> Response:
        s.store.write(values)
        return one_key_per_page(exchange)

    s.a.on(is_later_page, write_first)
    s.a.on(is_load, one_key_per_page, ALWAYS)


def open_before_its_events(s: Stage) -> Cache:
    """Holds the first event back until the driver has added its listener, or for a second if the client awaits it."""
    released = threading.Event()

    def delay(block: str) -> str:
        if "event: " in block:
            released.wait(1)
            released.set()
        return block

    for node in s.cluster.nodes:
        node.edit_event = delay
    cache = s.client().cache("").opened()
    released.set()
    return cache


def is_half_a_batch(entries: dict[str, str]) -> bool:
    return entries.get("a") != entries.get("b")


@scenario
def cache_starts_with_the_current_keys(s: Stage) -> None:
    """The copy is complete when it is returned, and the listener's first call has all its keys."""
    s.store.write({"in/a": "1", "in/b": "2", "out": "3"})
    cache = s.client().cache("in/").opened()
    expect_equal(cache.state()["entries"], {"in/a": "1", "in/b": "2"})
    cache.becomes({"in/a": "1", "in/b": "2"})
    expect_equal(cache.listener_calls(), [{"in/a": "1", "in/b": "2"}])


@scenario
def cache_gets_batches(s: Stage) -> None:
    """The listener is called once for each batch, in order, and after the copy has changed."""
    s.store.put("a", "0")
    cache = s.client().cache("").opened()
    s.store.write({"a": "1", "b": "1"})
    cache.becomes({"a": "1", "b": "1"})
    expect_equal(cache.notifications[-1].get("entries"), {"a": "1", "b": "1"})
    s.store.write({"a": None, "b": "2"})
    s.store.put("b", "3")
    cache.becomes({"b": "3"})
    expect_equal(cache.listener_calls(), [{"a": "0"}, {"a": "1", "b": "1"}, {"a": None, "b": "2"}, {"b": "3"}])


@scenario
def cache_loses_its_stream_within_a_batch(s: Stage) -> None:
    """The copy never shows half of the batch."""
    cache = s.client().cache("").opened()
    break_once(s, '"more":true', lambda block: block)
    s.store.write({"a": "1", "b": "1"})
    cache.becomes({"a": "1", "b": "1"})
    cache.never_shows(is_half_a_batch, "half a batch")


@scenario
def cache_loads_during_a_batch(s: Stage) -> None:
    """A batch between two pages of the first load is never half visible."""
    s.store.write({"a": "1", "b": "1"})
    write_between_pages(s, {"a": "2", "b": "2"})
    cache = open_before_its_events(s)
    expect(not is_half_a_batch(cache.state()["entries"]), "the copy is returned with whole batches")
    cache.becomes({"a": "2", "b": "2"})
    cache.never_shows(is_half_a_batch, "half a batch")


@scenario
def cache_reloads_during_a_batch(s: Stage) -> None:
    """A batch of deletes between two pages of a reload is never half visible."""
    s.store.write({"a": "1", "b": "1"})
    cache = s.client().cache("").opened()
    write_between_pages(s, {"a": None, "b": None})
    miss_writes(s, {"c": "1"}, forgotten_by=s.cluster.nodes)
    cache.becomes({"c": "1"})
    cache.never_shows(is_half_a_batch, "half a batch")


@scenario
def cache_loads_a_page_that_is_ahead_of_its_revision(s: Stage) -> None:
    """The events that a page already reflects do not take the copy back in time."""
    start = s.store.put("a", "1")
    s.store.write({"a": "2", "b": "deleted"})
    s.store.write({"a": "3", "b": None})
    s.a.on(is_load, lambda exchange: exchange.apply().with_fields(revision=start))
    cache = open_before_its_events(s)
    s.store.put("c", "1")
    cache.becomes({"a": "3", "c": "1"})
    cache.never_shows(lambda entries: entries.get("a") != "3" or "b" in entries, "a state from before its page")


@scenario
def cache_loses_its_history(s: Stage) -> None:
    """The copy is loaded again, and the listener gets only the differences."""
    s.store.write({"kept": "1", "changed": "1", "deleted": "1"})
    cache = s.client().cache("").opened()
    miss_writes(s, {"changed": "2", "deleted": None, "added": "1"}, forgotten_by=s.cluster.nodes)
    cache.becomes({"kept": "1", "changed": "2", "added": "1"})
    expect_equal(cache.listener_calls()[1:], [{"changed": "2", "deleted": None, "added": "1"}])


@scenario
def cache_outlasts_a_restore(s: Stage) -> None:
    """The copy goes back to the older revisions of a restored cluster."""
    s.store.put("a", "backed up")
    backup: list[object] = []

    def back_up(exchange: Exchange) -> Response:
        page = exchange.apply()
        backup[:] = page.json()["keys"]
        return page

    backing_up = s.a.on(is_load, back_up, ALWAYS)
    cache = s.client().cache("").opened()
    backing_up.end()
    s.store.put("a", "lost")
    cache.becomes({"a": "lost"})
    s.a.on(is_load, lambda exchange: exchange.apply().with_fields(keys=backup), ALWAYS)
    s.a.freeze()
    s.cluster.elect(s.a)
    miss_writes(s, {"a": "lost"}, forgotten_by=s.cluster.nodes)
    cache.becomes({"a": "backed up"})


@scenario
def cache_has_a_write_that_a_new_leader_lacks(s: Stage) -> None:
    """The copy is loaded again in a new epoch, even if its stream goes on: a write with w=0 may be lost."""
    s.store.put("lost", "1")
    cache = s.client().cache("").opened()
    for node in s.cluster.nodes:
        node.edit_event = lambda block: "" if "event: delete" in block else block
    s.store.write({"lost": None})
    s.cluster.elect(s.b)
    s.store.put("a", "1")
    cache.becomes({"a": "1"})


@scenario
def cache_is_cut_off(s: Stage) -> None:
    """The copy stays readable, reports since when it is not current, and catches up afterwards."""
    s.store.put("a", "1")
    cache = s.client().cache("").opened()
    cache.becomes({"a": "1"})
    for node in s.cluster.nodes:
        node.stop()
    cache.becomes_stale()
    s.store.put("a", "2")
    time.sleep(1)
    state = cache.state()
    expect_equal((state["entries"], state["current"]), ({"a": "1"}, False))
    expect((state["stale_ms"] or 0) >= 900, f"the copy has been stale for a second, not {state['stale_ms']} ms")
    s.a.start()
    cache.becomes({"a": "2"})
    s.wait_for(lambda: cache.state()["stale_ms"] is None, "the copy is no longer stale")


@scenario
def cache_falls_silent(s: Stage) -> None:
    """A copy that gets no heartbeats is not current."""
    cache = s.client().cache("").opened()
    for node in s.cluster.nodes:
        node.freeze()
    cache.becomes_stale()


@scenario
def cache_reaches_only_nodes_without_a_leader(s: Stage) -> None:
    """A node that accepts the watch again, but cannot learn of new writes, does not make the copy current."""
    cache = s.client().cache("").opened()
    s.cluster.leader = None
    for node in s.cluster.nodes:
        node.drop_connections()
    cache.becomes_stale()
    for _ in range(15):
        time.sleep(0.2)
        expect(not cache.state()["current"], "the copy stays stale")


@scenario
def cache_loses_its_token(s: Stage) -> None:
    """The copy is not current while its token is revoked, and recovers once the token file is replaced."""
    s.cluster.token = "old"
    file = s.file("old")
    s.store.put("a", "1")
    cache = s.client(token_file=str(file)).cache("").opened()
    s.cluster.token = "new"
    for node in s.cluster.nodes:
        node.cut_watches("the client's token was revoked")
    cache.becomes_stale()
    s.store.put("a", "2")
    time.sleep(2)
    state = cache.state()
    expect_equal((state["entries"], state["current"]), ({"a": "1"}, False))
    file.write_text("new", encoding="utf-8")
    cache.becomes({"a": "2"})
