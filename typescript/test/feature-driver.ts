/** The calls that `quorate bench --features` times. ScriptedDriver.java describes the arguments and the lines. */

import { readFileSync } from "node:fs";
import { createInterface } from "node:readline";
import { Client, type Entry, Op } from "quorate";

const TTL_MS = 30_000;
const PAGE_KEYS = 100;

const [url = "", valueFile = "", ca] = process.argv.slice(2);
const client = new Client(url, ca === undefined ? {} : { ca: readFileSync(ca) });

interface Run {
  prefix: string;
  keys: string[];
  /** The only key of a run with one key. */
  key: string;
  value: Buffer;
  start: string;
}

/** The entries that a run has read, or their number. A run that only writes has read none. */
type Result = Iterable<Entry | undefined> | number;

async function list({ prefix }: Run): Promise<Result> {
  const entries: Entry[] = [];
  for await (const entry of client.list(prefix)) {
    entries.push(entry);
  }
  return entries;
}

async function watch({ prefix, keys, start }: Run): Promise<Result> {
  const entries: Entry[] = [];
  for await (const event of await client.watch(prefix, { after: start })) {
    if (entries.push(event.entry) === keys.length) {
      break;
    }
  }
  return entries;
}

const FEATURES: Record<string, (run: Run) => Promise<Result>> = {
  get: async ({ key }) => [await client.get(key)],
  async put({ key, value }) {
    await client.put(key, value);
    return 0;
  },
  async increment({ key, keys }) {
    let sum = 0n;
    for (const _ of keys) {
      sum = await client.increment(key);
    }
    return Number(sum);
  },
  async update({ keys, value }) {
    for (const key of keys) {
      await client.update(key, () => value);
    }
    return 0;
  },
  async lock({ keys, value }) {
    for (const key of keys) {
      await client.withLock("lock", { ttl: TTL_MS }, (lock) => lock.write([Op.put(key, value)]));
    }
    return 0;
  },
  async "batch-get"({ keys }) {
    const result = await client.batch(keys.map((key) => Op.get(key)));
    return keys.map((_, position) => result.entry(position));
  },
  async "batch-put"({ keys, value }) {
    await client.batch(keys.map((key) => Op.put(key, value)));
    return 0;
  },
  transact: ({ keys, value }) =>
    client.transact(async (transaction) => {
      for (const key of (await transaction.getAll(keys)).keys()) {
        transaction.put(key, value);
      }
      return 0;
    }),
  async register({ prefix, keys, value }) {
    const values = Object.fromEntries(keys.map((key) => [key, value]));
    const registration = await client.register("lease", { ttl: TTL_MS }, values);
    return client.count(prefix).finally(() => registration.close());
  },
  list,
  "list-large": list,
  count: ({ prefix }) => client.count(prefix),
  watch,
  "watch-large": watch,
  async cache({ prefix }) {
    const cache = await client.cache(prefix);
    await cache.close();
    return { [Symbol.iterator]: () => cache.entries().values() };
  },
  async "cache-range"({ prefix }) {
    const cache = await client.cache(prefix);
    const entries = cache.list(prefix, { limit: PAGE_KEYS });
    for (let last = entries.at(-1); last;) {
      const page = cache.list(prefix, { after: last.key, limit: PAGE_KEYS });
      entries.push(...page);
      last = page.at(-1);
    }
    await cache.close();
    return entries;
  },
  async groups({ keys, value }) {
    await client.writeGroups(keys.map((key) => [Op.put(key, value)]));
    return 0;
  },
  "delete-prefix": ({ prefix }) => client.deletePrefix(prefix),
};

async function respond(line: string): Promise<string> {
  const [name = "", prefix = "", count, start = ""] = line.split(" ");
  const feature = FEATURES[name];
  if (!feature) {
    return `there is no feature ${name}`;
  }
  const keys = Array.from({ length: Number(count) }, (_, key) => prefix + String(key).padStart(6, "0"));
  const value = readFileSync(valueFile);
  const started = performance.now();
  const result = await feature({ prefix, keys, key: keys[0] ?? "", value, start });
  const millis = performance.now() - started;
  const read = typeof result === "number" ? result : [...result].filter((one) => one && value.equals(one.value)).length;
  return `${millis.toFixed(3)} ${read}`;
}

console.log(Object.keys(FEATURES).join(" "));
for await (const line of createInterface({ input: process.stdin })) {
  console.log(await respond(line).catch((failure: unknown) => String(failure).replaceAll("\n", " ")));
}
await client.close();
