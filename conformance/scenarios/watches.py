"""A watch delivers each write once and in order, on any node that can serve it."""

from __future__ import annotations

import re
import time
from typing import Callable

from .. import responses
from ..checks import expect
from ..messages import Request, Response, chunk
from ..node import Node
from ..rules import ALWAYS, DisconnectError, Exchange, before, is_status, is_watch, lose_request, start_of, version_of
from ..stage import SHORT_TIMEOUT_MS, Stage, scenario


def break_once(s: Stage, marker: str, sent: Callable[[str], str]) -> None:
    """Breaks the first stream that comes to a block with the marker, after it has sent a part of that block."""
    broken: list[str] = []

    def edit(block: str) -> str:
        if marker in block and not broken:
            broken.append(block)
            raise DisconnectError(chunk(sent(block)))
        return block

    for node in s.cluster.nodes:
        node.edit_event = edit


def forget_history(nodes: list[Node], revision: str) -> None:
    """Makes these nodes refuse a watch that needs the write with this revision."""

    def is_too_old(request: Request) -> bool:
        start = start_of(request) if is_watch(request) else None
        return start is not None and version_of(start) < version_of(revision)

    for node in nodes:
        node.on(is_too_old, responses.HISTORY_GONE, ALWAYS)


def miss_writes(s: Stage, values: dict[str, str | None], forgotten_by: list[Node]) -> None:
    """Applies a batch that the open watches never get, and then breaks them."""
    for node in s.cluster.nodes:
        node.freeze()
    forget_history(forgotten_by, s.store.write(values))
    for node in s.cluster.nodes:
        node.drop_connections()
        node.thaw()


@scenario
def watch_loses_its_connection(s: Stage) -> None:
    """The watch resumes after its last event."""
    watch = s.client().watch("").opened()
    s.store.put("a", "1")
    watch.delivers(("a", "1"))
    miss_writes(s, {"b": "2"}, forgotten_by=[])
    s.store.write({"a": None})
    watch.delivers(("a", "1"), ("b", "2"), ("a", None))


@scenario
def watch_breaks_before_its_first_event(s: Stage) -> None:
    """The watch resumes where it was opened."""
    watch = s.client().watch("").opened()
    miss_writes(s, {"a": "1"}, forgotten_by=[])
    watch.delivers(("a", "1"))


@scenario
def watch_breaks_within_a_batch(s: Stage) -> None:
    """The watch resumes before the batch, and delivers it once."""
    watch = s.client().watch("").opened()
    break_once(s, '"more":true', lambda block: block)
    s.store.write({"a": "1", "b": "2"})
    s.store.put("c", "3")
    watch.delivers(("a", "1"), ("b", "2"), ("c", "3"))
    first = watch.notifications[0]["changes"][0]["revision"]
    expect(first not in map(start_of, s.cluster.requests(is_watch)), "no stream starts within the batch")


@scenario
def watch_breaks_within_an_event(s: Stage) -> None:
    """An `id` counts only once its blank line has arrived."""
    watch = s.client().watch("").opened()
    break_once(s, "event: put", lambda block: block.partition("data:")[0])
    s.store.put("a", "1")
    s.store.put("b", "2")
    watch.delivers(("a", "1"), ("b", "2"))


@scenario
def watch_is_cut(s: Stage) -> None:
    """The event `cut` does not end the watch, which resumes at the new leader."""
    watch = s.client().watch("").opened()
    s.cluster.elect(s.b)
    s.a.on(is_watch, responses.proxy_page(502), ALWAYS)
    for node in s.cluster.nodes:
        node.cut_watches("this node is stopping", "stopping")
    s.store.put("a", "1")
    watch.delivers(("a", "1"))


@scenario
def watch_falls_silent(s: Stage) -> None:
    """After missed heartbeats, the watch resumes on another node."""
    watch = s.client().watch("").opened()
    s.a.freeze()
    s.cluster.elect(s.b)
    s.store.put("a", "1")
    watch.delivers(("a", "1"))


@scenario
def watch_outlasts_an_outage(s: Stage) -> None:
    """An open watch waits for the cluster for longer than the client's timeout."""
    client = s.connected_client(timeout_ms=SHORT_TIMEOUT_MS)
    watch = client.watch("").opened()
    for node in s.cluster.nodes:
        node.stop()
    s.store.put("a", "1")
    time.sleep(2 * SHORT_TIMEOUT_MS / 1000)
    s.a.start()
    watch.delivers(("a", "1"))


@scenario
def watch_gets_a_proxy_page(s: Stage) -> None:
    """A 200 that is no event stream is retried."""
    s.a.on(is_watch, responses.proxy_page(200), times=2)
    watch = s.client().watch("").opened()
    s.store.put("a", "1")
    watch.delivers(("a", "1"))


@scenario
def watch_gets_an_unknown_event(s: Stage) -> None:
    """An event of a kind that a later release might add is ignored."""
    for node in s.cluster.nodes:
        node.edit_event = lambda block: block + 'event: notice\ndata: {"text":"hello"}\n\n'
    watch = s.client().watch("").opened()
    s.store.put("a", "1")
    s.store.put("b", "2")
    watch.delivers(("a", "1"), ("b", "2"))


@scenario
def watch_gets_fields_without_a_space(s: Stage) -> None:
    """The space after a field's colon is optional."""
    for node in s.cluster.nodes:
        node.edit_event = lambda block: re.sub("^(id|event|data): ", r"\1:", block, flags=re.MULTILINE)
    watch = s.client().watch("").opened()
    s.store.put("a", "1")
    watch.delivers(("a", "1"))


@scenario
def watch_gets_a_damaged_event(s: Stage) -> None:
    """The watch requests the event again, and does not skip it."""
    watch = s.client().watch("").opened()
    break_once(s, "event: put", lambda block: block.replace("}", ""))
    s.store.put("a", "1")
    s.store.put("b", "2")
    watch.delivers(("a", "1"), ("b", "2"))


@scenario
def watch_is_idle_while_the_history_moves_on(s: Stage) -> None:
    """The watch resumes from the `id` of a heartbeat, so writes of other keys do not cost it its history."""
    watch = s.client().watch("watched/").opened()
    other = s.store.put("other", "v")
    positions: list[str] = []

    def note_position(block: str) -> str:
        positions.append(block.partition("id: ")[2].partition("\n")[0])
        return block

    for node in s.cluster.nodes:
        node.edit_event = note_position
    s.wait_for(lambda: sum(version_of(each) >= version_of(other) for each in positions) > 1, "heartbeats are sent")
    forget_history(s.cluster.nodes, other)
    miss_writes(s, {"watched/a": "1"}, forgotten_by=[])
    watch.delivers(("watched/a", "1"))


@scenario
def watch_finds_its_history_on_one_node(s: Stage) -> None:
    """After a 410, the watch tries every other node."""
    for keeper in (s.b, s.c):
        key = f"kept-by-{keeper.id}"
        start = s.store.put("other", "v")
        s.store.put(key, "v")
        refusals = [node.on(is_watch, responses.HISTORY_GONE, ALWAYS) for node in s.cluster.nodes if node is not keeper]
        delay = keeper.on(is_status, before(lambda: time.sleep(0.1)), ALWAYS)  # the fastest follower is the wrong one
        client = s.client()
        client.watch(key, after=start).opened().delivers((key, "v"))
        client.close().succeeds()
        for rule in (*refusals, delay):
            rule.end()


@scenario
def watch_finds_its_history_on_a_node_that_fails_once(s: Stage) -> None:
    """A node that has neither accepted nor refused the watch is tried again."""
    start = s.store.put("other", "v")
    s.store.put("a", "1")
    for node in (s.a, s.b):
        node.on(is_watch, responses.HISTORY_GONE, ALWAYS)
    for fails in (is_watch, is_status):
        client = s.connected_client()
        s.c.on(fails, lose_request)
        client.watch("a", after=start).opened().delivers(("a", "1"))
        client.close().succeeds()


@scenario
def watch_finds_its_history_on_a_full_leader(s: Stage) -> None:
    """The 410 of the followers does not end an open watch, which waits for capacity."""
    watch = s.connected_client(timeout_ms=SHORT_TIMEOUT_MS).watch("").opened()
    full = s.a.on(is_watch, responses.WATCH_LIMIT, ALWAYS)
    miss_writes(s, {"a": "1"}, forgotten_by=[s.b, s.c])
    time.sleep(2 * SHORT_TIMEOUT_MS / 1000)
    full.end()
    watch.delivers(("a", "1"))


@scenario
def watch_loses_sight_of_a_full_leader(s: Stage) -> None:
    """The 410 of a follower is not taken for the leader's, although only followers respond in the end."""
    start = s.store.put("other", "v")
    client = s.connected_client(timeout_ms=SHORT_TIMEOUT_MS)

    def refuse_and_hide(_: Exchange) -> Response:
        s.a.on(is_status, lose_request, ALWAYS)
        return responses.WATCH_LIMIT

    s.a.on(is_watch, refuse_and_hide, ALWAYS)
    for node in (s.b, s.c):
        node.on(is_watch, responses.HISTORY_GONE, ALWAYS)
    client.watch("a", after=start).opening.fails_with("unavailable")


@scenario
def watch_finds_no_history_beside_a_full_follower(s: Stage) -> None:
    """A follower that stays full delays the leader's 410 only until the timeout."""
    watch = s.connected_client(timeout_ms=SHORT_TIMEOUT_MS).watch("").opened()
    s.b.on(is_watch, responses.WATCH_LIMIT, ALWAYS)
    miss_writes(s, {"a": "1"}, forgotten_by=[s.a, s.c])
    watch.fails_with("history_gone")


@scenario
def watch_finds_its_history_on_a_follower_that_is_full_once(s: Stage) -> None:
    """A full follower is tried again before the leader's 410 is reported."""
    start = s.store.put("other", "v")
    s.store.put("a", "1")
    for node in (s.a, s.c):
        node.on(is_watch, responses.HISTORY_GONE, ALWAYS)
    s.b.on(is_watch, responses.WATCH_LIMIT)
    s.client().watch("a", after=start).opened().delivers(("a", "1"))


@scenario
def watch_finds_its_history_on_no_node(s: Stage) -> None:
    """The watch fails, and does not skip the writes."""
    watch = s.client().watch("").opened()
    miss_writes(s, {"a": "1"}, forgotten_by=s.cluster.nodes)
    watch.fails_with("history_gone")


@scenario
def watch_limit_is_reached_on_some_nodes(s: Stage) -> None:
    """The watch opens on the one node that has capacity."""
    for free in (s.b, s.c):
        key = f"served-by-{free.id}"
        refusals = [node.on(is_watch, responses.WATCH_LIMIT, ALWAYS) for node in s.cluster.nodes if node is not free]
        client = s.client()
        watch = client.watch(key).opened()
        s.store.put(key, "v")
        watch.delivers((key, "v"))
        client.close().succeeds()
        for refusal in refusals:
            refusal.end()


@scenario
def watch_limit_is_reached_on_all_nodes(s: Stage) -> None:
    """The error names the limit, even if the timeout cuts the last attempt short."""
    client = s.connected_client(timeout_ms=SHORT_TIMEOUT_MS)

    def refuse_slowly(_: Exchange) -> Response:
        time.sleep(0.2)
        return responses.WATCH_LIMIT

    for node in s.cluster.nodes:
        node.on(is_watch, refuse_slowly, ALWAYS)
    message = client.watch("").opening.fails_with("unavailable")
    expect("watches are open" in message, f"the message has the node's detail: {message}")


@scenario
def watch_opens_on_a_lagging_follower(s: Stage) -> None:
    """A new watch delivers no write from before it was opened."""
    known = s.store.put("other", "v")
    s.store.put("a", "old")

    def lag(exchange: Exchange) -> Response:
        request = exchange.request
        return exchange.serve(request if start_of(request) else request.with_query(after=known))

    s.a.on(is_watch, responses.WATCH_LIMIT, ALWAYS)
    for follower in (s.b, s.c):
        follower.on(is_watch, lag, ALWAYS)
    watch = s.client().watch("a").opened()
    s.store.put("a", "new")
    watch.delivers(("a", "new"))


@scenario
def watch_loses_its_token(s: Stage) -> None:
    """The watch fails, and does not wait in silence."""
    s.cluster.token = "old"
    watch = s.client(token="old").watch("").opened()
    s.cluster.token = "new"
    for node in s.cluster.nodes:
        node.cut_watches("the client's token was revoked", "unauthenticated")
    watch.fails_with("rejected")
