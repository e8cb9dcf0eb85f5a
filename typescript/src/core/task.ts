/**
 * Tells whether a task under a lock awaits the running code, such as the close of the client, or the read of a watch.
 *
 * An async context would not do: a signal handler or a server that the task has set up inherits it, and its `close`
 * must wait for the task. Only an async stack trace has the functions that really wait. On an engine without such
 * traces, no task is found, and the task waits for itself until the timeout.
 */

import { randomId } from "../text.js";

const MAX_FRAMES = 200;

export class Task {
  /** Of the task's outermost frame. It is set at run time, so a minifier cannot change it. */
  readonly #name = `task${randomId()}`;

  run<T>(body: () => T | Promise<T>): Promise<T> {
    const frame = async (): Promise<T> => await body();
    return Object.defineProperty(frame, "name", { value: this.#name })();
  }

  isAmong(awaiters: Awaiters): boolean {
    return awaiters.trace.includes(this.#name);
  }
}

/** The functions that wait for the current one. That must have resumed from an `await`, or it has only its callers. */
export class Awaiters {
  readonly trace: string;

  constructor() {
    const limit: unknown = Reflect.get(Error, "stackTraceLimit");
    Reflect.set(Error, "stackTraceLimit", MAX_FRAMES); // unlike an assignment, this does not throw if Error is frozen
    this.trace = String(new Error("awaiters").stack);
    Reflect.set(Error, "stackTraceLimit", limit);
  }
}
