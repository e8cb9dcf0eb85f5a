/** Everything that a client has open, and must end when it is closed. */

import { closedError, RejectedError } from "../errors.js";
import { ClaimLimits } from "./claim-limits.js";
import type { Settings } from "./settings.js";
import { ignore } from "./signals.js";
import { Awaiters } from "./task.js";
import { now, within } from "./time.js";

const MAX_CONCURRENT_RELEASES = 32;
const AWAITERS_POLL_MS = 100; // a task may await the close some time after it has called it

/** The steps of closing the client, in order. None of them throws. */
export interface Resource {
  /** Whether `stop` waits until the tasks have ended, because their last steps may use this. */
  readonly outlastsTasks?: boolean;
  /** Whether a task runs under a lock that is still renewed. */
  readonly hasTask?: boolean;
  /** Ends a stream or a wait, or tells a task to stop. */
  stop(reason: Error): void;
  /** If a task runs under a lock, resolves once it no longer does, at the latest one timeout after `stop`. */
  waitForTask?(): Promise<unknown> | undefined;
  /** Ends `waitForTask` if the task is among those that await the close. */
  onCloseAwaited?(awaiters: Awaiters): void;
  /** The close has ended a watch without an error. If the task is among its readers, its work may be unfinished. */
  onWatchEnded?(readers: Awaiters): void;
  /** Deletes what the resource has in the cluster. */
  finish?(deadline: number): Promise<void>;
  /** Runs beside `finish`. If a task has outlasted its timeout, waits a little for its end and its release. */
  waitForOverdueTask?(deadline: number): Promise<void> | undefined;
}

export class Resources {
  readonly claimLimits = new ClaimLimits();
  readonly #settings: Settings;
  readonly #open = new Set<Resource>();
  /** Those that occupy a connection for an unlimited time. */
  readonly #streams = new Set<Resource>();
  /** While `draining`, nothing new is opened, but calls still work, so that tasks can finish their steps. */
  #state: "open" | "draining" | "closed" = "open";
  #closing: Promise<void> | undefined;

  constructor(settings: Settings) {
    this.#settings = settings;
  }

  get isOpen(): boolean {
    return this.#state === "open";
  }

  /** Whether calls are refused. A task that has awaited the close outlasts it, and may still have steps to finish. */
  get isClosed(): boolean {
    return this.#state === "closed" && ![...this.#open].some((each) => each.hasTask);
  }

  /** The close is ending the iteration of a watch. The reader must call this after it has resumed from an `await`. */
  onWatchEnded(): void {
    const readers = new Awaiters();
    for (const resource of this.#open) {
      resource.onWatchEnded?.(readers);
    }
  }

  /** Throws UnavailableError if the client is closed. */
  add(resource: Resource): void {
    if (!this.isOpen) {
      throw closedError();
    }
    this.#open.add(resource);
  }

  /** Also throws RejectedError at the limit, beyond which a browser would hold back all calls and renewals. */
  addStream(resource: Resource): void {
    if (this.#streams.size >= this.#settings.maxStreams) {
      const advice = "close one, or raise maxStreams. A browser has only six HTTP/1.1 connections to a node";
      throw new RejectedError(`${this.#streams.size} watches, caches and waits for locks are open: ${advice}`);
    }
    this.add(resource);
    this.#streams.add(resource);
  }

  endStream(resource: Resource): void {
    this.#streams.delete(resource);
  }

  delete(resource: Resource): void {
    this.#open.delete(resource);
    this.#streams.delete(resource);
  }

  /** All tasks share one timeout, and then all releases share another. */
  async close(): Promise<void> {
    this.#closing ??= this.#closeAll([...this.#open]);
    await Promise.resolve(); // by now, the caller awaits the result, if it does so at once
    while (this.#state !== "closed") {
      const awaiters = new Awaiters();
      for (const resource of this.#open) {
        resource.onCloseAwaited?.(awaiters);
      }
      await within(this.#closing, now() + AWAITERS_POLL_MS).catch(ignore);
    }
    await this.#closing;
  }

  async #closeAll(resources: Resource[]): Promise<void> {
    this.#state = "draining";
    for (const resource of resources.filter((each) => !each.outlastsTasks)) {
      resource.stop(closedError());
    }
    for (const task of resources.flatMap((resource) => resource.waitForTask?.() ?? [])) {
      await task;
    }
    this.#state = "closed";
    for (const resource of resources.filter((each) => each.outlastsTasks)) {
      resource.stop(closedError());
    }
    const deadline = now() + this.#settings.timeout;
    const overdue = resources.flatMap((resource) => resource.waitForOverdueTask?.(deadline) ?? []);
    // Releases run concurrently, so that one that lacks its quorum does not hold up the others.
    const finishRemaining = async (): Promise<void> => {
      while (resources.length > 0) {
        await resources.pop()?.finish?.(deadline);
      }
    };
    await Promise.all([...overdue, ...Array.from({ length: MAX_CONCURRENT_RELEASES }, finishRemaining)]);
  }
}
