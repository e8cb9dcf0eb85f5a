"""Elections and registrations."""

from __future__ import annotations

import asyncio
import queue
import threading
import warnings
from typing import Any
from unittest import mock

from support.cases import PATIENCE, URL, ClusterCase, FakeNodeCase, WithAsyncClient, eventually
from support.fake_node import Reply, Seen, problem, written

import quorate
from quorate import Op
from quorate._blocking.runtime import BlockingRuntime


class KeeperCase(ClusterCase):
    def setUp(self) -> None:
        super().setUp()
        self.start_patch(mock.patch("quorate._core.keeper.PAUSE_AFTER_FAILURE_SECONDS", 0.01))
        self.start_patch(mock.patch("quorate._core.claim.RENEWAL_SHARE", 1))


class Registrations(KeeperCase):
    def register(self, client: quorate.Client) -> quorate.Registration:
        return client.register(self.key, 600, {self.prefix + "s/a": "1", self.prefix + "s/b": "2"})

    def registered(self) -> list[str]:
        return [entry.text for entry in self.client.list(self.prefix + "s/")]

    def test_the_keys_return_after_each_loss_until_the_registration_is_closed(self) -> None:
        with self.register(self.client) as registration:
            self.assertEqual((registration.held, self.registered()), (True, ["1", "2"]))
            for _ in range(2):
                self.client.delete(self.key)
                eventually(lambda: self.registered() == ["1", "2"] and registration.held)
        self.assertEqual((registration.held, registration.wait_ended(0), self.registered()), (False, True, []))

    def test_a_name_that_is_taken_after_a_loss_is_waited_for(self) -> None:
        with self.register(self.client) as registration, self.assertLogs("quorate") as logs:
            self.client.batch([Op.delete(self.prefix + "s/a"), Op.delete(self.prefix + "s/b")])
            self.client.put(self.key, "another process", ttl=600)
            eventually(lambda: any("will keep trying" in line for line in logs.output))
            self.assertFalse(registration.held)
            self.client.delete(self.key)
            eventually(lambda: self.registered() == ["1", "2"])

    def test_values_that_are_refused_leave_no_lease(self) -> None:
        self.assertRaises(quorate.RejectedError, self.client.register, self.key, 600, {"k" * 1000: "v"})
        self.assertIsNone(self.client.get(self.key))

    def test_closing_the_client_deletes_the_keys(self) -> None:
        with self.open(URL) as client:
            self.register(client)
        self.assertEqual(self.registered(), [])


class AsyncRegistrations(WithAsyncClient, Registrations):
    pass


class Elections(KeeperCase):
    def test_the_next_candidate_leads_only_after_the_task_of_a_closed_one_has_returned(self) -> None:
        steps: queue.SimpleQueue[object] = queue.SimpleQueue()

        def lead(lock: quorate.Lock) -> None:
            steps.put(("leads", self.client.holder(self.key)))
            lock.wait_ended()
            steps.put(("stops", self.client.holder(self.key)))

        with self.open(URL) as client:
            first = client.campaign(self.key, 600, lead, value="a")
            self.assertEqual(steps.get(timeout=PATIENCE), ("leads", "a"))
            second = self.client.campaign(self.key, 600, lead, value="b")
            self.assertEqual((first.is_leader, second.is_leader), (True, False))
        self.assertEqual([steps.get(timeout=PATIENCE) for _ in range(2)], [("stops", "a"), ("leads", "b")])
        second.close()
        self.assertIsNone(self.client.holder(self.key))

    def test_a_task_resigns_by_raising_or_returning_and_may_close_its_election(self) -> None:
        tokens, created = [], threading.Event()

        def lead(lock: quorate.Lock) -> None:
            tokens.append(lock.token)
            if len(tokens) == 1:
                raise SystemExit
            if len(tokens) == 3 and created.wait():
                election.close()

        with self.assertLogs("quorate", "ERROR") as logs, warnings.catch_warnings(record=True) as caught:
            warnings.simplefilter("always", ResourceWarning)
            election = self.client.campaign(self.key, 600, lead)
            created.set()
            self.assertTrue(election.wait_ended(PATIENCE))
        self.assertEqual((len(set(tokens)), len(logs.output)), (3, 1))
        self.assertEqual([each for each in caught if self.key in str(each.message)], [])

    def test_a_task_that_ignores_the_close_keeps_its_key_until_it_returns(self) -> None:
        finished = threading.Event()
        election = self.client.campaign(self.key, 600, lambda _: finished.wait(), value="a")
        eventually(lambda: election.is_leader)
        with mock.patch.object(election._keeper._calls, "timeout", 0.01):
            election.close()
        self.assertEqual((election.is_leader, self.client.holder(self.key)), (False, "a"))
        finished.set()
        self.assertTrue(election.wait_ended(PATIENCE))
        self.assertIsNone(self.client.holder(self.key))

    def test_a_candidate_outlasts_a_moment_without_a_free_thread(self) -> None:
        spawn, failures = BlockingRuntime.spawn, [RuntimeError("can't start new thread")]

        def fail_once(runtime: BlockingRuntime, coroutine: Any, name: str) -> object:
            if name == "quorate-renew" and failures:
                coroutine.close()
                raise failures.pop()
            return spawn(runtime, coroutine, name)

        self.start_patch(mock.patch.object(BlockingRuntime, "spawn", fail_once))
        with self.client.campaign(self.key, 600, quorate.Lock.wait_ended) as election:
            eventually(lambda: election.is_leader)
        self.assertEqual(failures, [])

    def test_a_cache_is_updated_while_a_block_finishes_its_step(self) -> None:
        cache, closer = self.client.cache(self.prefix), threading.Thread(target=self.client.close)
        with self.client.lock(self.key, 600) as lock:
            closer.start()
            lock.wait_ended()
            lock.write(Op.put(self.key + "2", "v"))
            eventually(lambda: cache.get(self.key + "2"))
        closer.join()
        self.assertFalse(cache.is_current)

    def test_a_waiting_candidate_leaves_the_queue(self) -> None:
        lead = mock.Mock()
        with self.client.lock(self.key, 600):
            self.client.campaign(self.key, 600, lead).close()
        self.assertIsNone(self.client.get(self.key))
        lead.assert_not_called()

    def test_an_async_task_is_cancelled_before_its_lock_is_released(self) -> None:
        async def main() -> list[str | None]:
            holders, leading = [], asyncio.Event()

            async def lead(_: quorate.AsyncLock) -> None:
                try:
                    leading.set()
                    await asyncio.Event().wait()
                finally:
                    holders.append(await client.holder(self.key))

            async with quorate.AsyncClient(URL, timeout=PATIENCE) as client:
                async with client.campaign(self.key, 600, lead, value="a") as election:
                    await leading.wait()
                    self.assertTrue(election.is_leader)
                return [*holders, await client.holder(self.key)]

        self.assertEqual(asyncio.run(main()), ["a", None])

    def test_an_async_task_goes_on_after_it_has_closed_its_election_or_its_client(self) -> None:
        async def main(closes_client: bool) -> list[object]:
            steps: list[object] = []

            async def lead(lock: quorate.AsyncLock) -> None:
                await (client if closes_client else await opened).close()
                steps.extend([lock.held, await asyncio.to_thread(self.client.holder, self.key)])

            async with quorate.AsyncClient(URL, timeout=10 * PATIENCE) as client:
                opened = asyncio.ensure_future(client.campaign(self.key, 600, lead, value="a"))
                self.assertTrue(await (await opened).wait_ended(PATIENCE))
            return [*steps, self.client.holder(self.key)]

        for closes_client in (False, True):
            with self.subTest(closes_client=closes_client):
                self.assertEqual(asyncio.run(main(closes_client)), [False, "a", None])

    def test_an_async_task_that_has_closed_its_election_is_cancelled_by_another_close(self) -> None:
        async def main() -> None:
            closed = asyncio.Event()

            async def lead(_: quorate.AsyncLock) -> None:
                await (await opened).close()
                closed.set()
                await asyncio.Event().wait()

            async with quorate.AsyncClient(URL, timeout=10 * PATIENCE) as client:
                opened = asyncio.ensure_future(client.campaign(self.key, 600, lead))
                await asyncio.wait_for(closed.wait(), PATIENCE)
                await asyncio.wait_for((await opened).close(), PATIENCE)

        asyncio.run(main())
        self.assertIsNone(self.client.holder(self.key))


class SlowTasks(FakeNodeCase):
    def test_closing_the_client_gives_the_release_a_timeout_of_its_own(self) -> None:
        self.start_patch(mock.patch("quorate._blocking.runtime.MAX_BLOCK_SECONDS", 0.001))  # to notice the clock
        timeout, leading = 10 * PATIENCE, threading.Event()

        def lead(lock: quorate.Lock) -> None:
            leading.set()
            lock.wait_ended()
            self.advance_clock(0.6 * timeout)

        def refuse_slowly(_: Seen) -> Reply:
            self.advance_clock(0.6 * timeout)
            return problem(503)

        client = self.connect(written(), refuse_slowly, *[problem(503)] * 3, written(), timeout=timeout)
        client.campaign("leader", 10 * timeout, lead)
        eventually(leading.is_set)
        client.close()
        self.assertEqual([request.method for request in self.node.requests], ["PUT", *["DELETE"] * 5])

    def test_a_task_that_never_checks_its_lock_may_commit_late_in_a_close_but_not_loop(self) -> None:
        timeout, steps = 10 * PATIENCE, list[str]()

        def lead(lock: quorate.Lock) -> None:
            client.close()
            self.advance_clock(0.6 * timeout)
            for step in ("first", "second"):
                lock.write(Op.put("k", step))
                steps.append(step)

        client = self.connect(written(results=[{}, {}]), timeout=timeout)
        client.campaign("leader", 10 * timeout, lead).wait_ended()
        self.assertEqual(steps, ["first"])

    def test_a_close_in_a_block_of_the_leaders_lock_on_another_thread_releases_other_keys_at_once(self) -> None:
        timeout, released, waits = 10 * PATIENCE, threading.Event(), list[bool]()
        locks: queue.SimpleQueue[quorate.Lock] = queue.SimpleQueue()

        def lead(lock: quorate.Lock) -> None:
            locks.put(lock)
            waits.append(released.wait(PATIENCE))

        def release(_: Seen) -> Reply:
            released.set()
            return written()

        client = self.connect(written(), written(), release, timeout=timeout)
        client.lease("lease", 10 * timeout)
        client.campaign("leader", 10 * timeout, lead)
        with locks.get(timeout=PATIENCE):
            client.close()
        self.assertEqual(waits, [True])


class RefusedElections(FakeNodeCase):
    def test_a_full_store_is_waited_out_but_a_forbidden_key_ends_the_election(self) -> None:
        self.start_patch(mock.patch("quorate._core.keeper.PAUSE_AFTER_FAILURE_SECONDS", 0.01))
        election = self.connect(problem(507), problem(403)).campaign("leader", 600, mock.Mock())
        with self.assertRaises(quorate.RejectedError) as raised:
            election.wait_ended(PATIENCE)
        self.assertEqual(raised.exception.problem["status"], 403)


class AsyncRefusedElections(WithAsyncClient, RefusedElections):
    pass
