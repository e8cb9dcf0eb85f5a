/**
 * Lets the transactions of one client take turns on a key, so that a burst does not conflict with itself. A turn only
 * saves attempts: the conditions of the commit keep a transaction correct without one.
 */

import { ignore } from "./signals.js";
import { now, within } from "./time.js";

interface Queue {
  /** In the order of arrival, each with the function that wakes it. The first one has the turn. */
  readonly members: Map<Turn, () => void>;
  /** When the cluster has last served a member. */
  advanced: number;
  /** When the latest turn has begun. */
  turnStarted: number;
}

/** By key. Invariant: no queue is empty. */
export type Queues = Map<string, Queue>;

/** The place of one transaction, in at most one queue at a time. */
export class Turn {
  readonly #queues: Queues;
  readonly #timeout: number;
  /** When the transaction has begun, until it first joins a queue. */
  #started = now();
  #place: { readonly key: string; readonly queue: Queue } | undefined;

  constructor(queues: Queues, timeout: number) {
    this.#queues = queues;
    this.#timeout = timeout;
  }

  /** Whether this has the turn on the key, and its queue has advanced within the timeout. */
  isAdvancingOn(key: string): boolean {
    return this.#place?.key === key && now() < this.#place.queue.advanced + this.#timeout;
  }

  /**
   * Waits for the turn on a key. If the queue stands still for the timeout, those ahead lose their turns: the cluster
   * is down, or a function hangs or waits for this very transaction.
   *
   * @returns How long the transaction has waited behind others that were served.
   */
  async take(key: string, signal: AbortSignal | undefined): Promise<number> {
    if (this.#place?.key === key) {
      return 0;
    }
    this.leave();
    const queue: Queue = this.#queues.get(key) ?? { members: new Map(), advanced: -Infinity, turnStarted: -Infinity };
    const woken = new Promise<void>((resolve) => queue.members.set(this, resolve));
    this.#queues.set(key, queue);
    this.#place = { key, queue };
    const arrived = now();
    // The requests of the turn may be queued behind the first attempts of a burst, so those count as progress.
    if (this.#started < queue.turnStarted) {
      queue.advanced = arrived;
    }
    this.#started = Infinity;
    while (this.#place && first(queue.members.keys()) !== this) {
      const deadline = Math.max(arrived, queue.advanced) + this.#timeout;
      if (now() >= deadline) {
        first(queue.members.keys())?.leave();
      } else {
        await within(woken, deadline, signal).catch(ignore);
        signal?.throwIfAborted();
      }
    }
    queue.turnStarted = now();
    return Math.max(queue.advanced - arrived, 0);
  }

  /**
   * For a key that the transaction only reads. Waits behind those that write it, but keeps no turn, because readers
   * cannot conflict with each other. A transaction that has a turn on another key goes on, or it would stall that queue.
   *
   * @returns As `take`.
   */
  async waitForWriters(key: string, signal: AbortSignal | undefined): Promise<number> {
    if (!this.#queues.has(key) || (this.#place && this.#place.key !== key)) {
      return 0;
    }
    const waited = await this.take(key, signal);
    this.leave();
    return waited;
  }

  onServed(): void {
    if (this.#place) {
      this.#place.queue.advanced = now();
    }
  }

  /**
   * A transaction that has had its turn without writing the key has found it changed for good, as with a key that is
   * created only once. Those behind it will probably find the same, so they all go ahead.
   */
  onCommitted(writes: ReadonlyMap<string, unknown>): void {
    if (this.#place && !writes.has(this.#place.key)) {
      for (const member of this.#place.queue.members.keys()) {
        member.leave(); // wakes the next one
      }
    }
  }

  leave(): void {
    if (!this.#place) {
      return;
    }
    const { key, queue } = this.#place;
    this.#place = undefined;
    queue.members.delete(this);
    first(queue.members.values())?.();
    if (queue.members.size === 0) {
      this.#queues.delete(key);
    }
  }
}

function first<T>([item]: Iterable<T>): T | undefined {
  return item;
}
