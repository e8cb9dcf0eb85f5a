"""Requests the status of the serving leader, through whichever node the client reaches."""

from __future__ import annotations

from operator import index
from typing import NamedTuple

from .._errors import UnavailableError
from .http import Request, Response
from .scope import Scope
from .store import Store


class Head(NamedTuple):
    """What the leader has at one moment."""

    epoch: int
    incarnation: str
    last_version: int  # no earlier response reflects a later write
    has_followers: bool

    def continues(self, earlier: Head) -> bool:
        """Otherwise, writes may be gone: those with w=0 after a failover, and any after a restore."""
        return (self.epoch, self.incarnation) == (earlier.epoch, earlier.incarnation)


async def read_head(store: Store, scope: Scope) -> Head:
    return await store.calls.read(Request("GET", "/v1/status", "leader=true"), _parse_head, scope)


def _parse_head(response: Response) -> Head:
    status = response.json()
    has_followers = bool(status.get("followers"))
    head = Head(index(status["epoch"]), status["incarnation"], index(status["last_version"]), has_followers)
    if status["role"] != "leader" or not status["serving"]:
        raise UnavailableError(f"{status['id']} is not a serving leader")
    return head
