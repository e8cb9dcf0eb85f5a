/**
 * The state of a live copy: a listing that a watch keeps current.
 *
 * Each connection starts with the leader's head. If that leader may lack writes that the copy has, the keys are loaded
 * again. They stay in a draft until the watch has reached the head, and then replace the copy as one batch.
 */

import { checkedNumber, checkedText, checkFunction, checkOptions } from "../arguments.js";
import { HistoryGoneError, messageOf, QuorateError, RejectedError, UnavailableError } from "../errors.js";
import type { Cache } from "../handles.js";
import type { CacheListOptions } from "../options.js";
import { type Entry, NO_REVISION } from "../values.js";
import type { Calls } from "./calls.js";
import { apply, Contents, type Listener } from "./contents.js";
import type { Step } from "./events.js";
import { FailureLog, PAUSE_AFTER_FAILURE_MS } from "./failures.js";
import { continues, type Head, inherits, mayLack, readHead } from "./head.js";
import { Lag, type LeaderPoller } from "./lag.js";
import { isInterruption, NetworkError } from "./network-error.js";
import { statusOf } from "./refusals.js";
import type { Resource } from "./resources.js";
import { backgroundScope } from "./scope.js";
import { ignore, onAbort } from "./signals.js";
import { load } from "./snapshot.js";
import type { Store } from "./store.js";
import { MAX_SILENCE_MS, RECONNECT_PAUSE_MS, type Stream } from "./stream.js";
import { openStream } from "./stream-call.js";
import { now, sleep } from "./time.js";

interface Connection {
  readonly stream: Stream;
  /** What the copy must reach before it is current. */
  readonly head: Head;
  readonly lag: Lag;
}

export class Mirror implements Cache, Resource {
  readonly prefix: string;
  readonly outlastsTasks = true;
  readonly #store: Store;
  readonly #calls: Calls;
  readonly #poller: LeaderPoller;
  readonly #failures: FailureLog;
  readonly #contents = new Contents((error) => this.#warn("has a listener that has failed", error));
  readonly #controller = new AbortController();
  readonly #signal = this.#controller.signal;
  readonly #scope = backgroundScope(this.#signal);
  #stopListening = ignore;
  #connection: Connection | undefined;
  /** Of the latest connection. Undefined if the keys have to be loaded. */
  #head: Head | undefined;
  /** Of the draft if there is one, and otherwise of the copy. */
  #position = NO_REVISION;
  /** When the watch has last advanced. */
  #advanced = -Infinity;
  /** The leader's version after the first load, and when the watch has last advanced towards it. */
  #firstGoal: number | undefined;
  #nearedGoal = -Infinity;
  #draft: Map<string, Entry> | undefined;
  /** When the copy was last known to be up to date, by the client's clock and by the wall clock. */
  #fresh = { at: -Infinity, date: Date.now() };
  /** Whether no connection has failed since then. */
  #isUnbroken = false;
  #error: QuorateError | undefined;

  constructor(store: Store, poller: LeaderPoller, prefix: string) {
    this.prefix = prefix;
    this.#store = store;
    this.#calls = store.calls;
    this.#poller = poller;
    this.#failures = new FailureLog(store.calls.settings, `update the cache of ${JSON.stringify(prefix)}`);
  }

  /** Checks the clock itself, because the updates may not have had a chance to run. */
  get isCurrent(): boolean {
    return this.#isUnbroken && now() - this.#fresh.at <= MAX_SILENCE_MS && !this.#signal.aborted;
  }

  get staleSince(): Date | undefined {
    return this.isCurrent ? undefined : new Date(this.#fresh.date);
  }

  get error(): QuorateError | undefined {
    return this.#error;
  }

  get(key: string): Entry | undefined {
    return this.#contents.get(key);
  }

  entries(): Map<string, Entry> {
    return this.#contents.copy();
  }

  list(prefix = "", options: CacheListOptions = {}): Entry[] {
    checkOptions(options, ["after", "end", "reverse", "limit"]);
    return this.#contents.list({
      prefix: checkedText("the prefix", prefix),
      after: checkedText("after", options.after ?? ""),
      end: checkedText("end", options.end ?? ""),
      reverse: Boolean(options.reverse),
      limit: Math.floor(checkedNumber("limit", options.limit ?? Infinity, 0)),
    });
  }

  addListener(listener: Listener): () => void {
    checkFunction("a listener", listener);
    return this.#contents.addListener(listener);
  }

  async close(): Promise<void> {
    this.stop();
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.close();
  }

  stop(reason?: unknown): void {
    this.#stopListening();
    this.#controller.abort(reason);
    this.#contents.removeListeners();
    this.#calls.resources.delete(this);
  }

  /** Returns once the copy is current. A load may take any time, as long as it makes progress. */
  async open(signal: AbortSignal | undefined): Promise<this> {
    this.#calls.resources.addStream(this);
    this.#stopListening = onAbort(signal, (reason) => this.stop(reason));
    try {
      await this.#loadFirst(now() + this.#calls.settings.timeout);
    } catch (error) {
      this.stop();
      throw error;
    }
    void this.#keepCurrent();
    return this;
  }

  async #loadFirst(deadline: number): Promise<void> {
    while (!this.#isUnbroken) {
      try {
        await this.#catchUp(await this.#connect());
      } catch (error) {
        this.#signal.throwIfAborted();
        if (isInterruption(error)) {
          throw error;
        }
        const failure = this.#onFailure(error);
        // A watch that can resume, as on another follower, keeps its progress. Each new connection has a later goal,
        // so only progress towards the first one extends the deadline.
        const limit = this.#head ? Math.max(deadline, this.#stallDeadline(this.#nearedGoal)) : deadline;
        if (isRefusal(failure) || now() + RECONNECT_PAUSE_MS >= limit) {
          throw failure;
        }
        await sleep(RECONNECT_PAUSE_MS, this.#signal);
      }
    }
  }

  async #catchUp(connection: Connection): Promise<void> {
    const connected = now();
    while (!this.#isUnbroken) {
      if (now() > this.#stallDeadline(Math.max(connected, this.#advanced))) {
        const reason = "its node lags, or an unconfirmed write holds it back";
        throw new UnavailableError(`the watch has not passed the writes made during the load in time: ${reason}`);
      }
      await this.#receive(connection);
    }
  }

  /** The first load fails once the watch has not advanced for the timeout, plus the time for a heartbeat. */
  #stallDeadline(advanced: number): number {
    return advanced + this.#calls.settings.timeout + MAX_SILENCE_MS;
  }

  async #keepCurrent(): Promise<void> {
    while (!this.#signal.aborted) {
      try {
        await this.#receive(this.#connection ?? (await this.#connect()));
      } catch (error) {
        if (!this.#signal.aborted) {
          await this.#pauseOrEnd(error);
        }
      }
    }
  }

  async #connect(): Promise<Connection> {
    let head = await readHead(this.#store, this.#scope);
    let loadedAt: number | undefined;
    if (!this.#canResumeUnder(head)) {
      this.#head = undefined;
      const snapshot = await load(this.#store, this.prefix, head, this.#scope);
      [head, this.#position, this.#draft] = [snapshot.head, snapshot.revision, snapshot.entries];
      loadedAt = snapshot.isOneMoment ? now() : undefined;
    }
    this.#head = head;
    const lag = new Lag();
    const stream = await openStream(this.#calls, { prefix: this.prefix }, this.#position, this.#scope);
    this.#connection = { stream, head, lag };
    if (this.#firstGoal === undefined) {
      [this.#firstGoal, this.#nearedGoal] = [head.lastVersion, now()];
    }
    // A single page need not wait for the watch to reach the head.
    if (loadedAt !== undefined && this.#draft) {
      this.#contents.replace(new Map(this.#draft), this.#position);
      this.#markFresh(loadedAt);
    }
    return this.#connection;
  }

  /** A draft may reflect writes after its position, so it needs the same leader. */
  #canResumeUnder(head: Head): boolean {
    if (!this.#head) {
      return false;
    }
    return continues(head, this.#head) || (!this.#draft && inherits(head, this.#head, this.#position.version));
  }

  async #receive(connection: Connection): Promise<void> {
    const { stream, head, lag } = connection;
    const [before, started] = [this.#position, now()];
    const steps = await stream.read();
    lag.onWait(stream.lastHeard - started);
    for (const step of steps) {
      this.#signal.throwIfAborted(); // a listener may have closed the copy
      this.#onStep(step, head);
    }
    if (this.#position.compare(before) > 0) {
      this.#advanced = stream.lastHeard;
      if (this.#firstGoal !== undefined && before.version < this.#firstGoal) {
        this.#nearedGoal = stream.lastHeard;
      }
    }
    if (!stream.parser.isHeldBack) {
      if (!this.#draft && this.#position.version >= head.lastVersion) {
        this.#markFresh(lag.freshAt(this.#position.version, stream.lastHeard));
      }
      this.#leaveIfLagging(connection);
    }
    if (lag.isPollDue) {
      await this.#pollLeader(connection);
    }
  }

  #onStep({ events, position }: Step, head: Head): void {
    if (position.compare(this.#position) < 0) {
      return;
    }
    if (position.epoch > head.epoch) {
      throw new NetworkError("the leader has changed");
    }
    // A node that has missed the failover still serves the writes that were lost in it.
    if (events.length > 0 && mayLack(head, position)) {
      throw new HistoryGoneError(`the leader may lack the write ${position.toString()}`);
    }
    const draft = this.#draft;
    const belongsToDraft = draft !== undefined && position.version <= head.lastVersion;
    this.#position = position;
    if (belongsToDraft) {
      apply(draft, events);
    }
    if (draft && position.version >= head.lastVersion) {
      this.#draft = undefined;
      this.#contents.replace(draft, position);
    }
    if (!belongsToDraft) {
      this.#contents.publish(events);
    }
  }

  /** Only between batches, so that a narrow link cannot make the copy fetch the same one for ever. */
  #leaveIfLagging({ stream, lag }: Connection): void {
    const mayLeave = !stream.route.leads && stream.parser.isBetweenBatches;
    if (mayLeave && lag.isExcessive(this.#position.version)) {
      this.#calls.router.onLag(stream.route);
      throw new NetworkError("the node lags behind the leader");
    }
  }

  async #pollLeader({ head, lag }: Connection): Promise<void> {
    const poll = await this.#poller.poll(this.#scope);
    if (poll && !continues(poll.head, head)) {
      throw new NetworkError("the leader has changed");
    }
    if (poll) {
      lag.onPoll(poll, this.#position.version);
    }
  }

  #markFresh(at: number): void {
    // `staleSince` must not jitter with the two clocks.
    if (at > this.#fresh.at) {
      this.#fresh = { at, date: Date.now() - (now() - at) };
    }
    this.#error = undefined;
    this.#isUnbroken = true;
    this.#failures.onSuccess();
  }

  #onFailure(cause: unknown): QuorateError {
    const stream = this.#connection?.stream;
    stream?.close();
    this.#connection = undefined;
    this.#isUnbroken = false;
    this.#error =
      cause instanceof QuorateError
        ? cause
        : new UnavailableError(`the watch has failed: ${messageOf(cause)}`, { cause });
    if (cause instanceof NetworkError && stream) {
      this.#calls.router.abandonNode(stream.route.url); // a node that is cut off would accept the watch again
    }
    // While the nodes with the history are full, a reload lets the others serve the watch.
    if (this.#error instanceof HistoryGoneError || this.#error.cause instanceof HistoryGoneError) {
      this.#head = undefined;
    }
    return this.#error;
  }

  async #pauseOrEnd(cause: unknown): Promise<void> {
    const error = this.#onFailure(cause);
    if ([401, 403].includes(statusOf(error)) && !this.#calls.settings.token.canChange) {
      this.stop();
      this.#warn("has ended", error);
    } else if (cause instanceof NetworkError || cause instanceof HistoryGoneError) {
      this.#failures.onBreak(error);
    } else {
      this.#failures.onFailure(error);
    }
    await sleep(isRefusal(error) ? PAUSE_AFTER_FAILURE_MS : RECONNECT_PAUSE_MS, this.#signal);
  }

  #warn(what: string, cause: unknown): void {
    const message = `the cache of ${JSON.stringify(this.prefix)} ${what}: ${messageOf(cause)}`;
    this.#calls.settings.warn(new QuorateError(message, { cause }));
  }
}

function isRefusal(error: QuorateError): boolean {
  return error instanceof RejectedError && !(error instanceof HistoryGoneError);
}
