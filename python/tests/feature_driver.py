"""The calls that `quorate bench --features` times. ScriptedDriver.java describes the arguments and the lines."""

from __future__ import annotations

import sys
import time
from collections.abc import Callable, Iterable
from dataclasses import dataclass
from pathlib import Path
from typing import Optional, Union

import quorate

TTL = 30
PAGE_KEYS = 100
EVENT_TIMEOUT = 60

# The entries that a run has read, or their number. None if the run only writes.
Result = Union[Iterable[Optional[quorate.Entry]], int, None]


@dataclass
class Run:
    client: quorate.Client
    prefix: str
    keys: list[str]
    value: bytes
    start: quorate.Revision

    def get(self) -> Result:
        return [self.client.get(self.keys[0])]

    def put(self) -> None:
        self.client.put(self.keys[0], self.value)

    def increment(self) -> Result:
        return max(self.client.increment(self.keys[0]) for _ in self.keys)

    def update(self) -> None:
        for key in self.keys:
            self.client.update(key, lambda _: self.value)

    def lock(self) -> None:
        for key in self.keys:
            with self.client.lock("lock", ttl=TTL) as lock:
                lock.write(quorate.Op.put(key, self.value))

    def batch_get(self) -> Result:
        result = self.client.batch([quorate.Op.get(key) for key in self.keys])
        return [result.entry(position) for position in range(len(self.keys))]

    def batch_put(self) -> None:
        self.client.batch([quorate.Op.put(key, self.value) for key in self.keys])

    def transact(self) -> None:
        def rewrite(transaction: quorate.Transaction) -> None:
            for key in transaction.get_all(self.keys):
                transaction.put(key, self.value)

        self.client.transact(rewrite)

    def register(self) -> Result:
        with self.client.register("lease", TTL, dict.fromkeys(self.keys, self.value)):
            return self.count()

    def list_all(self) -> Result:
        return list(self.client.list(self.prefix))

    def count(self) -> Result:
        return self.client.count(self.prefix)

    def watch(self) -> Result:
        with self.client.watch(self.prefix, after=self.start) as watch:
            events = [watch.next(EVENT_TIMEOUT) for _ in self.keys]
        return (event.entry for event in events if event)

    def cache(self) -> Result:
        with self.client.cache(self.prefix) as cache:
            return map(cache.get, self.keys)

    def cache_range(self) -> Result:
        entries: list[quorate.Entry] = []
        with self.client.cache(self.prefix) as cache:
            while page := cache.list(self.prefix, after=entries[-1].key if entries else None, limit=PAGE_KEYS):
                entries += page
        return entries

    def groups(self) -> None:
        self.client.write_groups([quorate.Op.put(key, self.value)] for key in self.keys)

    def delete_prefix(self) -> None:
        self.client.delete_prefix(self.prefix)

    def keys_read(self, result: Result) -> int:
        if isinstance(result, int):
            return result
        return sum(entry is not None and entry.value == self.value for entry in result or ())


FEATURES: dict[str, Callable[[Run], Result]] = {
    "get": Run.get,
    "put": Run.put,
    "increment": Run.increment,
    "update": Run.update,
    "lock": Run.lock,
    "batch-get": Run.batch_get,
    "batch-put": Run.batch_put,
    "transact": Run.transact,
    "register": Run.register,
    "list": Run.list_all,
    "list-large": Run.list_all,
    "count": Run.count,
    "watch": Run.watch,
    "watch-large": Run.watch,
    "cache": Run.cache,
    "cache-range": Run.cache_range,
    "groups": Run.groups,
    "delete-prefix": Run.delete_prefix,
}


def respond(client: quorate.Client, line: str, value: bytes) -> str:
    feature, prefix, count, start = line.split()
    run = Run(client, prefix, [f"{prefix}{key:06}" for key in range(int(count))], value, quorate.Revision.parse(start))
    started = time.perf_counter()
    try:
        result = FEATURES[feature](run)
    except (quorate.QuorateError, TimeoutError) as failure:
        return repr(failure)
    return f"{(time.perf_counter() - started) * 1000:.3f} {run.keys_read(result)}"


def serve(url: str, value_file: str, ca: str | None = None) -> None:
    with quorate.Client(url, ca=ca) as client:
        print(*FEATURES, flush=True)
        for line in sys.stdin:
            print(respond(client, line, Path(value_file).read_bytes()), flush=True)


if __name__ == "__main__":
    serve(*sys.argv[1:])
