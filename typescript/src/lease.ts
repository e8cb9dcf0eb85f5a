/** A lease, which is both a handle and an option of writes. */

import type { CallOptions, Conditions } from "./options.js";
import type { Value, WriteResult } from "./values.js";

/** A key that the client renews until it is released or lost. */
export interface Renewed extends AsyncDisposable {
  readonly key: string;

  /** Whether the key cannot have expired yet, and is not known to be deleted. Closing also makes this false. */
  readonly held: boolean;

  /**
   * Aborted once the key is lost, with a LockLostError as the reason, or is released. Both are final. For the task of
   * `withLock` or `campaign`, it is also aborted when that should stop, while the lock is still renewed.
   */
  readonly signal: AbortSignal;

  /** Deletes the key. Never throws: after a failure, the client warns, and the key expires. */
  release(): Promise<void>;
}

/** The cluster deletes the keys that are attached to a lease when the lease is released or expires. */
export interface Lease extends Renewed {
  /**
   * Stores a value that is attached to this lease.
   *
   * @throws {ConditionFailedError} The lease has ended, or a condition does not hold.
   * @throws {NotAppliedError} The write was refused, or has found no leader or quorum in time.
   * @throws {UnknownOutcomeError} The write may be applied, now or later.
   */
  put(key: string, value: Value, options?: Conditions & CallOptions): Promise<WriteResult>;
}
