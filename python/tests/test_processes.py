"""A client in another process: inherited through `fork`, or pickled."""

import asyncio
import os
import pickle
import socket
import ssl
import sys
import time
import unittest
from unittest import mock

from support.cases import PATIENCE, URL, ClusterCase, eventually

import quorate
from quorate import Op
from quorate._blocking.connection import SocketConnection
from quorate._blocking.driver import run
from quorate._core.ports import NetworkError


class Processes(ClusterCase):
    @unittest.skipUnless(hasattr(os, "fork"), "no fork")
    def test_a_child_shares_no_connection_sequence_or_lock_with_its_parent(self) -> None:
        lock = self.client.lock(self.key + "2", 600)
        watch = self.client.watch(key=self.key)
        child = os.fork()
        status = 1
        try:
            for _ in range(20):
                self.client.increment(self.key)
            if not child:
                status = int(lock.held or watch.next(PATIENCE).entry.text != "1")
                lock.release()
                self.client.close()
        finally:
            if not child:
                os._exit(status)
        self.assertEqual(os.waitpid(child, 0)[1], 0)
        self.assertEqual(self.client.get(self.key).text, "40")
        lock.write(Op.delete(self.key))
        self.assertEqual([int(watch.next(PATIENCE).entry.text) for _ in range(40)], list(range(1, 41)))

    @unittest.skipUnless(hasattr(os, "fork"), "no fork")
    def test_a_cache_stays_current_in_the_parent_and_in_a_child(self) -> None:
        cache = self.client.cache(self.prefix)
        child = os.fork()
        if not child:
            try:
                self.client.put(self.key, "from the child")
                eventually(lambda: cache.get(self.key) and cache.is_current)
                cache.close()
                os._exit(0)
            finally:
                os._exit(1)
        self.assertEqual(os.waitpid(child, 0)[1], 0)
        self.client.put(self.key, "from the parent")
        eventually(lambda: (entry := cache.get(self.key)) and entry.text == "from the parent")

    def test_a_pickled_client_has_its_own_sequences_and_no_locks(self) -> None:
        with self.client.lock(self.key + "2", 600) as lock:
            with pickle.loads(pickle.dumps(self.client)) as copy:
                self.assertEqual([each.increment(self.key) for each in (copy, self.client)], [1, 2])
            lock.write(Op.delete(self.key))
            self.assertRaisesRegex(TypeError, "belongs to this process", pickle.dumps, lock)

    def test_an_async_client_can_be_pickled_after_use(self) -> None:
        client = quorate.AsyncClient(URL, timeout=PATIENCE)
        asyncio.run(client.increment(self.key))
        self.assertEqual(asyncio.run(pickle.loads(pickle.dumps(client)).increment(self.key)), 2)

    def test_pickling_never_drops_an_ssl_context(self) -> None:
        client = self.open(URL, ssl_context=ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT))
        self.assertRaisesRegex(TypeError, "ssl_context", pickle.dumps, client)


class Greenlets(unittest.TestCase):
    def test_a_child_neither_reads_nor_writes_an_inherited_connection(self) -> None:
        near, far = socket.socketpair()
        with near, far:
            connection, deadline = SocketConnection(near), time.monotonic() + PATIENCE
            far.sendall(b"for the parent")
            with mock.patch.dict(sys.modules, greenlet=mock.Mock()), mock.patch("os.getpid", lambda: -1):
                self.assertRaises(NetworkError, run, connection.send(b"from the child", deadline))
                self.assertRaises(NetworkError, run, connection.receive(deadline))
            self.assertEqual(run(connection.receive(deadline)), b"for the parent")
