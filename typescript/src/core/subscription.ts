/** The state of a watch: a stream of confirmed writes that resumes by itself. */

import { UnavailableError } from "../errors.js";
import type { Watch } from "../handles.js";
import { later, NO_REVISION, type Revision, type WatchEvent } from "../values.js";
import { Backoff } from "./backoff.js";
import type { Calls } from "./calls.js";
import type { Step } from "./events.js";
import { FailureLog, mayPass, PAUSE_AFTER_FAILURE_MS } from "./failures.js";
import { NetworkError } from "./network-error.js";
import type { Resource } from "./resources.js";
import { backgroundScope } from "./scope.js";
import { ignore, onAbort } from "./signals.js";
import { type Filter, RECONNECT_PAUSE_MS, type Stream } from "./stream.js";
import { openStream } from "./stream-call.js";
import { now, sleep } from "./time.js";

/** Reads only while its consumer waits, so a slow consumer slows the connection down, and nothing piles up. */
export class Subscription implements Watch, Resource {
  readonly #calls: Calls;
  readonly #filter: Filter;
  readonly #failures: FailureLog;
  readonly #controller = new AbortController();
  readonly #signal = this.#controller.signal;
  #stopListening = ignore;
  /** Whether the application's signal has ended the watch. Only then does the iteration throw the reason. */
  #isAborted = false;
  /** Of the last whole batch that the consumer has got. */
  #position: Revision | undefined;
  #stream: Stream | undefined;
  /** Invariant: empty whenever a stream is opened, because that resumes after the position. */
  #steps: readonly Step[] = [];
  readonly #events = this.#iterate();

  constructor(calls: Calls, filter: Filter, after: Revision | undefined) {
    this.#calls = calls;
    this.#filter = filter;
    this.#position = after;
    const keys = JSON.stringify("key" in filter ? filter.key : filter.prefix);
    this.#failures = new FailureLog(calls.settings, `resume the watch of ${keys}`);
  }

  get position(): Revision {
    return this.#position ?? NO_REVISION;
  }

  async open(signal: AbortSignal | undefined): Promise<this> {
    this.#calls.resources.addStream(this);
    this.#stopListening = onAbort(signal, (reason) => {
      this.#isAborted = true;
      this.stop(reason);
    });
    try {
      await this.#receiveFirstPosition();
      return this;
    } catch (error) {
      this.stop();
      throw error;
    }
  }

  next(): Promise<IteratorResult<WatchEvent, undefined>> {
    return this.#events.next();
  }

  async return(): Promise<IteratorResult<WatchEvent, undefined>> {
    this.stop();
    return this.#events.return(undefined);
  }

  [Symbol.asyncIterator](): this {
    return this;
  }

  async close(): Promise<void> {
    await this.return();
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.close();
  }

  stop(reason?: unknown): void {
    this.#stopListening();
    this.#controller.abort(reason);
    this.#calls.resources.delete(this);
  }

  /** With that position, the watch sees every write after its opening, even if the stream breaks at once. */
  async #receiveFirstPosition(): Promise<void> {
    const deadline = now() + this.#calls.settings.timeout;
    const backoff = new Backoff(deadline, this.#signal);
    while (this.#steps.length === 0) {
      if (!(await this.#receive(deadline)) && !(await backoff.pause())) {
        throw new UnavailableError("the watch has received no data: check that the proxy does not buffer it");
      }
    }
    this.#position ??= this.#steps[0]?.position;
  }

  async *#iterate(): AsyncGenerator<WatchEvent, undefined> {
    try {
      for (;;) {
        yield* this.#takeEvents();
        await this.#receiveOrPause();
      }
    } catch (error) {
      if (this.#isAborted || !this.#signal.aborted) {
        this.stop();
        throw error;
      }
      if (!this.#calls.resources.isOpen) {
        await Promise.resolve(); // by now, the reader awaits the result
        this.#calls.resources.onWatchEnded();
      }
      return undefined;
    }
  }

  *#takeEvents(): Generator<WatchEvent, void> {
    this.#signal.throwIfAborted();
    for (const { events, position } of this.#steps) {
      for (const event of events) {
        this.#signal.throwIfAborted();
        if (!event.more) {
          this.#position = later(this.position, position);
        }
        yield event;
      }
      this.#position = later(this.position, position);
    }
    this.#steps = [];
  }

  async #receiveOrPause(): Promise<void> {
    try {
      if (!(await this.#receive(Infinity))) {
        await sleep(RECONNECT_PAUSE_MS, this.#signal);
      }
    } catch (error) {
      if (this.#signal.aborted || !mayPass(error, this.#calls.settings)) {
        throw error;
      }
      this.#failures.onFailure(error);
      await sleep(error instanceof UnavailableError ? RECONNECT_PAUSE_MS : PAUSE_AFTER_FAILURE_MS, this.#signal);
    }
  }

  /** Connects if necessary, and waits for data. Returns false if the stream has broken. */
  async #receive(deadline: number): Promise<boolean> {
    const scope = backgroundScope(this.#signal, deadline);
    const stream = (this.#stream ??= await openStream(this.#calls, this.#filter, this.#position, scope));
    try {
      this.#steps = await stream.read();
      this.#failures.onSuccess();
      return true;
    } catch (error) {
      if (!(error instanceof NetworkError)) {
        throw error;
      }
      this.#stream = undefined;
      this.#failures.onBreak(error);
      this.#calls.router.abandonNode(stream.route.url); // a node that is cut off would accept the watch again
      return false;
    }
  }
}
