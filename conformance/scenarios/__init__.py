"""The scenarios, by topic. Importing a topic registers its scenarios."""

from ..stage import SCENARIOS
from . import access, caches, foreign, leases, locks, reads, routing, staleness, watches, writes

__all__ = [
    "SCENARIOS",
    "access",
    "caches",
    "foreign",
    "leases",
    "locks",
    "reads",
    "routing",
    "staleness",
    "watches",
    "writes",
]
