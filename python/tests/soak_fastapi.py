"""The FastAPI example, tested as its users would. Needs fastapi and httpx, and a cluster in QUORATE_URL."""

from __future__ import annotations

import importlib
import sys
import unittest
import uuid
from pathlib import Path

from fastapi.testclient import TestClient


class FastApiExample(unittest.TestCase):
    def test_the_application_works_after_each_start(self) -> None:
        sys.path.insert(0, str(Path(__file__).parents[1] / "examples"))
        app, path = importlib.import_module("counter").app, f"/counters/{uuid.uuid4()}"
        for expected in (1, 2):
            with TestClient(app) as test:
                self.assertEqual(test.post(path).json(), expected)
