"""A worker for the manual's work queue. It runs until it is stopped, and outlasts outages of the cluster.

QUORATE_URL=http://127.0.0.1:8080 python3 worker.py
curl -L -X PUT -d 'resize cat.png' http://127.0.0.1:8080/v1/kv/jobs/000000000001
"""

from __future__ import annotations

import logging
import random
import time
import uuid
from contextlib import suppress
from typing import Callable

import quorate
from quorate import Entry, Op

Work = Callable[[Entry], str]  # gets a job, and returns its result

CHOICES = 100  # among more jobs, workers collide less often, but the order is less strict
IDLE_SECONDS = 0.5


def serve(client: quorate.Client, work: Work) -> None:
    """Takes a new lease after each failure. The end of the old one frees a job whose claim or result is in doubt."""
    while True:
        try:
            with client.lease(f"workers/{uuid.uuid4()}", ttl=10) as lease:
                while lease.held:
                    if job := pick(client):
                        run(client, lease, job, work)
                    else:
                        lease.wait_ended(IDLE_SECONDS)
        except (quorate.UnavailableError, quorate.UnknownOutcomeError) as error:
            logging.warning("starting again: %s", error)
            time.sleep(IDLE_SECONDS)


def pick(client: quorate.Client) -> Entry | None:
    """Chooses at random among the oldest free jobs. If all workers took the first, all but one would be refused."""
    claims = {claim.key for claim in client.list("claims/jobs/", values=False)}
    free = [job for job in client.list("jobs/", limit=len(claims) + CHOICES) if "claims/" + job.key not in claims]
    return random.choice(free) if free else None


def run(client: quorate.Client, lease: quorate.Lease, job: Entry, work: Work) -> None:
    claim = "claims/" + job.key
    try:
        claimed = client.batch(
            [Op.check(job.key, if_match=job.revision), Op.put(claim, lease.key, lease=lease, if_absent=True)]
        )
    except quorate.ConditionFailedError:
        return  # another worker has the job, or the lease has ended
    result = work(job)  # an exception ends the lease, which frees the job
    with suppress(quorate.ConditionFailedError):  # the lease has ended, so the job will run again
        client.batch(
            [
                Op.delete(claim, if_match=claimed.write.revision),
                Op.delete(job.key),  # the keys of jobs are never reused
                Op.put("results/" + job.key, result, ttl=86400),
            ]
        )


def print_job(job: Entry) -> str:
    print(job.text, flush=True)
    return "done"


if __name__ == "__main__":
    with suppress(KeyboardInterrupt), quorate.Client() as client:
        serve(client, print_job)
