import assert from "node:assert/strict";
import { test } from "node:test";
import { ConditionFailedError, LockLostError, Op, RejectedError } from "quorate";
import { connect, unique } from "../support/cluster.js";
import { aborted, eventually, sleep } from "../support/helpers.js";

const ttl = 60_000;

test("tasks under one lock never overlap, and get growing tokens", async () => {
  await using client = connect();
  const key = unique();
  const tokens: number[] = [];
  const task = async ({ token }: { token: number }): Promise<void> => {
    assert.ok(token > (tokens.at(-1) ?? 0));
    tokens.push(token);
    await sleep(5);
    assert.equal(tokens.at(-1), token);
  };
  await Promise.all(Array.from({ length: 5 }, () => client.withLock(key, { ttl }, task)));
  assert.equal(await client.holder(key), undefined);
});

test("a lock is refused while it is held, and with w=0", async () => {
  await using client = connect();
  await using lock = await client.lock(unique(), { ttl });
  await assert.rejects(client.lock(lock.key, { ttl, wait: 0 }), ConditionFailedError);
  await assert.rejects(client.lock(lock.key, { ttl, wait: 20 }), ConditionFailedError);
  await assert.rejects(client.lock(unique(), { ttl, w: 0 }), RejectedError);
});

test("a lock works on a key that no URL can name", async () => {
  await using client = connect();
  await client.delete("..");
  await client.withLock("..", { ttl }, (lock) => lock.write([Op.put(unique(), "")]));
  assert.equal(await client.get(".."), undefined);
});

test("withLock releases the lock if its task throws, and reports a loss that the task has missed", async () => {
  await using client = connect();
  const key = unique();
  await assert.rejects(
    client.withLock(key, { ttl }, () => assert.fail("own error")),
    /own error/,
  );
  await assert.rejects(
    client.withLock(key, { ttl, wait: 0 }, () => client.put(key, "rival")),
    LockLostError,
  );
});

test("a cache is updated while a task finishes its step", async () => {
  await using client = connect();
  const key = unique();
  const cache = await client.cache(key);
  await client.withLock(unique(), { ttl }, async (lock) => {
    void client.close();
    await lock.write([Op.put(key, "v")]);
    await eventually(() => cache.get(key));
  });
  await client.close();
  assert.equal(cache.isCurrent, false);
});

test("a registration returns after its lease was deleted, and ends with its signal", async () => {
  await using client = connect();
  const [lease, key] = [unique(), unique()];
  const controller = new AbortController();
  const registration = await client.register(lease, { ttl: 10_000, signal: controller.signal }, { [key]: "v" });
  assert.equal(registration.held, true);
  await client.delete(lease);
  await eventually(async () => (await client.get(key))?.lease === lease);
  controller.abort();
  await eventually(async () => !registration.held && !(await client.get(key)));
});

test("the next candidate leads only after the task of a closed one has ended", async () => {
  await using client = connect();
  const key = unique();
  const log: string[] = [];
  const campaign = (value: string): ReturnType<typeof client.campaign> =>
    client.campaign(key, { ttl, value }, async (lock) => {
      log.push(`${value} starts`);
      await aborted(lock.signal);
      await sleep(50);
      log.push(`${value} ends`);
    });
  const first = campaign("first");
  await eventually(() => first.isLeader);
  const second = campaign("second");
  await first.close();
  await eventually(() => second.isLeader);
  assert.deepEqual(log, ["first starts", "first ends", "second starts"]);
  assert.equal(await client.holder(key), "second");
});
