"""The programs in python/examples that need only the client."""

from __future__ import annotations

import os
import subprocess
import sys
from pathlib import Path
from subprocess import DEVNULL, PIPE
from unittest import mock

from support.cases import PATIENCE, URL, ClusterCase, eventually

from quorate import Op

EXAMPLES = Path(__file__).parents[1] / "examples"


class Worker(ClusterCase):
    def start_worker(self) -> subprocess.Popen[str]:
        self.start_patch(mock.patch.dict(os.environ, QUORATE_URL=URL))
        worker = subprocess.Popen([sys.executable, EXAMPLES / "worker.py"], stdout=PIPE, stderr=DEVNULL, text=True)
        self.addCleanup(worker.kill)
        return worker

    def test_workers_do_each_job_once_and_wait_for_more_also_after_they_lose_their_leases(self) -> None:
        workers, tasks = [self.start_worker() for _ in range(2)], [f"task {number:02}" for number in range(20)]
        for part in (tasks[:10], tasks[10:]):
            self.client.batch(Op.put(f"jobs/{self.prefix}{task}", task) for task in part)
            eventually(lambda: not self.client.count("jobs/"), pause=0.1)
            self.client.delete_prefix("workers/")
        self.assertEqual(self.client.count("results/jobs/" + self.prefix), len(tasks))
        for worker in workers:
            worker.terminate()
        printed = [line for worker in workers for line in worker.communicate(timeout=PATIENCE)[0].splitlines()]
        self.assertEqual(sorted(printed), tasks)
