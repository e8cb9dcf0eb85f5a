import assert from "node:assert/strict";
import { test } from "node:test";
import { ConditionFailedError, Op, RejectedError, type Transaction } from "quorate";
import { exercise } from "../portable.js";
import { HOUR } from "../support/clock.js";
import { connect, unique } from "../support/cluster.js";
import { collect } from "../support/helpers.js";

const client = connect();

test("the portable test passes", () => exercise(client, unique()));

test("each condition is checked", async () => {
  const key = unique();
  const { revision, required } = await client.put(key, "a", { ifAbsent: true, w: "all" });
  assert.equal(required, 1);
  await assert.rejects(client.put(key, "b", { ifValue: "other" }), ConditionFailedError);
  await client.put(key, "", { ifMatch: revision, ifValue: "a" });
  await assert.rejects(client.delete(key, { ifMatch: revision }), ConditionFailedError);
  assert.equal((await client.getFromFollower(key))?.text, "");
  await client.delete(key, { ifMatch: "*", ifValue: "" });
  assert.equal(await client.get(key), undefined);
});

test("a batch has a result for each position, and names the operation that fails", async () => {
  const prefix = unique();
  const [old, counter] = [`${prefix}old`, `${prefix}counter`];
  const bytes = Uint8Array.from({ length: 200_000 }, (_, index) => index);
  await client.batch([Op.put(old, bytes)]);
  const result = await client.batch([Op.get(old), Op.get(counter), Op.add(counter, -5, { ttlIfNew: HOUR })]);
  assert.deepEqual([result.entry(0)?.value, result.entry(1), result.sum(2)], [bytes, undefined, -5n]);
  assert.throws(() => result.entry(2), RangeError);
  assert.throws(() => result.sum(0), RangeError);
  assert.ok((await client.get(counter))?.expiresAtMs);
  await assert.rejects(client.batch([Op.delete(old), Op.check(counter, { ifAbsent: true })]), { index: 1 });
  await assert.rejects(client.increment(old), RejectedError);
  await assert.rejects(client.increment(counter, 2n ** 64n), RejectedError);
});

test("listings, counts and deletes go through all pages", async () => {
  const prefix = unique();
  const keys = Array.from({ length: 1001 }, (_, index) => `${prefix}${1000 + index}`);
  await client.batch(keys.slice(1).map((key) => Op.put(key, "v")));
  await client.put(`${prefix}1000`, "v");
  const list = async (options: object): Promise<string[]> =>
    (await collect(client.list(prefix, options))).map(({ key }) => key);
  assert.deepEqual(await list({ values: false }), keys);
  assert.deepEqual(await list({ reverse: true, limit: 2 }), [keys[1000], keys[999]]);
  assert.deepEqual(await list({ after: keys[0], end: keys[2] }), [keys[1]]);
  assert.deepEqual(await list({ limit: 0 }), []);
  assert.equal(await client.count(prefix), 1001);
  assert.equal(await client.deletePrefix(prefix), 1001);
});

test("children and a cache have the order of a listing, which is not that of JavaScript", async () => {
  const prefix = unique();
  await client.batch(["😀", "\ufffd", "a/b", "__proto__"].map((name) => Op.put(prefix + name, "")));
  const children = await collect(client.children(prefix));
  assert.deepEqual(
    children,
    ["__proto__", "a/", "\ufffd", "😀"].map((name) => prefix + name),
  );
  await using cache = await client.cache(prefix);
  assert.deepEqual([...cache.entries().values()], await collect(client.list(prefix)));
});

test("concurrent updates lose nothing, and keep the time to live", async () => {
  const key = unique();
  await client.put(key, "", { ttl: HOUR, grace: HOUR });
  await Promise.all(Array.from({ length: 5 }, () => client.update(key, (entry) => `${entry?.text}x`)));
  const entry = await client.get(key);
  assert.equal(entry?.text, "xxxxx");
  assert.ok(entry.expiresAtMs);
});

test("a transaction sees its own writes, and writes nothing if it throws", async () => {
  const key = unique();
  let escaped: Transaction | undefined;
  const failing = client.transact(async (transaction) => {
    escaped = transaction;
    transaction.put(key, "own");
    throw new Error((await transaction.get(key))?.text);
  });
  await assert.rejects(failing, /own/);
  assert.equal(await client.get(key), undefined);
  assert.throws(() => escaped?.delete(key), /has ended/);
});

test("a transaction that throws on reads from two moments runs again", async () => {
  const [left, right] = [unique(), unique()];
  const write = (value: string): Promise<unknown> => client.batch([Op.put(left, value), Op.put(right, value)]);
  await write("old");
  const seen = await client.transact(async (transaction) => {
    const first = (await transaction.get(left))?.text;
    if (first === "old") {
      await write("new");
    }
    assert.equal((await transaction.get(right))?.text, first);
    return first;
  });
  assert.equal(seen, "new");
});
