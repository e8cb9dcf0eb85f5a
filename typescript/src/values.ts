/** What calls return. Each `parse…` throws MalformedError for a document that no node would send. */

import { brand } from "./brand.js";
import { asInteger, asString, type Json, MalformedError, optional } from "./json.js";
import { decodeBase64, decodeUtf8, encodeBase64, encodeUtf8, tryDecodeUtf8 } from "./text.js";

const REVISION = /^(\d{1,15})\.(\d{1,15})$/;

/** Bytes, or text to store as UTF-8. */
export type Value = Uint8Array | string;

/** Identifies a write. A later write has a larger revision. */
export class Revision {
  static {
    brand(this, "Revision");
  }

  constructor(
    readonly epoch: number,
    readonly version: number,
  ) {}

  /**
   * Parses text such as "1.42".
   *
   * @throws {TypeError} The text is not a revision.
   */
  static parse(text: string): Revision {
    const match = REVISION.exec(text);
    if (!match) {
      throw new TypeError(`${JSON.stringify(text)} is not a revision: give epoch.version, such as "1.42"`);
    }
    return new Revision(Number(match[1]), Number(match[2]));
  }

  /** Returns a negative number if this revision is the earlier one, and 0 if both are the same. */
  compare(other: Revision): number {
    return this.epoch - other.epoch || this.version - other.version;
  }

  toString(): string {
    return `${this.epoch}.${this.version}`;
  }

  toJSON(): string {
    return this.toString();
  }
}

/** A key with its value. The value is empty in a listing without values, and in the event of a delete. */
export class Entry {
  static {
    brand(this, "Entry");
  }

  constructor(
    readonly key: string,
    readonly value: Uint8Array,
    readonly revision: Revision,
    /** When the value expires, in milliseconds since 1970. */
    readonly expiresAtMs?: number,
    /** The key of the lease to which the value is attached. */
    readonly lease?: string,
  ) {}

  /**
   * The value as UTF-8.
   *
   * @throws {TypeError} The value is not UTF-8.
   */
  get text(): string {
    return decodeUtf8(this.value);
  }

  /** For `JSON.stringify`: has the value as text, or as `valueBase64` if it is not UTF-8. */
  toJSON(): EntryJson {
    const text = tryDecodeUtf8(this.value);
    const value = text === undefined ? { valueBase64: encodeBase64(this.value) } : { value: text };
    const { key, revision, expiresAtMs, lease } = this;
    return { key, ...value, revision: revision.toString(), expiresAtMs, lease };
  }
}

/** An entry in JSON. It has either `value` or `valueBase64`. */
export interface EntryJson {
  readonly key: string;
  readonly value?: string;
  readonly valueBase64?: string;
  readonly revision: string;
  readonly expiresAtMs?: number | undefined;
  readonly lease?: string | undefined;
}

/** A confirmed write that a watch or a cache reports. */
export interface WatchEvent {
  readonly type: "put" | "delete";
  readonly entry: Entry;
  /** Whether the key was deleted because its time to live or its lease has ended. */
  readonly expired: boolean;
  /** Whether the next event is of the same batch. */
  readonly more: boolean;
}

/** A change of one key in a cache. */
export interface CacheEvent extends WatchEvent {
  /** The entry that the cache had before, or undefined if the key is new to the listener. */
  readonly previous: Entry | undefined;
}

/** A confirmed write. */
export interface WriteResult {
  readonly revision: Revision;
  /** How many followers have the write. */
  readonly acks: number;
  /** How many followers had to have it. */
  readonly required: number;
}

/** What one operation of a batch has yielded: the entry of a get, the sum of an add, or nothing. */
export type ItemResult = Entry | bigint | "absent" | "lost" | undefined;

/** The results of a batch, by the position of each operation. */
export class BatchResult {
  static {
    brand(this, "BatchResult");
  }

  /** Undefined if the batch only reads. */
  readonly write: WriteResult | undefined;
  readonly #items: readonly ItemResult[];

  /** @internal */
  constructor(write: WriteResult | undefined, items: readonly ItemResult[]) {
    this.write = write;
    this.#items = items;
  }

  /** Whether the batch was retried after a lost response, and the cluster no longer knows what it has read. */
  get readsLost(): boolean {
    return this.#items.includes("lost");
  }

  /**
   * Returns what the `Op.get` at this position has found, or undefined if the key was absent.
   *
   * @throws {RangeError} The operation is no get, or `readsLost` is true.
   */
  entry(position: number): Entry | undefined {
    const item = this.#items[position];
    if (item === "lost") {
      throw new RangeError("the batch is applied, but what it has read was lost with a response: get the key again");
    }
    if (item !== "absent" && !(item instanceof Entry)) {
      throw new RangeError(`the batch has no get at position ${position}`);
    }
    return item === "absent" ? undefined : item;
  }

  /**
   * Returns the new count of the `Op.add` at this position.
   *
   * @throws {RangeError} The operation is no add.
   */
  sum(position: number): bigint {
    const item = this.#items[position];
    if (typeof item !== "bigint") {
      throw new RangeError(`the batch has no add at position ${position}`);
    }
    return item;
  }
}

export const NO_REVISION = new Revision(0, 0);

export function later(left: Revision, right: Revision): Revision {
  return left.compare(right) < 0 ? right : left;
}

export function asRevision(value: unknown): Revision {
  const match = REVISION.exec(asString(value));
  if (!match) {
    throw new MalformedError("expected a revision");
  }
  return new Revision(Number(match[1]), Number(match[2]));
}

export function parseRevision(json: Json): Revision {
  return optional(json.revision, asRevision) ?? new Revision(asInteger(json.epoch), asInteger(json.version));
}

export function parseEntry(json: Json, hasValue = true): Entry {
  return new Entry(
    asString(json.key),
    hasValue ? parseValue(json) : new Uint8Array(),
    parseRevision(json),
    optional(json.expires_at_ms, asInteger),
    optional(json.lease, asString),
  );
}

export function parseWrite(json: Json): WriteResult {
  return { revision: parseRevision(json), acks: asInteger(json.acks), required: asInteger(json.required) };
}

/** Reads the text in `value`, because JSON.parse has rounded a `sum` above 2^53. */
export function parseSum(json: Json): bigint {
  const digits = asString(json.value);
  if (!/^-?\d+$/.test(digits)) {
    throw new MalformedError("expected a count");
  }
  return BigInt(digits);
}

function parseValue(json: Json): Uint8Array {
  return "value_base64" in json ? decodeBase64(asString(json.value_base64)) : encodeUtf8(asString(json.value));
}
