"""Locks against scripted responses."""

from __future__ import annotations

import threading
import warnings
from concurrent.futures import ThreadPoolExecutor
from unittest import mock

from support.cases import PATIENCE, FakeNodeCase, WithAsyncClient, eventually
from support.fake_node import ABSENT, DROP, PAGE, Reply, Script, Seen, ok, problem, written

import quorate


class Locks(FakeNodeCase):
    def own(self, version: int) -> Script:
        return lambda _: ok(key="job", value=self.node.requests[0].body.decode(), epoch=1, version=version)

    def test_a_grant_whose_response_is_lost_is_renewed_before_it_is_used(self) -> None:
        lock = self.connect(DROP, problem(412), self.own(3), written(4)).lock("job", 600)
        self.assertEqual((lock.token, self.node.sent("If-Match")[-1]), (4, '"1.3"'))

    def test_a_lock_ends_when_its_renewals_get_only_a_proxys_page(self) -> None:
        client = self.connect(written(), PAGE)
        with mock.patch("quorate._core.claim.RENEWAL_SHARE", 1):
            lock = client.lock("job", 600)
            eventually(lambda: len(self.node.requests) > 1)
            self.advance_clock(300)
            sent = len(self.node.requests)
            eventually(lambda: len(self.node.requests) > sent + 1)
        self.advance_clock(300)
        self.assertTrue(lock.wait_ended(0))
        self.node.responses = [written()]
        self.assertFalse(lock.held)

    def test_a_lock_without_a_quorum_is_refused_and_released(self) -> None:
        status = {"serving": True, "epoch": 1, "last_version": 1, "followers": [{"id": "b"}]}
        client = self.connect(written(required=0), status=status)
        self.assertRaisesRegex(ValueError, "w=0", client.lock, "job", 600)
        self.assertEqual(self.node.requests[-1].method, "DELETE")

    def test_a_lock_that_expires_in_its_block_is_logged_once_and_raises_at_the_end(self) -> None:
        lock = self.connect(written()).lock("job", 600)
        with self.assertLogs("quorate") as logs, self.assertRaisesRegex(quorate.LockLostError, "not renewed"), lock:
            self.advance_clock(600)
        self.assertEqual(sum("WARNING:quorate:the lock job is lost" in line for line in logs.output), 1)

    def test_a_lost_lock_does_not_hide_the_exception_of_its_block(self) -> None:
        with self.assertRaises(KeyError), self.connect(written()).lock("job", 600):
            self.advance_clock(600)
            raise KeyError

    def test_a_renewal_logs_a_takeover(self) -> None:
        with self.assertLogs("quorate", "WARNING") as logs, mock.patch("quorate._core.claim.RENEWAL_SHARE", 1):
            lock = self.connect(written(), problem(412), ABSENT).lock("job", 600)
            eventually(lambda: logs.output)
        self.assertFalse(lock.held)
        self.assertIn("deleted or replaced", logs.output[-1])

    def test_an_unreachable_lock_warns_and_is_still_renewed(self) -> None:
        with mock.patch("quorate._core.claim.RENEWAL_SHARE", 1), warnings.catch_warnings(record=True) as caught:
            warnings.simplefilter("always", ResourceWarning)
            self.connect(written()).lock("single", 600)
            eventually(lambda: any("the lock single is unreachable" in str(each.message) for each in caught))
            sent = len(self.node.requests)
            eventually(lambda: len(self.node.requests) > sent)
        self.assertEqual(self.node.requests[-1].method, "PUT")

    def test_a_lock_that_is_granted_during_close_is_deleted_before_close_returns(self) -> None:
        def grant_late(request: Seen) -> Reply:
            request.wait_for_hang_up()
            return written(5)

        client = self.connect(grant_late, written())
        with ThreadPoolExecutor() as threads:
            waiter = threads.submit(client.lock, "job", 600)
            eventually(lambda: self.node.requests)
            client.close()
            self.assertEqual((self.node.requests[-1].method, self.node.sent("If-Match")[-1]), ("DELETE", '"1.5"'))
            self.assertRaisesRegex(quorate.UnavailableError, "closed", waiter.result)

    def test_closing_in_an_outage_gives_all_releases_one_timeout(self) -> None:
        client = self.connect(written())
        locks = [client.lock(f"job/{number}", 600) for number in range(5)]
        together = threading.Barrier(len(locks), lambda: self.advance_clock(PATIENCE), PATIENCE)

        def refuse(_: Seen) -> Reply:
            together.wait()
            return problem(503)

        self.node.responses = [refuse]
        with self.assertLogs("quorate") as logs:
            client.close()
        self.assertEqual(sum("left to expire" in line for line in logs.output), len(locks))
        self.assertEqual([request.method for request in self.node.requests].count("DELETE"), len(locks))

    def test_a_loss_that_only_the_release_finds_is_logged_and_raised(self) -> None:
        lock = self.connect(written(), problem(412), ABSENT).lock("job", 600)
        with self.assertLogs("quorate", "WARNING") as logs, self.assertRaises(quorate.LockLostError), lock:
            pass
        self.assertEqual(["the lock job is lost" in line for line in logs.output], [True])


class AsyncLocks(WithAsyncClient, Locks):
    pass
