/**
 * The life of a lock or a lease, from its grant.
 *
 *     held ──────> released
 *       └──> lost
 *
 * `stop` is no transition: a task that is told to stop keeps its lock until it has ended, or the timeout has passed.
 */

import { closedError, ConditionFailedError, LockLostError, messageOf, QuorateError } from "../errors.js";
import type { BatchResult } from "../values.js";
import type { Calls } from "./calls.js";
import type { ClaimKey, Grant } from "./claim-key.js";
import { FailureLog, mayPass } from "./failures.js";
import type { Item } from "./item.js";
import { statusOf } from "./refusals.js";
import type { Resource } from "./resources.js";
import { backgroundScope, type Scope } from "./scope.js";
import { ignore, onAbort } from "./signals.js";
import { type Awaiters, Task } from "./task.js";
import { now, sleep, startTimer, type Timer, TIMER_SLACK_MS, within } from "./time.js";

export const RETRY_MS = 100;
const RENEWAL_SHARE = 0.6; // a renewal starts when this share of the time to live is left of the validity
const WAKE_UP_CHECK_MS = 1000; // timers stand still while the machine sleeps, so the clock is also polled
const UNAWARE_SHARE = 0.25; // of the timeout: how long a leader that never checks its lock may write once it is stopped
const OVERDUE_SHARE = 0.5; // of the timeout: how long a close waits for a task whose calls have begun to fail

export function warnOfFailedRelease(key: ClaimKey, cause: unknown): void {
  const message = `cannot release ${key.description}, so it is left to expire: ${messageOf(cause)}`;
  key.store.calls.settings.warn(new QuorateError(message, { cause }));
}

export class Claim implements Resource {
  readonly key: ClaimKey;
  readonly token: number;
  readonly #calls: Calls;
  #state: "held" | "lost" | "released" = "held";
  /** Invariant: aborted unless the state is `held`. */
  readonly #ended = new AbortController();
  readonly #stopped = new AbortController();
  readonly #endsWithClient: boolean;
  /** Set from the start of a task until `release`. */
  #task: Task | undefined;
  #taskLimit: Timer | undefined;
  #stoppedAt = Infinity;
  #isOverdue = false;
  /** Whether the holder has ever read `held` or `signal`, and so can learn of a stop. */
  #isChecked = false;
  /** Whether the close has ended a watch that the task was reading. */
  #hasLostWatch = false;
  /** Whether the holder has begun a fenced write. */
  #hasWritten = false;
  /** Aborted once the task awaits the close of the client. */
  readonly #closeAwaited = new AbortController();
  readonly #releaseCalled = new AbortController();
  readonly #failures: FailureLog;
  #loss: LockLostError | undefined;
  #validUntil = -Infinity;
  #expiry: Timer | undefined;
  readonly #wakeUpCheck = setInterval(() => this.#checkClock(), WAKE_UP_CHECK_MS);
  #deletion: Promise<void> | undefined;

  constructor(key: ClaimKey, grant: Grant, endsWithClient: boolean) {
    this.key = key;
    this.token = grant.write.revision.version;
    this.#calls = key.store.calls;
    this.#failures = new FailureLog(this.#calls.settings, `renew ${key.description}`);
    this.#endsWithClient = endsWithClient;
    if (endsWithClient) {
      this.#calls.resources.add(this);
    }
    this.#extend(grant);
    void this.#keepRenewing();
  }

  get signal(): AbortSignal {
    this.#checkClock();
    return this.#ended.signal;
  }

  /** Aborted once the claim has ended, or its task is told to stop. */
  get stopSignal(): AbortSignal {
    this.#checkClock();
    return this.#stopped.signal;
  }

  /** Also false once the holder is told to stop, which ends a loop on `held`. */
  get isHeld(): boolean {
    return this.#isValid && !this.#stopped.signal.aborted;
  }

  get #isValid(): boolean {
    return !this.signal.aborted && now() < this.#validUntil;
  }

  /** Why the claim was lost before its release, if it was. A release by the closing client is no loss. */
  get loss(): LockLostError | undefined {
    return this.#loss;
  }

  get hasTask(): boolean {
    return this.#task !== undefined && !this.signal.aborted;
  }

  get awaitsClose(): boolean {
    return this.#closeAwaited.signal.aborted;
  }

  /** Whether a stop may have made the task return before its work was done. */
  get mayHaveCutTaskShort(): boolean {
    return this.#stoppedAt < Infinity && (this.#isChecked || this.#hasLostWatch);
  }

  /** Only a refusal ends the loop of a leader that never checks its lock. A first write is no sign of a loop. */
  get #refusesWrites(): boolean {
    const isUnawareLoop = !this.#endsWithClient && !this.#isChecked && this.#hasWritten;
    return isUnawareLoop && now() >= this.#stoppedAt + UNAWARE_SHARE * this.#calls.settings.timeout;
  }

  onChecked(): void {
    this.#isChecked = true;
  }

  /** Applies a batch with a condition on the key. */
  async write(items: readonly Item[], scope: Scope): Promise<BatchResult> {
    if (this.#isValid && !this.#refusesWrites) {
      this.#hasWritten = true;
      try {
        return await this.key.store.batch([...items, this.key.fence()], this.key.w, scope);
      } catch (error) {
        if (!(error instanceof ConditionFailedError) || error.index < items.length) {
          throw error;
        }
      }
      this.#lose("its key was deleted or replaced");
    }
    const reason: unknown = this.#ended.signal.reason;
    const cause = reason instanceof LockLostError ? reason : undefined;
    throw new LockLostError(`${this.key.description} is no longer held: take it again`, { cause });
  }

  /** From now until `release`, closing the client does not delete the key, which would admit a second holder. */
  runTask<T>(body: () => T | Promise<T>): Promise<T> {
    this.#task = new Task();
    return this.#task.run(body);
  }

  release(): Promise<void> {
    this.#task = undefined;
    this.#releaseCalled.abort();
    return this.#release(Infinity);
  }

  /** The client is closing. */
  stop(reason: Error): void {
    this.tellToStop(this.#lossError(reason.message, reason));
  }

  tellToStop(reason: unknown): void {
    if (this.#task && !this.stopSignal.aborted) {
      this.#stoppedAt = now();
      this.#taskLimit = startTimer(this.#stoppedAt + this.#calls.settings.timeout, () => {
        this.#isOverdue = true;
        this.#lose("its task has not stopped in time: it must end once lock.signal is aborted");
      });
    }
    this.#stopped.abort(reason);
  }

  waitForTask(): Promise<unknown> | undefined {
    if (!this.#task) {
      return undefined;
    }
    return new Promise((resolve) => {
      onAbort(this.signal, resolve);
      onAbort(this.#closeAwaited.signal, resolve);
    });
  }

  onCloseAwaited(awaiters: Awaiters): void {
    if (this.#task?.isAmong(awaiters)) {
      this.#closeAwaited.abort();
    }
  }

  onWatchEnded(readers: Awaiters): void {
    this.#hasLostWatch ||= this.#task?.isAmong(readers) ?? false;
  }

  /** Keeps the lock of a task that awaits the close: other workers of that task may be in the middle of a step. */
  async finish(deadline: number): Promise<void> {
    if (!this.#task) {
      await this.#release(deadline, closedError());
    }
  }

  /** A loop may end only at its first refused call. */
  async waitForOverdueTask(deadline: number): Promise<void> {
    if (this.#isOverdue && !this.awaitsClose) {
      await sleep(
        this.#stoppedAt + (1 + OVERDUE_SHARE) * this.#calls.settings.timeout - now(),
        this.#releaseCalled.signal,
      );
      await within(this.#deletion ?? Promise.resolve(), deadline).catch(ignore);
    }
  }

  /**
   * Deletes the key, also of a lost claim: the key may not have expired yet. A reason means that not the holder but the
   * client has ended the claim.
   */
  #release(deadline: number, reason?: Error): Promise<void> {
    this.#checkClock(); // reports a loss that nobody has noticed yet
    if (this.#state === "held") {
      this.#end("released", reason && this.#lossError(reason.message, reason));
    }
    this.#deletion ??= this.#delete(deadline);
    return this.#deletion;
  }

  async #delete(limit: number): Promise<void> {
    const { releases } = this.#calls.resources.claimLimits;
    const deadline = Math.min((await releases.enter(undefined)) + this.#calls.settings.timeout, limit);
    try {
      if (!(await this.key.delete(backgroundScope(undefined, deadline))) && !this.#loss) {
        this.#loss = this.#lossError("its key was deleted or replaced before the release");
        this.#calls.settings.warn(this.#loss);
      }
      releases.onResponse();
    } catch (error) {
      warnOfFailedRelease(this.key, error);
    }
    releases.leave();
    this.#calls.resources.delete(this);
  }

  async #keepRenewing(): Promise<void> {
    for (;;) {
      await sleep(Math.max(this.#validUntil - RENEWAL_SHARE * this.key.ttl - now(), RETRY_MS), this.signal);
      if (this.signal.aborted) {
        return;
      }
      await this.#renew().catch((error: unknown) => this.#onFailedRenewal(error));
    }
  }

  async #renew(): Promise<void> {
    const scope = backgroundScope(this.signal);
    try {
      const grant = await this.key.renew(scope);
      if (!this.signal.aborted) {
        this.#extend(grant);
        this.#failures.onSuccess();
      }
    } catch (error) {
      if (!(error instanceof ConditionFailedError)) {
        throw error;
      }
      if (!(await this.key.refresh(scope))) {
        this.#lose("its key was deleted or replaced");
      }
    }
  }

  /** With a grace period, a client that has lost its access would never learn of the end. */
  #onFailedRenewal(error: unknown): void {
    if ([401, 403].includes(statusOf(error)) && !mayPass(error, this.#calls.settings) && !this.#isValid) {
      this.#lose(messageOf(error), error);
    } else if (!this.signal.aborted) {
      this.#failures.onFailure(error);
    }
  }

  /**
   * The timer starts after a response, not after another timer. A hidden tab delays such a timer by up to a second,
   * but a chain of timers by up to a minute.
   */
  #extend({ validUntil }: Grant): void {
    this.#validUntil = validUntil;
    clearTimeout(this.#expiry);
    this.#expiry = startTimer(validUntil + TIMER_SLACK_MS, () => this.#checkClock());
  }

  /** Every reader of the state calls this, because a blocked event loop or a hidden tab delays the timers. */
  #checkClock(): void {
    if (!this.key.grace && now() >= this.#validUntil) {
      this.#lose("it was not renewed in time");
    }
  }

  #lose(reason: string, cause?: unknown): void {
    if (this.#state === "held") {
      this.#loss = this.#lossError(reason, cause);
      this.#calls.resources.delete(this);
      this.#end("lost", this.#loss);
      this.#calls.settings.warn(this.#loss);
    }
  }

  #lossError(reason: string, cause?: unknown): LockLostError {
    return new LockLostError(`${this.key.description} is lost: ${reason}`, { cause });
  }

  #end(state: "lost" | "released", reason: LockLostError | undefined): void {
    this.#state = state;
    clearTimeout(this.#expiry);
    clearTimeout(this.#taskLimit);
    clearInterval(this.#wakeUpCheck);
    this.#ended.abort(reason);
    this.#stopped.abort(this.#ended.signal.reason);
  }
}
