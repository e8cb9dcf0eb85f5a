"""Provokes each made-up response from real nodes, which TEST_SERVER_JAR starts."""

from __future__ import annotations

import hashlib
import json
import os
import re
import socket
import subprocess
import tempfile
import time
import unittest
from concurrent.futures import ThreadPoolExecutor
from contextlib import ExitStack, closing, suppress
from pathlib import Path

from .. import responses
from ..checks import wait_for
from ..cluster import STATUS, Cluster
from ..messages import Request, Response
from ..real_node import RealNode

JAR = os.environ.get("TEST_SERVER_JAR", "")
JAVA = [os.environ.get("TEST_JAVA", "java"), "-Xmx256m", "-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC"]
PATIENCE = 120
TOKEN = "the-token-of-the-test"
COMPARED_HEADERS = ("content-type", "location", "retry-after", "www-authenticate")


def free_port() -> int:
    with socket.create_server(("127.0.0.1", 0)) as bound:
        port: int = bound.getsockname()[1]
        return port


class Process(RealNode):
    """A secured node, whose requests get the token unless they have an `authorization` of their own."""

    def __init__(self, cleanups: ExitStack, **variables: str) -> None:
        port = free_port()
        self.url = f"http://127.0.0.1:{port}"
        super().__init__(self.url)
        self._clients = Path(cleanups.enter_context(tempfile.TemporaryDirectory()), "clients")
        self._accept(TOKEN)
        variables.update(BIND_ADDRESS="127.0.0.1", PORT=str(port), NODE_URL=self.url, LINK_TIMEOUT_MS="60000")
        variables.setdefault("DATA_DIR", "none")
        variables.update(AUTH_FILE=str(self._clients), CLUSTER_TOKEN="the-token-of-the-cluster")
        command, environment = [*JAVA, "-jar", JAR], {**os.environ, **variables}
        process = subprocess.Popen(command, env=environment, stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL)
        cleanups.callback(process.wait)
        cleanups.callback(process.kill)

    def send(self, request: Request) -> Response:
        headers = {"authorization": f"Bearer {TOKEN}", **request.headers}
        return super().send(Request(request.method, request.path, request.query, headers, request.body))

    def revoke_token(self) -> None:
        self._accept("another-token")

    def grant_token(self) -> None:
        self._accept(TOKEN)
        self.wait_until_ok("/v1/status")

    def _accept(self, token: str) -> None:
        self._clients.write_text(f"test sha256:{hashlib.sha256(token.encode()).hexdigest()} admin\n", encoding="utf-8")

    def wait_until_ok(self, path: str) -> None:
        def is_ok() -> bool:
            with suppress(OSError):
                return self.send(Request("GET", path)).status == 200
            return False

        wait_for(is_ok, f"{self.url}{path} is served", PATIENCE)


def put(key: str = "k", headers: dict[str, str] | None = None, body: bytes = b"v", **query: str) -> Request:
    return Request("PUT", "/v1/kv/" + key, query, headers or {}, body)


def sequence(time_ms: int) -> dict[str, str]:
    return {"idempotency-key": f"client={'a' * 32} slot=0 seq=1 time={time_ms}"}


def normalized(text: str) -> str:
    return re.sub(r"\d+", "0", re.sub(r"http://[^\s\"]+", "URL", text))


def shape(response: Response) -> object:
    """The status, the headers that clients read, and the body, without the detail, URLs and numbers."""
    headers = {name: response.headers.get(name) for name in COMPARED_HEADERS}
    return response.status, normalized(json.dumps([headers, {**response.json(), "detail": ""}], sort_keys=True))


@unittest.skipUnless(JAR, "TEST_SERVER_JAR is not set")
class Responses(unittest.TestCase):
    maxDiff = None
    leader: Process
    follower: Process
    limited: Process  # a leader with a disk and the smallest limits
    leaderless: Process

    @classmethod
    def setUpClass(cls) -> None:
        cleanups = ExitStack()
        cls.addClassCleanup(cleanups.close)
        cls.follower, cls.leaderless = Process(cleanups, FOLLOWER_WRITES="redirect"), Process(cleanups)
        cls.leader = Process(cleanups, ROLE="leader", WRITE_QUORUM="1", FOLLOWER_URLS=cls.follower.url)
        limits = {"MAX_STORE_BYTES": "65536", "BACKLOG_BYTES": "1024", "MAX_WAITING_WRITES": "1", "MAX_WATCHES": "1"}
        limits.update(MAX_IDEMPOTENCY_KEYS="1", MAX_CLIENT_SLOTS="0")
        limits.update(DATA_DIR=cleanups.enter_context(tempfile.TemporaryDirectory()), FSYNC="never")
        cls.limited = Process(cleanups, ROLE="leader", WRITE_QUORUM="0", **limits)
        cls.leaderless.wait_until_ok("/v1/status")
        for node in (cls.leader, cls.follower, cls.limited):
            node.wait_until_ok("/readyz")

    def assert_alike(self, real: Response, scripted: Response) -> None:
        self.assertEqual(shape(real), shape(scripted))
        self.assertIn(normalized(scripted.json()["detail"]), normalized(real.json()["detail"]))

    def assert_sent(self, node: RealNode, request: Request, scripted: Response) -> None:
        self.assert_alike(node.send(request), scripted)

    def assert_refuses_reads_and_writes(self, node: RealNode, scripted: Response, **headers: str) -> None:
        read = Request("GET", "/v1/kv/k", {"consistency": "confirmed", "timeout": "100ms"}, headers)
        self.assert_sent(node, read, scripted)
        self.assert_sent(node, put(headers=headers, timeout="100ms"), responses.not_applied(scripted))

    def test_redirect(self) -> None:
        self.assert_refuses_reads_and_writes(self.follower, responses.redirect(self.leader.url))

    def test_no_leader(self) -> None:
        self.assert_refuses_reads_and_writes(self.leaderless, responses.NO_LEADER)

    def test_unauthorized(self) -> None:
        self.assert_refuses_reads_and_writes(self.leader, responses.UNAUTHORIZED, authorization="Bearer wrong")

    def test_unauthorized_status(self) -> None:
        for node in (self.leader, self.follower):
            cluster_id = wait_for(lambda: self.follower.json(STATUS)["cluster_id"], "the cluster has an ID", PATIENCE)
            refusal = node.send(Request("GET", "/v1/status", headers={"authorization": "Bearer wrong"}))
            self.assert_alike(refusal, responses.unauthorized_status(cluster_id))
            self.assertEqual(refusal.json()["cluster_id"], cluster_id)

    def test_behind(self) -> None:
        read = Request("GET", "/v1/kv/k", {"min_version": "1.999", "timeout": "100ms"})
        self.assert_sent(self.follower, read, responses.BEHIND)

    def test_no_such_key(self) -> None:
        self.assert_sent(self.leader, Request("GET", "/v1/kv/absent"), responses.NO_SUCH_KEY)

    def test_clock_ahead(self) -> None:
        wait_for(lambda: self.leader.json(STATUS)["sequenced_writes"], "sequences are offered", PATIENCE)
        self.assert_sent(self.leader, put(headers=sequence(10**13)), responses.clock_ahead(1))

    def test_unconfirmed(self) -> None:
        def delay(ms: int) -> None:
            self.leader.json(Request("PATCH", "/v1/config", body=b'{"min_delay_ms":%d,"max_delay_ms":%d}' % (ms, ms)))

        confirmation = self.leader.send(put())
        delay(5000)
        self.addCleanup(delay, 0)
        self.assert_sent(self.leader, put(timeout="100ms"), responses.unconfirmed(confirmation))

    def test_store_full(self) -> None:
        self.assert_sent(self.limited, put(body=bytes(100_000)), responses.STORE_FULL)

    def test_too_large(self) -> None:
        self.assert_sent(self.leader, put(headers={"content-length": str(2 << 20)}, body=b""), responses.TOO_LARGE)

    def test_unsupported(self) -> None:
        self.assert_sent(self.leader, put(headers={"transfer-encoding": "gzip, chunked"}), responses.UNSUPPORTED)

    def test_queue_full(self) -> None:
        self.limited.json(put("lock"))
        waiter = put("lock", {"if-none-match": "*"}, wait="2s")
        with ThreadPoolExecutor() as threads:
            refusal = max(threads.map(self.limited.send, [waiter] * 3), key=lambda response: response.status)
        self.assert_alike(refusal, responses.QUEUE_FULL)

    def test_queue_timeout(self) -> None:
        self.leader.json(put("reserved"))
        self.leader.send(put("reserved", {"if-none-match": "*"}, wait="1m", poll="2s"))
        self.leader.json(Request("DELETE", "/v1/kv/reserved"))
        self.assert_sent(self.leader, put("reserved", timeout="1ms"), responses.QUEUE_TIMEOUT)

    def test_keys_exhausted(self) -> None:
        self.limited.json(put(headers={"idempotency-key": "first"}))
        self.assert_sent(self.limited, put(headers={"idempotency-key": "second"}), responses.KEYS_EXHAUSTED)

    def test_no_sequences(self) -> None:
        self.assert_sent(self.limited, put(headers=sequence(time.time_ns() // 10**6)), responses.NO_SEQUENCES)

    def test_history_gone_and_watch_limit_and_cut(self) -> None:
        watch = Request("GET", "/v1/watch", {"prefix": "history"})
        for _ in range(3):
            self.limited.json(put("history", body=bytes(2000)))
        self.assert_sent(self.limited, watch.with_query(after="1.1"), responses.HISTORY_GONE)
        events = wait_for(lambda: self.limited.send(watch).events, "a watch opens", PATIENCE)
        with closing(events):
            self.assert_sent(self.limited, watch, responses.WATCH_LIMIT)
            self.limited.revoke_token()
            self.addCleanup(self.limited.grant_token)
            *_, last = events
        position = last.split()[1]
        self.assertEqual(last, responses.cut(position, "the client's token was revoked", "unauthenticated"))

    def test_the_status_of_a_scripted_node_has_only_real_fields(self) -> None:
        with closing(Cluster(self.leader, lambda _: None, 2, tls=False)) as cluster:
            leader, follower = (RealNode(node.url).json(STATUS) for node in cluster.nodes)
        real_leader, real_follower = self.leader.json(STATUS), self.follower.json(STATUS)
        real_leader["lineage"] = self.limited.json(STATUS)["lineage"]  # only a leader with a disk has one
        pairs = [(leader, real_leader), (follower, real_follower), (*leader["followers"], *real_leader["followers"])]
        pairs.append((*leader["lineage"], *real_leader["lineage"]))
        for scripted, real in pairs:
            types = {name: type(value) for name, value in scripted.items()}
            self.assertEqual(types, {name: type(real[name]) for name in scripted})
