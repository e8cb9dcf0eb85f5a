import assert from "node:assert/strict";
import { test } from "node:test";
import { Op } from "quorate";
import { connect, unique } from "../support/cluster.js";
import { eventually } from "../support/helpers.js";

test("a watch that is left within a batch is closed, and its position is before that batch", async () => {
  await using client = connect();
  const prefix = unique();
  const watch = await client.watch(prefix);
  await client.put(`${prefix}a`, "");
  await client.batch([Op.put(`${prefix}b`, ""), Op.delete(`${prefix}a`)]);
  for await (const event of watch) {
    if (event.more) {
      break;
    }
  }
  assert.equal((await watch.next()).done, true);
  const resumed = await client.watch(prefix, { after: watch.position });
  const events = await Promise.all([resumed.next(), resumed.next()]);
  assert.deepEqual(
    events.map(({ value }) => value?.type),
    ["put", "delete"],
  );
});

test("a watch of one key reports its expiry, and no longer key", async () => {
  await using client = connect();
  const key = unique();
  const watch = await client.watchKey(key);
  await client.put(`${key}longer`, "");
  await client.put(key, "", { ttl: 1 });
  const events = await Promise.all([watch.next(), watch.next()]);
  assert.deepEqual(
    events.map(({ value }) => [value?.entry.key, value?.expired]),
    [
      [key, false],
      [key, true],
    ],
  );
});

test("a failing listener only warns, and a removed one is not called", async () => {
  const warnings: Error[] = [];
  await using client = connect({ onWarning: (warning) => warnings.push(warning) });
  const prefix = unique();
  const cache = await client.cache(prefix);
  let calls = 0;
  cache.addListener(() => assert.fail("thrown"));
  cache.addListener(() => Promise.reject(new Error("rejected")));
  cache.addListener(() => calls++)();
  await client.put(`${prefix}a`, "1");
  await eventually(() => warnings.length === 4);
  assert.equal(calls, 1);
});

test("an aborted cache is stale, and stays readable", async () => {
  await using client = connect();
  const key = unique();
  const controller = new AbortController();
  await client.put(key, "v");
  const cache = await client.cache(key, { signal: controller.signal });
  controller.abort();
  assert.deepEqual([cache.isCurrent, cache.get(key)?.text], [false, "v"]);
  assert.ok(cache.staleSince instanceof Date);
});
