"""Single HTTP requests. Never follows a redirect, and never retries."""

from __future__ import annotations

from contextlib import suppress

from .http import Request, Response
from .pool import Pool
from .ports import Connection, Credentials, NetworkError, Runtime
from .scope import Scope
from .urls import Endpoint

MIN_BYTES_PER_SECOND = 1024  # a response that keeps arriving at this rate does not time out


class NotSentError(NetworkError):
    """No connection was made, so the request has had no effect."""


class Transport:
    def __init__(self, runtime: Runtime, credentials: Credentials) -> None:
        self.pool = Pool(runtime, credentials)
        self._runtime = runtime
        self._credentials = credentials

    @property
    def has_token(self) -> bool:
        """Whether requests have a token, now or once its file has one."""
        return bool(self._credentials.token) or self._credentials.has_token_file

    async def reload_token(self, deadline: float) -> None:
        if self._credentials.has_token_file:
            with suppress(NetworkError):
                await self._runtime.offload(self._credentials.reload_token, deadline)

    async def send(
        self, endpoint: Endpoint, request: Request, timeout: float, scope: Scope | None = None, anonymous: bool = False
    ) -> Response:
        """Returns the response, or raises NetworkError. An event stream leaves its connection in the scope."""
        if scope is None:
            scope = Scope()
        data = request.encode(endpoint, "" if anonymous else self._credentials.token)
        connection = self.pool.take(endpoint) or await self._open(endpoint, self._deadline(timeout, scope))
        try:
            scope.attach(connection)
            await connection.send(data, self._deadline(timeout, scope))
            response = await self._receive(connection, request, timeout + request.hold, scope)
        except NetworkError:
            scope.disconnect()
            self.pool.on_failure(endpoint.url, connection)
            raise
        except BaseException:
            scope.interrupt()
            raise
        if not (request.streams and _is_event_stream(response)):
            if scope.detach() and response.keep_alive:
                self.pool.put_back(endpoint, connection)
            else:
                connection.close()
        return response

    async def _open(self, endpoint: Endpoint, deadline: float) -> Connection:
        try:
            return await self.pool.open(endpoint, deadline)
        except NetworkError as error:
            raise NotSentError(str(error)) from error

    async def _receive(self, connection: Connection, request: Request, timeout: float, scope: Scope) -> Response:
        response, deadline = Response(), self._deadline(timeout, scope)
        while True:
            data = await connection.receive(deadline)
            response.feed(data)
            if response.complete or (request.streams and _is_event_stream(response)):
                return response
            deadline = min(deadline + len(data) / MIN_BYTES_PER_SECOND, self._deadline(timeout, scope))

    def _deadline(self, timeout: float, scope: Scope) -> float:
        deadline = self._runtime.now() + timeout
        return deadline if deadline < scope.deadline else scope.deadline


def _is_event_stream(response: Response) -> bool:
    return response.status == 200 and response.content_type == "text/event-stream"
