/**
 * A web service that counts: `POST /visits` adds one to that counter, and returns the sum. Run any number of them, with
 * QUORATE_URL and PORT, and for a secured cluster with QUORATE_TOKEN_FILE and NODE_EXTRA_CA_CERTS.
 */

import { readFile } from "node:fs/promises";
import { createServer } from "node:http";
import { Client, NotAppliedError } from "quorate";

const { QUORATE_URL = "http://127.0.0.1:8080", QUORATE_TOKEN_FILE, PORT = "3000" } = process.env;

const client = new Client(QUORATE_URL, {
  timeout: 30_000,
  token: QUORATE_TOKEN_FILE && (() => readFile(QUORATE_TOKEN_FILE, "utf8")),
});

const server = createServer((request, response) => {
  if (request.method !== "POST") {
    response.writeHead(405, { allow: "POST" }).end();
    return;
  }
  client.increment(`counters${request.url}`).then(
    (sum) => response.end(String(sum)),
    // A 503 tells the caller that it may repeat the request. After any other failure, that could count twice.
    (error: unknown) => response.writeHead(error instanceof NotAppliedError ? 503 : 500).end(),
  );
});

server.listen(Number(PORT), "127.0.0.1", () => console.log(JSON.stringify(server.address())));
process.once("SIGTERM", () => server.close(() => void client.close()));
