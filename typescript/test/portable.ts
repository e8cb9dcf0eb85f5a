/** A short test of each kind of call, without any API of Node. It also runs on Deno, on Bun and in a browser. */

import { type Client, ConditionFailedError, Op } from "quorate";
import { collect, eventually } from "./support/helpers.js";

const TTL = 60_000;

function expectEqual(actual: unknown, expected: unknown): void {
  if (JSON.stringify(actual) !== JSON.stringify(expected)) {
    throw new Error(`expected ${JSON.stringify(expected)}, got ${JSON.stringify(actual)}`);
  }
}

function failureOf(call: Promise<unknown>): Promise<unknown> {
  return call.then(
    () => "no failure",
    (error: unknown) => error,
  );
}

/** Uses the keys with the prefix, and the keys `.` and `..`. */
export async function exercise(client: Client, prefix: string): Promise<void> {
  await keysArriveUnchanged(client, prefix);
  await valuesArriveUnchanged(client, `${prefix}value`);
  await watchAndCacheFollowWrites(client, `${prefix}watched/`);
  await abortedWaiterLeavesNoLock(client, `${prefix}lock`);
}

async function keysArriveUnchanged(client: Client, prefix: string): Promise<void> {
  const odd = ["../a", "./a", "%2e%2e/a", "a/..", "a//b", "a\\b", "a b+c%2F?#", "tab\t\n", "\ufffd", "😀"];
  for (const key of [".", "..", ...odd.map((name) => prefix + name)]) {
    await client.put(key, key);
    const entry = await client.get(key);
    expectEqual([entry?.key, entry?.text], [key, key]);
  }
  const listed = await collect(client.list(prefix));
  expectEqual(listed.filter((entry) => entry.key === entry.text).length, odd.length);
}

async function valuesArriveUnchanged(client: Client, key: string): Promise<void> {
  await client.put(key, Uint8Array.of(0, 255, 128));
  expectEqual([...((await client.get(key))?.value ?? [])], [0, 255, 128]);
  await client.put(key, "\ufeffhello");
  expectEqual((await client.get(key))?.text, "\ufeffhello");
  expectEqual((await failureOf(client.put(key, "", { ifAbsent: true }))) instanceof ConditionFailedError, true);
  await client.delete(key);
  expectEqual(String(await client.increment(key, 2n ** 62n + 1n)), "4611686018427387905");
}

async function watchAndCacheFollowWrites(client: Client, prefix: string): Promise<void> {
  await using watch = await client.watch(prefix);
  await using cache = await client.cache(prefix);
  await client.batch([Op.put(`${prefix}a`, "1"), Op.put(`${prefix}b`, "2")]);
  expectEqual([(await watch.next()).value?.more, (await watch.next()).value?.more], [true, false]);
  await eventually(() => cache.isCurrent && cache.get(`${prefix}b`)?.text === "2");
}

async function abortedWaiterLeavesNoLock(client: Client, key: string): Promise<void> {
  await client.withLock(key, { ttl: TTL, value: "first" }, async (lock) => {
    const signal = AbortSignal.timeout(100);
    expectEqual((await failureOf(client.lock(key, { ttl: TTL, signal }))) === signal.reason, true);
    expectEqual(await client.holder(key), "first");
    await lock.write([Op.put(`${key}/fenced`, "")]);
  });
  await client.withLock(key, { ttl: TTL, wait: TTL / 2 }, () => {});
}
