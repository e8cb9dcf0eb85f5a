"""How `AsyncClient` behaves towards its event loop and many tasks."""

from __future__ import annotations

import asyncio
import gc
import itertools
import socket
import threading
import warnings
import weakref
from collections.abc import Awaitable, Coroutine
from concurrent.futures import ThreadPoolExecutor
from typing import Any, Callable
from unittest import mock

from support.cases import PATIENCE, FakeNodeCase, eventually
from support.fake_node import ABSENT, FakeNode, Reply, Script, Seen, entry, event, ok, problem, stream, written

import quorate


class EventLoops(FakeNodeCase):
    def connect_async(self, *responses: Script) -> quorate.AsyncClient:
        self.node = FakeNode(self, *responses)
        return quorate.AsyncClient(self.node.url, timeout=PATIENCE)

    def limit_calls(self, limit: int) -> None:
        self.start_patch(mock.patch("quorate._asyncio.runtime.AsyncioRuntime.max_calls", limit))

    def put_concurrently(self, client: quorate.AsyncClient, count: int) -> set[type]:
        async def main() -> list[object]:
            return await asyncio.gather(*(client.put("k", "v") for _ in range(count)), return_exceptions=True)

        return set(map(type, asyncio.run(main())))

    def test_a_client_outlives_its_loop_but_its_connections_do_not(self) -> None:
        client = self.connect_async(entry("v"))
        for _ in range(2):
            self.assertEqual(asyncio.run(client.get("k")).text, "v")
            eventually(lambda: not self.node.connections)
        asyncio.run(client.close())
        self.assertRaisesRegex(quorate.UnavailableError, "closed", asyncio.run, client.get("k"))

    def test_a_loop_that_is_dropped_without_being_closed_is_collected_with_its_connections(self) -> None:
        warnings.simplefilter("ignore", ResourceWarning)
        client, loop = self.connect_async(written()), asyncio.new_event_loop()
        loop.run_until_complete(client.put("k", "v"))
        reference = weakref.ref(loop)
        del loop
        gc.collect()
        self.assertIsNone(reference())
        eventually(lambda: not self.node.connections)

    def test_a_block_keeps_its_renewals_when_a_shutdown_cancels_all_tasks(self) -> None:
        async def main() -> None:
            async with self.connect_async(written(results=[{}, {}])) as client, client.lock("job", 600) as lock:
                await asyncio.sleep(0)
                for task in asyncio.all_tasks() - {asyncio.current_task()}:
                    task.cancel()
                await asyncio.to_thread(eventually, lambda: len(self.node.requests) > 3)
                await lock.write(quorate.Op.put("k", "v"))

        self.start_patch(mock.patch("quorate._core.claim.RENEWAL_SHARE", 1))
        asyncio.run(main())
        self.assertIn("DELETE", [request.method for request in self.node.requests])

    def test_a_close_does_not_wait_for_a_block_that_awaits_it_through_another_task(self) -> None:
        wrappers: dict[str, Callable[[Coroutine[Any, Any, None]], Awaitable[object]]] = {
            "task": asyncio.create_task,
            "wait_for": lambda close: asyncio.wait_for(close, PATIENCE),
            "wait": lambda close: asyncio.wait([asyncio.create_task(close)]),
            "shield": asyncio.shield,
            "gather": lambda close: asyncio.gather(close, asyncio.sleep(0)),
            "nested": lambda close: asyncio.wait_for(asyncio.shield(close), PATIENCE),
        }

        async def main(name: str) -> None:
            client = self.connect_async(written(results=[{}, {}]))
            async with client.lock("job", 600) as lock:
                await wrappers[name](client.close())
                await lock.write(quorate.Op.put("k", "last step"))

        for name in wrappers:
            with self.subTest(name):
                asyncio.run(main(name))
                self.assertEqual([request.method for request in self.node.requests], ["PUT", "POST", "DELETE"])

    def test_a_close_waits_for_a_block_that_has_only_started_it(self) -> None:
        async def main() -> None:
            client = self.connect_async(written())
            async with client.lock("job", 600) as lock:
                close = asyncio.create_task(client.close())
                await lock.wait_ended()
                await asyncio.sleep(0.1)
                self.assertFalse(close.done())
            await close

        asyncio.run(main())

    def test_an_unreachable_client_closes_its_connections(self) -> None:
        async def main() -> None:
            await self.connect_async(written()).put("k", "v")
            gc.collect()
            await asyncio.to_thread(eventually, lambda: not self.node.connections)

        asyncio.run(main())

    def test_a_connection_that_was_closed_while_the_loop_was_blocked_puts_no_write_in_doubt(self) -> None:
        async def main() -> None:
            client = self.connect_async(written(), problem(412))
            await client.put("k", "v")
            self.node.requests[0].connection.shutdown(socket.SHUT_RDWR)
            eventually(lambda: not self.node.connections)
            self.advance_clock(1)
            await client.put("k", "v", if_absent=True)

        self.assertRaises(quorate.ConditionFailedError, asyncio.run, main())

    def test_a_loop_that_was_stopped_during_the_close_releases_its_locks_when_it_resumes(self) -> None:
        client, loop = self.connect_async(written()), asyncio.new_event_loop()
        self.addCleanup(loop.close)
        lock = loop.run_until_complete(client.lock("job", 600))
        asyncio.run(client.close())
        self.assertTrue(loop.run_until_complete(lock.wait_ended(PATIENCE)))
        while tasks := asyncio.all_tasks(loop):
            loop.run_until_complete(asyncio.wait(tasks))
        self.assertEqual([request.method for request in self.node.requests], ["PUT", "DELETE"])

    def test_a_lock_refuses_another_loop(self) -> None:
        lock = asyncio.run(self.connect_async(written()).lock("job", 600))
        self.assertRaisesRegex(RuntimeError, "only in the event loop", asyncio.run, lock.release())

    def test_no_thread_is_started(self) -> None:
        client, starters, start = self.connect_async(written()), [], threading.Thread.start

        def record(thread: threading.Thread) -> None:
            starters.append(threading.current_thread())
            start(thread)

        async def main() -> None:
            async with client, client.lock("job", 600):
                pass

        with mock.patch.object(threading.Thread, "start", record):
            asyncio.run(main())
        self.assertNotIn(threading.current_thread(), starters)

    def test_a_busy_default_executor_delays_no_lookup(self) -> None:
        node, finished = FakeNode(self, written()), threading.Event()

        async def main() -> None:
            asyncio.get_running_loop().set_default_executor(ThreadPoolExecutor(1))
            asyncio.get_running_loop().run_in_executor(None, finished.wait)
            try:
                async with quorate.AsyncClient(node.url.replace("127.0.0.1", "localhost"), timeout=PATIENCE) as client:
                    await client.put("k", "v")
            finally:
                finished.set()

        asyncio.run(main())

    def test_a_search_outlives_its_cancelled_caller(self) -> None:
        async def main() -> None:
            async with self.connect_async(written()) as client:
                impatient = asyncio.create_task(client.put("k", "v"))
                while not client._sessions.current().calls.router._search:
                    await asyncio.sleep(0)
                impatient.cancel()
                await asyncio.to_thread(eventually, lambda: self.node.probes)
                await client.put("k", "v")

        asyncio.run(main())
        self.assertEqual((len(self.node.probes), len(self.node.requests)), (1, 1))

    def test_a_burst_shares_one_search_and_few_connections_and_its_queue_does_not_time_out(self) -> None:
        def slow(_: Seen) -> Reply:
            self.advance_clock(PATIENCE / 10)
            return written()

        self.limit_calls(1)
        self.assertEqual(self.put_concurrently(self.connect_async(slow), 20), {quorate.WriteResult})
        self.limit_calls(3)
        self.put_concurrently(self.connect_async(written()), 20)
        self.assertEqual(len(self.node.probes), 1)
        self.assertLessEqual(len({request.port for request in self.node.requests}), 3)

    def test_a_burst_of_locks_takes_few_connections(self) -> None:
        async def main() -> None:
            async with self.connect_async(written()) as client:
                locks = await asyncio.gather(*(client.lock(f"job/{number}", 600) for number in range(20)))
                await asyncio.gather(*(lock.release() for lock in locks))

        self.start_patch(mock.patch("quorate._core.claim_limits.MAX_REQUESTS", 3))
        asyncio.run(main())
        self.assertEqual(len(self.node.requests), 40)
        self.assertLessEqual(len({request.port for request in self.node.requests}), 3)

    def test_further_waiters_for_a_lock_queue_in_the_client_until_their_wait_or_the_client_ends(self) -> None:
        async def main() -> list[object]:
            async with self.connect_async(Seen.wait_for_hang_up, problem(412)) as client:
                waiters = asyncio.gather(*(client.lock("job", 600) for _ in range(5)), return_exceptions=True)
                await asyncio.to_thread(eventually, lambda: self.node.requests)
                with self.assertRaises(quorate.ConditionFailedError):
                    await client.lock("job", 600, wait=0.01)
            return await waiters

        self.start_patch(mock.patch("quorate._core.claim_limits.MAX_WAITERS_PER_LOCK", 1))
        self.assertEqual(set(map(type, asyncio.run(main()))), {quorate.UnavailableError})
        owners = {request.body for request in self.node.requests if request.method == "PUT"}
        self.assertEqual(len(owners), 2)

    def test_a_turn_does_not_time_out_behind_the_first_attempts_of_a_burst(self) -> None:
        writes = itertools.count()

        def respond(request: Seen) -> Reply:
            if request.method == "GET":
                return entry("v")
            self.advance_clock(PATIENCE / 10)
            return problem(412) if next(writes) <= 30 else written()

        async def replace(transaction: quorate.AsyncTransaction) -> None:
            await transaction.get("k")
            transaction.put("k", "v")

        async def main() -> None:
            async with self.connect_async(respond) as client:
                await asyncio.gather(*(client.transact(replace) for _ in range(30)))

        self.limit_calls(1)
        asyncio.run(main())
        self.assertEqual(next(writes), 61)

    def test_queued_calls_fail_together_in_an_outage(self) -> None:
        def refuse(_: Seen) -> Reply:
            self.advance_clock(PATIENCE / 2)
            return problem(503)

        self.limit_calls(1)
        self.assertEqual(self.put_concurrently(self.connect_async(refuse), 20), {quorate.UnavailableError})
        self.assertEqual(len(self.node.requests), 2)

    def test_cancelled_calls_return_their_permits(self) -> None:
        async def main() -> None:
            client = self.connect_async(written())
            queued = [asyncio.create_task(client.put("k", "v")) for _ in range(2)]
            await client.put("k", "v")  # hands its permit to the first task
            for task in reversed(queued):
                task.cancel()
            await asyncio.wait_for(client.put("k", "v"), PATIENCE)

        self.limit_calls(1)
        asyncio.run(main())
        self.assertEqual(len(self.node.requests), 2)

    def test_stalled_writes_hold_up_neither_reads_nor_locks(self) -> None:
        async def main() -> None:
            client = self.connect_async(Seen.wait_for_hang_up, ABSENT, written())
            stalled = asyncio.create_task(client.put("k", "v"))
            await asyncio.to_thread(eventually, lambda: self.node.requests)
            await client.get("k")
            async with client.lock("job", 600):
                self.assertFalse(stalled.done())

        self.limit_calls(1)
        asyncio.run(main())

    def test_a_listing_goes_on_after_a_cancellation(self) -> None:
        async def main() -> list[str]:
            names = self.connect_async(ok(keys=[{"key": "a"}], prefixes=[], next=None)).children()
            first = asyncio.ensure_future(names.__anext__())
            await asyncio.sleep(0)
            first.cancel()
            await asyncio.wait([first])
            return [name async for name in names]

        self.assertEqual(asyncio.run(main()), ["a"])

    def test_a_watch_that_is_not_read_stops_reading_and_loses_nothing(self) -> None:
        text = "id: 1.1\n\n" + "".join(event(version, value="v" * 50_000) for version in range(2, 22))

        async def main() -> list[int]:
            async with self.connect_async(stream(text, ends=False)).watch() as watch:
                transport = watch._subscription._scope.connection._transport
                await asyncio.to_thread(eventually, lambda: not transport.is_reading())
                return [(await watch.next()).entry.revision.version for _ in range(20)]

        self.assertEqual(asyncio.run(main()), list(range(2, 22)))
        self.assertEqual(len(self.node.requests), 1)

    def test_the_blocking_client_refuses_an_async_function(self) -> None:
        async def function(transaction: quorate.Transaction) -> None:
            transaction.delete("k")

        self.assertRaisesRegex(TypeError, "AsyncClient", self.connect(written()).transact, function)
