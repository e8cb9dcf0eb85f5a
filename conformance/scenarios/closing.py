"""A lock is held and renewed until its task has ended, or the timeout has passed."""

from __future__ import annotations

import time

from .. import responses
from ..checks import expect, expect_equal
from ..handles import Client, Task
from ..messages import Request
from ..rules import ALWAYS, before, is_write
from ..stage import SHORT_TIMEOUT_MS, Stage, scenario
from .locks import LONG_TTL_MS, TTL_MS, is_waiting
from .recoveries import is_write_of, record_statuses
from .starts import start_objects

LOOP_TIMEOUT_MS = 8_000  # half of it is enough for a task to end, even on a busy machine


def start_tasks(holder: Client, candidate: Client, ttl_ms: int, **options: bool) -> dict[str, Task]:
    """Returns two running tasks by their keys. They go on after they are told to stop."""
    tasks = {
        "lock": holder.with_lock("lock", ttl_ms, linger=True, **options),
        "leader": candidate.campaign("leader", ttl_ms, linger=True, **options),
    }
    for task in tasks.values():
        task.opened().reports(True)
    return tasks


def expect_locks_to_outlast(s: Stage, tasks: dict[str, Task]) -> None:
    for task in tasks.values():
        task.lingers()
    renewals = [record_statuses(s, is_write_of(key)) for key in tasks]
    s.wait_for(lambda: all(200 in statuses for statuses in renewals), "the locks are still renewed")
    for task in tasks.values():
        task.put("k", "last step").succeeds()
        task.finish()


def is_release(request: Request) -> bool:
    return request.method == "DELETE"


def expect_releases(s: Stage, count: int) -> None:
    s.wait_for(lambda: len(s.cluster.requests(is_release)) >= count, "the locks are released")


@scenario
def tasks_are_stopped(s: Stage) -> None:
    """After an abort, or the close of an election, each lock stays usable until its task has ended."""
    client = s.client()
    tasks = start_tasks(client, client, TTL_MS)
    closes = [task.close() for task in tasks.values()]
    expect_locks_to_outlast(s, tasks)
    for close in closes:
        close.succeeds()
    expect_equal(s.store.get("leader"), None)
    expect_releases(s, len(tasks))


@scenario
def tasks_run_when_the_client_closes(s: Stage) -> None:
    """The locks and the client stay usable until the tasks have ended. Each of two closes waits for the releases."""
    client = s.client()
    tasks = start_tasks(client, client, TTL_MS)
    closes = [client.close(), client.close()]
    tasks["lock"].lingers()
    client.put("k", "v").succeeds()
    client.lock("another", TTL_MS).opening.fails_with("unavailable")
    expect(not any(close.ends_within(0) for close in closes), "close waits for the tasks")
    expect_locks_to_outlast(s, tasks)
    for close in closes:
        close.succeeds()
        expect_equal([s.store.get(key) for key in tasks], [None, None])


@scenario
def tasks_close_their_clients(s: Stage) -> None:
    """Each lock stays usable until its task has ended, and is then released."""
    tasks = start_tasks(s.client(), s.client(), TTL_MS, closes_client=True)
    expect_locks_to_outlast(s, tasks)
    expect_releases(s, len(tasks))


@scenario
def tasks_outlast_the_timeout_of_a_close(s: Stage) -> None:
    """The close warns and returns. The locks fence no more writes, and are left to expire."""
    client = s.connected_client(timeout_ms=SHORT_TIMEOUT_MS)
    tasks = start_tasks(client, client, LONG_TTL_MS)
    client.close().succeeds()
    for key, task in tasks.items():
        s.expect_warning(key)
        task.put("k", "v").fails_with("lock_lost", "unavailable")
        expect(s.store.get(key), f"the key {key} stays while its task runs")
        task.finish()


@scenario
def tasks_end_just_after_the_timeout_of_a_close(s: Stage) -> None:
    """The close still waits for the releases, because a loop may end only at its first refused write."""
    client = s.connected_client(timeout_ms=LOOP_TIMEOUT_MS)
    tasks = start_tasks(client, client, LONG_TTL_MS)
    s.a.on(is_release, before(lambda: time.sleep(0.3)), ALWAYS)
    close = client.close()
    for key in tasks:
        s.expect_warning(key)
    for task in tasks.values():
        task.finish()
    close.succeeds()
    expect_equal([s.store.get(key) for key in tasks], [None, None])


@scenario
def leader_writes_until_it_is_refused(s: Stage) -> None:
    """A leader that never checks its lock is refused before the timeout of a close, which then releases the lock."""
    client = s.connected_client(timeout_ms=LOOP_TIMEOUT_MS)
    client.campaign("leader", LONG_TTL_MS, writes="k").opened()
    s.wait_for(lambda: s.store.get("k"), "the leader writes")
    client.close().succeeds()
    expect_equal(s.store.get("leader"), None)
    s.expect_no_warning("leader")


@scenario
def leader_writes_late_in_a_close(s: Stage) -> None:
    """A leader that checks its lock may still write after the time that is given to one that does not."""
    client = s.connected_client(timeout_ms=2 * LOOP_TIMEOUT_MS)
    election = client.campaign("leader", LONG_TTL_MS, linger=True).opened()
    election.reports(True)
    election.put("k", "first step").succeeds()  # the first write of a term is allowed even without a check
    close = client.close()
    election.lingers()
    expect(not close.ends_within(0.6 * LOOP_TIMEOUT_MS / 1000), "close waits for the task")
    election.put("k", "last step").succeeds()
    election.finish()
    close.succeeds()


@scenario
def task_is_cut_short_by_a_close(s: Stage) -> None:
    """The task ends, and its call reports no success if the task has found its lock not held."""
    client = s.client()
    task = client.with_lock("lock", LONG_TTL_MS).opened()
    task.reports(True)
    client.close().succeeds()
    outcome = task.outcome()
    expect(not outcome["succeeded"] or outcome["held"], "the call does not report half a job as done")


@scenario
def tasks_wait_for_the_close_of_their_clients(s: Stage) -> None:
    """Neither close waits for the task that has called it, and the locks are released."""
    tasks = [
        s.client().with_lock("lock", LONG_TTL_MS, awaits_close=True),
        s.client().campaign("leader", LONG_TTL_MS, awaits_close=True),
    ]
    for task in tasks:
        task.opened().reports(True, False)
    s.wait_for(lambda: not s.store.get("lock") and not s.store.get("leader"), "the locks are released")


@scenario
def tasks_go_on_after_the_close_of_their_clients(s: Stage) -> None:
    """A task that has waited for the close may have other workers, so its lock stays usable until it has ended."""
    tasks = start_tasks(s.client(), s.client(), TTL_MS, awaits_close=True)
    expect_locks_to_outlast(s, tasks)
    expect_releases(s, len(tasks))


@scenario
def task_finishes_while_a_close_ends_other_objects(s: Stage) -> None:
    """The call succeeds, because the task has used neither the watch nor the cache that the close ends."""
    client = s.client()
    client.watch("data/").opened()
    client.cache("data/").opened()
    task = client.with_lock("lock", LONG_TTL_MS, unaware=True).opened()
    witness = client.campaign("leader", LONG_TTL_MS, linger=True).opened()
    for each in (task, witness):
        each.reports(True)
    close = client.close()
    witness.lingers()
    for each in (task, witness):
        each.finish()
    expect_equal(task.outcome().get("error"), None)
    close.succeeds()


@scenario
def objects_are_closed(s: Stage) -> None:
    """Their own close, or that of their client, deletes their keys and ends the calls of their listeners."""
    for closes_client in (False, True):
        client = s.client()
        objects = [each.opened() for each in start_objects(client)]
        for each in [client] if closes_client else objects:
            each.close().succeeds()
        expect_equal([s.store.get(key) for key in ("lock", "lease", "instance", "service")], [None] * 4)
        notifications = [each.notifications.copy() for each in objects]
        witness = s.client().watch("data/").opened()
        s.store.put("data/k", "v")
        witness.delivers(("data/k", "v"))
        expect_equal([each.notifications for each in objects], notifications)


@scenario
def waiters_wait_when_the_client_closes(s: Stage) -> None:
    """The waits for a lock and for the name of a registration fail, and a candidate ends."""
    for key in ("lock", "leader", "instance"):
        s.store.put_expiring(key, "rival", LONG_TTL_MS)
    client = s.client()
    election = client.campaign("leader", LONG_TTL_MS).opened()
    waiters = [client.lock("lock", LONG_TTL_MS), client.register("instance", LONG_TTL_MS, "service", "address")]
    s.wait_for(lambda: len(s.cluster.requests(is_waiting)) > 1, "the client waits")
    s.expect_warning("instance")
    client.close().succeeds()
    for waiter in waiters:
        waiter.opening.fails_with("unavailable")
    election.ends()


@scenario
def release_is_refused(s: Stage) -> None:
    """The close warns that the key is left to expire."""
    lock = s.client().lock("lock", LONG_TTL_MS).opened()
    s.a.on(is_write, responses.STORE_FULL, ALWAYS)
    lock.close().succeeds()
    s.expect_warning("lock")
