/** The clock, and waits that leave no timer behind. Each `deadline` is a time of `now`. */

import { ignore, onAbort } from "./signals.js";

export const TIMER_SLACK_MS = 5; // by the clock of `now`, a timer can fire a little early
const MAX_TIMER_MS = 2 ** 31 - 1; // a timer with a longer delay fires at once
const MIN_SUSPENSION_MS = 500;
const MAX_DRIFT_MS = 2; // `Date.now` has only whole milliseconds

let suspended = 0;
let lastOffset = Infinity; // of the wall clock from the monotonic one

/**
 * Milliseconds on a clock that never goes back. `performance.now` may stand still while the machine sleeps, although
 * its locks expire meanwhile. So a forward jump of the wall clock counts as time that has passed.
 */
export function now(): number {
  // In this order, a pause of the process between the two readings is not taken for a jump.
  const wall = Date.now();
  const monotonic = performance.now();
  const jumpAtLeast = wall - monotonic - lastOffset;
  if (jumpAtLeast > MIN_SUSPENSION_MS) {
    suspended += jumpAtLeast;
  }
  if (Math.abs(jumpAtLeast) > MAX_DRIFT_MS) {
    lastOffset = Date.now() - monotonic;
  }
  return monotonic + suspended;
}

export class DeadlineError extends Error {
  override name = "DeadlineError";

  constructor() {
    super("timed out");
  }
}

export type Timer = ReturnType<typeof setTimeout>;

export function startTimer(deadline: number, callback: () => void): Timer {
  return setTimeout(callback, delayUntil(deadline));
}

export function delayUntil(deadline: number): number {
  return Math.min(Math.max(Math.ceil(deadline - now()), 0), MAX_TIMER_MS);
}

/** Settles like the promise, or first throws DeadlineError or the signal's reason. Handles a later rejection. */
export function within<T>(promise: Promise<T>, deadline: number, signal?: AbortSignal): Promise<T> {
  let timer: Timer | undefined;
  let stopListening = ignore;
  return new Promise<T>((resolve, reject) => {
    timer = deadline < Infinity ? startTimer(deadline, () => reject(new DeadlineError())) : undefined;
    stopListening = onAbort(signal, reject);
    promise.then(resolve, reject);
  }).finally(() => {
    clearTimeout(timer);
    stopListening();
  });
}

/** Returns early once the signal is aborted. Never throws. */
export function sleep(milliseconds: number, signal: AbortSignal | undefined): Promise<void> {
  return within(new Promise<void>(ignore), now() + milliseconds, signal).catch(ignore);
}
