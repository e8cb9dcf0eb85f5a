/** Takes a lock or a lease again whenever it is lost: for leader election, and for a registration. */

import { messageOf, QuorateError, RejectedError } from "../errors.js";
import type { Election, Lock, Registration } from "../handles.js";
import { acquire } from "./acquisition.js";
import type { Calls } from "./calls.js";
import type { Claim } from "./claim.js";
import type { ClaimKey } from "./claim-key.js";
import type { Item } from "./item.js";
import { HeldLock } from "./locks.js";
import { statusOf } from "./refusals.js";
import type { Resource } from "./resources.js";
import { backgroundScope } from "./scope.js";
import { ignore, onAbort } from "./signals.js";
import { now, sleep, within } from "./time.js";

const PAUSE_AFTER_FAILURE_MS = 1000;

/** Runs one term after another, and releases each claim only once its term has ended. */
abstract class Keeper implements Resource {
  readonly key: string;
  done: Promise<void> = Promise.resolve();
  protected readonly calls: Calls;
  protected readonly claimKey: ClaimKey;
  readonly #controller = new AbortController();
  protected readonly stopped = this.#controller.signal;
  #stopListening = ignore;
  /** Set during a term. */
  #claim: Claim | undefined;

  constructor(key: ClaimKey) {
    this.key = key.name;
    this.claimKey = key;
    this.calls = key.store.calls;
  }

  close(): Promise<void> {
    this.stop();
    return this.finish(now() + this.calls.settings.timeout);
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.close();
  }

  stop(reason?: unknown): void {
    this.#controller.abort(reason);
    this.#claim?.stop();
  }

  /** If the term has not ended by the deadline, its key is left to expire. */
  finish(deadline: number): Promise<void> {
    return within(this.done, deadline).catch(ignore);
  }

  protected get isHeld(): boolean {
    return this.#claim?.isHeld ?? false;
  }

  protected abstract acquire(): Promise<Claim>;

  /** Runs one term. */
  protected abstract serve(claim: Claim): Promise<unknown>;

  /** Throws if another attempt is pointless. */
  protected abstract onRefusal(error: unknown): void;

  /** Throws UnavailableError if the client is closed, or the signal's reason. */
  protected register(signal: AbortSignal | undefined): void {
    signal?.throwIfAborted();
    this.calls.resources.add(this);
    this.#stopListening = onAbort(signal, (reason) => this.stop(reason));
  }

  /** Runs the keeper's whole life. */
  protected start(life: Promise<void>): void {
    this.done = life.finally(() => {
      this.#stopListening();
      this.calls.resources.delete(this);
    });
    this.done.catch(ignore);
  }

  protected take(wait: number): Promise<Claim> {
    return acquire(this.claimKey.successor(), { wait, signal: this.stopped, owner: "keeper" });
  }

  protected async runTerms(first?: Claim): Promise<void> {
    if (first) {
      await this.#runTerm(first);
    }
    while (!this.stopped.aborted) {
      await this.acquire().then(
        (claim) => this.#runTerm(claim),
        (error: unknown) => this.#onFailure(error),
      );
    }
  }

  protected warn(message: string, cause: unknown): void {
    this.calls.settings.warn(new QuorateError(`${message}: ${messageOf(cause)}`, { cause }));
  }

  async #onFailure(error: unknown): Promise<void> {
    if (!this.stopped.aborted) {
      this.onRefusal(error);
      await sleep(PAUSE_AFTER_FAILURE_MS, this.stopped);
    }
  }

  async #runTerm(claim: Claim): Promise<void> {
    let hasFailed = false;
    try {
      this.#claim = claim;
      if (!this.stopped.aborted && !claim.signal.aborted) {
        await this.serve(claim);
      }
    } catch (error) {
      hasFailed = !claim.signal.aborted; // a task that is told to stop usually throws
      if (hasFailed) {
        this.warn(`the task of ${claim.key.description} has failed, which ends its term`, error);
      }
    }
    this.#claim = undefined;
    await claim.release();
    if (hasFailed) {
      await sleep(PAUSE_AFTER_FAILURE_MS, this.stopped);
    }
  }
}

/** Waits for a lock, runs the application's task, and joins the end of the queue again. */
export class Candidate extends Keeper implements Election {
  readonly #task: (lock: Lock) => unknown;

  constructor(key: ClaimKey, task: (lock: Lock) => unknown) {
    super(key);
    this.#task = task;
  }

  get isLeader(): boolean {
    return this.isHeld;
  }

  open(signal: AbortSignal | undefined): this {
    this.register(signal);
    this.start(this.runTerms());
    return this;
  }

  protected acquire(): Promise<Claim> {
    return this.take(Infinity);
  }

  protected async serve(claim: Claim): Promise<unknown> {
    return this.#task.call(undefined, new HeldLock(claim));
  }

  protected onRefusal(error: unknown): void {
    const status = statusOf(error);
    const mayPass = status >= 500 || (status === 401 && this.calls.settings.token.canChange);
    if (!(error instanceof QuorateError) || (error instanceof RejectedError && !mayPass)) {
      this.warn(`${this.claimKey.description} is no longer requested`, error);
      throw error;
    }
  }
}

/** Creates a lease with its keys, and waits for its end. */
export class Registrant extends Keeper implements Registration {
  readonly #puts: readonly Item[];
  #hasWarned = false;

  constructor(key: ClaimKey, puts: readonly Item[]) {
    super(key);
    this.#puts = puts;
  }

  get held(): boolean {
    return this.isHeld;
  }

  /** Makes the first registration, whose errors are the caller's. */
  async open(signal: AbortSignal | undefined): Promise<this> {
    this.register(signal);
    const first = this.acquire();
    this.start(first.then((claim) => this.runTerms(claim)));
    await first;
    return this;
  }

  protected async acquire(): Promise<Claim> {
    const claim = await this.take(0);
    try {
      await claim.key.store.batch(this.#puts, claim.key.w, backgroundScope(this.stopped));
    } catch (error) {
      await claim.release();
      this.stopped.throwIfAborted();
      throw error;
    }
    this.#hasWarned = false;
    return claim;
  }

  protected serve(claim: Claim): Promise<unknown> {
    return new Promise((resolve) => onAbort(claim.signal, resolve));
  }

  protected onRefusal(error: unknown): void {
    if (!this.#hasWarned) {
      this.#hasWarned = true;
      this.warn(`cannot create ${this.claimKey.description} again, and will keep trying`, error);
    }
  }
}
