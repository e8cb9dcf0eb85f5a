/** The items of a batch. */

import {
  checkedAmount,
  checkedDuration,
  checkedKey,
  checkedRevision,
  checkedValue,
  checkOptions,
  CONDITIONS,
  EXPIRY,
} from "./arguments.js";
import { brand } from "./brand.js";
import type { Item } from "./core/item.js";
import type { Lease } from "./lease.js";
import type { Conditions } from "./options.js";
import type { Revision, Value } from "./values.js";

export interface Expiry {
  /** The time to live, or "keep" for that of the old value, which must then exist. */
  readonly ttl?: number | "keep" | undefined;
  /** How much longer the value may live through an outage of the cluster. */
  readonly grace?: number | undefined;
  /** The lease with which the value is deleted, or its key. */
  readonly lease?: Lease | string | undefined;
}

export interface PutOptions extends Conditions, Expiry {}

export interface AddOptions extends PutOptions {
  /** A time to live that applies only if this write creates the counter. */
  readonly ttlIfNew?: number | undefined;
}

const PUT = [...CONDITIONS, ...EXPIRY];
const ADD = [...PUT, "ttlIfNew"];

/** Lets another copy of this package read an operation, which a private field does not. */
const ITEM = Symbol.for("quorate.Op.item");

/** One item of a batch. For a wrong argument, each method throws TypeError or RangeError. */
export class Op {
  static {
    brand(this, "Op");
  }

  readonly #item: Item;

  private constructor(item: Item) {
    this.#item = item;
  }

  /** Stores a value. */
  static put(key: string, value: Value, options: PutOptions = {}): Op {
    checkOptions(options, PUT);
    return new Op(newItem("put", key, options, { value: checkedValue(value) }));
  }

  /** Deletes a key. */
  static delete(key: string, conditions: Conditions = {}): Op {
    checkOptions(conditions, CONDITIONS);
    return new Op(newItem("delete", key, conditions));
  }

  /** Adds to a counter, for `BatchResult.sum`. */
  static add(key: string, amount: bigint | number = 1, options: AddOptions = {}): Op {
    checkOptions(options, ADD);
    return new Op(newItem("add", key, options, { amount: checkedAmount(amount) }));
  }

  /** Fails the batch unless the conditions hold for the key. */
  static check(key: string, conditions: Conditions): Op {
    checkOptions(conditions, CONDITIONS);
    return new Op(newItem("check", key, conditions));
  }

  /** Reads a key as it was before the batch, for `BatchResult.entry`. */
  static get(key: string): Op {
    return new Op(newItem("get", key, {}));
  }

  /** @internal */
  static items(operations: Iterable<Op>): Item[] {
    const list = [...operations];
    if (!list.every((operation) => operation instanceof Op)) {
      throw new TypeError("a batch is a list of operations: create each with Op.put or another method of Op");
    }
    return list.map((operation) => operation[ITEM]);
  }

  /** @internal */
  get [ITEM](): Item {
    return this.#item;
  }
}

/** @internal */
export function newItem(op: Item["op"], key: string, options: AddOptions, content: Partial<Item> = {}): Item {
  const { ttl, ttlIfNew, grace, lease } = options;
  return {
    op,
    key: checkedKey(key),
    ifMatch: "ifMatch" in options ? revisionOrAny(options.ifMatch) : undefined,
    ifAbsent: Boolean(options.ifAbsent),
    ifValue: "ifValue" in options ? checkedValue(options.ifValue) : undefined,
    ttl: ttl === "keep" ? ttl : duration("ttl", ttl),
    ttlIfNew: duration("ttlIfNew", ttlIfNew),
    grace: duration("grace", grace),
    lease: lease === undefined ? undefined : leaseKey(lease),
    hasLeaseEnded: typeof lease === "object" ? () => lease.signal.aborted : undefined,
    ...content,
  };
}

function revisionOrAny(ifMatch: Revision | string): string {
  return ifMatch === "*" ? ifMatch : checkedRevision("ifMatch", ifMatch).toString();
}

function leaseKey(lease: Lease | string): string {
  return checkedKey(typeof lease === "object" && lease !== null ? lease.key : lease, "the key of a lease");
}

function duration(name: string, milliseconds: number | undefined): string | undefined {
  return milliseconds === undefined ? undefined : `${checkedDuration(name, milliseconds)}ms`;
}
