"""The objects of the client under test. A method that returns a `Call` does not wait for its outcome."""

from __future__ import annotations

import json
from collections.abc import Sequence
from typing import Callable, Optional, TypeVar

from .calls import Call, Channel
from .checks import expect, expect_equal, wait_for
from .driver import Message

H = TypeVar("H", bound="Handle")
Change = tuple[str, Optional[str]]  # a key with its new value, or with None if it was deleted


class Handle:
    def __init__(self, channel: Channel, op: str, **fields: object) -> None:
        self.notifications: list[Message] = []
        self._channel = channel
        self._name = f"{op}-{channel.driver.next_number()}"
        channel.driver.subscribe(self._name, self._on_notification)
        self.opening = channel.call(op, handle=self._name, **fields)

    def opened(self: H) -> H:
        self.opening.succeeds()
        return self

    def close(self) -> Call:
        return self._call("close")

    def _call(self, op: str, **fields: object) -> Call:
        return self._channel.call(op, on=self._name, **fields)

    def _wait_for(self, condition: Callable[[], object], demand: str) -> None:
        wait_for(condition, demand, self._channel.patience)

    def _on_notification(self, message: Message) -> None:
        self._channel.log(f"< {json.dumps(message)}")
        self.notifications.append(self._channel.without_prefix(message))


class Watch(Handle):
    def delivers(self, *expected: Change) -> None:
        """Expects exactly these changes since the start."""
        self._wait_for(lambda: self._failures() or len(self._changes()) >= len(expected), f"it delivers {expected}")
        expect_equal(self._failures(), [])
        expect_equal(self._changes(), list(expected))

    def fails_with(self, error: str) -> None:
        self._wait_for(self._failures, "the watch fails")
        expect_equal(self._failures(), [error])

    def _changes(self) -> list[Change]:
        return [change for message in self.notifications for change in _changes(message)]

    def _failures(self) -> list[str]:
        return [message["error"] for message in self.notifications if "error" in message]


class Cache(Handle):
    def state(self) -> Message:
        return self._call("state").succeeds()

    def becomes(self, entries: dict[str, str]) -> None:
        """Waits until the copy is current with these entries, and the listener has been told of them."""

        def is_reached() -> bool:
            state = self.state()
            return self.states()[-1:] == [entries] and state["entries"] == entries and state["current"]

        self._wait_for(is_reached, f"the copy is current with {entries}")

    def select(self, prefix: str, reverse: bool = False, limit: int = 100, **bounds: str) -> list[str]:
        whole = {name: self._channel.prefix + key for name, key in bounds.items()}
        keys: list[str] = self._call("list", prefix=prefix, reverse=reverse, limit=limit, **whole).succeeds()["keys"]
        return keys

    def previous_values(self) -> list[dict[str, str | None]]:
        """For each call of the listener, what the changed keys had before."""
        return [{each["key"]: each["previous"] for each in message["changes"]} for message in self.notifications]

    def becomes_stale(self) -> None:
        self._wait_for(lambda: not self.state()["current"], "the copy is no longer current")

    def listener_calls(self) -> list[dict[str, str | None]]:
        return [dict(_changes(message)) for message in self.notifications]

    def states(self) -> list[dict[str, str]]:
        """What the changes add up to after each call of the listener."""
        states: list[dict[str, str]] = []
        for changes in self.listener_calls():
            merged = {**(states[-1] if states else {}), **changes}
            states.append({key: value for key, value in merged.items() if value is not None})
        return states

    def never_shows(self, is_wrong: Callable[[dict[str, str]], bool], what: str) -> None:
        copies = [message["entries"] for message in self.notifications if "entries" in message]
        for state in self.states() + copies:
            expect(not is_wrong(state), f"the copy never shows {what}, as in {state}")


class Claim(Handle):
    """A lock, a lease or a registration."""

    def put(self, key: str, value: str, **conditions: bool) -> Call:
        return self._call("put", key=key, value=value, **conditions)

    def end_block(self) -> Call:
        return self._call("end_block")

    def is_held(self) -> bool:
        return bool(self._call("state").succeeds()["held"])

    def ends(self) -> None:
        self._wait_for(lambda: self._call("state").succeeds()["ended"], "the client reports the loss")


class Task(Claim):
    """A task that runs under a lock: once, or in each term of an election."""

    def reports(self, *leading: bool) -> None:
        """Expects exactly these starts and ends of the task."""
        self._wait_for(lambda: len(self._terms()) >= len(leading), f"the task reports {leading}")
        expect_equal(self._terms(), list(leading))

    def lingers(self) -> None:
        self._wait_for(lambda: any("stopping" in each for each in self.notifications), "the task is told to stop")

    def finish(self) -> None:
        self._call("finish").succeeds()

    def outcome(self) -> Message:
        """Waits for the end of the call of `with_lock`."""
        return self._call("outcome").succeeds()

    def _terms(self) -> list[bool]:
        return [message["leading"] for message in self.notifications if "leading" in message]


class Client(Handle):
    def get(self, key: str, **options: bool) -> Call:
        return self._call("get", key=key, **options)

    def value_of(self, key: str, **options: bool) -> str | None:
        value: str | None = self.get(key, **options).succeeds()["value"]
        return value

    def put(self, key: str, value: str, **conditions: object) -> Call:
        return self._call("put", key=key, value=value, **conditions)

    def increment(self, key: str, amount: int = 1) -> Call:
        return self._call("increment", key=key, amount=str(amount))

    def append(self, key: str, value: str) -> Call:
        return self._call("append", key=key, value=value)

    def copy(self, source: str, key: str) -> Call:
        return self._call("copy", source=source, key=key)

    def join(self, sources: Sequence[str], key: str) -> Call:
        return self._call("join", sources=[self._channel.prefix + source for source in sources], key=key)

    def write_groups(self, groups: Sequence[Sequence[Message]]) -> Call:
        whole = [[{**item, "key": self._channel.prefix + item["key"]} for item in group] for group in groups]
        return self._call("write_groups", groups=whole)

    def update(self, key: str, value: str) -> Call:
        return self._call("update", key=key, value=value)

    def get_all(self, key: str) -> Call:
        return self._call("get_all", key=key)

    def take(self, key: str) -> Call:
        return self._call("take", key=key)

    def list(self, prefix: str, **options: bool) -> Call:
        return self._call("list", prefix=prefix, **options)

    def watch(self, prefix: str, **options: str) -> Watch:
        return Watch(self._channel, "watch", on=self._name, prefix=prefix, **options)

    def cache(self, prefix: str) -> Cache:
        return Cache(self._channel, "cache", on=self._name, prefix=prefix)

    def lock(self, key: str, ttl_ms: int, **options: bool) -> Claim:
        return Claim(self._channel, "lock", on=self._name, key=key, ttl_ms=ttl_ms, **options)

    def lease(self, key: str, ttl_ms: int, **options: int) -> Claim:
        return Claim(self._channel, "lease", on=self._name, key=key, ttl_ms=ttl_ms, **options)

    def register(self, key: str, ttl_ms: int, attach: str, value: str) -> Claim:
        return Claim(self._channel, "register", on=self._name, key=key, ttl_ms=ttl_ms, attach=attach, value=value)

    def campaign(self, key: str, ttl_ms: int, **options: bool | str) -> Task:
        return Task(self._channel, "campaign", on=self._name, key=key, ttl_ms=ttl_ms, **options)

    def with_lock(self, key: str, ttl_ms: int, **options: bool | str) -> Task:
        return Task(self._channel, "with_lock", on=self._name, key=key, ttl_ms=ttl_ms, **options)


def _changes(message: Message) -> list[Change]:
    return [(each["key"], each["value"] if each["type"] == "put" else None) for each in message.get("changes", [])]
