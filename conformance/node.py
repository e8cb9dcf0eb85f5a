"""A scripted node: it follows a scenario's rules, and otherwise does what its cluster says."""

from __future__ import annotations

import socket
import threading
from collections.abc import Generator
from contextlib import closing
from functools import partial
from http.client import HTTPException
from typing import Callable, Protocol

from . import responses
from .listener import Listener
from .messages import Request, Response, chunk
from .rules import Action, DisconnectError, Exchange, Matcher, Rule


class Roles(Protocol):
    def serve(self, node: Node, request: Request) -> Response:
        """What the node does without a rule."""

    def forwarding_target(self, node: Node, request: Request) -> Node | None: ...


class Node:
    def __init__(self, roles: Roles, log: Callable[[str], None], tls: bool) -> None:
        self._listener = Listener(self._serve_connection, tls)
        self.id = f"127.0.0.1:{self._listener.port}"
        self.url = f"{'https' if tls else 'http'}://{self.id}"
        self.status: dict[str, object] = {}  # fields that replace those of the node's status
        self.edit_event: Callable[[str], str] = str  # gets each block of a watch, and returns what to send instead
        self._roles = roles
        self._log = log
        self._rules: list[Rule] = []
        self._rules_mutex = threading.Lock()
        self._requests: list[Request] = []
        self._cuts: list[tuple[str, str]] = []  # the reason and the code of each call of `cut_watches`
        self._thawed = threading.Event()
        self._thawed.set()
        self._listener.start()

    def on(self, matches: Matcher, action: Action, times: float = 1) -> Rule:
        """Adds a rule for the next matching requests, also forwarded ones. The oldest rule with times left wins."""
        rule = Rule(matches, action, times)
        self._rules.append(rule)
        return rule

    def requests(self, matches: Matcher = lambda _: True) -> list[Request]:
        return list(filter(matches, self._requests))

    def stop(self) -> None:
        self._listener.stop()

    def start(self) -> None:
        self._listener.start()

    def freeze(self) -> None:
        """Keeps accepting connections, but sends nothing."""
        self._thawed.clear()

    def thaw(self) -> None:
        self._thawed.set()

    def drop_connections(self) -> None:
        self._listener.drop_connections()

    def cut_watches(self, reason: str, code: str) -> None:
        """Ends each open watch with the event `cut`, in place of its next event or heartbeat."""
        self._cuts.append((reason, code))

    def close(self) -> None:
        self._listener.close()
        self.thaw()

    def _serve_connection(self, connection: socket.socket) -> None:
        with connection.makefile("rb") as source:
            try:
                while request := Request.read(source):
                    if not self._respond(request, connection):
                        return
            except DisconnectError as disconnect:
                self._log(f"{self.id} disconnects")
                connection.sendall(disconnect.last)
            except HTTPException as error:
                self._log(f"{self.id} has lost the real node: {error!r}")

    def _respond(self, request: Request, connection: socket.socket) -> bool:
        """Returns whether the connection stays open."""
        self._log(f"{self.id} gets {request}")
        self._requests.append(request)
        self._thawed.wait()
        cuts = len(self._cuts)
        action, serve = self._action_for(request), partial(self._roles.serve, self)
        response = action if isinstance(action, Response) else action(Exchange(request, serve, connection))
        self._thawed.wait()
        self._log(f"{self.id} sends {response.status} {response.body[:200].decode(errors='replace')}")
        connection.sendall(response.head() + response.body)
        if response.events:
            self._stream(response.events, connection, cuts)
        return not response.events

    def _action_for(self, request: Request) -> Action:
        with self._rules_mutex:
            for rule in self._rules:
                if len(rule.requests) < rule.times and rule.matches(request):
                    rule.requests.append(request)
                    return rule.action
        leader = self._roles.forwarding_target(self, request)
        return leader._action_for(request) if leader else Exchange.apply

    def _stream(self, events: Generator[str, None, None], connection: socket.socket, earlier_cuts: int) -> None:
        position = None
        with closing(events):
            for block in events:
                self._thawed.wait()
                if position and len(self._cuts) > earlier_cuts:
                    connection.sendall(chunk(responses.cut(position, *self._cuts[-1])))
                    break
                if edited := self.edit_event(block):
                    self._log(f"{self.id} streams {edited!r}")
                    connection.sendall(chunk(edited))
                if '"more":true' not in block:
                    position = block.partition("id: ")[2].partition("\n")[0]
        connection.sendall(chunk(""))
