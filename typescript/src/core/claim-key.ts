/** The key of a lock or a lease in the cluster, and the requests that create, renew and delete it. */

import { checkedDuration, checkedKey, checkedText } from "../arguments.js";
import { ConditionFailedError } from "../errors.js";
import type { CampaignOptions, LeaseOptions, Quorum } from "../options.js";
import { areEqual, encodeUtf8, randomId } from "../text.js";
import { type Entry, later, type Revision, type WriteResult } from "../values.js";
import type { Item } from "./item.js";
import { processId } from "./platform.js";
import { singleRequest } from "./requests.js";
import type { Scope } from "./scope.js";
import type { Store } from "./store.js";
import { now } from "./time.js";
import type { Query } from "./urls.js";

const MIN_TTL_MS = 1000; // less leaves no time to renew
const VALID_SHARE = 0.9; // the rest of the time to live is for the holder to stop, and for clocks that drift

/** A successful write of the key, which cannot expire before `validUntil`. */
export interface Grant {
  readonly write: WriteResult;
  readonly validUntil: number;
}

/** What the holder of a lock has published after the first line of its key. */
export function publishedValue(entry: Entry): string {
  return new TextDecoder().decode(entry.value).split("\n").slice(1).join("\n");
}

export class ClaimKey {
  readonly store: Store;
  readonly kind: "lock" | "lease";
  readonly name: string;
  readonly ttl: number;
  readonly grace: number | undefined;
  readonly w: Quorum | undefined;
  readonly #value: string;
  readonly #content: Uint8Array<ArrayBuffer>;
  #revision: Revision | undefined;

  constructor(store: Store, kind: "lock" | "lease", name: string, options: CampaignOptions & LeaseOptions) {
    this.store = store;
    this.kind = kind;
    this.name = checkedKey(name);
    this.ttl = checkedDuration("ttl", options.ttl, MIN_TTL_MS);
    this.grace = options.grace === undefined ? undefined : checkedDuration("grace", options.grace);
    this.w = options.w;
    this.#value = checkedText("value", options.value ?? "");
    // The first line is unique to this claim, and has the form that the Java client reads.
    const uuid = randomId().replace(/(.{8})(.{4})(.{4})(.{4})/, "$1-$2-$3-$4-");
    const owner = `${kind} ${uuid} of process ${processId()}`;
    this.#content = encodeUtf8(this.#value ? `${owner}\n${this.#value}` : owner);
  }

  /** The latest known revision with this claim's content. */
  get revision(): Revision | undefined {
    return this.#revision;
  }

  get description(): string {
    return `the ${this.kind} ${this.name}`;
  }

  /** The same key for a new claim. */
  successor(): ClaimKey {
    const { ttl, grace, w } = this;
    return new ClaimKey(this.store, this.kind, this.name, { ttl, grace, w, value: this.#value });
  }

  /** `queue` has the parameters with which the write waits at the leader, for up to `hold` milliseconds. */
  create(scope: Scope, queue: Query = {}, hold = 0): Promise<Grant> {
    return this.#put({ ifAbsent: true }, scope, queue, hold);
  }

  renew(scope: Scope): Promise<Grant> {
    return this.#put(this.#ifUnchanged(), scope, {}, 0);
  }

  /** A check that the key is still this claim's. A renewal would outdate a revision while the batch is queued. */
  fence(): Item {
    return { op: "check", key: this.name, ifValue: this.#content };
  }

  /** Catches up with a write of unknown outcome. Returns whether the key is this claim's. */
  async refresh(scope: Scope): Promise<boolean> {
    const entry = await this.store.get(this.name, scope);
    if (!entry || !areEqual(entry.value, this.#content)) {
      return false;
    }
    this.#observe(entry.revision);
    return true;
  }

  /** Deletes the key if it is this claim's, and returns whether it was. */
  async delete(scope: Scope): Promise<boolean> {
    while (!(await this.#deleteIf(this.#ifUnchanged(), scope))) {
      if (!(await this.refresh(scope))) {
        return false;
      }
    }
    return true;
  }

  /** Undoes a `create` of unknown outcome. A read would miss an unconfirmed write, but a condition sees it. */
  deleteUnconfirmed(scope: Scope): Promise<boolean> {
    return this.#deleteIf({ ifValue: this.#content }, scope);
  }

  #ifUnchanged(): Partial<Item> {
    if (!this.#revision) {
      throw new Error(`${this.description} has no revision yet`);
    }
    return { ifMatch: this.#revision.toString() };
  }

  async #deleteIf(condition: Partial<Item>, scope: Scope): Promise<boolean> {
    try {
      await this.store.write({ ...condition, op: "delete", key: this.name }, this.w, scope);
      return true;
    } catch (error) {
      if (error instanceof ConditionFailedError) {
        return false;
      }
      throw error;
    }
  }

  async #put(condition: Partial<Item>, scope: Scope, queue: Query, hold: number): Promise<Grant> {
    // Counted from before the first attempt, because any attempt may be the one that was applied.
    const validUntil = now() + VALID_SHARE * this.ttl;
    const expiry = { ttl: `${this.ttl}ms`, grace: this.grace ? `${this.grace}ms` : undefined };
    const put: Item = { ...condition, op: "put", key: this.name, value: this.#content, ...expiry };
    const write = await this.store.send({ ...singleRequest(put, { ...queue, w: this.w }), hold }, put, scope);
    this.#observe(write.revision);
    return { write, validUntil };
  }

  #observe(revision: Revision): void {
    this.#revision = later(this.#revision ?? revision, revision);
  }
}
