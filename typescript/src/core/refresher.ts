/** Times the refreshes of a router, which run in the background, one at a time. */

import { unref } from "./platform.js";
import { now, type Timer } from "./time.js";

export const REFRESH_MS = 10_000; // the pause between refreshes: nodes may join, and a better one may turn up
const OVERDUE_MS = 1000;

interface Refreshable {
  /** Ends within REFRESH_MS, and never throws. */
  refresh(signal: AbortSignal): Promise<void>;
}

/** A pause keeps neither the process nor the router alive, so a client that is never closed can be collected. */
export class Refresher {
  readonly #router: Pick<WeakRef<Refreshable>, "deref">;
  readonly #controller = new AbortController();
  #state: "new" | "pausing" | "running" | "hurried" = "new";
  /** When the current pause or run has begun. */
  #since = Infinity;
  #timer: Timer | undefined;

  constructor(router: Refreshable) {
    // Some edge runtimes have no WeakRef. They end the timers of a request with that request.
    this.#router = typeof WeakRef === "function" ? new WeakRef(router) : { deref: () => router };
  }

  /** Begins the first pause, unless that has happened. */
  start(): void {
    if (this.#state === "new") {
      this.#pause();
    }
  }

  /** Ends the current pause. During a run, skips the next one. */
  hurry(): void {
    if (this.#state === "running") {
      this.#state = "hurried";
    } else if (this.#state === "pausing") {
      void this.#run();
    }
  }

  /** Ends the current pause, if it has lasted this long. */
  hurryAfter(milliseconds: number): void {
    if (this.#state === "pausing" && now() >= this.#since + milliseconds) {
      void this.#run();
    }
  }

  /** A hidden tab delays timers, and a serverless runtime drops the timers and requests of a finished invocation. */
  runIfOverdue(time: number): void {
    if (time >= this.#since + REFRESH_MS + OVERDUE_MS) {
      void this.#run();
    }
  }

  stop(): void {
    clearTimeout(this.#timer);
    this.#controller.abort();
  }

  #enter(state: "pausing" | "running"): void {
    clearTimeout(this.#timer);
    this.#state = state;
    this.#since = now();
  }

  #pause(): void {
    this.#enter("pausing");
    if (!this.#controller.signal.aborted) {
      this.#timer = setTimeout(() => void this.#run(), REFRESH_MS);
      unref(this.#timer);
    }
  }

  async #run(): Promise<void> {
    const router = this.#router.deref();
    if (router && !this.#controller.signal.aborted) {
      this.#enter("running");
      await router.refresh(this.#controller.signal);
      if (this.#state === "hurried") {
        await this.#run();
      } else {
        this.#pause();
      }
    }
  }
}
