"""Counts from eight threads, by 2,000 for each line of standard input. PythonPackageIT kills a leader in each stage."""

import sys
from concurrent.futures import ThreadPoolExecutor

import quorate

STAGE = 2000
client = quorate.Client(timeout=60)


def increment(_):
    count = client.increment("count")
    if count % STAGE == STAGE // 10:
        print("counting", flush=True)
    return count


with ThreadPoolExecutor(8) as threads:
    counts = [count for _ in sys.stdin for count in threads.map(increment, range(STAGE))]
print(len(set(counts)), "distinct sums, total", client.get("count").text)
