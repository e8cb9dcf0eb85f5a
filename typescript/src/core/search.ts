/** Probes all known nodes at once, so that a frozen node delays nothing. */

import { type QuorateError, RejectedError, UnavailableError } from "../errors.js";
import { type Nodes, probe, Route } from "./probe.js";
import { ignore } from "./signals.js";
import { now, within } from "./time.js";
import type { Transport } from "./transport.js";

const AFTER_FIRST_RESPONSE_MS = 750;
const PROBE_GRACE_MS = 50; // lets a probe time out by itself, because it knows which step has taken too long

/** One search, which also probes the nodes that the responses name. */
export class Search {
  /** The nodes that have responded, but were not wanted. */
  readonly others: Route[] = [];
  readonly #transport: Transport;
  readonly #timeout: number;
  #deadline: number;
  readonly #probes = new AbortController();
  readonly #probed = new Set<string>();
  readonly #pending = new Map<string, Promise<[url: string, outcome: Route | QuorateError]>>();
  readonly #failures: QuorateError[] = [];

  constructor(transport: Transport, timeout: number) {
    this.#transport = transport;
    this.#timeout = timeout;
    this.#deadline = now() + timeout + PROBE_GRACE_MS;
  }

  /** Returns the first wanted node that responds. Ends early once the signal is aborted. Never throws. */
  async find(nodes: Nodes, isWanted: (node: Route) => boolean, signal?: AbortSignal): Promise<Route | undefined> {
    this.#start(nodes);
    try {
      for (let outcome = await this.#next(signal); outcome; outcome = await this.#next(signal)) {
        if (!(outcome instanceof Route)) {
          this.#failures.push(outcome);
        } else if (isWanted(outcome)) {
          return outcome;
        } else {
          this.#onOtherNode(outcome);
        }
      }
      return undefined;
    } finally {
      this.#probes.abort();
    }
  }

  /** Returns any node that has responded, preferably one that knows the newest leader, or throws the reason. */
  fallback(): Route {
    const informed = this.others.filter((node) => node.leader);
    const [best] = (informed.length > 0 ? informed : [...this.others]).sort((left, right) => right.epoch - left.epoch);
    if (best) {
      return best;
    }
    const reasons = this.#failures.map((failure) => failure.message).sort();
    const [first] = this.#failures;
    if (this.#pending.size > 0) {
      reasons.push(`no response in time from ${[...this.#pending.keys()].join(" or ")}`);
    } else if (this.#failures.every((failure) => failure instanceof RejectedError)) {
      const refusal = this.#failures.find((failure) => "status" in failure.problem) ?? first;
      throw new RejectedError(reasons.join("; "), { problem: refusal?.problem, cause: refusal?.cause });
    }
    throw new UnavailableError(reasons.join("; "), { cause: first?.cause });
  }

  #start(nodes: Nodes): void {
    for (const node of nodes) {
      const [url] = node;
      if (!this.#probed.has(url)) {
        this.#probed.add(url);
        const outcome = probe(this.#transport, node, this.#timeout, this.#probes.signal);
        this.#pending.set(
          url,
          outcome.then((result) => [url, result]),
        );
      }
    }
  }

  async #next(signal: AbortSignal | undefined): Promise<Route | QuorateError | undefined> {
    if (this.#pending.size === 0) {
      return undefined;
    }
    const finished = await within(Promise.race(this.#pending.values()), this.#deadline, signal).catch(ignore);
    if (!finished) {
      return undefined;
    }
    const [url, outcome] = finished;
    this.#pending.delete(url);
    return outcome;
  }

  #onOtherNode(node: Route): void {
    this.others.push(node);
    this.#deadline = Math.min(this.#deadline, now() + AFTER_FIRST_RESPONSE_MS);
    this.#start(node.peers());
  }
}
