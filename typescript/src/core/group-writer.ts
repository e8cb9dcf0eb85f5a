/** Writes many atomic groups: packs consecutive ones into batches, and sends one batch at a time. */

import {
  ConditionFailedError,
  GroupsFailedError,
  messageOf,
  QuorateError,
  RejectedError,
  UnavailableError,
} from "../errors.js";
import type { Quorum } from "../options.js";
import { encodeUtf8 } from "../text.js";
import { Revision, type WriteResult } from "../values.js";
import { type Item, itemToJson } from "./item.js";
import { isTooLarge } from "./refusals.js";
import { encodedBatchRequest } from "./requests.js";
import type { Scope } from "./scope.js";
import type { Store } from "./store.js";

const MAX_ITEMS = 1000;
const MAX_BYTES = 512 * 1024; // half of what a node, or nginx, accepts by default

/** The refusals that one group can cause, besides its size and its conditions. */
const GROUP_CODES = [
  "bad_request",
  "lease_conflict",
  "not_a_number",
  "overflow",
  "too_many_leased_keys",
  "uri_too_long",
];

interface Group {
  readonly items: readonly Item[];
  readonly json: string;
  readonly bytes: number;
  /** How many versions the group takes. */
  readonly writes: number;
}

function checkedGroup(items: readonly Item[], index: number): Group {
  const writes = items.filter(({ op }) => op !== "check").length;
  if (writes === 0 || items.some(({ op }) => op === "get")) {
    throw new TypeError(`the group at index ${index} has a get, or writes nothing: leave it out, or pass it to batch`);
  }
  const json = items.map(itemToJson).join(",");
  return { items, json, bytes: encodeUtf8(json).length + 1, writes };
}

/** One call of `writeGroups`. A refused batch is halved, so a group fails only by its own fault. */
export class GroupWriter {
  readonly #store: Store;
  readonly #groups: readonly Group[];
  readonly #w: Quorum | undefined;
  readonly #scope: Scope;
  readonly #applied = new Map<number, WriteResult>();
  readonly #failures = new Map<number, QuorateError>();
  /** Halved by a refusal and doubled by a success, so that many refusals cost linear time. */
  #maxGroups = MAX_ITEMS;
  #maxBytes = MAX_BYTES;

  /** Checks all groups, so that a wrong argument writes nothing. */
  constructor(store: Store, groups: readonly (readonly Item[])[], w: Quorum | undefined, scope: Scope) {
    this.#store = store;
    this.#groups = groups.map(checkedGroup);
    this.#w = w;
    this.#scope = scope;
  }

  /** The first group without a result. */
  get #next(): number {
    return this.#applied.size + this.#failures.size;
  }

  async run(): Promise<WriteResult[]> {
    while (this.#next < this.#groups.length) {
      const batch = this.#nextBatch();
      try {
        this.#onApplied(batch, await this.#send(batch));
      } catch (cause) {
        if (cause instanceof QuorateError) {
          this.#onFailure(batch, cause);
        } else if (this.#next > 0) {
          this.#stop(batch, new UnavailableError(`the call was aborted: ${messageOf(cause)}`, { cause }));
        } else {
          throw cause;
        }
      }
    }
    if (this.#failures.size > 0) {
      throw new GroupsFailedError(this.#applied, this.#failures);
    }
    return [...this.#applied.values()];
  }

  /**
   * A batch writes each key once, and its conditions see the state before it. So it ends before a group that names a
   * key which an earlier group writes, or uses as a lease.
   */
  #nextBatch(): Group[] {
    const batch: Group[] = [];
    const taken = new Set<string | undefined>();
    let [items, bytes] = [0, 0];
    for (const group of this.#groups.slice(this.#next, this.#next + this.#maxGroups)) {
      items += group.items.length;
      bytes += group.bytes;
      const overlaps = group.items.some(({ key }) => taken.has(key));
      if (batch.length > 0 && (items > MAX_ITEMS || bytes > this.#maxBytes || overlaps)) {
        break;
      }
      batch.push(group);
      for (const { op, key, lease } of group.items) {
        if (op !== "check") {
          taken.add(key).add(lease);
        }
      }
    }
    return batch;
  }

  #send(batch: readonly Group[]): Promise<WriteResult> {
    const items = batch.flatMap((group) => group.items);
    const [first] = items;
    if (items.length === 1 && first?.op === "put") {
      return this.#store.write(first, this.#w, this.#scope); // takes a larger value than fits in JSON
    }
    const parts = batch.map(({ json }) => json);
    return this.#store.calls.write(
      encodedBatchRequest(parts, { w: this.#w }),
      items,
      this.#store.parseWrite,
      this.#scope,
    );
  }

  /** The writes of a batch have consecutive versions, which end with that of its result. */
  #onApplied(batch: readonly Group[], { revision, acks, required }: WriteResult): void {
    let version = revision.version - batch.reduce((sum, { writes }) => sum + writes, 0);
    for (const { writes } of batch) {
      version += writes;
      this.#applied.set(this.#next, { revision: new Revision(revision.epoch, version), acks, required });
    }
    this.#maxGroups = Math.min(2 * this.#maxGroups, MAX_ITEMS);
  }

  #onFailure(batch: readonly Group[], error: QuorateError): void {
    const isRefusal = isTooLarge(error) || (error instanceof RejectedError && GROUP_CODES.includes(error.code ?? ""));
    if (!isRefusal && !(error instanceof ConditionFailedError)) {
      this.#stop(batch, error);
    } else if (batch.length === 1) {
      this.#failures.set(this.#next, error);
    } else {
      this.#maxGroups = Math.floor(batch.length / 2);
      if (isTooLarge(error)) {
        this.#maxBytes = batch.reduce((sum, { bytes }) => sum + bytes, 0) / 2;
      }
    }
  }

  /** A later group would fail likewise, or could be overtaken by a batch that is in doubt. */
  #stop(batch: readonly Group[], error: QuorateError): void {
    const unsent = new UnavailableError("the group was not sent, because an earlier request has failed");
    const end = this.#next + batch.length;
    for (let index = this.#next; index < this.#groups.length; index++) {
      this.#failures.set(index, index < end ? error : unsent);
    }
  }
}
