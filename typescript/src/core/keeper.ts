/** Takes a lock or a lease again whenever it is lost: for leader election, and for a registration. */

import { ConditionFailedError, LockLostError, messageOf, QuorateError } from "../errors.js";
import type { Election, Lock, Registration } from "../handles.js";
import type { Entry } from "../values.js";
import { acquire } from "./acquisition.js";
import type { Calls } from "./calls.js";
import type { Claim } from "./claim.js";
import type { ClaimKey } from "./claim-key.js";
import { FailureLog, mayPass, PAUSE_AFTER_FAILURE_MS } from "./failures.js";
import type { Item } from "./item.js";
import { HeldLock } from "./locks.js";
import type { Resource } from "./resources.js";
import { backgroundScope } from "./scope.js";
import { ignore, onAbort } from "./signals.js";
import type { Awaiters } from "./task.js";
import { now, sleep, within } from "./time.js";

const NAME_POLL_MS = 500;

/** Runs one term after another, and releases each claim only once its term has ended. */
abstract class Keeper implements Resource {
  readonly key: string;
  done: Promise<void> = Promise.resolve();
  protected readonly calls: Calls;
  protected readonly claimKey: ClaimKey;
  protected readonly failures: FailureLog;
  readonly #controller = new AbortController();
  protected readonly stopped = this.#controller.signal;
  #stopListening = ignore;
  /** One timeout after the keeper was stopped, or after the term that has ended since. */
  #deadline = Infinity;
  /** Set during a term. */
  #claim: Claim | undefined;

  constructor(key: ClaimKey) {
    this.key = key.name;
    this.claimKey = key;
    this.calls = key.store.calls;
    this.failures = new FailureLog(this.calls.settings, `take ${key.description}`);
  }

  get hasTask(): boolean {
    return this.#claim?.hasTask ?? false;
  }

  close(): Promise<void> {
    return this.finish(now() + this.calls.settings.timeout);
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.close();
  }

  /** A task gets an AbortError, as when its election is closed. */
  stop(reason: Error): void {
    this.#claim?.tellToStop(undefined);
    this.#stop(reason);
  }

  waitForTask(): Promise<unknown> | undefined {
    return this.#claim?.waitForTask();
  }

  onCloseAwaited(awaiters: Awaiters): void {
    this.#claim?.onCloseAwaited(awaiters);
  }

  waitForOverdueTask(deadline: number): Promise<void> | undefined {
    return this.#claim?.waitForOverdueTask(deadline);
  }

  /** If the term has not ended by the deadline, its key is left to expire. */
  async finish(deadline: number): Promise<void> {
    this.#stop();
    await this.waitForTask();
    if (!this.#claim?.awaitsClose) {
      await within(this.done, Math.min(deadline, this.#deadline)).catch(ignore);
    }
  }

  protected get isHeld(): boolean {
    return this.#claim?.isHeld ?? false;
  }

  protected abstract acquire(): Promise<Claim>;

  /** Runs one term. */
  protected abstract serve(claim: Claim): Promise<unknown>;

  /** Whether another attempt is pointless. */
  protected abstract isFinal(error: unknown): boolean;

  /** Throws UnavailableError if the client is closed, or the signal's reason. */
  protected register(signal: AbortSignal | undefined): void {
    signal?.throwIfAborted();
    this.calls.resources.add(this);
    this.#stopListening = onAbort(signal, (reason) => this.#stop(reason));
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
    return acquire(this.claimKey.successor(), { wait, signal: this.stopped, owner: "keeper", failures: this.failures });
  }

  protected async runTerms(first?: Claim): Promise<void> {
    if (first) {
      await this.#runTerm(first);
    }
    while (!this.stopped.aborted && this.calls.resources.isOpen) {
      await this.acquire().then(
        (claim) => this.#runTerm(claim),
        (error: unknown) => this.#onFailure(error),
      );
    }
  }

  #stop(reason?: unknown): void {
    this.#deadline = Math.min(this.#deadline, now() + this.calls.settings.timeout);
    this.#controller.abort(reason);
    this.#claim?.tellToStop(reason);
  }

  #warn(message: string, cause: unknown): void {
    this.calls.settings.warn(new QuorateError(`${message}: ${messageOf(cause)}`, { cause }));
  }

  async #onFailure(error: unknown): Promise<void> {
    if (this.stopped.aborted) {
      return;
    }
    if (this.isFinal(error)) {
      this.#warn(`${this.claimKey.description} is no longer requested`, error);
      throw error;
    }
    this.failures.onFailure(error);
    await sleep(PAUSE_AFTER_FAILURE_MS, this.stopped);
  }

  async #runTerm(claim: Claim): Promise<void> {
    this.failures.onSuccess();
    let hasFailed = false;
    try {
      this.#claim = claim;
      if (!this.stopped.aborted && !claim.signal.aborted) {
        await this.serve(claim);
      }
    } catch (error) {
      hasFailed = !isCausedBy(claim.stopSignal, error);
      if (hasFailed) {
        this.#warn(`the task of ${claim.key.description} has failed, which ends its term`, error);
      }
    }
    this.#claim = undefined;
    if (this.stopped.aborted) {
      this.#deadline = now() + this.calls.settings.timeout; // the task may have left no time for the release
    }
    await claim.release();
    if (hasFailed) {
      await sleep(PAUSE_AFTER_FAILURE_MS, this.stopped);
    }
  }
}

/** A task that is told to stop usually throws, which is no failure. */
function isCausedBy(signal: AbortSignal, error: unknown): boolean {
  const { name, cause } = Object(error) as Partial<Error>;
  const isAbort = error === signal.reason || cause === signal.reason || name === "AbortError";
  return signal.aborted && (isAbort || error instanceof LockLostError);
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

  protected serve(claim: Claim): Promise<unknown> {
    return claim.runTask(() => this.#task.call(undefined, new HeldLock(claim, claim.stopSignal)));
  }

  protected isFinal(error: unknown): boolean {
    return !mayPass(error, this.calls.settings);
  }
}

/** Creates a lease with its keys, and waits for its end. */
export class Registrant extends Keeper implements Registration {
  readonly #puts: readonly Item[];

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
    const first = this.#waitForName();
    this.start(first.then((claim) => this.runTerms(claim)));
    await first;
    return this;
  }

  /** The keys stay while the client's tasks finish their steps. */
  override stop(reason: Error): void {
    if (!this.isHeld) {
      super.stop(reason);
    }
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
    return claim;
  }

  protected serve(claim: Claim): Promise<unknown> {
    return new Promise((resolve) => onAbort(claim.stopSignal, resolve));
  }

  protected isFinal(): boolean {
    return false;
  }

  /** Outlasts the lease of a process that has crashed. A lease that is renewed, or lasts longer, has a living owner. */
  async #waitForName(): Promise<Claim> {
    const { ttl, grace = 0, description } = this.claimKey;
    const deadline = now() + ttl + grace + this.calls.settings.timeout;
    let first: Entry | undefined;
    for (;;) {
      try {
        return await this.acquire();
      } catch (error) {
        if (!(error instanceof ConditionFailedError) || this.stopped.aborted) {
          throw error;
        }
        const latest = await this.claimKey.store.get(this.key, backgroundScope(this.stopped));
        first ??= latest;
        if (now() >= deadline || (first && latest && staysInUse(first, latest))) {
          const { problem } = error;
          throw new ConditionFailedError(`${description} is still in use: give each process its own name`, { problem });
        }
        this.failures.onFailure(error);
      }
      await sleep(NAME_POLL_MS, this.stopped);
    }
  }
}

/** Whether a key has been written between two reads, or will never expire. */
function staysInUse(first: Entry, latest: Entry): boolean {
  return latest.expiresAtMs === undefined || latest.revision.toString() !== first.revision.toString();
}
