"""The end of a scenario."""

from __future__ import annotations

import socket
import unittest
from concurrent.futures import Future
from unittest.mock import Mock
from urllib.parse import urlsplit

from ..driver import Driver, Message
from ..real_node import RealNode
from ..stage import Stage

PATIENCE = 120


class StageTest(unittest.TestCase):
    def test_nodes_keep_their_ports_until_the_clients_have_closed(self) -> None:
        opened: Future[Message] = Future()
        closed: Future[Message] = Future()
        opened.set_result({"result": {}})
        real, driver = Mock(RealNode), Mock(Driver, cancellable=None)
        real.json.return_value = {"epoch": 1}
        driver.next_number.return_value = 1
        driver.send.side_effect = [opened, closed]
        stage = Stage(real, driver, PATIENCE)
        file = stage.file("token")
        stage.client()

        stage.close()
        try:
            self.assertTrue(file.exists())
            socket.create_connection(("127.0.0.1", urlsplit(stage.a.url).port or 0)).close()
        finally:
            closed.set_result({"result": {}})

        stage.wait_for(lambda: not file.exists(), "the stage is cleaned up")
