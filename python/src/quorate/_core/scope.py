"""Lets the owner of a series of requests limit and abort them."""

from __future__ import annotations

import math

from .._errors import UnavailableError
from .ports import Connection


def closed_error() -> UnavailableError:
    return UnavailableError("the client is closed: create a new one")


class Scope:
    """Requests of a lock, a lease or a watch, one at a time. They are independent of whether the client is closed."""

    def __init__(self, deadline: float = math.inf) -> None:
        self.deadline = deadline
        self.aborted = False
        self.has_sent = False
        self.connection: Connection | None = None  # of the request in flight, or of an open stream

    def attach(self, connection: Connection) -> None:
        """Notes the connection on which a request is about to be sent."""
        self.connection = connection
        if self.aborted:  # checked last, so that a concurrent `abort` cannot miss the connection
            self.disconnect()
            raise closed_error()
        self.has_sent = True

    def detach(self) -> bool:
        """Returns whether the connection is safe from `abort`, so that others may use it."""
        self.connection = None
        return not self.aborted

    def disconnect(self) -> None:
        connection, self.connection = self.connection, None
        if connection:
            connection.close()

    def abort(self) -> None:
        """Interrupts the request in flight, and refuses further ones."""
        self.aborted = True
        self.interrupt()

    def interrupt(self) -> None:
        """Gives up the request in flight."""
        self.disconnect()


class GrantScope(Scope):
    """Requests that may create a lock or a lease.

    An interrupted request keeps its connection half open. That withdraws a waiter, and the response shows that the node
    is done with the request. Otherwise, the cleanup could overtake the grant that it is meant to undo.
    """

    def interrupt(self) -> None:
        if connection := self.connection:
            connection.half_close()
