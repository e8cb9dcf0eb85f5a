"""The newest revision that a client has seen, which a follower must have before it serves that client."""

from __future__ import annotations

from .._values import Revision

MAX_UNDATED_KEYS = 1024


class Watermark:
    """A maximum without a mutex, which a forked child could inherit in the locked state."""

    def __init__(self) -> None:
        # Invariant: a revision is removed only after a newer one was added.
        self._candidates = {Revision(0, 0)}
        # The keys that an older node has reported absent, without a revision. Once full, the set stands for all keys.
        self._undated: set[str] = set()

    @property
    def revision(self) -> Revision:
        return max(self._candidates.copy())

    def observe(self, revision: Revision) -> None:
        for known in self._candidates.copy():
            if known < revision:
                self._candidates.add(revision)
                self._candidates.discard(known)

    def observe_absent(self, key: str, revision: str | None) -> None:
        if revision:
            self.observe(Revision.parse(revision))
        elif len(self._undated) < MAX_UNDATED_KEYS:
            self._undated.add(key)

    def covers(self, key: str) -> bool:
        """Whether `revision` keeps a read of this key from going back in time."""
        return len(self._undated) < MAX_UNDATED_KEYS and key not in self._undated
