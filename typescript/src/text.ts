/** UTF-8, Base64 and random IDs, in every runtime. */

import { MalformedError } from "./json.js";

const BASE64_STEP = 8192; // bytes for each call of fromCharCode, whose arguments are on the stack
const SAMPLED_BYTES = 64;

/** The part of Node's Buffer that converts Base64 several times faster than `atob` and `btoa` with their strings. */
interface Buffers {
  from(
    buffer: ArrayBufferLike,
    offset: number,
    length: number,
  ): { toString(encoding: "base64"): string; write(text: string, encoding: "base64"): number };
}

const globals = globalThis as { readonly Buffer?: Buffers };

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

/** Returns undefined unless the bytes are UTF-8. */
export function tryDecodeUtf8(bytes: Uint8Array): string | undefined {
  // An exception is slow, and most binary values soon have a byte that never occurs in UTF-8.
  if (bytes.subarray(0, SAMPLED_BYTES).some((byte) => byte >= 0xf5)) {
    return undefined;
  }
  try {
    return decodeUtf8(bytes);
  } catch {
    return undefined;
  }
}

export function encodeBase64(bytes: Uint8Array): string {
  if (globals.Buffer) {
    return globals.Buffer.from(bytes.buffer, bytes.byteOffset, bytes.length).toString("base64");
  }
  let binary = "";
  for (let start = 0; start < bytes.length; start += BASE64_STEP) {
    binary += String.fromCharCode(...bytes.subarray(start, start + BASE64_STEP));
  }
  return btoa(binary);
}

export function decodeBase64(text: string): Uint8Array<ArrayBuffer> {
  if (globals.Buffer) {
    const padding = text.endsWith("==") ? 2 : Number(text.endsWith("="));
    const bytes = new Uint8Array(Math.floor(((text.length - padding) * 3) / 4));
    // A Buffer skips invalid characters, which `atob` reports.
    if (
      text.length % 4 === 0 &&
      globals.Buffer.from(bytes.buffer, 0, bytes.length).write(text, "base64") === bytes.length
    ) {
      return bytes;
    }
  }
  let binary: string;
  try {
    binary = atob(text);
  } catch (cause) {
    throw new MalformedError("expected Base64", { cause });
  }
  const bytes = new Uint8Array(binary.length);
  for (let index = 0; index < bytes.length; index++) {
    bytes[index] = binary.charCodeAt(index);
  }
  return bytes;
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
