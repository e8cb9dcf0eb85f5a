"""Notices when the machine is too busy for a scenario to mean anything.

A client that waits seconds for the real node or for a CPU rightly times out, which no scenario has planned for.
"""

from __future__ import annotations

import math
import threading
import time
from contextlib import suppress

from .driver import Driver, DriverError
from .messages import Request
from .real_node import RealNode

PROBE_SECONDS = 0.25
STALL_SECONDS = 0.5


class StallMonitor:
    def __init__(self, real: RealNode, driver: Driver) -> None:
        self._real = real
        self._driver = driver
        self._last_stall = -math.inf  # when it ended
        self._last_probe = time.monotonic()
        self._closed = threading.Event()
        threading.Thread(target=self._probe, daemon=True).start()

    def has_stalled_since(self, start: float) -> bool:
        return self._last_stall >= start or self._is_overdue()

    def close(self) -> None:
        self._closed.set()

    def _is_overdue(self) -> bool:
        return time.monotonic() - self._last_probe > PROBE_SECONDS + STALL_SECONDS

    def _probe(self) -> None:
        while not self._closed.wait(PROBE_SECONDS):
            with suppress(OSError, DriverError, ValueError):  # the last if the driver has just been closed
                self._real.send(Request("GET", "/v1/status"))
                self._driver.send({"id": self._driver.next_number(), "op": "warnings", "containing": "\0"}).result()
            if self._is_overdue():
                self._last_stall = time.monotonic()
            self._last_probe = time.monotonic()
