"""Recognizes the exception of a signal handler, which may have any class and surface between any two instructions."""

from __future__ import annotations

import signal
from traceback import walk_tb
from types import FrameType


def reraise_if_from_handler(error: BaseException) -> None:
    """Keeps an `except` clause for a built-in class, such as ValueError, from swallowing an application's alarm."""
    frames = [frame for frame, _ in walk_tb(error.__traceback__)]
    for caller, callee in zip(frames, frames[1:]):
        if _has_argument(callee, caller) or _is_installed_handler(callee):
            raise error


def _has_argument(frame: FrameType, interrupted: FrameType) -> bool:
    """Python passes the interrupted frame to a handler, as the last argument."""
    values = [value[-1] if type(value) is tuple and value else value for value in frame.f_locals.values()]
    return any(value is interrupted for value in values)


def _is_installed_handler(frame: FrameType) -> bool:
    """Finds a handler that has deleted its unused arguments."""
    return any(getattr(signal.getsignal(number), "__code__", None) is frame.f_code for number in range(1, signal.NSIG))
