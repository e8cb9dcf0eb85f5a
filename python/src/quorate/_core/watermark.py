"""The newest revision that a client has seen, which a follower must have before it serves that client."""

from __future__ import annotations

from .._values import Revision


class Watermark:
    """A maximum without a mutex, which a forked child could inherit in the locked state."""

    def __init__(self) -> None:
        # Invariant: a revision is removed only after a newer one was added.
        self._candidates = {Revision(0, 0)}

    @property
    def revision(self) -> Revision:
        return max(self._candidates.copy())

    def observe(self, revision: Revision) -> None:
        for known in self._candidates.copy():
            if known < revision:
                self._candidates.add(revision)
                self._candidates.discard(known)

    def observe_absent(self, revision: str | None) -> None:
        """`revision` is that field of a response that reports an absent key."""
        if revision:
            self.observe(Revision.parse(revision))
