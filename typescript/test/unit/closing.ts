/** What the task of a lock and its caller see when the client closes. */

import assert from "node:assert/strict";
import { test } from "node:test";
import { LockLostError, Op, UnavailableError } from "quorate";
import { HOUR, moveWallClock } from "../support/clock.js";
import { FakeNode } from "../support/fake-node.js";
import { aborted, eventually, sleep } from "../support/helpers.js";

function countDeletes(node: FakeNode): number {
  return node.exchanges.filter(({ request }) => request.method === "DELETE").length;
}

test("withLock returns the result of a task that has not noticed the close", async () => {
  await using node = await FakeNode.start();
  const client = node.client();
  const result = await client.withLock("k", { ttl: HOUR }, async () => {
    void client.close();
    return (await client.get("k"))?.text;
  });
  assert.equal(result, "v");
});

test("withLock fails if the close has ended the watch of its task", async () => {
  await using node = await FakeNode.start((each) =>
    each.request.url?.startsWith("/v1/watch") ? each.stream() : each.succeed(),
  );
  const client = node.client();
  const task = client.withLock("k", { ttl: HOUR }, async () => {
    const watch = await client.watch("jobs/");
    void client.close();
    await watch.next();
  });
  await assert.rejects(task, LockLostError);
});

test("of two tasks, a close fails only the one whose worker loops over a watch", async () => {
  await using node = await FakeNode.start((each) =>
    each.request.url?.startsWith("/v1/watch") ? each.stream() : each.succeed(),
  );
  const client = node.client();
  const watch = await client.watch("jobs/");
  const keys: string[] = [];
  let isReading = false;
  const read = async (): Promise<void> => {
    isReading = true;
    for await (const event of watch) {
      keys.push(event.entry.key);
    }
  };
  const reader = client.withLock("reader", { ttl: HOUR }, () => Promise.all([read(), sleep(1)]));
  const other = client.withLock("other", { ttl: HOUR }, async () => {
    await eventually(() => isReading);
    void client.close();
    await sleep(1);
    return "done";
  });
  await assert.rejects(reader, LockLostError);
  assert.deepEqual([await other, keys], ["done", []]);
});

test("the reason of a close is a LockLostError for withLock, and an AbortError for an election", async () => {
  await using node = await FakeNode.start();
  const client = node.client();
  const signals = new Map<string, AbortSignal>();
  const task = ({ key, signal }: { key: string; signal: AbortSignal }): Promise<unknown> => {
    signals.set(key, signal);
    return aborted(signal);
  };
  const failure = assert.rejects(client.withLock("lock", { ttl: HOUR }, task), LockLostError);
  client.campaign("leader", { ttl: HOUR }, task);
  await eventually(() => signals.size === 2);
  await Promise.all([client.close(), failure]);
  const reasons = ["lock", "leader"].map((key) => (signals.get(key)?.reason as Error | undefined)?.name);
  assert.deepEqual(reasons, ["LockLostError", "AbortError"]);
});

test("a leader that never checks its lock may commit late in a close, but not loop", async (t) => {
  await using node = await FakeNode.start((each) => each.succeed({ results: [{}, {}] }));
  const client = node.client({ timeout: HOUR });
  const steps: string[] = [];
  const election = client.campaign("leader", { ttl: 10 * HOUR }, async (lock) => {
    void client.close();
    moveWallClock(t, 0.6 * HOUR);
    for (const step of ["first", "second"]) {
      await lock.write([Op.put("k", step)]);
      steps.push(step);
    }
  });
  await election.done;
  assert.deepEqual(steps, ["first"]);
});

test("nested tasks of withLock that await the close keep their locks until they end", async () => {
  await using node = await FakeNode.start();
  const client = node.client({ timeout: HOUR });
  await client.lease("lease", { ttl: HOUR });
  const shutDown = async (): Promise<number> => {
    const closing = client.close();
    await sleep(1);
    await closing;
    return countDeletes(node);
  };
  const task = client.withLock("outer", { ttl: HOUR }, () => client.withLock("inner", { ttl: HOUR }, shutDown));
  assert.equal(await task, 1);
  assert.equal(countDeletes(node), 3);
});

test("a worker finishes its step under the lock after another worker has awaited the close", async () => {
  await using node = await FakeNode.start();
  const client = node.client({ timeout: HOUR });
  let isClosed = false;
  const shutDown = async (): Promise<void> => {
    await client.close();
    isClosed = true;
  };
  const step = async (): Promise<number> => {
    await eventually(() => isClosed);
    await client.put("result", "v");
    return countDeletes(node);
  };
  const [deletes] = await client.withLock("k", { ttl: HOUR }, () => Promise.all([step(), shutDown()]));
  assert.deepEqual([deletes, countDeletes(node)], [0, 1]);
  await assert.rejects(client.get("k"), UnavailableError);
});

test("a handler that a task has set up waits for that task when it closes the client", async () => {
  await using node = await FakeNode.start();
  const client = node.client();
  const log: string[] = [];
  const handle = async (): Promise<void> => {
    await client.close();
    log.push("closed");
  };
  const task = client.withLock("k", { ttl: HOUR }, async (lock) => {
    void handle();
    await aborted(lock.signal);
    await client.get("k");
    log.push(`ended after ${countDeletes(node)} deletes`);
  });
  await assert.rejects(task, LockLostError);
  await eventually(() => log.length === 2);
  assert.deepEqual(log, ["ended after 0 deletes", "closed"]);
});
