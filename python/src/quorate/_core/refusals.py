"""Turns a response without a result into an error. An UnavailableError means that another attempt may succeed."""

from __future__ import annotations

from typing import Any

from .._errors import ConditionFailedError, HistoryGoneError, QuorateError, RejectedError, UnavailableError
from .http import Response
from .urls import Endpoint
from .writes import Write

TRANSIENT = (307, 408, 429, 500, 502, 503, 504)
PROXY_REFUSALS = (400, 401, 403, 407)
# For a body, a URL or headers above a limit, so no node has received all of the request.
# Any other refusal of a proxy, such as a firewall's 403, may replace a node's confirmation.
SIZE_REFUSALS = (413, 414, 431)
OUTCOMES = ("not_applied", "unconfirmed", "unknown")


def refusal(endpoint: Endpoint, response: Response, write: Write | None) -> QuorateError:
    """Also puts the write in doubt, unless the response proves that this attempt was not applied."""
    status, problem = response.status, response.json()
    from_node = _is_problem(response, problem) and (not write or problem.get("outcome") in OUTCOMES)
    if not from_node and status in SIZE_REFUSALS:
        return _proxy_limit_error(endpoint, status)
    if write and not (from_node and problem["outcome"] == "not_applied"):
        write.in_doubt = True
    if not from_node:
        message = f"{endpoint}: status {status} is not a node's response: check the proxy"
        return RejectedError(message) if status in PROXY_REFUSALS else UnavailableError(message)
    if (write and write.correct_key(problem)) or status in TRANSIENT:
        return UnavailableError(f"{endpoint}: {problem['detail']}", problem)
    return {410: HistoryGoneError, 412: ConditionFailedError}.get(status, RejectedError)(problem["detail"], problem)


def is_absent_key(error: QuorateError) -> bool:
    """A gateway or an unknown path also gives 404."""
    return error.problem.get("status") == 404 and error.code == "no_such_key"


def is_queue_full(error: QuorateError) -> bool:
    """Whether the leader has had no capacity for a waiting write."""
    return error.problem.get("status") == 429 and error.code != "too_many_idempotency_keys"


def is_too_large(error: QuorateError) -> bool:
    """Whether a node or a proxy has refused the request for its size."""
    return isinstance(error, RejectedError) and (error.code == "too_large" or error._exceeds_proxy_limit)


def _proxy_limit_error(endpoint: Endpoint, status: int) -> RejectedError:
    advice = "send less at once, or raise the proxy's limit"
    error = RejectedError(f"{endpoint}: the request is too large for a proxy (status {status}): {advice}")
    error._exceeds_proxy_limit = True
    return error


def _is_problem(response: Response, problem: dict[str, Any]) -> bool:
    return (
        response.content_type == "application/problem+json"
        and problem.get("status") == response.status != 200
        and isinstance(problem.get("detail"), str)
    )
