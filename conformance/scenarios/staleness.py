"""A live copy knows when it is not current, and since when."""

from __future__ import annotations

import itertools
import re
import time
from functools import partial

from .. import responses
from ..checks import expect, expect_equal
from ..node import Node
from ..rules import ALWAYS, Exchange, before, is_status, is_watch, version_of
from ..stage import Stage, scenario
from .caches import HELD_BACK, edit_streams, position_of, stop_position, write_between_pages


def make_lag(s: Stage, nodes: list[Node]) -> None:
    """The streams of these nodes have heartbeats, but no later write."""
    heartbeats = stop_position(nodes, "nothing new")
    s.wait_for(lambda: heartbeats, "a heartbeat is sent")


def make_first_stream_crawl(nodes: list[Node]) -> None:
    """The first of these nodes to serve a watch advances by one write with each heartbeat."""
    firsts: list[tuple[Node, str]] = []
    steps = itertools.count()

    def crawl(node: Node, block: str) -> str:
        firsts.append((node, position_of(block)))
        slow, start = firsts[0]
        if node is not slow:
            return block
        return f": nothing new\nid: {start.partition('.')[0]}.{version_of(start) + next(steps)}\n\n"

    for node in nodes:
        node.edit_event = partial(crawl, node)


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
    """A copy that gets no heartbeats has been stale since the last one, and recovers with the nodes."""
    cache = s.client().cache("").opened()
    for node in s.cluster.nodes:
        node.freeze()
    cache.becomes_stale()
    stale_ms = cache.state()["stale_ms"]
    expect((stale_ms or 0) >= 1000, f"the copy has been stale since before a missed heartbeat, not {stale_ms} ms")
    s.store.put("a", "1")
    for node in s.cluster.nodes:
        node.thaw()
    cache.becomes({"a": "1"})


@scenario
def cache_is_held_back(s: Stage) -> None:
    """Heartbeats that say `held back` do not keep the copy current."""
    cache = s.client().cache("").opened()
    edit_streams(s, lambda block: re.sub("^:.*", f": {HELD_BACK}", block))
    cache.becomes_stale()
    edit_streams(s, str)
    cache.becomes({})


@scenario
def cache_falls_behind_the_leader(s: Stage) -> None:
    """The heartbeats of a node that lags do not keep the copy current."""
    s.a.on(is_watch, responses.WATCH_LIMIT, ALWAYS)
    cache = s.client().cache("in/").opened()
    s.store.put("in/a", "1")
    cache.becomes({"in/a": "1"})  # a copy that has yet to catch up would turn stale for that reason
    make_lag(s, s.cluster.nodes)
    s.store.put("out", "1")
    cache.becomes_stale()
    edit_streams(s, str)
    cache.becomes({"in/a": "1"})


@scenario
def cache_leaves_a_lagging_follower(s: Stage) -> None:
    """The copy moves to another follower, although the one that lags has the fewest watches."""
    s.a.on(is_watch, responses.WATCH_LIMIT, ALWAYS)
    s.b.status["watchers"], s.c.status["watchers"] = 0, 100
    cache = s.client().cache("").opened()
    make_lag(s, [s.b if s.b.requests(is_watch) else s.c])
    s.store.put("a", "1")
    cache.becomes({"a": "1"})


@scenario
def cache_leaves_a_lagging_follower_without_the_leader(s: Stage) -> None:
    """The copy also moves if the leader is out of reach, and the search prefers the follower that lags."""
    s.a.stop()
    s.c.on(is_status, before(lambda: time.sleep(0.1)), ALWAYS)
    cache = s.client(s.b, s.c).cache("").opened()
    make_lag(s, [s.b if s.b.requests(is_watch) else s.c])
    s.store.put("a", "1")
    cache.becomes({"a": "1"})


@scenario
def cache_loads_from_a_lagging_follower(s: Stage) -> None:
    """The first load moves to another follower, although it notices the lag only after the timeout of a call."""
    s.store.write({"in/a": "1", "in/b": "1"})
    s.a.on(is_watch, responses.WATCH_LIMIT, ALWAYS)
    write_between_pages(s, {f"out/{number}": "1" for number in range(200)})
    make_first_stream_crawl([s.b, s.c])
    s.client(timeout_ms=8_000).cache("in/").opened().becomes({"in/a": "1", "in/b": "1"})


@scenario
def caches_share_their_polls(s: Stage) -> None:
    """The copies of one client do not each request the leader's position."""
    client = s.client()
    caches = [client.cache(f"{number}/") for number in range(8)]
    for cache in caches:
        cache.opened()
    polls = s.a.on(lambda request: is_status(request) and "leader" in request.query, Exchange.apply, ALWAYS).requests
    s.wait_for(lambda: polls, "the leader's position is requested")
    time.sleep(2)
    expect(len(polls) <= len(caches) / 2, f"{len(caches)} copies share a request, and do not make {len(polls)}")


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
