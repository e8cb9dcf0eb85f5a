/** Keeps a burst of calls for locks and leases from taking a connection each, which would leave none for renewals. */

import { UnavailableError } from "../errors.js";
import { Admission } from "./admission.js";
import { follow } from "./signals.js";
import { DeadlineError, now, startTimer } from "./time.js";

const MAX_WAITERS_PER_LOCK = 16; // at the leader. Further ones queue in the client
const MAX_REQUESTS = 64; // first requests of acquisitions, and as many releases

export class ClaimLimits {
  readonly starts = new Admission(MAX_REQUESTS);
  readonly releases = new Admission(MAX_REQUESTS);
  /** By the key of each lock that has a waiter. */
  readonly waiters = new Map<string, Admission>();
}

/** Those of one acquisition. */
export class Permits {
  readonly #limits: ClaimLimits;
  readonly #key: string;
  readonly #timeout: number;
  readonly #held = new Set<Admission>();

  constructor(limits: ClaimLimits, key: string, timeout: number) {
    this.#limits = limits;
    this.#key = key;
    this.#timeout = timeout;
  }

  /** Whether the next request must not wait at the leader, where it would hold up the calls for free locks. */
  get isCrowded(): boolean {
    return this.#held.has(this.#limits.starts) && this.#limits.starts.free < MAX_REQUESTS / 2;
  }

  /** Returns without a permit at the deadline, when only a last attempt is left. */
  async joinWaiters(deadline: number, signal: AbortSignal): Promise<void> {
    const waiters = this.#limits.waiters.get(this.#key) ?? new Admission(MAX_WAITERS_PER_LOCK);
    this.#limits.waiters.set(this.#key, waiters);
    const controller = new AbortController();
    const unfollow = follow(controller, signal);
    const timer = startTimer(deadline, () => controller.abort(new DeadlineError()));
    try {
      await this.#enter(waiters, controller.signal);
    } catch (error) {
      if (!(error instanceof DeadlineError)) {
        throw error;
      }
    } finally {
      clearTimeout(timer);
      unfollow();
    }
  }

  start(signal: AbortSignal): Promise<void> {
    return this.#enter(this.#limits.starts, signal);
  }

  onResponse(): void {
    for (const admission of this.#held) {
      admission.onResponse();
    }
  }

  endStart(): void {
    if (this.#held.delete(this.#limits.starts)) {
      this.#limits.starts.leave();
    }
  }

  leave(): void {
    for (const admission of this.#held) {
      admission.leave();
    }
    if (this.#limits.waiters.get(this.#key)?.free === MAX_WAITERS_PER_LOCK) {
      this.#limits.waiters.delete(this.#key);
    }
  }

  async #enter(admission: Admission, signal: AbortSignal): Promise<void> {
    const start = await admission.enter(signal);
    this.#held.add(admission);
    if (now() >= start + this.#timeout) {
      throw new UnavailableError("the cluster has served none of the earlier calls in time");
    }
  }
}
