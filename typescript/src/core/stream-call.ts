/** Opens a stream on whichever node can serve it. */

import { HistoryGoneError, QuorateError, UnavailableError } from "../errors.js";
import { MalformedError } from "../json.js";
import { asRevision, type Revision } from "../values.js";
import { Call } from "./call.js";
import type { Calls } from "./calls.js";
import type { Route } from "./probe.js";
import { getRequest, type Request } from "./requests.js";
import type { Scope } from "./scope.js";
import { type Filter, Stream } from "./stream.js";
import { now } from "./time.js";
import type { Reply } from "./sender.js";

const UNDECIDED_MS = 2000; // how long a 410 waits for a node that fails. Some clients never reach the followers

export function openStream(calls: Calls, filter: Filter, after: Revision | undefined, scope: Scope): Promise<Stream> {
  const call = new StreamCall(calls, filter, after, scope);
  return calls.reporter.observe(call, () => call.run(now()));
}

/** Prefers the leader, whose events are the earliest. Tries the others if it lacks capacity or history. */
class StreamCall extends Call<Stream> {
  readonly #calls: Calls;
  readonly #filter: Filter;
  #hasStart: boolean;
  /** The latest refusal of a node that is full. */
  #full: QuorateError | undefined;
  /** The latest refusal of a node that lacks the history. */
  #gone: QuorateError | undefined;
  /** The leader's latest refusal, if that is a 410. */
  #leadersGone: QuorateError | undefined;
  /** As of its latest refusal. */
  #isLeaderFull = false;
  /** Whether one of the other nodes has neither accepted nor refused. */
  #isUndecided = false;
  /** When that has first delayed the leader's 410. */
  #undecidedSince: number | undefined;

  constructor(calls: Calls, filter: Filter, after: Revision | undefined, scope: Scope) {
    super(calls, watchRequest(filter, after), (reply, route) => toStream(calls, reply, route), scope);
    this.#calls = calls;
    this.#filter = filter;
    this.#hasStart = after !== undefined;
  }

  override async run(start: number): Promise<Stream> {
    try {
      return await super.run(start);
    } catch (error) {
      this.scope.signal?.throwIfAborted();
      throw error instanceof UnavailableError ? this.#explain(error) : error;
    }
  }

  override async attempt(route: Route, timeout: number): Promise<Stream> {
    const preferred = this.#calls.router.hasLagged(route) && (await this.#attemptOthers(route, timeout));
    try {
      return preferred || (await super.attempt(route, timeout));
    } catch (error) {
      if (!(error instanceof QuorateError && this.#note(error, route))) {
        throw error;
      }
      return this.#attemptAfterRefusal(route, timeout, error);
    }
  }

  async #attemptAfterRefusal(route: Route, timeout: number, refusal: QuorateError): Promise<Stream> {
    // A follower stands in for a leader that has not responded in time, but cannot speak for a full one.
    this.#leadersGone = refusal instanceof HistoryGoneError && !this.#isLeaderFull ? refusal : undefined;
    if (this.#leadersGone) {
      this.#full = undefined; // only a node that is still full delays the 410
    }
    const stream = await this.#attemptOthers(route, timeout);
    if (stream) {
      return stream;
    }
    if (!this.#full && this.#isUndecided && now() - (this.#undecidedSince ??= now()) < UNDECIDED_MS) {
      throw new UnavailableError(`${route.url} lacks the watch's history, and another node has failed`);
    }
    throw this.#full ?? refusal; // a node that is full may have the history
  }

  async #attemptOthers(known: Route, timeout: number): Promise<Stream | undefined> {
    const { others, isComplete } = await this.#calls.router.findOthers(known, this.scope.signal);
    this.#isUndecided = !isComplete;
    if (others.length > 0 && !this.#hasStart) {
      // A follower that lags would start with writes from before this call.
      this.request = watchRequest(this.#filter, await this.#leadersPosition());
      this.#hasStart = true;
    }
    for (const other of others) {
      try {
        return await super.attempt(other, timeout);
      } catch (error) {
        this.scope.signal?.throwIfAborted();
        const hasRefused = error instanceof QuorateError && this.#note(error, other);
        this.#isUndecided ||= !hasRefused;
      }
    }
    return undefined;
  }

  /** Returns whether the refusal concerns only that node's watches. */
  #note(refusal: QuorateError, route: Route): boolean {
    if (refusal instanceof HistoryGoneError) {
      this.#gone = refusal;
    } else if (refusal.code === "too_many_watches") {
      this.#full = refusal;
    } else {
      return false;
    }
    if (route.leads) {
      this.#isLeaderFull = refusal === this.#full;
      if (this.#isLeaderFull) {
        this.#leadersGone = undefined;
      }
    }
    return true;
  }

  /** An earlier refusal says more than the failure of the last attempt. */
  #explain(error: UnavailableError): QuorateError {
    if (this.#leadersGone || !this.#full) {
      return this.#leadersGone ?? error;
    }
    const { message, problem } = this.#full;
    const advice = "no node has capacity for the watch: close others, add nodes, or raise MAX_WATCHES";
    return new UnavailableError(`${advice} (${message})`, { problem, cause: this.#gone });
  }

  #leadersPosition(): Promise<Revision> {
    const prefix = "key" in this.#filter ? this.#filter.key : this.#filter.prefix;
    const listing = getRequest("/v1/kv", { prefix, limit: 1, consistency: "confirmed" });
    return this.#calls.read(listing, ({ json }) => asRevision(json.revision), this.scope);
  }
}

function watchRequest(filter: Filter, after: Revision | undefined): Request {
  return { ...getRequest("/v1/watch", { ...filter, after: after?.toString(), heartbeat: "1s" }), isStream: true };
}

function toStream({ router }: Calls, { stream }: Reply, route: Route): Stream {
  if (!stream) {
    throw new MalformedError("expected an event stream");
  }
  return new Stream(router, route, stream);
}
