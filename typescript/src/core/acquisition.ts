/** Creates the key of a lock or a lease, and undoes that if the caller gives up. */

import { ConditionFailedError, RejectedError, UnavailableError, UnknownOutcomeError } from "../errors.js";
import { RESPONSE_GRACE_MS } from "./call.js";
import type { Calls } from "./calls.js";
import { Claim, RETRY_MS, warnOfFailedRelease } from "./claim.js";
import type { ClaimKey, Grant } from "./claim-key.js";
import { Permits } from "./claim-limits.js";
import { type FailureLog, UnsafeLockError } from "./failures.js";
import { readHead } from "./head.js";
import { unref } from "./platform.js";
import { isQueueFull } from "./refusals.js";
import type { Resource } from "./resources.js";
import { backgroundScope } from "./scope.js";
import { follow, ignore } from "./signals.js";
import { now, sleep, startTimer, type Timer, within } from "./time.js";

const POLL_MS = 2000;
const CROWDED_POLL_MS = 1;
const MAX_WAIT_MS = 3_600_000; // the longest that a node accepts
const OUTSIDE_QUEUE_MS = 500; // the pause before each attempt while the leader's queue is full
const WITHDRAWAL_MS = POLL_MS + RESPONSE_GRACE_MS; // behind a proxy, a poll may have to run out
const UNDO_WAIT_MS = 1000; // how long a failed call waits for its cleanup

interface Terms {
  readonly wait: number;
  readonly signal: AbortSignal | undefined;
  /** Closing the client releases the application's claims. A keeper releases its own, once its term has ended. */
  readonly owner: "application" | "keeper";
  /** Gets the failures that do not end the wait. */
  readonly failures?: FailureLog;
}

export function acquire(key: ClaimKey, terms: Terms): Promise<Claim> {
  return new Acquisition(key, terms).run();
}

class Acquisition implements Resource {
  readonly #key: ClaimKey;
  readonly #terms: Terms;
  readonly #calls: Calls;
  readonly #deadline: number;
  readonly #permits: Permits;
  readonly #controller = new AbortController();
  readonly #scope = backgroundScope(this.#controller.signal);
  /** The place in the leader's queue. */
  #ticket: string | undefined;
  /** Whether a write of unknown outcome may have created the key, or may still do so. */
  #isInDoubt = false;
  /** Settles when the acquisition has succeeded, or has first tried to delete its key. */
  #outcome: Promise<unknown> = Promise.resolve();
  #undoing: Promise<void> | undefined;
  #secondUndo: Timer | undefined;

  constructor(key: ClaimKey, terms: Terms) {
    this.#key = key;
    this.#terms = terms;
    this.#calls = key.store.calls;
    this.#deadline = now() + terms.wait;
    this.#permits = new Permits(this.#calls.resources.claimLimits, key.name, this.#calls.settings.timeout + POLL_MS);
  }

  async run(): Promise<Claim> {
    if (this.#terms.wait > 0) {
      this.#calls.resources.addStream(this);
    } else {
      this.#calls.resources.add(this);
    }
    const claim = this.#acquireOrUndo();
    this.#outcome = claim.catch(ignore);
    return claim;
  }

  stop(reason: Error): void {
    this.#controller.abort(reason);
  }

  async finish(deadline: number): Promise<void> {
    await this.#outcome;
    await this.#undoing;
    if (this.#secondUndo !== undefined) {
      await this.#undoAgain(deadline);
    }
  }

  async #acquireOrUndo(): Promise<Claim> {
    const { signal } = this.#controller;
    const unfollow = follow(this.#controller, this.#terms.signal);
    try {
      const grant = await this.#acquireInTurn(signal);
      signal.throwIfAborted();
      this.#calls.resources.delete(this);
      return new Claim(this.#key, grant, this.#terms.owner === "application");
    } catch (error) {
      const reason: unknown = signal.aborted ? signal.reason : error;
      this.#calls.resources.endStream(this);
      this.#undoing = this.#undo();
      await within(this.#undoing, now() + UNDO_WAIT_MS).catch(ignore);
      throw reason;
    } finally {
      unfollow();
    }
  }

  async #acquireInTurn(signal: AbortSignal): Promise<Grant> {
    try {
      if (this.#terms.wait > 0) {
        await this.#permits.joinWaiters(this.#deadline, signal);
      }
      await this.#permits.start(signal);
      const grant = await (this.#key.kind === "lock" ? this.#waitForLock() : this.#createLease());
      this.#permits.onResponse();
      return grant;
    } catch (error) {
      if (error instanceof ConditionFailedError || error instanceof RejectedError) {
        this.#permits.onResponse();
      }
      throw error;
    } finally {
      this.#permits.leave();
    }
  }

  async #createLease(): Promise<Grant> {
    try {
      return await this.#topUp(await this.#key.create(this.#scope));
    } catch (error) {
      this.#isInDoubt = error instanceof UnknownOutcomeError;
      if (!this.#isInDoubt || !(await this.#key.refresh(this.#scope))) {
        throw error;
      }
      return this.#topUp(await this.#renewOrCreate());
    }
  }

  async #waitForLock(): Promise<Grant> {
    for (;;) {
      const left = Math.min(Math.ceil(this.#deadline - now()), MAX_WAIT_MS);
      try {
        const grant = await this.#poll(left);
        await this.#checkQuorum(grant);
        return await this.#topUp(grant);
      } catch (error) {
        await this.#onNotGranted(error, left);
      }
    }
  }

  async #poll(left: number): Promise<Grant> {
    if (this.#isInDoubt && (await this.#key.refresh(this.#scope))) {
      return this.#renewOrCreate();
    }
    if (left <= 0) {
      return this.#key.create(this.#scope);
    }
    const poll = Math.min(left, this.#permits.isCrowded ? CROWDED_POLL_MS : POLL_MS);
    try {
      return await this.#key.create(this.#scope, { wait: `${left}ms`, poll: `${poll}ms`, ticket: this.#ticket }, poll);
    } catch (error) {
      if (!isQueueFull(error)) {
        throw error;
      }
      this.#isInDoubt ||= error instanceof UnknownOutcomeError;
    }
    await sleep(Math.min(left, OUTSIDE_QUEUE_MS), this.#scope.signal);
    return this.#key.create(this.#scope);
  }

  /** Throws if the wait is over. */
  async #onNotGranted(error: unknown, left: number): Promise<void> {
    this.#isInDoubt ||= error instanceof UnknownOutcomeError;
    this.#scope.signal?.throwIfAborted();
    if (!(error instanceof ConditionFailedError || error instanceof UnknownOutcomeError)) {
      throw error;
    }
    const { problem } = error;
    if (typeof problem.ticket === "string") {
      this.#ticket = problem.ticket;
    }
    if (left <= 0 && error instanceof UnknownOutcomeError) {
      throw error;
    }
    if (left <= 0) {
      throw new ConditionFailedError(`${this.#key.description} is held: wait longer`, { problem });
    }
    if (error instanceof UnknownOutcomeError) {
      this.#terms.failures?.onFailure(error);
    } else {
      this.#terms.failures?.onSuccess();
      this.#permits.onResponse();
    }
    this.#permits.endStart();
    if (error.code !== "still_queued") {
      await sleep(RETRY_MS, this.#scope.signal);
    }
  }

  /** Requests the leader's status anew, because that of the route may be from before the node served. */
  async #checkQuorum(grant: Grant): Promise<void> {
    if (grant.write.required === 0 && (await readHead(this.#key.store, this.#scope)).hasFollowers) {
      throw new UnsafeLockError("a lock with w=0 can get a second holder in a failover: give w=1 or more");
    }
  }

  /** Renews the key if a wait or a failover has used up much of its validity. */
  async #topUp(first: Grant): Promise<Grant> {
    const deadline = now() + this.#calls.settings.timeout;
    let grant = first;
    while (grant.validUntil - now() < this.#key.ttl / 2) {
      if (now() > deadline) {
        throw new UnavailableError(`writes are too slow to keep ${this.#key.description}: give a longer ttl`);
      }
      grant = await this.#renewOrCreate();
    }
    return grant;
  }

  /** The key may have expired while its write was held up, which does not mean that another client has it. */
  async #renewOrCreate(): Promise<Grant> {
    do {
      try {
        return await this.#key.renew(this.#scope);
      } catch (error) {
        if (!(error instanceof ConditionFailedError)) {
          throw error;
        }
      }
    } while (await this.#key.refresh(this.#scope));
    return this.#key.create(this.#scope);
  }

  /**
   * `fetch` cannot close half of a connection, and so cannot learn when the node is done with an aborted request. The
   * delete may therefore overtake the grant. If it finds nothing, it is repeated once the request must have ended.
   */
  async #undo(): Promise<void> {
    const mayExist = this.#isInDoubt || this.#key.revision !== undefined;
    const isSettled = !mayExist || (await this.#deleteKey(Infinity)) !== "absent" || !this.#isInDoubt;
    if (isSettled) {
      this.#calls.resources.delete(this);
    } else {
      this.#secondUndo = startTimer(now() + WITHDRAWAL_MS, () => {
        this.#undoing = this.#undoAgain(Infinity);
      });
      unref(this.#secondUndo);
    }
  }

  async #undoAgain(deadline: number): Promise<void> {
    clearTimeout(this.#secondUndo);
    this.#secondUndo = undefined;
    await this.#deleteKey(deadline);
    this.#calls.resources.delete(this);
  }

  async #deleteKey(deadline: number): Promise<"deleted" | "absent" | "failed"> {
    try {
      return (await this.#key.deleteUnconfirmed(backgroundScope(undefined, deadline))) ? "deleted" : "absent";
    } catch (error) {
      warnOfFailedRelease(this.#key, error);
      return "failed";
    }
  }
}
