/** The driver of the conformance suite. See docs/build/conformance.md. */

import { once } from "node:events";
import { readFile } from "node:fs/promises";
import { createInterface } from "node:readline";
import { type Cache, Client, type Election, type Lease, type Lock, Op, type Watch, type WatchEvent } from "quorate";
import { trusting } from "./support/tls.js";

/** Has only the fields of its `op`. */
interface Command {
  readonly id: number;
  readonly op: string;
  readonly on: string;
  readonly handle: string;
  readonly urls: string[];
  readonly timeout_ms: number;
  readonly token?: string;
  readonly token_file?: string;
  readonly ca?: string;
  readonly key: string;
  readonly prefix: string;
  readonly value: string;
  readonly amount: string;
  readonly from_follower?: boolean;
  readonly if_match?: string;
  readonly if_absent?: boolean;
  readonly reverse?: boolean;
  readonly after?: string;
  readonly ttl_ms: number;
  readonly grace_ms?: number;
  readonly call: number;
}

/** The commands that an object takes, by their `op`. */
type Target = Readonly<Record<string, (command: Command, signal: AbortSignal) => unknown>>;

const ERRORS: Readonly<Record<string, string>> = {
  UnknownOutcomeError: "unknown_outcome",
  ConditionFailedError: "condition_failed",
  RejectedError: "rejected",
  UnavailableError: "unavailable",
  HistoryGoneError: "history_gone",
  LockLostError: "lock_lost",
  AbortError: "cancelled",
};

const targets = new Map<string, Target>();
const running = new Map<number, AbortController>();

function emit(message: object): void {
  console.log(JSON.stringify(message));
}

function describe(error: unknown): object {
  return { error: (error instanceof Error && ERRORS[error.name]) || "other", message: String(error) };
}

function changes(events: readonly WatchEvent[]): object[] {
  return events.map(({ type, entry }) => ({ type, key: entry.key, value: entry.text, revision: entry.revision }));
}

const driver: Target = {
  async open({ urls, timeout_ms, token, token_file, ca }) {
    const client = new Client(urls, {
      timeout: timeout_ms,
      token: token_file ? () => readFile(token_file, "utf8") : token,
      fetch: ca ? await trusting(ca) : undefined,
      onWarning: () => {},
    });
    return clientTarget(client);
  },
  cancel: ({ call }) => running.get(call)?.abort(),
};

function clientTarget(client: Client): Target {
  return {
    async get({ key, from_follower }, signal) {
      const entry = await (from_follower ? client.getFromFollower(key, { signal }) : client.get(key, { signal }));
      return { value: entry?.text ?? null, revision: entry?.revision ?? null };
    },
    put: ({ key, value, if_match, if_absent }) =>
      client.put(key, value, if_match ? { ifMatch: if_match } : { ifAbsent: if_absent }),
    increment: async ({ key, amount }) => ({ sum: String(await client.increment(key, BigInt(amount))) }),
    append: ({ key, value }) =>
      client.transact(async (transaction) => transaction.put(key, `${(await transaction.get(key))?.text}${value}`)),
    async take({ key }) {
      const result = await client.batch([Op.get(key), Op.delete(key)]);
      return result.readsLost ? { lost: true } : { value: result.entry(0)?.text ?? null };
    },
    async list({ prefix, reverse }) {
      const keys = [];
      for await (const entry of client.list(prefix, { reverse })) {
        keys.push(entry.key);
      }
      return { keys };
    },
    watch: async ({ handle, prefix, after }) => watchTarget(handle, await client.watch(prefix, { after })),
    cache: async ({ handle, prefix }) => cacheTarget(handle, await client.cache(prefix)),
    lock: async ({ key, ttl_ms }, signal) => claimTarget(await client.lock(key, { ttl: ttl_ms, signal })),
    lease: async ({ key, ttl_ms, grace_ms }) => claimTarget(await client.lease(key, { ttl: ttl_ms, grace: grace_ms })),
    campaign: ({ handle, key, ttl_ms }) =>
      closable(client.campaign(key, { ttl: ttl_ms }, (lock) => lead(handle, lock))),
    ...closable(client),
  };
}

function closable(object: Client | Watch | Cache | Election): Target {
  return { close: () => object.close() };
}

function watchTarget(from: string, watch: Watch): Target {
  const relay = async (): Promise<void> => {
    for await (const event of watch) {
      emit({ from, changes: changes([event]) });
    }
  };
  relay().catch((error: unknown) => emit({ from, ...describe(error) }));
  return closable(watch);
}

function cacheTarget(from: string, cache: Cache): Target {
  const entries = (): object => Object.fromEntries([...cache.entries()].map(([key, entry]) => [key, entry.text]));
  cache.addListener((events) => emit({ from, changes: changes(events), entries: entries() }));
  return {
    state() {
      const since = cache.staleSince;
      return { entries: entries(), current: cache.isCurrent, stale_ms: since ? Date.now() - since.getTime() : null };
    },
    ...closable(cache),
  };
}

function claimTarget(claim: Lock | Lease): Target {
  return {
    put: async ({ key, value }) =>
      "put" in claim ? claim.put(key, value) : (await claim.write([Op.put(key, value)])).write,
    state: () => ({ held: claim.held, ended: claim.signal.aborted }),
    close: () => claim.release(),
  };
}

async function lead(from: string, lock: Lock): Promise<void> {
  emit({ from, leading: true });
  await once(lock.signal, "abort");
  emit({ from, leading: false });
}

async function execute(command: Command, signal: AbortSignal): Promise<unknown> {
  const method = ("on" in command ? targets.get(command.on) : driver)?.[command.op];
  if (!method) {
    throw new Error(`cannot execute ${JSON.stringify(command)}`);
  }
  const result = await method(command, signal);
  if (command.handle) {
    targets.set(command.handle, result as Target);
    return {};
  }
  return result ?? {};
}

for await (const line of createInterface({ input: process.stdin })) {
  const command = JSON.parse(line) as Command;
  const { id } = command;
  const controller = new AbortController();
  running.set(id, controller);
  void execute(command, controller.signal)
    .then((result) => ({ result }), describe)
    .then((outcome) => {
      running.delete(id);
      emit({ id, ...outcome });
    });
}
process.exit();
