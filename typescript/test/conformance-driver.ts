/** The driver of the conformance suite. See docs/build/conformance.md. */

import { readFile } from "node:fs/promises";
import { createInterface } from "node:readline";
import {
  type Cache,
  type CacheEvent,
  Client,
  type Election,
  GroupsFailedError,
  type Lease,
  type Lock,
  Op,
  QuorateError,
  type Registration,
  type Watch,
  type WatchEvent,
} from "quorate";
import { aborted, sleep } from "./support/helpers.js";
import { transportOptions } from "./support/transport.js";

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
  readonly source: string;
  readonly prefix: string;
  readonly value: string;
  readonly amount: string;
  readonly from_follower?: boolean;
  readonly if_match?: string;
  readonly if_absent?: boolean;
  readonly reverse?: boolean;
  readonly after?: string;
  readonly end?: string;
  readonly limit?: number;
  readonly sources: string[];
  readonly groups: { readonly key: string; readonly value?: string; readonly if_absent: boolean }[][];
  readonly ttl_ms: number;
  readonly grace_ms?: number;
  readonly call: number;
  readonly containing: string;
  readonly attach: string;
  readonly linger?: boolean;
  readonly closes_client?: boolean;
  readonly awaits_close?: boolean;
  readonly writes?: string;
  readonly unaware?: boolean;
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

const WRITE_PAUSE_MS = 200;

const targets = new Map<string, Target>();
const warnings: string[] = [];
const running = new Map<number, AbortController>();

function emit(message: object): void {
  console.log(JSON.stringify(message));
}

function describe(error: unknown): object {
  const code = error instanceof QuorateError ? error.code : undefined;
  return { error: (error instanceof Error && ERRORS[error.name]) || "other", message: String(error), code };
}

function changes(events: readonly (WatchEvent & Partial<CacheEvent>)[]): object[] {
  return events.map(({ type, entry, previous }) => ({ type, ...entry.toJSON(), previous: previous?.text ?? null }));
}

async function writeGroups(client: Client, { groups }: Command): Promise<object> {
  const operations = groups.map((group) =>
    group.map(({ key, value, if_absent: ifAbsent }) =>
      value === undefined ? Op.check(key, { ifAbsent }) : Op.put(key, value, { ifAbsent }),
    ),
  );
  try {
    return { results: (await client.writeGroups(operations)).map(({ revision }) => ({ revision })) };
  } catch (error) {
    if (!(error instanceof GroupsFailedError)) {
      throw error;
    }
    return { results: groups.map((_, index) => error.applied.get(index) ?? describe(error.failures.get(index))) };
  }
}

const driver: Target = {
  async open({ urls, timeout_ms, token, token_file, ca }) {
    const client = new Client(urls, {
      timeout: timeout_ms,
      token: token_file ? () => readFile(token_file, "utf8") : token,
      ...(await transportOptions(ca)),
      onWarning: ({ message }) => warnings.push(message),
    });
    return clientTarget(client);
  },
  warnings: ({ containing }) => ({ warnings: warnings.filter((text) => text.includes(containing)) }),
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
    copy: ({ source, key }) =>
      client.transact(async (transaction) => {
        if (!(await transaction.get(source))) {
          transaction.put(source, "default");
        }
        transaction.put(key, `${(await transaction.get(source))?.text}`);
      }),
    join: ({ sources, key }) =>
      client.transact(async (transaction) => {
        const found = await transaction.getAll(sources);
        transaction.put(key, [...found.values()].map((entry) => entry.text).join(""));
      }),
    write_groups: (command) => writeGroups(client, command),
    async update({ key, value }) {
      await client.update(key, (entry) => `${entry?.text ?? ""}${value}`);
    },
    get_all: async ({ key }) => ({ value: (await client.batch([Op.get(key)])).entry(0)?.text ?? null }),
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
    async register({ key, ttl_ms, attach, value }, signal) {
      const registration = await client.register(key, { ttl: ttl_ms, signal }, { [attach]: value });
      return { state: () => ({ held: registration.held }), ...closable(registration) };
    },
    campaign(command) {
      const { task, target } = newTask(client, command);
      const election = client.campaign(command.key, { ttl: command.ttl_ms }, task);
      let ended = false;
      void Promise.allSettled([election.done]).then(() => (ended = true));
      return { ...target, state: () => ({ held: election.isLeader, ended }), ...closable(election) };
    },
    with_lock(command) {
      const { task, target } = newTask(client, command);
      const controller = new AbortController();
      const outcome = client.withLock(command.key, { ttl: command.ttl_ms, signal: controller.signal }, task).then(
        (held) => ({ succeeded: true, held }),
        (error: unknown) => ({ succeeded: false, ...describe(error) }),
      );
      return { ...target, outcome: () => outcome, close: () => controller.abort() };
    },
    ...closable(client),
  };
}

function closable(object: Client | Watch | Cache | Election | Registration): Target {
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
    list: ({ prefix, after, end, reverse, limit }) => ({
      keys: cache.list(prefix, { after, end, reverse, limit }).map((entry) => entry.key),
    }),
    ...closable(cache),
  };
}

function claimTarget(claim: Lock | Lease): Target {
  return {
    put: (command) => ("put" in claim ? claim.put(command.key, command.value) : putFenced(claim, command)),
    state: () => ({ held: claim.held, ended: claim.signal.aborted }),
    close: () => claim.release(),
    end_block: () => claim[Symbol.asyncDispose](),
  };
}

async function putFenced(lock: Lock, { key, value, if_absent }: Command): Promise<unknown> {
  return (await lock.write([Op.put(key, value, { ifAbsent: if_absent })])).write;
}

/** The task of `campaign` or `withLock`, and the commands that it takes. */
function newTask(client: Client, command: Command): { task: (lock: Lock) => Promise<boolean>; target: Target } {
  const from = command.handle;
  const finished = new AbortController();
  let latest: Lock;
  const task = async (lock: Lock): Promise<boolean> => {
    latest = lock;
    emit({ from, leading: true });
    if (command.closes_client) {
      void client.close();
    }
    if (command.awaits_close) {
      await client.close();
    }
    while (command.writes) {
      await lock.write([Op.put(command.writes, "v")]);
      await sleep(WRITE_PAUSE_MS);
    }
    await aborted(command.unaware ? finished.signal : lock.signal);
    if (command.linger) {
      emit({ from, stopping: true });
      await aborted(finished.signal);
    }
    emit({ from, leading: false });
    return command.unaware ?? lock.held;
  };
  return { task, target: { put: (write) => putFenced(latest, write), finish: () => finished.abort() } };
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
