"""Which certificates a client trusts."""

from __future__ import annotations

import os
import socket
import ssl
from unittest import mock

from support.cases import FakeNodeCase, WithAsyncClient
from support.certificates import certificates
from support.fake_node import FakeNode, entry, written

import quorate
from quorate._core.ports import Address


class Tls(FakeNodeCase):
    def setUp(self) -> None:
        super().setUp()
        self.ca, server = certificates()
        self.node = FakeNode(self, written(), lambda _: entry(self.node.requests[0].body.decode()), tls=server)

    def test_a_ca_without_key_usage_is_trusted_and_a_value_may_span_records(self) -> None:
        client, value = self.open(self.node.url, ca=self.ca), os.urandom(200_000).hex()
        client.put("k", value)
        self.assertEqual(client.get("k").text, value)
        self.assertEqual(len({request.port for request in self.node.requests}), 1)

    def test_an_ssl_context_replaces_the_variables(self) -> None:
        os.environ["QUORATE_CA"] = self.ca
        context = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
        client = self.open(self.node.url, ssl_context=context)
        self.assertRaisesRegex(quorate.RejectedError, "issuer", client.put, "k", "v")
        context.load_verify_locations(self.ca)
        client.put("k", "v")

    def test_the_cas_of_the_system_are_the_default(self) -> None:
        os.environ["SSL_CERT_FILE"] = self.ca
        self.assertEqual(self.open(self.node.url).put("k", "v").revision, (1, 1))

    def test_a_certificate_for_another_host_is_refused(self) -> None:
        client = self.open(self.node.url.replace("127.0.0.1", "other.invalid"), ca=self.ca)
        with mock.patch("quorate._system._look_up", lambda _, port: [Address(socket.AF_INET, ("127.0.0.1", port))]):
            self.assertRaisesRegex(quorate.RejectedError, "mismatch", client.get, "k")
        self.assertEqual(self.node.probes, [])


class AsyncTls(WithAsyncClient, Tls):
    pass
