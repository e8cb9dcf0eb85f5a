/** What a call throws. The class says whether a write may have been applied. */

import { brand } from "./brand.js";
import type { WriteResult } from "./values.js";

interface Details {
  readonly problem?: Readonly<Record<string, unknown>> | undefined;
  readonly cause?: unknown;
}

/** A call has failed. */
export class QuorateError extends Error {
  static {
    identify(this, "QuorateError");
  }

  /** The node's problem document, or an empty object. */
  readonly problem: Readonly<Record<string, unknown>>;

  /**
   * The cause that the node has named, such as `disk_full`. Later nodes may send new codes. A code describes one
   * attempt, so only the class says whether the call may have been applied.
   */
  readonly code: string | undefined;

  constructor(message: string, { problem = {}, cause }: Details = {}) {
    super(message, cause === undefined ? {} : { cause });
    this.problem = problem;
    this.code = codeOf(problem);
  }
}

/** The write may be applied, now or later. */
export class UnknownOutcomeError extends QuorateError {
  static {
    identify(this, "UnknownOutcomeError");
  }
}

/** The write was not applied, and never will be. */
export class NotAppliedError extends QuorateError {
  static {
    identify(this, "NotAppliedError");
  }
}

/** A condition does not hold, or a lease has ended. */
export class ConditionFailedError extends NotAppliedError {
  static {
    identify(this, "ConditionFailedError");
  }

  /** The first operation that has failed, counted from 0. */
  get index(): number {
    return typeof this.problem.item === "number" ? this.problem.item - 1 : 0;
  }
}

/** The request is invalid, forbidden or too large, or the client's settings cannot work. */
export class RejectedError extends NotAppliedError {
  static {
    identify(this, "RejectedError");
  }
}

/**
 * A proxy has refused the request for its size. Programs see a RejectedError without a `code`.
 *
 * @internal
 */
export class ProxyLimitError extends RejectedError {}

/** No leader or no quorum was found in time, or the client is closed. */
export class UnavailableError extends NotAppliedError {
  static {
    identify(this, "UnavailableError");
  }
}

/** The lock or lease is no longer held. */
export class LockLostError extends NotAppliedError {
  static {
    identify(this, "LockLostError");
  }
}

/** No node has the writes that a watch needs. */
export class HistoryGoneError extends RejectedError {
  static {
    identify(this, "HistoryGoneError");
  }
}

/** Some groups of `writeGroups` have failed. Each group's index is either in `applied` or in `failures`. */
export class GroupsFailedError extends QuorateError {
  static {
    identify(this, "GroupsFailedError");
  }

  /** The confirmed groups. */
  readonly applied: ReadonlyMap<number, WriteResult>;

  /** A group with an UnknownOutcomeError may be applied. One that was never sent has an UnavailableError. */
  readonly failures: ReadonlyMap<number, QuorateError>;

  /** @internal */
  constructor(applied: ReadonlyMap<number, WriteResult>, failures: ReadonlyMap<number, QuorateError>) {
    const [[index, cause] = []] = failures;
    const count = `${failures.size} of ${applied.size + failures.size} groups`;
    super(`${count} have failed, first the one at index ${index}: ${messageOf(cause)}`, { cause });
    this.applied = applied;
    this.failures = failures;
  }
}

/** Sets the name on the prototype, because the first line of `stack` is fixed before an instance gets its fields. */
function identify(type: { readonly prototype: Error }, name: string): void {
  type.prototype.name = name;
  brand(type, name);
}

export function codeOf(problem: Readonly<Record<string, unknown>>): string | undefined {
  return typeof problem.code === "string" ? problem.code : undefined;
}

export function closedError(): UnavailableError {
  return new UnavailableError("the client is closed: create a new one");
}

export function messageOf(error: unknown): string {
  try {
    return error instanceof Error ? error.message : String(error);
  } catch {
    return "a value without a text"; // an application can throw anything, such as an object without a prototype
  }
}
