"""Base classes of the tests."""

from __future__ import annotations

import logging
import os
import subprocess
import sys
import textwrap
import threading
import time
import unittest
import uuid
import warnings
from typing import Any, Callable
from unittest import mock

import quorate

from .bridge import Bridge
from .fake_node import FakeNode, Script

URL = os.environ.get("TEST_CLUSTER_URL", "")
PATIENCE = 60  # seconds after which a test counts as hanging

logging.getLogger("quorate").addHandler(logging.NullHandler())


def eventually(condition: Callable[[], object], pause: float = 0.002) -> None:
    deadline = time.perf_counter() + PATIENCE
    while not condition():
        if time.perf_counter() > deadline:
            raise AssertionError("the condition has not become true")
        time.sleep(pause)


def client_threads() -> set[threading.Thread]:
    return {thread for thread in threading.enumerate() if thread.name.startswith("quorate-")}


def run_python(program: str, *arguments: str) -> str:
    """Returns all that a program prints, errors included."""
    command = [sys.executable, "-W", "ignore", "-c", textwrap.dedent(program), *arguments]
    return subprocess.run(command, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True, timeout=PATIENCE).stdout


class Case(unittest.TestCase):
    def setUp(self) -> None:
        filters = warnings.catch_warnings()
        filters.__enter__()
        self.addCleanup(filters.__exit__, None, None, None)
        warnings.filterwarnings("ignore", ".* is unreachable", ResourceWarning)

    def open(self, *urls: str, timeout: float = PATIENCE, **options: Any) -> quorate.Client:
        client = self.new_client(*urls, timeout=timeout, **options)
        self.addCleanup(client.close)
        return client

    def new_client(self, *urls: str, **options: Any) -> quorate.Client:
        return quorate.Client(*urls, **options)

    def start_patch(self, patch: Any) -> None:
        patch.start()
        self.addCleanup(patch.stop)

    def forbid_leaked_threads(self) -> None:
        """Waits at the end of the test for the threads of its clients, which would run into a later test's patches."""
        earlier = client_threads()
        self.addCleanup(eventually, lambda: client_threads() <= earlier)


class WithAsyncClient(Case):
    """Repeats the tests of another base class with `AsyncClient`."""

    def setUp(self) -> None:
        self._bridge = Bridge()
        self.addCleanup(self._bridge.close)
        super().setUp()

    def new_client(self, *urls: str, **options: Any) -> quorate.Client:
        return self._bridge.client(*urls, **options)


class FakeNodeCase(Case):
    def setUp(self) -> None:
        super().setUp()
        others = {name: value for name, value in os.environ.items() if not name.startswith("QUORATE_")}
        self.start_patch(mock.patch.dict(os.environ, others, clear=True))
        # On a busy machine, a retry after a timeout would use up a scripted response.
        self.start_patch(mock.patch("quorate._core.calls.FIRST_ATTEMPT_SECONDS", PATIENCE))
        self.start_patch(mock.patch("quorate._core.calls.RESPONSE_GRACE_SECONDS", PATIENCE))
        self.start_patch(mock.patch("quorate._core.stream.MAX_SILENCE_SECONDS", PATIENCE))
        self.start_patch(mock.patch("quorate._core.subscription.MIN_RECONNECT_SECONDS", PATIENCE))
        self.start_patch(mock.patch("quorate._core.backoff.FIRST_PAUSE_SECONDS", 0.001))
        self.start_patch(mock.patch("quorate._core.claim.RETRY_SECONDS", 0.005))
        self.start_patch(mock.patch("quorate._core.acquisition.RETRY_SECONDS", 0.005))
        self.start_patch(mock.patch("quorate._core.subscription.RECONNECT_PAUSE_SECONDS", 0.005))
        self._skipped_seconds, monotonic = 0.0, time.monotonic
        self.start_patch(mock.patch("time.monotonic", lambda: monotonic() + self._skipped_seconds))
        # A thread that outlived the advanced clock would find its deadline far away, and run into later tests.
        self.forbid_leaked_threads()

    def connect(self, *responses: Script, status: dict[str, Any] | None = None, **options: Any) -> quorate.Client:
        self.node = FakeNode(self, *responses, **(status or {}))
        return self.open(self.node.url, **options)

    def advance_clock(self, seconds: float) -> None:
        self._skipped_seconds += seconds


@unittest.skipUnless(URL, "TEST_CLUSTER_URL is not set")
class ClusterCase(Case):
    """Uses the cluster that PythonClientIT starts."""

    def setUp(self) -> None:
        super().setUp()
        self.forbid_leaked_threads()
        self.client = self.open(URL)
        self.prefix = uuid.uuid4().hex + "/"
        self.key = self.prefix + "k"
