"""Interprets the responses of nodes before 1.6, which have no codes. No other module matches a node's text."""

from __future__ import annotations

import re
from typing import Any

CODES_BY_FLAG = {
    "no_such_lease": "no_such_lease",
    "queued": "still_queued",
    "too_many_idempotency_keys": "too_many_idempotency_keys",
    "unsupported": "feature_unavailable",
}
CODES_BY_TEXT = (
    (400, re.compile("^Idempotency-Key:"), "sequence_unsupported"),
    (404, re.compile("no such key"), "no_such_key"),
    (404, re.compile(" was never "), "no_such_write"),
    (503, re.compile("watches are open"), "too_many_watches"),
)
MISSING_FEATURE = re.compile(
    r"^limit=ranged:|^ttl=lease:|^ttl=graced:\d{1,12}ms|op takes put or delete"
    r"|: (if_value\w*|ttl_if_new|grace|lease|amount) is not a field of an item"
)


def infer_code(problem: dict[str, Any]) -> str | None:
    """The code that a later node would have sent, if the problem tells."""
    for flag, code in CODES_BY_FLAG.items():
        if problem.get(flag):
            return code
    if "sequence" in problem:
        return f"sequence_{problem['sequence']}"
    for status, text, code in CODES_BY_TEXT:
        if problem.get("status") == status and text.search(str(problem.get("detail"))):
            return code
    return str(problem["counter"]) if "counter" in problem else None


def infer_code_of_comment(comment: str) -> str | None:
    """The code that a later node would have sent with this comment of a watch."""
    return "held_back" if comment.startswith("held back") else None


def is_from_older_release(problem: dict[str, Any]) -> bool:
    """Whether the node has refused a feature that its release lacks."""
    return "code" not in problem and problem.get("status") == 400 and bool(MISSING_FEATURE.search(problem["detail"]))
