/** Failures in the background, which no call can throw: which ones to wait out, and when to warn of them. */

import { messageOf, QuorateError, RejectedError } from "../errors.js";
import { statusOf } from "./refusals.js";
import type { Settings } from "./settings.js";
import { now } from "./time.js";

export const PAUSE_AFTER_FAILURE_MS = 1000;

/** The client itself refuses the lock, because no follower had to acknowledge it. */
export class UnsafeLockError extends RejectedError {}

/** Whether the same request may succeed later. Only a node can refuse for good: a proxy or a certificate cannot. */
export function mayPass(error: unknown, { token }: Settings): boolean {
  if (!(error instanceof RejectedError)) {
    return error instanceof QuorateError;
  }
  const status = statusOf(error);
  return !(error instanceof UnsafeLockError) && (status === 0 || status >= 500 || (status === 401 && token.canChange));
}

/** Warns once of each kind of failure between two successes. */
export class FailureLog {
  readonly #settings: Settings;
  readonly #action: string;
  readonly #reported = new Set<string>();
  #firstBreak: number | undefined;

  /** @param action What has failed, such as "renew the lock job". */
  constructor(settings: Settings, action: string) {
    this.#settings = settings;
    this.#action = action;
  }

  onFailure(cause: unknown): void {
    const kind = `${cause instanceof Error ? cause.name : ""} ${statusOf(cause)}`;
    if (!this.#reported.has(kind)) {
      this.#reported.add(kind);
      const message = `cannot ${this.#action}, and will keep trying: ${messageOf(cause)}`;
      this.#settings.warn(new QuorateError(message, { cause }));
    }
  }

  /** A broken stream is routine, unless none has worked for the client's timeout. */
  onBreak(cause: unknown): void {
    this.#firstBreak ??= now();
    if (now() - this.#firstBreak >= this.#settings.timeout) {
      this.onFailure(cause);
    }
  }

  onSuccess(): void {
    this.#reported.clear();
    this.#firstBreak = undefined;
  }
}
