"""Compares the rates of both clients with those of redis-py, in short interleaved rounds. Prints a Markdown table.

    python rates.py QUORATE_URL VALKEY_URL

Both stores need a leader and two followers, and Valkey `appendfsync always`. A put waits for one follower: Valkey gets
SET and WAIT 1 in one round trip. The program overwrites the keys `rates/N`.
"""

from __future__ import annotations

import asyncio
import itertools
import sys
import time
from collections.abc import Awaitable
from concurrent.futures import ThreadPoolExecutor
from typing import Any, Callable, NamedTuple

import redis
import redis.asyncio

import quorate

ROUNDS = 7
ROUND_SECONDS = 0.5
VALUE = b"v" * 100


class Round(NamedTuple):
    rate: float
    cpu_us: float  # of this process, for each call


def calls(ours: Any, theirs: Any) -> dict[str, tuple[Callable[[str], Any], Callable[[str], Any]]]:
    return {
        "put": (
            lambda key: ours.put(key, VALUE, w=1),
            lambda key: theirs.pipeline(transaction=False).set(key, VALUE).wait(1, 0).execute(),
        ),
        "get": (ours.get, theirs.get),
    }


async def in_threads(call: Callable[[str], object], keys: list[str], end: float) -> int:
    def repeat(key: str) -> int:
        count = 0
        while time.monotonic() < end:
            call(key)
            count += 1
        return count

    with ThreadPoolExecutor(len(keys)) as threads:
        return sum(threads.map(repeat, keys))


async def in_tasks(call: Callable[[str], Awaitable[object]], keys: list[str], end: float) -> int:
    async def repeat(key: str) -> int:
        count = 0
        while time.monotonic() < end:
            await call(key)
            count += 1
        return count

    return sum(await asyncio.gather(*map(repeat, keys)))


async def measure(run: Callable[..., Awaitable[int]], call: Callable[[str], Any], callers: int) -> Round:
    start, cpu_start = time.monotonic(), time.process_time()
    count = await run(call, [f"rates/{number}" for number in range(callers)], start + ROUND_SECONDS)
    return Round(count / (time.monotonic() - start), (time.process_time() - cpu_start) / count * 1e6)


def summary(rounds: list[list[Round]]) -> str:
    """The round with the median ratio, and the range of all ratios."""
    ranked = sorted((ours.rate / theirs.rate, ours, theirs) for ours, theirs in rounds)
    ratio, ours, theirs = ranked[len(ranked) // 2]
    ratios = f"{ratio:.2f} ({ranked[0][0]:.2f} to {ranked[-1][0]:.2f})"
    return f"{ours.rate:,.0f} | {theirs.rate:,.0f} | {ratios} | {ours.cpu_us:.0f} / {theirs.cpu_us:.0f}"


async def compare(run: Callable[..., Awaitable[int]], ours: object, theirs: object) -> None:
    for (name, pair), callers in itertools.product(calls(ours, theirs).items(), (32, 1)):
        _warm_up, *rounds = [[await measure(run, call, callers) for call in pair] for _ in range(ROUNDS + 1)]
        print(f"| `{type(ours).__name__}.{name}` | {callers} | {summary(rounds)} |", flush=True)


async def main(quorate_url: str, valkey_url: str) -> None:
    print("| Call | Callers | Calls/s | redis-py | Ratio (range) | Client CPU per call, µs |\n" + "|---" * 6 + "|")
    with quorate.Client(quorate_url) as ours, redis.from_url(valkey_url) as theirs:
        await compare(in_threads, ours, theirs)
    async with quorate.AsyncClient(quorate_url) as async_ours, redis.asyncio.from_url(valkey_url) as async_theirs:
        await compare(in_tasks, async_ours, async_theirs)


if __name__ == "__main__":
    asyncio.run(main(*sys.argv[1:]))
