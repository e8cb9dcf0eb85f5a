/** The public calls. Each checks its arguments, and hands the work to `core`. */

import {
  CALL,
  checkedAmount,
  checkedKey,
  checkedNumber,
  checkedRevision,
  checkedText,
  checkedValue,
  checkFunction,
  checkOptions,
  CONDITIONS,
  EXPIRY,
  WRITE,
} from "./arguments.js";
import { brand } from "./brand.js";
import { acquire } from "./core/acquisition.js";
import { Calls } from "./core/calls.js";
import type { Claim } from "./core/claim.js";
import { ClaimKey, publishedValue } from "./core/claim-key.js";
import { GroupWriter } from "./core/group-writer.js";
import { Candidate, Registrant } from "./core/keeper.js";
import { LeaderPoller } from "./core/lag.js";
import { HeldLease, HeldLock, runWithLock } from "./core/locks.js";
import { Mirror } from "./core/mirror.js";
import * as pages from "./core/pages.js";
import { callScope } from "./core/scope.js";
import type { SocketsFactory } from "./core/sender.js";
import { checkedSettings } from "./core/settings.js";
import { Store } from "./core/store.js";
import type { Filter } from "./core/stream.js";
import { Subscription } from "./core/subscription.js";
import { Transactions } from "./core/transactions.js";
import type { Cache, Election, Lock, Registration, Transaction, Watch } from "./handles.js";
import type { Lease } from "./lease.js";
import { type AddOptions, newItem, Op, type PutOptions } from "./operations.js";
import type {
  CallOptions,
  CampaignOptions,
  ChildrenOptions,
  ClientOptions,
  Conditions,
  LeaseOptions,
  ListOptions,
  LockOptions,
  RangeOptions,
  WatchOptions,
  WriteOptions,
} from "./options.js";
import type { BatchResult, Entry, Value, WriteResult } from "./values.js";

const DELETE = [...WRITE, ...CONDITIONS];
const PUT = [...DELETE, ...EXPIRY];
const INCREMENT = [...PUT, "ttlIfNew"];
const RANGE = [...CALL, "after", "end"];
const LIST = [...RANGE, "reverse", "limit", "values", "minVersion"];
const LEASE = [...WRITE, "ttl", "grace"];
const CAMPAIGN = [...WRITE, "ttl", "value"];
const LOCK = [...CAMPAIGN, "wait"];

/**
 * A client of a cluster. Create one, and share it.
 *
 * Durations are milliseconds. In every call, a wrong argument throws TypeError or RangeError. An aborted call throws
 * the reason of its signal, except that a write which may be applied throws UnknownOutcomeError.
 */
export class Client implements AsyncDisposable {
  static {
    brand(this, "Client");
  }

  /** @internal */
  protected static readonly createSockets: SocketsFactory | undefined;

  readonly #store: Store;
  readonly #poller: LeaderPoller;
  readonly #transactions: Transactions;

  /**
   * Sends nothing: the first call connects.
   *
   * @param urls Any nodes of the cluster, as a list or separated by commas.
   * @throws {TypeError} A URL or an option is invalid.
   * @example
   * ```ts
   * const cluster = new Client(["http://127.0.0.1:8080", "http://127.0.0.1:8081"], { timeout: 5000 });
   * await cluster.put("greeting", "hello");
   * await cluster.close();
   * ```
   */
  constructor(urls: string | URL | readonly (string | URL)[], options: ClientOptions = {}) {
    this.#store = new Store(new Calls(checkedSettings(urls, options, new.target.createSockets)));
    this.#poller = new LeaderPoller(this.#store);
    this.#transactions = new Transactions(this.#store);
  }

  /**
   * Returns the newest confirmed value, or undefined if the key is absent. The read is linearizable.
   *
   * @throws {RejectedError} The request is invalid or forbidden.
   * @throws {UnavailableError} No leader was found in time.
   * @example
   * ```ts
   * const entry = await client.get("greeting");
   * console.log(entry?.text ?? "absent");
   * ```
   */
  async get(key: string, options: CallOptions = {}): Promise<Entry | undefined> {
    checkOptions(options, CALL);
    return this.#store.get(checkedKey(key), callScope(options));
  }

  /**
   * Returns a follower's value, or undefined if the key is absent. Reads the leader if no follower responds in time.
   * The value may be stale, but is never older than what this client has written or read, including an absent key.
   *
   * @throws {RejectedError} The request is invalid or forbidden.
   * @throws {UnavailableError} No leader was found in time.
   */
  async getFromFollower(key: string, options: CallOptions = {}): Promise<Entry | undefined> {
    checkOptions(options, CALL);
    return this.#store.getFromFollower(checkedKey(key), callScope(options));
  }

  /**
   * Stores a value.
   *
   * @throws {ConditionFailedError} A condition does not hold, or the lease has ended.
   * @throws {NotAppliedError} The write was refused, or has found no leader or quorum in time.
   * @throws {UnknownOutcomeError} The write may be applied, now or later.
   * @example
   * ```ts
   * const { revision } = await client.put("sessions/7", "alice", { ttl: 60_000 });
   * await client.put("sessions/7", "bob", { ifMatch: revision, ttl: "keep" });
   * ```
   */
  async put(key: string, value: Value, options: PutOptions & WriteOptions = {}): Promise<WriteResult> {
    checkOptions(options, PUT);
    const item = newItem("put", key, options, { value: checkedValue(value) });
    return this.#store.write(item, options.w, callScope(options));
  }

  /**
   * Deletes a key. Without a condition, this succeeds whether or not the key exists.
   *
   * @throws {ConditionFailedError} A condition does not hold.
   * @throws {NotAppliedError} The write was refused, or has found no leader or quorum in time.
   * @throws {UnknownOutcomeError} The write may be applied, now or later.
   * @example
   * ```ts
   * await client.delete("sessions/7", { ifValue: "bob" });
   * ```
   */
  async delete(key: string, options: Conditions & WriteOptions = {}): Promise<WriteResult> {
    checkOptions(options, DELETE);
    return this.#store.write(newItem("delete", key, options), options.w, callScope(options));
  }

  /**
   * Adds to a counter, and returns the sum. An absent key counts as 0, and the amount may be negative.
   *
   * @throws {ConditionFailedError} A condition does not hold, or the lease has ended.
   * @throws {RejectedError} The value or the sum is not a 64-bit integer.
   * @throws {NotAppliedError} The write was refused, or has found no leader or quorum in time.
   * @throws {UnknownOutcomeError} The write may be applied, now or later.
   * @example
   * ```ts
   * const requests = await client.increment("requests/alice", 1, { ttlIfNew: 60_000 });
   * console.log(requests > 100n ? "over the limit" : "allowed");
   * ```
   */
  async increment(key: string, amount: bigint | number = 1, options: AddOptions & WriteOptions = {}): Promise<bigint> {
    checkOptions(options, INCREMENT);
    const item = newItem("add", key, options, { amount: checkedAmount(amount) });
    return (await this.#store.batch([item], options.w, callScope(options))).sum(0);
  }

  /**
   * Applies all operations at one moment, or none. A batch has 1 to 1,000 operations, and writes each key at most once.
   *
   * @throws {ConditionFailedError} The condition of the operation at `index` does not hold.
   * @throws {NotAppliedError} The write was refused, or has found no leader or quorum in time.
   * @throws {UnknownOutcomeError} The write may be applied, now or later.
   * @example
   * ```ts
   * const result = await client.batch([Op.put("orders/7", "new", { ifAbsent: true }), Op.add("order-count", 1)]);
   * console.log(result.sum(1));
   * ```
   */
  async batch(operations: Iterable<Op>, options: WriteOptions = {}): Promise<BatchResult> {
    checkOptions(options, WRITE);
    return this.#store.batch(Op.items(operations), options.w, callScope(options));
  }

  /**
   * Applies any number of groups in order, each atomically, and returns the result of each. The client packs the groups
   * into requests that fit the limits. A group that is refused does not stop the others. Any other failure ends the call.
   *
   * @param groups Each is like a batch without gets, and writes at least one key.
   * @throws {GroupsFailedError} Some groups have failed, or the call was aborted halfway. It has the outcome of each.
   * @example
   * ```ts
   * const names = ["bash", "curl"];
   * await client.writeGroups(names.map((name) => [Op.put(`packages/${name}`, "1.0"), Op.put(`new/${name}`, "")]));
   * ```
   */
  async writeGroups(groups: Iterable<Iterable<Op>>, options: WriteOptions = {}): Promise<WriteResult[]> {
    checkOptions(options, WRITE);
    const items = [...groups].map((group, index) => {
      if (!(Symbol.iterator in Object(group))) {
        throw new TypeError(
          `the group at index ${index} is not a list of operations: give one such as [Op.put(key, value)]`,
        );
      }
      return Op.items(group);
    });
    return new GroupWriter(this.#store, items, options.w, callScope(options)).run();
  }

  /**
   * Replaces a value with a function of it, and returns the new value. Keeps the time to live. The calls of one client
   * on one key take turns once they conflict.
   *
   * @param change Gets the entry, if there is one, and returns the new value. It runs again after a concurrent write.
   * @throws {ConditionFailedError} There were concurrent writes until the timeout.
   * @throws {NotAppliedError} The write was refused, or has found no leader or quorum in time.
   * @throws {UnknownOutcomeError} The write may be applied, now or later.
   * @example
   * ```ts
   * await client.update("guests", (entry) => (entry ? `${entry.text},alice` : "alice"));
   * ```
   */
  async update<V extends Value>(
    key: string,
    change: (entry: Entry | undefined) => V | Promise<V>,
    options: WriteOptions = {},
  ): Promise<V> {
    checkFunction("the change", change);
    checkOptions(options, WRITE);
    const replace = async (transaction: Transaction): Promise<V> => {
      const entry = await transaction.get(key);
      const value = await change(entry);
      transaction.put(key, value, { ttl: entry ? "keep" : undefined });
      return value;
    };
    return this.#transactions.run(replace, options.w, callScope(options), checkedKey(key));
  }

  /**
   * Runs a function as a strictly serializable transaction of up to 1,000 keys, and returns its result.
   *
   * @param body Reads and writes through its argument. It runs again if a key that it has read has changed, so it
   *   should have no other effects. If it throws, nothing is written.
   * @throws {ConditionFailedError} There were conflicts until the timeout, or the lease of a put has ended.
   * @throws {NotAppliedError} The write was refused, or has found no leader or quorum in time.
   * @throws {UnknownOutcomeError} The write may be applied, now or later.
   * @example
   * ```ts
   * await client.transact(async (transaction) => {
   *   const draft = await transaction.get("drafts/7");
   *   if (draft) {
   *     transaction.put("posts/7", draft.value);
   *     transaction.delete("drafts/7");
   *   }
   * });
   * ```
   */
  async transact<T>(body: (transaction: Transaction) => T | Promise<T>, options: WriteOptions = {}): Promise<T> {
    checkFunction("the transaction", body);
    checkOptions(options, WRITE);
    return this.#transactions.run(body, options.w, callScope(options));
  }

  /**
   * Deletes the keys with a prefix, 1,000 at a time, and returns their number. After an error or an abort, earlier
   * pages stay deleted.
   *
   * @throws {NotAppliedError} A page was refused, or has found no leader or quorum in time.
   * @throws {UnknownOutcomeError} A page may be deleted, now or later.
   */
  async deletePrefix(prefix: string, options: WriteOptions = {}): Promise<number> {
    checkOptions(options, WRITE);
    return pages.deletePrefix(this.#store, checkedKey(prefix, "the prefix"), options.w, callScope(options));
  }

  /**
   * Iterates over the entries with a prefix, in the order of their keys. The iteration fetches the pages, and throws
   * their errors.
   *
   * @throws {RejectedError} The request is invalid or forbidden.
   * @throws {UnavailableError} No leader was found in time.
   * @example
   * ```ts
   * for await (const entry of client.list("orders/", { limit: 10 })) {
   *   console.log(entry.key, entry.text);
   * }
   * ```
   */
  async *list(prefix = "", options: ListOptions = {}): AsyncGenerator<Entry, void, undefined> {
    checkOptions(options, LIST);
    yield* pages.entries(this.#store, prefix, options);
  }

  /**
   * Iterates over one level of a tree in order: its keys, and the prefixes of the deeper ones.
   *
   * @param prefix The level, which usually ends with the delimiter.
   * @throws {RejectedError} The request is invalid or forbidden.
   * @throws {UnavailableError} No leader was found in time.
   */
  async *children(prefix = "", options: ChildrenOptions = {}): AsyncGenerator<string, void, undefined> {
    checkOptions(options, [...CALL, "delimiter"]);
    const delimiter = checkedKey(options.delimiter ?? "/", "the delimiter");
    yield* pages.children(this.#store, prefix, delimiter, callScope(options));
  }

  /**
   * Returns the number of keys that `list` would return.
   *
   * @throws {RejectedError} The request is invalid or forbidden.
   * @throws {UnavailableError} No leader was found in time.
   */
  async count(prefix = "", options: RangeOptions = {}): Promise<number> {
    checkOptions(options, RANGE);
    return pages.count(this.#store, prefix, options);
  }

  /**
   * Opens a stream of the confirmed writes of the keys with a prefix. It resumes after a failover, and lasts until it
   * is closed or its signal is aborted.
   *
   * @throws {HistoryGoneError} No node has the writes since `after`.
   * @throws {RejectedError} The request is invalid or forbidden, or `maxStreams` is reached.
   * @throws {UnavailableError} No leader was found in time, or no node has capacity for a watch.
   * @example
   * ```ts
   * for await (const event of await client.watch("jobs/")) {
   *   console.log(event.type, event.entry.key);
   * }
   * ```
   */
  async watch(prefix = "", options: WatchOptions = {}): Promise<Watch> {
    return this.#watch({ prefix: checkedText("the prefix", prefix) }, options);
  }

  /**
   * Like `watch`, for exactly one key.
   *
   * @throws {HistoryGoneError} No node has the writes since `after`.
   * @throws {RejectedError} The request is invalid or forbidden, or `maxStreams` is reached.
   * @throws {UnavailableError} No leader was found in time, or no node has capacity for a watch.
   */
  async watchKey(key: string, options: WatchOptions = {}): Promise<Watch> {
    return this.#watch({ key: checkedKey(key) }, options);
  }

  /**
   * Loads all keys with a prefix into a local copy. Keeps that current until it is closed or its signal is aborted.
   *
   * @throws {RejectedError} The request is invalid or forbidden, or `maxStreams` is reached.
   * @throws {UnavailableError} No leader was found in time, or no node has capacity for a watch.
   * @example
   * ```ts
   * await using flags = await client.cache("flags/");
   * console.log(flags.get("flags/dark-mode")?.text, flags.isCurrent);
   * ```
   */
  async cache(prefix: string, options: CallOptions = {}): Promise<Cache> {
    checkOptions(options, CALL);
    return new Mirror(this.#store, this.#poller, checkedText("the prefix", prefix)).open(options.signal);
  }

  /**
   * Takes a lock in the order of arrival, and renews it until it is released. Locks are not reentrant. The signal ends
   * only the wait, so it never takes a lock away from its holder. The end of an `await using` block throws
   * LockLostError if the lock was lost.
   *
   * @throws {ConditionFailedError} Others have held the lock for all of `wait`.
   * @throws {RejectedError} The request is invalid or forbidden, `w` is 0, or `maxStreams` is reached.
   * @throws {UnavailableError} No leader or quorum was found in time, or the client was closed.
   * @throws {UnknownOutcomeError} The key may have been created. It is then deleted, or left to expire.
   * @example
   * ```ts
   * await using lock = await client.lock("job", { ttl: 10_000, wait: 60_000 });
   * await lock.write([Op.put("report", "done")]);
   * ```
   */
  async lock(key: string, options: LockOptions): Promise<Lock> {
    return new HeldLock(await this.#takeLock(key, options));
  }

  /**
   * Takes a lock, runs a task, releases the lock, and returns the task's result. An abort during the task, or closing
   * the client, is passed on to `lock.signal`, and the lock is kept for the task to end. Also throws the errors of
   * `lock` and of the task.
   *
   * @throws {LockLostError} The task has returned, but the lock was lost before that, or closing the client may have
   *   cut the task short. The task's effects remain.
   * @example
   * ```ts
   * await client.withLock("import", { ttl: 10_000 }, async (lock) => {
   *   for await (const row of client.list("inbox/", { signal: lock.signal })) {
   *     await lock.write([Op.put(`imported/${row.key}`, row.value), Op.delete(row.key)]);
   *   }
   * });
   * ```
   */
  async withLock<T>(key: string, options: LockOptions, task: (lock: Lock) => T | Promise<T>): Promise<T> {
    checkFunction("the task", task);
    return runWithLock(await this.#takeLock(key, options), task, options.signal);
  }

  /**
   * Returns the `value` that the holder of a lock has published, or undefined if the lock is free.
   *
   * @throws {RejectedError} The request is invalid or forbidden.
   * @throws {UnavailableError} No leader was found in time.
   */
  async holder(key: string, options: CallOptions = {}): Promise<string | undefined> {
    const entry = await this.get(key, options);
    return entry && publishedValue(entry);
  }

  /**
   * Joins a leader election, and returns at once. The candidate waits for the cluster without a deadline, until it is
   * closed or its signal is aborted.
   *
   * @param task Runs for each term, and resigns by returning or throwing. It must end once `lock.signal` is aborted.
   * @throws {UnavailableError} The client is closed.
   * @example
   * ```ts
   * const election = client.campaign("scheduler", { ttl: 10_000 }, async (lock) => {
   *   for await (const event of await client.watch("jobs/", { signal: lock.signal })) {
   *     await lock.write([Op.put("latest-job", event.entry.key)]);
   *   }
   * });
   * await election.done;
   * ```
   */
  campaign(key: string, options: CampaignOptions, task: (lock: Lock) => unknown): Election {
    checkOptions(options, CAMPAIGN);
    checkFunction("the task", task);
    return new Candidate(new ClaimKey(this.#store, "lock", key, options), task).open(options.signal);
  }

  /**
   * Creates a lease, and renews it until it is released. The signal ends only the creation.
   *
   * @throws {ConditionFailedError} The key exists.
   * @throws {NotAppliedError} The write was refused, no leader or quorum was found in time, or the client was closed.
   * @throws {UnknownOutcomeError} The key may have been created. It is then deleted, or left to expire.
   * @example
   * ```ts
   * await using lease = await client.lease(`workers/${crypto.randomUUID()}`, { ttl: 10_000 });
   * await lease.put("claims/jobs/7", lease.key, { ifAbsent: true });
   * ```
   */
  async lease(key: string, options: LeaseOptions): Promise<Lease> {
    checkOptions(options, LEASE);
    const claimKey = new ClaimKey(this.#store, "lease", key, options);
    return new HeldLease(await acquire(claimKey, { wait: 0, signal: options.signal, owner: "application" }));
  }

  /**
   * Stores values under a lease, and does so again whenever the lease is lost, until the result is closed or its signal
   * is aborted. If the lease exists, as after a crash, this waits for it to expire.
   *
   * @param values From 1 to 1,000 keys with their values, which appear and disappear together.
   * @throws {ConditionFailedError} The lease is being renewed, or outlasts `ttl`, `grace` and the client's timeout.
   * @throws {NotAppliedError} A write was refused, no leader or quorum was found in time, or the client was closed.
   * @throws {UnknownOutcomeError} The keys may have been created. They are then deleted, or left to expire.
   * @example
   * ```ts
   * await client.register("instances/web-1", { ttl: 10_000 }, { "services/web-1": "10.0.0.1:80" });
   * ```
   */
  async register(key: string, options: LeaseOptions, values: Readonly<Record<string, Value>>): Promise<Registration> {
    checkOptions(options, LEASE);
    const puts = Op.items(Object.entries(values).map(([name, value]) => Op.put(name, value, { lease: key })));
    if (puts.length === 0) {
      throw new TypeError("there are no values: give a plain object with the keys to register, or call lease");
    }
    return new Registrant(new ClaimKey(this.#store, "lease", key, options), puts).open(options.signal);
  }

  /**
   * Ends watches and waits for locks, and tells the tasks of `withLock` and `campaign` to stop. They have one
   * timeout for that, in which their locks are renewed and calls still work. Then ends the caches, and releases all
   * locks and leases within one timeout. Does not wait for a task that awaits the result: that task keeps its lock
   * until it ends. Calls after the end of all tasks throw UnavailableError. Never throws.
   *
   * @example
   * ```ts
   * process.once("SIGTERM", () => void client.close());
   * ```
   */
  close(): Promise<void> {
    return this.#store.calls.close();
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.close();
  }

  #watch(filter: Filter, options: WatchOptions): Promise<Watch> {
    checkOptions(options, [...CALL, "after"]);
    const after = options.after === undefined ? undefined : checkedRevision("after", options.after);
    return new Subscription(this.#store.calls, filter, after).open(options.signal);
  }

  #takeLock(key: string, options: LockOptions): Promise<Claim> {
    checkOptions(options, LOCK);
    const wait = checkedNumber("wait", options.wait ?? Infinity, 0);
    const claimKey = new ClaimKey(this.#store, "lock", key, options);
    return acquire(claimKey, { wait, signal: options.signal, owner: "application" });
  }
}
