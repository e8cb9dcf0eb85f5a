"""Which node gets a request, and with which credentials."""

from __future__ import annotations

import gc
import os
import socket
import tempfile
import threading
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path
from typing import Any
from unittest import mock
from urllib.parse import urlsplit

from support.cases import PATIENCE, FakeNodeCase, WithAsyncClient, client_threads, eventually
from support.fake_node import ABSENT, DROP, FakeNode, entry, problem, written

import quorate
from quorate._core.pool import Pool
from quorate._core.ports import Address, NetworkError
from quorate._core.router import Router


class Routing(FakeNodeCase):
    def test_a_connection_is_kept(self) -> None:
        client = self.connect(written())
        client.put("a", "")
        client.put("b", "")
        self.assertEqual(len({request.port for request in self.node.requests}), 1)

    def test_slashes_are_encoded_only_where_a_proxy_would_change_the_key(self) -> None:
        client = self.connect(ABSENT)
        for key, path in [("a/b c", "a/b%20c"), ("a/", "a/"), ("/", "%2F"), ("a/../b", "a%2F..%2Fb"), ("..", "%2E%2E")]:
            client.get(key)
            self.assertEqual(self.node.requests[-1].path.split("?")[0], "/v1/kv/" + path)

    def test_a_changed_token_file_is_read_after_a_401(self) -> None:
        with tempfile.TemporaryDirectory() as directory:
            file = Path(directory, "token")
            file.write_bytes(b"\xef\xbb\xbfold\r\n")
            os.environ["QUORATE_TOKEN_FILE"] = str(file)
            client = self.connect(problem(401))
            file.write_text("new\n")
            self.assertRaises(quorate.RejectedError, client.put, "k", "v")
        self.assertEqual(self.node.sent("Authorization"), ["Bearer old", "Bearer new"])

    def test_a_hanging_name_lookup_does_not_delay_the_search(self) -> None:
        leader, finished, overdue = FakeNode(self, written()), threading.Event(), []

        def look_up(host: str, port: int) -> list[Address]:
            if host == "hangs.invalid":
                overdue.append(not finished.wait(PATIENCE))
            return [Address(socket.AF_INET, ("127.0.0.1", port))]

        with mock.patch("quorate._system._look_up", look_up):
            self.open(*(leader.url.replace("127.0.0.1", host) for host in ("hangs.invalid", "a.invalid"))).put("k", "v")
        self.assertEqual(overdue, [])
        finished.set()

    def test_a_reconnect_uses_the_last_address_if_the_lookup_hangs(self) -> None:
        node, finished = FakeNode(self, written(), DROP, written(2)), threading.Event()
        self.addCleanup(finished.set)
        client = self.open(node.url.replace("127.0.0.1", "localhost"))
        client.put("k", "v")
        self.start_patch(mock.patch("quorate._system._look_up", lambda *_: finished.wait()))
        self.start_patch(mock.patch("quorate._core.pool.REPEATED_LOOKUP_SECONDS", 0.001))
        self.assertEqual(client.put("k", "v").revision, (1, 2))

    def test_a_known_address_outlasts_a_refused_connection_and_a_failing_resolver(self) -> None:
        node, connect = FakeNode(self, written(), DROP, written(2)), Pool._connect
        client = self.open(node.url.replace("127.0.0.1", "localhost"))
        client.put("k", "v")
        refusals = [NetworkError("refused")]

        async def refuse_once(*arguments: Any) -> object:
            if refusals:
                raise refusals.pop()
            return await connect(*arguments)

        self.start_patch(mock.patch.object(Pool, "_connect", refuse_once))
        self.start_patch(mock.patch("quorate._system._look_up", side_effect=NetworkError("no response")))
        self.assertEqual((client.put("k", "v").revision, refusals), ((1, 2), []))

    def test_a_lookup_that_outlasts_its_attempt_serves_a_later_one(self) -> None:
        node, finished, lookups = FakeNode(self, written()), threading.Event(), []
        self.addCleanup(finished.set)

        def look_up(host: str, port: int) -> list[Address]:
            lookups.append(finished.wait())
            return [Address(socket.AF_INET, ("127.0.0.1", port))]

        self.start_patch(mock.patch("quorate._system._look_up", look_up))
        self.start_patch(mock.patch("quorate._core.search.PROBE_GRACE_SECONDS", PATIENCE))
        client = self.open(node.url.replace("127.0.0.1", "slow.invalid"), timeout=0.05)
        for _ in range(2):
            self.assertRaisesRegex(quorate.UnavailableError, "lookup of slow.invalid", client.get, "k")
        finished.set()
        eventually(lambda: lookups)
        self.assertEqual(len(lookups), 1)

    def test_an_address_that_gives_no_response_is_tried_last(self) -> None:
        broken, working = FakeNode(self, DROP), FakeNode(self, written())
        addresses = [Address(socket.AF_INET, ("127.0.0.1", urlsplit(node.url).port)) for node in (broken, working)]
        with mock.patch("quorate._system._look_up", return_value=addresses):
            self.open("http://both.invalid").put("k", "v")
        self.assertEqual((len(broken.requests), len(working.requests)), (1, 1))

    def test_two_failures_at_one_address_do_not_put_it_first_again(self) -> None:
        together = threading.Barrier(2, timeout=PATIENCE)

        def drop_together(_: object) -> None:
            together.wait()

        broken, working = FakeNode(self, drop_together), FakeNode(self, written())
        addresses = [Address(socket.AF_INET, ("127.0.0.1", urlsplit(node.url).port)) for node in (broken, working)]
        self.start_patch(mock.patch("quorate._core.backoff.FIRST_PAUSE_SECONDS", 0.2))
        with mock.patch("quorate._system._look_up", return_value=addresses), ThreadPoolExecutor() as threads:
            list(threads.map(self.open("http://both.invalid").put, "ab", "12"))
        self.assertEqual((len(broken.requests), len(working.requests)), (2, 2))

    def test_a_failover_is_logged(self) -> None:
        first, second = FakeNode(self, written(), problem(503)), FakeNode(self, written(), role="follower")
        with mock.patch("quorate._core.search.AFTER_FIRST_RESPONSE_SECONDS", PATIENCE):
            client = self.open(first.url, second.url)
            client.put("k", "v")
            first.status["role"], second.status["role"] = "follower", "leader"
            with self.assertLogs("quorate", "INFO") as logs:
                client.put("k", "v")
        self.assertRegex(logs.output[0], f"^WARNING.*{first.url}")
        self.assertRegex(logs.output[-1], f"^INFO.*the leader is {second.url}")

    def test_a_follower_must_have_what_the_client_has_seen_or_else_the_leader_is_read(self) -> None:
        leader = FakeNode(self, written(7), entry("leader", 9))
        absent = problem(404, code="no_such_key", revision="2.0")  # as after a failover
        follower = FakeNode(self, entry("follower", 8), absent, problem(504), role="follower", leader="a")
        with (
            mock.patch("quorate._core.search.AFTER_FIRST_RESPONSE_SECONDS", PATIENCE),
            mock.patch("quorate._core.router.FOLLOWER_SECONDS", PATIENCE),
        ):
            client = self.open(leader.url, follower.url)
            client.put("k", "v")
            found = [client.get_from_follower("k") for _ in range(4)]
        self.assertEqual([each and each.text for each in found], ["follower", None, "leader", "leader"])
        self.assertEqual([request.query["min_version"] for request in follower.requests], ["1.7", "1.8", "2.0"])

    def test_a_read_keeps_its_follower_while_the_search_for_one_gets_no_response(self) -> None:
        leader = FakeNode(self, entry("leader"))
        follower = FakeNode(self, entry("follower"), role="follower", leader="a")
        self.start_patch(mock.patch("quorate._core.search.AFTER_FIRST_RESPONSE_SECONDS", PATIENCE))
        self.start_patch(mock.patch("quorate._core.router.FOLLOWER_SECONDS", PATIENCE))
        client = self.open(leader.url, follower.url)
        client.get_from_follower("k")
        searching, finished = threading.Event(), threading.Event()
        self.addCleanup(finished.set)

        async def hang(router: Router) -> None:
            searching.set()
            while not finished.is_set():
                await router._runtime.sleep(0.001)

        self.start_patch(mock.patch.object(Router, "_search_follower", hang))
        self.advance_clock(11)
        client.get_from_follower("k")
        eventually(searching.is_set)
        self.assertEqual(client.get_from_follower("k").text, "follower")


class Refreshes(FakeNodeCase):
    def test_the_thread_of_a_client_that_is_never_closed_ends_with_that_client(self) -> None:
        self.start_patch(mock.patch("quorate._core.router.REFRESH_SECONDS", 2 * PATIENCE))
        earlier, client = client_threads(), quorate.Client(FakeNode(self, written()).url)
        client.put("k", "v")
        self.assertEqual([thread.name for thread in client_threads() - earlier], ["quorate-refresh"])
        with self.assertWarns(ResourceWarning):
            del client
            gc.collect()
        eventually(lambda: client_threads() <= earlier)

    def test_calls_refresh_the_route_if_there_is_no_thread_for_that(self) -> None:
        self.start_patch(mock.patch("quorate._core.router.CONFIRMATION_SECONDS", PATIENCE))
        client = self.connect(written())
        with mock.patch("threading.Thread.start", autospec=True, side_effect=refuse_client_threads):
            client.put("k", "v")
        self.advance_clock(11)
        client.put("k", "v")
        self.assertEqual(len(self.node.probes), 2)


def refuse_client_threads(thread: threading.Thread, start: Any = threading.Thread.start) -> None:
    if thread.name.startswith("quorate-"):
        raise RuntimeError("can't start new thread")
    start(thread)


class AsyncRouting(WithAsyncClient, Routing):
    pass
