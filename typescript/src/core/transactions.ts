/** Optimistic transactions: each read becomes a condition of one batch, which is repeated after a conflict. */

import { checkedKey, checkedValue, checkOptions, EXPIRY } from "../arguments.js";
import { ConditionFailedError, QuorateError, UnavailableError, UnknownOutcomeError } from "../errors.js";
import type { Transaction } from "../handles.js";
import { type Expiry, newItem } from "../operations.js";
import type { Quorum } from "../options.js";
import { Entry, NO_REVISION, type Value } from "../values.js";
import { Backoff } from "./backoff.js";
import { type Item, needsRevision } from "./item.js";
import type { Scope } from "./scope.js";
import type { Store } from "./store.js";
import { now } from "./time.js";
import { type Queues, Turn } from "./turns.js";

type Body<T> = (transaction: Transaction) => T | Promise<T>;

/** A key has changed since it was read. */
class ConflictError extends Error {
  /** @param isWritten Whether the transaction also writes the key. */
  constructor(
    readonly key: string,
    readonly isWritten: boolean,
    cause: ConditionFailedError,
  ) {
    super(`the key ${key} has changed`, { cause });
  }
}

export class Transactions {
  readonly #store: Store;
  readonly #timeout: number;
  readonly #queues: Queues = new Map();

  constructor(store: Store) {
    this.#store = store;
    this.#timeout = store.calls.settings.timeout;
  }

  /** @param key What the body will write, if that is known. It then joins a queue that conflicts have formed. */
  async run<T>(body: Body<T>, w: Quorum | undefined, scope: Scope, key?: string): Promise<T> {
    scope.signal?.throwIfAborted();
    const turn = new Turn(this.#queues, this.#timeout);
    try {
      if (key !== undefined && this.#queues.has(key)) {
        await turn.take(key, scope.signal);
      }
      return await this.#repeat(() => this.#attempt(body, w, scope, turn), turn, scope.signal);
    } finally {
      turn.leave();
    }
  }

  /** The timeout starts with the first conflict, and stands still while those ahead in the queue are served. */
  async #repeat<T>(attempt: () => Promise<T>, turn: Turn, signal: AbortSignal | undefined): Promise<T> {
    const backoff = new Backoff(Infinity, signal);
    let deadline: number | undefined;
    for (;;) {
      try {
        return await attempt();
      } catch (error) {
        if (!(error instanceof ConflictError)) {
          throw error;
        }
        deadline ??= now() + this.#timeout;
        if (now() >= deadline && !turn.isAdvancingOn(error.key)) {
          const message = `there were conflicts until the timeout, last on the key ${error.key}`;
          throw new ConditionFailedError(message, { cause: error.cause });
        }
        await backoff.pause();
        deadline += await (error.isWritten ? turn.take(error.key, signal) : turn.waitForWriters(error.key, signal));
      }
    }
  }

  async #attempt<T>(body: Body<T>, w: Quorum | undefined, scope: Scope, turn: Turn): Promise<T> {
    try {
      const writes = new Map<string, Item>();
      const result = await new Attempt(this.#store, w, scope, writes).run(body);
      turn.onServed();
      turn.onCommitted(writes);
      return result;
    } catch (error) {
      const isOutage = error instanceof UnavailableError || error instanceof UnknownOutcomeError;
      if (!isOutage && !(error instanceof ConflictError) && !scope.signal?.aborted) {
        turn.onServed();
      }
      throw error;
    }
  }
}

/** One run of a transaction's function. It remembers the reads, and holds the writes back until the commit. */
class Attempt implements Transaction {
  readonly #store: Store;
  readonly #w: Quorum | undefined;
  readonly #scope: Scope;
  readonly #reads = new Map<string, Entry | undefined>();
  readonly #writes: Map<string, Item>;
  #readRequests = 0;
  #hasEnded = false;

  /** @param writes Is empty, and gets the writes by their keys. */
  constructor(store: Store, w: Quorum | undefined, scope: Scope, writes: Map<string, Item>) {
    this.#store = store;
    this.#w = w;
    this.#scope = scope;
    this.#writes = writes;
  }

  async get(key: string): Promise<Entry | undefined> {
    this.#checkOpen();
    if (this.#isUnread(checkedKey(key))) {
      this.#readRequests++;
      this.#onRead(key, await this.#store.get(key, this.#scope));
    }
    return this.#known(key);
  }

  async getAll(keys: Iterable<string>): Promise<Map<string, Entry>> {
    this.#checkOpen();
    if (typeof keys === "string") {
      throw new TypeError(`${JSON.stringify(keys)} is one key: give a list of keys, or call get`);
    }
    const wanted = [...new Set(keys)].map((key) => checkedKey(key));
    const unread = wanted.filter((key) => this.#isUnread(key));
    if (unread.length > 0) {
      this.#readRequests++;
      const gets = unread.map((key): Item => ({ op: "get", key }));
      const result = await this.#store.batch(gets, undefined, this.#scope);
      unread.forEach((key, position) => this.#onRead(key, result.entry(position)));
    }
    return new Map(wanted.flatMap((key) => this.#known(key) ?? []).map((entry) => [entry.key, entry]));
  }

  #isUnread(key: string): boolean {
    return !this.#reads.has(key) && !this.#writes.has(key);
  }

  /** Of concurrent reads, the first one counts. */
  #onRead(key: string, entry: Entry | undefined): void {
    if (!this.#reads.has(key)) {
      this.#reads.set(key, entry);
    }
  }

  #known(key: string): Entry | undefined {
    const written = this.#writes.get(key);
    return written ? written.value && new Entry(key, written.value.slice(), NO_REVISION) : this.#reads.get(key);
  }

  put(key: string, value: Value, options: Expiry = {}): void {
    this.#checkOpen();
    checkOptions(options, EXPIRY);
    const item = newItem("put", key, options, { value: checkedValue(value) });
    const earlier = this.#writes.get(key);
    if (earlier?.op === "delete" && item.ttl === "keep") {
      throw new TypeError(`the transaction has deleted ${key}, so there is no time to live to keep: give a ttl`);
    }
    // The expiry to keep is the one that the earlier write has set.
    this.#writes.set(key, earlier && item.ttl === "keep" ? { ...earlier, op: "put", value: item.value } : item);
  }

  delete(key: string): void {
    this.#checkOpen();
    this.#writes.set(key, newItem("delete", key, {}));
  }

  async run<T>(body: Body<T>): Promise<T> {
    let result: T;
    try {
      result = await body(this);
    } catch (error) {
      if (!(error instanceof QuorateError)) {
        await this.#validateReads(); // they may have shown the function a state that never existed
      }
      throw error;
    } finally {
      this.#hasEnded = true;
    }
    await (this.#writes.size > 0 ? this.#commit(this.#writes) : this.#validateReads());
    return result;
  }

  #checkOpen(): void {
    if (this.#hasEnded) {
      throw new TypeError("the transaction has ended: use it only within its function, and await each get");
    }
  }

  /** One key, or one request, shows one moment. */
  async #validateReads(): Promise<void> {
    if (this.#reads.size > 1 && this.#readRequests > 1) {
      await this.#commit(new Map());
    }
  }

  async #commit(writes: ReadonlyMap<string, Item>): Promise<void> {
    const batch = this.#batch(writes);
    try {
      await this.#send(batch);
    } catch (error) {
      if (!(error instanceof ConditionFailedError)) {
        throw error;
      }
      const { key = "", ttl } = batch[error.index] ?? {};
      const hasNothingToKeep = ttl === "keep" && !this.#reads.get(key);
      if (error.code !== "no_such_lease" && !hasNothingToKeep) {
        throw new ConflictError(key, writes.has(key), error);
      }
      await this.#commit(new Map()); // the function may have chosen the lifetime from a stale read
      if (error.code === "no_such_lease") {
        throw error;
      }
      const message = `the key ${key} is absent or has expired, so there is no time to live to keep: give a ttl`;
      throw new ConditionFailedError(message, { problem: error.problem });
    }
  }

  async #send(batch: readonly Item[]): Promise<void> {
    const [first] = batch;
    if (batch.length === 1 && first?.op === "put") {
      await this.#store.write(first, this.#w, this.#scope); // takes a larger value than fits in JSON
    } else if (first) {
      await this.#store.batch(batch, this.#w, this.#scope);
    }
  }

  #batch(writes: ReadonlyMap<string, Item>): Item[] {
    const batch = new Map(writes);
    for (const [key, entry] of this.#reads) {
      const item = writes.get(key) ?? { op: "check", key };
      batch.set(key, { ...item, ifMatch: entry?.revision.toString(), ifAbsent: !entry });
    }
    // A refusal names the first failed item, and only a changed revision settles a write that is in doubt.
    const items = [...batch.values()];
    return [...items.filter(needsRevision), ...items.filter((item) => !needsRevision(item))];
  }
}
