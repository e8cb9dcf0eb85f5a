"""The scenarios, by topic. Importing a topic registers its scenarios."""

from ..stage import SCENARIOS
from . import (
    access,
    bursts,
    caches,
    closing,
    codes,
    foreign,
    groups,
    leases,
    locks,
    queues,
    reads,
    recoveries,
    routing,
    staleness,
    starts,
    watches,
    writes,
)

__all__ = [
    "SCENARIOS",
    "access",
    "bursts",
    "caches",
    "closing",
    "codes",
    "foreign",
    "groups",
    "leases",
    "locks",
    "queues",
    "reads",
    "recoveries",
    "routing",
    "staleness",
    "starts",
    "watches",
    "writes",
]
