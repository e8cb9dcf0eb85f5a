/** Everything that a client has open, and must end when it is closed. */

import { closedError, RejectedError } from "../errors.js";
import { ClaimLimits } from "./claim-limits.js";
import type { Settings } from "./settings.js";
import { now } from "./time.js";

const MAX_CONCURRENT_RELEASES = 32;

/** The steps of closing the client, in order. None of them throws. */
export interface Resource {
  /** Whether `stop` waits until the tasks have ended, because their last steps may use this. */
  readonly outlastsTasks?: boolean;
  /** Ends a stream or a wait, or tells a task to stop. */
  stop(reason: Error): void;
  /** If a task runs under a lock, resolves once it no longer does, at the latest one timeout after `stop`. */
  waitForTask?(): Promise<unknown> | undefined;
  /** Deletes what the resource has in the cluster. */
  finish?(deadline: number): Promise<void>;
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

  get isClosed(): boolean {
    return this.#state === "closed";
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
  close(): Promise<void> {
    this.#closing ??= this.#closeAll([...this.#open]);
    return this.#closing;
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
    // Releases run concurrently, so that one that lacks its quorum does not hold up the others.
    const finishRemaining = async (): Promise<void> => {
      while (resources.length > 0) {
        await resources.pop()?.finish?.(deadline);
      }
    };
    await Promise.all(Array.from({ length: MAX_CONCURRENT_RELEASES }, finishRemaining));
  }
}
