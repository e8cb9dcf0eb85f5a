import assert from "node:assert/strict";
import { test } from "node:test";
import { ConditionFailedError, LockLostError, Op, RejectedError } from "quorate";
import { HOUR, moveWallClock } from "../support/clock.js";
import { FakeNode, STATUS } from "../support/fake-node.js";
import { aborted, eventually } from "../support/helpers.js";

function methods(node: FakeNode): unknown[] {
  return node.exchanges.map(({ request }) => request.method);
}

test("a lock is lost before any timer has run, if the timers were held up", async (t) => {
  await using node = await FakeNode.start();
  const task = node.client().withLock("k", { ttl: HOUR }, (lock) => {
    const later = performance.now() + HOUR;
    const clock = t.mock.method(performance, "now", () => later);
    assert.ok(lock.signal.reason instanceof LockLostError);
    assert.equal(lock.held, false);
    clock.mock.restore();
  });
  await assert.rejects(task, LockLostError);
  assert.equal(node.warnings.length, 1);
});

test("a lock is lost after the machine has slept, although the monotonic clock stood still", async (t) => {
  await using node = await FakeNode.start();
  const { signal } = await node.client().lock("k", { ttl: HOUR });
  moveWallClock(t, HOUR);
  await aborted(signal);
  assert.ok(signal.reason instanceof LockLostError);
});

test("the end of a block does not wrap the LockLostError of a write", async (t) => {
  await using node = await FakeNode.start();
  const block = async (): Promise<void> => {
    await using lock = await node.client().lock("k", { ttl: HOUR });
    moveWallClock(t, HOUR);
    await lock.write([Op.put("report", "done")]);
  };
  await assert.rejects(block(), LockLostError);
});

test("the end of a block that has lost its lock keeps the block's own error", async (t) => {
  await using node = await FakeNode.start();
  const own = new Error("own");
  const block = async (): Promise<void> => {
    await using lock = await node.client().lock("k", { ttl: HOUR });
    moveWallClock(t, HOUR);
    assert.equal(lock.held, false);
    throw own;
  };
  await assert.rejects(block(), { name: "SuppressedError", suppressed: own });
});

test("a wall clock that is set back neither ends nor extends a lock", async (t) => {
  await using node = await FakeNode.start();
  const lock = await node.client().lock("k", { ttl: HOUR });
  moveWallClock(t, -2 * HOUR);
  assert.equal(lock.held, true);
  const later = performance.now() + HOUR;
  t.mock.method(performance, "now", () => later);
  assert.equal(lock.held, false);
});

test("an abort reaches the task of withLock, whose lock is kept until it has ended", async () => {
  await using node = await FakeNode.start();
  const client = node.client();
  const controller = new AbortController();
  await client.withLock("k", { ttl: HOUR, signal: controller.signal }, async (lock) => {
    controller.abort("enough");
    await client.get("k");
    assert.deepEqual([lock.signal.reason, lock.held], ["enough", true]);
  });
  assert.deepEqual(methods(node), ["PUT", "GET", "DELETE"]);
});

test("closing the client lets the task of withLock finish its step, and then releases all keys", async () => {
  await using node = await FakeNode.start((exchange) => exchange.succeed({ results: [{}, {}] }));
  const client = node.client();
  const lease = await client.lease("lease", { ttl: HOUR });
  const task = client.withLock("k", { ttl: HOUR }, async (lock) => {
    void client.close();
    await assert.rejects(client.lock("other", { ttl: HOUR }), /is closed/);
    await client.get("k");
    await lock.write([Op.put("report", "done")]);
    assert.deepEqual([lock.signal.aborted, lock.held, lease.signal.aborted], [true, false, false]);
  });
  await assert.rejects(task, LockLostError);
  await client.close();
  assert.deepEqual(methods(node), ["PUT", "PUT", "GET", "POST", "DELETE", "DELETE"]);
  assert.deepEqual(node.warnings, []);
});

test("closing the client waits for the release of an election whose task has used up the timeout", async (t) => {
  await using node = await FakeNode.start();
  const client = node.client({ timeout: HOUR });
  const election = client.campaign("k", { ttl: 10 * HOUR }, async ({ signal }) => {
    await aborted(signal);
    moveWallClock(t, HOUR);
  });
  await eventually(() => election.isLeader);
  node.respond = (exchange) => (node.exchanges.length < 3 ? exchange.refuse(503) : exchange.succeed());
  await client.close();
  assert.deepEqual(methods(node), ["PUT", "DELETE", "DELETE"]);
});

test("a task that fails while it stops is reported, unless it only passes on the abort", async () => {
  await using node = await FakeNode.start();
  const failure = new Error("cannot save the progress");
  for (const own of [undefined, failure]) {
    const election = node.client().campaign("k", { ttl: HOUR }, async ({ signal }) => {
      await aborted(signal);
      throw own ?? (signal.reason as Error);
    });
    await eventually(() => election.isLeader);
    await election.close();
  }
  assert.deepEqual(
    node.warnings.map(({ cause }) => cause),
    [failure],
  );
});

test("further waiters for a lock queue in the client, until their turn or the end of their wait", async () => {
  await using node = await FakeNode.start((exchange) => exchange.refuse(412));
  const client = node.client();
  const owners = (): number => new Set(node.exchanges.map(({ body }) => body)).size;
  const tasks = Array.from({ length: 80 }, () => client.withLock("k", { ttl: HOUR }, () => {}));
  await eventually(() => owners() >= 16);
  await assert.rejects(client.lock("k", { ttl: HOUR, wait: 10 }), ConditionFailedError);
  assert.equal(owners(), 17);
  node.respond = (exchange) => exchange.succeed();
  await Promise.all(tasks);
});

test("updates that wait for each other take no turns without a conflict", async () => {
  await using node = await FakeNode.start();
  const client = node.client({ timeout: HOUR });
  assert.equal(await client.update("k", () => client.update("k", () => "inner")), "inner");
});

test("a candidate outlasts a function for the token that fails, and its error is reported", async () => {
  await using node = await FakeNode.start((exchange) => exchange.refuse(401));
  const failure = new Error("the vault is sealed");
  const token = (): Promise<string> => (node.exchanges.length > 0 ? Promise.reject(failure) : Promise.resolve("old"));
  const election = node.client({ token }).campaign("k", { ttl: HOUR }, (lock) => aborted(lock.signal));
  await eventually(() => node.warnings.some(({ cause }) => cause === failure));
  node.respond = (exchange) => exchange.succeed();
  await eventually(() => election.isLeader);
});

test("if the cleanup of an aborted wait may have overtaken the grant, it is repeated", async () => {
  const controller = new AbortController();
  await using node = await FakeNode.start((each) => (each.isCleanup ? each.refuse(412) : controller.abort("enough")));
  const lock = node.client().lock("k", { ttl: HOUR, signal: controller.signal });
  await assert.rejects(lock, (error) => error === "enough");
  await eventually(() => node.exchanges.filter((each) => each.isCleanup).length === 2);
});

test("a single node grants a lock, even if the client has found it before it served", async () => {
  await using node = await FakeNode.start((exchange) => exchange.succeed({ ...STATUS, last_version: 1, required: 0 }));
  node.status = { ...STATUS, serving: false };
  assert.equal((await node.client().lock("k", { ttl: HOUR })).held, true);
});

test("a refused candidate ends with a warning, and no rejection goes unhandled", async () => {
  await using node = await FakeNode.start((exchange) => exchange.refuse(403));
  const onWarning = (warning: Error): never => {
    node.warnings.push(warning);
    throw new Error("the logger has failed too");
  };
  const election = node.client({ onWarning }).campaign("k", { ttl: HOUR }, () => assert.fail());
  await eventually(() => node.warnings.length > 0);
  await assert.rejects(election.done, RejectedError);
});

test("a candidate's next term starts only after the task of the lost one has ended", async (t) => {
  await using node = await FakeNode.start();
  const client = node.client();
  const log: string[] = [];
  client.campaign("k", { ttl: HOUR }, async (lock) => {
    log.push("start");
    if (log.length === 1) {
      moveWallClock(t, HOUR);
    }
    await aborted(lock.signal);
    await node.client().get("k");
    log.push("end");
  });
  await eventually(() => log.length >= 3);
  assert.deepEqual(log, ["start", "end", "start"]);
});
