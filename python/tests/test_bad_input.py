"""A wrong argument fails before any request."""

from __future__ import annotations

import ssl

from support.cases import FakeNodeCase, WithAsyncClient
from support.fake_node import written

from quorate import Revision


class BadInput(FakeNodeCase):
    def test_bad_input_names_its_remedy_and_sends_nothing(self) -> None:
        client = self.connect(written())
        for call, message in [
            (lambda: self.open("localhost:8080"), "such as http://"),
            (lambda: self.open("http://me:secret@host"), r"'http://\*\*\*@host'"),
            (lambda: self.open([self.node.url]), r"Client\(\*urls\)"),
            (lambda: self.open(self.node.url, token="a\nb"), "one line"),
            (lambda: self.open(self.node.url, token_file="/no/such"), "check its path"),
            (lambda: self.open(self.node.url, ca=__file__), "PEM"),
            (lambda: self.open(self.node.url, ssl_context=False), "SSLContext, not bool"),
            (lambda: self.open(self.node.url, ssl_context=ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)), "for a server"),
            (lambda: self.open(self.node.url, ssl_context=ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT), ca="c"), "replaces"),
            (lambda: client.put("k", 5), "bytes or str, not int"),
            (lambda: client.put("", "v"), "not empty"),
            (lambda: client.put("k", "v", ttl="10s"), "number of seconds"),
            (lambda: client.put("k", "v", ttl=0), "positive"),
            (lambda: client.put("k", "v", tll=1), "tll"),
            (lambda: client.delete("k", if_match=""), "such as 1.42"),
            (lambda: client.delete_prefix(""), "not empty"),
            (lambda: client.children("a", ""), "such as /"),
            (lambda: client.lock("k", 0.5), "at least a second"),
            (lambda: Revision.parse("1"), "such as 1.42"),
        ]:
            with self.subTest(message):
                self.assertRaisesRegex((ValueError, TypeError), message, call)
        self.assertEqual(self.node.requests, [])


class AsyncBadInput(WithAsyncClient, BadInput):
    pass
