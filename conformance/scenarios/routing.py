"""Finding the leader, and finding it again."""

from __future__ import annotations

import threading
import time

from .. import responses
from ..checks import expect, expect_equal
from ..handles import Client
from ..messages import Response
from ..node import Node
from ..rules import ALWAYS, DisconnectError, Exchange, before, is_call, is_read, is_status, is_write
from ..stage import SHORT_TIMEOUT_MS, Stage, scenario


def expect_calls_to_reach(s: Stage, client: Client, leader: Node) -> None:
    """Every call succeeds, and sooner or later one goes straight to the leader."""

    def call() -> bool:
        client.put("k", "v").succeeds()
        return bool(leader.requests(is_write))

    s.wait_for(call, "a call goes to the leader")


@scenario
def leader_is_named_by_a_follower(s: Stage) -> None:
    """A client that was given only a follower sends its calls to the leader."""
    expect_calls_to_reach(s, s.client(s.b), s.a)


@scenario
def leader_crashes(s: Stage) -> None:
    """A client that was given only the old leader finds the new one."""
    client = s.connected_client(s.a)
    s.a.stop()
    s.cluster.elect(s.b)
    expect_calls_to_reach(s, client, s.b)


@scenario
def leader_steps_down(s: Stage) -> None:
    """After a redirect, calls go to the new leader."""
    client = s.connected_client()
    s.cluster.elect(s.b)
    expect_calls_to_reach(s, client, s.b)


@scenario
def leader_steps_down_and_forwards(s: Stage) -> None:
    """Calls go to the new leader, although the old one forwards them, and none fails."""
    s.cluster.forwards = True
    client = s.connected_client()
    s.cluster.elect(s.b)
    expect_calls_to_reach(s, client, s.b)


@scenario
def leader_freezes(s: Stage) -> None:
    """A call leaves a leader that neither responds nor closes its connections."""
    client = s.connected_client()
    s.a.freeze()
    s.cluster.elect(s.b)
    client.put("k", "v").succeeds()


@scenario
def leader_freezes_under_impatient_callers(s: Stage) -> None:
    """The client leaves a frozen leader even if every call is cancelled after half a second."""
    client = s.connected_client()
    s.a.freeze()
    s.cluster.elect(s.b)

    def is_served() -> bool:
        with s.one_cancellable_call:
            call = client.get("k", cancellable=True)
            if not call.ends_within(0.5):
                call.cancel()
            return "result" in call.reply()

    s.wait_for(is_served, "a call succeeds")


@scenario
def leader_is_not_elected_yet(s: Stage) -> None:
    """An election is just a slow call."""
    client = s.connected_client()
    s.cluster.leader = None
    call = client.put("k", "v")
    s.wait_for(lambda: s.cluster.requests(is_write), "the client sends the write")
    call.ends_within(1)
    s.cluster.elect(s.b)
    call.succeeds()


@scenario
def leader_is_deposed_but_does_not_know(s: Stage) -> None:
    """A leader that does not serve is passed over for the one that does, even if that responds later."""
    s.a.status = {"role": "leader", "serving": False, "followers": s.cluster.followers_of(s.a)}
    s.a.on(is_call, responses.not_applied(responses.NO_LEADER), ALWAYS)
    s.b.on(is_status, before(lambda: time.sleep(0.2)), ALWAYS)
    s.cluster.elect(s.b)
    s.client(s.a).put("k", "v").succeeds()


@scenario
def leader_is_out_of_reach(s: Stage) -> None:
    """A client that reaches only a follower has it forward the calls, without a redirect first."""
    s.a.stop()
    s.client(s.b).put("k", "v").succeeds()
    expect_equal({request.headers.get("follower-writes") for request in s.b.requests(is_write)}, {"forward"})


@scenario
def leader_is_out_of_reach_and_a_follower_is_outdated(s: Stage) -> None:
    """Of two followers, the one in the newest epoch forwards the calls, even if it responds later."""
    s.a.stop()
    s.b.status = {"epoch": s.cluster.epoch}
    s.b.on(is_write, responses.not_applied(responses.NO_LEADER), ALWAYS)
    s.c.on(is_status, before(lambda: time.sleep(0.2)), ALWAYS)
    s.cluster.elect(s.a)
    s.client(s.b, s.c).put("k", "v").succeeds()


@scenario
def leader_outlives_the_given_nodes(s: Stage) -> None:
    """The client remembers a leader that only a follower has named."""
    s.a.stop()
    client = s.connected_client(s.b)
    s.b.stop()
    s.c.stop()
    s.a.start()
    client.put("k", "v").succeeds()


@scenario
def leader_comes_within_reach(s: Stage) -> None:
    """A client whose calls a follower forwards returns to the leader, although no call fails."""
    s.a.stop()
    client = s.connected_client(s.b)
    s.a.start()
    expect_calls_to_reach(s, client, s.a)


@scenario
def leader_is_behind_a_load_balancer(s: Stage) -> None:
    """If the status comes from the leader, but calls reach followers, the client has them forwarded."""
    to_leader = responses.not_applied(responses.redirect(s.a.url))
    s.a.on(lambda request: is_write(request) and "follower-writes" not in request.headers, to_leader, ALWAYS)
    s.client().put("k", "v").succeeds()


@scenario
def node_is_down_at_the_start(s: Stage) -> None:
    """One working URL is enough."""
    s.b.stop()
    s.client(s.b, s.a).put("k", "v").succeeds()


@scenario
def node_is_frozen_at_the_start(s: Stage) -> None:
    """A silent node does not keep the client from the others."""
    s.b.freeze()
    s.client(s.b, s.a).put("k", "v").succeeds()


@scenario
def node_restarts(s: Stage) -> None:
    """A call outlasts a time in which every connection is refused."""
    client = s.connected_client()
    for node in s.cluster.nodes:
        node.stop()
    call = client.put("k", "v")
    call.ends_within(1)
    s.a.start()
    call.succeeds()


@scenario
def node_joins_later(s: Stage) -> None:
    """While its calls succeed, the client learns of a new node, which is later the only one left."""
    client = s.connected_client()
    joined, earlier = s.cluster.add_node(), len(s.a.requests(is_status))

    def has_refreshed() -> bool:
        client.get("k").succeeds()
        return len(s.a.requests(is_status)) > earlier

    s.wait_for(has_refreshed, "the client requests the status again")
    time.sleep(1)  # a client may request the status in the background, and has yet to get the response
    for node in (s.a, s.b, s.c):
        node.stop()
    s.cluster.elect(joined)
    client.put("k", "v").succeeds()


def await_status_request(s: Stage) -> None:
    earlier = len(s.a.requests(is_status))
    s.wait_for(lambda: len(s.a.requests(is_status)) > earlier, "the client requests the status again")


def move_cluster(s: Stage) -> None:
    """Replaces all nodes, once the client has had a status that names the new one."""
    joined = s.cluster.add_node()
    # On a busy machine, the first request may time out, or belong to the client's first search.
    await_status_request(s)
    await_status_request(s)
    time.sleep(1)  # the client has yet to get the response
    for node in (s.a, s.b, s.c):
        node.stop()
    s.cluster.elect(joined)


@scenario
def cluster_moves_under_a_watch(s: Stage) -> None:
    """A client that only watches learns of a new node, which is later the only one left."""
    watch = s.client().watch("data/").opened()
    move_cluster(s)
    s.store.put("data/k", "v")
    watch.delivers(("data/k", "v"))


@scenario
def cluster_moves_under_an_idle_client(s: Stage) -> None:
    """A client that makes no call learns of a new node, which is later the only one left."""
    client = s.connected_client()
    move_cluster(s)
    client.put("k", "v").succeeds()


@scenario
def refresh_gets_no_response(s: Stage) -> None:
    """Calls keep their working route while the client waits for the status."""
    s.a.stop()
    client = s.connected_client(s.b)
    ended = threading.Event()
    held = [node.on(is_status, before(ended.wait), ALWAYS) for node in (s.b, s.c)]

    def is_refreshing() -> bool:
        client.get("k").succeeds()
        return any(rule.requests for rule in held)

    try:
        s.wait_for(is_refreshing, "the client requests the status again")
        client.put("k", "v").succeeds()
    finally:
        ended.set()


@scenario
def node_is_slow(s: Stage) -> None:
    """Later attempts get more time, so a node that needs four seconds still serves the call."""
    s.a.on(is_read, before(lambda: time.sleep(4)), ALWAYS)
    s.client().get("k").succeeds()


@scenario
def node_is_behind_a_narrow_link(s: Stage) -> None:
    """A response that keeps arriving is not cut off at the end of an attempt's time."""

    recorded: list[Response] = []

    def record(exchange: Exchange) -> Response:
        recorded.append(exchange.apply())
        return recorded[-1]

    def trickle(exchange: Exchange) -> Response:
        response = recorded[0]
        exchange.connection.sendall(response.head())
        for start in range(0, len(response.body), 4096):
            exchange.connection.sendall(response.body[start : start + 4096])
            time.sleep(0.2)
        raise DisconnectError

    s.store.put("k", "v" * 100_000)
    client = s.connected_client()
    # A busy real node takes seconds for a large value, and the client would rightly give up on that silence.
    recording = s.a.on(is_read, record, ALWAYS)
    client.get("k").succeeds()
    recording.end()
    slow = s.a.on(is_read, trickle, ALWAYS)
    client.get("k").succeeds()
    expect_equal(len(slow.requests), 1)


@scenario
def node_is_overloaded(s: Stage) -> None:
    """A write is retried after a 429."""
    s.a.on(is_write, responses.QUEUE_FULL, times=2)
    s.client().put("k", "v").succeeds()


@scenario
def node_keeps_refusing(s: Stage) -> None:
    """The pauses between attempts grow, and the call ends as unavailable."""
    client = s.connected_client(timeout_ms=SHORT_TIMEOUT_MS)
    refusals = s.a.on(is_read, responses.NO_LEADER, ALWAYS)
    client.get("k").fails_with("unavailable")
    expect(len(refusals.requests) <= 50, f"two seconds have at most 50 attempts, not {len(refusals.requests)}")


@scenario
def node_closes_an_idle_connection(s: Stage) -> None:
    """A connection that was closed while idle puts no write in doubt."""
    client = s.client()
    client.put("k", "v").succeeds()
    s.a.drop_connections()
    time.sleep(1)
    client.put("k", "v", if_absent=True).fails_with("condition_failed")
