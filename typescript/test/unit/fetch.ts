import assert from "node:assert/strict";
import { test, type TestContext } from "node:test";
import { Client, type Fetch, RejectedError, UnavailableError } from "quorate";
import { HOUR, moveWallClock } from "../support/clock.js";
import { FakeNode } from "../support/fake-node.js";

/** Ends the call's time with the first request that fails. */
function untilFirstFailure(t: TestContext, inner: Fetch): Fetch {
  return (url, init) =>
    inner(url, init).catch((error: unknown) => {
      moveWallClock(t, HOUR);
      throw error;
    });
}

/** Fails each write as Node does for a host with several addresses. */
function failingWrites(...errors: Error[]): Fetch {
  const failure = new TypeError("fetch failed", { cause: new AggregateError(errors) });
  return (url, init) => (init.body ? Promise.reject(failure) : fetch(url, init));
}

function refused(address: string): Error {
  return Object.assign(new Error(`refused ${address}`), { syscall: "connect" });
}

test("the error for an unreachable node names the reason, and has the error of fetch as its cause", async (t) => {
  const node = await FakeNode.start();
  await node.stop();
  await assert.rejects(node.client({ fetch: untilFirstFailure(t, fetch) }).put("k", "v"), (error) => {
    assert.ok(error instanceof UnavailableError);
    assert.match(String(error.stack), /^UnavailableError: cannot reach .*ECONNREFUSED/);
    return error.cause instanceof TypeError;
  });
});

test("a write is not applied if each address of a host refuses the connection", async (t) => {
  await using node = await FakeNode.start();
  const client = node.client({ fetch: untilFirstFailure(t, failingWrites(refused("::1"), refused("127.0.0.1"))) });
  await assert.rejects(client.put("k", "v"), { name: "UnavailableError", message: /refused ::1, refused 127/ });
});

test("a write is in doubt after any other failure of fetch", async (t) => {
  await using node = await FakeNode.start();
  const client = node.client({ fetch: untilFirstFailure(t, failingWrites(refused("::1"), new Error("reset"))) });
  await assert.rejects(client.put("k", "v"), { name: "UnknownOutcomeError" });
});

test("a key in the message of a failure is not taken for a refused certificate", async (t) => {
  await using node = await FakeNode.start();
  const client = node.client({ fetch: untilFirstFailure(t, failingWrites(new Error("reset of /v1/kv/CERT"))) });
  await assert.rejects(client.put("CERT", "v"), { name: "UnknownOutcomeError" });
});

test("a port that the Fetch standard blocks is reported at once", async () => {
  const failure = new TypeError("fetch failed", { cause: new Error("bad port") });
  const client = new Client("http://node.invalid:10080", { timeout: 600_000, fetch: () => Promise.reject(failure) });
  await assert.rejects(
    client.get("k"),
    (error) => error instanceof RejectedError && /blocks this port/.test(error.message),
  );
});

test("a call ends at its timeout even if fetch ignores its signal", async () => {
  const client = new Client("http://node.invalid", { timeout: 50, fetch: () => new Promise(() => {}) });
  await assert.rejects(client.get("k"), UnavailableError);
});

test("a burst of calls shares a bounded number of connections", async () => {
  await using node = await FakeNode.start();
  let [open, most] = [0, 0];
  const counting: Fetch = async (url, init) => {
    most = Math.max(most, ++open);
    return fetch(url, init).finally(() => open--);
  };
  const client = node.client({ fetch: counting });
  await Promise.all(Array.from({ length: 150 }, () => client.get("k")));
  assert.equal(most, 64);
});

test("a reset connection is invisible, and the retry has the same idempotency key", async () => {
  await using node = await FakeNode.start();
  node.respond = (exchange) => (node.exchanges.length === 1 ? exchange.disconnect() : exchange.succeed());
  assert.equal(await node.client().increment("k"), 1n);
  const [first, second] = node.exchanges.map(({ request }) => request.headers["idempotency-key"]);
  assert.match(String(first), /^client=/);
  assert.equal(second, first);
  assert.deepEqual(node.warnings, []);
});

test("an event is whole, wherever its bytes are split", async () => {
  await using node = await FakeNode.start();
  const event = 'id: 1.2\r\nevent: put\r\ndata: {"key":"é","value":"😀\u2028","epoch":1,"version":2}\r\n\r\n';
  const body = new ReadableStream<Uint8Array>({
    start: (stream) => Buffer.from(event).forEach((byte) => stream.enqueue(Uint8Array.of(byte))),
  });
  const response = new Response(body, { headers: { "content-type": "text/event-stream" } });
  const client = node.client({ fetch: async (url, init) => (url.includes("watch") ? response : fetch(url, init)) });
  const { value } = await (await client.watch()).next();
  assert.deepEqual([value?.entry.key, value?.entry.text], ["é", "😀\u2028"]);
});

test("a function for the token is retried if it fails, and is not called for each request", async () => {
  await using node = await FakeNode.start();
  let calls = 0;
  const client = node.client({ token: async () => (++calls === 1 ? assert.fail("not yet") : "secret\n") });
  await Promise.all([client.get("k"), client.get("k")]);
  await client.get("k");
  assert.equal(calls, 2);
  assert.equal(node.exchanges[2]?.request.headers.authorization, "Bearer secret");
});

test("a timeout beyond the range of a timer does not end a wait at once", async () => {
  await using node = await FakeNode.start((exchange) => setTimeout(() => exchange.succeed(), 20));
  await node.client({ timeout: 2 ** 40 }).withLock("k", { ttl: 2 ** 40 }, () => node.client().get("k"));
  assert.deepEqual(
    node.exchanges.map(({ request }) => request.method),
    ["PUT", "GET", "DELETE"],
  );
});
