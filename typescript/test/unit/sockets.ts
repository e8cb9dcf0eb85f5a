/** The client's own connections. The conformance suite covers what they have in common with `fetch`. */

import assert from "node:assert/strict";
import { once } from "node:events";
import { Socket } from "node:net";
import { test } from "node:test";
import { Client, ConditionFailedError, Op } from "quorate";
import { StreamedBody } from "../../src/node/body.js";
import { HOUR, moveWallClock } from "../support/clock.js";
import { type Exchange, FakeNode, hang, STATUS } from "../support/fake-node.js";
import { eventually, sleep } from "../support/helpers.js";
import { RawNode, rawResponse } from "../support/raw-node.js";

const KEYS = Array.from({ length: 20 }, (_, index) => `k${index}`);
const FIELDS = { key: "k", epoch: 1, version: 1, acks: 1, required: 1 };

function keyOf(target = ""): string | undefined {
  return /\/v1\/kv\/(\w+)/.exec(target)?.[1];
}

function echoKey(exchange: Exchange): void {
  exchange.succeed({ value: keyOf(exchange.request.url) ?? "" });
}

function rawValue(value: string | undefined, headers?: string): string {
  return rawResponse(JSON.stringify({ ...FIELDS, value }), headers);
}

/** Counts the connections on which concurrent calls arrive. */
async function connectionsOf(node: FakeNode, calls: Promise<unknown>[]): Promise<number> {
  await Promise.all(calls);
  return new Set(node.exchanges.slice(0, calls.length).map(({ request }) => request.socket)).size;
}

test("concurrent reads share a connection, and each gets its own response", async () => {
  await using node = await FakeNode.start(echoKey);
  const client = node.client();
  const reads = KEYS.map(async (key) => assert.equal((await client.get(key))?.text, key));
  assert.equal(await connectionsOf(node, reads), 1);
});

test("calls that may wait for different things share no connection", async () => {
  await using node = await FakeNode.start();
  const client = node.client();
  const calls = [
    client.get("k"),
    client.batch([Op.get("k")]),
    client.put("k", "v"),
    client.put("k", "v", { w: "all" }),
    client.put("k", "v", { ifAbsent: true }),
    client.increment("k", 1, { w: "all" }),
    client.batch([Op.put("k", "€".repeat(6000))]),
    client.put("k", new Uint8Array(20_000)),
    client.put("k", new Uint8Array(20_000)),
  ];
  assert.equal(await connectionsOf(node, calls), calls.length);
});

test("nothing is pipelined through a proxy or a forwarding follower, and values come as JSON", async () => {
  const ways = [
    { statusHeaders: { via: "1.1 proxy" } },
    { statusHeaders: { server: "nginx" } },
    { statusHeaders: { connection: "keep-alive" } },
    { status: { ...STATUS, role: "follower", leader: "other" } },
  ];
  for (const way of ways) {
    await using node = await FakeNode.start();
    Object.assign(node, way);
    const client = node.client();
    assert.equal(await connectionsOf(node, [client.get("a"), client.get("b")]), 2);
    assert.equal(node.exchanges[0]?.request.headers.accept, "application/json");
    assert.equal(node.exchanges[0].request.headers["accept-encoding"], "identity");
  }
});

test("a read avoids a connection that has stalled", async () => {
  await using node = await FakeNode.start(hang);
  const client = node.client();
  const slow = client.get("slow");
  await eventually(() => node.exchanges.length > 0);
  await sleep(60);
  node.respond = echoKey;
  await client.get("fast");
  assert.notEqual(node.exchanges[0]?.request.socket, node.exchanges[1]?.request.socket);
  node.exchanges[0]?.succeed();
  await slow;
});

test("the response to an aborted call is not given to the call behind it", async () => {
  const controller = new AbortController();
  await using node = await FakeNode.start((exchange) => {
    controller.abort();
    echoKey(exchange);
  });
  const client = node.client();
  const [first, second] = [client.get("a", { signal: controller.signal }), client.get("b")];
  await assert.rejects(first, { name: "AbortError" });
  assert.equal((await second)?.text, "b");
});

test("a plain value is a Uint8Array with a buffer of its own, and its revision is the ETag", async () => {
  const value = Uint8Array.from({ length: 600_000 }, (_, index) => index % 251);
  await using node = await FakeNode.start(({ response }) => {
    response.writeHead(200, { "content-type": "application/octet-stream", etag: '"3.7"' }).end(value);
  });
  const entry = await node.client().get("k");
  assert.deepEqual(entry?.value, value);
  assert.deepEqual([entry.key, entry.revision.toString(), entry.value.buffer.byteLength], ["k", "3.7", value.length]);
});

test("requests behind a response that closes the connection are sent again, and are not in doubt", async () => {
  const problem = JSON.stringify({ status: 412, detail: "refused", outcome: "not_applied" });
  const refusal = rawResponse(problem, "content-type: application/problem+json\r\nconnection: close\r\n");
  await using node = await RawNode.start((socket) => socket.end(refusal.replace("200 OK", "412 Failed")));
  await using client = new Client(node.url, { timeout: 60_000 });
  await Promise.all(
    ["a", "b"].map((key) => assert.rejects(client.delete(key, { ifMatch: "*" }), ConditionFailedError)),
  );
});

test("surplus bytes after a response never reach the next call", async () => {
  for (const surplus of [rawValue("stale"), "HTTP/1.1 403 "]) {
    await using node = await RawNode.start((socket, head) => socket.write(rawValue(keyOf(head)) + surplus));
    await using client = new Client(node.url, { timeout: 60_000 });
    assert.deepEqual([(await client.get("a"))?.text, (await client.get("b"))?.text], ["a", "b"]);
  }
});

test("an oversized body is refused before it arrives", async (t) => {
  await using node = await RawNode.start((socket) => {
    moveWallClock(t, HOUR);
    socket.write("HTTP/1.1 200 OK\r\ncontent-length: 999999999999\r\n\r\n");
  });
  await using client = new Client(node.url, { timeout: 60_000 });
  await assert.rejects(client.get("k"), /the response has more than \d+ bytes/);
});

test("a connection that was closed while the event loop was blocked puts no write in doubt", async () => {
  await using node = await FakeNode.start();
  const client = node.client();
  await client.get("k");
  node.respond = (exchange) => exchange.refuse(412);
  node.exchanges[0]?.disconnect();
  Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 10);
  await assert.rejects(client.put("k", "v", { ifAbsent: true }), ConditionFailedError);
});

test("a connection is not reused after the process was suspended beyond its idle limit", async (t) => {
  await using node = await FakeNode.start();
  const client = node.client();
  await client.get("k");
  moveWallClock(t, HOUR);
  await client.get("k");
  assert.notEqual(node.exchanges[0]?.request.socket, node.exchanges[1]?.request.socket);
});

test("a connection that was opened under fake timers still times out", async (t) => {
  await using node = await FakeNode.start();
  t.mock.timers.enable({ apis: ["setTimeout"] });
  await node.client().get("k");
  t.mock.timers.reset();
  node.respond = hang;
  await assert.rejects(node.client({ timeout: 1000 }).get("k"), { name: "UnavailableError" });
});

test("a broken stream yields the text that has arrived, and then the cause", async () => {
  const body = new StreamedBody(new Socket(), undefined);
  body.append(Buffer.from("text"));
  body.fail(new Error("reset"));
  assert.equal(await body.read(Infinity), "text");
  await assert.rejects(body.read(Infinity), { name: "NetworkError", message: "reset" });
});

test("clients that are never closed share their idle connections, and close() ends them", async () => {
  await using node = await FakeNode.start();
  for (const key of KEYS) {
    await node.client().get(key);
  }
  assert.ok(node.connections < KEYS.length);
  const client = node.client();
  await client.get("k");
  await client.close();
  await eventually(() => node.exchanges.at(-1)?.request.socket.destroyed);
});

test("a watch that is not read stops its connection, and later yields every event", async () => {
  await using node = await FakeNode.start((exchange) => exchange.stream());
  await using watch = await node.client().watch();
  const { response } = node.exchanges.at(-1) ?? assert.fail();
  const data = JSON.stringify({ ...FIELDS, value: "é".repeat(100_000) });
  let sent = 0;
  do {
    assert.ok(++sent < 1000, "the client buffers without a limit");
    response.write(`id: 1.${sent + 1}\nevent: put\ndata: ${data}\n\n`);
  } while (await Promise.race([once(response, "drain"), sleep(100)]));
  for (let read = 0; read < sent; read++) {
    assert.equal((await watch.next()).value?.entry.value.length, 200_000);
  }
});
