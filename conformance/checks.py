"""How a scenario fails, and how it waits."""

from __future__ import annotations

import time
from typing import Callable, TypeVar

T = TypeVar("T")

POLL_SECONDS = 0.05


class ScenarioError(Exception):
    """The client has not done what the scenario demands."""


def expect(condition: object, demand: str) -> None:
    if not condition:
        raise ScenarioError(f"expected that {demand}")


def expect_equal(actual: object, expected: object) -> None:
    if actual != expected:
        raise ScenarioError(f"expected {expected!r}, but got {actual!r}")


def wait_for(condition: Callable[[], T | None], demand: str, patience: float) -> T:
    """Returns the condition's first true result."""
    deadline = time.monotonic() + patience
    while not (result := condition()):
        expect(time.monotonic() < deadline, f"{demand} within {patience:g} s")
        time.sleep(POLL_SECONDS)
    return result
