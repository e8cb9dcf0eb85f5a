/** Client for Quorate, a replicated key-value store. Start at {@link Client}. */

/// <reference lib="esnext.disposable" preserve="true" />

export { Client } from "./client.js";
export {
  ConditionFailedError,
  GroupsFailedError,
  HistoryGoneError,
  LockLostError,
  NotAppliedError,
  QuorateError,
  RejectedError,
  UnavailableError,
  UnknownOutcomeError,
} from "./errors.js";
export type { Cache, Election, Lock, Registration, Transaction, Watch } from "./handles.js";
export type { Lease } from "./lease.js";
export { type AddOptions, type Expiry, Op, type PutOptions } from "./operations.js";
export type * from "./options.js";
export type * from "./reports.js";
export {
  BatchResult,
  type CacheEvent,
  Entry,
  type EntryJson,
  Revision,
  type Value,
  type WatchEvent,
  type WriteResult,
} from "./values.js";
