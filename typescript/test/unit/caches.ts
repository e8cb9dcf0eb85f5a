import assert from "node:assert/strict";
import { test } from "node:test";
import { type Exchange, FakeNode, STATUS } from "../support/fake-node.js";
import { eventually } from "../support/helpers.js";

const LISTENER_MS = 7000; // longer than a follower may lag
const LAST_VERSION = 6;

test("a slow listener does not make the copy leave its follower", async (t) => {
  const streams: Exchange[] = [];
  await using node = await FakeNode.start((exchange) => {
    if (exchange.request.url?.startsWith("/v1/watch")) {
      streams.push(exchange);
      exchange.stream();
    } else {
      const leader = { ...STATUS, last_version: streams.length > 0 ? LAST_VERSION : 1 };
      exchange.succeed({ ...leader, keys: [], next: null, revision: "1.1" });
    }
  });
  node.status = { ...STATUS, role: "follower", leader: "unreachable" };
  const send = (version: number): void => {
    const data = JSON.stringify({ key: "k", value: "v", epoch: 1, version });
    streams[0]?.response.write(`id: 1.${version}\nevent: put\ndata: ${data}\n\n`);
  };
  let busy = 0;
  const original = Date.now.bind(Date);
  t.mock.method(Date, "now", () => original() + busy);

  const cache = await node.client().cache("");
  cache.addListener(([event]) => {
    if (event && event.entry.revision.version < LAST_VERSION) {
      send(event.entry.revision.version + 1);
      busy += LISTENER_MS;
    }
  });
  send(2);
  await eventually(() => cache.get("k")?.revision.version === LAST_VERSION || streams.length > 1);
  assert.equal(streams.length, 1);
});
