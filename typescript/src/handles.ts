/** The objects that calls open. Each one ends with `await using`, and at the latest when its client is closed. */

import type { QuorateError } from "./errors.js";
import type { Renewed } from "./lease.js";
import type { Expiry, Op } from "./operations.js";
import type { CacheListOptions, CallOptions } from "./options.js";
import type { BatchResult, CacheEvent, Entry, Revision, Value, WatchEvent } from "./values.js";

/** Yields confirmed writes, each once and in order. Leaving a `for await` loop closes the watch. */
export interface Watch extends AsyncIterableIterator<WatchEvent>, AsyncDisposable {
  /** The `after` of a watch that continues this one. It never points into a batch. */
  readonly position: Revision;

  /**
   * Waits for the next event, for the cluster without a deadline. An error closes the watch.
   *
   * @throws {HistoryGoneError} The watch has fallen further behind than the history of every node.
   * @throws {RejectedError} A node has refused for good to resume the watch.
   */
  next(): Promise<IteratorResult<WatchEvent, undefined>>;

  /** Closes the connection, and ends the iteration, also of a loop that is waiting. Never throws. */
  close(): Promise<void>;
}

/** A local copy of all keys with a prefix. It shows only whole batches, and stays readable when stale or closed. */
export interface Cache extends AsyncDisposable {
  readonly prefix: string;

  /** Whether the copy has caught up with the leader, and has heard from its node within three seconds. */
  readonly isCurrent: boolean;

  /** When the copy was last known to be up to date, or undefined while it is current. */
  readonly staleSince: Date | undefined;

  /** The latest failure since the copy was last current, if there was one. */
  readonly error: QuorateError | undefined;

  /** Returns the entry of a whole key, or undefined if the key is absent or lacks the prefix. */
  get(key: string): Entry | undefined;

  /** Returns all entries at one moment, in the order of their keys. */
  entries(): Map<string, Entry>;

  /** Returns the local entries whose whole keys have a prefix, in the order of their keys. Copies only those. */
  list(prefix?: string, options?: CacheListOptions): Entry[];

  /**
   * Calls the listener with the current keys, and then after each change of the copy: with the events of one write or
   * batch, or with the differences after a reload. The listener is not awaited, and its errors become warnings.
   *
   * @returns A function that removes the listener.
   */
  addListener(listener: (events: readonly CacheEvent[]) => unknown): () => void;

  /** Stops the updates. Never throws. */
  close(): Promise<void>;
}

export interface Lock extends Renewed {
  /** A fencing token for other systems, larger than that of every earlier holder. */
  readonly token: number;

  /**
   * Applies a batch of up to 999 operations, only if the cluster still has this lock.
   *
   * @throws {LockLostError} The lock is no longer held.
   * @throws {ConditionFailedError} The condition of the operation at `index` does not hold.
   * @throws {NotAppliedError} The write was refused, or has found no leader or quorum in time.
   * @throws {UnknownOutcomeError} The write may be applied, now or later.
   */
  write(operations: Iterable<Op>, options?: CallOptions): Promise<BatchResult>;

  /**
   * Ends an `await using` block: releases the lock, and reports a loss. A release by the closing client is no loss.
   *
   * @throws {LockLostError} The lock was lost before its release, and neither `write` nor this method has thrown that
   *   yet. The effects of the block remain.
   */
  [Symbol.asyncDispose](): PromiseLike<void>;
}

/** One candidate of a leader election. */
export interface Election extends AsyncDisposable {
  readonly key: string;

  /** Whether the task is running, and its lock is held. */
  readonly isLeader: boolean;

  /**
   * Resolves once the candidate is closed and its lock is released. Rejects with RejectedError if the cluster refuses
   * the lock for good. You need not await it.
   */
  readonly done: Promise<void>;

  /**
   * Aborts the lock's signal, and waits up to the client's timeout for the task and the release. The lock is renewed
   * meanwhile, and otherwise left to expire. Never throws.
   */
  close(): Promise<void>;
}

/** A lease with its keys, which the client creates again whenever the lease is lost. */
export interface Registration extends AsyncDisposable {
  readonly key: string;

  /** Whether the keys have been stored, and their lease cannot have expired yet. */
  readonly held: boolean;

  /** Deletes the lease with its keys. Never throws: after a failure, the client warns, and the keys expire. */
  close(): Promise<void>;
}

/** One run of the function of `transact`. Once that function has returned, each method throws TypeError. */
export interface Transaction {
  /**
   * Reads a key, which must then stay unchanged, or absent, for the transaction to commit. A key that this transaction
   * has written has that value, and the revision 0.0.
   *
   * @throws {RejectedError} The request is invalid or forbidden.
   * @throws {UnavailableError} No leader was found in time.
   */
  get(key: string): Promise<Entry | undefined>;

  /** Like `get` for up to 1,000 keys, in one request. The map has the given order, and omits absent keys. */
  getAll(keys: Iterable<string>): Promise<Map<string, Entry>>;

  /** Stores a value at the commit, in place of any earlier write of the key in this transaction. */
  put(key: string, value: Value, options?: Expiry): void;

  /** Deletes a key at the commit. */
  delete(key: string): void;
}
