/** Connections that take longer to open than an attempt may last. */

import assert from "node:assert/strict";
import dns from "node:dns";
import { test } from "node:test";
import { Client } from "quorate";
import { FakeNode } from "../support/fake-node.js";

test("a name lookup that outlasts its attempt gives its connection to the next attempt", async (t) => {
  await using node = await FakeNode.start();
  let endLookup: (() => void) | undefined;
  // Each lookup ends only once the next attempt has begun its own.
  t.mock.method(dns, "lookup", (_name: string, _options: object, done: (...result: unknown[]) => void) => {
    endLookup?.();
    endLookup = () => done(null, [{ address: "127.0.0.1", family: 4 }]);
  });
  await using client = new Client(node.url.replace("127.0.0.1", "localhost"), { timeout: 60_000 });

  assert.equal((await client.get("k"))?.text, "v");
});
