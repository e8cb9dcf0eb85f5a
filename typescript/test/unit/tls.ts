import assert from "node:assert/strict";
import { generateKeyPairSync } from "node:crypto";
import { channel } from "node:diagnostics_channel";
import { once } from "node:events";
import { readFileSync } from "node:fs";
import { createServer } from "node:https";
import type { AddressInfo } from "node:net";
import { test } from "node:test";
import { Client, type ClientOptions, type Fetch } from "quorate";
import { moveWallClock } from "../support/clock.js";
import { STATUS } from "../support/fake-node.js";

const cert = readFileSync("../conformance/loopback.pem"); // self-signed, for 127.0.0.1
const key = readFileSync("../conformance/loopback-key.pem", "utf8");
const DOCUMENT = JSON.stringify({ ...STATUS, key: "k", value: "v", version: 1 }); // both a status and a value

test("ca, cert and key apply even if fetch is replaced, and only to their own client", async (t) => {
  const server = createServer({ cert, key, ca: cert, requestCert: true }, (_, response) => response.end(DOCUMENT));
  await once(server.listen(0, "127.0.0.1"), "listening");
  t.after(() => server.close());
  const url = `https://127.0.0.1:${(server.address() as AddressInfo).port}`;
  const { mock } = t.mock.method(globalThis, "fetch", () => assert.fail());
  await using client = new Client(url, { ca: [cert], cert, key, timeout: 60_000 });
  assert.equal((await client.get("k"))?.text, "v");
  mock.restore();
  await assert.rejects(new Client(url, { timeout: 60_000 }).get("k"), { name: "RejectedError", message: /which CAs/ });
  await assert.rejects(new Client(url, { ca: cert, timeout: 60_000 }).get("k"), {
    name: "RejectedError",
    message: /client certificate/,
  });
});

test("TLS options that cannot work are refused at once", () => {
  const other = generateKeyPairSync("ec", { namedCurve: "P-256" }).privateKey.export({ type: "pkcs8", format: "pem" });
  const mistakes: [ClientOptions, RegExp][] = [
    [{ ca: "ca.pem" }, /not its path/],
    [{ ca: key }, /ca has no valid certificate/],
    [{ ca: [] }, /empty list/],
    [{ cert }, /both cert and key/],
    [{ cert, key: other }, /private key of cert/],
    [{ ca: cert, fetch }, /cannot be combined/],
  ];
  for (const [options, message] of mistakes) {
    assert.throws(() => new Client("https://127.0.0.1", options), { name: "TypeError", message });
  }
  assert.throws(() => new Client("http://127.0.0.1", { ca: cert }), /give https URLs/);
});

for (const isSilent of [true, false]) {
  test(`after a failed request, fetch ${isSilent ? "loses a silent" : "keeps a live"} HTTP/2 connection`, async (t) => {
    const origin = "https://127.0.0.1";
    const socket = { alpnProtocol: "h2", bytesRead: 0, once() {}, destroy: t.mock.fn() };
    let requests = 0;
    // Reports the socket as the fetch of Node 26 does.
    const failingOnce: Fetch = async () => {
      if (++requests > 1) {
        return new Response(DOCUMENT);
      }
      channel("undici:client:sendHeaders").publish({ request: { origin }, socket });
      socket.bytesRead += isSilent ? 0 : 1;
      moveWallClock(t, 3000);
      throw new Error("timed out");
    };
    await new Client(origin, { fetch: failingOnce, timeout: 60_000 }).get("k");
    assert.equal(socket.destroy.mock.callCount(), isSilent ? 1 : 0);
  });
}
