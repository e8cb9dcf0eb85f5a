"""Finds the tasks that wait for the current one. Closing the client must not wait for those.

`wait_for`, `shield` and `gather` run their argument in a new task. A context variable would not do: a signal handler or
a server that a task has set up inherits it, and its `close` must wait for that task. Before Python 3.14, only a
future's callbacks lead to its awaiters. If they cannot be read, a task waits for itself until the timeout.
"""

from __future__ import annotations

import asyncio
from collections.abc import Iterator
from contextlib import suppress
from functools import partial


def find_awaiters() -> set[object]:
    """The current task, and all tasks and futures that wait for it, directly or not."""
    found: set[object] = set()
    pending: list[object] = [asyncio.current_task()]
    while pending:
        future = pending.pop()
        if isinstance(future, asyncio.Future) and future not in found:
            found.add(future)
            for callback, _ in getattr(future, "_callbacks", None) or ():
                pending.extend(_referents(callback))
    return found


def _referents(callback: object) -> Iterator[object]:
    """What a method, a partial function or a closure is bound to."""
    yield getattr(callback, "__self__", None)
    if isinstance(callback, partial):
        yield from callback.args
    for cell in getattr(callback, "__closure__", None) or ():
        with suppress(ValueError):  # the cell is empty
            yield cell.cell_contents
