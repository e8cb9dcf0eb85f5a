/** What `onCall` and `onLeaderChange` are told. */

import assert from "node:assert/strict";
import { AsyncLocalStorage } from "node:async_hooks";
import { test } from "node:test";
import { type CallReport, Client, type ClientOptions, type LeaderChange, Op } from "quorate";
import { HOUR, moveWallClock } from "../support/clock.js";
import { type Exchange, FakeNode, hang, STATUS } from "../support/fake-node.js";
import { eventually } from "../support/helpers.js";

function observedClient(node: FakeNode, options: ClientOptions = {}): [Client, CallReport[]] {
  const reports: CallReport[] = [];
  return [node.client({ ...options, onCall: (report) => reports.push(report) }), reports];
}

/** Makes the next write of the client search for the leader, and find it in this epoch. */
function failOver(node: FakeNode, epoch: number): void {
  node.respond = (exchange) => {
    node.status = { ...STATUS, epoch };
    node.respond = (retry) => retry.succeed();
    exchange.refuse(503);
  };
}

test("a report has the outcome of all attempts", async () => {
  const script: ((exchange: Exchange) => void)[] = [
    (exchange) => exchange.refuse(503),
    (exchange) => exchange.succeed(),
    (exchange) => exchange.refuse(412),
    (exchange) => exchange.refuse(400),
    (exchange) => exchange.disconnect(),
    (exchange) => exchange.refuse(507),
    (exchange) => exchange.refuse(404, { code: "no_such_key" }),
  ];
  await using node = await FakeNode.start((exchange) => script.shift()?.(exchange));
  const [client, reports] = observedClient(node);
  for (let count = 0; count < 4; count++) {
    await client.put("k", "v").catch(() => {});
  }
  await client.get("k");
  await client.close();
  await assert.rejects(client.get("k"));
  assert.deepEqual(
    reports.map(({ outcome, attempts, error }) => [outcome, attempts, error?.name]),
    [
      ["success", 2, undefined],
      ["conditionFailed", 1, "ConditionFailedError"],
      ["rejected", 1, "RejectedError"],
      ["unknown", 2, "UnknownOutcomeError"],
      ["success", 1, undefined],
      ["unavailable", 0, "UnavailableError"],
    ],
  );
});

test("each request has its kind", async () => {
  await using node = await FakeNode.start((exchange) =>
    exchange.request.url?.startsWith("/v1/watch")
      ? exchange.stream()
      : exchange.succeed({ ...STATUS, last_version: 1, keys: [], next: null, revision: "1.1", deleted: 0 }),
  );
  const [client, reports] = observedClient(node);
  await client.update("k", () => "1");
  await client.increment("k");
  await client.delete("k", { ifValue: "2" });
  await client.batch([Op.put("a", "1"), Op.put("b", "2")]);
  await client.deletePrefix("k");
  await (await client.cache("k")).close();
  await client.lock("k", { ttl: HOUR });
  await client.lease("k", { ttl: 1000, grace: HOUR });
  await eventually(() => reports.at(-1)?.kind === "renewal");
  assert.deepEqual(
    [...new Set(reports.map((report) => report.kind))],
    ["get", "put", "increment", "delete", "batch", "deletePrefix", "status", "list", "watch", "lock", "renewal"],
  );
});

test("the start and the duration include all attempts", async (t) => {
  await using node = await FakeNode.start((exchange) => {
    moveWallClock(t, HOUR);
    node.respond = (retry) => retry.succeed();
    exchange.refuse(503);
  });
  const [client, reports] = observedClient(node, { timeout: 2 * HOUR });
  await client.get("k");
  const [report] = reports;
  assert.ok(report && report.duration > HOUR / 2 && report.start.getTime() <= Date.now() - HOUR);
});

test("an aborted call is reported in the context of its caller", async () => {
  await using node = await FakeNode.start(hang);
  const span = new AsyncLocalStorage<string>();
  const seen: unknown[] = [];
  const client = node.client({ onCall: ({ outcome }) => seen.push([span.getStore(), outcome]) });
  const controller = new AbortController();
  const options = { signal: controller.signal };
  const calls = [
    span.run("read", () => client.get("k", options)),
    span.run("write", () => client.delete("k", options)),
  ];
  await eventually(() => node.exchanges.length >= 2);
  controller.abort();
  await Promise.allSettled(calls);
  assert.deepEqual(
    new Set(seen),
    new Set([
      ["read", "aborted"],
      ["write", "unknown"],
    ]),
  );
});

test("only a new epoch is a change of the leader", async () => {
  await using node = await FakeNode.start();
  const leaders: LeaderChange[] = [];
  const client = node.client({ onLeaderChange: (leader) => leaders.push(leader) });
  for (const epoch of [1, 2, 2]) {
    failOver(node, epoch);
    await client.put("k", "v");
  }
  assert.deepEqual(leaders, [{ url: node.url, epoch: 2 }]);
});

test("a listener that throws or rejects fails no call, and no rejection goes unhandled", async () => {
  for (const thrown of [new Error("broken"), Object.create(null) as Error]) {
    const throwing = (): never => {
      throw thrown;
    };
    for (const listener of [throwing, () => Promise.reject(thrown)]) {
      await using node = await FakeNode.start();
      failOver(node, 2);
      await node.client({ onCall: listener, onLeaderChange: listener }).put("k", "v");
      await eventually(() => node.warnings.length >= 2);
      assert.deepEqual(
        node.warnings.map(({ cause }) => cause),
        [thrown, thrown],
      );
    }
  }
});

test("a listener that is not a function is refused", () => {
  for (const name of ["onCall", "onLeaderChange"]) {
    assert.throws(() => new Client("http://127.0.0.1:8080", { [name]: "log" }), new RegExp(`${name} is a function`));
  }
});
