"""What a live copy does beyond the conformance suite: listeners, closing, and its own clock."""

from __future__ import annotations

import asyncio
import queue
import sys
import threading
from datetime import datetime, timezone
from unittest import mock

from support.cases import PATIENCE, URL, ClusterCase, FakeNodeCase, WithAsyncClient, eventually
from support.fake_node import Reply, Seen, event, ok, problem, stream

import quorate
from quorate import Event, Op
from quorate._core.lag import MAX_LAG_SECONDS
from quorate._core.stream import Stream


def summary(events: list[Event]) -> list[tuple[str, str, bool]]:
    return [(each.type, each.entry.key.rpartition("/")[2], each.more) for each in events]


class Caches(ClusterCase):
    def listen(self, cache: quorate.Cache) -> queue.SimpleQueue[list[Event]]:
        calls: queue.SimpleQueue[list[Event]] = queue.SimpleQueue()
        cache.add_listener(calls.put)
        return calls

    def test_each_listener_starts_with_the_keys_of_that_moment(self) -> None:
        with self.client.cache(self.prefix) as cache:
            first = self.listen(cache)
            self.assertEqual(first.get_nowait(), [])
            self.client.batch([Op.put(self.prefix + "b", "1"), Op.put(self.prefix + "a", "2")])
            self.assertEqual(summary(first.get(timeout=PATIENCE)), [("put", "b", True), ("put", "a", False)])
            self.assertEqual(summary(self.listen(cache).get_nowait()), [("put", "a", True), ("put", "b", False)])
            self.assertEqual([entry.text for entry in cache.entries().values()], ["2", "1"])

    def test_more_keys_than_fit_on_a_page_are_loaded(self) -> None:
        for start in (0, 600):
            self.client.batch(Op.put(f"{self.prefix}{number}", "v") for number in range(start, start + 600))
        with self.client.cache(self.prefix) as cache:
            self.assertEqual(len(cache.entries()), 1200)

    def test_a_listener_that_raises_is_logged_and_stays(self) -> None:
        listener = mock.Mock(side_effect=ZeroDivisionError)
        with self.client.cache(self.prefix) as cache, self.assertLogs("quorate", "ERROR") as logs:
            cache.add_listener(listener)
            later = self.listen(cache)
            self.client.put(self.key, "v")
            eventually(lambda: later.qsize() == 2)
        self.assertEqual((listener.call_count, len(logs.output)), (2, 2))

    def test_a_closed_cache_is_stale_but_readable(self) -> None:
        self.client.put(self.key, "v")
        for close in (lambda _, cache: cache.close(), lambda client, _: client.close()):
            client = self.open(URL)
            cache = client.cache(self.prefix)
            close(client, cache)
            self.assertEqual((cache.is_current, cache.get(self.key).text), (False, "v"))
            self.assertLessEqual(cache.stale_since, datetime.now(timezone.utc))
        self.assertRaisesRegex(quorate.UnavailableError, "closed", client.cache, self.prefix)


class AsyncCaches(WithAsyncClient, Caches):
    pass


class ListenersThatCallBack(ClusterCase):
    def test_a_listener_may_add_a_listener_and_close_the_client(self) -> None:
        client, nested, closed = self.open(URL), mock.Mock(), threading.Event()
        cache = client.cache(self.prefix)

        def listener(events: list[Event]) -> None:
            if events:
                cache.add_listener(nested)
                client.close()
                closed.set()

        cache.add_listener(listener)
        self.client.put(self.key, "v")
        self.assertTrue(closed.wait(PATIENCE))
        nested.assert_called_once()

    def test_an_async_listener_may_add_a_listener_and_close_the_client(self) -> None:
        async def main() -> None:
            client, nested, closed = quorate.AsyncClient(URL, timeout=PATIENCE), mock.Mock(), asyncio.Event()
            cache = await client.cache(self.prefix)

            async def listener(events: list[Event]) -> None:
                if events:
                    await cache.add_listener(nested)
                    await client.close()
                    closed.set()

            await cache.add_listener(listener)
            self.client.put(self.key, "v")
            await asyncio.wait_for(closed.wait(), PATIENCE)
            nested.assert_called_once()

        asyncio.run(main())

    def test_a_listener_that_exits_does_not_end_the_cache(self) -> None:
        with self.client.cache(self.prefix) as cache, self.assertLogs("quorate", "ERROR"):
            cache.add_listener(lambda events: events and sys.exit())
            for key in (self.key, self.key + "2"):
                self.client.put(key, "v")
            eventually(lambda: len(cache.entries()) == 2)

    def test_a_listener_that_awaits_a_cancelled_future_is_logged(self) -> None:
        async def listener(events: list[Event]) -> None:
            if events:
                future = asyncio.get_running_loop().create_future()
                future.cancel()
                await future

        async def main() -> bool:
            async with quorate.AsyncClient(URL, timeout=PATIENCE) as client, client.cache(self.prefix) as cache:
                await cache.add_listener(listener)
                await client.put(self.key, "v")
                await asyncio.to_thread(eventually, lambda: logs.output)
                return cache.error is None

        with self.assertLogs("quorate", "WARNING") as logs:
            self.assertEqual(asyncio.run(main()), sys.version_info >= (3, 11))

    def test_closing_cancels_an_async_listener(self) -> None:
        async def main() -> None:
            called = asyncio.Event()

            async def wait_for_ever(events: list[Event]) -> None:
                if events:
                    called.set()
                    await asyncio.Event().wait()

            async with quorate.AsyncClient(URL, timeout=PATIENCE) as client:
                await (await client.cache(self.prefix)).add_listener(wait_for_ever)
                self.client.put(self.key, "v")
                await called.wait()
            self.assertEqual(asyncio.all_tasks(), {asyncio.current_task()})

        asyncio.run(main())


class Currency(FakeNodeCase):
    def open_cache(self, *streams: Reply, **options: object) -> quorate.Cache:
        self.start_patch(mock.patch("quorate._core.mirror.MAX_SILENCE_SECONDS", PATIENCE / 2))
        page, status = ok(keys=[], next=None, revision="1.1"), {"epoch": 1, "last_version": 1, "serving": True}
        return self.connect(page, *streams, status=status, **options).cache("")

    def test_a_listener_that_blocks_makes_the_copy_stale_but_holds_up_no_read(self) -> None:
        cache, called, finished = (
            self.open_cache(stream("id: 1.1\n\n", ends=False)),
            threading.Event(),
            threading.Event(),
        )
        self.addCleanup(finished.set)
        cache.add_listener(lambda events: events and (called.set(), finished.wait()))
        self.node.requests[-1].connection.sendall(event(2).encode())
        self.assertTrue(called.wait(PATIENCE))
        self.assertTrue(cache.is_current)
        self.advance_clock(0.6 * PATIENCE)
        self.assertEqual((cache.is_current, cache.get("k").text), (False, "v"))

    def test_a_slow_listener_does_not_make_the_copy_leave_its_follower(self) -> None:
        self.start_patch(mock.patch.object(Stream, "is_on_leader", False))
        cache = self.open_cache(stream("id: 1.1\n\n", ends=False))
        connection, last = self.node.requests[-1].connection, 6
        self.node.status["last_version"] = last

        def listener(events: list[Event]) -> None:
            if events and (version := events[0].entry.revision.version) < last:
                connection.sendall(event(version + 1).encode())
                self.advance_clock(MAX_LAG_SECONDS + 1)

        cache.add_listener(listener)
        connection.sendall(event(2).encode())
        eventually(lambda: cache._mirror._position.version == last or len(self.node.requests) > 2)
        self.assertEqual([request.path.partition("?")[0] for request in self.node.requests], ["/v1/kv", "/v1/watch"])

    def test_the_first_load_gives_up_if_each_new_stream_is_behind_the_leader(self) -> None:
        self.start_patch(mock.patch("quorate._core.mirror.RECONNECT_PAUSE_SECONDS", 0.005))

        def advance_by_one_write(_: Seen) -> Reply:
            version = len(self.node.requests)
            self.node.status["last_version"] = min(version + 10, 50)  # the copy would get there in the end
            self.advance_clock(PATIENCE / 10)
            return stream(f"id: 1.{version}\n\n")

        pages = ok(keys=[], next="k", revision="1.1"), ok(keys=[], next=None, revision="1.1")
        status = {"epoch": 1, "last_version": 5, "serving": True}
        client = self.connect(*pages, advance_by_one_write, status=status, timeout=PATIENCE)
        self.assertRaises(quorate.UnavailableError, client.cache, "")
        self.assertGreater(len(self.node.requests), 5)

    def test_a_heartbeat_that_names_an_unconfirmed_write_keeps_no_copy_current(self) -> None:
        cache = self.open_cache(stream("code: held_back\nid: 1.1\n\n", ends=False))
        mirror, connection = cache._mirror, self.node.requests[-1].connection
        self.advance_clock(0.6 * PATIENCE)
        connection.sendall(b"code: held_back\nid: 1.2\n\n")
        eventually(lambda: mirror._position == (1, 2) and mirror._is_drained)
        self.assertFalse(cache.is_current)
        connection.sendall(b": nothing new\nid: 1.3\n\n")
        eventually(lambda: cache.is_current)

    def test_a_copy_of_several_pages_is_complete_even_if_the_stream_starts_late(self) -> None:
        item, status = {"value": "v", "epoch": 1, "version": 1}, {"epoch": 1, "last_version": 1, "serving": True}
        pages = [
            ok(keys=[{"key": key, **item}], next=after, revision="1.1") for key, after in [("a", "a"), ("b", None)]
        ]
        client, read = self.connect(*pages, stream("", ends=False), status=status), Stream.read

        async def start_after_the_first_read(opened: Stream, deadline: float) -> object:
            steps = await read(opened, deadline)
            if steps is None:
                self.node.requests[-1].connection.sendall(b"id: 1.1\n\n")
                patch.stop()
            return steps

        self.start_patch(mock.patch("quorate._core.mirror.Mirror.start"))
        patch = mock.patch.object(Stream, "read", start_after_the_first_read)
        self.start_patch(patch)
        self.assertEqual(list(client.cache("").entries()), ["a", "b"])

    def test_a_token_that_cannot_change_is_not_tried_again(self) -> None:
        with self.assertLogs("quorate", "WARNING") as logs:
            cache = self.open_cache(stream("id: 1.1\n\n"), problem(401), token="revoked")
            eventually(lambda: cache._mirror.closed)
        self.assertIsInstance(cache.error, quorate.RejectedError)
        self.assertIn("has ended", logs.output[-1])


class AsyncCurrency(WithAsyncClient, Currency):
    pass
