import assert from "node:assert/strict";
import { test } from "node:test";
import { RejectedError } from "quorate";
import { FakeNode } from "../support/fake-node.js";

test("a code is inferred only if the node sends none", () => {
  const cases = [
    [{ status: 404, detail: "this node has no such key" }, "no_such_key"],
    [{ status: 400, detail: "Idempotency-Key: has a space" }, "sequence_unsupported"],
    [{ status: 409, counter: "overflow" }, "overflow"],
    [{ status: 412, queued: true }, "still_queued"],
    [{ status: 412, detail: "there is no such key" }, undefined],
    [{ status: 404, detail: "no route", code: 7 }, undefined],
    [{ status: 404, detail: "nothing at /no such key", code: "not_found" }, "not_found"],
  ] as const;
  for (const [problem, code] of cases) {
    assert.equal(new RejectedError("refused", { problem }).code, code);
  }
});

test("a transaction that keeps the lifetime of an absent key fails without a second run", async () => {
  await using node = await FakeNode.start((exchange) => exchange.refuse(412, { code: "condition_unmet" }));
  const keep = node.client().transact((transaction) => transaction.put("k", "v", { ttl: "keep" }));
  await assert.rejects(keep, { name: "ConditionFailedError" });
  assert.equal(node.exchanges.length, 1);
});
