/** One connection of a watch. */

import { MalformedError } from "../json.js";
import { EventParser, type Step } from "./events.js";
import { NetworkError } from "./network-error.js";
import type { Route } from "./probe.js";
import type { Router } from "./router.js";
import type { EventStream } from "./sender.js";
import { now } from "./time.js";

export const MAX_SILENCE_MS = 3000; // three heartbeats
export const RECONNECT_PAUSE_MS = 100;

export type Filter = { readonly prefix: string } | { readonly key: string };

/** Closes itself when it fails, and when the signal with which it was opened is aborted. */
export class Stream {
  readonly route: Route;
  readonly parser = new EventParser();
  lastHeard = now();
  readonly #exchange: EventStream;
  readonly #router: Router;

  constructor(router: Router, route: Route, exchange: EventStream) {
    this.#router = router;
    this.route = route;
    this.#exchange = exchange;
  }

  /** Waits for data, which may complete no step. Throws NetworkError or the signal's reason. */
  async read(): Promise<Step[]> {
    const text = this.parser.isCut ? undefined : await this.#exchange.read(now() + MAX_SILENCE_MS);
    if (text === undefined) {
      this.close();
      throw new NetworkError("the node has ended the watch");
    }
    this.lastHeard = now();
    try {
      const steps = this.parser.feed(text);
      this.#router.onEpoch(steps.at(-1)?.position.epoch ?? 0);
      return steps;
    } catch (cause) {
      this.close();
      throw cause instanceof MalformedError
        ? new NetworkError("the watch has an invalid event", "lost", { cause })
        : cause;
    }
  }

  close(): void {
    this.#exchange.close();
  }
}
