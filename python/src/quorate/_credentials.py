"""The token and the TLS settings of a client, from arguments, variables and files."""

from __future__ import annotations

import os
import re
import ssl
from contextlib import suppress
from typing import Any, Union

File = Union[str, "os.PathLike[str]", None]


class Credentials:
    """An argument wins over its variable, and QUORATE_TOKEN over QUORATE_TOKEN_FILE, as on the command line."""

    def __init__(
        self, ca: File, cert: File, key: File, token: str | None, token_file: File, ssl_context: ssl.SSLContext | None
    ) -> None:
        if ssl_context is not None:
            _check_context(ssl_context, bool(ca or cert or key))
        self.tls = ssl_context  # otherwise loaded on first use, because the system's CAs take long to read
        self._has_custom_context = ssl_context is not None
        self._ca, self._cert, self._key = _path(ca, "CA"), _path(cert, "CERT"), _path(key, "KEY")
        if self._ca or self._cert:
            self.load_tls()
        if token is None and token_file is None:
            token = _variable("TOKEN")
        self._token_file = _path(token_file, "TOKEN_FILE") if token is None else None
        self.token = _read_token(self._token_file) if self._token_file else _checked_token(token or "")

    @property
    def has_token_file(self) -> bool:
        return self._token_file is not None

    def reload_token(self) -> None:
        """Reads the token file again, unless it is a pipe."""
        with suppress(ValueError):
            if self._token_file and os.path.isfile(self._token_file):
                self.token = _read_token(self._token_file) or self.token  # the file is empty while it is rewritten

    def load_tls(self) -> ssl.SSLContext:
        if self.tls is None:
            self.tls = self._create_context()
        return self.tls

    def _create_context(self) -> ssl.SSLContext:
        try:
            context = ssl.create_default_context(cafile=self._ca)
            if self._cert:
                context.load_cert_chain(self._cert, self._key, password="")
        except OSError as error:
            files = ", ".join(file for file in (self._ca, self._cert, self._key) if file)
            raise ValueError(f"cannot use {files}: {error}; ca, cert and key take unencrypted PEM files") from None
        # Python 3.13 sets this flag, which refuses CAs that the nodes, curl and earlier Pythons accept.
        if context.verify_flags & ssl.VERIFY_X509_STRICT:
            context.verify_flags &= ~ssl.VERIFY_X509_STRICT
        return context

    def __getstate__(self) -> dict[str, Any]:
        if self._has_custom_context:
            raise TypeError("cannot pickle a client with an ssl_context: give ca, cert and key instead")
        return {**vars(self), "tls": None}


def _check_context(context: ssl.SSLContext, has_files: bool) -> None:
    if not hasattr(context, "wrap_bio"):  # not `isinstance`, because gevent replaces the class
        raise TypeError(f"ssl_context is an ssl.SSLContext, not {type(context).__name__}")
    if context.protocol == ssl.PROTOCOL_TLS_SERVER:
        raise ValueError("ssl_context is for a server: create one with ssl.create_default_context()")
    if has_files:
        raise ValueError("ssl_context replaces ca, cert and key: load those files into the context")


def _variable(name: str) -> str | None:
    return os.environ.get("QUORATE_" + name, "").strip() or None


def _path(given: File, variable: str) -> str | None:
    """Absolute, because the file may be read again after a change of directory."""
    file = _variable(variable) if given is None else given
    if not file:
        return None
    return os.fspath(file) if os.path.isabs(file) else os.path.join(os.getcwd(), file)


def _read_token(path: str) -> str:
    try:
        with open(path, encoding="utf-8-sig", errors="replace") as file:
            return _checked_token(file.read())
    except OSError as error:
        raise ValueError(f"cannot read the token file {path}: {error.strerror}; check its path") from None


def _checked_token(token: str) -> str:
    if not re.fullmatch("[!-~]*", token.strip()):
        raise ValueError("got something other than a token: give one line of visible ASCII characters")
    return token.strip()
