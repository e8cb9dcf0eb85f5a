"""What a scenario works with, and the registry of scenarios."""

from __future__ import annotations

import inspect
import secrets
import tempfile
import threading
import time
from collections.abc import Iterator
from contextlib import ExitStack, contextmanager, suppress
from dataclasses import dataclass
from pathlib import Path
from typing import Callable, TypeVar

from .calls import Call, Channel
from .checks import ScenarioError, expect, wait_for
from .cluster import Cluster
from .driver import Driver, DriverError
from .handles import Client
from .node import Node
from .real_node import RealNode, Store

T = TypeVar("T")

LONG_TIMEOUT_MS = 300_000  # beyond any patience, so that a call that should fail at once cannot pass by timing out
SHORT_TIMEOUT_MS = 2_000


class Stage:
    """A cluster of the leader `a` and the followers `b` and `c`, with keys that no other scenario uses."""

    def __init__(self, real: RealNode, driver: Driver, patience: float) -> None:
        self.trace: list[str] = []
        self._started = time.monotonic()
        self._real = real
        self._cleanups = ExitStack()
        self._clients: list[Client] = []
        self._channel = Channel(driver, f"conformance/{secrets.token_hex(4)}/", patience, self._log)
        self.one_cancellable_call = driver.cancellable
        self.store = Store(real, self._channel.prefix)
        self.cluster = self.new_cluster(3)
        self.a, self.b, self.c = self.cluster.nodes

    def new_cluster(self, size: int, tls: bool = False) -> Cluster:
        cluster = Cluster(self._real, self._log, size, tls)
        self._cleanups.callback(cluster.close)
        return cluster

    def client(self, *nodes: Node, timeout_ms: int = LONG_TIMEOUT_MS, **settings: str) -> Client:
        """Opens a client with the URLs of these nodes, or else of `a`."""
        urls = [node.url for node in nodes or [self.a]]
        client = Client(self._channel, "open", urls=urls, timeout_ms=timeout_ms, **settings)
        try:
            client.opened()
        except ScenarioError as error:
            raise DriverError(f"the driver has created no client: {error}") from None
        self._clients.append(client)
        return client

    def connected_client(self, *nodes: Node, timeout_ms: int = LONG_TIMEOUT_MS, **settings: str) -> Client:
        """Opens a client that has found its way to the leader."""
        client = self.client(*nodes, timeout_ms=timeout_ms, **settings)
        self.wait_for(lambda: "result" in client.get("absent").reply(), "the client connects")
        return client

    def file(self, content: str) -> Path:
        path = Path(self._cleanups.enter_context(tempfile.TemporaryDirectory()), "file")
        path.write_text(content, encoding="utf-8")
        return path

    def wait_for(self, condition: Callable[[], T | None], demand: str) -> T:
        return wait_for(condition, demand, self._channel.patience)

    def expect_warning(self, key: str) -> None:
        """Waits for a warning that names the key."""
        self.wait_for(lambda: self._count_warnings(self._channel.prefix + key), f"the client warns about {key}")

    def expect_no_warning(self, key: str) -> None:
        expect(not self._count_warnings(self._channel.prefix + key), f"the client does not warn about {key}")

    @contextmanager
    def expecting_warning(self, key: str, node: Node) -> Iterator[None]:
        """Then waits for a new warning that names the key or the node, whose port an earlier scenario may have had."""

        def count() -> int:
            return self._count_warnings(self._channel.prefix + key) + self._count_warnings(node.id)

        earlier = count()
        yield
        self.wait_for(lambda: count() > earlier, f"the client warns about {key}")

    def close(self) -> None:
        """Returns at once, because a client may need its whole timeout to close if the nodes still fail."""
        closes: list[Call] = []
        with suppress(DriverError):
            closes = [client.close() for client in self._clients]
        threading.Thread(target=self._clean_up_after, args=[closes]).start()

    def _clean_up_after(self, closes: list[Call]) -> None:
        """A client that outlived its nodes would send its retries to the next scenario that gets their ports."""
        with self._cleanups:
            for close in closes:
                close.ends_within(2 * LONG_TIMEOUT_MS / 1000)  # one timeout for its tasks, and one for its releases

    def _count_warnings(self, containing: str) -> int:
        return len(self._channel.call("warnings", containing=containing).succeeds()["warnings"])

    def _log(self, line: str) -> None:
        self.trace.append(f"{time.monotonic() - self._started:7.3f} {' '.join(line.splitlines())}")


@dataclass(frozen=True)
class Scenario:
    name: str
    demand: str
    play: Callable[[Stage], None]


SCENARIOS: dict[str, Scenario] = {}


def scenario(play: Callable[[Stage], None]) -> Callable[[Stage], None]:
    """Registers a function under its name. The first line of its docstring is the outcome that it demands."""
    name = play.__name__.replace("_", "-")
    if name in SCENARIOS:
        raise ValueError(f"two scenarios have the name {name}")
    SCENARIOS[name] = Scenario(name, (inspect.getdoc(play) or "").splitlines()[0], play)
    return play
