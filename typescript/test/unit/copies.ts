/** One client serves several bundles, each with its own copy of the package. The CommonJS build is the second copy. */

import assert from "node:assert/strict";
import { createRequire } from "node:module";
import { test } from "node:test";
import * as first from "quorate";
import { FakeNode } from "../support/fake-node.js";

const second = createRequire(import.meta.url)("../../../dist/cjs/node/index.js") as typeof first;

test("a client takes the operations and revisions of another copy, which recognizes its results", async () => {
  await using node = await FakeNode.start();
  const client = node.client();
  assert.notEqual(second.Op, first.Op);
  assert.ok(client instanceof second.Client);
  assert.ok((await client.batch([second.Op.put("k", "v")])) instanceof second.BatchResult);
  assert.ok(
    (await client.put("k", "v", { ifMatch: second.Revision.parse("1.1") })).revision instanceof second.Revision,
  );
  assert.ok((await client.get("k")) instanceof second.Entry);
});

test("an error is an instance of the same classes in every copy, and of no subclass in the application", () => {
  class OwnError extends second.ConditionFailedError {}
  const error = new first.ConditionFailedError("refused");
  const classes = Object.entries({ ...second, OwnError }).filter(([, type]) => error instanceof type);
  assert.deepEqual(classes.map(([name]) => name).sort(), ["ConditionFailedError", "NotAppliedError", "QuorateError"]);
  assert.ok(new OwnError("refused") instanceof OwnError);
});
