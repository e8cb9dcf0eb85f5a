"""Requests the status of the serving leader, through whichever node the client reaches."""

from __future__ import annotations

from operator import index
from typing import NamedTuple

from .._errors import UnavailableError
from .._values import Revision
from .http import Request, Response
from .scope import Scope
from .store import Store


class Leadership(NamedTuple):
    id: str
    epoch: int
    through: int  # the leader has every write of this leadership up to this version


class Head(NamedTuple):
    """What the leader has at one moment."""

    epoch: int
    incarnation: str
    last_version: int  # no earlier response reflects a later write
    has_followers: bool
    lineage: list[Leadership]  # the leader's own leadership, then those that it continues; empty if unknown

    def continues(self, earlier: Head) -> bool:
        """Otherwise, writes may be gone: those with w=0 after a failover, and any after a restore."""
        return (self.epoch, self.incarnation) == (earlier.epoch, earlier.incarnation)

    def inherits(self, earlier: Head, version: int) -> bool:
        """Whether this leader has all that a copy at this version has got from an earlier leader."""
        followed = earlier.lineage[0].id if earlier.lineage else None
        return any(each.id == followed and each.through >= version for each in self.lineage)

    def may_lack(self, write: Revision) -> bool:
        """Whether the write is of an earlier epoch, and not known to have survived the failover."""
        return write.epoch < self.epoch and not any(
            each.epoch == write.epoch and each.through >= write.version for each in self.lineage
        )


async def read_head(store: Store, scope: Scope) -> Head:
    return await store.calls.read(Request("GET", "/v1/status", "leader=true"), _parse_head, scope)


def _parse_head(response: Response) -> Head:
    status = response.json()
    has_followers = bool(status.get("followers"))
    lineage = [
        Leadership(each["id"], index(each["epoch"]), index(each["through"])) for each in status.get("lineage", ())
    ]
    head = Head(index(status["epoch"]), status["incarnation"], index(status["last_version"]), has_followers, lineage)
    if status["role"] != "leader" or not status["serving"]:
        raise UnavailableError(f"{status['id']} is not a serving leader")
    return head
