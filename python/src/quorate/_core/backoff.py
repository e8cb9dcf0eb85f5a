"""Growing, random pauses between attempts."""

from __future__ import annotations

from .ports import Runtime

FIRST_PAUSE_SECONDS = 0.01
MAX_PAUSE_SECONDS = 0.25


class Backoff:
    def __init__(self, runtime: Runtime, deadline: float) -> None:
        self._runtime = runtime
        self._deadline = deadline
        self._pause = FIRST_PAUSE_SECONDS

    async def pause(self) -> bool:
        """Returns False at once if no time would be left for another attempt."""
        if self._runtime.now() + self._pause >= self._deadline:
            return False
        share = 0.5 + self._runtime.random_bytes(1)[0] / 512
        await self._runtime.sleep(share * self._pause)
        self._pause = min(2 * self._pause, MAX_PAUSE_SECONDS)
        return True
