"""What a client reports about a call, by the rules of docs/build/client-rules.md."""

from __future__ import annotations

from support.cases import FakeNodeCase, WithAsyncClient
from support.fake_node import DROP, PAGE, ok, problem, written

import quorate
from quorate import Op


class Outcomes(FakeNodeCase):
    def test_a_retry_repeats_its_sequence_and_the_next_write_has_a_higher_one(self) -> None:
        client = self.connect(DROP, PAGE, ok(status="up"), problem(504, "unconfirmed"), written(7))
        self.assertEqual(client.put("k", "v").revision, (1, 7))
        client.put("k", "v")
        *attempts, following = self.node.sent("Idempotency-Key")
        self.assertEqual(attempts, [attempts[0]] * 5)
        self.assertEqual(following.split()[:3], [attempts[0].split()[0], "slot=0", "seq=2"])

    def test_a_refusal_settles_a_write_only_if_no_copy_can_still_be_applied(self) -> None:
        for responses, conditions, expected in [
            ([problem(412)], {"if_absent": True}, quorate.ConditionFailedError),
            ([problem(503), problem(400)], {}, quorate.RejectedError),
            ([DROP, problem(412)], {"if_match": "1.1"}, quorate.ConditionFailedError),
            ([DROP, problem(412)], {"if_absent": True}, quorate.UnknownOutcomeError),
            ([DROP, problem(412)], {"if_value": "x"}, quorate.UnknownOutcomeError),
            ([DROP, problem(412, no_such_lease=True)], {"if_match": "1.1"}, quorate.UnknownOutcomeError),
            ([PAGE, problem(400)], {}, quorate.UnknownOutcomeError),
            ([problem(503, "unknown"), problem(507)], {}, quorate.UnknownOutcomeError),
            ([problem(503, outcome=None), problem(507)], {}, quorate.UnknownOutcomeError),
        ]:
            with self.subTest(responses=responses, conditions=conditions), self.assertRaises(expected):
                self.connect(*responses).put("k", "v", **conditions)

    def test_the_timeout_ends_a_write_that_is_always_refused_as_not_applied(self) -> None:
        with self.assertRaises(quorate.UnavailableError):
            self.connect(problem(503), timeout=0.2).put("k", "v")

    def test_a_wrong_clock_is_corrected_only_while_no_attempt_is_in_doubt(self) -> None:
        ahead = problem(409, sequence="ahead", time_ms=10**9)
        self.connect(ahead, written()).put("k", "v")
        self.assertRegex(self.node.sent("Idempotency-Key")[1], r"seq=2 time=100\d{7}$")
        self.connect(DROP, ahead, written()).put("k", "v")
        self.assertEqual(len(set(self.node.sent("Idempotency-Key"))), 1)

    def test_a_cluster_without_sequences_gets_a_random_key(self) -> None:
        self.connect(written(), status={"sequenced_writes": False}).put("k", "v")
        self.assertRegex(self.node.sent("Idempotency-Key")[0], "^[0-9a-f]{32}$")
        self.connect(problem(409, sequence="unsupported"), written()).put("k", "v")
        self.assertRegex(self.node.sent("Idempotency-Key")[1], "^[0-9a-f]{32}$")

    def test_a_proxys_page_is_neither_a_value_nor_an_absent_key(self) -> None:
        client = self.connect(PAGE, (404, {}, b"Not Found"), ok(key="k", value="v", epoch=1, version=1))
        self.assertEqual(client.get("k").value, b"v")
        with self.assertRaises(quorate.RejectedError):
            self.connect(problem(404, detail="no route")).get("k")

    def test_a_lost_read_of_a_batch_is_not_an_absent_key(self) -> None:
        result = self.connect(written(results=[{"key": "a", "unknown": True}, {}])).batch([Op.get("a"), Op.delete("a")])
        self.assertRaisesRegex(LookupError, "lost", result.entry, 0)


class AsyncOutcomes(WithAsyncClient, Outcomes):
    pass
