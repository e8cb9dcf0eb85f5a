"""Makes the call in each line of standard input, and prints its result. ClientDriver.java has the same commands."""

import sys

from support.bridge import Bridge

import quorate

kind, urls = sys.argv[1:]
client = Bridge().client(urls, timeout=60) if kind == "asyncio" else quorate.Client(urls, timeout=60)
locks: dict[str, quorate.Lock] = {}


def call(command: str, key: str, value: str = "") -> object:
    if command == "put":
        return client.put(key, value).revision
    if command == "get":
        entry = client.get(key)
        return f"{entry.revision} {entry.text}" if entry else "absent"
    if command == "increment":
        return client.increment(key)
    if command == "lock":
        locks[key] = client.lock(key, int(value), wait=0)
        return locks[key].token
    if command == "fenced":
        return locks[key].write(quorate.Op.put(value, "")).write.revision
    locks.pop(key).release()
    return "released"


for line in sys.stdin:
    try:
        print(call(*line.split()), flush=True)
    except quorate.NotAppliedError:
        print("not_applied", flush=True)
    except quorate.UnknownOutcomeError:
        print("unknown", flush=True)
