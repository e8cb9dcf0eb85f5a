/** UTF-8, Base64 and random IDs, without Node's Buffer. */

import { MalformedError } from "./json.js";

const BASE64_STEP = 8192; // bytes for each call of fromCharCode, whose arguments are on the stack

// These are created on first use. Jest's jsdom lacks both classes, and its tests must be able to import the package.
let encoder: InstanceType<typeof TextEncoder> | undefined;
let decoder: InstanceType<typeof TextDecoder> | undefined;

export function encodeUtf8(text: string): Uint8Array<ArrayBuffer> {
  encoder ??= new TextEncoder();
  return encoder.encode(text);
}

/** Throws TypeError unless the bytes are UTF-8. */
export function decodeUtf8(bytes: Uint8Array): string {
  decoder ??= new TextDecoder("utf-8", { fatal: true, ignoreBOM: true }); // the default would drop a leading U+FEFF
  return decoder.decode(bytes);
}

export function encodeBase64(bytes: Uint8Array): string {
  let binary = "";
  for (let start = 0; start < bytes.length; start += BASE64_STEP) {
    binary += String.fromCharCode(...bytes.subarray(start, start + BASE64_STEP));
  }
  return btoa(binary);
}

export function decodeBase64(text: string): Uint8Array<ArrayBuffer> {
  let binary: string;
  try {
    binary = atob(text);
  } catch (cause) {
    throw new MalformedError("expected Base64", { cause });
  }
  return new Uint8Array(binary.length).map((_, index) => binary.charCodeAt(index));
}

export function areEqual(left: Uint8Array, right: Uint8Array): boolean {
  return left.length === right.length && left.every((byte, index) => byte === right[index]);
}

/** The order of a listing. JavaScript's own order puts an emoji before U+FFFD, because it compares UTF-16. */
export function compareKeys(left: string, right: string): number {
  let index = 0;
  while (index < left.length && left[index] === right[index]) {
    index++;
  }
  return (left.codePointAt(index) ?? -1) - (right.codePointAt(index) ?? -1);
}

/** 32 hexadecimal digits. A page that is served over plain HTTP has no `crypto.randomUUID`. */
export function randomId(): string {
  return Array.from(crypto.getRandomValues(new Uint8Array(16)), (byte) => byte.toString(16).padStart(2, "0")).join("");
}
