/** Makes the call in each line of standard input, and prints its result. ClientDriver.java has the same commands. */

import { createInterface } from "node:readline";
import { Client, type Lock, NotAppliedError, Op, UnknownOutcomeError } from "quorate";
import { transportOptions } from "./support/transport.js";

const client = new Client(process.argv[2] ?? "", { timeout: 60_000, ...(await transportOptions()) });
const locks = new Map<string, Lock>();

async function call(command = "", key = "", value = ""): Promise<unknown> {
  switch (command) {
    case "put":
      return (await client.put(key, value)).revision;
    case "get": {
      const entry = await client.get(key);
      return entry ? `${entry.revision.toString()} ${entry.text}` : "absent";
    }
    case "increment":
      return client.increment(key);
    case "lock": {
      const lock = await client.lock(key, { ttl: 1000 * Number(value), wait: 0 });
      locks.set(key, lock);
      return lock.token;
    }
    case "fenced":
      return (await locks.get(key)?.write([Op.put(value, "")]))?.write?.revision;
    default:
      await locks.get(key)?.release();
      return "released";
  }
}

function outcomeOf(error: unknown): string {
  if (error instanceof NotAppliedError || error instanceof UnknownOutcomeError) {
    return error instanceof NotAppliedError ? "not_applied" : "unknown";
  }
  throw error;
}

for await (const line of createInterface({ input: process.stdin })) {
  console.log(String(await call(...line.split(" ")).catch(outcomeOf)));
}
