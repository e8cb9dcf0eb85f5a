"""The load of `quorate bench`. Arguments: `quorate PORT` or `valkey PORT`; or `peer`, to print the other client's name.

Each line of input is a turn: `get|put CALLERS BYTES MILLISECONDS`. The response is a line with the calls per second,
or with the failure. One caller uses the blocking client, and several share the one for asyncio.
"""

from __future__ import annotations

import asyncio
import sys
import time

import hiredis
import redis
import redis.asyncio

import quorate

HOST = "127.0.0.1"
REPLICATION_TIMEOUT_MS = 10_000


class Quorate:
    """Each call returns whether it had the expected result."""

    def __init__(self, port: int) -> None:
        self._blocking = quorate.Client(f"http://{HOST}:{port}")
        self._async = quorate.AsyncClient(f"http://{HOST}:{port}")

    async def get(self, key: str, value: bytes, *, blocking: bool) -> bool:
        entry = self._blocking.get(key) if blocking else await self._async.get(key)
        return entry is not None and entry.value == value

    async def put(self, key: str, value: bytes, *, blocking: bool) -> bool:
        result = self._blocking.put(key, value) if blocking else await self._async.put(key, value)
        return result.acks >= 1


class Valkey:
    """The same calls with redis-py, whose pool gives each caller a connection."""

    def __init__(self, port: int) -> None:
        self._blocking = redis.Redis(host=HOST, port=port)
        self._async = redis.asyncio.Redis(host=HOST, port=port)

    async def get(self, key: str, value: bytes, *, blocking: bool) -> bool:
        found: object = self._blocking.get(key) if blocking else await self._async.get(key)
        return found == value

    async def put(self, key: str, value: bytes, *, blocking: bool) -> bool:
        pipeline = (self._blocking if blocking else self._async).pipeline(transaction=False)
        pipeline.set(key, value)
        pipeline.wait(1, REPLICATION_TIMEOUT_MS)
        replies = pipeline.execute()
        _, replicas = replies if isinstance(replies, list) else await replies
        return int(replicas) >= 1


async def calls_per_second(store: Quorate | Valkey, turn: str) -> float:
    kind, callers, size, milliseconds = turn.split()
    call = store.put if kind == "put" else store.get
    value = b"v" * int(size)
    keys = [f"load/{caller}" for caller in range(int(callers))]
    blocking = len(keys) == 1
    await asyncio.gather(*(store.put(key, value, blocking=blocking) for key in keys))
    start = time.monotonic()
    end = start + int(milliseconds) / 1000

    async def repeat(key: str) -> int:
        calls = 0
        while time.monotonic() < end:
            if not await call(key, value, blocking=blocking):
                raise RuntimeError(f"a {kind} of {key} had a wrong result")
            calls += 1
        return calls

    return sum(await asyncio.gather(*map(repeat, keys))) / (time.monotonic() - start)


async def serve(system: str, port: int) -> None:
    store = Quorate(port) if system == "quorate" else Valkey(port)
    while turn := await asyncio.to_thread(sys.stdin.readline):
        try:
            print(await calls_per_second(store, turn), flush=True)
        except Exception as failure:
            print(repr(failure), flush=True)


if __name__ == "__main__":
    if sys.argv[1] == "peer":
        print(f"redis-py {redis.__version__}, hiredis {hiredis.__version__}")
    else:
        asyncio.run(serve(sys.argv[1], int(sys.argv[2])))
