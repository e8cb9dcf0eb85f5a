"""The responses that scripted nodes make up. tests/test_responses.py compares a node's with those of real nodes."""

from __future__ import annotations

from http import HTTPStatus

from .messages import Response, encode_json


def _problem(status: int, detail: str, headers: dict[str, str] | None = None, **fields: object) -> Response:
    body = {"type": "about:blank", "title": HTTPStatus(status).phrase, "status": status, "detail": detail, **fields}
    headers = {"content-type": "application/problem+json", **(headers or {})}
    if status in (429, 503):
        headers["retry-after"] = "1"
    return Response(status, headers, encode_json(body))


def not_applied(refusal: Response) -> Response:
    """The form that a refusal has for a write."""
    return refusal.with_fields(outcome="not_applied")


def redirect(location: str) -> Response:
    return _problem(307, "this node is a follower", {"location": location}, code="redirected")


def unauthorized_status(cluster_id: str) -> Response:
    return UNAUTHORIZED.with_fields(cluster_id=cluster_id)


def clock_ahead(time_ms: int) -> Response:
    detail = f"the client's clock is ahead of the cluster's; send a new write with time={time_ms}"
    return not_applied(_problem(409, detail, sequence="ahead", time_ms=time_ms, code="sequence_ahead"))


def unconfirmed(confirmation: Response) -> Response:
    """The response to the same write if no follower had acknowledged it."""
    epoch, version = confirmation.json()["epoch"], confirmation.json()["version"]
    fields = {"outcome": "unconfirmed", "version": version, "epoch": epoch, "acked": 0, "required": 1}
    location = {"location": f"/v1/writes/{epoch}.{version}"}
    return _problem(504, "the write timed out with 0 of 1 acknowledgements", location, **fields, code="unconfirmed")


def cut(position: str, reason: str, code: str) -> str:
    data = encode_json({"resume": position, "reason": reason, "code": code}).decode()
    return f"id: {position}\nevent: cut\ndata: {data}\n\n"


NO_LEADER = _problem(503, "this node is not the leader and knows of no leader", code="not_leading")
UNAUTHORIZED = _problem(
    401, "this node does not know the token", {"www-authenticate": 'Bearer realm="quorate"'}, code="unauthenticated"
)
BEHIND = _problem(504, "this node did not reach min_version=1.2 in time", code="not_reached")
STORE_FULL = not_applied(_problem(507, "the store takes 1024 bytes of 1024", code="store_full"))
TOO_LARGE = not_applied(_problem(413, "the body is longer than 1024 bytes, which is the limit", code="too_large"))
UNSUPPORTED = not_applied(_problem(501, "only chunked is supported", code="unsupported"))
QUEUE_FULL = not_applied(
    _problem(429, "the writes that wait for their condition take 9 places", ticket="1", code="too_many_waiting")
)
QUEUE_TIMEOUT = not_applied(_problem(503, "send the write again", code="queue_timeout"))
KEYS_EXHAUSTED = not_applied(
    _problem(429, "100000 idempotency keys are kept", too_many_idempotency_keys=True, code="too_many_idempotency_keys")
)
NO_SEQUENCES = not_applied(
    _problem(409, "sequenced writes are off", sequence="unsupported", code="sequence_unsupported")
)
NO_SUCH_KEY = _problem(404, "this node has no such key", revision="1.0", code="no_such_key")
WATCH_LIMIT = _problem(503, "1000 watches are open, which is the limit", code="too_many_watches")
HISTORY_GONE = _problem(
    410,
    "this node no longer has every write since then; try another node, or read the keys and then watch with from=1.1,"
    " the oldest version that it has, or without from= and Last-Event-ID for new writes only",
    oldest="1.1",
    code="gone",
)


def proxy_page(status: int) -> Response:
    return Response(status, {"content-type": "text/html"}, b"<html><h1>Back soon</h1></html>")


PROXY_JSON = Response(200, {"content-type": "application/json"}, b'{"status":"maintenance"}')
GATEWAY_NOT_FOUND = _problem(404, "no route matches this path")
GATEWAY_TOO_LARGE = _problem(413, "the payload exceeds the limit of this route")
GATEWAY_UNAVAILABLE = _problem(503, "the upstream connection was reset")
