/** What a client has seen, which a follower must have before it serves that client. */

import { asArray, asObject, type Json } from "../json.js";
import { asRevision, later, NO_REVISION, type Revision } from "../values.js";

export class Watermark {
  #revision = NO_REVISION;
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
  observeAbsent(revision: unknown): void {
    if (typeof revision === "string") {
      this.observe(asRevision(revision));
    }
  }

  /** For the response to a batch that only reads. */
  observeReads(response: Json): void {
    for (const result of asArray(response.results)) {
      const { revision } = asObject(result);
      if (revision === undefined) {
        this.observeAbsent(response.revision);
      } else {
        this.observe(asRevision(revision));
      }
    }
  }
}
