/** Runs the portable test on Node, Deno or Bun. The process must then end by itself. */

import assert from "node:assert/strict";
import { once } from "node:events";
import { readFileSync } from "node:fs";
import type { AddressInfo } from "node:net";
import { createServer } from "node:tls";
import { Client, RejectedError } from "quorate";
import { exercise } from "./portable.js";
import { connect, unique } from "./support/cluster.js";

/** Each runtime has its own implementation of TLS. The certificate is for 127.0.0.1. */
async function assertOtherHostIsRefused(): Promise<void> {
  const cert = readFileSync("../conformance/loopback.pem", "utf8");
  const key = readFileSync("../conformance/loopback-key.pem", "utf8");
  const server = createServer({ cert, key }, (socket) => socket.on("error", () => {}).resume());
  await once(server.listen(0, "127.0.0.1"), "listening");
  const url = `https://localhost:${(server.address() as AddressInfo).port}`;
  await assert.rejects(new Client(url, { ca: cert, timeout: 60_000 }).get("k"), RejectedError);
  server.close();
}

await exercise(connect(), unique());
await exercise(connect({ fetch }), unique());
await assertOtherHostIsRefused();
console.log("passed");
