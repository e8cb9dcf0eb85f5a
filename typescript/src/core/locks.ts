/** The application's view of a claim. */

import { CALL, checkedValue, checkOptions, CONDITIONS } from "../arguments.js";
import { LockLostError } from "../errors.js";
import type { Lock } from "../handles.js";
import type { Lease } from "../lease.js";
import { newItem, Op } from "../operations.js";
import type { CallOptions, Conditions } from "../options.js";
import type { BatchResult, Value, WriteResult } from "../values.js";
import type { Claim } from "./claim.js";
import { callScope } from "./scope.js";
import { follow } from "./signals.js";

class ClaimHandle {
  readonly key: string;
  readonly #claim: Claim;
  readonly #signal: AbortSignal | undefined;

  /** @param signal Replaces the claim's signal, and must follow it. */
  constructor(claim: Claim, signal?: AbortSignal) {
    this.key = claim.key.name;
    this.#claim = claim;
    this.#signal = signal;
  }

  get held(): boolean {
    this.#claim.onChecked();
    return this.#claim.isHeld;
  }

  get signal(): AbortSignal {
    this.#claim.onChecked();
    const own = this.#claim.signal; // reading it checks the clock
    return this.#signal ?? own;
  }

  release(): Promise<void> {
    return this.#claim.release();
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.release();
  }

  protected get claim(): Claim {
    return this.#claim;
  }
}

export class HeldLock extends ClaimHandle implements Lock {
  readonly token = this.claim.token;
  #isLossThrown = false;

  async write(operations: Iterable<Op>, options: CallOptions = {}): Promise<BatchResult> {
    checkOptions(options, CALL);
    try {
      return await this.claim.write(Op.items(operations), callScope(options));
    } catch (error) {
      this.#isLossThrown ||= error instanceof LockLostError && this.claim.loss !== undefined;
      throw error;
    }
  }

  /** If `write` has thrown the loss, a second error would wrap that one in a SuppressedError. */
  override async [Symbol.asyncDispose](): Promise<void> {
    await this.release();
    if (this.claim.loss && !this.#isLossThrown) {
      this.#isLossThrown = true;
      throw this.claim.loss;
    }
  }
}

export class HeldLease extends ClaimHandle implements Lease {
  async put(key: string, value: Value, options: Conditions & CallOptions = {}): Promise<WriteResult> {
    checkOptions(options, [...CALL, ...CONDITIONS]);
    const item = newItem("put", key, { ...options, lease: this }, { value: checkedValue(value) });
    return this.claim.key.store.write(item, this.claim.key.w, callScope(options));
  }
}

/** The signal only tells the task to stop. A release before the task has ended would admit a second holder. */
export async function runWithLock<T>(
  claim: Claim,
  task: (lock: Lock) => T | Promise<T>,
  signal: AbortSignal | undefined,
): Promise<T> {
  const controller = new AbortController();
  follow(controller, claim.stopSignal);
  const unfollow = follow(controller, signal);
  let result: T;
  let isCutShort: boolean;
  try {
    controller.signal.throwIfAborted();
    result = await claim.runTask(() => task(new HeldLock(claim, controller.signal)));
    isCutShort = claim.mayHaveCutTaskShort;
  } finally {
    unfollow();
    await claim.release();
  }
  if (claim.loss) {
    throw claim.loss;
  }
  if (isCutShort) {
    throw claim.stopSignal.reason;
  }
  return result;
}
