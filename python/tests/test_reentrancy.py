"""Signal handlers and finalizers that interrupt `Client`, or call it."""

from __future__ import annotations

import errno
import gc
import itertools
import json
import signal
import socket
import sys
import warnings
from contextlib import suppress
from types import FrameType
from typing import Any, Callable
from unittest import mock

from support.cases import FakeNodeCase, run_python
from support.fake_node import FakeNode, entry, event, problem, stream, written

import quorate
from quorate._blocking import driver
from quorate._core.search import Search


def run_traced(call: Callable[[], object], on_function: Callable[[object], None]) -> None:
    """Reports each start of a function of the package, where Python runs pending signal handlers."""

    def trace(frame: FrameType, _event: str, _argument: object) -> None:
        if frame.f_code.co_filename.startswith(quorate.__path__[0]):
            on_function(frame.f_code)

    previous = sys.gettrace()
    gc.disable()  # Python discards the exception of a finalizer
    sys.settrace(trace)
    try:
        call()
    finally:
        sys.settrace(previous)
        gc.enable()


class Signals(FakeNodeCase):
    def during_next_wait(self, handler: Callable[[], object]) -> None:
        """Runs a function where a signal handler would run while the client waits for a socket."""

        def interrupted_poll(*wait: Any) -> object:
            patch.stop()
            handler()
            return driver._poll(*wait)

        patch = mock.patch.object(driver, "_poll", interrupted_poll)
        self.start_patch(patch)

    def test_an_exception_of_a_handler_is_never_taken_for_one_of_the_client(self) -> None:
        client = self.connect(stream("id: 1.1\n\n", ends=False), written())
        watch = client.watch()
        for error in (TimeoutError(errno.ETIMEDOUT, ""), ValueError(), quorate.UnavailableError(""), SystemExit()):
            for call in (
                watch.next,
                lambda: client.put("k", "v"),
                lambda: client.lock("job", 600),
                lambda: self.open(self.node.url).put("k", "v"),
            ):
                self.during_next_wait(mock.Mock(side_effect=error))
                with self.assertRaises(type(error)) as raised:
                    call()
                self.assertIs(raised.exception, error)

    def test_an_exception_in_any_function_is_raised_and_leaves_a_working_client(self) -> None:
        node, interrupted = FakeNode(self, lambda request: entry(request.path.partition("?")[0])), set()

        def interrupt_once(function: object) -> None:
            if function not in interrupted:
                interrupted.add(function)
                raise TimeoutError

        warnings.filterwarnings("ignore", "unclosed|coroutine")  # between two waits, the garbage collector cleans up
        self.addCleanup(gc.collect)
        for raised in itertools.count():
            with self.open(node.url.replace("127.0.0.1", "localhost")) as client:
                with suppress(TimeoutError):
                    run_traced(lambda: client.get("first"), interrupt_once)
                    self.assertEqual(raised, len(interrupted), "an exception was swallowed")
                    break
                self.assertEqual(client.get("second").text, "/v1/kv/second")
        self.assertGreater(raised, 20)

    def test_a_handler_may_call_the_client_during_its_search(self) -> None:
        client = self.connect(written())
        self.during_next_wait(lambda: client.delete("k"))
        client.put("k", "v")
        self.assertEqual([request.method for request in self.node.requests], ["DELETE", "PUT"])

    def test_an_interrupted_search_keeps_the_follower_that_has_responded(self) -> None:
        follower = FakeNode(self, written(), role="follower", leader="a")
        silent = socket.create_server(("127.0.0.1", 0))
        self.addCleanup(silent.close)
        client = self.open(follower.url, f"http://127.0.0.1:{silent.getsockname()[1]}")
        on_other_node = Search._on_other_node

        def interrupt_afterwards(*arguments: Any) -> None:
            on_other_node(*arguments)
            self.during_next_wait(mock.Mock(side_effect=KeyboardInterrupt))

        with mock.patch.object(Search, "_on_other_node", interrupt_afterwards):
            self.assertRaises(KeyboardInterrupt, client.put, "k", "v")
        client.put("k", "v")
        self.assertEqual(len(follower.probes), 1)

    def test_an_interrupted_wait_for_a_lock_deletes_a_late_grant(self) -> None:
        client = self.connect(written())
        client.put("k", "v")
        self.during_next_wait(mock.Mock(side_effect=KeyboardInterrupt))
        self.assertRaises(KeyboardInterrupt, client.lock, "job", 600)
        _, grant, cleanup = self.node.requests
        self.assertEqual(json.loads(cleanup.body), [{"op": "delete", "key": "job", "if_value": grant.body.decode()}])

    def test_a_handler_may_close_the_client_while_its_thread_waits_for_a_lock(self) -> None:
        client = self.connect(written())
        client.put("k", "v")
        self.during_next_wait(client.close)
        self.assertRaisesRegex(quorate.UnavailableError, "closed", client.lock, "job", 600)
        self.assertEqual(self.node.requests[-1].method, "DELETE")

    def test_a_handler_that_closes_the_client_within_a_block_leaves_the_release_to_the_block(self) -> None:
        client = self.connect(written())
        with client.lock("job", 600) as lock:
            self.during_next_wait(client.close)
            client.put("step", "1")
            self.assertFalse(lock.held)
            client.put("step", "2")
        self.assertEqual([request.method for request in self.node.requests], ["PUT", "PUT", "PUT", "DELETE"])
        self.assertRaisesRegex(quorate.UnavailableError, "closed", client.get, "k")

    def test_a_nested_update_does_not_wait_for_the_turn_of_its_own_thread(self) -> None:
        def change(old: quorate.Entry) -> bytes:
            return client.update("k", lambda _: "inner") if old.text == "second" else b"outer"

        client = self.connect(entry("first"), problem(412), entry("second"), entry("second"), written())
        self.start_patch(mock.patch("quorate._blocking.runtime.ThreadRoutine.start"))  # its thread waits on a latch
        with mock.patch("quorate._blocking.runtime.ThreadLatch.wait", side_effect=AssertionError("the update waits")):
            self.assertEqual(client.update("k", change), b"inner")

    def test_a_handler_may_release_a_lock_during_its_release(self) -> None:
        lock = self.connect(written()).lock("job", 600)
        self.during_next_wait(lock.release)
        lock.release()
        self.assertEqual([request.method for request in self.node.requests], ["PUT", "DELETE", "DELETE"])

    def test_closing_finishes_an_interrupted_release(self) -> None:
        client = self.connect(written())
        lock = client.lock("job", 600)
        with mock.patch("quorate._core.claim_key.ClaimKey.delete", side_effect=KeyboardInterrupt):
            self.assertRaises(KeyboardInterrupt, lock.release)
        client.close()
        self.assertEqual([request.method for request in self.node.requests], ["PUT", "DELETE"])


class AlarmError(ValueError):
    pass


def raise_alarm(*_: object) -> None:
    signal.signal(signal.SIGINT, signal.SIG_IGN)
    raise AlarmError


def raise_alarm_without_arguments(number: int, frame: FrameType | None) -> None:
    del number, frame
    raise AlarmError


class SignalsBetweenWaits(FakeNodeCase):
    def setUp(self) -> None:
        super().setUp()
        self.addCleanup(signal.signal, signal.SIGINT, signal.signal(signal.SIGINT, raise_alarm))

    def assert_interrupted(self, function: str, call: Callable[[], object]) -> None:
        def interrupt(*_: object, **__: object) -> None:
            patch.stop()
            signal.raise_signal(signal.SIGINT)

        patch = mock.patch(function, interrupt)
        self.start_patch(patch)
        self.assertRaises(AlarmError, call)

    def test_an_exception_is_not_taken_for_a_malformed_response(self) -> None:
        client = self.connect(entry("v"))
        for handler in (raise_alarm, raise_alarm_without_arguments):
            signal.signal(signal.SIGINT, handler)
            self.assert_interrupted("quorate.Entry.from_json", lambda: client.get("k"))

    def test_an_exception_is_not_taken_for_a_malformed_event(self) -> None:
        watch = self.connect(stream("id: 1.1\n\n"), stream(event(2))).watch()
        self.assert_interrupted("quorate.Entry.from_json", watch.next)
        self.assertEqual(next(watch).entry.revision, (1, 2))

    def test_an_exception_is_not_taken_for_a_malformed_url_of_a_peer(self) -> None:
        client = self.connect(entry("v"))
        self.node.status["leader_url"] = self.node.url
        self.assert_interrupted("quorate._core.urls.urlsplit", lambda: client.get("k"))

    def test_an_exception_ends_a_transaction_despite_a_conflict(self) -> None:
        def read(transaction: quorate.Transaction) -> None:
            transaction.get("a")
            transaction.get("b")
            signal.raise_signal(signal.SIGINT)

        self.assertRaises(AlarmError, self.connect(entry("v"), entry("v"), problem(412)).transact, read)
        self.assertEqual(len(self.node.requests), 2)


class Finalizers(FakeNodeCase):
    def test_a_finalizer_at_exit_can_look_up_a_name_find_the_leader_and_take_a_lock(self) -> None:
        node = FakeNode(self, written())
        program = """
            import sys, quorate
            class Run:
                client = quorate.Client(sys.argv[1], timeout=60)
                def __del__(self):
                    with self.client, self.client.lock("job", 600):
                        self.client.put("k", "v")
            run = Run()
        """
        self.assertEqual(run_python(program, node.url.replace("127.0.0.1", "localhost")), "")
        self.assertEqual([request.method for request in node.requests], ["PUT", "PUT", "DELETE"])

    def test_a_lock_that_gets_no_thread_for_its_renewals_is_released(self) -> None:
        client = self.connect(written())
        client.put("k", "v")  # the node needs a thread for each new connection
        with mock.patch("threading.Thread.start", side_effect=RuntimeError("can't start new thread")):
            self.assertRaises(RuntimeError, client.lock, "job", 600)
        self.assertEqual(self.node.requests[-1].method, "DELETE")
