"""A live copy knows when it is not current, and since when."""

from __future__ import annotations

import itertools
import re
import threading
import time
from functools import partial

from .. import responses
from ..checks import expect, expect_equal
from ..handles import Cache
from ..node import Node
from ..rules import ALWAYS, Exchange, before, is_status, is_watch, version_of
from ..stage import Stage, scenario
from .caches import HELD_BACK, edit_streams, position_of, stop_position, write_between_pages


def slow_down_next_stream(s: Stage, writes_per_heartbeat: int) -> list[Node]:
    """Makes the node that sends the next block of a watch lag. The list grows with the sender of each block.

    The requests do not tell which node that is, because a client gives up on one that responds late.
    """
    mutex, steps = threading.Lock(), itertools.count(0, writes_per_heartbeat)
    senders: list[Node] = []
    start = 0

    def lag(node: Node, block: str) -> str:
        nonlocal start
        epoch, version = position_of(block).partition(".")[0], version_of(position_of(block))
        with mutex:
            if not senders:
                start = version
            senders.append(node)
        if node is not senders[0]:
            return block
        # A resumed stream must begin where the client has requested.
        return f": nothing new\nid: {epoch}.{min(version, start + next(steps))}\n\n"

    for node in s.cluster.nodes:
        node.edit_event = partial(lag, node)
    return senders


def expect_move_from_lagging_node(s: Stage, cache: Cache) -> None:
    senders = slow_down_next_stream(s, writes_per_heartbeat=0)
    s.wait_for(lambda: senders, "a heartbeat is sent")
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
    """Heartbeats that have the code `held_back` do not keep the copy current."""
    cache = s.client().cache("").opened()
    edit_streams(s, lambda block: re.sub("^:.*", HELD_BACK, block))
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
    heartbeats = stop_position(s.cluster.nodes, ": nothing new")
    s.wait_for(lambda: heartbeats, "a heartbeat is sent")
    s.store.put("out", "1")
    cache.becomes_stale()
    edit_streams(s, str)
    cache.becomes({"in/a": "1"})


@scenario
def cache_leaves_a_lagging_follower(s: Stage) -> None:
    """The copy moves to another follower, although the one that lags has the fewest watches."""
    s.a.on(is_watch, responses.WATCH_LIMIT, ALWAYS)
    s.b.status["watchers"], s.c.status["watchers"] = 0, 100
    expect_move_from_lagging_node(s, s.client().cache("").opened())


@scenario
def cache_leaves_a_lagging_follower_without_the_leader(s: Stage) -> None:
    """The copy also moves if the leader is out of reach, and the search prefers the follower that lags."""
    s.a.stop()
    s.c.on(is_status, before(lambda: time.sleep(0.1)), ALWAYS)
    expect_move_from_lagging_node(s, s.client(s.b, s.c).cache("").opened())


@scenario
def cache_loads_from_a_lagging_follower(s: Stage) -> None:
    """The first load moves to another follower, although it notices the lag only after the timeout of a call."""
    s.store.write({"in/a": "1", "in/b": "1"})
    s.a.on(is_watch, responses.WATCH_LIMIT, ALWAYS)
    write_between_pages(s, {f"out/{number}": "1" for number in range(200)})
    slow_down_next_stream(s, writes_per_heartbeat=1)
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
        node.cut_watches("the client's token was revoked", "unauthenticated")
    cache.becomes_stale()
    s.store.put("a", "2")
    time.sleep(2)
    state = cache.state()
    expect_equal((state["entries"], state["current"]), ({"a": "1"}, False))
    file.write_text("new", encoding="utf-8")
    cache.becomes({"a": "2"})
