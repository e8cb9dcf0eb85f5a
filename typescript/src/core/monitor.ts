/** Tells a long queue from a failed node, for the attempts that wait on one route. */

import { NetworkError } from "./network-error.js";
import type { Route } from "./probe.js";
import type { Router } from "./router.js";
import type { Scope } from "./scope.js";
import { follow, ignore } from "./signals.js";
import { now, sleep } from "./time.js";

const INTERVAL_MS = 1000;
const TIMEOUT_MS = 2000;

/** Requests the status only while an attempt waits. */
export class RouteMonitor {
  readonly route: Route;
  readonly #router: Router;
  readonly #attempts = new Set<AbortController>();
  /** Ends the checks. Invariant: undefined if there is no attempt. */
  #checks: AbortController | undefined;

  constructor(router: Router, route: Route) {
    this.route = route;
    this.#router = router;
  }

  /** Sends in a scope that is also aborted, with a NetworkError, once there is a better route. */
  async guard<T>(scope: Scope, send: (scope: Scope) => Promise<T>): Promise<T> {
    const attempt = new AbortController();
    const stopFollowing = follow(attempt, scope.signal);
    this.#attempts.add(attempt);
    if (!this.#checks) {
      this.#checks = new AbortController();
      void this.#check(this.#checks.signal);
    }
    try {
      return await send({ ...scope, signal: attempt.signal });
    } finally {
      stopFollowing();
      this.#attempts.delete(attempt);
      if (this.#attempts.size === 0) {
        this.#checks?.abort();
        this.#checks = undefined;
      }
    }
  }

  async #check(signal: AbortSignal): Promise<void> {
    await sleep(INTERVAL_MS, signal);
    while (!signal.aborted) {
      if (await this.#findsBetterRoute(signal)) {
        for (const attempt of this.#attempts) {
          attempt.abort(new NetworkError("the node has stopped responding, or another node leads"));
        }
      }
      await sleep(INTERVAL_MS, signal);
    }
  }

  /** If no node responds, another attempt would only lose the place in the queue. */
  async #findsBetterRoute(signal: AbortSignal): Promise<boolean> {
    const own = await this.#router.probeAgain(this.route, TIMEOUT_MS, signal);
    if (signal.aborted || (own?.leader && this.#isUnchanged(own))) {
      return false;
    }
    this.#router.abandonNode(this.route.url);
    const found = this.#router.current(now()) ?? (await this.#router.find(TIMEOUT_MS, signal).catch(ignore));
    if (!found?.leader) {
      return false;
    }
    const bypassesFailure = !own?.leader && found.url !== this.route.url;
    return bypassesFailure || this.#hasAnotherLeader(found);
  }

  #isUnchanged(own: Route): boolean {
    return (own.leads || own.status.role !== "leader") && !this.#hasAnotherLeader(own);
  }

  /** A leader keeps its queue when it begins a new epoch, as for a membership change. */
  #hasAnotherLeader(found: Route): boolean {
    return found.leader !== this.route.leader && found.epoch > this.route.epoch;
  }
}
