/** When the client uses the global `fetch`. Each program has its own process, because it changes global state. */

import assert from "node:assert/strict";
import { AsyncLocalStorage } from "node:async_hooks";
import { execFile } from "node:child_process";
import { test } from "node:test";
import { promisify } from "node:util";
import { FakeNode } from "../support/fake-node.js";

/** Returns the transport of each `get` that the program makes. */
async function transportsOf(beforeImport: string, statements: string): Promise<string[]> {
  await using node = await FakeNode.start();
  const program = `
    const original = fetch;
    ${beforeImport}
    const { Client } = await import("quorate");
    const client = new Client("${node.url}", { timeout: 60_000 });
    let count = 0;
    const get = () => client.get(String(count++));
    ${statements}`;
  await promisify(execFile)(process.execPath, ["--input-type=module", "--eval", program]);
  const agents = new Map(
    node.exchanges.map(({ request }) => [request.url?.split("?")[0], request.headers["user-agent"]]),
  );
  return [...agents.values()].map((agent) => (agent === "quorate" ? "sockets" : "fetch"));
}

test("a replaced fetch gets the requests, whether it was replaced before the import or after a call", async () => {
  const transports = await transportsOf(
    "globalThis.fetch = function fetch(url, init) { return original(url, init); };",
    `await get();
    globalThis.fetch = original;
    await get();
    globalThis.fetch = new Proxy(original, {});
    await get();
    delete globalThis.fetch;
    await get();`,
  );
  assert.deepEqual(transports, ["fetch", "sockets", "fetch", "sockets"]);
});

test("a global dispatcher gets the requests, unless it is the default one", async () => {
  const transports = await transportsOf(
    `const { Agent, MockAgent, Pool, setGlobalDispatcher } = await import("undici");`,
    `await get();
    for (const dispatcher of [
      new Agent({ connect: { timeout: 60_000 } }),
      new Agent({ factory: (origin) => new Pool(origin) }),
      new Agent().compose((dispatch) => (options, handler) => dispatch(options, handler)),
      new MockAgent(),
    ]) {
      setGlobalDispatcher(dispatcher);
      await get();
    }`,
  );
  assert.deepEqual(transports, ["sockets", "fetch", "fetch", "fetch", "fetch"]);
});

test("no request may be served from the cache of a framework", async (t) => {
  await using node = await FakeNode.start();
  const { mock } = t.mock.method(globalThis, "fetch");
  await node.client().get("k");
  const modes = mock.calls.map(({ arguments: [, init = {}] }): unknown => Reflect.get(init, "cache"));
  assert.deepEqual(new Set(modes), new Set(["no-store"]));
});

test("the error with which Next.js ends a prerendering reaches that caller unchanged, and no other", async () => {
  await using node = await FakeNode.start();
  const interruption = Object.assign(new Error("Dynamic server usage"), { digest: "DYNAMIC_SERVER_USAGE" });
  const isPrerendering = new AsyncLocalStorage<true>();
  const client = node.client({
    fetch: (url, init) => (isPrerendering.getStore() ? Promise.reject(interruption) : fetch(url, init)),
  });
  const prerender = (call: () => Promise<unknown>): Promise<void> =>
    assert.rejects(isPrerendering.run(true, call), (error) => error === interruption);
  await Promise.all([prerender(() => client.get("k")), client.get("k")]);
  await prerender(() => client.get("k"));
  await prerender(() => client.put("k", "v"));
  await prerender(() => client.getFromFollower("k"));
  await prerender(() => client.cache(""));
  await prerender(() => client.lock("k", { ttl: 60_000 }));
});
