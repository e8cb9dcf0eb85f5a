"""A check of the functions that an application passes to `Client`."""

from __future__ import annotations

from collections.abc import Coroutine
from typing import TypeVar

T = TypeVar("T")


def not_a_coroutine(result: T) -> T:
    """Otherwise, the function would count as done without having run."""
    if isinstance(result, Coroutine):
        result.close()
        raise TypeError("the function is async: give a plain one, or use AsyncClient")
    return result
