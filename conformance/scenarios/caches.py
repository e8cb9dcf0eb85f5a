"""A live copy shows only states that the cluster has had, in order."""

from __future__ import annotations

import json
import threading
from typing import Callable

from .. import responses
from ..checks import expect, expect_equal
from ..handles import Cache
from ..messages import Request, Response
from ..node import Node
from ..rules import ALWAYS, Exchange, is_listing, is_watch, start_of, version_of
from ..stage import SHORT_TIMEOUT_MS, Stage, scenario
from .reads import is_later_page, one_key_per_page
from .watches import break_once, miss_writes

HELD_BACK = ": held back by 1.2, 0 of 1 follower\ncode: held_back"
FAR_AHEAD = 10**12  # a version that the real node never reaches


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

    edit_streams(s, delay)
    cache = s.client().cache("").opened()
    released.set()
    return cache


def edit_streams(s: Stage, edit: Callable[[str], str]) -> None:
    for node in s.cluster.nodes:
        node.edit_event = edit


def hide_deletes(s: Stage) -> None:
    """A key that is deleted from now on stands for a write that the cluster has lost."""
    edit_streams(s, lambda block: "" if "event: delete" in block else block)


def position_of(block: str) -> str:
    return block.partition("id: ")[2].partition("\n")[0]


def stop_position(nodes: list[Node], lines: str) -> list[str]:
    """Makes the streams of these nodes repeat their next position. Returns the positions that they hide."""
    positions: list[str] = []

    def repeat(block: str) -> str:
        positions.append(position_of(block))
        return f"{lines}\nid: {positions[0]}\n\n"

    for node in nodes:
        node.edit_event = repeat
    return positions


def is_half_a_batch(entries: dict[str, str]) -> bool:
    return entries.get("a") != entries.get("b")


@scenario
def cache_starts_with_the_current_keys(s: Stage) -> None:
    """The copy is complete when it is returned, and the listener's first call has all its keys, even none."""
    s.store.write({"in/a": "1", "in/b": "2", "out": "3"})
    cache = s.client().cache("in/").opened()
    expect_equal(cache.state()["entries"], {"in/a": "1", "in/b": "2"})
    cache.becomes({"in/a": "1", "in/b": "2"})
    expect_equal(cache.listener_calls(), [{"in/a": "1", "in/b": "2"}])
    expect_equal(s.client().cache("empty/").opened().listener_calls(), [{}])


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
def cache_loads_during_a_failover(s: Stage) -> None:
    """The keys are listed again, because the new leader may lack a write that a page has shown."""
    s.store.write({"a": "lost", "b": "1"})
    hide_deletes(s)

    def fail_over(exchange: Exchange) -> Response:
        s.store.write({"a": None})
        s.cluster.elect(s.b)
        return exchange.apply()

    s.a.on(is_later_page, fail_over)
    s.a.on(is_load, one_key_per_page, ALWAYS)
    s.client().cache("").opened().becomes({"b": "1"})


@scenario
def cache_loads_while_its_watch_is_held_back(s: Stage) -> None:
    """Another client's unconfirmed write delays the first load, but does not make it fail."""
    s.store.write({"in/a": "1", "in/b": "1"})
    write_between_pages(s, {"out": "1"})
    heartbeats = stop_position(s.cluster.nodes, HELD_BACK)
    cache = s.client().cache("in/")
    s.wait_for(lambda: len(heartbeats) > 2 or cache.opening.ends_within(0), "the watch stays open")
    edit_streams(s, str)
    cache.opened().becomes({"in/a": "1", "in/b": "1"})


@scenario
def cache_loads_while_its_watch_stays_held_back(s: Stage) -> None:
    """The call fails at about its timeout, and returns no copy that is empty or may have half a batch."""
    s.store.write({"in/a": "1", "in/b": "1"})
    write_between_pages(s, {"in/a": "2", "in/b": "2"})
    stop_position(s.cluster.nodes, HELD_BACK)
    s.connected_client(timeout_ms=SHORT_TIMEOUT_MS).cache("in/").opening.fails_with("unavailable")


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
def cache_finds_its_history_on_a_full_leader(s: Stage) -> None:
    """The copy is loaded again, so that a follower can serve it."""
    cache = s.connected_client(timeout_ms=SHORT_TIMEOUT_MS).cache("").opened()
    s.a.on(is_watch, responses.WATCH_LIMIT, ALWAYS)
    miss_writes(s, {"a": "1"}, forgotten_by=[s.b, s.c])
    cache.becomes({"a": "1"})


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
def cache_is_ahead_of_a_restored_cluster(s: Stage) -> None:
    """The copy takes the position of a reload, even if its version is lower."""
    cache = s.client().cache("").opened()
    heartbeats: list[str] = []

    def run_ahead(block: str) -> str:
        heartbeats.append(block)
        return f": nothing new\nid: {s.cluster.epoch}.{FAR_AHEAD}\n\n"

    def is_lost(request: Request) -> bool:
        return is_watch(request) and version_of(start_of(request) or "0.0") >= FAR_AHEAD

    edit_streams(s, run_ahead)
    s.wait_for(lambda: len(heartbeats) > 1, "heartbeats are sent")
    for node in s.cluster.nodes:
        node.freeze()
        node.on(is_lost, responses.HISTORY_GONE, ALWAYS)
    edit_streams(s, str)
    s.cluster.elect(s.a)
    miss_writes(s, {"a": "1"}, forgotten_by=[])
    cache.becomes({"a": "1"})


@scenario
def cache_has_a_write_that_its_restarted_leader_lacks(s: Stage) -> None:
    """The copy is loaded again for a new `incarnation`: a leader without a disk may use its epoch again."""
    s.a.status["lineage"] = []  # only a leader with a disk has one
    s.store.put("lost", "1")
    cache = s.client().cache("").opened()
    hide_deletes(s)
    s.store.write({"lost": None})
    s.a.status["incarnation"] = "restarted"
    s.a.drop_connections()
    cache.becomes({})


@scenario
def cache_has_a_write_that_a_new_leader_lacks(s: Stage) -> None:
    """The copy is loaded again in a new epoch, even if its stream goes on: a write with w=0 may be lost."""
    s.store.put("lost", "1")
    cache = s.client().cache("").opened()
    hide_deletes(s)
    s.store.write({"lost": None})
    s.cluster.elect(s.b)
    s.store.put("a", "1")
    cache.becomes({"a": "1"})


def fail_over_without(s: Stage, key: str, **ancestor: object) -> None:
    """Elects `b`, which lacks the key, and reports the old leadership with these fields."""
    hide_deletes(s)
    s.a.stop()
    s.b.freeze()
    s.c.freeze()
    s.store.write({key: None})
    s.cluster.elect(s.b, inherits=True)
    s.cluster.lineage[1].update(ancestor)
    s.b.thaw()
    s.c.thaw()


def inject_put(s: Stage, node: Node, key: str, version: int) -> list[str]:
    """Makes up an event of the current epoch, after the node's next block. The result is empty once it is sent."""
    data = {"key": s.store.whole_key(key), "value": "1", "version": version, "epoch": s.cluster.epoch}
    unsent = [f"id: {s.cluster.epoch}.{version}\nevent: put\ndata: {json.dumps(data)}\n\n"]
    node.edit_event = lambda block: block + (unsent.pop() if unsent else "")
    return unsent


@scenario
def cache_gets_an_event_from_before_its_position(s: Stage) -> None:
    """The copy drops the event, and does not apply it with the next one."""
    cache = s.client().cache("").opened()
    earlier = s.store.put("a", "1")
    cache.becomes({"a": "1"})
    unsent = inject_put(s, s.a, "old", version_of(earlier) - 1)
    s.store.put("a", "2")
    s.wait_for(lambda: not unsent, "the event is sent")
    s.store.put("a", "3")
    cache.becomes({"a": "3"})


@scenario
def cache_resumes_after_failovers(s: Stage) -> None:
    """The keys are not loaded again if the new leader's lineage has all that the copy has seen."""
    s.store.put("a", "1")
    cache = s.client().cache("").opened()
    s.store.put("b", "1")
    cache.becomes({"a": "1", "b": "1"})
    s.cluster.elect(s.b, inherits=True)  # the stream goes on
    s.store.put("a", "2")
    cache.becomes({"a": "2", "b": "1"})
    s.b.stop()
    s.store.write({"b": None})
    s.cluster.elect(s.a, inherits=True)
    s.cluster.elect(s.c, inherits=True)
    s.store.put("c", "1")
    cache.becomes({"a": "2", "c": "1"})
    expect_equal(cache.listener_calls(), [{"a": "1"}, {"b": "1"}, {"a": "2"}, {"b": None}, {"c": "1"}])
    expect_equal(len(s.cluster.requests(is_load)), 1)


@scenario
def cache_is_ahead_of_the_new_leaders_lineage(s: Stage) -> None:
    """The copy is loaded again if the new leader has inherited less than the copy has seen."""
    cache = s.client().cache("").opened()
    lost = s.store.put("lost", "1")
    cache.becomes({"lost": "1"})
    fail_over_without(s, "lost", through=version_of(lost) - 1)
    cache.becomes({})


@scenario
def cache_is_of_another_lineage(s: Stage) -> None:
    """The copy is loaded again if the new leader continues another leadership, even one with the same epoch."""
    cache = s.client().cache("").opened()
    s.store.put("lost", "1")
    cache.becomes({"lost": "1"})
    fail_over_without(s, "lost", id="0123456789abcdef")
    cache.becomes({})


@scenario
def cache_resumes_on_a_node_with_a_lost_write(s: Stage) -> None:
    """The copy never shows a write of the old epoch that is beyond the new leader's lineage."""
    cache = s.client().cache("").opened()
    s.store.put("a", "0")
    cache.becomes({"a": "0"})
    unsent = inject_put(s, s.b, "lost", FAR_AHEAD)
    s.cluster.elect(s.b, inherits=True)
    s.a.stop()
    s.wait_for(lambda: not unsent, "the watch moves to the new leader")
    s.store.put("a", "1")
    cache.becomes({"a": "1"})
    cache.never_shows(lambda entries: "lost" in entries, "the lost write")


@scenario
def cache_lists_ranges(s: Stage) -> None:
    """A range of the copy is that of a listing: in the order of UTF-8, with exclusive bounds, and current."""
    ordered = ["p/a", "p/b", "p/c", "p/\ufffd", "p/\U0001f600"]
    s.store.write(dict.fromkeys(["o", "p/b", "p/deleted", *ordered[3:], "q"], "v"))
    cache = s.client().cache("").opened()
    expect_equal(cache.select("p/", limit=2), ["p/b", "p/deleted"])
    s.store.write({"p/c": "v", "p/a": "v", "p/deleted": None})
    cache.becomes(dict.fromkeys(["o", *ordered, "q"], "v"))
    expect_equal(cache.select("p/"), ordered)
    expect_equal(cache.select("p/", reverse=True), ordered[::-1])
    expect_equal(cache.select("p/", after="p/a", limit=2), ["p/b", "p/c"])
    expect_equal(cache.select("", after="n", end="p/b"), ["o", "p/a"])
    expect_equal(cache.select("p/", reverse=True, after="p/c", end="q"), ["p/b", "p/a"])
    expect_equal(cache.select("p/", after="q"), [])


@scenario
def cache_reports_previous_values(s: Stage) -> None:
    """The listener gets what the copy had for each key, also after a reload."""
    s.store.write({"a": "1", "b": "1"})
    cache = s.client().cache("").opened()
    s.store.write({"a": "2", "b": None, "c": "1"})
    cache.becomes({"a": "2", "c": "1"})
    miss_writes(s, {"a": None, "c": "2"}, forgotten_by=s.cluster.nodes)
    cache.becomes({"c": "2"})
    expected = [{"a": None, "b": None}, {"a": "1", "b": "1", "c": None}, {"a": "2", "c": "1"}]
    expect_equal(cache.previous_values(), expected)
