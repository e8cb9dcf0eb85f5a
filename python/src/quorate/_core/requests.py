"""Builds the requests of writes."""

from __future__ import annotations

import json
from collections.abc import Mapping, Sequence

from .._operations import Op
from .http import Request
from .urls import encode_query, key_path

BATCH_ONLY_FIELDS = frozenset({"if_value", "if_value_base64", "ttl_if_new"})
CONDITION_HEADERS = (("if_match", "If-Match"), ("if_none_match", "If-None-Match"))

_encode_json = json.JSONEncoder(ensure_ascii=False, separators=(",", ":")).encode


def single_request(operation: Op, query: Mapping[str, object], hold: float = 0) -> Request:
    """The request for one put or delete."""
    if not BATCH_ONLY_FIELDS.isdisjoint(operation._fields):
        return batch_request([operation], query)
    fields = {**operation._fields, **query}
    method, path, headers = fields.pop("op").upper(), key_path(fields.pop("key")), ""
    for field, header in CONDITION_HEADERS:
        if tag := fields.pop(field, None):
            headers += f"{header}: *\r\n" if tag == "*" else f'{header}: "{tag}"\r\n'
    return Request(method, path, encode_query(fields), headers, operation._value, hold)


def batch_request(operations: Sequence[Op], query: Mapping[str, object]) -> Request:
    return encoded_batch_request([encode_items(operations)], query)


def encode_items(operations: Sequence[Op]) -> bytes:
    """A part of the body of a batch."""
    return _encode_json([operation._json() for operation in operations])[1:-1].encode()


def encoded_batch_request(parts: Sequence[bytes], query: Mapping[str, object]) -> Request:
    body = b"[%b]" % b",".join(parts)
    return Request("POST", "/v1/batch", encode_query(query), "Content-Type: application/json\r\n", body)
