/** What a client has seen, which a follower must have before it serves that client. */

import { asArray, asObject, type Json } from "../json.js";
import { asRevision, later, NO_REVISION, type Revision } from "../values.js";
import type { Item } from "./item.js";

const MAX_UNDATED_KEYS = 1024;

export class Watermark {
  #revision = NO_REVISION;
  /** The keys that an older node has reported absent, without a revision. Once full, the set stands for all keys. */
  readonly #undated = new Set<string>();

  readonly #onNewEpoch: (epoch: number) => void;

  constructor(onNewEpoch: (epoch: number) => void) {
    this.#onNewEpoch = onNewEpoch;
  }

  /** The `min_version` of a read from a follower. */
  get minVersion(): string | undefined {
    return this.#revision.compare(NO_REVISION) > 0 ? this.#revision.toString() : undefined;
  }

  observe(revision: Revision): void {
    if (revision.epoch > this.#revision.epoch) {
      this.#onNewEpoch(revision.epoch);
    }
    this.#revision = later(this.#revision, revision);
  }

  /** `revision` is that field of the response. */
  observeAbsent(key: string, revision: unknown): void {
    if (typeof revision === "string") {
      this.observe(asRevision(revision));
    } else if (this.#undated.size < MAX_UNDATED_KEYS) {
      this.#undated.add(key);
    }
  }

  /** For the response to a batch that only reads. */
  observeReads(items: readonly Item[], response: Json): void {
    for (const [position, { key }] of items.entries()) {
      const { revision } = asObject(asArray(response.results)[position]);
      if (revision === undefined) {
        this.observeAbsent(key, response.revision);
      } else {
        this.observe(asRevision(revision));
      }
    }
  }

  /** Whether `minVersion` keeps a read of this key from going back in time. */
  covers(key: string): boolean {
    return this.#undated.size < MAX_UNDATED_KEYS && !this.#undated.has(key);
  }
}
