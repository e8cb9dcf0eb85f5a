import assert from "node:assert/strict";
import { test } from "node:test";
import { runInNewContext } from "node:vm";
import { Client, Op, Revision, type Transaction } from "quorate";
import { FakeNode } from "../support/fake-node.js";
import { collect } from "../support/helpers.js";

/** Passes what only a program without types could. */
function untyped(value: unknown): never {
  return value as never;
}

function keepAfterDelete(transaction: Transaction): void {
  transaction.delete("k");
  transaction.put("k", "v", { ttl: "keep" });
}

test("a wrong argument is refused before any request", async () => {
  await using node = await FakeNode.start();
  const client = node.client();
  const mistakes: [() => Promise<unknown>, RegExp][] = [
    [() => client.get(""), /must not be empty/],
    [() => client.get(untyped(undefined)), /a key is a string, not Undefined/],
    [() => client.get("\ud83d"), /surrogate/],
    [() => client.get("k", untyped(AbortSignal.abort())), /pass a signal as/],
    [() => client.get("k", untyped({ signal: new AbortController() })), /signal is an AbortSignal/],
    [() => client.put("k", untyped({ a: 1 })), /not Object: convert it/],
    [() => client.put("k", untyped(5)), /not Number/],
    [() => client.put("k", untyped(new Uint16Array(1))), /not Uint16Array/],
    [() => client.put("k", "\ud83d"), /surrogate/],
    [() => client.put("k", "v", untyped({ if_match: "1.1" })), /if_match is not an option/],
    [() => client.put("k", "v", untyped({ ifMatch: undefined })), /ifMatch is a Revision/],
    [() => client.put("k", "v", untyped({ ifValue: undefined })), /not Undefined/],
    [() => client.put("k", "v", untyped({ ifMatch: 1.1 })), /not Number/],
    [() => client.put("k", "v", { ifMatch: "" }), /is not a revision/],
    [() => client.put("k", "v", { ttl: 0 }), /milliseconds/],
    [() => client.put("k", "v", { ttl: NaN }), /milliseconds/],
    [() => client.put("k", "v", { ttl: Infinity }), /finite/],
    [() => client.put("k", "v", untyped({ ttl: "10s" })), /is a number/],
    [() => client.put("k", "v", untyped({ lease: null })), /lease/],
    [() => client.transact(keepAfterDelete), /no time to live to keep/],
    [() => client.increment("k", 1.5), /whole number/],
    [() => client.increment("k", 2 ** 53), /bigint/],
    [() => client.batch([untyped({ op: "put" })]), /Op.put/],
    [() => client.deletePrefix(""), /must not be empty/],
    [() => collect(client.list("", { limit: -1 })), /limit is -1/],
    [() => client.lock("k", { ttl: 10 }), /milliseconds.*1000 or more/],
    [() => client.lock("k", untyped(undefined)), /options are an object/],
    [() => client.withLock("k", { ttl: 1000 }, untyped(undefined)), /the task is a function/],
    [() => client.register("k", { ttl: 1000 }, untyped(new Map([["a", "b"]]))), /plain object/],
    [() => client.watch(untyped({ prefix: "a" })), /the prefix is a string/],
  ];
  for (const [call, message] of mistakes) {
    await assert.rejects(call, { name: /TypeError|RangeError/, message });
  }
  assert.equal(node.connections, 0);
});

test("a wrong URL or token is refused, and its secret is not shown", () => {
  for (const urls of ["", "localhost:8080", "redis://host", "http://host?x", [], untyped(undefined)]) {
    assert.throws(() => new Client(urls), /is not a node's URL/);
  }
  const hidesSecret = (error: unknown): boolean => error instanceof TypeError && !error.message.includes("secret");
  assert.throws(() => new Client("http://user:secret@host"), hidesSecret);
  assert.throws(() => new Client("http://host", { token: "secret\nline" }), hidesSecret);
});

test("a value is copied, so that its buffer can be reused at once", async () => {
  await using node = await FakeNode.start();
  const buffer = Buffer.from("first");
  const put = node.client().put("k", buffer);
  buffer.fill(0);
  await put;
  assert.equal(node.exchanges[0]?.body, "first");
});

test("bytes from another realm, such as a test's sandbox, are a value", async () => {
  await using node = await FakeNode.start();
  await node.client().batch([Op.put("k", runInNewContext("new Uint8Array([104, 105])") as Uint8Array)]);
  assert.equal(node.exchanges[0]?.body, '[{"op":"put","key":"k","value":"hi"}]');
});

test("revisions are compared as numbers, and are text in JSON", () => {
  const sorted = ["2.1", "1.10", "1.9"].map((text) => Revision.parse(text)).sort((left, right) => left.compare(right));
  assert.equal(JSON.stringify(sorted), '["1.9","1.10","2.1"]');
});
