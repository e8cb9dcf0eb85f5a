/**
 * Runs a request through its attempts, until it has a result or its time is up.
 *
 * Attempts are short, but each one joins the end of the leader's queue. So once a write has timed out there, its further
 * attempts are long: they get all the remaining time, and a `RouteMonitor` ends them if the node fails.
 */

import { closedError, QuorateError, RejectedError, UnavailableError } from "../errors.js";
import { MalformedError } from "../json.js";
import type { CallKind } from "../reports.js";
import { Backoff } from "./backoff.js";
import { FOLLOWER_READS, groupOf } from "./groups.js";
import type { RouteMonitor } from "./monitor.js";
import { isInterruption, NetworkError } from "./network-error.js";
import type { Route } from "./probe.js";
import { isQueueFull, refusal, statusOf } from "./refusals.js";
import { kindOf } from "./reporter.js";
import type { Request } from "./requests.js";
import type { Resources } from "./resources.js";
import type { Router } from "./router.js";
import type { Scope } from "./scope.js";
import { now, TIMER_SLACK_MS } from "./time.js";
import type { Reply } from "./sender.js";
import type { Settings } from "./settings.js";
import type { Transport } from "./transport.js";
import type { Write } from "./writes.js";

const FIRST_ATTEMPT_MS = 2000; // short, to get away from a frozen node
const MAX_ATTEMPT_MS = 60_000;
const MAX_LONG_ATTEMPT_MS = 3_600_000; // the longest timeout that a node takes
export const RESPONSE_GRACE_MS = 1000; // how long after a node's own timeout its response may arrive

/** Converts a 200, and throws MalformedError unless a node has sent it. */
export type Parser<T> = (reply: Reply, route: Route) => T;

/** What a call needs of its client. */
export interface CallContext {
  readonly settings: Settings;
  readonly transport: Transport;
  readonly router: Router;
  readonly resources: Resources;
  monitor(route: Route): RouteMonitor;
}

export class Call<T> {
  readonly scope: Scope;
  /** How many times the request was given to a sender. */
  attempts = 0;
  protected readonly context: CallContext;
  protected request: Request;
  readonly #parse: Parser<T>;
  readonly #write: Write | undefined;
  #attemptLimit = FIRST_ATTEMPT_MS;
  #timedOutInQueue = false;
  #needsForwarding: boolean;
  #failure: QuorateError | undefined;

  constructor(context: CallContext, request: Request, parse: Parser<T>, scope: Scope, write?: Write) {
    this.context = context;
    this.request = request;
    this.scope = scope;
    this.#parse = parse;
    this.#write = write;
    this.#needsForwarding = context.settings.isBrowser; // a redirect that the browser hides would put a write in doubt
  }

  get kind(): CallKind {
    return kindOf(this.request, this.#write?.items ?? [], this.scope);
  }

  async run(start: number): Promise<T> {
    const { settings, router } = this.context;
    const deadline = Math.min(start + settings.timeout + (this.request.hold ?? 0), this.scope.deadline);
    const backoff = new Backoff(deadline, this.scope.signal);
    for (;;) {
      this.#checkOpen();
      const [token, started] = [settings.token.value, now()];
      let route: Route | undefined;
      try {
        route = router.current(started) ?? (await router.find(this.#timeout(deadline), this.scope.signal));
        return await this.attempt(route, this.#timeout(deadline, this.#timedOutInQueue));
      } catch (error) {
        this.scope.signal?.throwIfAborted();
        if (error instanceof QuorateError && isInterruption(error.cause)) {
          throw error.cause;
        }
        if (error instanceof UnavailableError && this.#mayRepeat(error)) {
          this.#onUnavailable(error, route, started, deadline);
        } else if (error instanceof RejectedError && (await this.#hasNewToken(error, token, deadline))) {
          this.#failure = error;
        } else {
          throw error;
        }
      }
      if (!(await backoff.pause())) {
        throw this.#failure as QuorateError;
      }
    }
  }

  /** Sends the request once. Throws UnavailableError if another attempt may succeed. */
  attempt(route: Route, timeout: number): Promise<T> {
    const isDirect = route.isDirect && route.leads && !this.#needsForwarding;
    const group = isDirect ? groupOf(this.kind, this.request, this.#write?.items ?? [], this.scope) : undefined;
    // Ahead on its connection, a long attempt would keep a short one from its response.
    return this.#send(route, timeout, group && this.#timedOutInQueue ? `long attempts of ${group}` : group);
  }

  /** The same for a read that the follower serves by itself. */
  attemptAtFollower(follower: Route, timeout: number): Promise<T> {
    return this.#send(follower, timeout, follower.isDirect ? FOLLOWER_READS : undefined);
  }

  #interpret(reply: Reply, route: Route): T {
    try {
      if (reply.status === 200) {
        return this.#parse(reply, route);
      }
    } catch (error) {
      if (!(error instanceof MalformedError)) {
        throw error;
      }
    }
    throw refusal(route.url, reply, this.#write);
  }

  async #send(route: Route, timeout: number, group: string | undefined): Promise<T> {
    this.#checkOpen();
    const earlierAttempts = this.attempts;
    const request = this.#forAttempt(route, timeout, group);
    const send = (scope: Scope): Promise<Reply> =>
      this.context.transport.send(route.url, request, timeout + RESPONSE_GRACE_MS, scope);
    let reply: Reply;
    try {
      reply = await (this.#timedOutInQueue ? this.context.monitor(route).guard(this.scope, send) : send(this.scope));
    } catch (error) {
      if (!(error instanceof NetworkError)) {
        this.context.router.doubt(route);
        throw error;
      }
      if (this.attempts > earlierAttempts && error.kind !== "lost") {
        this.#write?.onUnsent();
      }
      throw new UnavailableError(`${route.url}: ${error.message}`, { cause: error.cause });
    }
    return this.#interpret(reply, route);
  }

  /** Names each field, because V8 takes microseconds to add fields to an object that a spread has copied. */
  #forAttempt(route: Route, timeout: number, group: string | undefined): Request {
    const { method, path, body, hold, isStream } = this.request;
    const query = `${this.request.query}${this.request.query ? "&" : ""}timeout=${Math.ceil(timeout)}ms`;
    const headers: Record<string, string> = Object.assign({}, this.request.headers);
    const key = this.#write?.idempotencyKey(route);
    if (key) {
      headers["idempotency-key"] = key;
    }
    if (group === undefined && (this.#needsForwarding || !route.leads)) {
      headers["follower-writes"] = "forward";
    }
    const onSend = (mayResend: boolean): void => {
      this.attempts++;
      this.#write?.onSend(mayResend);
    };
    return { method, path, query, headers, body, hold, isStream, group, onSend };
  }

  #checkOpen(): void {
    this.scope.signal?.throwIfAborted();
    if (this.context.resources.isClosed && !this.scope.isBackground) {
      throw closedError();
    }
  }

  #timeout(deadline: number, isLong = false): number {
    return Math.max(Math.min(deadline - now(), isLong ? MAX_LONG_ATTEMPT_MS : this.#attemptLimit), 1);
  }

  #mayRepeat(error: UnavailableError): boolean {
    if (this.request.hold && isQueueFull(error)) {
      return false; // the waiter has a better way
    }
    return this.#write?.isRepeatable ?? true;
  }

  /** Prepares the next attempt, and notes the error to throw if there is no time for one. */
  #onUnavailable(error: UnavailableError, route: Route | undefined, started: number, deadline: number): void {
    const status = statusOf(error);
    this.#needsForwarding ||= status === 307;
    if (error.code === "queue_timeout") {
      this.#timedOutInQueue = true;
    } else if (route && status !== 429) {
      this.context.router.abandon(route);
    }
    // The node or the link may only be slow.
    if (now() + TIMER_SLACK_MS >= started + this.#attemptLimit) {
      this.#attemptLimit = Math.min(2 * this.#attemptLimit, MAX_ATTEMPT_MS);
    }
    // An earlier failure says more than an attempt that the deadline has cut short.
    if (!this.#failure || status || now() + TIMER_SLACK_MS < deadline) {
      this.#failure = error;
    }
  }

  async #hasNewToken(error: RejectedError, refused: string | undefined, deadline: number): Promise<boolean> {
    const { token, warn } = this.context.settings;
    if (statusOf(error) !== 401 || !token.canChange) {
      return false;
    }
    await token.reload(deadline, this.scope.signal, warn);
    this.scope.signal?.throwIfAborted();
    return token.value !== refused;
  }
}
