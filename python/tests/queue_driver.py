"""The calls that `quorate bench --queues` times. The argument is a node's URL.

QueueDriver.java describes the input and the output. This program also runs with the client of another build, so it
uses only the released API.
"""

from __future__ import annotations

import asyncio
import os
import random
import sys
import time
import uuid
from collections.abc import Awaitable, Callable

import quorate

LOCK_TTL = 10
MAX_PAUSE = 0.2

Call = Callable[[], Awaitable[object]]


def name(failure: quorate.QuorateError) -> str:
    return failure.code or type(failure).__name__


async def timed(call: Call) -> str:
    start = time.monotonic()
    try:
        await call()
    except quorate.QuorateError as failure:
        return name(failure)
    return str((time.monotonic() - start) * 1000)


async def repeat(call: Call, seconds: float) -> list[str]:
    end = time.monotonic() + seconds
    outcomes = [await timed(call)]
    while time.monotonic() < end:
        await asyncio.sleep(random.uniform(0, MAX_PAUSE))
        outcomes.append(await timed(call))
    return outcomes


class Driver:
    def __init__(self, url: str, position: int) -> None:
        self._client = quorate.AsyncClient(url)
        self._prefix = f"python/{position}/"

    async def run(self, job: str) -> list[str]:
        kind, quorum, count, size, milliseconds = job.split()
        value = os.urandom(int(size))
        seconds = int(milliseconds) / 1000
        if kind == "lock":
            return await self._repeat_under_lock(value, seconds)
        return await repeat(lambda: self._put_all(int(count), value, quorum), seconds)

    async def _put_all(self, count: int, value: bytes, quorum: str) -> None:
        w = None if quorum == "default" else quorum
        puts = (self._client.put(f"{self._prefix}{key}", value, w=w) for key in range(count))
        for result in await asyncio.gather(*puts, return_exceptions=True):
            if isinstance(result, BaseException):
                raise result

    async def _repeat_under_lock(self, value: bytes, seconds: float) -> list[str]:
        outcomes: list[str] = []
        try:
            async with self._client.lock(f"{self._prefix}{uuid.uuid4()}", ttl=LOCK_TTL) as lock:
                outcomes += await repeat(lambda: lock.write(quorate.Op.put(f"{self._prefix}fenced", value)), seconds)
        except quorate.QuorateError as failure:
            outcomes.append(name(failure))
        return outcomes


async def serve(url: str) -> None:
    drivers: list[Driver] = []
    while line := await asyncio.to_thread(sys.stdin.readline):
        jobs = line.split(",")
        drivers += [Driver(url, position) for position in range(len(drivers), len(jobs))]
        for outcomes in await asyncio.gather(*map(Driver.run, drivers, jobs)):
            print(*outcomes, flush=True)


if __name__ == "__main__":
    asyncio.run(serve(sys.argv[1]))
