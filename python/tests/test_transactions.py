"""`update` and `transact` against a cluster."""

from __future__ import annotations

from concurrent.futures import ThreadPoolExecutor

from support.cases import ClusterCase, WithAsyncClient

import quorate
from quorate import Op, Transaction


class Transactions(ClusterCase):
    def test_update_loses_no_concurrent_write_and_keeps_the_ttl(self) -> None:
        self.client.put(self.key, "", ttl=600)
        expiry = self.client.get(self.key).expires_at_ms
        with ThreadPoolExecutor(3) as threads:
            values = set(threads.map(lambda _: self.client.update(self.key, lambda old: old.text + "x"), range(6)))
        self.assertEqual(values, {b"x" * count for count in range(1, 7)})
        self.assertEqual(self.client.get(self.key).expires_at_ms, expiry)

    def test_a_key_that_was_absent_must_stay_absent(self) -> None:
        def copy(transaction: Transaction) -> str:
            source = transaction.get(self.key)
            if not source:
                self.client.put(self.key, "created")
            transaction.put(self.key + "2", source.text if source else "absent")
            return transaction.get(self.key + "2").text

        self.assertEqual(self.client.transact(copy), "created")
        self.assertEqual(self.client.get(self.key + "2").text, "created")

    def test_an_exception_counts_only_if_the_reads_were_consistent_and_writes_nothing(self) -> None:
        def fail(transaction: Transaction) -> None:
            first = transaction.get(self.key)
            if not first:
                self.client.batch([Op.put(self.key, "v"), Op.put(self.key + "2", "v")])
            second = transaction.get(self.key + "2")
            transaction.delete(self.key)
            raise LookupError(f"{bool(first)} {bool(second)}")

        self.assertRaisesRegex(LookupError, "True True", self.client.transact, fail)
        self.assertIsNotNone(self.client.get(self.key))

    def test_keep_refers_to_an_earlier_write_of_the_transaction(self) -> None:
        def write_twice(transaction: Transaction) -> None:
            transaction.put(self.key, "1", ttl=600)
            transaction.put(self.key, "2", ttl="keep")

        self.client.transact(write_twice)
        entry = self.client.get(self.key)
        self.assertEqual((entry.text, entry.expires_at_ms is not None), ("2", True))

    def test_keep_after_a_delete_is_refused(self) -> None:
        def replace(transaction: Transaction) -> None:
            transaction.delete(self.key)
            transaction.put(self.key, "permanent", ttl="keep")

        self.client.put(self.key, "expiring", ttl=600)
        self.assertRaisesRegex(ValueError, "no time to live to keep", self.client.transact, replace)
        self.assertEqual(self.client.get(self.key).text, "expiring")

    def test_a_missing_lease_is_no_conflict_and_an_ended_transaction_refuses_writes(self) -> None:
        runs = []

        def attach(transaction: Transaction) -> None:
            runs.append(transaction)
            transaction.put(self.key, "v", lease=self.key + "2")

        self.assertRaisesRegex(quorate.ConditionFailedError, "lease", self.client.transact, attach)
        self.assertEqual(len(runs), 1)
        self.assertRaisesRegex(RuntimeError, "has ended", runs[0].delete, self.key)


class AsyncTransactions(WithAsyncClient, Transactions):
    pass
