"""Lets an application pass both plain and async functions to `AsyncClient`."""

from __future__ import annotations

from collections.abc import Awaitable
from typing import TypeVar

T = TypeVar("T")


async def resolved(result: Awaitable[T] | T) -> T:
    return await result if isinstance(result, Awaitable) else result
