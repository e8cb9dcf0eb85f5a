/** What the calls of a client share. A request passes through `store`, `calls`, `call`, `router` and `transport`. */

import {
  ConditionFailedError,
  messageOf,
  QuorateError,
  RejectedError,
  UnavailableError,
  UnknownOutcomeError,
} from "../errors.js";
import { Admission } from "./admission.js";
import { Call, type CallContext, type Parser } from "./call.js";
import type { Item } from "./item.js";
import { RouteMonitor } from "./monitor.js";
import type { Route } from "./probe.js";
import { Reporter } from "./reporter.js";
import type { Request } from "./requests.js";
import { Resources } from "./resources.js";
import { FOLLOWER_MS, Router } from "./router.js";
import type { Scope } from "./scope.js";
import type { Settings } from "./settings.js";
import { now } from "./time.js";
import { Transport } from "./transport.js";
import { type Slot, Write } from "./writes.js";

export class Calls implements CallContext {
  readonly settings: Settings;
  readonly transport: Transport;
  readonly reporter: Reporter;
  readonly router: Router;
  readonly resources: Resources;
  readonly #freeSlots: Slot[] = [];
  readonly #reads: Admission;
  readonly #writes: Admission;
  /** Of the latest route with a long attempt. */
  #monitor: RouteMonitor | undefined;

  constructor(settings: Settings) {
    this.settings = settings;
    this.transport = new Transport(settings);
    this.reporter = new Reporter(settings);
    this.router = new Router(this.transport, this.reporter, settings.urls);
    this.resources = new Resources(settings);
    this.#reads = new Admission(settings.maxCalls);
    this.#writes = new Admission(settings.maxCalls);
  }

  read<T>(request: Request, parse: Parser<T>, scope: Scope): Promise<T> {
    const call = new Call(this, request, parse, scope);
    return this.#submit(call, this.#reads, (start) => call.run(start));
  }

  /** Makes a single attempt at a follower. */
  readFrom<T>(follower: Route, request: Request, parse: Parser<T>, scope: Scope): Promise<T> {
    const call = new Call(this, request, parse, scope);
    return this.#submit(call, this.#reads, () => call.attemptAtFollower(follower, FOLLOWER_MS));
  }

  /** Throws UnknownOutcomeError in place of any error that does not prove that the write was not applied. */
  write<T>(request: Request, items: readonly Item[], parse: Parser<T>, scope: Scope): Promise<T> {
    const write = new Write(items, this.#freeSlots);
    const call = new Call(this, request, parse, scope, write);
    return this.#submit(call, this.#writes, async (start) => {
      try {
        return await call.run(start);
      } catch (cause) {
        // A signal's reason proves nothing, even if it is the error of another call.
        if (write.isSettledBy(cause === scope.signal?.reason ? undefined : cause)) {
          throw cause;
        }
        const problem = cause instanceof QuorateError ? cause.problem : {};
        throw new UnknownOutcomeError(`the write may or may not be applied: ${messageOf(cause)}`, { problem, cause });
      } finally {
        write.end();
      }
    });
  }

  /** The monitor that the long attempts on this route share. */
  monitor(route: Route): RouteMonitor {
    if (this.#monitor?.route !== route) {
      this.#monitor = new RouteMonitor(this.router, route);
    }
    return this.#monitor;
  }

  async close(): Promise<void> {
    await this.resources.close();
    this.router.close();
    this.transport.close();
  }

  #submit<T>(call: Call<T>, admission: Admission, run: (start: number) => Promise<T>): Promise<T> {
    return this.reporter.observe(call, () => this.#admit(admission, call.scope, run));
  }

  async #admit<T>(admission: Admission, scope: Scope, run: (start: number) => Promise<T>): Promise<T> {
    if (scope.isBackground) {
      return run(now());
    }
    const isQueued = !admission.tryEnter();
    const start = isQueued ? await admission.enter(scope.signal) : now();
    try {
      if (isQueued && now() >= start + this.settings.timeout) {
        throw new UnavailableError("the cluster has served none of the earlier calls in time");
      }
      const result = await run(start);
      admission.onResponse();
      return result;
    } catch (error) {
      if (error instanceof ConditionFailedError || error instanceof RejectedError) {
        admission.onResponse();
      }
      throw error;
    } finally {
      admission.leave();
    }
  }
}
