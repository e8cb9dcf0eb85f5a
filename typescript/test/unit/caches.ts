import assert from "node:assert/strict";
import { test } from "node:test";
import { UnavailableError } from "quorate";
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

test("the first load gives up if each new stream is behind the leader", async (t) => {
  let skipped = 0;
  const original = Date.now.bind(Date);
  t.mock.method(Date, "now", () => original() + skipped);
  let [position, lastVersion, pages] = [1, 4, 0];
  await using node = await FakeNode.start((exchange) => {
    const url = exchange.request.url ?? "";
    if (url.startsWith("/v1/watch")) {
      position++;
      lastVersion = Math.min(position + 10, 30); // the copy would get there in the end
      skipped += 20_000;
      exchange.response.writeHead(200, { "content-type": "text/event-stream" }).end(`: hello\nid: 1.${position}\n\n`);
    } else if (url.startsWith("/v1/status")) {
      exchange.succeed({ ...STATUS, last_version: lastVersion });
    } else {
      exchange.succeed({ keys: [], next: ++pages === 1 ? "k" : null, revision: "1.1" });
    }
  });

  await assert.rejects(node.client().cache(""), UnavailableError);
  assert.ok(position > 4);
});
