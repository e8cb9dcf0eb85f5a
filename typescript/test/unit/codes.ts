import assert from "node:assert/strict";
import { test } from "node:test";
import { FakeNode } from "../support/fake-node.js";

test("a transaction that keeps the lifetime of an absent key fails without a second run", async () => {
  await using node = await FakeNode.start((exchange) => exchange.refuse(412, { code: "condition_unmet" }));
  const keep = node.client().transact((transaction) => transaction.put("k", "v", { ttl: "keep" }));
  await assert.rejects(keep, { name: "ConditionFailedError", message: /no time to live to keep/ });
  assert.equal(node.exchanges.length, 1);
});
