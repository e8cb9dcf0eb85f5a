"""Counts from eight threads, by 2,000 for each line of standard input. PythonPackageIT kills a leader in each stage.

With the argument `fastapi`, it counts through the example `counter.py` in the current directory.
"""

from __future__ import annotations

import socket
import subprocess
import sys
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from contextlib import closing, contextmanager
from http.client import HTTPConnection
from typing import Callable

import quorate

STAGE = 2000
KEY = "counters/count"
UVICORN = "-I -m uvicorn counter:app --workers 2 --timeout-graceful-shutdown 1 --log-level warning --fd"


@contextmanager
def example_service() -> Iterator[int]:
    """Yields the port of the service, which must afterwards end on SIGTERM."""
    with socket.create_server(("127.0.0.1", 0)) as listener:
        command = [sys.executable, *UVICORN.split(), str(listener.fileno())]
        with subprocess.Popen(command, pass_fds=[listener.fileno()]) as service:
            try:
                yield listener.getsockname()[1]
            finally:
                service.terminate()


def post(port: int) -> int:
    with closing(HTTPConnection("127.0.0.1", port, timeout=120)) as connection:
        connection.request("POST", "/" + KEY, headers={"Connection": "close"})
        return int(connection.getresponse().read())


def count_in_stages(increment: Callable[[], int]) -> set[int]:
    def step(_: int) -> int:
        count = increment()
        if count % STAGE == STAGE // 10:
            print("counting", flush=True)
        return count

    with ThreadPoolExecutor(8) as threads:
        return {count for _ in sys.stdin for count in threads.map(step, range(STAGE))}


with quorate.Client(timeout=60) as client:
    if sys.argv[1] == "fastapi":
        with example_service() as port:
            sums = count_in_stages(lambda: post(port))
    else:
        sums = count_in_stages(lambda: client.increment(KEY))
    print(len(sums), "distinct sums, total", client.get(KEY).text)
