"""Cancels each call of `AsyncClient` at each of its suspensions, and looks for what it has left behind."""

from __future__ import annotations

import asyncio
import itertools
import types
from collections.abc import Coroutine, Generator
from typing import Any, Callable
from unittest import mock

from support.cases import PATIENCE, URL, ClusterCase

from quorate import AsyncClient, Op
from quorate._asyncio.connection import TransportConnection

Scenario = Callable[[AsyncClient], Coroutine[Any, Any, object]]
Canceller = Callable[["asyncio.Task[Any]", Any, int], None]  # gets what the task awaits, and the steps since the start


def while_waiting(task: asyncio.Task[Any], _: object, since: int) -> None:
    if since == 0:
        task.cancel()


def with_the_result(task: asyncio.Task[Any], awaited: asyncio.Future[Any] | None, since: int) -> None:
    if since == 0 and awaited:
        awaited.add_done_callback(lambda _: task.cancel())
    elif since == 0:
        task.cancel()


def repeatedly(task: asyncio.Task[Any], _: object, since: int) -> None:
    """As AnyIO does, and therefore Starlette."""
    if since >= 0:
        task.cancel()


def with_all_tasks(task: asyncio.Task[Any], _: object, since: int) -> None:
    """As a shutdown does."""
    if since == 0:
        for each in [task, *(other for other in asyncio.all_tasks() if other.get_name().startswith("quorate"))]:
            each.cancel()


async def cancel_at(step: int, cancel: Canceller, coroutine: Coroutine[Any, Any, object]) -> bool:
    """Returns False if the coroutine has fewer steps."""

    @types.coroutine
    def stepped() -> Generator[Any, None, None]:
        error = None
        for since in itertools.count(-step):
            try:
                awaited = coroutine.throw(error) if error else coroutine.send(None)
            except StopIteration:
                assert since <= 0, "the cancellation was swallowed"
                return
            cancel(task, awaited, since)
            try:
                error = None
                yield awaited
            except asyncio.CancelledError as cancelled:
                error = cancelled

    async def run() -> None:
        await stepped()

    task = asyncio.create_task(run())
    await asyncio.wait([task])
    return task.cancelled() or bool(task.result())


class Cancellation(ClusterCase):
    def setUp(self) -> None:
        super().setUp()
        self.transports: list[asyncio.BaseTransport] = []
        connection_made = TransportConnection.connection_made

        def record(connection: TransportConnection, transport: asyncio.BaseTransport) -> None:
            self.transports.append(transport)
            connection_made(connection, transport)

        self.start_patch(mock.patch.object(TransportConnection, "connection_made", record))
        self.start_patch(mock.patch("quorate._asyncio.runtime.CANCELLED_CLEANUP_SECONDS", PATIENCE))

    def cancel_at_every_step(self, scenario: Scenario, new_clients: bool = False) -> None:
        async def run(cancel: Canceller) -> None:
            client = AsyncClient(URL, timeout=PATIENCE)
            for step in itertools.count():
                if new_clients:
                    await client.close()
                    client = AsyncClient(URL, timeout=PATIENCE)
                else:
                    self.assertIsNone(await client.get(self.key))  # also shows that no stale response is left
                cancelled = await cancel_at(step, cancel, scenario(client))
                await self.assert_nothing_is_left(client, at_once=cancel is not repeatedly)
                if not cancelled:
                    self.assertGreater(step, 0)
                    return await client.close()

        for cancel in (while_waiting, with_the_result, repeatedly, with_all_tasks):
            with self.subTest(cancel.__name__):
                asyncio.run(run(cancel))

    async def assert_nothing_is_left(self, client: AsyncClient, at_once: bool) -> None:
        others = asyncio.all_tasks() - {asyncio.current_task()}
        if at_once:
            self.assertEqual([task for task in others if task.get_name() == "quorate-clean-up"], [])
        if others:
            await asyncio.wait(others, timeout=PATIENCE)
        self.assertEqual(asyncio.all_tasks(), {asyncio.current_task()})
        idle = sum(map(len, client._sessions.current().calls.transport.pool._idle.values()))
        self.assertEqual(sum(not transport.is_closing() for transport in self.transports), idle)
        self.assertIsNone(self.client.get(self.key))

    def test_a_lock(self) -> None:
        async def scenario(client: AsyncClient) -> None:
            async with client.lock(self.key, 600) as lock:
                await lock.write(Op.put(self.key + "2", "v"))

        self.cancel_at_every_step(scenario)

    def test_a_lock_that_is_handed_over_meanwhile(self) -> None:
        async def scenario(client: AsyncClient) -> None:
            asyncio.get_running_loop().call_soon(self.client.lock(self.key, 600).release)
            async with client.lock(self.key, 600):
                pass

        self.cancel_at_every_step(scenario)

    def test_a_lease(self) -> None:
        async def scenario(client: AsyncClient) -> None:
            lease = await client.lease(self.key, 600)
            await lease.release()

        self.cancel_at_every_step(scenario)

    def test_a_watch(self) -> None:
        async def scenario(client: AsyncClient) -> None:
            async with client.watch(self.prefix) as watch:
                self.client.put(self.key + "2", "v")
                await watch.next()

        self.cancel_at_every_step(scenario)

    def test_a_cache(self) -> None:
        async def scenario(client: AsyncClient) -> None:
            async with client.cache(self.prefix) as cache:
                await cache.add_listener(lambda _: asyncio.sleep(0))

        self.cancel_at_every_step(scenario)

    def test_a_registration(self) -> None:
        async def scenario(client: AsyncClient) -> None:
            async with client.register(self.key, 600, {self.key + "2": "v"}):
                pass

        self.cancel_at_every_step(scenario)

    def test_an_election(self) -> None:
        async def scenario(client: AsyncClient) -> None:
            leading = asyncio.Event()

            async def lead(_: object) -> None:
                leading.set()
                await asyncio.Event().wait()

            async with client.campaign(self.key, 600, lead):
                await leading.wait()

        self.cancel_at_every_step(scenario)

    def test_reads_and_writes(self) -> None:
        async def scenario(client: AsyncClient) -> None:
            await client.update(self.key + "2", lambda _: "v")
            self.assertEqual([entry.text async for entry in client.list(self.prefix)], ["v"])

        self.cancel_at_every_step(scenario)

    def test_the_search_and_closing(self) -> None:
        async def scenario(client: AsyncClient) -> None:
            async with client:
                await client.lock(self.key, 600)

        self.cancel_at_every_step(scenario, new_clients=True)
