import assert from "node:assert/strict";
import { getEventListeners } from "node:events";
import { test } from "node:test";
import { ConditionFailedError, UnknownOutcomeError } from "quorate";
import { FakeNode, hang } from "../support/fake-node.js";
import { collect, eventually, sleep } from "../support/helpers.js";

const reason = new Error("the caller has left");
const isReason = (error: unknown): boolean => error === reason;

test("no call sends anything if its signal is already aborted", async () => {
  await using node = await FakeNode.start();
  const client = node.client();
  const options = { signal: AbortSignal.abort(reason) };
  const claim = { ...options, ttl: 1000 };
  const calls: (() => Promise<unknown>)[] = [
    () => client.get("k", options),
    () => client.getFromFollower("k", options),
    () => client.put("k", "v", options),
    () => client.increment("k", 1, options),
    () => client.transact(() => assert.fail(), options),
    () => client.deletePrefix("k", options),
    () => collect(client.list("", options)),
    () => client.count("", options),
    () => client.watch("", options),
    () => client.cache("", options),
    () => client.withLock("k", claim, () => assert.fail()),
    () => client.lease("k", claim),
    () => client.register("k", claim, { a: "b" }),
    async () => client.campaign("k", claim, () => assert.fail()),
  ];
  for (const call of calls) {
    await assert.rejects(call, isReason);
  }
  assert.equal(node.connections, 0);
});

test("an aborted read throws the reason, and closes its connection", async () => {
  const controller = new AbortController();
  await using node = await FakeNode.start(() => controller.abort(reason));
  await assert.rejects(node.client().get("k", { signal: controller.signal }), isReason);
  await eventually(() => !node.exchanges[0]?.isOpen);
});

test("a write that is aborted in flight has an unknown outcome, with the reason as its cause", async () => {
  const controller = new AbortController();
  await using node = await FakeNode.start(() => controller.abort(reason));
  const put = node.client().put("k", "v", { signal: controller.signal });
  await assert.rejects(put, (error) => error instanceof UnknownOutcomeError && error.cause === reason);
});

test("a reason that is the error of another call is not taken for a node's response", async () => {
  const failure = new ConditionFailedError("of another call");
  const controller = new AbortController();
  const { signal } = controller;
  await using node = await FakeNode.start(() => controller.abort(failure));
  const client = node.client();
  await assert.rejects(client.put("k", "v", { ifMatch: "1.1", signal }), UnknownOutcomeError);
  await assert.rejects(client.lock("k", { ttl: 1000, signal }), (error) => error === failure);
});

test("a write that is aborted in the queue is never sent, and gives up its turn", async () => {
  await using node = await FakeNode.start(hang);
  const client = node.client();
  const controller = new AbortController();
  const running = Array.from({ length: 64 }, () => client.put("k", "running"));
  const queued = Array.from({ length: 64 }, () => client.put("k", "aborted", { signal: controller.signal }));
  const last = client.put("k", "last");
  await eventually(() => node.exchanges.length >= running.length);
  controller.abort(reason);
  await Promise.all(queued.map((put) => assert.rejects(put, isReason)));
  node.respond = (exchange) => exchange.succeed();
  node.exchanges.forEach(node.respond);
  await Promise.all([...running, last]);
  assert.deepEqual(new Set(node.exchanges.map(({ body }) => body)), new Set(["running", "last"]));
});

test("many calls share one listener on their signal, and leave none", async () => {
  const { signal } = new AbortController();
  const listeners = new Set<number>();
  await using node = await FakeNode.start((exchange) => {
    listeners.add(getEventListeners(signal, "abort").length);
    exchange.succeed();
  });
  const client = node.client();
  await Promise.all(Array.from({ length: 80 }, () => client.get("k", { signal })));
  await client.withLock("k", { ttl: 60_000, signal }, () => {});
  node.respond = (exchange) => exchange.stream();
  await (await client.watch("", { signal })).close();
  assert.equal(Math.max(...listeners), 1);
  assert.deepEqual(getEventListeners(signal, "abort"), []);
});

test("an abort ends a watch and its connection, also after a garbage collection", async () => {
  await using node = await FakeNode.start((exchange) => exchange.stream());
  const controller = new AbortController();
  const watch = await node.client().watch("", { signal: controller.signal });
  const iteration = collect(watch);
  await sleep(0);
  assert.ok(gc, "run node with --expose-gc");
  gc();
  controller.abort(reason);
  await assert.rejects(iteration, isReason);
  await eventually(() => node.exchanges.every((exchange) => !exchange.isOpen));
});

test("closing the client ends a waiting loop without an error, and refuses later calls", async () => {
  await using node = await FakeNode.start((exchange) => exchange.stream());
  const client = node.client();
  const iteration = collect(await client.watch());
  await Promise.all([client.close(), client.close()]);
  assert.deepEqual(await iteration, []);
  await eventually(() => node.exchanges.every((exchange) => !exchange.isOpen));
  await assert.rejects(client.get("k"), /is closed/);
  await assert.rejects(client.watch(), /is closed/);
  await assert.rejects(client.lock("k", { ttl: 1000 }), /is closed/);
});
