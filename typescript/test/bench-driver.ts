/**
 * The load of `quorate bench`. Arguments: `quorate PORT` or `valkey PORT`; or `peer`, to print the other client's name.
 *
 * Each line of input is a turn: `get|put CALLERS BYTES MILLISECONDS`. The response is a line with the calls per second,
 * or with the failure.
 */

import { createRequire } from "node:module";
import { createInterface } from "node:readline";
import { Redis } from "ioredis";
import { Client } from "quorate";

const HOST = "127.0.0.1";
const REPLICATION_TIMEOUT_MS = 10_000;

interface Store {
  get(key: string): Promise<Uint8Array | null | undefined>;
  put(key: string, value: Buffer): Promise<unknown>;
}

function quorate(port: number): Store {
  const client = new Client(`http://${HOST}:${port}`);
  return { get: async (key) => (await client.get(key))?.value, put: (key, value) => client.put(key, value) };
}

/** WAIT blocks its connection, so all writes that gather during one WAIT share the next. */
function valkey(port: number): Store {
  const reads = new Redis(port, HOST, { enableAutoPipelining: true });
  const writes = new Redis(port, HOST);
  let gathered = writes.pipeline();
  let replicated = Promise.resolve();

  async function flush(): Promise<void> {
    const pipeline = gathered;
    gathered = writes.pipeline();
    const replies = (await pipeline.wait(1, REPLICATION_TIMEOUT_MS).exec()) ?? [];
    const failure = replies.find(([error]) => error)?.[0];
    if (failure || !replies.at(-1)?.[1]) {
      throw failure ?? new Error("no replica confirmed the write");
    }
  }

  return {
    get: (key) => reads.getBuffer(key),
    put(key, value) {
      if (gathered.length === 0) {
        replicated = replicated.then(flush);
      }
      gathered.set(key, value);
      return replicated;
    },
  };
}

async function callsPerSecond(store: Store, turn: string): Promise<number> {
  const [kind, ...numbers] = turn.split(" ");
  const [callers = 0, bytes = 0, milliseconds = 0] = numbers.map(Number);
  const value = Buffer.alloc(bytes, "v");
  const keys = Array.from({ length: callers }, (_, caller) => `load/${caller}`);
  await Promise.all(keys.map((key) => store.put(key, value)));
  const start = performance.now();
  let calls = 0;

  async function repeat(key: string): Promise<void> {
    while (performance.now() - start < milliseconds) {
      if (kind === "put") {
        await store.put(key, value);
      } else if ((await store.get(key))?.length !== bytes) {
        throw new Error(`${key} has a wrong value`);
      }
      calls++;
    }
  }

  await Promise.all(keys.map(repeat));
  return (calls * 1000) / (performance.now() - start);
}

const [system, port] = process.argv.slice(2);
if (system === "peer") {
  const { version } = createRequire(import.meta.url)("ioredis/package.json") as { version: string };
  console.log(`ioredis ${version}`);
} else {
  const store = system === "quorate" ? quorate(Number(port)) : valkey(Number(port));
  for await (const turn of createInterface({ input: process.stdin })) {
    console.log(await callsPerSecond(store, turn).then(String, String));
  }
  process.exit();
}
