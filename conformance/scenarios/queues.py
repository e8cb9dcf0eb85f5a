"""A write keeps its place in the leader's queue, but does not wait for a node that has failed."""

from __future__ import annotations

import threading
import time
from typing import Callable

from .. import responses
from ..calls import Call
from ..checks import POLL_SECONDS, expect, expect_equal
from ..handles import Client
from ..messages import Request, Response
from ..node import Node
from ..rules import ALWAYS, DisconnectError, Exchange, before, is_status, is_write
from ..stage import LONG_TIMEOUT_MS, Stage, scenario
from .locks import TTL_MS
from .recoveries import is_write_of

QUEUE_SECONDS = 6  # beyond a second short attempt
BURST = 40


def timeout_seconds(request: Request) -> float:
    text = request.query["timeout"]
    return float(text[:-2]) / 1000 if text.endswith("ms") else float(text[:-1])


def queue_of(seconds: float) -> Callable[[Exchange], Response]:
    """Each request joins the end of the queue, and leaves it when its timeout has passed."""

    def action(exchange: Exchange) -> Response:
        timeout = timeout_seconds(exchange.request)
        time.sleep(min(timeout, seconds))
        return exchange.apply() if timeout >= seconds else responses.QUEUE_TIMEOUT

    return action


def hang(exchange: Exchange) -> Response:
    exchange.wait_for_hang_up()
    raise DisconnectError


def time_out_first_attempts(node: Node) -> None:
    seen: set[str] = set()

    def is_first_attempt(request: Request) -> bool:
        key = request.headers.get("idempotency-key")
        if not key or key in seen:
            return False
        seen.add(key)
        return True

    node.on(is_first_attempt, responses.QUEUE_TIMEOUT, ALWAYS)


def start_long_attempts(s: Stage, client: Client, node: Node, count: int = 1) -> list[Call]:
    """The node times out the first attempt of each write, and never responds to a later one."""
    time_out_first_attempts(node)
    hanging = node.on(is_write, hang, ALWAYS)
    calls = [client.put(f"k{number}", "v") for number in range(count)]
    s.wait_for(lambda: hanging.requests, "the client repeats a write")
    return calls


@scenario
def write_waits_in_a_long_queue(s: Stage) -> None:
    """After a timeout in the queue, the next attempt gets the remaining time, and the client waits for it."""
    client = s.connected_client()
    queue = s.a.on(is_write, queue_of(QUEUE_SECONDS), ALWAYS)
    client.put("k", "v").succeeds()
    expect(len(queue.requests) <= 2, f"the write joins the queue at most twice, not {len(queue.requests)} times")


@scenario
def writes_wait_in_a_long_queue_together(s: Stage) -> None:
    """Concurrent writes keep their places too, and share their requests for the status."""
    client = s.connected_client()
    earlier, start = len(s.a.requests(is_status)), time.monotonic()

    def wait_for_drain(exchange: Exchange) -> Response:
        """A scripted node serves pipelined requests one at a time, so their waits must not add up."""
        return queue_of(max(0, start + QUEUE_SECONDS - time.monotonic()))(exchange)

    time_out_first_attempts(s.a)
    queue = s.a.on(is_write, wait_for_drain, ALWAYS)
    for call in [client.put(f"k{number}", "v") for number in range(BURST)]:
        call.succeeds()
    keys = [request.headers["idempotency-key"] for request in queue.requests]
    expect(len(keys) == len(set(keys)), "no write joins the queue a third time")
    polls, seconds = len(s.a.requests(is_status)) - earlier, time.monotonic() - start
    expect(polls <= 4 * seconds, f"{seconds:.0f} s have far fewer than {polls} requests for the status")


@scenario
def write_waits_in_the_queue_during_a_new_epoch(s: Stage) -> None:
    """A leader that begins a new epoch keeps its queue, so the write keeps its place."""
    client = s.connected_client()
    drained = threading.Event()
    time_out_first_attempts(s.a)
    queue = s.a.on(is_write, before(lambda: drained.wait(LONG_TIMEOUT_MS / 1000)), ALWAYS)
    call = client.put("k", "v")
    s.wait_for(lambda: queue.requests, "the client repeats the write")
    s.cluster.elect(s.a)
    call.ends_within(QUEUE_SECONDS)
    drained.set()
    call.succeeds()
    expect_equal(len(queue.requests), 1)


@scenario
def leader_freezes_during_a_long_attempt(s: Stage) -> None:
    """The writes leave a frozen leader long before their timeout."""
    calls = start_long_attempts(s, s.connected_client(), s.a, BURST)
    s.a.freeze()
    s.cluster.elect(s.b)
    for call in calls:
        call.succeeds()


@scenario
def leader_is_replaced_during_a_long_attempt(s: Stage) -> None:
    """The write leaves a leader that is cut off from its followers, and still responds to the client."""
    [call] = start_long_attempts(s, s.connected_client(), s.a)
    s.a.status = {"role": "leader", "serving": False, "leader": s.a.id, "epoch": s.cluster.epoch}
    s.cluster.elect(s.b)
    call.succeeds()


@scenario
def follower_freezes_during_a_long_attempt(s: Stage) -> None:
    """The write leaves a frozen follower that was to forward it, although the leader stays the same."""
    s.a.stop()
    s.c.stop()
    [call] = start_long_attempts(s, s.connected_client(s.b, s.c), s.b)
    s.c.start()
    s.b.freeze()
    call.succeeds()


@scenario
def fenced_write_waits_in_a_long_queue(s: Stage) -> None:
    """Renewals overtake the write. The lock is kept, and the write succeeds."""
    lock = s.client().lock("lock", TTL_MS).opened()

    def wait_for_renewals(exchange: Exchange) -> Response:
        earlier = len(s.a.requests(is_write_of("lock")))
        deadline = time.monotonic() + timeout_seconds(exchange.request)
        while len(s.a.requests(is_write_of("lock"))) < earlier + 2:  # the first of them is then applied
            if time.monotonic() >= deadline:
                return responses.QUEUE_TIMEOUT
            time.sleep(POLL_SECONDS)
        return exchange.apply()

    s.a.on(lambda request: request.path == "/v1/batch", wait_for_renewals, ALWAYS)
    lock.put("k", "v").succeeds()
    expect(lock.is_held(), "the lock is held")
