"""The URLs of nodes, and the encoding of paths and queries."""

from __future__ import annotations

import re
from collections.abc import Mapping
from typing import NamedTuple
from urllib.parse import quote, quote_plus, urlsplit

from .._signals import reraise_if_from_handler

_is_plain_key = re.compile(r"[\w~-][\w.~-]*(?:/[\w~-][\w.~-]*)*", re.ASCII).fullmatch


class Endpoint(NamedTuple):
    """The parts of a node's URL. `path` is the prefix under which a proxy serves the node."""

    url: str
    scheme: str
    authority: str
    host: str
    port: int
    path: str

    @staticmethod
    def parse(url: str) -> Endpoint:
        try:
            if re.fullmatch(r"https?://[^/?#@]+(/[^?#]*)?", url) and re.fullmatch("[!-~]+", url):
                parts = urlsplit(url.rstrip("/"))
                if parts.hostname and parts.hostname.encode("idna") and parts.port != 0:
                    default_port = 443 if parts.scheme == "https" else 80
                    authority = parts.netloc.removesuffix(f":{default_port}")
                    port = parts.port or default_port
                    return Endpoint(url.rstrip("/"), parts.scheme, authority, parts.hostname, port, parts.path)
        except ValueError as error:
            reraise_if_from_handler(error)
        shown = re.sub("[^/]*@", "***@", url)
        raise ValueError(f"{shown!r} is not a node's URL: give one such as http://127.0.0.1:8080, without a password")

    def __str__(self) -> str:
        return self.url


def key_path(key: str) -> str:
    """Slashes stay, because Apache refuses %2F, unless a proxy would normalize the path to another key."""
    if _is_plain_key(key):
        return "/v1/kv/" + key
    if key in (".", ".."):
        return "/v1/kv/" + "%2E" * len(key)
    normalized = not {"", ".", ".."} & set(key.removesuffix("/").split("/"))
    return "/v1/kv/" + quote(key, safe="/" if normalized else "")


def encode_query(parameters: Mapping[str, object]) -> str:
    """Omits parameters that are None."""
    return "&".join([f"{name}={_encode(value)}" for name, value in parameters.items() if value is not None])


def _encode(value: object) -> str:
    # `str` would turn a member of an enumeration into its name.
    if isinstance(value, (str, bytes)):
        return quote_plus(value.encode() if isinstance(value, str) else value)
    if isinstance(value, int) and not isinstance(value, bool):
        return str(int(value))
    return quote_plus(str(value))
