"""A value comes as plain bytes only from a node that the client reaches without a proxy."""

from __future__ import annotations

from support.cases import FakeNodeCase
from support.fake_node import FakeNode, Reply, Seen, entry

import quorate

PLAIN: Reply = (200, {"Content-Type": "application/octet-stream", "ETag": '"1.7"'}, b"\xff")
DIRECT = {"Connection": "keep-alive", "Keep-Alive": "timeout=54"}


class PlainValues(FakeNodeCase):
    def read_with_headers(self, headers: dict[str, str]) -> tuple[quorate.Entry | None, set[str]]:
        class Node(FakeNode):
            def respond(self, request: Seen) -> Reply:
                status, own, body = super().respond(request)
                return status, {**own, **headers}, body

        node = Node(self, PLAIN, entry("as JSON"))
        return self.open(node.url).get("k"), set(node.sent("Accept"))

    def test_a_node_sends_plain_bytes(self) -> None:
        expected = quorate.Entry("k", b"\xff", quorate.Revision(1, 7))
        self.assertEqual(self.read_with_headers(DIRECT), (expected, {"application/json;if=expiring"}))

    def test_plain_bytes_from_a_proxy_are_no_value(self) -> None:
        for headers in ({}, {**DIRECT, "Server": "nginx"}, {**DIRECT, "Via": "1.1 proxy"}):
            found, accepted = self.read_with_headers(headers)
            self.assertEqual((found.text, accepted), ("as JSON", {"application/json"}))
