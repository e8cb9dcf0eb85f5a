/** Limits concurrent calls, because a burst would otherwise take a connection or a slot for each call. */

import { onAbort } from "./signals.js";
import { now } from "./time.js";

interface Waiter {
  /** Returns false if the caller has given up. */
  readonly admit: () => boolean;
  next?: Waiter;
}

/** A fair semaphore. */
export class Admission {
  /** Invariant: 0 while anyone waits. */
  #free: number;
  #first: Waiter | undefined;
  #last: Waiter | undefined;
  #lastResponse = -Infinity;

  constructor(permits: number) {
    this.#free = permits;
  }

  /** Takes a permit if one is free. */
  tryEnter(): boolean {
    if (this.#free === 0) {
      return false;
    }
    this.#free--;
    return true;
  }

  /** Waits for a permit. Returns when the call's timeout starts: waiting behind served calls does not count. */
  async enter(signal: AbortSignal | undefined): Promise<number> {
    const arrived = now();
    if (this.tryEnter()) {
      return arrived;
    }
    await new Promise<void>((resolve, reject) => {
      const stopListening = onAbort(signal, reject);
      this.#append(() => {
        stopListening();
        resolve();
        return !signal?.aborted;
      });
    });
    return Math.max(arrived, this.#lastResponse);
  }

  get free(): number {
    return this.#free;
  }

  /** Notes that the cluster has served an admitted call. */
  onResponse(): void {
    this.#lastResponse = now();
  }

  leave(): void {
    for (let waiter = this.#first; waiter; waiter = this.#first) {
      this.#first = waiter.next;
      if (waiter.admit()) {
        return;
      }
    }
    this.#free++;
  }

  #append(admit: () => boolean): void {
    const waiter = { admit };
    if (this.#first && this.#last) {
      this.#last.next = waiter;
    } else {
      this.#first = waiter;
    }
    this.#last = waiter;
  }
}
