"""The client against the cluster in TEST_CLUSTER_URL, which PythonClientIT starts."""

from __future__ import annotations

import enum
import os
import threading
import time
from concurrent.futures import ThreadPoolExecutor
from typing import Any
from unittest import mock

from support.cases import PATIENCE, URL, ClusterCase, WithAsyncClient

import quorate
from quorate import Op


class Name(str, enum.Enum):
    """Its members format as their names."""


class Cluster(ClusterCase):
    def fill(self, *names: str) -> None:
        self.client.batch(Op.put(self.prefix + name, name) for name in names)

    def test_any_key_and_value_come_back(self) -> None:
        for name, value in [("a b+c%2F?#", b""), ("../é//\0", b"\xff\0"), ("large", os.urandom(1 << 20))]:
            revision = self.client.put(self.prefix + name, value, w="all").revision
            self.assertEqual(self.client.get(self.prefix + name), quorate.Entry(self.prefix + name, value, revision))
        self.assertIsNone(self.client.get(self.key))

    def test_a_value_that_is_too_large_is_not_applied(self) -> None:
        with self.assertRaisesRegex(quorate.RejectedError, "1048576"):
            self.client.put(self.key, bytes(2 << 20))

    def test_conditions(self) -> None:
        first = self.client.put(self.key, "1", if_absent=True).revision
        self.client.put(self.key, "2", if_match=first)
        for condition in [{"if_absent": True}, {"if_match": first}]:
            self.assertRaises(quorate.ConditionFailedError, self.client.delete, self.key, **condition)
        self.client.delete(self.key, if_match="*")
        self.assertIsNone(self.client.get(self.key))

    def test_delete_if_equal(self) -> None:
        for value in ["text", "", b"\xff"]:
            self.client.put(self.key, value)
            self.assertRaises(quorate.ConditionFailedError, self.client.delete, self.key, if_value="other")
            self.client.delete(self.key, if_value=value)
            self.assertIsNone(self.client.get(self.key))

    def test_batches(self) -> None:
        self.fill("k")
        result = self.client.batch([Op.get(self.key), Op.get(self.key + "2"), Op.add(self.key + "3", 5)])
        self.assertEqual((result.entry(0).text, result.entry(1), result.sum(2)), ("k", None, 5))
        self.assertIsNone(self.client.batch([Op.get(self.key)]).write)
        with self.assertRaises(quorate.ConditionFailedError) as failed:
            self.client.batch([Op.delete(self.key + "3"), Op.check(self.key, if_absent=True)])
        self.assertEqual(failed.exception.index, 1)

    def test_only_a_new_counter_gets_ttl_if_new(self) -> None:
        self.client.increment(self.key, ttl_if_new=600)
        self.client.increment(self.key, ttl_if_new=60_000)
        self.assertAlmostEqual(self.client.get(self.key).expires_at_ms / 1000, time.time() + 600, delta=500)

    def test_listings_and_deletes_go_through_all_pages(self) -> None:
        names = [f"{number:04}" for number in range(1200)]
        self.fill(*names[:600])
        self.fill(*names[600:])
        self.assertEqual([entry.text for entry in self.client.list(self.prefix)], names)
        self.assertEqual(self.client.delete_prefix(self.prefix), 1200)

    def test_ranges_counts_and_levels(self) -> None:
        names = [f"d/{number:04}" for number in range(1200)]
        self.fill(*names[:600], "a", "e/f/g")
        self.fill(*names[600:])
        latest = self.client.put(self.key, "k").revision

        def texts(**options: Any) -> list[str]:
            return [entry.text for entry in self.client.list(self.prefix, **options)]

        self.assertEqual(texts(reverse=True, min_version=latest), ["k", "e/f/g", *names[::-1], "a"])
        self.assertEqual(texts(reverse=True, limit=2), ["k", "e/f/g"])
        self.assertEqual(texts(after=self.prefix + "a", end=self.prefix + "d/0002"), names[:2])
        self.assertEqual(self.client.count(self.prefix, end=self.key), 1202)
        self.assertEqual(list(self.client.children(self.prefix)), [self.prefix + n for n in ["a", "d/", "e/", "k"]])

    def test_a_watch_sees_the_writes_after_its_start_and_another_continues_it(self) -> None:
        self.fill("old")
        with self.client.watch(self.prefix) as watch:
            self.fill("a", "b")
            self.client.delete(self.prefix + "a")
            self.assertEqual([(e.entry.text, e.more) for e in (next(watch), next(watch))], [("a", True), ("b", False)])
        with self.client.watch(key=self.prefix + "a", after=watch.position) as watch:
            self.assertEqual(next(watch).type, "delete")
            threading.Timer(0.1, watch.close).start()
            self.assertEqual(list(watch), [])

    @mock.patch("quorate._core.claim.RENEWAL_SHARE", 1)
    def test_a_lease_is_renewed_and_takes_its_keys_with_it(self) -> None:
        with self.client.watch(key=self.key) as watch, self.client.lease(self.key, 600, grace=60) as lease:
            lease.put(self.key + "2", "v")
            self.assertEqual([next(watch).type for _ in range(2)], ["put", "put"])
            self.assertRaises(quorate.ConditionFailedError, self.client.lease, self.key, 2)
        self.assertEqual(list(self.client.list(self.prefix)), [])
        with self.client.lease(self.key, 60):
            self.assertRaises(quorate.ConditionFailedError, lease.put, self.key + "2", "v")

    def test_a_lock_excludes_other_threads(self) -> None:
        def add(_: int) -> None:
            with self.client.lock(self.key, 60) as lock:
                tokens = self.client.get(self.key + "2").text
                lock.write(Op.put(self.key + "2", f"{tokens} {lock.token}"))

        self.client.put(self.key + "2", "")
        with ThreadPoolExecutor(4) as threads:
            list(threads.map(add, range(12)))
        tokens = [int(token) for token in self.client.get(self.key + "2").text.split()]
        self.assertEqual((len(tokens), tokens), (12, sorted(set(tokens))))

    def test_closing_a_client_releases_its_lock(self) -> None:
        with self.open(URL) as other:
            other.lock(self.key, 600)
            for wait in (0, 0.1):
                self.assertRaisesRegex(quorate.ConditionFailedError, "held", self.client.lock, self.key, 60, wait=wait)
        self.assertTrue(self.client.lock(self.key, 60, wait=0).held)
        self.assertRaisesRegex(quorate.UnavailableError, "closed", other.get, self.key)

    def test_a_watch_goes_on_after_a_timeout(self) -> None:
        with self.client.watch(self.prefix) as watch:
            self.assertRaises(TimeoutError, watch.next, 0.01)
            self.fill("a")
            self.assertEqual(watch.next(PATIENCE).entry.text, "a")

    def test_a_follower_has_the_writes_of_its_client(self) -> None:
        self.assertIsNone(self.client.get_from_follower(self.key))
        self.client.put(self.key, "v", w=0)
        self.assertEqual(self.client.get_from_follower(self.key).text, "v")
        self.client.delete_prefix(self.prefix, w=0)
        self.assertIsNone(self.client.get_from_follower(self.key))

    def test_a_member_of_an_enumeration_counts_as_its_value(self) -> None:
        names = Name(
            "Names", {"PREFIX": self.prefix, "KEY": self.key, "LEASE": self.key + "2", "ALL": "all", "ANY": "*"}
        )
        with self.client.watch(key=names.KEY) as watch, self.client.lease(names.LEASE, 600):
            self.client.put(names.KEY, names.ALL, w=names.ALL, lease=names.LEASE)
            self.client.put(names.KEY, "", if_match=names.ANY, w=enum.Enum("W", {"ONE": 1}, type=int).ONE)
            self.assertEqual(watch.next(PATIENCE).entry.text, "all")
            self.assertEqual([entry.key for entry in self.client.list(names.PREFIX, end=names.LEASE)], [self.key])
            self.assertEqual(self.client.count(names.PREFIX, after=names.KEY), 1)
            self.assertEqual(self.client.delete_prefix(names.PREFIX), 2)


class AsyncCluster(WithAsyncClient, Cluster):
    pass
