"""The commands of one scenario, and their outcomes."""

from __future__ import annotations

import json
from concurrent import futures
from dataclasses import dataclass
from typing import Callable

from .checks import ScenarioError, expect
from .driver import Driver, Message

KEY_FIELDS = ("key", "prefix", "attach", "source", "writes")


@dataclass(frozen=True)
class Channel:
    """A scenario's share of the driver. It adds the scenario's prefix to keys, and removes it from messages."""

    driver: Driver
    prefix: str
    patience: float
    log: Callable[[str], None]

    def call(self, op: str, **fields: object) -> Call:
        command: Message = {"id": self.driver.next_number(), "op": op, **fields}
        command.update({name: self.prefix + command[name] for name in KEY_FIELDS if name in command})
        self.log(f"> {json.dumps(command)}")
        reply = self.driver.send(command)
        reply.add_done_callback(lambda done: self.log(f"< {done.exception() or json.dumps(done.result())}"))
        return Call(self, command, reply)

    def without_prefix(self, message: Message) -> Message:
        stripped: Message = json.loads(json.dumps(message).replace(f'"{self.prefix}', '"'))
        return stripped


class Call:
    """A command that runs while the scenario goes on."""

    def __init__(self, channel: Channel, command: Message, reply: futures.Future[Message]) -> None:
        self._channel = channel
        self._command = command
        self._reply = reply

    def ends_within(self, seconds: float) -> bool:
        return bool(futures.wait([self._reply], seconds).done)

    def reply(self) -> Message:
        patience = self._channel.patience
        expect(self.ends_within(patience), f"{self._command['op']} ends within {patience:g} s")
        return self._channel.without_prefix(self._reply.result())

    def succeeds(self) -> Message:
        """Returns the result."""
        reply = self.reply()
        if "error" in reply:
            raise ScenarioError(f"{self._command['op']} has failed with {reply['error']}: {reply.get('message')}")
        result: Message = reply["result"]
        return result

    def fails_with(self, *errors: str) -> str:
        """Returns the message."""
        reply = self.reply()
        expect(reply.get("error") in errors, f"{self._command['op']} fails with {' or '.join(errors)}, not {reply}")
        return str(reply.get("message"))

    def cancel(self) -> None:
        self._channel.call("cancel", call=self._command["id"]).succeeds()
