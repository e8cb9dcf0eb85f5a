/** Checks the arguments of calls, because JavaScript would turn most mistakes into a different write. */

import { encodeUtf8 } from "./text.js";
import { Revision, type Value } from "./values.js";

export const CALL = ["signal"];
export const WRITE = [...CALL, "w"];
export const CONDITIONS = ["ifMatch", "ifAbsent", "ifValue"];
export const EXPIRY = ["ttl", "grace", "lease"];

const LONE_SURROGATE = /\p{Surrogate}/u;

/** Refuses unknown options: a write with a misspelled condition would be unconditional. */
export function checkOptions(options: object, known: readonly string[]): void {
  if (typeof options !== "object" || options === null) {
    throw new TypeError(`the options are an object, not ${typeOf(options)}`);
  }
  if (typeOf(options) === "AbortSignal") {
    throw new TypeError("the options are an object: pass a signal as { signal }");
  }
  for (const name of Object.keys(options)) {
    if (!known.includes(name)) {
      throw new TypeError(`${name} is not an option of this call, which takes ${known.join(", ")}`);
    }
  }
  if ("signal" in options && options.signal !== undefined && !("aborted" in Object(options.signal))) {
    throw new TypeError(`signal is an AbortSignal, not ${typeOf(options.signal)}`);
  }
}

export function checkedText(name: string, text: string): string {
  if (typeof text !== "string") {
    throw new TypeError(`${name} is a string, not ${typeOf(text)}`);
  }
  if (LONE_SURROGATE.test(text)) {
    throw new TypeError(`${name} has half of a surrogate pair, which UTF-8 cannot represent`);
  }
  return text;
}

export function checkedKey(key: string, name = "a key"): string {
  if (checkedText(name, key) === "") {
    throw new TypeError(`${name} must not be empty`);
  }
  return key;
}

/** Returns a copy, so that a retry sends the same bytes even if the caller has reused its buffer. */
export function checkedValue(value: Value): Uint8Array<ArrayBuffer> {
  if (typeof value === "string") {
    return encodeUtf8(checkedText("a value", value));
  }
  if (typeOf(value) !== "Uint8Array") {
    throw new TypeError(`a value is a string or a Uint8Array, not ${typeOf(value)}: convert it with JSON.stringify`);
  }
  return new Uint8Array(value);
}

export function checkedRevision(name: string, revision: Revision | string | undefined): Revision {
  if (typeof revision !== "string" && !(revision instanceof Revision)) {
    throw new TypeError(`${name} is a Revision or a string such as "1.42", not ${typeOf(revision)}`);
  }
  return Revision.parse(revision.toString());
}

export function checkedNumber(name: string, number: number, least: number): number {
  if (typeof number !== "number") {
    throw new TypeError(`${name} is a number, not ${typeOf(number)}`);
  }
  if (!(number >= least)) {
    throw new RangeError(`${name} is ${number}: give ${least} or more`);
  }
  return number;
}

/** Returns whole milliseconds. */
export function checkedDuration(name: string, milliseconds: number, least = 1): number {
  if (checkedNumber(`${name}, in milliseconds,`, milliseconds, least) > Number.MAX_SAFE_INTEGER) {
    throw new RangeError(`${name} is ${milliseconds}: give a finite number of milliseconds`);
  }
  return Math.ceil(milliseconds);
}

export function checkedAmount(amount: bigint | number): bigint {
  if (typeof amount !== "bigint" && !Number.isSafeInteger(amount)) {
    throw new TypeError("an amount is a bigint, or a whole number below 2^53");
  }
  return BigInt(amount);
}

export function checkFunction(name: string, callback: unknown): void {
  if (typeof callback !== "function") {
    throw new TypeError(`${name} is a function, not ${typeOf(callback)}`);
  }
}

/** Unlike `instanceof`, this also knows the objects of another realm, such as a frame or a test's sandbox. */
function typeOf(value: unknown): string {
  return Object.prototype.toString.call(value).slice("[object ".length, -1);
}
