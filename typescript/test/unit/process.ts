/** A program ends by itself, without an unhandled rejection or any output. */

import assert from "node:assert/strict";
import { execFile } from "node:child_process";
import { test } from "node:test";
import { promisify } from "node:util";
import { FakeNode } from "../support/fake-node.js";

/** Once its statements have run, the program prints the timers that would keep it alive. */
async function assertEnds(node: FakeNode, statements: string): Promise<void> {
  const program = `
    import { Client } from "quorate";
    const client = new Client("${node.url}", { timeout: 60_000, onWarning() {} });
    ${statements}
    await new Promise(setImmediate);
    console.log(process.getActiveResourcesInfo().filter((kind) => kind === "Timeout"));`;
  const options = { timeout: 60_000 };
  const printed = await promisify(execFile)(process.execPath, ["--input-type=module", "--eval", program], options);
  assert.deepEqual({ ...printed }, { stdout: "[]\n", stderr: "" });
}

test("an idle client keeps no process alive, even if it is never closed", async () => {
  await using node = await FakeNode.start();
  await assertEnds(node, `await client.withLock("k", { ttl: 600_000 }, () => client.get("k"));`);
});

test("aborted calls leave nothing behind while the node is frozen", async () => {
  await using node = await FakeNode.start((exchange) => exchange.isCleanup && exchange.refuse(412));
  // The lock's call waits only a second for its cleanup, so the program also waits for that response.
  await assertEnds(
    node,
    `const controller = new AbortController();
    const options = { signal: controller.signal };
    const original = fetch;
    const cleanup = new Promise((resolve) => {
      globalThis.fetch = async (url, init) => {
        if (url.includes("wait=")) setTimeout(() => controller.abort(), 300).unref();
        const response = await original(url, init);
        const buffered = new Response(await response.text(), response);
        if (response.status === 412) resolve();
        return buffered;
      };
    });
    await Promise.allSettled([
      cleanup,
      client.get("k", options),
      client.put("k", "v", options),
      client.watch("", options),
      client.cache("", options),
      client.lock("k", { ttl: 600_000, ...options }),
    ]);`,
  );
});

test("closing a client ends all that is retried in an outage", async () => {
  await using node = await FakeNode.start((exchange) => exchange.refuse(exchange.isCleanup ? 412 : 503));
  await assertEnds(
    node,
    `client.campaign("k", { ttl: 600_000 }, () => {});
    const lease = client.lease("k", { ttl: 1000 });
    const calls = Promise.allSettled([lease, client.get("k"), client.watch(), client.cache("")]);
    await new Promise((resolve) => setTimeout(resolve, 200));
    await client.close();
    await calls;`,
  );
});
