/**
 * What a call throws. The class says whether a write may have been applied. Each name is set on the prototype, because
 * the first line of `stack` is fixed before an instance gets its fields.
 */

interface Details {
  readonly problem?: Readonly<Record<string, unknown>> | undefined;
  readonly cause?: unknown;
}

/** A call has failed. */
export class QuorateError extends Error {
  static {
    this.prototype.name = "QuorateError";
  }

  /** The node's problem document, or an empty object. */
  readonly problem: Readonly<Record<string, unknown>>;

  constructor(message: string, { problem = {}, cause }: Details = {}) {
    super(message, cause === undefined ? {} : { cause });
    this.problem = problem;
  }
}

/** The write may be applied, now or later. */
export class UnknownOutcomeError extends QuorateError {
  static {
    this.prototype.name = "UnknownOutcomeError";
  }
}

/** The write was not applied, and never will be. */
export class NotAppliedError extends QuorateError {
  static {
    this.prototype.name = "NotAppliedError";
  }
}

/** A condition does not hold, or a lease has ended. */
export class ConditionFailedError extends NotAppliedError {
  static {
    this.prototype.name = "ConditionFailedError";
  }

  /** The first operation that has failed, counted from 0. */
  get index(): number {
    return typeof this.problem.item === "number" ? this.problem.item - 1 : 0;
  }
}

/** The request is invalid, forbidden or too large, or the client's settings cannot work. */
export class RejectedError extends NotAppliedError {
  static {
    this.prototype.name = "RejectedError";
  }
}

/** No leader or no quorum was found in time, or the client is closed. */
export class UnavailableError extends NotAppliedError {
  static {
    this.prototype.name = "UnavailableError";
  }
}

/** The lock or lease is no longer held. */
export class LockLostError extends NotAppliedError {
  static {
    this.prototype.name = "LockLostError";
  }
}

/** No node has the writes that a watch needs. */
export class HistoryGoneError extends RejectedError {
  static {
    this.prototype.name = "HistoryGoneError";
  }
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
