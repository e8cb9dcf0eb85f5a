/** What a client tells the application about its requests and leaders. */

import type { QuorateError } from "./errors.js";

/** A "list" is one page, and a "lock" is one poll of a wait. Later releases may add kinds. */
export type CallKind =
  "get" | "put" | "delete" | "increment" | "batch" | "deletePrefix" | "list" | "lock" | "renewal" | "watch" | "status";

/** An absent key is a "success". An aborted write that may be applied is "unknown". */
export type CallOutcome = "success" | "conditionFailed" | "rejected" | "unavailable" | "unknown" | "aborted";

/** One request with all of its attempts. */
export interface CallReport {
  readonly kind: CallKind;
  readonly outcome: CallOutcome;
  readonly start: Date;
  /** The milliseconds until the request ended, including pauses and the wait behind other calls. */
  readonly duration: number;
  /** How many times the request was given to a node; 0 if none was found. */
  readonly attempts: number;
  /** What the request has thrown, unless its outcome is "success" or "aborted". */
  readonly error: QuorateError | undefined;
}

/** A leader in another epoch than the last one that the client has found. */
export interface LeaderChange {
  readonly url: string;
  readonly epoch: number;
}
