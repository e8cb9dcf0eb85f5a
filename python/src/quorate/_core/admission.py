"""Limits concurrent calls, so that a burst of tasks does not open a connection each."""

from __future__ import annotations

import math
from collections import OrderedDict

from .ports import Latch, Runtime


class Admission:
    """A fair semaphore for the tasks of one event loop. Not thread-safe."""

    def __init__(self, runtime: Runtime, permits: int) -> None:
        self.last_response = -math.inf  # when the cluster last served an admitted call
        self._runtime = runtime
        self._free = permits  # Invariant: 0 while anyone waits.
        self._waiters: OrderedDict[Latch, None] = OrderedDict()

    @property
    def free(self) -> int:
        return self._free

    async def enter(self, deadline: float = math.inf) -> float:
        """Waits for a permit, or raises TimeoutError.

        Returns when the call's timeout starts: waiting behind served calls does not count.
        """
        arrived = self._runtime.now()
        if self._free:
            self._free -= 1
            return arrived
        turn = self._runtime.latch()
        self._waiters[turn] = None
        try:
            if not await turn.wait(deadline):
                raise TimeoutError
        except (self._runtime.cancellation, TimeoutError):
            if turn in self._waiters:
                del self._waiters[turn]
            else:
                self.leave()  # the permit has arrived together with the cancellation
            raise
        return max(arrived, self.last_response)

    def leave(self) -> None:
        if self._waiters:
            self._waiters.popitem(last=False)[0].set()
        else:
            self._free += 1
