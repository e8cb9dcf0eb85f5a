"""`Client` over TLS under gevent and eventlet, which must be installed."""

from __future__ import annotations

import itertools
import threading

from support.cases import PATIENCE, FakeNodeCase, run_python
from support.certificates import certificates
from support.fake_node import FakeNode, Reply, Seen, written

PATCHES = ("from gevent import monkey; monkey.patch_all()", "import eventlet; eventlet.monkey_patch()")
SETUP = ("import sys, quorate", "client = quorate.Client(sys.argv[1], ca=sys.argv[2])", "client.put('k', 'v')")
WORK = """
import threading
def work(name):
    with client.lock(name, 600):
        client.put("together", "v")
threads = [threading.Thread(target=work, args=[name]) for name in "ab"]
for thread in threads: thread.start()
for thread in threads: thread.join()
print("done")
"""


class GreenThreads(FakeNodeCase):
    def test_calls_overlap_and_need_no_retry_whenever_the_library_is_patched(self) -> None:
        ca, server = certificates()
        together = threading.Barrier(2, timeout=PATIENCE)

        def respond(request: Seen) -> Reply:
            if "together" in request.path:
                together.wait()
            return written()

        for patch, position in itertools.product(PATCHES, range(len(SETUP) + 1)):
            with self.subTest(patch, position=position):
                node = FakeNode(self, respond, tls=server)
                program = "\n".join([*SETUP[:position], patch, *SETUP[position:], WORK])
                self.assertIn("done", run_python(program, node.url, ca))
                self.assertEqual(len(node.requests), 7)
