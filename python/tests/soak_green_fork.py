"""Greenlets, unlike threads, go on in a forked child. Needs gevent, and a cluster in QUORATE_URL."""

from __future__ import annotations

import unittest

from support.cases import run_python

PROGRAM = """
    from gevent import monkey
    monkey.patch_all()
    import os, time, uuid, quorate

    client, prefix, seen = quorate.Client(timeout=60), uuid.uuid4().hex + "/", []
    cache = client.cache(prefix)
    cache.add_listener(seen.extend)
    time.sleep(0.2)
    if not (child := os.fork()):
        for number in range(100):
            client.put(f"{prefix}{number}", "v")
        while len(cache.entries()) < 100:
            time.sleep(0.05)
        os._exit(0)
    os.waitpid(child, 0)
    client.put(prefix + "last", "v")
    while not cache.get(prefix + "last"):
        time.sleep(0.05)
    print(len(seen), "events")
"""


class Fork(unittest.TestCase):
    def test_a_child_takes_no_event_from_the_cache_of_its_parent(self) -> None:
        # gevent prints a KeyError when an inherited thread ends in the child.
        self.assertEqual(run_python(PROGRAM).splitlines()[-1], "101 events")
