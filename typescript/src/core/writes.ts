/** Applies a write at most once, and decides what is known about its outcome. */

import { codeOf, ConditionFailedError, ProxyLimitError, RejectedError } from "../errors.js";
import type { Json } from "../json.js";
import { randomId } from "../text.js";
import { type Item, needsRevision } from "./item.js";
import type { Route } from "./probe.js";

/** Has one open write at a time. Each slot has its own client ID, so callers share no counter. */
export interface Slot {
  readonly client: string;
  seq: number;
  clockOffset: number;
}

/** What the attempts of one write share. */
export class Write {
  readonly items: readonly Item[];
  readonly #freeSlots: Slot[];
  /** Whether any attempt was given to a sender that may have repeated it unnoticed. */
  #mayResend = false;
  /** The attempts that were given to a sender, and are not known to be without effect. */
  #attemptsInDoubt = 0;
  /** Taken when a sequence is first needed. */
  #slot: Slot | undefined;
  /** Invariant: never changes once the write is in doubt, or the write could be applied twice. */
  #key: string | undefined;
  #keyKind: "sequence" | "random" | "none" = "sequence";

  constructor(items: readonly Item[], freeSlots: Slot[]) {
    this.items = items;
    this.#freeSlots = freeSlots;
  }

  get isRepeatable(): boolean {
    return !this.#isInDoubt || this.#keyKind !== "none";
  }

  get #isInDoubt(): boolean {
    return this.#attemptsInDoubt > 0;
  }

  /** The header for the next attempt. Throws ConditionFailedError if a lease of the write has ended. */
  idempotencyKey(route: Route): string | undefined {
    this.#checkLeases();
    if (this.#keyKind === "none") {
      return undefined;
    }
    this.#key ??= this.#keyKind === "sequence" && route.status.sequenced_writes ? this.#nextSequence() : randomId();
    return this.#key;
  }

  onSend(mayResend: boolean): void {
    this.#attemptsInDoubt++;
    this.#mayResend ||= mayResend;
  }

  /** The latest attempt has found no connection. That proves nothing if a hidden attempt has preceded it. */
  onUnsent(): void {
    if (!this.#mayResend) {
      this.#attemptsInDoubt--;
    }
  }

  /** A response has proved that the latest attempt was not applied. */
  onNotApplied(): void {
    this.#attemptsInDoubt--;
  }

  /** Returns whether the node has refused only the idempotency key, so that another attempt may succeed. */
  correctKey(problem: Json): boolean {
    const code = codeOf(problem);
    if (code === "too_many_idempotency_keys") {
      // A `fetch` that resends would apply a write without a key twice.
      if (!this.#isInDoubt && !this.#mayResend) {
        this.#keyKind = "none";
      }
      return true;
    }
    if ((code === "sequence_ahead" || code === "sequence_expired") && typeof problem.time_ms === "number") {
      this.#takeSlot().clockOffset = problem.time_ms - Date.now();
    } else if (code === "sequence_unsupported") {
      this.#keyKind = "random";
    } else {
      return false;
    }
    if (!this.#isInDoubt) {
      this.#key = this.#mayResend ? this.#keyAfterHiddenAttempt(problem) : undefined;
    }
    return true;
  }

  /** Whether the error that ends the call proves that the write was not applied. */
  isSettledBy(error: unknown): boolean {
    if (this.#isInDoubt) {
      // A late copy could still be applied, unless it needs a revision that has passed for good.
      const failed = error instanceof ConditionFailedError && error.code !== "no_such_lease" && this.items[error.index];
      return failed ? needsRevision(failed) : false;
    }
    if (this.#mayResend) {
      // A hidden first attempt may be applied. A leader that judges the write would have replayed that attempt,
      // but a 5xx may come before the leader looks for one. A proxy's limit has stopped that attempt too.
      const isVerdict = error instanceof ConditionFailedError || error instanceof RejectedError;
      return error instanceof ProxyLimitError || (isVerdict && Number(error.problem.status) < 500);
    }
    return true;
  }

  end(): void {
    if (this.#slot) {
      this.#freeSlots.push(this.#slot);
    }
  }

  /**
   * A hidden first attempt may be applied, so a new key could apply the write twice. Only an earlier time is safe: a
   * node finds the original by its `seq`, and refuses the time if it has dropped that receipt.
   */
  #keyAfterHiddenAttempt({ code, time_ms: time }: Json): string | undefined {
    return code === "sequence_ahead" ? this.#key?.replace(/time=\d+$/, `time=${Number(time)}`) : this.#key;
  }

  #checkLeases(): void {
    for (const [position, item] of this.items.entries()) {
      if (item.hasLeaseEnded?.()) {
        const problem = { item: position + 1, code: "no_such_lease", no_such_lease: true };
        throw new ConditionFailedError(`the lease ${item.lease} has ended: create a new one`, { problem });
      }
    }
  }

  #nextSequence(): string {
    const slot = this.#takeSlot();
    return `client=${slot.client} slot=0 seq=${++slot.seq} time=${Date.now() + slot.clockOffset}`;
  }

  #takeSlot(): Slot {
    this.#slot ??= this.#freeSlots.pop() ?? { client: randomId(), seq: 0, clockOffset: 0 };
    return this.#slot;
  }
}
