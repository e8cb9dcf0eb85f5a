"""The parser of responses."""

from __future__ import annotations

import unittest

from quorate._core.http import MAX_HEAD_BYTES, Response
from quorate._core.ports import NetworkError

FIXED = b"HTTP/1.1 200 OK\r\ncontent-LENGTH: 5 \r\nX-Content-Length: 1\r\n\r\nhello"
CHUNKED_HEAD = b"HTTP/1.1 200 OK\r\nTransfer-Encoding: chunked\r\n\r\n"
CHUNKED = CHUNKED_HEAD + b"2;a=b\r\nhe\r\n3\r\nllo\r\n0\r\nTrailer: x\r\n\r\n"


def parse(*pieces: bytes) -> Response:
    response = Response()
    for piece in pieces:
        response.feed(piece)
    return response


class Parsing(unittest.TestCase):
    def test_a_response_may_be_split_anywhere_but_not_truncated(self) -> None:
        for data in (FIXED, CHUNKED, b"HTTP/1.1 103 Early Hints\r\n\r\n" + FIXED):
            for cut in range(1, len(data)):
                self.assertFalse(parse(data[:cut]).complete)
                self.assertRaises(NetworkError, parse, data[:cut], b"")
                response = parse(data[:cut], data[cut:])
                self.assertEqual((response.complete, response.keep_alive, response.take_body()), (True, True, b"hello"))

    def test_a_connection_is_not_reused_unless_that_is_safe(self) -> None:
        for response in (
            parse(FIXED + b"surplus"),
            parse(FIXED.replace(b"1.1", b"1.0")),
            parse(FIXED.replace(b"OK", b"OK\r\nConnection: Close")),
            parse(b"HTTP/1.1 200 OK\r\n\r\nhello", b""),
        ):
            self.assertEqual((response.complete, response.keep_alive, response.take_body()), (True, False, b"hello"))

    def test_invalid_framing_is_a_network_error(self) -> None:
        for data in (
            b"SSH-2.0\r\n\r\n",
            bytes(MAX_HEAD_BYTES + 1),
            FIXED.replace(b"5", b"-5"),
            CHUNKED_HEAD + b"-1\r\n",
            CHUNKED_HEAD + b"1\r\nab\r\n",
        ):
            self.assertRaises(NetworkError, parse, data)
