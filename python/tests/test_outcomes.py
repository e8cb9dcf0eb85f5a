"""What a client reports about a call, in the cases that the conformance suite leaves out."""

from __future__ import annotations

from support.cases import FakeNodeCase, WithAsyncClient
from support.fake_node import DROP, problem, written

import quorate
from quorate import Op


class Outcomes(FakeNodeCase):
    def test_a_refusal_settles_a_write_only_if_no_copy_can_still_be_applied(self) -> None:
        for responses, conditions, expected in [
            ([DROP, problem(412)], {"if_value": "x"}, quorate.UnknownOutcomeError),
            ([DROP, problem(412, code="no_such_lease")], {"if_match": "1.1"}, quorate.UnknownOutcomeError),
            ([problem(503, "unknown"), problem(507)], {}, quorate.UnknownOutcomeError),
        ]:
            with self.subTest(responses=responses, conditions=conditions), self.assertRaises(expected):
                self.connect(*responses).put("k", "v", **conditions)

    def test_the_timeout_ends_a_write_that_is_always_refused_as_not_applied(self) -> None:
        with self.assertRaises(quorate.UnavailableError):
            self.connect(problem(503), timeout=0.2).put("k", "v")

    def test_keep_on_an_absent_key_is_no_conflict(self) -> None:
        client = self.connect(problem(412), written())
        with self.assertRaisesRegex(quorate.ConditionFailedError, "no time to live to keep"):
            client.transact(lambda transaction: transaction.put("k", "v", ttl="keep"))

    def test_a_lost_read_of_a_batch_is_not_an_absent_key(self) -> None:
        result = self.connect(written(results=[{"key": "a", "unknown": True}, {}])).batch([Op.get("a"), Op.delete("a")])
        self.assertRaisesRegex(LookupError, "lost", result.entry, 0)


class AsyncOutcomes(WithAsyncClient, Outcomes):
    pass
