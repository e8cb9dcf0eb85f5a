/** Growing, random pauses between attempts. */

import { now, sleep } from "./time.js";

const FIRST_PAUSE_MS = 10;
const MAX_PAUSE_MS = 250;

export class Backoff {
  readonly #deadline: number;
  readonly #signal: AbortSignal | undefined;
  #pause = FIRST_PAUSE_MS;

  constructor(deadline: number, signal: AbortSignal | undefined) {
    this.#deadline = deadline;
    this.#signal = signal;
  }

  /** Returns false at once if no time would be left for another attempt. Throws the signal's reason. */
  async pause(): Promise<boolean> {
    const hasTime = now() + this.#pause < this.#deadline;
    if (hasTime) {
      await sleep((0.5 + Math.random() / 2) * this.#pause, this.#signal);
      this.#pause = Math.min(2 * this.#pause, MAX_PAUSE_MS);
    }
    this.#signal?.throwIfAborted();
    return hasTime;
  }
}
