/** Compares the response parser with that of node:http. SEED=17 replays one seed, and SEEDS=100000 runs more. */

import assert from "node:assert/strict";
import { get } from "node:http";
import { Duplex } from "node:stream";
import { buffer } from "node:stream/consumers";
import { test } from "node:test";
import { MAX_HEAD_BYTES, ResponseParser } from "../../src/node/response-parser.js";

const { SEED, SEEDS = "200" } = process.env;
const OK = "HTTP/1.1 200 OK\r\n";
const CHUNKED = `${OK}transfer-encoding: chunked\r\n\r\n`;

interface Parsed {
  status: number | undefined;
  etag: string;
  isPersistent: boolean;
  body: string;
}

/** The generator of Park and Miller. */
class Random {
  #state: number;

  constructor(seed: number) {
    this.#state = 7919 * seed;
  }

  below(limit: number): number {
    this.#state = (this.#state * 48_271) % 2_147_483_647;
    return this.#state % limit;
  }

  pick<T>(...choices: T[]): T {
    return choices[this.below(choices.length)] as T;
  }

  split(text: string): string[] {
    const longest = Math.ceil(text.length / this.pick(0.5, 4, 30, 300));
    const parts = [];
    for (let start = 0; start < text.length;) {
      const end = start + 1 + this.below(longest);
      parts.push(text.slice(start, end));
      start = end;
    }
    return parts;
  }
}

function seeded(name: string, check: (random: Random) => Promise<void>): void {
  test(name, async () => {
    for (const seed of SEED ? [Number(SEED)] : Array.from({ length: Number(SEEDS) }, (_, index) => index + 1)) {
      await check(new Random(seed)).catch((cause: unknown) => {
        throw new Error(`fails with SEED=${seed}`, { cause });
      });
    }
  });
}

function randomBody(random: Random): string {
  const piece = (): string => random.pick("\r\n", "\r\n\r\n", "0\r\n", OK, String.fromCharCode(random.below(256)));
  return Array.from({ length: random.pick(0, 1, 5, 100) }, piece).join("");
}

function randomChunks(random: Random, body: string): string {
  const size = (length: number): string =>
    random.pick("", "00") + random.pick(length.toString(16), length.toString(16).toUpperCase());
  const chunks = random.split(body).map((part) => `${size(part.length)}${random.pick("", ";a=b")}\r\n${part}\r\n`);
  return `${chunks.join("")}0\r\n${random.pick("", "X-Sum: 1\r\nETag: late\r\n")}\r\n`;
}

/** A valid response. Only the last one of a connection may end with the connection. */
function randomResponse(random: Random, isLast: boolean): string {
  const field = (name: string, value: string | number): string =>
    `${random.pick(name, name.toLowerCase())}:${random.pick("", " ", "\t ")}${value}${random.pick("", " ")}\r\n`;
  const body = randomBody(random);
  const interim = random.pick("", "", "HTTP/1.1 100 Continue\r\n\r\n", "HTTP/1.1 103 Hints\r\nETag: early\r\n\r\n");
  const status = random.pick(OK, "HTTP/1.1 404 Not Found\r\n", "HTTP/1.1 503\r\n", "HTTP/1.0 200 \xe9\r\n");
  const connection = random.pick("", field("Connection", random.pick("close", "Keep-Alive", "x-hop, close")));
  const fields = field("ETag", `"1.${random.below(99)}"`) + field("X-Content-Length", "7: 8") + connection;
  const head = interim + status + fields;
  return random.pick(
    `${head}${field("Content-Length", body.length)}\r\n${body}`,
    `${head}${field("Transfer-Encoding", random.pick("chunked", "Chunked"))}\r\n${randomChunks(random, body)}`,
    `HTTP/1.1 ${random.pick(204, 304)} Empty\r\n${fields}\r\n`,
    nodesResponse(body),
    ...(isLast ? [`${head}\r\n${body}`] : []),
  );
}

function nodesResponse(body: string): string {
  const fields = [
    "content-type: application/json",
    'etag: "1.1"',
    `content-length: ${body.length}`,
    "date: Thu, 01 Jan 1970 00:00:00 GMT",
    "cache-control: no-store",
    "connection: keep-alive",
    "keep-alive: timeout=54",
  ];
  return `${OK}${fields.join("\r\n")}\r\n\r\n${body}`;
}

/** Returns the complete responses before the end of the connection. */
function parse(parts: string[]): Parsed[] {
  const responses: Parsed[] = [];
  let current: Parsed;
  const parser = new ResponseParser({
    onHead: ({ status, etag, isPersistent }) => (current = { status, etag, isPersistent, body: "" }),
    onData: (bytes) => (current.body += Buffer.from(bytes).toString("latin1")),
    onEnd: () => responses.push(current),
  });
  for (const part of parts) {
    const bytes = Buffer.from(part, "latin1");
    parser.feed(bytes);
    bytes.fill(0); // as the next read of a socket would
  }
  parser.finish();
  return responses;
}

/** Returns the first response, or nothing if that is invalid or incomplete. */
function parseWithNode(text: string): Promise<Parsed[]> {
  const socket = new Duplex({ read() {}, write: (_bytes, _encoding, done) => done() });
  const options = { createConnection: () => socket, maxHeaderSize: MAX_HEAD_BYTES };
  socket.push(text, "latin1");
  socket.push(null);
  return new Promise((resolve) => {
    const request = get({ ...options, headers: { connection: "keep-alive" } }, (response) => {
      const head = { status: response.statusCode, etag: response.headers.etag ?? "" };
      buffer(response).then(
        (body) => resolve([{ ...head, isPersistent: request.shouldKeepAlive, body: body.toString("latin1") }]),
        () => resolve([]),
      );
    });
    request.on("error", () => resolve([]));
  });
}

seeded("pipelined responses are parsed as by node:http, wherever they are split", async (random) => {
  const texts = [randomResponse(random, false), randomResponse(random, false), randomResponse(random, true)];
  const expected = (await Promise.all(texts.map(parseWithNode))).flat();
  assert.equal(expected.length, texts.length);
  assert.deepEqual(parse(random.split(texts.join(""))), expected);
});

seeded("a truncated response is complete only if it is for node:http", async (random) => {
  const whole = randomResponse(random, true);
  const text = whole.slice(0, -1 - random.below(random.pick(5, whole.length)));
  assert.deepEqual(parse(random.split(text)), await parseWithNode(text));
});

seeded("an ambiguous, damaged or oversized response is refused, as by node:http", async (random) => {
  const padding = "x".repeat(MAX_HEAD_BYTES + random.below(1000));
  const text = random.pick(
    `${OK}content-length: 1\r\ncontent-length: 2\r\n\r\nab`,
    `${OK}content-length: 5\r\ntransfer-encoding: chunked\r\n\r\n0\r\n\r\n`,
    `${OK}content-length: ${random.pick("-1", "+1", "0x1", "1e0", "1 1", "1,1", "", "1\xa0", "9".repeat(30))}\r\n\r\na`,
    `${OK}${random.pick("a : b", ": b", "a", "a: \0", "a: b\rc: d", "a: b\nc: d")}\r\ncontent-length: 0\r\n\r\n`,
    `${random.pick("HTTP/1.1 20 OK", "HTTP/1.1 2000 OK", "SSH-2.0-x", "<html>")}\r\n\r\n`,
    `${CHUNKED}${random.pick("g", "-1", "", "0x1", "f".repeat(20), `1;${padding}`)}\r\na\r\n0\r\n\r\n`,
    `${CHUNKED}1\r\nab\r\n0\r\n\r\n`,
    `${CHUNKED}0\r\n${`a: ${"x".repeat(1000)}\r\n`.repeat(70)}\r\n`,
    `${OK}a: ${padding}${random.pick("", "\r\ncontent-length: 0\r\n\r\n")}`,
  );
  assert.deepEqual(await parseWithNode(text), []);
  assert.throws(() => parse(random.split(text)), /^Error: the response /);
});
