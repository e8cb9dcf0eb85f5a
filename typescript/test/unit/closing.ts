/** What the task of a lock and its caller see when the client closes. */

import assert from "node:assert/strict";
import { test } from "node:test";
import { LockLostError, Op } from "quorate";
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

test("nested tasks of withLock that await the close find all keys released, and so may exit", async () => {
  await using node = await FakeNode.start();
  const client = node.client({ timeout: HOUR });
  await client.lease("lease", { ttl: HOUR });
  let deletes = 0;
  const shutDown = async (): Promise<void> => {
    const closing = client.close();
    await sleep(1);
    await closing;
    deletes = countDeletes(node);
  };
  const task = client.withLock("outer", { ttl: HOUR }, () => client.withLock("inner", { ttl: HOUR }, shutDown));
  await assert.rejects(task, LockLostError);
  assert.equal(deletes, 3);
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
