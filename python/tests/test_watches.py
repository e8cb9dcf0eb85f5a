"""Watches against scripted streams."""

from __future__ import annotations

from concurrent.futures import ThreadPoolExecutor
from unittest import mock

from support.cases import PATIENCE, FakeNodeCase, WithAsyncClient, eventually
from support.fake_node import PAGE, FakeNode, Seen, event, problem, stream

import quorate


def poll(watch: quorate.Watch) -> bool:
    try:
        return watch.next(0) is not None
    except TimeoutError:
        return False


class Watches(FakeNodeCase):
    def test_a_watch_resumes_after_its_last_whole_batch(self) -> None:
        client = self.connect(
            stream("id: 1.1\n\n" + event(2) + ": nothing new\nid: 1.3\n\n" + event(4, more=True) + event(5)[:-1]),
            PAGE,
            stream("id: 1.3\n\n" + event(4, more=True) + event(5)),
            problem(410),
        )
        with client.watch() as watch:
            seen = [(next(watch).entry.revision.version, watch.position.version) for _ in range(3)]
            self.assertRaises(quorate.HistoryGoneError, next, watch)
        self.assertEqual(seen, [(2, 2), (4, 3), (5, 5)])
        self.assertEqual(self.node.sent("Last-Event-ID"), [None, "1.3", "1.3", "1.5"])

    def test_an_exception_while_parsing_loses_no_event(self) -> None:
        with self.connect(stream("id: 1.1\n\n"), stream("id: 1.1\n\n" + event(2))).watch() as watch:
            with mock.patch("quorate._core.events._event", side_effect=MemoryError):
                self.assertRaises(MemoryError, next, watch)
            self.assertEqual(next(watch).entry.revision, (1, 2))
        self.assertEqual(list(watch), [])

    def test_polling_without_waiting_resumes_a_watch(self) -> None:
        watch = self.connect(stream("id: 1.1\n\n"), stream("id: 1.1\n\n" + event(2))).watch()
        eventually(lambda: poll(watch))
        self.assertEqual(watch.position, (1, 2))

    def test_a_caller_that_cannot_wait_for_the_refusal_of_a_full_leader_resumes_on_a_follower(self) -> None:
        leader = FakeNode(self, stream("id: 1.1\n\n"), Seen.wait_for_hang_up)
        follower = FakeNode(self, stream("id: 1.1\n\n" + event(2)), id="b", role="follower", leader="a")
        self.start_patch(mock.patch("quorate._core.search.AFTER_FIRST_RESPONSE_SECONDS", PATIENCE))
        watch = self.open(leader.url, follower.url).watch()
        self.start_patch(mock.patch("quorate._core.subscription.MIN_RECONNECT_SECONDS", 0.2))
        eventually(lambda: poll(watch))

    def test_a_new_epoch_in_a_stream_refreshes_the_route_and_a_break_still_starts_a_search(self) -> None:
        self.start_patch(mock.patch("quorate._core.router.REFRESH_SECONDS", 2 * PATIENCE))
        self.start_patch(mock.patch("quorate._core.router.REFRESH_TIMEOUT_SECONDS", PATIENCE))
        self.start_patch(mock.patch("quorate._core.router.CONFIRMATION_SECONDS", PATIENCE))
        client = self.connect(stream("id: 2.1\n\n"), stream("id: 2.1\n\n" + event(2)), status={"epoch": 1})
        watch = client.watch()
        eventually(lambda: len(self.node.probes) == 2)
        next(watch)
        self.assertEqual(len(self.node.probes), 3)

    def test_closing_the_client_closes_idle_and_busy_watches(self) -> None:
        client = self.connect(stream("id: 1.1\n\n", ends=False))
        idle, busy = client.watch(), client.watch()
        with ThreadPoolExecutor() as threads:
            events = threads.submit(list, busy)
            eventually(lambda: busy._subscription._reading)
            self.assertRaisesRegex(RuntimeError, "already waiting", busy.next, 0)
            client.close()
            self.assertEqual(events.result(), [])
        eventually(lambda: not self.node.connections)
        self.assertIsNone(idle.next())

    def test_an_unreachable_watch_is_closed(self) -> None:
        self.connect(stream("id: 1.1\n\n", ends=False)).watch()
        eventually(lambda: self.node.requests[0].port not in self.node.connections)


class AsyncWatches(WithAsyncClient, Watches):
    pass
