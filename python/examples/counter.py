"""A FastAPI service that counts exactly, with any number of workers and across failovers.

QUORATE_URL=http://127.0.0.1:8080 uvicorn counter:app --workers 2 --timeout-graceful-shutdown 1
curl -X POST http://127.0.0.1:8000/counters/visits
"""

from __future__ import annotations

from collections.abc import AsyncIterator
from contextlib import asynccontextmanager
from typing import Annotated

from fastapi import Depends, FastAPI, Request
from fastapi.responses import JSONResponse

import quorate


@asynccontextmanager
async def lifespan(app: FastAPI) -> AsyncIterator[None]:
    """Each start gets its own client, because a closed one stays closed. Tests start an application many times."""
    async with quorate.AsyncClient(timeout=30) as client:
        app.state.quorate = client
        yield


async def current_client(request: Request) -> quorate.AsyncClient:
    return request.app.state.quorate


Client = Annotated[quorate.AsyncClient, Depends(current_client)]

app = FastAPI(lifespan=lifespan)


@app.post("/counters/{name}")
async def increment(name: str, client: Client) -> int:
    return await client.increment(f"counters/{name}")


@app.get("/counters/{name}")
async def read(name: str, client: Client) -> int:
    entry = await client.get(f"counters/{name}")
    return int(entry.text) if entry else 0


@app.exception_handler(quorate.UnavailableError)
async def not_applied(_request: Request, _error: Exception) -> JSONResponse:
    return JSONResponse({"detail": "the store is unavailable: try again"}, status_code=503)


@app.exception_handler(quorate.UnknownOutcomeError)
async def in_doubt(_request: Request, _error: Exception) -> JSONResponse:
    return JSONResponse({"detail": "the request may have been counted"}, status_code=504)
