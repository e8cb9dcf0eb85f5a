"""A node of an earlier release must never ignore an option."""

from __future__ import annotations

import json

from support.cases import FakeNodeCase, WithAsyncClient
from support.fake_node import ok, problem, written

import quorate
from quorate import Revision


class OlderNodes(FakeNodeCase):
    def test_only_the_newer_parameters_of_a_listing_have_a_form_that_older_nodes_refuse(self) -> None:
        refusal, page = problem(400, detail="limit=ranged:1000: limit takes a number"), ok(keys=[], next=None)
        client = self.connect(lambda request: refusal if "limit=ranged" in request.path else page)
        self.assertEqual(list(client.list("a", after="b", limit=5)), [])
        for options in [{"end": "m"}, {"reverse": True}, {"min_version": Revision(1, 1)}]:
            self.assertRaisesRegex(quorate.RejectedError, "upgrade all nodes", list, client.list(**options))
        self.assertRaisesRegex(quorate.RejectedError, "upgrade all nodes", list, client.children())
        self.assertRaisesRegex(quorate.RejectedError, "upgrade all nodes", client.count)

    def test_newer_options_of_a_write_have_a_form_that_older_nodes_refuse(self) -> None:
        client = self.connect(written())
        client.put("k", "v", lease="l")
        client.put("k", "v", ttl=1.5, grace=1)
        client.delete("k", if_value="v")
        leased, graced, conditional = self.node.requests
        self.assertIn("ttl=lease", leased.path)
        self.assertIn("ttl=graced%3A1500ms", graced.path)
        self.assertEqual(json.loads(conditional.body), [{"op": "delete", "key": "k", "if_value": "v"}])

    def test_a_lock_fences_by_revision_if_the_node_cannot_compare_values(self) -> None:
        refusal = problem(400, detail="item 2: if_value is not a field of an item")
        with self.connect(written(7), refusal, written(8, results=[{}, {}])).lock("job", 600) as lock:
            lock.write(quorate.Op.put("k", "v"))
        self.assertEqual(json.loads(self.node.requests[2].body)[1], {"op": "check", "key": "job", "if_match": "1.7"})

    def test_a_code_is_inferred_only_if_the_node_sends_none(self) -> None:
        cases: list[tuple[dict[str, object], str | None]] = [
            ({"status": 404, "detail": "this node has no such key"}, "no_such_key"),
            ({"status": 400, "detail": "Idempotency-Key: has a space"}, "sequence_unsupported"),
            ({"status": 409, "counter": "overflow"}, "overflow"),
            ({"status": 412, "queued": True}, "still_queued"),
            ({"status": 412, "detail": "there is no such key"}, None),
            ({"status": 404, "detail": "no route", "code": 7}, None),
            ({"status": 404, "detail": "nothing at /no such key", "code": "not_found"}, "not_found"),
        ]
        for fields, code in cases:
            self.assertEqual(quorate.RejectedError("refused", fields).code, code)


class AsyncOlderNodes(WithAsyncClient, OlderNodes):
    pass
