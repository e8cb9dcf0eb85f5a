/** What the client does differently in a browser. TypeScriptPageIT runs it in a real one. */

import assert from "node:assert/strict";
import { test } from "node:test";
import { type Client, ConditionFailedError, RejectedError, UnknownOutcomeError } from "quorate";
import { HOUR, moveWallClock } from "../support/clock.js";
import { FakeNode } from "../support/fake-node.js";

function clientOfPage(node: FakeNode): Client {
  Reflect.set(globalThis, "document", {});
  try {
    return node.client();
  } finally {
    Reflect.deleteProperty(globalThis, "document");
  }
}

test("a page has its calls forwarded, because it cannot read a redirect", async () => {
  await using node = await FakeNode.start();
  await clientOfPage(node).put("k", "v");
  assert.equal(node.exchanges[0]?.request.headers["follower-writes"], "forward");
});

test("if fetch may have resent a write, only the leader's verdict proves that it was not applied", async (t) => {
  await using node = await FakeNode.start((exchange) => exchange.refuse(412));
  const client = clientOfPage(node);
  await assert.rejects(client.put("k", "v", { ifAbsent: true }), ConditionFailedError);
  node.respond = (exchange) => exchange.refuse(507);
  await assert.rejects(client.put("k", "v"), UnknownOutcomeError);
  node.respond = (exchange) => {
    moveWallClock(t, HOUR);
    exchange.refuse(503);
  };
  await assert.rejects(client.put("k", "v"), UnknownOutcomeError);
});

test("if fetch may have resent a write, a proxy's limit has stopped both attempts", async () => {
  await using node = await FakeNode.start(({ response }) => response.writeHead(413).end());
  await assert.rejects(clientOfPage(node).put("k", "v"), RejectedError);
});

test("if fetch may resend, no write goes without an idempotency key", async () => {
  await using node = await FakeNode.start();
  node.respond = (exchange) =>
    node.exchanges.length === 1 ? exchange.refuse(429, { code: "too_many_idempotency_keys" }) : exchange.succeed();
  await clientOfPage(node).put("k", "v");
  assert.ok(node.exchanges[1]?.request.headers["idempotency-key"]);
});

/** The idempotency keys of a page's write whose first attempt is refused with these fields. */
async function keysAfterRefusal(fields: object): Promise<string[]> {
  await using node = await FakeNode.start();
  node.respond = (exchange) => (node.exchanges.length === 1 ? exchange.refuse(409, fields) : exchange.succeed());
  await clientOfPage(node).increment("k");
  return node.exchanges.map(({ request }) => String(request.headers["idempotency-key"]));
}

test("if fetch may resend, a write keeps a sequence that a node can no longer recognise", async () => {
  for (const fields of [{ code: "sequence_expired", time_ms: Date.now() + HOUR }, { code: "sequence_unsupported" }]) {
    const [first, second] = await keysAfterRefusal(fields);
    assert.equal(second, first);
  }
});

test("if fetch may resend, a clock that is ahead changes only the time of a sequence", async () => {
  const [first, second] = await keysAfterRefusal({ code: "sequence_ahead", time_ms: 1000 });
  assert.equal(second, first?.replace(/time=.*/, "time=1000"));
});

test("a page cannot use up its six connections for streams", async () => {
  await using node = await FakeNode.start((exchange) => exchange.stream());
  const client = clientOfPage(node);
  const [first] = await Promise.all([client.watch(), client.watch(), client.watch(), client.watch()]);
  await assert.rejects(client.cache(""), /raise maxStreams/);
  await assert.rejects(client.lock("k", { ttl: 1000 }), RejectedError);
  await first.close();
  await client.watch();
});
